//! Numbered notifications that describe a run to observers. They do not affect the simulation.

use super::action::Action;
use super::client::ClientStep;
use super::message_summary::MessageSummary;
use super::network::LossReason;
use super::request::RequestId;
use super::time::Micros;
use raftglass_node::kv::{Answer, RequestTag};
use raftglass_raft::{Apply, Decision, DurableId, EntryId, Kind, ServerId, ServerSet, Term, Timer};
use std::collections::VecDeque;
use std::sync::Arc;

/// A numbered notification for observers of a run, such as a sent message or a crash. An event or action can
/// produce several.
#[derive(Clone, Debug)]
pub struct Notification {
    /// Sequence number of the notification within the run, starting at 1, without gaps.
    pub number: u64,
    /// Number of simulation events processed at that time, including the one that produced this notification.
    pub event: u64,
    /// Virtual time at which the notification was produced.
    pub at: Micros,
    /// Kind and details of the notification, such as a sent message or a crash.
    pub what: NotificationKind,
}

/// Kind and details of a [`Notification`].
#[derive(Clone, Debug)]
pub enum NotificationKind {
    /// A server's Raft core made a decision, such as granting a vote or committing entries.
    Decided {
        /// Server that made the decision.
        server: ServerId,
        /// The decision and its reason.
        decision: Decision,
    },
    /// A server's request for a vote or pre-vote was denied. The Raft core ignores such replies, but
    /// observers show them.
    VoteRefused {
        /// Server that requested the vote.
        candidate: ServerId,
        /// Server that denied the vote.
        voter: ServerId,
        /// Votes or pre-votes that the candidate has received so far.
        votes: ServerSet,
        /// Number of votes needed to win.
        majority: usize,
        /// Whether the request was for a pre-vote.
        pre_vote: bool,
    },
    /// A message was sent.
    Sent(MessageSummary),
    /// A message was received.
    Delivered(MessageSummary),
    /// A message was lost.
    Lost {
        /// Metadata of the lost message.
        trip: MessageSummary,
        /// Reason for the loss.
        why: LossReason,
    },
    /// A message was discarded before it was sent, because the state that it depends on can no longer become
    /// durable.
    Withheld {
        /// Type of the discarded message.
        kind: Kind,
        /// Sender of the discarded message.
        from: ServerId,
        /// Intended receiver of the discarded message.
        to: ServerId,
    },
    /// A timer expired, or was fired by [`Action::Timeout`].
    Fired {
        /// Server whose timer fired.
        server: ServerId,
        /// Timer that fired: election or heartbeat.
        timer: Timer,
    },
    /// A write became durable.
    Durable {
        /// Server whose write completed.
        server: ServerId,
        /// Term, vote and last log entry that are now durable.
        name: DurableId,
    },
    /// A server applied a committed entry to its key-value store.
    Applied {
        /// Server that applied the entry.
        server: ServerId,
        /// The applied entry and its index.
        apply: Apply,
        /// Result from the key-value store, or `None` for a no-op.
        answer: Option<Answer>,
    },
    /// A leader accepted the command of an [`Action::Propose`].
    Proposed {
        /// ID assigned to the request.
        request: RequestId,
        /// Leader that accepted the command.
        server: ServerId,
        /// Log entry that holds the command.
        entry: EntryId,
    },
    /// A command submitted through a simulated client made progress.
    Client {
        /// Client ID and serial number of the command.
        tag: RequestTag,
        /// Step that the command reached.
        step: ClientStep,
    },
    /// A server crashed.
    Crashed {
        /// The crashed server.
        server: ServerId,
    },
    /// A server stopped because its disk is full.
    DiskFull {
        /// The stopped server.
        server: ServerId,
    },
    /// A server stopped during a write, which may have been applied partially.
    Torn {
        /// Server whose write was interrupted.
        server: ServerId,
        /// Term, vote and last log entry of the interrupted write.
        name: DurableId,
    },
    /// A server did not start, because its disk is corrupt.
    RefusedToStart {
        /// Server with the corrupt disk.
        server: ServerId,
    },
    /// A server started or restarted from its disk.
    Started {
        /// The started server.
        server: ServerId,
        /// Number of times that the server has started, including this one.
        incarnation: u32,
        /// Term recovered from the disk.
        term: Term,
    },
    /// A server was disconnected from all others.
    Disconnected {
        /// The disconnected server.
        server: ServerId,
    },
    /// A server was reconnected.
    Connected {
        /// The reconnected server.
        server: ServerId,
    },
    /// An action edited, wiped, repaired, filled or freed a disk.
    DiskChanged {
        /// Server whose disk changed.
        server: ServerId,
    },
    /// A server stopped because a write failed with an I/O error.
    DiskFailed {
        /// The stopped server.
        server: ServerId,
    },
    /// An action that has no more specific variant here was applied, such as a partition or a pause.
    Done(Arc<Action>),
    /// A simulated reload of the web page ([`Action::ReloadAll`]) restarted all running servers.
    Reloaded,
}

/// Bounded buffer of the most recent notifications.
#[derive(Clone, Debug, Default)]
pub(super) struct NotificationBuffer {
    ring: VecDeque<Notification>,
    /// The most recent non-routine notifications that were evicted from the main buffer, `ring`.
    notable: VecDeque<Notification>,
    number: u64,
    event: u64,
    at: Micros,
}

impl NotificationBuffer {
    /// Number of notifications retained from earlier events.
    const CAPACITY: usize = 256;

    /// Number of non-routine notifications retained after eviction from the main buffer: enough for an
    /// election among nine servers, up to the last commitIndex update.
    const NOTABLE_CAPACITY: usize = 32;

    /// Sets the event number and virtual time for the notifications of the next event or action. Old
    /// notifications are evicted only here, so all new ones are retained until the next call.
    pub(super) fn begin(&mut self, event: u64, at: Micros) {
        (self.event, self.at) = (event, at);
        while self.ring.len() > NotificationBuffer::CAPACITY {
            self.notable.extend(self.ring.pop_front().filter(Notification::is_notable));
        }
        while self.notable.len() > NotificationBuffer::NOTABLE_CAPACITY {
            self.notable.pop_front();
        }
    }

    pub(super) fn add(&mut self, kind: NotificationKind) {
        self.number += 1;
        self.ring.push_back(Notification { number: self.number, event: self.event, at: self.at, what: kind });
    }

    /// Replaces the kind and details of the latest notification.
    pub(super) fn replace_last(&mut self, kind: NotificationKind) {
        if let Some(last) = self.ring.back_mut() {
            last.what = kind;
        }
    }

    pub(super) fn recent(&self) -> &VecDeque<Notification> {
        &self.ring
    }

    pub(super) fn notable(&self) -> impl DoubleEndedIterator<Item = &Notification> {
        self.notable.iter().chain(self.ring.iter().filter(|notification| notification.is_notable()))
    }
}
