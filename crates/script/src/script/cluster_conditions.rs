//! Evaluates the conditions on writes and elections that involve the whole cluster.

use super::condition::WriteState;
use raftglass_sim::facts::{self, WriteFate};
use raftglass_sim::{Request, RequestOutcome, World};

impl WriteState {
    /// Returns the proposals in this state that have a higher ID than `after`.
    pub(super) fn writes(self, world: &World, after: u64) -> impl Iterator<Item = &Request> {
        let requests = world.requests().iter().rev().take_while(move |request| request.id.0 > after);
        requests.filter(move |request| match self {
            WriteState::Commits => is_confirmed_now(request, world),
            WriteState::Blocked => WriteFate::of(request, world) == WriteFate::Blocked,
            WriteState::Erased => WriteFate::of(request, world) == WriteFate::Erased,
        })
    }
}

fn is_confirmed_now(request: &Request, world: &World) -> bool {
    let RequestOutcome::Answered { at, .. } = request.outcome else { return false };
    let has_acted = world.record().actions().last().is_some_and(|last| last.after == world.events());
    at == world.now() && !has_acted
}

/// Evaluates `split-vote`. Unlike the sentence, it also holds if a partition would prevent any election.
pub(super) fn has_split_vote(world: &World) -> bool {
    facts::is_vote_split(world) || facts::is_vote_split_on_any_network(world)
}
