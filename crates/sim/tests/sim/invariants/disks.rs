//! Tests that the invariant checker detects the effects of wiped and edited disks.

use super::violated;
use crate::sim::helpers::{advance_ms, cluster_with_leader, follower, propose, server};
use raftglass_node::store;
use raftglass_raft::{Durable, Entry, Index, Log, ServerId, Term};
use raftglass_sim::Invariant::*;
use raftglass_sim::{Action, Setup, World};

fn act(world: &mut World, action: Action) {
    world.act(action).unwrap();
}

/// Replaces the disk of a stopped server with a valid encoding of `durable`.
fn replace_disk(world: &mut World, id: ServerId, durable: &Durable) {
    act(world, Action::Wipe { server: id });
    for (key, text) in store::image(durable).iter() {
        act(world, Action::SetCell { server: id, key: key.to_string(), value: Some(text.to_string()) });
    }
}

#[test]
fn wiping_a_majority_of_disks_violates_committed_on_majority() {
    let (mut world, leader) = cluster_with_leader(3, 3);
    propose(&mut world, leader, "set x 5");
    advance_ms(&mut world, 500);
    let others: Vec<ServerId> = world.members().iter().filter(|id| *id != leader).collect();
    act(&mut world, Action::Crash { server: others[0] });
    act(&mut world, Action::Wipe { server: others[0] });
    assert_eq!(violated(&world), [], "two of three disks still hold the entry");
    act(&mut world, Action::Crash { server: others[1] });
    act(&mut world, Action::Wipe { server: others[1] });
    assert_eq!(violated(&world), [CommittedOnMajority]);
    let violation = world.violations()[0];
    assert_eq!((violation.server, violation.index), (leader, Index(2)));
    assert_eq!(violation.others, others.into_iter().collect());
    assert_eq!((violation.at, violation.event), (world.now(), world.events()));
}

#[test]
fn a_server_that_forgets_its_vote_elects_a_second_leader() {
    let mut world = World::new(Setup::new(1, 3)).unwrap();
    let [one, two, three] = [1, 2, 3].map(server);
    act(&mut world, Action::Disconnect { server: three });
    act(&mut world, Action::Timeout { server: one });
    advance_ms(&mut world, 45);
    let term = world.server(one).unwrap().raft().unwrap().term();
    assert_eq!(crate::sim::helpers::leader(&world), Some(one));
    // Isolate the leader, and wipe the server that voted for it.
    act(&mut world, Action::Disconnect { server: one });
    act(&mut world, Action::Crash { server: two });
    act(&mut world, Action::Wipe { server: two });
    act(&mut world, Action::Restart { server: two });
    assert_eq!(violated(&world), [SurvivesRestart]);
    act(&mut world, Action::Connect { server: three });
    act(&mut world, Action::Timeout { server: three });
    advance_ms(&mut world, 45);
    assert_eq!(violated(&world), [SurvivesRestart, OneVotePerTerm, ElectionSafety]);
    let two_leaders = world.violations().last().unwrap();
    assert_eq!((two_leaders.server, two_leaders.others), (three, [one].into_iter().collect()));
    assert_eq!(two_leaders.term, term);
}

#[test]
fn edited_vote_violates_one_vote_per_term() {
    let (mut world, leader) = cluster_with_leader(4, 3);
    let voter = follower(&world, leader);
    act(&mut world, Action::Crash { server: voter });
    let durable = world.server(voter).unwrap().disk().durable().clone();
    let vote = world.members().iter().find(|id| Some(*id) != durable.vote());
    assert!(durable.vote().is_some());
    replace_disk(&mut world, voter, &Durable::recovered(durable.term(), vote, durable.log().clone()));
    assert_eq!(violated(&world), [OneVotePerTerm]);
}

#[test]
fn vote_edited_to_a_non_member_violates_survives_restart() {
    let (mut world, leader) = cluster_with_leader(4, 3);
    act(&mut world, Action::Crash { server: leader });
    let durable = world.server(leader).unwrap().disk().durable().clone();
    let edited = Durable::recovered(durable.term(), Some(server(ServerId::MAX)), durable.log().clone());
    replace_disk(&mut world, leader, &edited);
    act(&mut world, Action::Restart { server: leader });
    assert_eq!(violated(&world), [SurvivesRestart]);
}

#[test]
fn edited_entry_violates_log_matching() {
    let (mut world, leader) = cluster_with_leader(5, 3);
    propose(&mut world, leader, "set x 5");
    propose(&mut world, leader, "set y 5");
    advance_ms(&mut world, 500);
    let edited = follower(&world, leader);
    act(&mut world, Action::Crash { server: edited });
    let durable = world.server(edited).unwrap().disk().durable().clone();
    let log: Log = durable
        .log()
        .iter_from(Index(1))
        .map(|(index, entry)| if index == Index(2) { other_command(entry.term) } else { entry.clone() })
        .collect();
    replace_disk(&mut world, edited, &Durable::recovered(durable.term(), durable.vote(), log));
    assert_eq!(violated(&world), [LogMatching]);
    let others = world.members().iter().filter(|id| *id != edited).collect();
    let [violation] = world.violations() else { panic!("{:?}", world.violations()) };
    assert_eq!((violation.server, violation.others, violation.index), (edited, others, Index(2)));
    // Raft compares only index and term, so the edited entry is applied.
    act(&mut world, Action::Restart { server: edited });
    advance_ms(&mut world, 500);
    assert_eq!(violated(&world), [LogMatching, CommittedStays, StateMachineSafety]);
}

fn other_command(term: Term) -> Entry {
    Entry::command(term, b"set x 6".as_slice())
}
