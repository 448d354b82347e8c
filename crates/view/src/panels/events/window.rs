//! The window of loaded events: the list's lines between two happenings. It grows at either end, from what the journal
//! has in memory.

use super::filter::Filter;
use super::kinds::{Kind, classified};
use raftglass_sim::{Happening, HappeningKind, Journal, Micros, Violation};
use raftglass_text::{self as text, Sentence};
use std::collections::VecDeque;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub enum Occurrence {
    Happened(HappeningKind),
    /// A safety property was violated.
    Broken(Violation),
}

#[derive(Clone, Debug)]
pub struct EventLine {
    /// The number of the happening; for a violation, of the last happening before it.
    pub number: u64,
    /// How many events had been processed, its own included.
    pub event: u64,
    pub at: Micros,
    pub kind: Kind,
    pub occurrence: Occurrence,
}

impl PartialEq for EventLine {
    /// A branch has one happening of each number.
    fn eq(&self, other: &EventLine) -> bool {
        self.key() == other.key() && self.at == other.at
    }
}

impl EventLine {
    fn new(kind: Kind, happening: &Happening) -> EventLine {
        let Happening { number, event, at, ref what } = *happening;
        EventLine { number, event, at, kind, occurrence: Occurrence::Happened(what.clone()) }
    }

    /// The line of a violation; `None` if it is outside the window.
    #[must_use]
    pub fn broken(violation: &Violation, window: &EventWindow) -> Option<EventLine> {
        let (from, to) = (window.from(), window.to());
        let inside = (from.event..=to.event).contains(&violation.event)
            || from.number <= 1 && to.event >= violation.event;
        // It comes after all happenings of its event.
        let after = window.lines().partition_point(|line| line.event <= violation.event);
        let before = after.checked_sub(1).and_then(|last| window.lines().get(last));
        let number = before.map_or(from.number, |line| line.number);
        let Violation { event, at, .. } = *violation;
        let occurrence = Occurrence::Broken(*violation);
        inside.then_some(EventLine { number, event, at, kind: Kind::Violations, occurrence })
    }

    /// Unique among the lines of a branch.
    #[must_use]
    pub fn key(&self) -> u64 {
        match &self.occurrence {
            Occurrence::Happened(_) => self.number * 64,
            // Violations of one event differ in the property or the server.
            Occurrence::Broken(violation) => {
                self.number * 64
                    + 1
                    + violation.invariant as u64 % 31 * 2
                    + u64::from(violation.server.number()) % 2
            }
        }
    }

    fn position(&self) -> JournalPosition {
        JournalPosition { number: self.number, event: self.event }
    }

    #[must_use]
    pub fn sentence(&self) -> Sentence {
        match &self.occurrence {
            Occurrence::Happened(what) => text::happening(what),
            Occurrence::Broken(violation) => text::violation(violation),
        }
    }
}

/// A happening, and how many events had been processed with it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct JournalPosition {
    pub number: u64,
    pub event: u64,
}

