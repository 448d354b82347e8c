//! Tests of seeking and branching in a `History`.

use super::helpers::{leader, server};
use raftglass_sim::chaos::Chaos;
use raftglass_sim::{Action, BranchId, Digest, History, Micros, Place, ReplayEnd, Setup, World};

/// A run with random faults and all its intermediate positions, for comparison with replays.
struct RecordedRun {
    world: World,
    history: History,
    /// Event count, action count, virtual time and running digest after each event or action.
    places: Vec<(u64, usize, Micros, Digest)>,
}

fn record_run(seed: u64, seconds: u64) -> RecordedRun {
    let mut world = World::new(Setup::new(seed, 5)).unwrap();
    let mut history = History::new(&world);
    let mut places = Vec::new();
    Chaos::new(seed).run(&mut world, Micros::from_millis(1000 * seconds), |world| {
        history.note(world);
        places.push((world.events(), world.record().actions().len(), world.now(), world.running_digest()));
    });
    history.set_head(&world);
    RecordedRun { world, history, places }
}

fn seek(history: &History, branch: BranchId, until: ReplayEnd) -> World {
    let mut replay = history.seek(branch, until).expect("a branch");
    while !replay.advance(1_000).expect("the record replays") {}
    replay.into_world()
}

#[test]
fn seeks_by_event_and_action_count() {
    let RecordedRun { history, places, .. } = record_run(3, 120);
    assert!(history.branch(history.root()).unwrap().keyframes() > 2);
    for (events, actions, at, digest) in places.iter().step_by(997) {
        let world = seek(&history, history.root(), ReplayEnd::Steps { events: *events, actions: *actions });
        assert_eq!((world.events(), world.record().actions().len()), (*events, *actions));
        assert_eq!((world.now(), world.running_digest()), (*at, *digest));
    }
}

#[test]
fn seeks_by_virtual_time() {
    let RecordedRun { history, places, .. } = record_run(4, 60);
    for pair in places.windows(2).step_by(601) {
        let [(events, actions, at, digest), (_, _, next, _)] = pair else { panic!("two places") };
        if at == next {
            continue;
        }
        let between = Micros(at.0 + (next.0 - at.0) / 2);
        let world = seek(&history, history.root(), ReplayEnd::Time(between));
        assert_eq!((world.events(), world.record().actions().len()), (*events, *actions));
        assert_eq!((world.now(), world.running_digest()), (between, *digest));
    }
}

#[test]
fn seek_past_the_end_returns_the_head() {
    let RecordedRun { world, history, .. } = record_run(5, 5);
    let far = ReplayEnd::Steps { events: u64::MAX, actions: usize::MAX };
    for until in [ReplayEnd::Time(Micros(u64::MAX)), far] {
        let end = seek(&history, history.active(), until);
        assert_eq!((Place::of(&end), end.digest()), (Place::of(&world), world.digest()));
    }
}

#[test]
fn action_in_the_past_forks_an_independent_branch() {
    let RecordedRun { world, mut history, places } = record_run(6, 40);
    let (events, actions, _, _) = places[places.len() / 2];
    let mut other = seek(&history, history.active(), ReplayEnd::Steps { events, actions });
    other.act(Action::ReloadAll).unwrap();
    let fork = Place::of(&other);
    let branch = history.fork(&other);
    while other.now() < world.now() {
        other.step();
        history.note(&other);
    }
    history.set_head(&other);

    assert_eq!(history.active(), branch);
    let root = history.root();
    assert_eq!(history.branch(branch).unwrap().parent(), Some((root, fork)));
    assert_eq!(history.first_difference(root, branch), Some(fork));
    assert_eq!(seek(&history, root, ReplayEnd::Time(world.now())).digest(), world.digest());
    assert_eq!(seek(&history, branch, ReplayEnd::Time(other.now())).digest(), other.digest());
    assert_ne!(world.digest(), other.digest());
    // Both branches replay their common prefix identically.
    let before = ReplayEnd::Steps { events, actions };
    assert_eq!(seek(&history, root, before).digest(), seek(&history, branch, before).digest());
}

#[test]
fn fork_at_a_keyframe_position_does_not_share_that_keyframe() {
    let mut world = World::new(Setup::new(7, 3)).unwrap();
    world.act(Action::Crash { server: server(1) }).unwrap();
    let mut history = History::new(&world);
    let mut other = World::new(Setup::new(7, 3)).unwrap();
    other.act(Action::Crash { server: server(2) }).unwrap();
    let branch = history.fork(&other);
    let there = seek(&history, branch, ReplayEnd::Steps { events: 0, actions: 1 });
    assert!(there.server(server(1)).unwrap().running().is_some());
    assert!(there.server(server(2)).unwrap().running().is_none());
}

#[test]
fn branches_can_be_renamed_and_deleted() {
    let RecordedRun { mut history, world, .. } = record_run(8, 5);
    let root = history.root();
    let mut other = world.clone();
    let server_id = leader(&other).unwrap_or(server(1));
    let _ = other.act(Action::Timeout { server: server_id });
    let branch = history.fork(&other);
    assert!(history.rename(branch, "another election"));
    assert_eq!(history.branch(branch).unwrap().name(), "another election");
    assert!(!history.delete(branch), "the active branch stays");
    assert!(history.activate(root) && history.delete(branch));
    assert_eq!(history.branches().len(), 1);
    assert!(!history.activate(branch) && !history.rename(branch, "gone") && !history.delete(branch));
    assert!(history.seek(branch, ReplayEnd::Time(Micros::ZERO)).is_none());
}

#[test]
fn keyframes_from_a_replay_shorten_later_seeks() {
    let mut world = World::new(Setup::new(9, 5)).unwrap();
    let history = History::new(&world);
    // Advance without storing keyframes.
    while world.events() < 40_000 {
        world.step();
    }
    let mut history = history;
    history.set_head(&world);
    let branch = history.active();
    let until = ReplayEnd::Steps { events: 39_000, actions: 0 };
    let replay_distance = |history: &History| {
        let mut replay = history.seek(branch, until).expect("a branch");
        replay.advance(0).expect("the record replays");
        39_000 - replay.world().events()
    };
    assert!(replay_distance(&history) > 30_000);
    let mut replay = history.seek(branch, until).expect("a branch");
    while !replay.advance(500).expect("the record replays") {
        history.note_replayed(branch, replay.world());
    }
    assert!(replay_distance(&history) < 5_500, "{} events", replay_distance(&history));
    assert_eq!(seek(&history, branch, until).running_digest(), replay.into_world().running_digest());
}
