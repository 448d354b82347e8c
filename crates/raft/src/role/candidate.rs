//! A candidate's votes.

use super::leader::Leader;
use crate::ids::{EntryId, Index, ServerId, ServerSet};

/// The state of a candidate: the votes that it has received (§5.2).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Candidate {
    members: ServerSet,
    votes: ServerSet,
}

impl Candidate {
    /// Creates a candidate without any votes, not even its own.
    pub(crate) fn new(members: ServerSet) -> Candidate {
        Candidate { members, votes: ServerSet::EMPTY }
    }

    /// Returns the servers that voted for this candidate. A duplicate vote counts once. The candidate's own
    /// vote is included only once it is durable, because a restart could still lose it.
    #[must_use]
    pub fn votes(&self) -> ServerSet {
        self.votes
    }

    /// Counts a vote. Returns whether it is new.
    pub(crate) fn count(&mut self, voter: ServerId) -> bool {
        self.votes.insert(voter)
    }

    /// Returns the state of the new leader if this candidate has "votes from a majority of the servers in the
    /// full cluster" (§5.2). This is the only way to create a [`Leader`]. `last_index` is the end of its log,
    /// and `durable` its last entry on disk.
    pub(crate) fn win(&self, last_index: Index, durable: EntryId) -> Option<Leader> {
        if self.votes.len() < self.members.majority() {
            return None;
        }
        Some(Leader::elected(self.members, last_index, durable.index))
    }
}
