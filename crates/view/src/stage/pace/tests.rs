use super::*;
use crate::common::views;
use crate::stage::narration::reading_ms;
use crate::stage::quick_actions::QuickActions;
use raftglass_raft::Decision;
use raftglass_sim::{Action, NotificationKind, Setup};

const FRAME_MS: f64 = 1_000.0 / 60.0;

/// A cluster that plays at the automatic pace.
struct Playing {
    world: World,
    narrator: Narrator,
    pace: AutomaticPace,
    real_ms: f64,
    /// Each sentence's notification, and the real time at which it appeared.
    sentences: Vec<(NotificationKind, f64)>,
}

impl Playing {
    /// Starts with a leader that has been working for a while.
    fn new(seed: u64, servers: u8) -> Playing {
        let mut world = World::new(Setup::new(seed, servers)).expect("a world");
        world.advance_to(Micros::from_millis(1_500 + seed % 50));
        let mut narrator = Narrator::default();
        narrator.paced = true;
        narrator.listen(0.0, true, world.notable());
        Playing { world, narrator, pace: AutomaticPace::default(), real_ms: 0.0, sentences: Vec::new() }
    }

    fn listen(&mut self, elapsed_ms: f64) {
        let before = self.narrator.current().map(|notification| notification.number);
        self.narrator.listen(elapsed_ms, true, self.world.notable());
        if let Some(current) = self.narrator.current().filter(|current| Some(current.number) != before) {
            self.sentences.push((current.what.clone(), self.real_ms));
        }
    }

    fn act(&mut self, action: Action) {
        self.world.act(action).expect("it is accepted");
        self.listen(0.0);
    }

    fn frame(&mut self) {
        let servers: Vec<ServerView> = views::on_the_ring(&self.world).collect();
        let speed = self.pace.speed(&self.world, &servers, &self.narrator, FRAME_MS, false);
        let time = Micros((FRAME_MS * f64::from(speed.millionths()) / 1_000.0) as u64);
        self.world.advance_to(self.world.now().plus(time));
        self.real_ms += FRAME_MS;
        self.listen(FRAME_MS);
    }

    /// Plays until `holds`, and returns the real time that this took.
    fn until(&mut self, holds: impl Fn(&World) -> bool) -> f64 {
        let start = self.real_ms;
        while !holds(&self.world) {
            assert!(self.real_ms - start < 120_000.0, "it does not happen");
            self.frame();
        }
        self.real_ms - start
    }

    fn crash_leader(&mut self) {
        let (server, _) = views::leader(&self.world).expect("a leader");
        self.act(Action::Crash { server });
    }
}

fn has_candidate(world: &World) -> bool {
    views::on_the_ring(world).any(|server| matches!(server.standing, RoleView::Candidate { .. }))
}

#[test]
fn a_crash_is_followed_quickly_by_a_slow_election() {
    for (seed, servers) in (1..=20).flat_map(|seed| [(seed, 3), (seed, 5), (seed, 9)]) {
        let mut playing = Playing::new(seed, servers);
        let term = views::latest_term(&playing.world);
        playing.crash_leader();
        let waited = playing.until(has_candidate);
        assert!(waited <= 3_000.0, "seed {seed} of {servers}: the first candidate after {waited} ms");
        let elected = playing.until(|world| views::leader(world).is_some());
        // A split vote is followed by another election.
        if views::latest_term(&playing.world).0 == term.0 + 1 {
            assert!((3_000.0..=6_000.0).contains(&elected), "seed {seed} of {servers}: {elected} ms");
        }
    }
}

#[test]
fn each_sentence_stays_until_it_is_read_and_the_winner_stays() {
    for seed in 1..=20 {
        let mut playing = Playing::new(seed, 5);
        playing.crash_leader();
        playing.until(|world| views::leader(world).is_some());
        let end = playing.world.now().plus(Micros::from_millis(200));
        playing.until(|world| world.now() >= end);
        assert!(playing.sentences.len() >= 3, "seed {seed}: {:?}", playing.sentences);
        for pair in playing.sentences.windows(2) {
            let shown_ms = pair[1].1 - pair[0].1;
            assert!(
                shown_ms + 1.0 >= reading_ms(&pair[0].0),
                "seed {seed}: {shown_ms} ms for {:?}",
                pair[0].0
            );
        }
        let (last, _) = playing.sentences.last().expect("a sentence");
        assert!(matches!(last, NotificationKind::Decided { decision: Decision::BecomeLeader { .. }, .. }));
    }
}

#[test]
fn a_leader_in_a_minority_does_not_slow_down_the_wait() {
    for seed in 1..=20 {
        let mut playing = Playing::new(seed, 5);
        playing.act(QuickActions::of(&playing.world).partition.expect("a partition"));
        let waited = playing.until(has_candidate);
        assert!(waited <= 4_600.0, "seed {seed}: {waited} ms");
    }
}

#[test]
fn messages_of_a_working_cluster_can_be_clicked() {
    let mut playing = Playing::new(4, 5);
    playing.until(|world| world.in_flight().next().is_none());
    for _ in 0..10 {
        playing.until(|world| world.in_flight().next().is_some());
        let id = playing.world.in_flight().next().expect("a message").id;
        let flight_ms = playing.until(|world| world.in_flight().all(|flight| flight.id != id));
        // The quickest message has half of the average latency.
        assert!(flight_ms >= 400.0, "{flight_ms} ms");
        playing.until(|world| world.in_flight().next().is_none());
    }
}

#[test]
fn the_pace_does_not_change_the_run() {
    let mut playing = Playing::new(7, 5);
    playing.crash_leader();
    let mut at_once = playing.world.clone();
    playing.until(|world| world.now() >= Micros::from_millis(2_200));
    at_once.advance_to(playing.world.now());
    assert_eq!(playing.world.digest(), at_once.digest());
}
