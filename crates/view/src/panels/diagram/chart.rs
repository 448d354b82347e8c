//! The diagram's model for a time range: lanes, arrows for messages, marks for other events.

use raftglass_raft::{Index, ServerId};
use raftglass_sim::{
    Armed, Gist, LossReason, MessageId, MessageSummary, Micros, Notification, NotificationKind, Server,
    Violation,
};
use std::collections::VecDeque;

pub use crate::timeline::{State, Stretch};

/// A server's row in the space-time diagram: its role and term over time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lane {
    pub server: ServerId,
    /// The periods in which the server's role and term are constant, oldest first; never empty.
    pub stretches: VecDeque<Stretch>,
}

impl Lane {
    /// Returns the stretch (period of constant role and term) that contains the virtual time `moment`, or the
    /// first stretch for an earlier time.
    #[must_use]
    pub fn at(&self, moment: Micros) -> Option<&Stretch> {
        let after = self.stretches.partition_point(|stretch| stretch.from <= moment);
        self.stretches.get(after.saturating_sub(1))
    }
}

/// The delivery status of a message's arrow.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    Flying,
    Held { since: Micros },
    Received { at: Micros },
    Lost { at: Micros, why: LossReason },
}

/// A message in the space-time diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Arrow {
    pub trip: MessageSummary,
    pub sent: Micros,
    /// Number of the simulation event that sent the message; `None` if it was sent before the chart starts.
    pub event: Option<u64>,
    /// The planned time of arrival.
    pub arrives: Micros,
    pub end: End,
    /// Whether the message is a heartbeat or the reply to one.
    pub routine: bool,
    /// Whether the message is a reply that only confirms a heartbeat, or repeats the refusal in its sender's lane.
    pub is_implied: bool,
    /// Whether the receiver was stopped when the message was sent.
    pub is_futile: bool,
}

impl Arrow {
    #[must_use]
    pub fn new(trip: MessageSummary, sent: Micros, event: Option<u64>) -> Arrow {
        let routine = trip.gist == Gist::Heartbeat;
        Arrow {
            trip,
            sent,
            event,
            arrives: trip.arrives,
            end: End::Flying,
            routine,
            is_implied: false,
            is_futile: false,
        }
    }

    /// Returns the message's planned latency.
    #[must_use]
    pub fn planned(&self) -> Micros {
        self.arrives.since(self.sent)
    }

    /// Returns whether the arrow tells anything that the lanes do not.
    #[must_use]
    pub fn is_notable(&self) -> bool {
        let is_received = matches!(self.end, End::Received { .. });
        !self.is_implied && (!self.is_futile || is_received)
    }

    #[must_use]
    pub fn is_lost(&self) -> bool {
        matches!(self.end, End::Lost { .. })
    }

    /// Returns the time at which the arrow ends, or `now` for a message in flight.
    #[must_use]
    pub fn over(&self, now: Micros) -> Micros {
        match self.end {
            End::Flying | End::Held { .. } => now,
            End::Received { at } | End::Lost { at, .. } => at,
        }
    }
}

/// An election timer, from its start to its expiry or reset.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Countdown {
    pub server: ServerId,
    pub since: Micros,
    pub fires: Micros,
    /// The time from which it is drawn. A timer that was frozen has run for a while before.
    pub seen: Micros,
    /// Whether the action `timer` chose its duration.
    pub is_set: bool,
    pub end: CountdownEnd,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CountdownEnd {
    Running,
    Expired,
    /// It was replaced or stopped at this time.
    Reset(Micros),
}

impl Countdown {
    /// Scripts use longer timers to keep a server from timing out.
    const MAX_LENGTH: Micros = Micros::from_millis(10_000);

    /// Returns a server's election timer, unless that stands still or is too long to matter.
    pub(super) fn of(server: &Server, seen: Micros) -> Option<Countdown> {
        let Armed { since, fires, .. } = server.election_timer()?;
        if server.frozen().is_some() || server.paused() || fires.since(since) > Countdown::MAX_LENGTH {
            return None;
        }
        Some(Countdown {
            server: server.id(),
            since,
            fires,
            seen: seen.max(since),
            is_set: false,
            end: CountdownEnd::Running,
        })
    }
}

/// The kind of event that an icon on a server's lane in the space-time diagram represents.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MarkKind {
    /// A safety property was violated.
    Violation,
    Crash,
    /// A server restarted from its disk.
    Restart,
    /// The crown of a leader. A chart has no such marks, since its lanes show the roles.
    Elected,
    /// An election timeout elapsed.
    TimedOut,
    Granted,
    Refused,
    /// A server was disconnected from the network, or an action edited, wiped, repaired, filled or freed its
    /// disk. Both use the same icon.
    CutOff,
    Connected,
    /// An action that is not shown on one server's lane, such as a partition or a held message.
    Done,
    /// A server appended entries to its log.
    Stored,
    Commit,
    Durable,
}

impl MarkKind {
    /// Returns whether the icon stands inside a server's lane, and not beside it or across all lanes.
    pub(super) fn is_in_lane(self) -> bool {
        !matches!(self, MarkKind::Violation | MarkKind::TimedOut | MarkKind::Done | MarkKind::Durable)
    }
}

