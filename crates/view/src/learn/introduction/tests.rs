use super::*;
use crate::common::views::RoleView;
use raftglass_raft::Term;
use raftglass_sim::{ReplayEnd, Setup};

/// Length of a frame, in milliseconds.
const FRAME_MS: f64 = 50.0;

/// The introduction of one visit, played frame by frame.
struct Visit {
    world: World,
    introduction: FirstMinute,
    /// Virtual time of less than a microsecond that is carried over to the next frame.
    left_over: f64,
    moments: Vec<Moment>,
    /// Each server that was seen as a candidate, with its term.
    candidates: Vec<(Term, ServerId)>,
}

impl Visit {
    fn new(seed: u64) -> Visit {
        let mut world = World::new(with_single_candidate(Setup::new(seed, 5))).expect("a cluster");
        world.advance_to(world.next_event_at().expect("a timer").since(LEAD));
        let introduction = FirstMinute::at(Moment::NoLeader, true);
        Visit {
            world,
            introduction,
            left_over: 0.0,
            moments: vec![introduction.moment()],
            candidates: Vec::new(),
        }
    }

    fn frame(&mut self) {
        let Visit { world, introduction, .. } = self;
        match introduction.pass(FRAME_MS, world, None, false) {
            Pace::Pass(speed) => {
                let micros = self.left_over + FRAME_MS * f64::from(speed) / 1_000.0;
                self.left_over = micros.fract();
                world.advance_to(world.now().plus(Micros(micros as u64)));
                introduction.refresh(world);
            }
            Pace::GoOn if introduction.advance(true) => self.moments.push(introduction.moment()),
            Pace::GoOn => {
                world.act(introduction.action(world).expect("an action")).expect("it is valid");
            }
        }
        for view in views::on_the_ring(world) {
            if matches!(view.standing, RoleView::Candidate { .. })
                && !self.candidates.contains(&(view.term, view.id))
            {
                self.candidates.push((view.term, view.id));
            }
        }
    }

    /// Plays until the step with this number is shown. The reader acts when asked to, and if `hasty` also presses *Next* as soon as possible.
    fn play_to(&mut self, step: usize, hasty: bool) {
        for _ in 0..2_400 {
            if self.introduction.moment().step() == step {
                return;
            }
            if (hasty || self.introduction.awaits_choice()) && !self.introduction.is_unseen() {
                self.introduction.hurry();
            }
            self.frame();
        }
        panic!("stays at {:?}", self.moments);
    }

    fn wait(&mut self, frames: u64) {
        (0..frames).for_each(|_| self.frame());
    }
}

const WRITE: usize = 3;
const QUESTION: usize = 5;
const READ: usize = 7;

#[test]
fn every_visit_has_each_step_once_and_one_candidate_in_each_election() {
    for visit_number in 0..300 {
        let seed = visit_number * 3_331;
        let mut visit = Visit::new(seed);
        visit.play_to(QUESTION, visit_number % 2 == 0);
        // The moment of the crash depends on the reader.
        visit.wait(visit_number % 40);
        visit.introduction.hurry();
        visit.play_to(READ + 1, false);
        visit.wait(100);
        let candidates = visit.candidates.clone();
        visit.play_to(Moment::STEPS, false);
        let Visit { world, moments, .. } = visit;
        assert!(world.servers().all(|server| server.incarnation() > 1 && server.kv().and_then(|kv| kv.get("x")) == Some("5")));
        assert!(moments.iter().map(|moment| moment.step()).eq(1..=Moment::STEPS), "{moments:?}");
        let [_, Moment::Election(first, _), Moment::Ready(leader), .., Moment::Kept(second)] =
            moments[..READ]
        else {
            panic!("{moments:?}")
        };
        assert_eq!(candidates, [(Term(1), first), (Term(2), second)], "seed {seed}");
        assert_eq!(leader, first);
        let first_use = |word| moments.iter().map(|moment| moment.text()).find(|text| text.contains(word));
        assert!(first_use("no-op").is_some_and(|text| text.contains("an empty entry")));
        assert!(first_use("committed").is_some_and(|text| text.contains("a majority confirms it")));
        let read = &world.reads().back().expect("a read").result;
        assert!(matches!(read, ReadResult::Answered { value: Some(value), .. } if value == "5"), "{read:?}");
        assert!(moments[2].text().contains(&format!("voted for {leader}")));
        let entry = world.requests().last().expect("a command").entry;
        let log = world.server(second).and_then(|server| server.raft()).expect("it runs").log();
        assert_eq!(log.get(entry.index).map(|found| found.term), Some(entry.term), "seed {seed}");
    }
}

