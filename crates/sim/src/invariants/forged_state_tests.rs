//! Tests of the invariants that no disabled rule or disk fault can violate. They forge the checker's shadow
//! state or its input instead.

use super::shadow::{RaftSnapshot, RoleKind, Shadow};
use super::{Invariant, InvariantChecker, WorldView};
use crate::{Action, Micros, Setup, World};
use raftglass_raft::{Body, Entry, EntryId, Index, Message, Raft, Role, ServerId, Term};

/// Returns a cluster with committed entries, its leader and one follower.
fn running_cluster() -> (World, ServerId, ServerId) {
    let mut world = World::new(Setup::new(1, 3)).unwrap();
    world.advance_to(Micros::from_millis(1000));
    let is_leader = |raft: &Raft| matches!(raft.role(), Role::Leader(_));
    let leader = world.servers().find(|server| server.raft().is_some_and(is_leader)).unwrap().id();
    let follower = world.members().iter().find(|id| *id != leader).unwrap();
    propose(&mut world, leader);
    world.advance_to(Micros::from_millis(1200));
    assert_eq!(world.violations(), []);
    (world, leader, follower)
}

fn propose(world: &mut World, server: ServerId) {
    world.act(Action::Propose { server, command: "set x 5".into() }).unwrap();
}

fn raft(world: &World, id: ServerId) -> Raft {
    world.server(id).unwrap().raft().unwrap().clone()
}

fn checker(world: &mut World) -> &mut InvariantChecker {
    world.invariants.as_mut().unwrap()
}

fn shadow(world: &mut World, id: ServerId) -> &mut Shadow {
    &mut checker(world).shadows[id.position()]
}

/// Forges the shadow state of the leader or a follower, advances the cluster, and returns the violated
/// invariants.
fn violations_after_forging(
    of_leader: bool,
    forge: impl FnOnce(&mut RaftSnapshot, ServerId),
) -> Vec<Invariant> {
    let (mut world, leader, follower) = running_cluster();
    let (id, other) = if of_leader { (leader, follower) } else { (follower, leader) };
    forge(shadow(&mut world, id).state.as_mut().unwrap(), other);
    world.advance_to(Micros::from_millis(1400));
    violated(&world)
}

fn violated(world: &World) -> Vec<Invariant> {
    world.violations().iter().map(|violation| violation.invariant).collect()
}

#[test]
fn detects_decreasing_term() {
    assert_eq!(
        violations_after_forging(false, |state, _| state.term = state.term.next()),
        [Invariant::TermNeverFalls]
    );
}

#[test]
fn detects_decreasing_commit_index() {
    let found = violations_after_forging(false, |state, _| state.commit = state.commit.next());
    assert_eq!(found, [Invariant::CommitIndexNeverFalls]);
}

#[test]
fn detects_decreasing_last_applied() {
    let found = violations_after_forging(false, |state, _| state.applied = state.applied.next());
    assert_eq!(found, [Invariant::LastAppliedNeverFalls]);
}

#[test]
fn detects_changed_vote() {
    assert_eq!(
        violations_after_forging(true, |state, other| state.vote = Some(other)),
        [Invariant::VoteSetOnce]
    );
    let (mut world, leader, _) = running_cluster();
    let now = RaftSnapshot::of(&raft(&world, leader));
    checker(&mut world).check_state_change(leader, (now, RaftSnapshot { vote: None, ..now }));
    assert_eq!(violated(&world), [Invariant::VotedForItself, Invariant::VoteSetOnce]);
}

#[test]
fn detects_illegal_role_transition() {
    let found = violations_after_forging(false, |state, _| state.role = RoleKind::Leader);
    assert_eq!(found, [Invariant::RoleTransitions], "a leader cannot step down within its term");
    let found = violations_after_forging(true, |state, _| state.role = RoleKind::Follower);
    assert!(found.contains(&Invariant::RoleTransitions), "only a candidate can become leader");
    assert!(found.contains(&Invariant::ElectionSafety), "a term has only one election winner");
}

