use super::*;
use crate::{Action, Generator, Micros, ReplayEnd, Setup};
use raftglass_raft::ServerId;

/// Returns all notifications of the record of `head`, from one uninterrupted replay.
fn replay_all(head: &World) -> Vec<String> {
    let mut world = World::new(head.setup().clone()).expect("a world");
    let mut all: Vec<String> = world.recent().iter().map(describe).collect();
    loop {
        let before = world.notification_count();
        match step(&mut world, head) {
            Progress::NotYet => all.extend(world.since(before).map(describe)),
            progress => {
                assert_eq!(progress, Progress::There);
                return all;
            }
        }
    }
}

fn describe(notification: &Notification) -> String {
    format!("{notification:?}")
}

/// Simulated user who randomly advances a run, seeks, forks and undoes actions.
struct RandomUser {
    history: History,
    world: World,
    random: Generator,
}

impl RandomUser {
    fn below(&mut self, end: u64) -> u64 {
        self.random.below(end.max(1))
    }

    fn advance(&mut self) {
        let end = self.world.now().plus(Micros::from_millis(1 + self.below(1_500)));
        while self.world.next_event_at().is_some_and(|at| at <= end) {
            self.world.step();
            self.history.note(&self.world);
        }
        self.world.advance_to(end);
        self.history.set_head(&self.world);
    }

    fn act(&mut self) {
        let server = ServerId::new(1 + self.below(3) as u8).expect("a server");
        let action = match self.below(4) {
            0 => Action::Crash { server },
            1 => Action::Restart { server },
            2 => Action::Timeout { server },
            _ => Action::Propose { server, command: format!("set x {}", self.world.events()) },
        };
        // A random action may be rejected.
        let _ = self.world.act(action);
        self.history.set_head(&self.world);
    }

    /// Forks a random branch at `until`, with or without a new action.
    fn branch_off(&mut self, until: ReplayEnd) {
        let from = self.any_branch();
        let mut replay = self.history.seek(from, until).expect("a branch");
        while !replay.advance(10_000).expect("the record replays") {}
        self.world = replay.into_world();
        if self.below(2) == 0 {
            let _ = self.world.act(Action::HealAll);
        }
        self.history.fork_from(from, &self.world);
    }

    fn any_branch(&mut self) -> BranchId {
        let count = self.history.branches().len() as u64;
        let number = self.below(count) as usize;
        self.history.branches().nth(number).map_or(self.history.root(), |branch| branch.id())
    }

    fn undo(&mut self) {
        let done = self.world.record().actions().len();
        if let Some(last) = self.world.record().actions().last() {
            self.branch_off(ReplayEnd::Steps { events: last.after, actions: done - 1 });
        }
    }

    fn switch_branch(&mut self, branch: BranchId) {
        self.history.activate(branch);
        self.world = self.history.branch(branch).expect("the branch exists").head().clone();
    }

    fn random_step(&mut self) {
        match self.below(8) {
            0..=2 => self.advance(),
            3 | 4 => self.act(),
            5 => {
                let events = self.below(self.world.events());
                self.branch_off(ReplayEnd::Steps { events, actions: usize::MAX });
            }
            6 => self.undo(),
            _ => {
                let branch = self.any_branch();
                self.switch_branch(branch);
                let other = self.any_branch();
                self.history.delete(other);
            }
        }
    }
}

#[test]
fn journal_matches_full_replay_after_seeks_forks_and_undos() {
    for seed in 0..12 {
        let world = World::new(Setup::new(seed, 3)).expect("a world");
        let random = Generator::new(seed, b"restless", 0);
        let mut run = RandomUser { history: History::new(&world), world, random };
        let mut journal = Journal::default();
        for _ in 0..30 {
            run.random_step();
            let (steps, number) = (1 + run.below(3_000), 1 + run.below(run.world.notification_count()));
            let source =
                Source { history: Some(&run.history), branch: run.history.active(), head: &run.world };
            journal.follow(source);
            // Start a read, which may be left unfinished.
            journal.read(source, number, steps);
            let all = replay_all(&run.world);
            assert_eq!(journal.last(), all.len() as u64);
            for (number, notification) in &journal.cache {
                assert_eq!(describe(notification), all[*number as usize - 1], "seed {seed}");
            }
            while journal.read(source, number, steps) == Progress::NotYet {}
            let after: Vec<String> = journal.since(number - 1).map(describe).collect();
            let before: Vec<String> = journal.before(number + 1).map(describe).collect();
            assert!(!after.is_empty() && !before.is_empty());
            assert_eq!(after, all[number as usize - 1..][..after.len()]);
            assert!(before.iter().eq(all[..number as usize].iter().rev().take(before.len())));
        }
    }
}
