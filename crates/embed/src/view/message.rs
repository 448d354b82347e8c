//! Views of messages in flight, with the RPC arguments and results of Figure 2.

use super::{EntryView, Window, loss_reason_name, millis, number};
use raftglass_raft::{AppendReply, Body, Entries, EntryId, Index, ServerId};
use raftglass_sim::InFlight;
use serde::Serialize;

/// A snapshot of a message in flight.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MessageView {
    /// The message ID, such as `m17`, which scripts accept: `drop m17`.
    pub id: String,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// The sender's currentTerm.
    pub term: u64,
    /// Virtual time of sending in milliseconds, shifted by any time for which the message was held (paused in
    /// flight).
    pub sent: f64,
    /// Scheduled arrival time in virtual milliseconds, even if the message will be lost.
    pub arrives: f64,
    /// The scheduled loss of the message, which is decided when it is sent, or `None` if it will arrive.
    pub lost: Option<MessageLoss>,
    /// Whether the message is paused in flight until it is released.
    pub held: bool,
    /// Whether the message is a duplicate created by the network.
    pub copy: bool,
    /// The message kind and its fields.
    #[serde(flatten)]
    pub body: BodyView,
}

/// The time and reason of a message's scheduled loss.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MessageLoss {
    /// Virtual time of the loss, in milliseconds.
    pub at: f64,
    /// The reason: `chance` (random loss), `disconnected` (sender or receiver) or `cut` (the link).
    pub why: &'static str,
}

/// The kind and fields of a message: the RequestVote and AppendEntries RPCs of Figure 2, and the messages of
/// optional extensions.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "kind", rename_all_fields = "camelCase")]
#[expect(missing_docs, reason = "the paper's own names; documented in sim::Message")]
pub enum BodyView {
    RequestVote {
        candidate_id: String,
        last_log_index: u64,
        last_log_term: u64,
    },
    RequestVoteReply {
        vote_granted: bool,
    },
    AppendEntries {
        leader_id: String,
        prev_log_index: u64,
        prev_log_term: u64,
        /// Total number of entries in the message. `entries` may be truncated to the window.
        entry_count: usize,
        entries: Vec<EntryView>,
        leader_commit: u64,
    },
    AppendEntriesReply(AppendReplyView),
    PreVote {
        candidate_id: String,
        last_log_index: u64,
        last_log_term: u64,
    },
    PreVoteReply {
        vote_granted: bool,
    },
    TimeoutNow {},
    ConfirmTerm {
        read: u64,
    },
    ConfirmTermReply {
        read: u64,
    },
}

/// The fields of an AppendEntries reply.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AppendReplyView {
    /// Whether the follower accepted the request.
    pub success: bool,
    /// The highest index up to which the logs are known to match, or `None` if the request was rejected.
    pub match_index: Option<u64>,
    /// The prevLogIndex that did not match, or `None` on success or a stale term.
    pub prev_log_index: Option<u64>,
    /// On a mismatch, the term of the follower's entry at prevLogIndex, or `None` if its log is shorter.
    pub conflict_term: Option<u64>,
    /// On a log mismatch, the follower's hint for nextIndex: the first index of `conflict_term` in its log,
    /// or the index after its last entry if its log is too short. Otherwise `None`.
    pub first_index: Option<u64>,
}

impl MessageView {
    /// Creates the view of a message in flight, with at most `window.count` entries.
    #[must_use]
    pub fn of(flight: &InFlight, window: Window) -> MessageView {
        let message = &flight.message;
        MessageView {
            id: flight.id.to_string(),
            from: message.from.to_string(),
            to: message.to.to_string(),
            term: number(message.term.0),
            sent: millis(flight.sent),
            arrives: millis(flight.arrives),
            lost: flight.doomed.map(|scheduled| MessageLoss {
                at: millis(scheduled.at),
                why: loss_reason_name(scheduled.why),
            }),
            held: flight.held.is_some(),
            copy: flight.copy,
            body: BodyView::of(message.from, &message.body, window),
        }
    }
}

impl BodyView {
    fn of(from: ServerId, body: &Body, window: Window) -> BodyView {
        match body {
            Body::RequestVote { last_log } => {
                let (last_log_index, last_log_term) = index_and_term(*last_log);
                BodyView::RequestVote { candidate_id: from.to_string(), last_log_index, last_log_term }
            }
            Body::RequestVoteReply { vote_granted } => {
                BodyView::RequestVoteReply { vote_granted: *vote_granted }
            }
            Body::AppendEntries { prev_log, entries, leader_commit } => {
                BodyView::append(from, *prev_log, entries, *leader_commit, window)
            }
            Body::AppendEntriesReply(reply) => BodyView::AppendEntriesReply(AppendReplyView::from(reply)),
            Body::PreVote { last_log } => {
                let (last_log_index, last_log_term) = index_and_term(*last_log);
                BodyView::PreVote { candidate_id: from.to_string(), last_log_index, last_log_term }
            }
            Body::PreVoteReply { vote_granted } => BodyView::PreVoteReply { vote_granted: *vote_granted },
            Body::TimeoutNow => BodyView::TimeoutNow {},
            Body::ConfirmTerm { read } => BodyView::ConfirmTerm { read: number(read.0) },
            Body::ConfirmTermReply { read } => BodyView::ConfirmTermReply { read: number(read.0) },
        }
    }

    fn append(
        from: ServerId,
        prev_log: EntryId,
        entries: &Entries,
        leader_commit: Index,
        window: Window,
    ) -> BodyView {
        let (prev_log_index, prev_log_term) = index_and_term(prev_log);
        let shown = entries.iter().take(window.count).enumerate();
        BodyView::AppendEntries {
            leader_id: from.to_string(),
            prev_log_index,
            prev_log_term,
            entry_count: entries.len(),
            entries: shown
                .map(|(offset, entry)| EntryView::of(prev_log.index.plus(offset + 1), entry))
                .collect(),
            leader_commit: number(leader_commit.0),
        }
    }
}

impl From<&AppendReply> for AppendReplyView {
    fn from(reply: &AppendReply) -> AppendReplyView {
        let refusal = AppendReplyView::default();
        match reply {
            AppendReply::Matched { match_index } => {
                AppendReplyView { success: true, match_index: Some(number(match_index.0)), ..refusal }
            }
            AppendReply::Mismatch { prev_log_index, conflict_term, first_index } => AppendReplyView {
                prev_log_index: Some(number(prev_log_index.0)),
                conflict_term: conflict_term.map(|term| number(term.0)),
                first_index: Some(number(first_index.0)),
                ..refusal
            },
            AppendReply::StaleTerm => refusal,
        }
    }
}

fn index_and_term(id: EntryId) -> (u64, u64) {
    (number(id.index.0), number(id.term.0))
}