#[test]
fn detects_leader_that_voted_for_another_server() {
    let (mut world, leader, follower) = running_cluster();
    let now = RaftSnapshot::of(&raft(&world, leader));
    checker(&mut world).check_state_change(leader, (now, RaftSnapshot { vote: Some(follower), ..now }));
    assert_eq!(violated(&world), [Invariant::VotedForItself]);
}

#[test]
fn detects_out_of_order_apply() {
    let (mut world, leader, follower) = running_cluster();
    shadow(&mut world, follower).last_applied = Index(1);
    propose(&mut world, leader);
    world.advance_to(Micros::from_millis(1400));
    assert_eq!(violated(&world), [Invariant::AppliedInOrder]);
}

#[test]
fn detects_leader_overwriting_its_entry() {
    let (mut world, leader, _) = running_cluster();
    let term = raft(&world, leader).term();
    shadow(&mut world, leader).log.append(Entry::noop(term));
    propose(&mut world, leader);
    assert_eq!(violated(&world), [Invariant::LeaderAppendOnly]);
}

#[test]
fn detects_wrong_timer_for_role() {
    for of_leader in [true, false] {
        let (mut world, leader, follower) = running_cluster();
        let id = if of_leader { leader } else { follower };
        let running = world.servers[id.position()].running_mut().unwrap();
        std::mem::swap(&mut running.election, &mut running.heartbeat);
        checker(&mut world).touch(id);
        world.check_invariants();
        assert_eq!(violated(&world), [Invariant::TimersFitRole]);
    }
}

#[test]
fn detects_leader_counting_non_durable_entries() {
    let (mut world, leader, _) = running_cluster();
    let disk = &mut world.servers[leader.position()].disk;
    let changes = raftglass_node::store::wipe(disk.cells());
    disk.edit(&changes, true);
    checker(&mut world).touch(leader);
    world.check_invariants();
    assert_eq!(violated(&world), [Invariant::LeaderCountsDisk]);
}

#[test]
fn detects_decreasing_match_index() {
    let (mut world, leader, follower) = running_cluster();
    shadow(&mut world, leader).match_indexes[follower.position()] = Index(9);
    world.advance_to(Micros::from_millis(1400));
    assert_eq!(violated(&world), [Invariant::MatchIndexNeverFalls]);
}

#[test]
fn detects_out_of_range_follower_indexes() {
    let cases = [
        ((Index(2), Index(2)), Invariant::NextIndexAfterMatchIndex),
        ((Index(9), Index(2)), Invariant::NextIndexInReach),
    ];
    for (indexes, invariant) in cases {
        let (mut world, leader, follower) = running_cluster();
        let raft = raft(&world, leader);
        shadow(&mut world, leader).match_indexes[follower.position()] = Index::ZERO;
        checker(&mut world).check_follower(&raft, follower, indexes, false);
        assert_eq!(violated(&world)[0], invariant);
    }
    let (mut world, leader, follower) = running_cluster();
    let raft = raft(&world, leader);
    checker(&mut world).check_follower(&raft, follower, (Index(9), Index(8)), false);
    assert_eq!(violated(&world), [Invariant::MatchIndexInLog, Invariant::NextIndexInReach]);
}

#[test]
fn detects_append_entries_that_differs_from_leader_log() {
    let body = |prev_log, entries: Vec<Entry>, leader_commit| Body::AppendEntries {
        prev_log,
        entries: entries.into(),
        leader_commit,
    };
    let start = EntryId::default();
    for forged in 0..3 {
        let (mut world, leader, follower) = running_cluster();
        let term = raft(&world, leader).term();
        let body = match forged {
            0 => body(EntryId { term, index: Index(7) }, vec![], Index(0)),
            1 => body(start, vec![Entry::noop(Term(0))], Index(0)),
            _ => body(start, vec![], Index(9)),
        };
        let message = Message { from: leader, to: follower, term, body };
        let servers = std::mem::take(&mut world.servers);
        checker(&mut world).check_sent_message(&message, WorldView { servers: &servers });
        assert_eq!(violated(&world), [Invariant::AppendEntriesFromLog]);
    }
}
