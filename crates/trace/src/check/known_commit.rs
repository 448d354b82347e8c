//! Bounds the commit index that a server can know.

use crate::model::{Call, Request};
use raftglass_raft::{Body, Index, Message};
use std::collections::BTreeMap;

/// Upper bound on the commit index that a server can know, as a non-decreasing step function of time.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownCommit(pub(crate) BTreeMap<u64, Index>);

impl KnownCommit {
    /// Raises the bound on the commit index to at least `index` from `time` on, in microseconds.
    pub(crate) fn add(&mut self, time: u64, index: Index) {
        if index > self.known_at(time) {
            while let Some((later, _)) = self.0.range(time..).next().filter(|(_, known)| **known <= index) {
                let later = *later;
                self.0.remove(&later);
            }
            self.0.insert(time, index);
        }
    }

    /// Returns the highest commit index that the server can know at `time`, in microseconds.
    pub(crate) fn known_at(&self, time: u64) -> Index {
        self.0.range(..=time).next_back().map_or(Index::ZERO, |(_, index)| *index)
    }
}

/// Returns the index that a request declares committed: `leaderCommit`, a snapshot's last index, or else 0.
pub(crate) fn declared_commit(request: &Request) -> Index {
    match request {
        Request::Message(Message { body: Body::AppendEntries { leader_commit, .. }, .. }) => *leader_commit,
        Request::Snapshot { last, .. } => last.index,
        _ => Index::ZERO,
    }
}

/// Returns the highest commit index that the sender of `call` can reach by it. A leader may commit an
/// accepted entry, and be deposed before it sends that commit index.
pub(crate) fn commit_as_leader(call: &Call) -> Index {
    let accepted = call.last_entry().filter(|_| call.is_accepted() || call.delivered_after.is_some());
    accepted.unwrap_or_default().index.max(declared_commit(&call.request))
}
