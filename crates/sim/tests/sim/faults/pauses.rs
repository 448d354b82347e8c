//! Tests of paused servers and their deferred events.

use super::{act, assert_replays, count_delivered, expect_rejected};
use crate::sim::helpers::{advance_ms, cluster_with_leader, follower, leader, propose};
use raftglass_sim::{Action, ActionError, LossReason, NotificationKind, State, StopReason};

#[test]
fn paused_leader_processes_deferred_events_on_resume() {
    let (mut world, first) = cluster_with_leader(1, 3);
    let other = follower(&world, first);
    propose(&mut world, first, "set x 1");
    act(&mut world, Action::Pause { server: first });
    let before = world.server(first).unwrap().raft().unwrap().clone();
    advance_ms(&mut world, 20);
    assert_eq!(count_delivered(&mut world, first, other, 1000), 0, "no heartbeat");
    let server = world.server(first).unwrap();
    assert!(server.paused() && *server.raft().unwrap() == before && server.disk().pending().len() > 0);
    let second = leader(&world).unwrap();
    assert_ne!(second, first, "the other servers have elected a new leader");
    assert_eq!(
        expect_rejected(&mut world, Action::Pause { server: first }),
        ActionError::NothingToDo { server: first }
    );
    for action in [
        Action::Timeout { server: first },
        Action::Propose { server: first, command: "set x 2".into() },
        Action::Read { server: first, key: "x".into() },
        Action::Transfer { server: first, to: other },
    ] {
        assert_eq!(expect_rejected(&mut world, action), ActionError::Paused { server: first });
    }
    act(&mut world, Action::Resume { server: first });
    let resumed = world.now();
    while world.next_event_at() == Some(resumed) {
        world.step();
    }
    assert!(
        world.server(first).unwrap().raft().unwrap().term() > before.term(),
        "the old leader adopts the new term"
    );
    assert_eq!(
        expect_rejected(&mut world, Action::Resume { server: first }),
        ActionError::NothingToDo { server: first }
    );
    advance_ms(&mut world, 2000);
    assert!(world.in_flight().all(|flight| flight.arrives >= world.now()), "no deferred message remains");
    assert_replays(&world);
}

#[test]
fn crash_of_paused_server_loses_deferred_messages() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let paused = follower(&world, leader);
    act(&mut world, Action::Pause { server: paused });
    advance_ms(&mut world, 300);
    let deferred_count = |world: &raftglass_sim::World| {
        world.in_flight().filter(|flight| flight.message.to == paused && flight.arrives < world.now()).count()
    };
    assert!(deferred_count(&world) > 3);
    // Drop one deferred message and hold another.
    let message = world.in_flight().find(|flight| flight.message.to == paused).unwrap().id;
    act(&mut world, Action::Drop { message });
    let message = world.in_flight().find(|flight| flight.message.to == paused).unwrap().id;
    act(&mut world, Action::Hold { message });
    act(&mut world, Action::Crash { server: paused });
    assert_eq!(deferred_count(&world), 1, "the held message is still in flight");
    let lost = |kind: &NotificationKind| {
        matches!(kind, NotificationKind::Lost { why: LossReason::ReceiverStopped, .. })
    };
    assert!(world.since(0).any(|notification| lost(&notification.what)));
    act(&mut world, Action::Restart { server: paused });
    assert!(!world.server(paused).unwrap().paused());
    act(&mut world, Action::Release { message });
    advance_ms(&mut world, 1000);
    assert_replays(&world);
}

#[test]
fn disk_failure_stops_a_paused_server_on_resume() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    propose(&mut world, leader, "set x 1");
    act(&mut world, Action::Pause { server: leader });
    act(&mut world, Action::FillDisk { server: leader });
    act(&mut world, Action::FailDisk { server: leader });
    advance_ms(&mut world, 100);
    assert!(world.server(leader).unwrap().running().is_some());
    act(&mut world, Action::Resume { server: leader });
    advance_ms(&mut world, 1);
    assert!(matches!(world.server(leader).unwrap().state(), State::Stopped(StopReason::DiskFailed)));
    assert_replays(&world);
}
