//! Tests of leadership transfer and of reads without a log entry.

use super::{act, assert_replays, expect_rejected};
use crate::sim::helpers::{advance_ms, cluster_with_leader, follower, leader, outcome, propose};
use raftglass_sim::{Action, ActionError, Outcome, ReadResult, RequestOutcome, World};

fn read(world: &mut World, server: raftglass_raft::ServerId, key: &str) -> raftglass_raft::ReadId {
    match world.act(Action::Read { server, key: key.into() }) {
        Ok(Outcome::Reading { read }) => read,
        other => panic!("{other:?}"),
    }
}

fn result(world: &World, id: raftglass_raft::ReadId) -> ReadResult {
    world.reads().iter().find(|read| read.id == id).unwrap().result.clone()
}

#[test]
fn leadership_is_transferred() {
    let (mut world, first) = cluster_with_leader(1, 5);
    let target = follower(&world, first);
    act(&mut world, Action::Transfer { server: first, to: target });
    let busy = Action::Propose { server: first, command: "set x 1".into() };
    assert_eq!(expect_rejected(&mut world, busy), ActionError::HandingOver { server: first, to: target });
    advance_ms(&mut world, 100);
    assert_eq!(leader(&world), Some(target));
    let not_leader = expect_rejected(&mut world, Action::Transfer { server: first, to: target });
    assert_eq!(not_leader, ActionError::NotLeader { server: first, leader: Some(target) });
    let itself = Action::Transfer { server: target, to: target };
    assert_eq!(expect_rejected(&mut world, itself), ActionError::NotAPeer { server: target });
    assert_replays(&world);
}

#[test]
fn a_read_is_answered_when_a_majority_has_confirmed_the_leader() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let request = propose(&mut world, leader, "set x 1");
    advance_ms(&mut world, 100);
    assert!(matches!(outcome(&world, request), RequestOutcome::Answered { .. }));
    let before = world.server(leader).unwrap().raft().unwrap().log().last_index();
    let (present, missing) = (read(&mut world, leader, "x"), read(&mut world, leader, "y"));
    assert_eq!(result(&world, present), ReadResult::Pending);
    advance_ms(&mut world, 50);
    let ReadResult::Answered { value, at, .. } = result(&world, present) else { panic!("no answer") };
    assert!(value.as_deref() == Some("1") && at <= world.now());
    assert!(matches!(result(&world, missing), ReadResult::Answered { value: None, .. }));
    assert_eq!(
        world.server(leader).unwrap().raft().unwrap().log().last_index(),
        before,
        "a read appends no entry"
    );
    let other = follower(&world, leader);
    let elsewhere = expect_rejected(&mut world, Action::Read { server: other, key: "x".into() });
    assert_eq!(elsewhere, ActionError::NotLeader { server: other, leader: Some(leader) });
    let long = Action::Read { server: leader, key: "x".repeat(Action::MAX_COMMAND_BYTES + 1) };
    assert!(matches!(expect_rejected(&mut world, long), ActionError::CommandTooLong { .. }));
    assert_replays(&world);
}

#[test]
fn read_on_an_isolated_or_crashed_leader_is_lost() {
    let (mut world, first) = cluster_with_leader(1, 3);
    propose(&mut world, first, "set x 1");
    advance_ms(&mut world, 100);
    act(&mut world, Action::Disconnect { server: first });
    let alone = read(&mut world, first, "x");
    advance_ms(&mut world, 1000);
    assert_eq!(result(&world, alone), ReadResult::Pending, "an isolated leader cannot serve reads");
    act(&mut world, Action::Connect { server: first });
    advance_ms(&mut world, 500);
    assert!(matches!(result(&world, alone), ReadResult::Lost { .. }));
    let second = leader(&world).unwrap();
    let crashed = read(&mut world, second, "x");
    act(&mut world, Action::Crash { server: second });
    assert_eq!(result(&world, crashed), ReadResult::Lost { at: world.now() });
    assert_replays(&world);
}

#[test]
fn the_last_reads_are_kept() {
    let (mut world, only) = cluster_with_leader(1, 1);
    for _ in 0..300 {
        let id = read(&mut world, only, "x");
        assert!(
            matches!(result(&world, id), ReadResult::Answered { .. }),
            "a single server needs no confirmation"
        );
    }
    assert_eq!(world.reads().len(), 256);
}
