use super::*;
use crate::common::test_fixture::{run_with_faults, setup};
use raftglass_raft::ServerId;
use raftglass_sim::{Action, Micros, Place, Setup};

fn record(events: &mut Vec<String>) -> impl FnMut(FollowedEvent<'_>) {
    move |event| match event {
        FollowedEvent::Happened(notification) => {
            events.push(format!("{} {} {:?}", notification.number, notification.at.0, notification.what));
        }
        FollowedEvent::Broken(violation) => events.push(format!("{violation:?}")),
    }
}

/// Calls `EventFollower::listen` with an empty journal.
fn listen(
    follower: &mut EventFollower,
    history: Option<&History>,
    branch: BranchId,
    head: &World,
    report: &mut dyn FnMut(FollowedEvent<'_>),
) {
    follower.listen(&mut Journal::default(), Source { history, branch, head }, report);
}

/// Records the events of a run with faults directly from the simulated cluster.
fn reference_events(quarters: u32) -> (Vec<String>, World) {
    let mut events = Vec::new();
    let mut number = 0;
    let world = run_with_faults(quarters, |world| {
        let new_notifications = world.since(number).cloned().collect::<Vec<_>>();
        for notification in &new_notifications {
            record(&mut events)(FollowedEvent::Happened(notification));
        }
        number = world.notification_count();
    });
    (events, world)
}

#[test]
fn reports_the_same_events_at_any_polling_interval() {
    let (all, world) = reference_events(40);
    assert!(all.len() > 5_000, "{} events", all.len());
    for every in [1, 7, 100, 2_000, 1_000_000] {
        let mut events = Vec::new();
        let mut follower = EventFollower::default();
        let mut history: Option<History> = None;
        let mut changes = 0;
        let mut gaps = 0;
        let mut last_reported = 0;
        let end = run_with_faults(40, |world| {
            let history = history.get_or_insert_with(|| History::new(world));
            history.note(world);
            changes += 1;
            if changes % every == 0 {
                gaps += u32::from(
                    world.since(last_reported).len() as u64 != world.notification_count() - last_reported,
                );
                last_reported = world.notification_count();
                listen(&mut follower, Some(history), BranchId(1), world, &mut record(&mut events));
            }
        });
        listen(&mut follower, history.as_ref(), BranchId(1), &end, &mut record(&mut events));
        assert_eq!(events, all, "listening after every {every}th change");
        assert!(
            gaps > 0 || every < 100 || every == 1_000_000,
            "no notification was evicted between two calls"
        );
    }
    // Without a history, the run is replayed from its beginning.
    let mut events = Vec::new();
    listen(&mut EventFollower::default(), None, BranchId(1), &world, &mut record(&mut events));
    assert_eq!(events, all);
}

#[test]
fn late_follower_skips_earlier_events() {
    let (_, world) = reference_events(8);
    let mut events = Vec::new();
    let mut follower = EventFollower::from_now_on(&world);
    listen(&mut follower, None, BranchId(1), &world, &mut record(&mut events));
    assert_eq!(events, [""; 0]);
    let mut later = world.clone();
    later.advance_to(world.now().plus(Micros::from_millis(100)));
    listen(&mut follower, None, BranchId(1), &later, &mut record(&mut events));
    assert_eq!(events.len() as u64, later.notification_count() - world.notification_count());
}

#[test]
fn reports_only_new_events_after_forking_or_switching_branch() {
    let mut world = World::new(setup()).expect("a world");
    let mut history = History::new(&world);
    let mut follower = EventFollower::default();
    let mut events = Vec::new();
    world.advance_to(Micros::from_millis(3_000));
    history.note(&world);
    history.set_head(&world);
    listen(&mut follower, Some(&history), BranchId(1), &world, &mut record(&mut events));
    let first = events.len();

    // Fork in the middle with a crash: the crash is reported, but not the events before it.
    let seek = |history: &History, branch, until| {
        let mut replay = history.seek(branch, until).expect("a branch");
        while !replay.advance(1_000).expect("it replays") {}
        replay.into_world()
    };
    let mut other = seek(&history, BranchId(1), ReplayEnd::Time(Micros::from_millis(1_500)));
    let before = other.notification_count();
    let server = ServerId::new(1).expect("S1");
    other.act(Action::Crash { server }).expect("S1 runs");
    let branch = history.fork(&other);
    events.clear();
    listen(&mut follower, Some(&history), branch, &other, &mut record(&mut events));
    assert_eq!(events.len() as u64, other.notification_count() - before);
    assert!(events[0].contains("Crashed") || events[0].contains("Done"), "{events:?}");

    // The branch continues until its early notifications are evicted from the recent ones.
    other.advance_to(Micros::from_millis(4_000));
    history.note(&other);
    history.set_head(&other);
    events.clear();
    listen(&mut follower, Some(&history), branch, &other, &mut record(&mut events));
    let numbers: Vec<u64> = events
        .iter()
        .map(|line| line.split(' ').next().and_then(|n| n.parse().ok()).expect("a number"))
        .collect();
    assert!(numbers.windows(2).all(|pair| pair[1] == pair[0] + 1) && numbers.len() > 256);
    assert_eq!(numbers.last(), Some(&other.notification_count()));

    // The first branch becomes active again.
    assert!(history.activate(BranchId(1)));
    let mut resumed = seek(&history, BranchId(1), ReplayEnd::Place(Place::of(&world)));
    events.clear();
    listen(&mut follower, Some(&history), BranchId(1), &resumed, &mut record(&mut events));
    assert_eq!(events, [""; 0], "of {first}");
    resumed.step();
    listen(&mut follower, Some(&history), BranchId(1), &resumed, &mut record(&mut events));
    assert!(!events.is_empty());
}

#[test]
fn violation_is_reported_once_and_in_order() {
    // A server that replies before its vote is on disk can vote twice in a term.
    let mut setup = Setup::new(7, 3);
    setup.rules.persist_vote_before_answer = false;
    let mut world = World::new(setup).expect("a world");
    let mut follower = EventFollower::default();
    let mut events = Vec::new();
    for round in 0..40_u8 {
        world.advance_to(world.now().plus(Micros::from_millis(40)));
        let server = ServerId::new(round % 3 + 1).expect("a server");
        // An action may be rejected in the state that earlier rounds have left.
        let _ = world.act(Action::Timeout { server });
        world.advance_to(world.now().plus(Micros::from_millis(10)));
        let _ = world.act(Action::Reload { server });
        listen(&mut follower, None, BranchId(1), &world, &mut |event| {
            events.push(match event {
                FollowedEvent::Broken(violation) => (violation.event, Some(violation.invariant)),
                FollowedEvent::Happened(notification) => (notification.event, None),
            });
        });
    }
    assert!(events.is_sorted_by_key(|(event, _)| *event), "not in order");
    let broken: Vec<_> = events.iter().filter_map(|(_, broken)| *broken).collect();
    let expected: Vec<_> = world.violations().iter().map(|violation| violation.invariant).collect();
    assert!(!broken.is_empty(), "no property was violated");
    assert_eq!(broken, expected);
}
