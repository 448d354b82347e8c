//! Tests that a run pauses at the event that violates an invariant, even mid-frame, and continues on request.

use super::support::TestStorage;
use raftglass_run::travel::HistoryRebuild;
use raftglass_run::{MemoryOnlyReason, Session};
use raftglass_script::script::{DrivenCluster, PlayerState, Script, ScriptPlayer};
use raftglass_sim::{Micros, ReplayEnd};

/// With the up-to-date check disabled, S3 is disconnected while an entry is committed, and then starts an
/// election.
const VIOLATION_SCRIPT: &str = "raftglass servers=3 seed=3 up-to-date=unchecked
elect S1
disconnect S3
wait 100ms
propose S1 \"set x 5\"
wait until S1 commit 2
connect S3
crash S1
timeout S3
";

fn run_script(cluster: &mut impl DrivenCluster, script: &Script) {
    let mut performance = ScriptPlayer::new(script);
    while performance.run(100, cluster) {}
    assert_eq!(*performance.state(), PlayerState::Done);
}

fn session_before_violation() -> Session<TestStorage> {
    let script = Script::parse(VIOLATION_SCRIPT).unwrap();
    let mut session = Session::in_memory(script.setup(), MemoryOnlyReason::Asked).unwrap();
    run_script(&mut session, &script);
    session
}

/// Returns the time and event number of the first invariant violation.
fn first_violation() -> (Micros, u64) {
    let script = Script::parse(VIOLATION_SCRIPT).unwrap();
    let mut world = script.world().unwrap();
    run_script(&mut world, &script);
    assert!(world.violations().is_empty());
    world.advance_to(Micros::from_millis(5_000));
    let first = world.violations().first().expect("a leader without a committed entry");
    (first.at, first.event)
}

#[test]
fn long_advance_pauses_at_violation() {
    let expected = first_violation();
    let mut session = session_before_violation();
    session.pass(Micros::from_millis(5_000));
    assert!(session.has_new_violations());
    assert_eq!((session.now(), session.world().events()), expected);
    assert_eq!(session.pass(Micros::from_millis(100)), 0, "the run stays paused");
    assert_eq!(session.now(), expected.0);
}

#[test]
fn ignoring_violations_continues_until_next_one() {
    let mut session = session_before_violation();
    let mut stops = Vec::new();
    let end = Micros::from_millis(3_000);
    while session.now() < end {
        session.pass(end.since(session.now()));
        if session.has_new_violations() {
            stops.push(session.world().events());
            session.ignore_past_violations();
            assert!(!session.has_new_violations());
        }
    }
    assert_eq!(session.now(), end);
    let mut events: Vec<u64> = session.world().violations().iter().map(|violation| violation.event).collect();
    events.dedup();
    assert_eq!(stops, events, "one pause for each event that violates an invariant");
}

#[test]
fn step_continues_past_violation() {
    let mut session = session_before_violation();
    session.pass(Micros::from_millis(5_000));
    let events = session.world().events();
    session.step();
    assert_eq!(session.world().events(), events + 1);
    assert!(
        !session.has_new_violations() || session.world().violations().last().unwrap().event == events + 1
    );
}

#[test]
fn replay_of_the_past_pauses_at_violations() {
    let mut session = session_before_violation();
    let before = session.now();
    let end = Micros::from_millis(3_000);
    while session.now() < end {
        session.ignore_past_violations();
        session.pass(end.since(session.now()));
    }
    let mut travel = HistoryRebuild::begin(&session).unwrap().finish(&mut session).unwrap();
    let mut events: Vec<u64> = session.world().violations().iter().map(|violation| violation.event).collect();
    events.dedup();
    travel.seek(&mut session, travel.active(), ReplayEnd::Time(before));
    let mut stops = Vec::new();
    while session.now() < end {
        let remaining = end.since(session.now());
        travel.pass(&mut session, remaining);
        if session.has_new_violations() {
            assert!(session.is_past());
            stops.push(session.world().events());
            session.ignore_past_violations();
        }
    }
    assert_eq!(stops, events);
    assert!(!session.is_past());
}

#[test]
fn paused_run_stays_paused_after_history_rebuild() {
    let mut session = session_before_violation();
    session.pass(Micros::from_millis(5_000));
    HistoryRebuild::begin(&session).unwrap().finish(&mut session).unwrap();
    assert!(session.has_new_violations());
    assert_eq!((session.now(), session.world().events()), first_violation());
}
