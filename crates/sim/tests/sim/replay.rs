//! Tests that a record reproduces its run, regardless of the steps in which time advances.

use super::helpers::{advance_ms, cluster_with_leader, leader, server};
use raftglass_script::script;
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{
    Action, ActionError, Digest, Generator, Micros, Place, Placed, Record, Replay, ReplayError, Setup,
    SetupError, World,
};

fn run_with_faults(seed: u64, millis: u64) -> World {
    let mut world = World::new(chaos::setup(seed)).unwrap();
    Chaos::new(seed).run(&mut world, Micros::from_millis(millis), |_| {});
    world
}

#[test]
fn a_replay_gives_the_same_world() {
    for seed in 1..=20 {
        let world = run_with_faults(seed, 10_000);
        let until = Place::of(&world);
        let replayed = world.record().replay(until).unwrap();
        assert_eq!(replayed.digest(), world.digest());
        assert_eq!(replayed.running_digest(), world.running_digest());
        assert_eq!(replayed.record(), world.record());
        // The record also replays after a round trip through text.
        let text = script::print(world.record());
        let record = script::parse(&text).unwrap();
        assert_eq!(record.replay(until).unwrap().digest(), world.digest());
    }
}

#[test]
fn incremental_replay_gives_the_same_world_and_reports_progress() {
    let world = run_with_faults(5, 5000);
    let mut replay = Replay::new(world.record().clone(), Place::of(&world)).unwrap();
    let mut slices = 0;
    while !replay.advance(100).unwrap() {
        slices += 1;
        assert_eq!(replay.progress(), (100 * slices, Some(world.events())));
    }
    assert_eq!(slices, world.events() / 100);
    assert_eq!(replay.into_world().digest(), world.digest());
}

#[test]
fn step_size_does_not_affect_the_run() {
    for seed in 1..=10 {
        let world = run_with_faults(seed, 5000);
        let mut rng = Generator::new(seed, b"frames", 0);
        for frame in [1, 137, 1000, 16_667, 100_000] {
            let mut replayed = World::new(world.setup().clone()).unwrap();
            for Placed { at, after, action } in world.record().actions().iter() {
                advance_in_frames(&mut replayed, *at, frame, &mut rng);
                assert_eq!(replayed.events(), *after);
                replayed.act(action.clone()).unwrap();
            }
            advance_in_frames(&mut replayed, world.now(), frame, &mut rng);
            assert_eq!(replayed.digest(), world.digest(), "seed {seed}, frames of about {frame} µs");
        }
    }
}

/// Advances to `until` in random steps of `frame` µs on average, including steps of zero.
fn advance_in_frames(world: &mut World, until: Micros, frame: u64, rng: &mut Generator) {
    while world.now() < until {
        let step = Micros(rng.below(2 * frame));
        world.advance_to(world.now().plus(step).min(until));
    }
    world.advance_to(until);
}

#[test]
fn replays_an_action_between_simultaneous_events() {
    let mut setup = Setup::new(3, 3);
    // With zero latency, replies arrive at the same virtual time as their requests.
    setup.dials.latency = raftglass_sim::Span::always(Micros::ZERO);
    setup.dials.disk = setup.dials.latency;
    let mut world = World::new(setup).unwrap();
    while leader(&world).is_none() {
        world.step();
    }
    assert_eq!(world.next_event_at(), Some(world.now()), "another event is due at the same time");
    let id = leader(&world).unwrap();
    world.act(Action::Crash { server: id }).unwrap();
    advance_ms(&mut world, 1000);
    let replayed = world.record().replay(Place::of(&world)).unwrap();
    assert_eq!(replayed.digest(), world.digest());
}

