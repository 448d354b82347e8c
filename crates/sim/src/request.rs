//! Commands proposed directly to a leader, and their outcomes from the client's point of view (§8).

use super::time::Micros;
use raftglass_node::kv::Answer;
use raftglass_raft::{EntryId, Index, ServerId};
use std::fmt;
use std::mem;

/// ID of a [`Request`], starting at 1 in each run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestId(pub u64);

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "r{}", self.0)
    }
}

/// A command that a leader accepted through [`Action::Propose`](crate::Action::Propose).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// ID of the request.
    pub id: RequestId,
    /// Leader that accepted the command and is responsible for the reply.
    pub server: ServerId,
    /// The proposed command.
    pub command: String,
    /// Virtual time at which the leader accepted the command.
    pub at: Micros,
    /// Log entry that holds the command in the leader's log.
    pub entry: EntryId,
    /// Current status of the request.
    pub outcome: RequestOutcome,
}

/// Status of a request, from the client's point of view.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RequestOutcome {
    /// The server has not replied yet.
    Pending,
    /// The entry is committed, and the server that accepted it has applied it.
    Answered {
        /// Result from the key-value store.
        answer: Answer,
        /// Virtual time of the reply.
        at: Micros,
    },
    /// The command will never be applied.
    Lost {
        /// Reason for the failure.
        why: WhyLost,
        /// Virtual time at which the failure was detected.
        at: Micros,
    },
    /// The outcome is unknown: the command may or may not be committed. A retry could execute it twice (§8).
    Maybe {
        /// Reason why the outcome is unknown.
        why: WhyUnknown,
        /// Virtual time at which the request was abandoned.
        at: Micros,
    },
}

/// Reason why a request will never be applied.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum WhyLost {
    /// A different entry was committed at the request's index.
    Replaced {
        /// The entry that was committed instead.
        by: EntryId,
    },
}

/// Reason why the outcome of a request is unknown to its client.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum WhyUnknown {
    /// The server that accepted the request stopped before it replied.
    ServerStopped,
    /// A simulated reload of the web page (`Action::ReloadAll`) discarded the waiting client.
    Reloaded,
}

/// Bounded buffer of the most recent requests, with an index of the pending ones.
#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// The latest requests, oldest first. Holds up to twice `CAPACITY`, to amortize eviction; only the last
    /// `CAPACITY` are exposed.
    recent: Vec<Request>,
    last_id: u64,
    /// IDs of the pending requests in `recent`, oldest first. A server that was leader twice may have several
    /// for one index, in different terms.
    waiting: Vec<RequestId>,
}

impl Requests {
    /// Number of most recent requests that are available to callers.
    const CAPACITY: usize = 256;

    pub(super) fn recent(&self) -> &[Request] {
        self.recent.get(self.recent.len().saturating_sub(Requests::CAPACITY)..).unwrap_or_default()
    }

    pub(super) fn add(&mut self, server: ServerId, command: String, at: Micros, entry: EntryId) -> RequestId {
        self.last_id += 1;
        let id = RequestId(self.last_id);
        if self.recent.len() == 2 * Requests::CAPACITY {
            self.evict_oldest();
        }
        self.recent.push(Request { id, server, command, at, entry, outcome: RequestOutcome::Pending });
        self.waiting.push(id);
        id
    }

    fn evict_oldest(&mut self) {
        self.recent.drain(..Requests::CAPACITY);
        let first = self.recent.first().map(|request| request.id);
        self.waiting.retain(|id| first.is_some_and(|first| *id >= first));
    }

    /// Resolves the requests pending on `server` at the index of an applied entry. `answer` is `None` for a
    /// no-op. Returns those requests, each with the answer unless it is lost.
    pub(super) fn on_apply(
        &mut self,
        server: ServerId,
        entry: EntryId,
        answer: Option<&Answer>,
        at: Micros,
    ) -> Vec<(RequestId, Option<Answer>)> {
        let mut resolved = Vec::new();
        self.resolve(server, Some(entry.index), |request| {
            let answer = answer.filter(|_| request.entry == entry).cloned();
            resolved.push((request.id, answer.clone()));
            answer.map_or(RequestOutcome::Lost { why: WhyLost::Replaced { by: entry }, at }, |answer| {
                RequestOutcome::Answered { answer, at }
            })
        });
        resolved
    }

    /// Marks the outcome of all requests pending on a stopped server as unknown.
    pub(super) fn abandon(&mut self, server: ServerId, why: WhyUnknown, at: Micros) {
        self.resolve(server, None, |_| RequestOutcome::Maybe { why, at });
    }

    /// Sets the outcome of the requests pending on `server`: those at `index`, or all if it is `None`.
    fn resolve(
        &mut self,
        server: ServerId,
        index: Option<Index>,
        mut outcome: impl FnMut(&Request) -> RequestOutcome,
    ) {
        let mut waiting = mem::take(&mut self.waiting);
        waiting.retain(|id| {
            let Some(request) = self.get_mut(*id) else { return false };
            let matches = request.server == server && index.is_none_or(|index| request.entry.index == index);
            if matches {
                request.outcome = outcome(request);
            }
            !matches
        });
        self.waiting = waiting;
    }

    fn get_mut(&mut self, id: RequestId) -> Option<&mut Request> {
        let first = self.recent.first()?.id;
        self.recent.get_mut(usize::try_from(id.0.checked_sub(first.0)?).ok()?)
    }
}
