//! The state that a server reports to its handles.

use crate::runtime::format_servers;
use raftglass_raft::{Durable, Index, Raft, Role, ServerId, ServerSet, Term};
use std::fmt;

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
    /// Number of entries that the server must apply before it can answer. A new leader counts the entries that it has
    /// inherited.
    pub backlog: u64,
    /// The reason why a running server is not [ready](Status::is_ready).
    pub waits_for: Option<Wait>,
}

/// The step that a server must complete before it is [ready](Status::is_ready).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Wait {
    /// A TCP server with a new directory has not joined its cluster, because of these peers. Its server log has the
    /// details.
    Admission(ServerSet),
    /// A TCP server that replaces a lost disk does not count towards a majority until it has all committed entries.
    CatchUp,
    /// The server has a [backlog](Status::backlog).
    Backlog,
}

impl Wait {
    /// Returns the wait for a backlog of this many entries, if there are any.
    pub(crate) fn for_backlog(entries: u64) -> Option<Wait> {
        if entries > 0 { Some(Wait::Backlog) } else { None }
    }
}

impl fmt::Display for Wait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Wait::Admission(peers) if peers.is_empty() => f.write_str("waiting to join"),
            Wait::Admission(peers) => write!(f, "waiting for {} before it can join", format_servers(*peers)),
            Wait::CatchUp => f.write_str(
                "waiting to catch up after its replacement; until then, it does not count towards a majority",
            ),
            Wait::Backlog => f.write_str("waiting to apply its backlog"),
        }
    }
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

    /// Returns whether the server runs, has joined its cluster, may vote, and has no backlog. After a start or a
    /// replacement, wait for this before you stop the next server. It does not show that a majority is running.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.role != ServerRole::Stopped && self.waits_for.is_none()
    }

    pub(super) fn has_same_leadership(&self, other: &Status) -> bool {
        self.term == other.term && self.role == other.role && self.leader == other.leader
    }

    pub(crate) fn recovered(id: ServerId, durable: &Durable) -> Status {
        let term = durable.term();
        let backlog = durable.log().last_index().0;
        let waits_for = Wait::for_backlog(backlog);
        Status {
            id,
            term,
            role: ServerRole::Follower,
            leader: None,
            applied: Index::ZERO,
            backlog,
            waits_for,
        }
    }

    /// `membership` is the wait of a server that is not a full member yet.
    pub(super) fn running(raft: &Raft, backlog: u64, membership: Option<Wait>) -> Status {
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
            waits_for: membership.or(Wait::for_backlog(backlog)),
        }
    }
}
