//! Random walks through a run's history: storage always mirrors the active branch, and no visited state is
//! lost.

use super::support::{TestStorage, assert_mirrored, assert_replays, id, leader, open, play, try_open};
use super::travel::rebuild_history;
use raftglass_run::travel::Stride;
use raftglass_run::{OpenResult, Persistence, Session, Travel};
use raftglass_sim::{Action, BranchId, Digest, Generator, Micros, Place, Record, ReplayEnd};

/// A session driven by random seeks, actions, undos and branch switches.
struct RandomWalk {
    storage: TestStorage,
    session: Session<TestStorage>,
    travel: Travel,
    random: Generator,
    /// Record, position and digest of each visited state.
    visited: Vec<(Record, Place, Digest)>,
}

impl RandomWalk {
    fn new(seed: u64) -> RandomWalk {
        let storage = TestStorage::default();
        let mut session = open(&storage);
        play(&mut session, 480);
        let travel = rebuild_history(&mut session);
        RandomWalk { storage, session, travel, random: Generator::new(seed, b"walk", 0), visited: Vec::new() }
    }

    fn any_branch(&mut self) -> BranchId {
        let branches: Vec<BranchId> = self.travel.history().branches().map(|branch| branch.id()).collect();
        branches[self.random.below(branches.len() as u64) as usize]
    }

    fn any_action(&mut self) -> Action {
        let server = id(1 + self.random.below(3) as u8);
        match self.random.below(6) {
            0 => Action::Crash { server },
            1 => Action::Restart { server },
            2 => Action::Reload { server },
            3 => Action::Timeout { server },
            _ => {
                let server = leader(self.session.world()).unwrap_or(server);
                Action::Propose { server, command: format!("set x {}", self.random.below(100)) }
            }
        }
    }

    /// Performs one random operation, and returns its name for failure messages.
    fn step(&mut self) -> &'static str {
        let RandomWalk { session, travel, .. } = self;
        match self.random.below(16) {
            0..=2 => {
                let branch = self.any_branch();
                let at = Micros(self.random.below(3_000_000));
                self.travel.seek(&mut self.session, branch, ReplayEnd::Time(at));
                "seek"
            }
            3 | 4 => {
                let action = self.any_action();
                // Some actions are rejected.
                let _ = self.travel.act(&mut self.session, action);
                "act"
            }
            5 => {
                let action = self.any_action();
                let _ = self.session.act(action);
                self.travel.follow(&mut self.session);
                "act behind its back"
            }
            6 | 7 => {
                travel.pass(session, Micros::from_millis(100));
                "pass"
            }
            8 => {
                travel.forward(session, Stride::Event);
                "forward"
            }
            9 => {
                travel.back(session, if self.random.below(2) == 0 { Stride::Event } else { Stride::Action });
                "back"
            }
            10..=12 => {
                travel.undo(session);
                "undo"
            }
            13 | 14 => {
                travel.redo(session);
                "redo"
            }
            _ => {
                let branch = self.any_branch();
                self.travel.activate(&mut self.session, branch);
                "activate"
            }
        }
    }

    /// Asserts that the world replays and that storage mirrors only the active branch.
    fn check(&mut self, before: usize, step: &str) {
        self.session.flush();
        let world = self.session.world();
        assert_replays(world);
        self.visited.push((world.record().clone(), Place::of(world), world.digest()));
        let head = self.travel.head(&self.session, self.travel.active()).expect("a branch");
        assert_mirrored(&self.storage, "free", head);
        if self.session.is_past() && !matches!(step, "redo") {
            // Leaving the live state saves its position, which writes at most the header.
            assert!(self.storage.changes() <= before + 1, "{step} has written something");
        }
    }

    /// Simulates a page reload, and asserts that the run resumes at the head of the active branch.
    fn reload(&mut self) {
        let head = self.travel.head(&self.session, self.travel.active()).expect("a branch").clone();
        if !self.session.is_past() {
            self.session.save();
        }
        let reopened = try_open(&self.storage.snapshot()).expect("a run");
        assert_eq!((reopened.open_result(), reopened.now()), (&OpenResult::Resumed, head.now()));
        let actions = reopened.world().record().actions();
        assert!(actions.iter().take(actions.len() - 1).eq(head.record().actions().iter()));
    }

    /// Asserts that every visited state is reachable in some branch.
    fn assert_all_visited_reachable(&mut self) {
        self.travel.to_head(&mut self.session);
        self.travel.back(&mut self.session, Stride::Event);
        for (record, place, digest) in &self.visited {
            let steps = ReplayEnd::Steps { events: place.events, actions: record.actions().len() };
            let found = self.travel.history().branches().any(|branch| {
                // Seeking past a branch's last step yields its head, whose time may be later, so also seek by
                // time.
                [steps, ReplayEnd::Time(place.at)].into_iter().any(|until| {
                    let mut world = self.travel.world_at(branch.id(), until).expect("a branch");
                    world.wait_until(place.at) && world.digest() == *digest
                })
            });
            assert!(found, "{place} after {} actions is lost", record.actions().len());
        }
    }
}

#[test]
fn random_walk_loses_no_state_and_mirrors_active_branch() {
    let mut max_branches = 0;
    for seed in 0..24 {
        let mut walk = RandomWalk::new(seed);
        for _ in 0..40 {
            let before = walk.storage.changes();
            let step = walk.step();
            walk.check(before, step);
        }
        walk.reload();
        walk.assert_all_visited_reachable();
        max_branches = max_branches.max(walk.travel.history().branches().len());
    }
    assert!(max_branches > 5, "{max_branches} branches are too few for this test");
}

#[test]
fn ordinary_use_never_records_a_disk_edit() {
    let (mut saved_restarts, mut unsaved_restarts) = (0, 0);
    for seed in 0..24 {
        let mut walk = RandomWalk::new(seed);
        walk.session.set_headroom(500);
        for _ in 0..100 {
            walk.step();
            let RandomWalk { storage, session, travel, random, .. } = &mut walk;
            // Without a flush, writes are pending at the restart.
            match random.below(12) {
                0 => storage.set_capacity(Some(storage.characters() + random.below(300) as usize)),
                1 | 2 => {
                    storage.set_capacity(None);
                    session.resume_saving();
                }
                3..=5 => session.flush(),
                6..=8 => {
                    let server = id(1 + random.below(3) as u8);
                    let restart = travel.act(session, Action::Restart { server });
                    restart.or_else(|_| travel.act(session, Action::Reload { server })).expect("it starts");
                    let is_saved = session.persistence() == Persistence::Saved;
                    *if is_saved { &mut saved_restarts } else { &mut unsaved_restarts } += 1;
                }
                _ => {}
            }
            let records =
                travel.history().branches().map(|branch| branch.record()).chain([session.world().record()]);
            let mut actions = records.flat_map(|record| record.actions().iter());
            assert_eq!(
                actions.find(|placed| matches!(placed.action, Action::SetCell { .. })),
                None,
                "seed {seed}"
            );
        }
    }
    assert!(saved_restarts > 200 && unsaved_restarts > 50, "{saved_restarts} and {unsaved_restarts}");
}
