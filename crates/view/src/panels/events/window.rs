//! The sliding window of events loaded into the event list. Grows at either end from the notifications that
//! the journal has in memory.

use super::filter::Filter;
use super::kinds::{EventCategory, classified};
use super::line::{EventLine, Occurrence};
use raftglass_sim::{Journal, Notification, Violation};
use std::collections::VecDeque;
use std::rc::Rc;

impl EventLine {
    /// Creates the line for a violation, or returns `None` if the violation is outside the window.
    #[must_use]
    pub fn broken(violation: &Violation, window: &EventWindow) -> Option<EventLine> {
        let (from, to) = (window.from(), window.to());
        let inside = (from.event..=to.event).contains(&violation.event)
            || from.number <= 1 && to.event >= violation.event;
        // A violation is listed after all notifications of its event.
        let after = window.lines().partition_point(|line| line.event <= violation.event);
        let before = after.checked_sub(1).and_then(|last| window.lines().get(last));
        let number = before.map_or(from.number, |line| line.number);
        let Violation { event, at, .. } = *violation;
        let occurrence = Occurrence::Broken(*violation);
        inside.then_some(EventLine { number, event, at, kind: EventCategory::Violations, occurrence })
    }

    fn position(&self) -> JournalPosition {
        JournalPosition { number: self.number, event: self.event }
    }
}

/// A position in a run's stream of notifications: a notification's sequence number, and the number of the
/// simulation event that produced it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct JournalPosition {
    pub number: u64,
    pub event: u64,
}

impl JournalPosition {
    fn of(notification: &Notification) -> JournalPosition {
        JournalPosition { number: notification.number, event: notification.event }
    }
}

/// The older or the newer end of the loaded part of the event list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Side {
    Older,
    Newer,
}

/// The loaded part of the event list: the filtered lines for a contiguous range of notifications. Beyond
/// [`Self::MAX_LINES`], new lines at one end evict those at the other.
#[derive(Clone, Debug)]
pub struct EventWindow {
    filter: Filter,
    lines: VecDeque<Rc<EventLine>>,
    from: JournalPosition,
    to: JournalPosition,
}

impl EventWindow {
    pub const MAX_LINES: usize = 1_500;
    /// Number of notifications that a new window scans for lines.
    const INITIAL_BATCH: usize = 256;
    /// Number of notifications scanned per call of `grow`, which takes a few milliseconds.
    const BATCH_SIZE: usize = 2_000;

    /// Creates a window of the event list that ends at the notification with the sequence number `now`.
    #[must_use]
    pub fn at(journal: &Journal, now: u64, filter: Filter) -> EventWindow {
        let event = journal.before(now + 1).next().map_or(0, |last| last.event);
        let (from, to) = (JournalPosition { number: now + 1, event }, JournalPosition { number: now, event });
        let mut window = EventWindow { filter, lines: VecDeque::new(), from, to };
        window.grow_older(journal, EventWindow::INITIAL_BATCH);
        window
    }

    #[must_use]
    pub fn filter(&self) -> &Filter {
        &self.filter
    }

    /// Returns the loaded lines, oldest first.
    #[must_use]
    pub fn lines(&self) -> &VecDeque<Rc<EventLine>> {
        &self.lines
    }

    /// Returns the position of the oldest scanned notification.
    #[must_use]
    pub fn from(&self) -> JournalPosition {
        self.from
    }

    /// Returns the position of the newest scanned notification.
    #[must_use]
    pub fn to(&self) -> JournalPosition {
        self.to
    }

    /// Returns whether the notification with this sequence number is in the scanned range.
    #[must_use]
    pub fn covers(&self, number: u64) -> bool {
        (self.from.number..=self.to.number).contains(&number)
    }

    /// Returns whether the run has more events beyond the given end of the window.
    #[must_use]
    pub fn has_more(&self, side: Side, journal: &Journal) -> bool {
        match side {
            Side::Older => self.from.number > journal.first(),
            Side::Newer => self.to.number < journal.last(),
        }
    }

    /// Returns the sequence number of the nearest notification beyond the given end that the journal does not
    /// have in memory and must replay.
    #[must_use]
    pub fn missing(&self, side: Side, journal: &Journal) -> u64 {
        match side {
            Side::Older => {
                journal
                    .before(self.from.number)
                    .last()
                    .map_or(self.from.number, |notification| notification.number)
                    - 1
            }
            Side::Newer => {
                journal
                    .since(self.to.number)
                    .last()
                    .map_or(self.to.number, |notification| notification.number)
                    + 1
            }
        }
    }

    /// Extends the window at the given end by another batch of notifications. Returns `false` if the journal
    /// does not have them in memory.
    pub fn grow(&mut self, side: Side, journal: &Journal) -> bool {
        match side {
            Side::Older => self.grow_older(journal, EventWindow::BATCH_SIZE),
            Side::Newer => self.grow_newer(journal),
        }
    }

    fn grow_older(&mut self, journal: &Journal, limit: usize) -> bool {
        let mut older: Vec<&Notification> = journal.before(self.from.number).take(limit).collect();
        older.reverse();
        // Leave out the first event if it may be incomplete: its notifications are classified together.
        let partial_event =
            older.first().filter(|first| first.number > journal.first()).map(|first| first.event);
        let boundary = older.partition_point(|notification| Some(notification.event) <= partial_event);
        let older = if boundary == limit { &older } else { &older[boundary..] };
        let Some(first) = older.first() else { return false };
        self.from = JournalPosition::of(first);
        for line in filtered_lines(older, &self.filter).into_iter().rev() {
            self.lines.push_front(line);
        }
        if self.lines.len() > EventWindow::MAX_LINES {
            self.lines.truncate(EventWindow::MAX_LINES);
            self.to = self.lines.back().map_or(self.to, |line| line.position());
        }
        true
    }

    fn grow_newer(&mut self, journal: &Journal) -> bool {
        let newer: Vec<&Notification> = journal.since(self.to.number).take(EventWindow::BATCH_SIZE).collect();
        let partial_event = newer.last().filter(|last| last.number < journal.last()).map(|last| last.event);
        let boundary = newer.partition_point(|notification| {
            partial_event.is_none_or(|partial_event| notification.event < partial_event)
        });
        let newer =
            if boundary == 0 && newer.len() == EventWindow::BATCH_SIZE { &newer } else { &newer[..boundary] };
        let Some(last) = newer.last() else { return false };
        self.to = JournalPosition::of(last);
        self.lines.extend(filtered_lines(newer, &self.filter));
        let excess = self.lines.len().saturating_sub(EventWindow::MAX_LINES);
        if excess > 0 {
            self.lines.drain(..excess);
            self.from = self.lines.front().map_or(self.from, |line| line.position());
        }
        true
    }
}

/// Returns the event list's lines for the notifications that pass the filter, oldest first.
fn filtered_lines(notifications: &[&Notification], filter: &Filter) -> Vec<Rc<EventLine>> {
    let lines = classified(notifications).map(|(kind, notification)| EventLine::new(kind, notification));
    lines.filter(|line| filter.admits(line)).map(Rc::new).collect()
}

#[cfg(test)]
mod tests;
