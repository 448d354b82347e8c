//! The ID and metadata of a message.

use super::time::Micros;
use raftglass_raft::{AppendReply, Body, Index, Kind, ServerId, Term};
use std::fmt;

/// ID of a message, assigned in sending order and starting at 1 in each run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct MessageId(pub u64);

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "m{}", self.0)
    }
}

/// Coarse classification of a Raft message: request, heartbeat, positive reply or negative reply.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Gist {
    /// A request: RequestVote, PreVote, TimeoutNow, or AppendEntries with entries.
    Asks,
    /// A heartbeat: AppendEntries without entries, or ConfirmTerm.
    Heartbeat,
    /// A positive reply: the vote is granted or the log matches. Also any reply to ConfirmTerm.
    Agrees,
    /// A negative reply: the vote is denied or the entries are rejected.
    Refuses,
}

impl From<&Body> for Gist {
    fn from(body: &Body) -> Gist {
        let answer = |yes: bool| if yes { Gist::Agrees } else { Gist::Refuses };
        match body {
            Body::RequestVote { .. } | Body::PreVote { .. } | Body::TimeoutNow => Gist::Asks,
            Body::AppendEntries { entries, .. } if entries.is_empty() => Gist::Heartbeat,
            Body::AppendEntries { .. } => Gist::Asks,
            Body::ConfirmTerm { .. } => Gist::Heartbeat,
            Body::RequestVoteReply { vote_granted } | Body::PreVoteReply { vote_granted } => {
                answer(*vote_granted)
            }
            Body::AppendEntriesReply(reply) => answer(matches!(reply, AppendReply::Matched { .. })),
            Body::ConfirmTermReply { .. } => Gist::Agrees,
        }
    }
}

/// Metadata of a Raft message without its body, which stays available after delivery or loss.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct MessageSummary {
    /// ID of the message.
    pub id: MessageId,
    /// Type of the message.
    pub kind: Kind,
    /// Classification as request, heartbeat, positive reply or negative reply.
    pub gist: Gist,
    /// Term of the sender.
    pub term: Term,
    /// The prevLogIndex of a simulated AppendEntries.
    pub prev_log_index: Option<Index>,
    /// Sender of the message.
    pub from: ServerId,
    /// Receiver of the message.
    pub to: ServerId,
    /// Scheduled virtual time of arrival.
    pub arrives: Micros,
}

impl MessageSummary {
    /// Creates the summary of a message that arrives at virtual time 0. Set `arrives` for a later arrival.
    #[must_use]
    pub fn new(
        id: MessageId,
        kind: Kind,
        gist: Gist,
        term: Term,
        from: ServerId,
        to: ServerId,
    ) -> MessageSummary {
        MessageSummary { id, kind, gist, term, prev_log_index: None, from, to, arrives: Micros::ZERO }
    }

    /// Returns whether the message is an AppendEntries without entries.
    #[must_use]
    pub fn is_heartbeat(&self) -> bool {
        self.kind == Kind::AppendEntries && self.gist == Gist::Heartbeat
    }
}
