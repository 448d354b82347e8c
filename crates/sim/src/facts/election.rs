//! Whether a vote is split (§5.2), and which votes a server could get (§5.4.1).

use super::{Availability, running};
use crate::{Server, World};
use raftglass_raft::{Raft, Role, ServerId, ServerSet};

/// Returns whether the servers that reach a majority have several candidates in their latest term, none of which can
/// win. A server on the other side of a partition cannot decide that vote.
#[must_use]
pub fn is_vote_split(world: &World) -> bool {
    let availability = Availability::of_links(world);
    is_split(world, &|candidate, voter| availability.reaches(candidate, voter))
}

/// Like [`is_vote_split`], but as if all running servers reached each other.
#[must_use]
pub fn is_vote_split_on_any_network(world: &World) -> bool {
    is_split(world, &|_, _| true)
}

/// Returns the servers that `candidate` reaches and whose logs would let them vote for it, including itself. Their
/// terms and the votes that they have given are ignored. The set is empty if `candidate` is stopped or suspended.
#[must_use]
pub fn possible_voters(world: &World, candidate: &Server) -> ServerSet {
    let reached = Availability::of_links(world).reached_by(candidate.id());
    let would_vote =
        |voter: &&Raft| voter.id() == candidate.id() || voter.is_up_to_date(candidate.log().last());
    running(world).filter(would_vote).map(Raft::id).filter(|voter| reached.contains(*voter)).collect()
}

/// Whether a candidate, the first argument, can exchange messages with a voter.
type Reaches<'a> = &'a dyn Fn(ServerId, ServerId) -> bool;

fn is_split(world: &World, reaches: Reaches) -> bool {
    // This shortcut answers almost every call.
    if running(world).filter(|raft| matches!(raft.role(), Role::Candidate(_))).count() < 2 {
        return false;
    }
    // A server that is cut off raises its term in vain, so its term says nothing about the election that matters.
    let connected = running(world).filter(|raft| reaches_majority(raft, world, reaches));
    let Some(term) = connected.map(Raft::term).max() else { return false };

    let mut rivals = 0;
    for raft in running(world).filter(|raft| raft.term() == term) {
        match raft.role() {
            Role::Leader(_) => return false,
            // Even a candidate that is cut off can win, with the votes that were given before.
            Role::Candidate(candidate) if can_win(raft, candidate.votes(), world, reaches) => return false,
            Role::Candidate(_) if reaches_majority(raft, world, reaches) => rivals += 1,
            Role::Candidate(_) | Role::Follower(_) => {}
        }
    }
    rivals >= 2
}

fn reaches_majority(server: &Raft, world: &World, reaches: Reaches) -> bool {
    running(world).filter(|voter| reaches(server.id(), voter.id())).count() >= world.members().majority()
}

/// Returns whether the votes that a candidate has `counted`, and those that it may still get, are a majority.
fn can_win(candidate: &Raft, counted: ServerSet, world: &World, reaches: Reaches) -> bool {
    let possible = world.servers().filter(|voter| {
        counted.contains(voter.id()) || may_vote_for(candidate, voter, reaches(candidate.id(), voter.id()))
    });
    possible.count() >= world.members().majority()
}

/// Returns whether `voter` has voted for `candidate`, or still can.
fn may_vote_for(candidate: &Raft, voter: &Server, is_reached: bool) -> bool {
    let Some(raft) = voter.raft() else {
        let disk = voter.disk().durable();
        return disk.term() == candidate.term() && disk.vote() == Some(candidate.id());
    };
    match raft.voted_for() {
        Some(vote) if raft.term() == candidate.term() => vote == candidate.id(),
        _ => is_reached,
    }
}
