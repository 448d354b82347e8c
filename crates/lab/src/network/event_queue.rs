//! An event queue that keeps virtual time.

use raftglass_sim::Micros;
use std::collections::BTreeMap;

/// Future events ordered by time. Events at the same time keep the order in which they were scheduled.
pub(crate) struct EventQueue<E> {
    now: Micros,
    sequence: u64,
    events: BTreeMap<(Micros, u64), E>,
}

impl<E> EventQueue<E> {
    pub(crate) fn new() -> EventQueue<E> {
        EventQueue { now: Micros::ZERO, sequence: 0, events: BTreeMap::new() }
    }

    pub(crate) fn now(&self) -> Micros {
        self.now
    }

    /// Schedules an event `after` the current time.
    pub(crate) fn schedule(&mut self, after: Micros, event: E) {
        self.sequence += 1;
        self.events.insert((self.now.plus(after), self.sequence), event);
    }

    /// Schedules an event at an absolute time, which must not be in the past.
    pub(crate) fn schedule_at(&mut self, at: Micros, event: E) {
        self.sequence += 1;
        self.events.insert((at, self.sequence), event);
    }

    /// Returns the time of the next event, or `None` if the queue is empty.
    pub(crate) fn next_time(&self) -> Option<Micros> {
        self.events.first_key_value().map(|((at, _), _)| *at)
    }

    /// Removes and returns the next event, and advances the clock to its time. Returns `None` if the queue is
    /// empty.
    pub(crate) fn pop(&mut self) -> Option<E> {
        let ((at, _), event) = self.events.pop_first()?;
        self.now = at;
        Some(event)
    }
}
