//! Evaluates the conditions on writes and elections that involve the whole cluster.

use crate::script::syntax::condition::WriteState;
use raftglass_sim::facts::{self, WriteFate};
use raftglass_sim::{Request, RequestId, RequestOutcome, World};

/// The proposals that the conditions on writes consider.
#[derive(Clone, Debug, Default)]
pub(crate) struct WriteScope {
    /// The last proposal that is ignored.
    last_ignored: Option<RequestId>,
    /// If any are noted, `write commits` counts only these proposals. Sorted.
    blocked: Vec<RequestId>,
}

impl WriteScope {
    /// Returns the scope of the proposals that are still to come.
    pub(crate) fn after(world: &World) -> WriteScope {
        WriteScope { last_ignored: world.requests().last().map(|request| request.id), blocked: Vec::new() }
    }

    pub(crate) fn has(&self, state: WriteState, world: &World) -> bool {
        self.requests(world).iter().any(|request| match state {
            WriteState::Commits => {
                is_confirmed_now(request, world)
                    && (self.blocked.is_empty() || self.blocked.binary_search(&request.id).is_ok())
            }
            WriteState::Blocked => WriteFate::of(request, world) == WriteFate::Blocked,
            WriteState::Erased => WriteFate::of(request, world) == WriteFate::Erased,
        })
    }

    pub(crate) fn note_blocked(&mut self, world: &World) {
        for request in self.requests(world) {
            if let Err(index) = self.blocked.binary_search(&request.id)
                && WriteFate::of(request, world) == WriteFate::Blocked
            {
                self.blocked.insert(index, request.id);
            }
        }
    }

    fn requests<'a>(&self, world: &'a World) -> &'a [Request] {
        let requests = world.requests();
        &requests[requests.partition_point(|request| Some(request.id) <= self.last_ignored)..]
    }
}

fn is_confirmed_now(request: &Request, world: &World) -> bool {
    let RequestOutcome::Answered { at, .. } = request.outcome else { return false };
    let has_acted = world.record().actions().last().is_some_and(|last| last.after == world.events());
    at == world.now() && !has_acted
}

/// Evaluates `split-vote`. Unlike the sentence, it also holds if a partition would prevent any election.
pub(crate) fn has_split_vote(world: &World) -> bool {
    facts::is_vote_split(world) || facts::is_vote_split_on_any_network(world)
}
