//! Tests of seeking, stepping and branching in the open run.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, elect, id, leader, open, play, try_open,
};
use raftglass_run::travel::{HistoryRebuild, Stride};
use raftglass_run::{OpenResult, Session, Travel};
use raftglass_sim::{Action, Digest, Micros, Place, ReplayEnd, World};

/// Runs a few seconds of elections, commands and crashes.
pub fn run_eventful_workload(session: &mut Session<TestStorage>) {
    for round in 0..4 {
        commit(session, &format!("set x {round}"));
        let leader = elect(session);
        session.act(Action::Crash { server: leader }).expect("it runs");
        play(session, 480);
        session.act(Action::Restart { server: leader }).expect("it is stopped");
        play(session, 160);
    }
}

pub fn rebuild_history(session: &mut Session<TestStorage>) -> Travel {
    HistoryRebuild::begin(session).expect("a setup").finish(session).expect("the record replays")
}

/// Advances through `travel` in 16 ms frames at real-time speed, flushing after each.
pub fn play_with_travel(travel: &mut Travel, session: &mut Session<TestStorage>, milliseconds: u64) {
    for _ in 0..milliseconds / 16 {
        travel.advance(session, 16.0, 1_000_000);
        session.flush();
    }
}

pub fn digests(world: &World) -> (Place, Digest, Digest) {
    (Place::of(world), world.digest(), world.running_digest())
}

fn at(milliseconds: u64) -> ReplayEnd {
    ReplayEnd::Time(Micros::from_millis(milliseconds))
}

#[test]
fn rebuilds_history_incrementally_while_run_continues() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    run_eventful_workload(&mut session);
    let mut rebuild = HistoryRebuild::begin(&session).expect("a setup");
    let (mut slices, mut last) = (0, 0);
    let mut travel = loop {
        slices += 1;
        if let Some(travel) = rebuild.advance(&mut session, 50).expect("the record replays") {
            break travel;
        }
        let (done, total) = rebuild.progress(&session);
        assert!(done >= last && done <= total);
        last = done;
        play(&mut session, 16);
    };
    assert!(slices > 5, "{slices} slices");
    assert!(!session.is_past());
    assert_eq!(travel.active(), travel.viewed());
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());

    // The run continues exactly like one whose history was not rebuilt.
    let mut other = open(&TestStorage::default());
    run_eventful_workload(&mut other);
    while other.now() < session.now() {
        play(&mut other, 16);
    }
    play_with_travel(&mut travel, &mut session, 800);
    play(&mut other, 800);
    assert_eq!(digests(session.world()), digests(other.world()));
    assert_mirrored(&storage, "free", session.world());
}

#[test]
fn seeking_restores_past_states_without_writing() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    let mut states = Vec::new();
    for _ in 0..12 {
        play(&mut session, 160);
        if let Some(leader) = leader(session.world()) {
            session.act(Action::Reload { server: leader }).expect("it runs");
        }
        states.push(digests(session.world()));
    }
    let mut travel = rebuild_history(&mut session);
    let head = digests(session.world());
    session.save();
    let (before, cells) = (storage.changes(), storage.cells().clone());
    for (place, digest, running) in states.iter().chain(states.iter().rev()) {
        let jumps = travel.jumps();
        assert!(travel.seek(&mut session, travel.active(), ReplayEnd::Time(place.at)));
        assert_eq!(digests(session.world()), (*place, *digest, *running));
        assert!(travel.jumps() > jumps);
        assert_eq!(session.is_past(), (*place, *digest, *running) != head);
        session.flush();
        session.save();
    }
    travel.seek(&mut session, travel.active(), at(300));
    play_with_travel(&mut travel, &mut session, 640);
    travel.forward(&mut session, Stride::Event);
    travel.back(&mut session, Stride::Action);
    session.save();
    assert!(session.is_past());
    assert_eq!(storage.changes(), before);
    assert_eq!(*storage.cells(), cells);

    // If the tab closes while viewing the past, the run reopens at its head.
    drop(session);
    let session = try_open(&storage).expect("a run");
    assert_eq!((session.open_result(), session.now()), (&OpenResult::Resumed, head.0.at));
}

#[test]
fn every_step_forwards_is_undone_by_a_step_backwards() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    elect(&mut session);
    let mut travel = rebuild_history(&mut session);
    let mut states = vec![digests(session.world())];
    for number in 0..120 {
        if number % 10 == 3 {
            let server = id(1 + number % 3);
            travel.act(&mut session, Action::Reload { server }).expect("it runs");
        } else {
            assert_eq!(travel.forward(&mut session, Stride::Event).events, 1);
        }
        states.push(digests(session.world()));
    }
    let head = states.pop().expect("the head");
    for (number, expected) in states.iter().enumerate().rev().take(119) {
        assert!(travel.back(&mut session, Stride::Event));
        assert_eq!(session.world().running_digest(), expected.2, "step {number}");
        assert!(session.is_past());
    }
    for (number, expected) in states.iter().enumerate().skip(2) {
        assert_eq!(travel.forward(&mut session, Stride::Event).turn, None);
        assert_eq!(session.world().running_digest(), expected.2, "step {number}");
    }
    travel.forward(&mut session, Stride::Event);
    assert_eq!(digests(session.world()), head);
    assert!(!session.is_past(), "at the head the run is live");
    travel.forward(&mut session, Stride::Event);
    session.flush();
    assert_eq!(session.world().events(), head.0.events + 1);
    assert_mirrored(&storage, "free", session.world());

    // Step by action.
    let actions = |session: &Session<TestStorage>| session.world().record().actions().len();
    let total = actions(&session);
    for left in (0..total).rev() {
        assert!(travel.back(&mut session, Stride::Action));
        assert_eq!(actions(&session), left);
    }
    assert!(!travel.back(&mut session, Stride::Action));
    for done in 1..=total {
        travel.forward(&mut session, Stride::Action);
        assert_eq!(actions(&session), done);
    }
    travel.forward(&mut session, Stride::Action);
    assert!(!session.is_past());
    while travel.back(&mut session, Stride::Event) {}
    assert_eq!(Place::of(session.world()), Place::default());
}