impl JournalPosition {
    fn of(happening: &Happening) -> JournalPosition {
        JournalPosition { number: happening.number, event: happening.event }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Side {
    Older,
    Newer,
}

/// The loaded part of a branch. Beyond [`Self::MAX_LINES`], new lines at one end push out those at the other.
#[derive(Clone, Debug)]
pub struct EventWindow {
    filter: Filter,
    lines: VecDeque<Rc<EventLine>>,
    from: JournalPosition,
    to: JournalPosition,
}

impl EventWindow {
    pub const MAX_LINES: usize = 1_500;
    /// How many happenings a new window scans.
    const FIRST: usize = 256;
    /// How many are scanned in one step: a few milliseconds of work.
    const SLICE: usize = 2_000;

    /// A window that ends with the happening of number `now`.
    #[must_use]
    pub fn at(journal: &Journal, now: u64, filter: Filter) -> EventWindow {
        let event = journal.before(now + 1).next().map_or(0, |last| last.event);
        let (from, to) = (JournalPosition { number: now + 1, event }, JournalPosition { number: now, event });
        let mut window = EventWindow { filter, lines: VecDeque::new(), from, to };
        window.grow_older(journal, EventWindow::FIRST);
        window
    }

    #[must_use]
    pub fn filter(&self) -> &Filter {
        &self.filter
    }

    /// Oldest first.
    #[must_use]
    pub fn lines(&self) -> &VecDeque<Rc<EventLine>> {
        &self.lines
    }

    /// The first happening that was scanned.
    #[must_use]
    pub fn from(&self) -> JournalPosition {
        self.from
    }

    #[must_use]
    pub fn to(&self) -> JournalPosition {
        self.to
    }

    /// Whether a happening was scanned.
    #[must_use]
    pub fn covers(&self, number: u64) -> bool {
        (self.from.number..=self.to.number).contains(&number)
    }

    /// Whether the run goes beyond an end.
    #[must_use]
    pub fn has_more(&self, side: Side, journal: &Journal) -> bool {
        match side {
            Side::Older => self.from.number > journal.first(),
            Side::Newer => self.to.number < journal.last(),
        }
    }

    /// The number of the nearest happening beyond an end that is not in memory.
    #[must_use]
    pub fn missing(&self, side: Side, journal: &Journal) -> u64 {
        match side {
            Side::Older => {
                journal.before(self.from.number).last().map_or(self.from.number, |it| it.number) - 1
            }
            Side::Newer => journal.since(self.to.number).last().map_or(self.to.number, |it| it.number) + 1,
        }
    }

    /// Scans more happenings at an end; `false` if they are not in memory.
    pub fn grow(&mut self, side: Side, journal: &Journal) -> bool {
        match side {
            Side::Older => self.grow_older(journal, EventWindow::SLICE),
            Side::Newer => self.grow_newer(journal),
        }
    }

    fn grow_older(&mut self, journal: &Journal, most: usize) -> bool {
        let mut older: Vec<&Happening> = journal.before(self.from.number).take(most).collect();
        older.reverse();
        // Leave out the first event if it may be incomplete: its happenings are classified together.
        let cut = older.first().filter(|first| first.number > journal.first()).map(|first| first.event);
        let whole = older.partition_point(|happening| Some(happening.event) <= cut);
        let older = if whole == most { &older } else { &older[whole..] };
        let Some(first) = older.first() else { return false };
        self.from = JournalPosition::of(first);
        for line in lines(older, &self.filter).into_iter().rev() {
            self.lines.push_front(line);
        }
        if self.lines.len() > EventWindow::MAX_LINES {
            self.lines.truncate(EventWindow::MAX_LINES);
            self.to = self.lines.back().map_or(self.to, |line| line.position());
        }
        true
    }

    fn grow_newer(&mut self, journal: &Journal) -> bool {
        let newer: Vec<&Happening> = journal.since(self.to.number).take(EventWindow::SLICE).collect();
        let cut = newer.last().filter(|last| last.number < journal.last()).map(|last| last.event);
        let whole = newer.partition_point(|happening| cut.is_none_or(|cut| happening.event < cut));
        let newer = if whole == 0 && newer.len() == EventWindow::SLICE { &newer } else { &newer[..whole] };
        let Some(last) = newer.last() else { return false };
        self.to = JournalPosition::of(last);
        self.lines.extend(lines(newer, &self.filter));
        let over = self.lines.len().saturating_sub(EventWindow::MAX_LINES);
        if over > 0 {
            self.lines.drain(..over);
            self.from = self.lines.front().map_or(self.from, |line| line.position());
        }
        true
    }
}

/// The lines that pass the filter, oldest first.
fn lines(happenings: &[&Happening], filter: &Filter) -> Vec<Rc<EventLine>> {
    let lines = classified(happenings).map(|(kind, happening)| EventLine::new(kind, happening));
    lines.filter(|line| filter.admits(line)).map(Rc::new).collect()
}

#[cfg(test)]
mod tests;
