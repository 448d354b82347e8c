//! A line of the event list.

use super::kinds::EventCategory;
use raftglass_sim::{Micros, Notification, NotificationKind, Violation};
use raftglass_text::{self as text, Sentence};

/// The subject of a line in the event list.
#[derive(Clone, Debug)]
pub enum Occurrence {
    Happened(NotificationKind),
    /// A safety property was violated.
    Broken(Violation),
}

/// A line of the event list.
#[derive(Clone, Debug)]
pub struct EventLine {
    /// Sequence number of the line's notification; for a safety violation, that of the preceding line.
    pub number: u64,
    /// Number of events processed up to and including this line's event.
    pub event: u64,
    pub at: Micros,
    pub kind: EventCategory,
    pub occurrence: Occurrence,
}

impl PartialEq for EventLine {
    /// Compares by key and virtual time, which identify a line within a branch.
    fn eq(&self, other: &EventLine) -> bool {
        self.key() == other.key() && self.at == other.at
    }
}

impl EventLine {
    pub(super) fn new(kind: EventCategory, notification: &Notification) -> EventLine {
        let Notification { number, event, at, ref what } = *notification;
        EventLine { number, event, at, kind, occurrence: Occurrence::Happened(what.clone()) }
    }

    /// Returns a key that identifies the line within its branch.
    #[must_use]
    pub fn key(&self) -> u64 {
        match &self.occurrence {
            Occurrence::Happened(_) => self.number,
            // A run has at most one violation for each property, server and term. The highest bit keeps these
            // keys apart from sequence numbers.
            Occurrence::Broken(Violation { invariant, server, term, .. }) => {
                (1 << 63) | (term.0 << 16) | ((*invariant as u64) << 8) | u64::from(server.number())
            }
        }
    }

    /// Returns whether the line is in the future of a run with these numbers of notifications and
    /// events.
    #[must_use]
    pub fn is_ahead(&self, notifications: u64, events: u64) -> bool {
        match self.occurrence {
            Occurrence::Happened(_) => self.number > notifications,
            // With a filter, the preceding line may belong to a much earlier event.
            Occurrence::Broken(_) => self.number > notifications || self.event > events,
        }
    }

    #[must_use]
    pub fn sentence(&self) -> Sentence {
        match &self.occurrence {
            Occurrence::Happened(kind) => text::notification(kind),
            Occurrence::Broken(violation) => text::violation(violation),
        }
    }
}