#[test]
fn past_replays_and_becomes_live_at_head() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let head = session.now();
    travel.seek(&mut session, travel.active(), at(700));
    let mut frames = 0;
    while session.is_past() {
        let result = travel.advance(&mut session, 16.0, 3_000_000);
        assert_eq!(result.turn, None);
        session.flush();
        frames += 1;
    }
    assert!(frames > 20 && session.now() >= head);
    play_with_travel(&mut travel, &mut session, 800);
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());

    let mut other = open(&TestStorage::default());
    run_eventful_workload(&mut other);
    other.pass(session.now().since(other.now()));
    assert_eq!(digests(session.world()), digests(other.world()));
    assert_eq!(travel.history().branches().len(), 1);
}

/// A script can only continue from the exact state in which it left the run.
#[test]
fn advance_to_head_stops_exactly_at_head() {
    let mut session = open(&TestStorage::default());
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let head = digests(session.world());
    for speed in [3_000_000, 100_000_000, 7] {
        let before = ReplayEnd::Time(Micros(session.now().0 - 100));
        travel.seek(&mut session, travel.active(), before);
        assert!(session.is_past());
        while session.is_past() {
            assert_eq!(travel.advance_to_head(&mut session, 16.0, speed).turn, None);
        }
        assert_eq!(digests(session.world()), head);
    }
    travel.advance_to_head(&mut session, 16.0, 1_000_000);
    assert!(session.now() > head.0.at, "the live run continues");
}

#[test]
fn action_in_the_past_creates_and_saves_branch() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let old = (travel.active(), digests(session.world()));
    travel.seek(&mut session, old.0, at(1_500));
    let here = Place::of(session.world());
    let before = storage.changes();
    let server = leader_or_running_server(session.world());
    let (_, switch) = travel.act(&mut session, Action::Reload { server }).expect("it runs");
    let switch = switch.expect("a branch");
    let rewritten = switch.rewritten.expect("it is saved");
    assert!(switch.begun && switch.branch != old.0 && !session.is_past());
    assert_eq!(storage.changes() - before, rewritten.record + rewritten.cells + 2, "{rewritten:?}");
    assert!(rewritten.record + rewritten.cells <= rewritten.all);
    assert_mirrored(&storage, "free", session.world());
    assert_eq!(
        travel.history().branch(switch.branch).and_then(|branch| branch.parent()),
        Some((old.0, here))
    );
    let text = raftglass_script::script::print(session.world().record());
    assert_eq!(session.record_text().read().as_deref(), Some(text.trim_end()));

    // The new branch continues, and a reload restores it.
    play_with_travel(&mut travel, &mut session, 480);
    let server = leader_or_running_server(session.world());
    travel.act(&mut session, Action::Propose { server, command: "set y 1".into() }).expect("a leader");
    play_with_travel(&mut travel, &mut session, 160);
    session.save();
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());
    let reopened = try_open(&storage.snapshot()).expect("a run");
    assert_eq!((reopened.open_result(), reopened.now()), (&OpenResult::Resumed, session.now()));

    // The old branch still exists and can be activated again.
    let new = (travel.active(), digests(session.world()));
    assert!(travel.seek(&mut session, old.0, at(u64::MAX / 2_000)));
    assert_eq!(digests(session.world()), old.1);
    assert!(session.is_past(), "viewing a branch does not activate it");
    let before = storage.cells().clone();
    session.save();
    assert_eq!(*storage.cells(), before);
    let switch = travel.activate(&mut session, old.0).expect("it was not active");
    assert!(!switch.begun && !session.is_past());
    assert_eq!(digests(session.world()), old.1);
    assert_mirrored(&storage, "free", session.world());
    play_with_travel(&mut travel, &mut session, 160);
    session.save();
    assert_mirrored(&storage, "free", session.world());
    let reopened = try_open(&storage.snapshot()).expect("a run");
    assert_eq!((reopened.open_result(), reopened.now()), (&OpenResult::Resumed, session.now()));
    travel.activate(&mut session, new.0).expect("it was not active");
    assert_eq!(digests(session.world()), new.1);
}

fn leader_or_running_server(world: &World) -> raftglass_raft::ServerId {
    leader(world)
        .or_else(|| world.servers().find(|server| server.raft().is_some()).map(|server| server.id()))
        .expect("one runs")
}
