//! Tests that random faults are independent of the frame rate and are recorded as ordinary actions.

use super::support::TestStorage;
use raftglass_run::{MemoryOnlyReason, Session};
use raftglass_sim::chaos::{Dose, FaultInjector};
use raftglass_sim::{Micros, Place, Record, Setup, World};

const REAL_TIME_SPEED: u32 = 1_000_000;

fn session() -> Session<TestStorage> {
    Session::in_memory(Setup::new(5, 5), MemoryOnlyReason::Asked).expect("a usual setup")
}

/// Runs three seconds of random faults in frames of `frame` milliseconds.
fn run_with_faults(seed: u64, frame: f64) -> World {
    let mut session = session();
    session.pass(Micros::from_millis(400));
    let mut faults = FaultInjector::new(seed, Dose::Wild, session.now());
    for _ in 0..(3_000.0 / frame) as u32 {
        session.advance_with(&mut faults, frame, REAL_TIME_SPEED);
    }
    session.world().clone()
}

#[test]
fn faults_are_independent_of_frame_rate_and_replayable() {
    let world = run_with_faults(11, 12.5);
    let other = run_with_faults(11, 100.0);
    assert_eq!(world.now(), Micros::from_millis(3_400));
    assert_eq!(world.digest(), other.digest());
    assert!(world.record().actions().len() > 10, "{:?}", world.record().actions().len());
    assert_ne!(world.digest(), run_with_faults(12, 12.5).digest());
    let record: &Record = world.record();
    assert_eq!(record.replay(Place::of(&world)).expect("it replays").digest(), world.digest());
}

#[test]
fn stepping_injects_the_same_faults() {
    let expected = run_with_faults(11, 100.0);
    let mut session = session();
    session.pass(Micros::from_millis(400));
    let mut faults = FaultInjector::new(11, Dose::Wild, session.now());
    for _ in 0..2_000 {
        session.step_with(&mut faults);
    }
    let first = |world: &World| world.record().actions().iter().take(10).cloned().collect::<Vec<_>>();
    assert_eq!(first(session.world()), first(&expected));
}
