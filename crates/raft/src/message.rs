//! The messages of the two RPCs in Figure 2 and of the optional extensions. Requests and replies are separate
//! messages, so each can be lost, delayed or duplicated independently.

use super::entries::Entries;
use super::ids::{EntryId, Index, ServerId, Term};

/// A message from one server to another.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Message {
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The sender's currentTerm.
    pub term: Term,
    /// The request or reply.
    pub body: Body,
}

/// The request or reply in a [`Message`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Body {
    /// A candidate asks for a vote (Figure 2, RequestVote RPC, Arguments). `candidateId` is the sender.
    RequestVote {
        /// lastLogIndex and lastLogTerm: the candidate's last entry, for §5.4.1.
        last_log: EntryId,
    },
    /// The reply to [`Body::RequestVote`].
    RequestVoteReply {
        /// Whether the candidate received the vote.
        vote_granted: bool,
    },
    /// A leader replicates entries, or sends a heartbeat if there are none (Figure 2, AppendEntries RPC,
    /// Arguments). `leaderId` is the sender.
    AppendEntries {
        /// prevLogIndex and prevLogTerm: the entry right before the new ones.
        prev_log: EntryId,
        /// The entries to store; empty for a heartbeat.
        entries: Entries,
        /// leaderCommit: the leader's commitIndex.
        leader_commit: Index,
    },
    /// The reply to [`Body::AppendEntries`].
    AppendEntriesReply(AppendReply),
    /// A server asks whether the receiver would vote for it in the next term
    /// ([`Options::pre_vote`](super::Options)).
    PreVote {
        /// lastLogIndex and lastLogTerm, as in [`Body::RequestVote`].
        last_log: EntryId,
    },
    /// The reply to [`Body::PreVote`]. It does not bind the sender's real vote.
    PreVoteReply {
        /// Whether the sender would grant its vote.
        vote_granted: bool,
    },
    /// A leader that is transferring its leadership asks the chosen successor to start an election
    /// immediately (thesis, §3.10).
    TimeoutNow,
    /// A leader asks whether the receiver is still in its term, before it serves a linearizable read
    /// ([`Raft::read`](super::Raft::read)).
    ConfirmTerm {
        /// The leader's newest pending read.
        read: ReadId,
    },
    /// The reply to [`Body::ConfirmTerm`], which confirms that the sender is still in the leader's term.
    ConfirmTermReply {
        /// The read named in the request.
        read: ReadId,
    },
}

/// Identifies a linearizable read. The caller chooses it, and it must be greater than all earlier IDs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ReadId(pub u64);

/// The reply to an AppendEntries request. In the paper it is one boolean, and the leader remembers its
/// request. Here the reply identifies the request itself, because it may arrive late, twice or out of order.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AppendReply {
    /// Success: the follower's durable log matches the leader's up to and including `match_index`.
    Matched {
        /// prevLogIndex plus the number of entries that the request carried.
        match_index: Index,
    },
    /// Failure: the follower has no entry at prevLogIndex whose term is prevLogTerm (Figure 2, AppendEntries
    /// RPC, step 2).
    Mismatch {
        /// The prevLogIndex of the refused request.
        prev_log_index: Index,
        /// The follower's term at that index, or `None` if its log is shorter.
        conflict_term: Option<Term>,
        /// The first index of `conflict_term`, or the index after the follower's last entry. The leader can
        /// lower nextIndex to it in one step (§5.3, the optimization at the end).
        first_index: Index,
    },
    /// Failure: the request's term was older than the follower's (Figure 2, AppendEntries RPC, step 1). The
    /// log was not checked.
    StaleTerm,
}

/// The kind of a message, as the paper names it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Kind {
    /// A candidate asks for a vote.
    RequestVote,
    /// The reply to a RequestVote.
    RequestVoteReply,
    /// A leader replicates entries or sends a heartbeat.
    AppendEntries,
    /// The reply to an AppendEntries.
    AppendEntriesReply,
    /// A server asks whether the receiver would vote for it.
    PreVote,
    /// The reply to a PreVote.
    PreVoteReply,
    /// A leader that is transferring its leadership asks the chosen successor to start an election.
    TimeoutNow,
    /// A leader asks whether the receiver is still in its term, before it serves a linearizable read.
    ConfirmTerm,
    /// The reply to a ConfirmTerm.
    ConfirmTermReply,
}

impl Kind {
    /// Returns the RPC's name as in the paper, with the suffix `Reply` for a reply.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Kind::RequestVote => "RequestVote",
            Kind::RequestVoteReply => "RequestVoteReply",
            Kind::AppendEntries => "AppendEntries",
            Kind::AppendEntriesReply => "AppendEntriesReply",
            Kind::PreVote => "PreVote",
            Kind::PreVoteReply => "PreVoteReply",
            Kind::TimeoutNow => "TimeoutNow",
            Kind::ConfirmTerm => "ConfirmTerm",
            Kind::ConfirmTermReply => "ConfirmTermReply",
        }
    }

    /// Returns whether this is a request, as opposed to a reply.
    #[must_use]
    pub fn is_request(self) -> bool {
        match self {
            Kind::RequestVote
            | Kind::AppendEntries
            | Kind::PreVote
            | Kind::TimeoutNow
            | Kind::ConfirmTerm => true,
            Kind::RequestVoteReply
            | Kind::AppendEntriesReply
            | Kind::PreVoteReply
            | Kind::ConfirmTermReply => false,
        }
    }
}

impl Body {
    /// Returns the kind of this request or reply.
    #[must_use]
    pub fn kind(&self) -> Kind {
        match self {
            Body::RequestVote { .. } => Kind::RequestVote,
            Body::RequestVoteReply { .. } => Kind::RequestVoteReply,
            Body::AppendEntries { .. } => Kind::AppendEntries,
            Body::AppendEntriesReply(_) => Kind::AppendEntriesReply,
            Body::PreVote { .. } => Kind::PreVote,
            Body::PreVoteReply { .. } => Kind::PreVoteReply,
            Body::TimeoutNow => Kind::TimeoutNow,
            Body::ConfirmTerm { .. } => Kind::ConfirmTerm,
            Body::ConfirmTermReply { .. } => Kind::ConfirmTermReply,
        }
    }
}

impl Message {
    /// Returns the message's kind.
    #[must_use]
    pub fn kind(&self) -> Kind {
        self.body.kind()
    }

    /// Returns whether this is an AppendEntries without entries.
    #[must_use]
    pub fn is_heartbeat(&self) -> bool {
        matches!(&self.body, Body::AppendEntries { entries, .. } if entries.is_empty())
    }
}
