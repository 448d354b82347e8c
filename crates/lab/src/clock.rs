//! Virtual time: what is going to happen, in order.

use raftglass_sim::Micros;
use std::collections::BTreeMap;

/// The events to come, by time, and within an instant in the order in which they were planned.
pub(super) struct Clock<E> {
    now: Micros,
    planned: u64,
    events: BTreeMap<(Micros, u64), E>,
}

impl<E> Clock<E> {
    pub(super) fn new() -> Clock<E> {
        Clock { now: Micros::ZERO, planned: 0, events: BTreeMap::new() }
    }

    pub(super) fn now(&self) -> Micros {
        self.now
    }

    /// Plans an event this much later than now.
    pub(super) fn plan(&mut self, after: Micros, event: E) {
        self.planned += 1;
        self.events.insert((self.now.plus(after), self.planned), event);
    }

    /// Plans an event for a moment that is not over.
    pub(super) fn plan_at(&mut self, at: Micros, event: E) {
        self.planned += 1;
        self.events.insert((at, self.planned), event);
    }

    /// When the next event comes.
    pub(super) fn first(&self) -> Option<Micros> {
        self.events.first_key_value().map(|((at, _), _)| *at)
    }

    /// Takes the next event and sets the time to its.
    pub(super) fn next(&mut self) -> Option<E> {
        let ((at, _), event) = self.events.pop_first()?;
        self.now = at;
        Some(event)
    }
}
