//! The state that a server reports to its handles.

use raftglass_raft::{Durable, Index, Raft, Role, ServerId, Term};

/// The state of a server at one moment, from [`Handle::status`](super::Handle::status).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Status {
    /// The server's ID. [`ServerId::number`] counts from 1, and [`ServerId::position`] from 0.
    pub id: ServerId,
    /// The latest term that the server has seen.
    pub term: Term,
    /// The server's role in that term.
    pub role: ServerRole,
    /// The leader of that term, if the server knows it.
    pub leader: Option<ServerId>,
    /// Index of the last applied log entry. The log also has entries that are not your commands.
    pub applied: Index,
    /// Number of entries that the server must apply before it can answer. After a restart, wait for 0 before you
    /// stop the next server. A new leader counts the entries that it has inherited.
    pub backlog: u64,
}

/// A server's role (§5.1), or that it has stopped.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ServerRole {
    /// The server follows a leader, or waits for one.
    Follower,
    /// The server is asking for votes.
    Candidate,
    /// The server accepts commands.
    Leader,
    /// The server is no longer running. It may hold its disk, network and state machine until
    /// [`Handle::stopped`](super::Handle::stopped) completes.
    Stopped,
}

impl Status {
    /// Returns whether the server is the leader of its term. A later term may already have another.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.role == ServerRole::Leader
    }

    pub(super) fn has_same_leadership(&self, other: &Status) -> bool {
        self.term == other.term && self.role == other.role && self.leader == other.leader
    }

    pub(crate) fn recovered(id: ServerId, durable: &Durable) -> Status {
        let term = durable.term();
        let backlog = durable.log().last_index().0;
        Status { id, term, role: ServerRole::Follower, leader: None, applied: Index::ZERO, backlog }
    }

    pub(super) fn running(raft: &Raft, backlog: u64) -> Status {
        let role = match raft.role() {
            Role::Follower(_) => ServerRole::Follower,
            Role::Candidate(_) => ServerRole::Candidate,
            Role::Leader(_) => ServerRole::Leader,
        };
        Status {
            id: raft.id(),
            term: raft.term(),
            role,
            leader: raft.leader(),
            applied: raft.last_applied(),
            backlog,
        }
    }
}
