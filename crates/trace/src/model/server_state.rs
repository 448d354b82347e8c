//! The state of a server, in memory and on its disk.

use raftglass_raft::{Index, Log, ServerId, ServerSet, Term};

/// A server's role or status, as inferred from a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Condition {
    /// The trace does not determine the server's state.
    Unknown,
    /// The server has crashed or has not started yet.
    Stopped,
    /// The server is running, and has sent no request in its current term since it started.
    Follower,
    /// A candidate, with the servers that have granted it their vote, including itself.
    Candidate(ServerSet),
    /// The server has sent an AppendEntries in its current term.
    Leader,
}

/// The inferred state of a server at one point of a test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerState {
    /// ID of the server.
    pub server: ServerId,
    /// Role or status. If it is [`Condition::Unknown`], the remaining fields may be placeholders.
    pub condition: Condition,
    /// The server's `currentTerm`.
    pub term: Term,
    /// The server's `votedFor`; `None` if it has not voted or the trace does not determine the vote.
    pub vote: Option<ServerId>,
    /// The log, as far as the trace shows it.
    pub log: Log,
    /// Whether the server may have entries that `log` does not show.
    pub may_have_more: bool,
    /// Highest commit index that the server has sent or accepted since it last started, capped at the end of
    /// `log`.
    pub commit_index: Index,
}

impl ServerState {
    pub(crate) fn unknown(server: ServerId) -> ServerState {
        ServerState {
            server,
            condition: Condition::Unknown,
            term: Term::ZERO,
            vote: None,
            log: Log::default(),
            may_have_more: true,
            commit_index: Index::ZERO,
        }
    }
}

/// The contents of a server's stable storage. The trace does not say which value is which.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedState {
    pub(crate) numbers: Vec<i64>,
    pub(crate) lists: Vec<SavedList>,
}

/// The length of a list, and the integer fields of its first and last element.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SavedList {
    pub(crate) len: i64,
    pub(crate) first: Vec<i64>,
    pub(crate) last: Vec<i64>,
}

impl SavedState {
    pub(crate) fn is_empty(&self) -> bool {
        self.numbers.is_empty() && self.lists.is_empty()
    }

    /// Returns the total length of the lists, which is at least the number of saved entries.
    pub(crate) fn max_entries(&self) -> u64 {
        self.lists.iter().map(|list| list.len.unsigned_abs()).fold(0, u64::saturating_add)
    }
}