/// An icon in the space-time diagram for an event other than a message, such as a crash or a commit.
#[derive(Clone, Debug)]
pub struct Mark {
    /// Sequence number of the marked notification. A safety violation has a number that no notification uses.
    pub number: u64,
    pub at: Micros,
    /// Number of the simulation event during which, or right after which, the marked change occurred.
    pub event: u64,
    /// The server whose lane has the mark; `None` for the whole cluster.
    pub server: Option<ServerId>,
    pub sign: MarkKind,
    /// The last index that was stored or committed; `None` for other marks.
    pub index: Option<Index>,
    /// The text that replaces `index` in the entry's cell.
    pub label: Option<String>,
    pub subject: MarkSubject,
}

impl Mark {
    pub(super) fn new(notification: &Notification, server: Option<ServerId>, kind: MarkKind) -> Mark {
        let Notification { number, event, at, ref what } = *notification;
        Mark {
            number,
            at,
            event,
            server,
            sign: kind,
            index: None,
            label: None,
            subject: MarkSubject::Notification(what.clone()),
        }
    }
}

/// The notification or safety violation that an icon in the diagram represents.
#[derive(Clone, Debug)]
pub enum MarkSubject {
    Notification(NotificationKind),
    Violation(Violation),
}

/// The contents of the space-time diagram for a time range: a lane per server, arrows for messages, and marks
/// (icons) for other events. Its size is bounded: the oldest items are dropped.
#[derive(Clone, Debug)]
pub struct Chart {
    /// One lane per server, S1 first.
    pub lanes: Vec<Lane>,
    /// The messages' arrows, in the order in which the messages were sent.
    pub(super) arrows: VecDeque<Arrow>,
    /// The marks (icons for events other than messages), oldest first.
    pub(super) marks: VecDeque<Mark>,
    pub(super) violations: Vec<Mark>,
    /// The election timers, oldest first. They have no notifications, so the panel has only the running ones.
    pub(super) timers: Vec<Countdown>,
    /// Start of the time range `from..=to` in which the chart is complete.
    pub from: Micros,
    pub to: Micros,
    /// The longest latency of any message so far, which bounds the search for arrows in a time range.
    pub(super) max_latency: Micros,
}

impl Chart {
    /// The maximum number of arrows (messages) that a chart keeps.
    pub const ARROWS: usize = 16_000;
    /// The maximum number of marks (event icons) that a chart keeps, and of role changes per server.
    pub const MARKS: usize = 16_000;

    /// Returns the stretch (period of constant role and term) of a server at the given virtual time.
    pub(super) fn stretch(&self, server: ServerId, at: Micros) -> Option<&Stretch> {
        self.lanes.get(server.position())?.at(at)
    }

    /// Returns the arrows of the messages in flight during a time range, in the order in which they were
    /// sent.
    pub fn arrows(&self, from: Micros, to: Micros) -> impl DoubleEndedIterator<Item = &Arrow> {
        // A message sent before this has ended by `from`.
        let earliest = Micros(from.0.saturating_sub(self.max_latency.0));
        let first = self.arrows.partition_point(|arrow| arrow.sent < earliest);
        let last = self.arrows.partition_point(|arrow| arrow.sent <= to);
        self.arrows.range(first..last.max(first)).filter(move |arrow| arrow.over(self.to) >= from)
    }

    /// Returns the marks (event icons) in a time range, oldest first, followed by those of safety violations.
    pub fn marks(&self, from: Micros, to: Micros) -> impl DoubleEndedIterator<Item = &Mark> {
        let first = self.marks.partition_point(|mark| mark.at < from);
        let last = self.marks.partition_point(|mark| mark.at <= to);
        let violations = self.violations.iter().filter(move |mark| (from..=to).contains(&mark.at));
        self.marks.range(first..last.max(first)).chain(violations)
    }

    #[must_use]
    pub fn arrow(&self, id: MessageId) -> Option<&Arrow> {
        self.arrows.get(self.arrows.binary_search_by_key(&id, |arrow| arrow.trip.id).ok()?)
    }

    pub(super) fn arrow_mut(&mut self, id: MessageId) -> Option<&mut Arrow> {
        let position = self.arrows.binary_search_by_key(&id, |arrow| arrow.trip.id).ok()?;
        self.arrows.get_mut(position)
    }

    /// Returns whether the chart has reached its limit of arrows (messages) or marks (event icons).
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.arrows.len() >= Chart::ARROWS || self.marks.len() >= Chart::MARKS
    }

    /// Drops the oldest items beyond the size limits.
    pub(super) fn trim(&mut self) {
        let mut dropped = None;
        while self.arrows.len() > Chart::ARROWS {
            dropped = self.arrows.pop_front().map(|arrow| arrow.sent).max(dropped);
        }
        while self.marks.len() > Chart::MARKS {
            dropped = self.marks.pop_front().map(|mark| mark.at).max(dropped);
        }
        let Some(dropped) = dropped else { return };
        self.from = self.from.max(dropped);
        for lane in &mut self.lanes {
            while lane.stretches.get(1).is_some_and(|next| next.from <= self.from) {
                lane.stretches.pop_front();
            }
        }
    }
}

/// An item's identity, ordered by time: its start time, whether it is a message, and its number.
pub type Key = (Micros, bool, u64);
