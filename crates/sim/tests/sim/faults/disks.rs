//! Tests of disks that fail, are slow, or lose writes that they reported as durable.

use super::{act, assert_replays, expect_rejected};
use crate::sim::helpers::{advance_ms, cluster_with_leader, follower, persistent_state, propose};
use raftglass_raft::Index;
use raftglass_sim::{
    Action, ActionError, Invariant, Micros, NotificationKind, Span, State, StopReason, World,
};

#[test]
fn a_failing_disk_stops_its_server_once() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    propose(&mut world, leader, "set x 1");
    act(&mut world, Action::FailDisk { server: leader });
    assert!(matches!(world.server(leader).unwrap().state(), State::Stopped(StopReason::DiskFailed)));
    assert!(
        world.since(0).any(|notification| matches!(notification.what, NotificationKind::DiskFailed { .. }))
    );
    act(&mut world, Action::Restart { server: leader });
    // With no write in progress, the next write fails.
    let other = follower(&world, leader);
    act(&mut world, Action::FailDisk { server: other });
    let twice = Action::FailDisk { server: other };
    assert_eq!(expect_rejected(&mut world, twice), ActionError::NothingToDo { server: other });
    act(&mut world, Action::Timeout { server: other });
    advance_ms(&mut world, 20);
    assert!(matches!(world.server(other).unwrap().state(), State::Stopped(StopReason::DiskFailed)));
    act(&mut world, Action::Restart { server: other });
    advance_ms(&mut world, 3000);
    assert!(world.servers().all(|server| server.running().is_some()), "only one write fails");
    assert_replays(&world);
}

#[test]
fn slow_disk_adds_write_latency() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let extra = Span::always(Micros::from_millis(500));
    act(&mut world, Action::SlowDisk { server: leader, extra });
    assert_eq!(world.server(leader).unwrap().disk().extra_latency(), extra);
    propose(&mut world, leader, "set x 1");
    let write = world.server(leader).unwrap().disk().pending().next().unwrap();
    let span = world.dials().disk.plus(extra);
    assert!((span.min..=span.max).contains(&write.done.since(write.begun)));
    // The followers' disks form a majority.
    advance_ms(&mut world, 100);
    assert!(world.server(leader).unwrap().raft().unwrap().commit_index() >= Index(2));
    act(&mut world, Action::SlowDisk { server: leader, extra: Span::NONE });
    let twice = Action::SlowDisk { server: leader, extra: Span::NONE };
    assert_eq!(expect_rejected(&mut world, twice), ActionError::NothingToDo { server: leader });
    assert_replays(&world);
}

#[test]
fn lying_disk_loses_reported_writes_in_a_crash() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let liar = follower(&world, leader);
    propose(&mut world, leader, "set x 1");
    advance_ms(&mut world, 100);
    let kept = persistent_state(&world, liar);
    act(&mut world, Action::Lie { server: liar });
    assert_eq!(
        expect_rejected(&mut world, Action::Lie { server: liar }),
        ActionError::NothingToDo { server: liar }
    );
    world.watch_disks(true);
    propose(&mut world, leader, "set x 2");
    advance_ms(&mut world, 100);
    assert_ne!(persistent_state(&world, liar), kept, "the follower has appended the entry");
    act(&mut world, Action::Crash { server: liar });
    assert!(!world.take_disk_changes().is_empty(), "disk changes are reported");
    act(&mut world, Action::Restart { server: liar });
    assert_eq!(persistent_state(&world, liar), kept, "writes after `Lie` are lost");
    assert!(lost_durable_state(&world), "the checker reports the loss");
}

fn lost_durable_state(world: &World) -> bool {
    world.violations().iter().any(|violation| violation.invariant == Invariant::SurvivesRestart)
}

#[test]
fn lying_disk_loses_nothing_after_sync() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    act(&mut world, Action::Lie { server: leader });
    propose(&mut world, leader, "set x 2");
    advance_ms(&mut world, 100);
    let kept = persistent_state(&world, leader);
    act(&mut world, Action::Sync { server: leader });
    assert_eq!(
        expect_rejected(&mut world, Action::Sync { server: leader }),
        ActionError::NothingToDo { server: leader }
    );
    act(&mut world, Action::Reload { server: leader });
    assert_eq!(persistent_state(&world, leader), kept);
    assert_replays(&world);
}

#[test]
fn lying_disk_loses_reported_writes_in_a_page_reload() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let liar = follower(&world, leader);
    let kept = persistent_state(&world, liar);
    act(&mut world, Action::Lie { server: liar });
    propose(&mut world, leader, "set x 2");
    advance_ms(&mut world, 100);
    act(&mut world, Action::ReloadAll);
    assert_eq!(persistent_state(&world, liar), kept);
    assert!(lost_durable_state(&world));
}

/// A crash does not undo an external change to a lying disk.
#[test]
fn a_lying_disk_that_was_wiped_stays_wiped() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    act(&mut world, Action::Lie { server: leader });
    act(&mut world, Action::Crash { server: leader });
    act(&mut world, Action::Wipe { server: leader });
    act(&mut world, Action::Restart { server: leader });
    act(&mut world, Action::Crash { server: leader });
    assert!(world.server(leader).unwrap().disk().cells().is_empty());
}