#[test]
fn question_and_last_step_wait_for_the_reader() {
    let mut visit = Visit::new(1);
    visit.play_to(QUESTION, false);
    visit.wait(400);
    let stopped_at = visit.world.now();
    visit.wait(4_000);
    assert_eq!((visit.introduction.moment().step(), visit.world.now()), (QUESTION, stopped_at));
    visit.introduction.hurry();
    visit.play_to(Moment::STEPS, false);
    visit.wait(4_000);
    assert_eq!(visit.moments.len(), Moment::STEPS);
}

#[test]
fn write_and_read_wait_for_the_reader() {
    let mut visit = Visit::new(1);
    for step in [WRITE, READ] {
        visit.play_to(step, false);
        let actions = visit.world.record().actions().len();
        visit.wait(1_000);
        assert_eq!(
            (visit.introduction.moment().step(), visit.world.record().actions().len()),
            (step, actions)
        );
    }
}

#[test]
fn after_back_the_recorded_action_waits_for_the_reader() {
    for seed in 0..20 {
        let mut visit = Visit::new(seed * 100);
        for step in [WRITE, QUESTION, READ, READ + 1, READ + 2] {
            visit.play_to(step, seed % 2 == 0);
            let (mut world, mut introduction) =
                (visit.world.clone(), FirstMinute::at(visit.introduction.moment(), false));
            let actions = world.record().actions().len();
            visit.wait(1 + seed * 5);
            visit.play_to(step + 1, true);
            let record = visit.world.record();
            let next_action = record.actions().get(actions).expect("the step's action").at;
            for _ in 0..2_000 {
                let Pace::Pass(speed) = introduction.pass(100.0, &world, Some(next_action), false) else {
                    panic!("seed {seed}: step {step} does not wait")
                };
                let until = ReplayEnd::Time(world.now().plus(Micros(u64::from(speed).div_ceil(10))));
                record.advance_world(&mut world, until, u64::MAX).expect("it replays");
            }
            assert_eq!(world.record().actions().len(), actions, "seed {seed}, step {step}");
        }
    }
}

#[test]
fn no_majority_is_reached_while_the_sentence_before_it_is_read() {
    for seed in 0..50 {
        let mut visit = Visit::new(seed * 100);
        for step in [2, 4] {
            visit.play_to(step, false);
            visit
                .wait((READ_MS_PER_BYTE * visit.introduction.moment().text().len() as f64 / FRAME_MS) as u64);
            assert_eq!(visit.introduction.next, None, "visit {seed}, step {step}");
        }
    }
}

/// Virtual time advances in every frame until the first vote request, which is sent within three seconds.
#[test]
fn time_passes_from_the_first_frame_on() {
    for seed in 0..50 {
        let mut visit = Visit::new(seed * 100);
        let mut elapsed_ms = 0.0;
        while visit.world.in_flight().next().is_none() {
            let before = visit.world.now();
            visit.frame();
            elapsed_ms += FRAME_MS;
            assert!(visit.world.now() > before && elapsed_ms <= 3_000.0, "visit {seed} at {elapsed_ms} ms");
        }
    }
}

#[test]
fn press_right_after_an_automatic_step_is_ignored() {
    let world = World::new(Setup::new(1, 5)).expect("a cluster");
    let mut introduction =
        FirstMinute::at(Moment::Election(ServerId::new(1).expect("a server"), Term(1)), true);
    assert!(introduction.is_unseen());
    introduction.pass(1_000.0, &world, None, false);
    assert!(!introduction.is_unseen());
    assert!(!FirstMinute::at(introduction.moment(), false).is_unseen(), "the step was requested with Next");
}