#[test]
fn clones_are_independent() {
    let (mut world, leader) = cluster_with_leader(4, 5);
    let mut other = world.clone();
    assert_eq!(other.digest(), world.digest());
    other.act(Action::Crash { server: leader }).unwrap();
    advance_ms(&mut other, 1000);
    let mut third = world.clone();
    advance_ms(&mut world, 1000);
    advance_ms(&mut third, 1000);
    assert_eq!(third.digest(), world.digest());
    assert_ne!(other.digest(), world.digest());
    assert!(world.record().actions().is_empty());
}

#[test]
fn seeds_setups_and_actions_make_different_histories() {
    let run = |setup: Setup, act: Option<Action>| -> Digest {
        let mut world = World::new(setup).unwrap();
        advance_ms(&mut world, 300);
        if let Some(action) = act {
            world.act(action).unwrap();
        }
        advance_ms(&mut world, 300);
        world.running_digest()
    };
    let mut slower = Setup::new(1, 5);
    slower.dials.latency.max = Micros(16_000);
    let digests = [
        run(Setup::new(1, 5), None),
        run(Setup::new(2, 5), None),
        run(Setup::new(1, 4), None),
        run(slower, None),
        run(Setup::new(1, 5), Some(Action::Disconnect { server: server(5) })),
        run(Setup::new(1, 5), Some(Action::Timeout { server: server(5) })),
    ];
    let different: std::collections::BTreeSet<Digest> = digests.into_iter().collect();
    assert_eq!(different.len(), digests.len());
}

#[test]
fn an_impossible_action_changes_neither_world_nor_record() {
    let (mut world, leader) = cluster_with_leader(9, 3);
    let follower = super::helpers::follower(&world, leader);
    let (digest, version) = (world.digest(), world.version());
    let unknown = server(8);
    let long = "x".repeat(Action::MAX_COMMAND_BYTES + 1);
    let impossible = [
        (Action::Crash { server: unknown }, ActionError::NoSuchServer { server: unknown }),
        (Action::Restart { server: leader }, ActionError::Running { server: leader }),
        (Action::Wipe { server: leader }, ActionError::Running { server: leader }),
        (Action::Connect { server: leader }, ActionError::NothingToDo { server: leader }),
        (Action::FreeDisk { server: leader }, ActionError::NothingToDo { server: leader }),
        (
            Action::Propose { server: follower, command: "set x 1".into() },
            ActionError::NotLeader { server: follower, leader: Some(leader) },
        ),
        (
            Action::Propose { server: leader, command: long },
            ActionError::CommandTooLong { bytes: Action::MAX_COMMAND_BYTES + 1 },
        ),
        (
            Action::Drop { message: raftglass_sim::MessageId(1) },
            ActionError::NoSuchMessage { message: raftglass_sim::MessageId(1) },
        ),
    ];
    for (action, error) in impossible {
        assert_eq!(world.act(action), Err(error));
    }
    assert_eq!((world.digest(), world.version()), (digest, version));
    assert!(world.record().actions().is_empty());
}

#[test]
fn rejects_an_invalid_record() {
    let record = |at: u64, after: u64, action: Action| {
        Record::new(Setup::new(1, 3), vec![Placed { at: Micros(at), after, action }])
    };
    let end = Place { at: Micros::from_millis(1000), events: 400 };
    let crash = Action::Crash { server: server(1) };
    // None of these positions occurs: too many events for 5 µs, then too few and too many for 10 s.
    for (at, after) in [(5, 100), (10_000_000, 0), (10_000_000, u64::MAX)] {
        let error = record(at, after, crash.clone()).replay(end).unwrap_err();
        assert_eq!(
            error,
            ReplayError::Misplaced { number: 0, place: Place { at: Micros(at), events: after } }
        );
    }
    let error = record(0, 0, Action::Restart { server: server(1) }).replay(end).unwrap_err();
    let why = ActionError::Running { server: server(1) };
    assert_eq!(error, ReplayError::Action { number: 0, error: why });
    let error = Record::new(Setup::new(1, 0), Vec::new()).replay(end).unwrap_err();
    assert_eq!(error, ReplayError::Setup(SetupError::Servers { found: 0 }));
}
