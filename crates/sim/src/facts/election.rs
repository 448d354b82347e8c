//! Whether a vote is split (§5.2).

use super::{Availability, running};
use crate::{Server, World};
use raftglass_raft::{Raft, Role, ServerId};

/// Returns whether the servers that reach a majority have several candidates in their latest term, none of which can
/// win. A server on the other side of a partition cannot decide that vote.
#[must_use]
pub fn is_vote_split(world: &World) -> bool {
    let availability = Availability::of(world);
    is_split(world, &|candidate, voter| availability.reaches(candidate, voter))
}

/// Like [`is_vote_split`], but as if all running servers reached each other.
#[must_use]
pub fn is_vote_split_on_any_network(world: &World) -> bool {
    is_split(world, &|_, _| true)
}

fn is_split(world: &World, reaches: &dyn Fn(ServerId, ServerId) -> bool) -> bool {
    if running(world).filter(|raft| matches!(raft.role(), Role::Candidate(_))).count() < 2 {
        return false;
    }
    let majority = world.members().majority();
    let reaches_majority =
        |raft: &&Raft| running(world).filter(|voter| reaches(raft.id(), voter.id())).count() >= majority;
    let Some(term) = running(world).filter(reaches_majority).map(Raft::term).max() else { return false };
    let can_win = |rival: &Raft| {
        let Role::Candidate(candidate) = rival.role() else { return true };
        let may_count = |voter: &&Server| {
            candidate.votes().contains(voter.id())
                || may_vote_for(rival, voter, reaches(rival.id(), voter.id()))
        };
        world.servers().filter(may_count).count() >= majority
    };
    let rivals =
        || running(world).filter(|raft| raft.term() == term && !matches!(raft.role(), Role::Follower(_)));
    rivals().filter(reaches_majority).count() >= 2 && !rivals().any(can_win)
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
