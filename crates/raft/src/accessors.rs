//! Read-only accessors for a server's state.

use super::durable::DurableId;
use super::ids::{Index, ServerId, ServerSet, Term};
use super::log::Log;
use super::options::Options;
use super::role::{Follower, Role};
use super::rules::Rules;
use super::server::Raft;

impl Raft {
    /// Returns this server's ID.
    #[must_use]
    pub fn id(&self) -> ServerId {
        self.id
    }

    /// Returns all members of the cluster, including this server.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        self.members
    }

    /// Returns the server's options.
    #[must_use]
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// Returns the switches that select which rules of the paper the server follows.
    #[must_use]
    pub fn rules(&self) -> &Rules {
        &self.rules
    }

    /// Returns currentTerm, the latest term that the server has seen. It may not be durable yet.
    #[must_use]
    pub fn term(&self) -> Term {
        self.persistent.term
    }

    /// Returns votedFor, the candidate that received the vote in the current term. It may not be durable yet.
    #[must_use]
    pub fn voted_for(&self) -> Option<ServerId> {
        self.persistent.vote
    }

    /// Returns the in-memory log, whose last entries may not be durable yet.
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.persistent.log
    }

    /// Returns the term, vote and last entry that are durable.
    #[must_use]
    pub fn durable(&self) -> DurableId {
        self.durable
    }

    /// Returns commitIndex, the highest index known to be committed.
    #[must_use]
    pub fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// Returns lastApplied, the highest index that has been output for the state machine to apply.
    #[must_use]
    pub fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// Returns the server's role and the state that belongs to it.
    #[must_use]
    pub fn role(&self) -> &Role {
        &self.role
    }

    /// Returns whether this server is the leader of its current term. A later term may already have another.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Returns the leader of the current term, if this server knows it. A leader returns its own ID.
    #[must_use]
    pub fn leader(&self) -> Option<ServerId> {
        match &self.role {
            Role::Follower(Follower { leader, .. }) => *leader,
            Role::Candidate(_) => None,
            Role::Leader(_) => Some(self.id),
        }
    }
}
