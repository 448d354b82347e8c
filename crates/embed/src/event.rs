//! Serializable events of a simulated cluster, for host pages and the JavaScript API.
//!
//! A [`Watch`] returns each event once, in order. Important events have their own kind (`election`, `leader`,
//! `commit`, `crash`, …); all other server decisions have the kind `decision` and a name. Events that the
//! script language can wait for have the same names here (`sent`, `delivered`, `lost`, `timeout`, `durable`,
//! `applied`).

mod decision_facts;
mod kind;

pub use decision_facts::{Fact, Facts};
pub use kind::{EventKind, EventMessage};

use super::view::{ViolationView, millis};
use raftglass_sim::{Micros, Notification, World};
use raftglass_text as text;
use serde::Serialize;

/// An event in a run, as reported to host pages.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// Sequence number within the run, starting at 1.
    pub number: u64,
    /// Virtual time of the event, in milliseconds.
    pub at: f64,
    /// Number of simulation events processed so far, including the one that caused this event. Several events
    /// can share a step.
    pub step: u64,
    /// The kind of event and its fields.
    #[serde(flatten)]
    pub what: EventKind,
    /// A one-sentence description in the page's language.
    pub text: String,
    /// The relevant section of the paper, such as `§5.4.1`, or an empty string.
    pub section: &'static str,
}

/// A cursor over the events of a simulated cluster, which returns the new events on each poll.
///
/// A cluster retains everything caused by its last simulation event or action, and about 256 earlier events.
/// Polling after every simulation event and action misses nothing. Otherwise, the number of discarded events
/// is reported as [`EventKind::Missed`].
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Sequence number of the last simulator event (`Notification`) that was returned or skipped.
    last_seen: u64,
    /// Number of invariant violations that were returned or skipped.
    violations: u64,
}

impl Watch {
    /// Creates a watch that starts at the beginning of a run.
    #[must_use]
    pub fn new() -> Watch {
        Watch::default()
    }

    /// Creates a watch that returns only the events after the current state of `world`.
    #[must_use]
    pub fn from_now(world: &World) -> Watch {
        let mut watch = Watch::new();
        watch.skip(world);
        watch
    }

    /// Skips all events up to the current state of `world`.
    pub fn skip(&mut self, world: &World) {
        self.last_seen = newest_number(world).max(self.last_seen);
        self.violations = world.violations().len() as u64;
    }

    /// Returns the events since the last call in order, followed by any new invariant violations.
    pub fn take(&mut self, world: &World) -> Vec<Event> {
        let before = self.violations;
        let mut events = Vec::new();
        let missed = oldest_number(world).saturating_sub(self.last_seen + 1);
        if missed > 0 {
            self.last_seen += missed;
            events.push(self.missed_event(missed, world.now()));
        }
        events.extend(world.since(self.last_seen).map(|notification| Event::of(notification, before)));
        self.last_seen = newest_number(world).max(self.last_seen);
        // A cluster keeps at most 64 violations.
        for violation in world.violations().iter().skip(usize::try_from(before).unwrap_or(usize::MAX)) {
            self.violations += 1;
            let description = text::violation(violation);
            events.push(Event {
                number: self.last_seen + self.violations,
                at: millis(violation.at),
                step: violation.event,
                what: EventKind::Violation(ViolationView::from(violation)),
                text: description.sentence,
                section: description.section,
            });
        }
        events
    }

    fn missed_event(&self, count: u64, now: Micros) -> Event {
        let (number, at) = (self.last_seen + self.violations, millis(now));
        Event { number, at, step: 0, what: EventKind::Missed { count }, text: String::new(), section: "" }
    }
}

impl Event {
    /// Converts a simulator event for host pages. Its sequence number is offset by the number of `violations`
    /// reported earlier.
    fn of(notification: &Notification, violations: u64) -> Event {
        let description = text::notification(&notification.what);
        Event {
            number: notification.number + violations,
            at: millis(notification.at),
            step: notification.event,
            what: EventKind::of(&notification.what),
            text: description.sentence,
            section: description.section,
        }
    }
}

/// Returns the sequence number of the newest event that `world` retains, or 0 if there is none.
fn newest_number(world: &World) -> u64 {
    world.recent().back().map_or(0, |notification| notification.number)
}

/// Returns the sequence number of the oldest event that `world` retains, or 0 if there is none.
fn oldest_number(world: &World) -> u64 {
    world.recent().front().map_or(0, |notification| notification.number)
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;
