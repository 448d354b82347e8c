//! The queue of scheduled simulation events.

use super::message_summary::MessageId;
use super::time::Micros;
use raftglass_node::kv::ClientId;
use raftglass_raft::{ServerId, Timer};
use std::collections::VecDeque;

/// A scheduled simulation event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Event {
    /// A message between servers arrives or is lost.
    Message(MessageId),
    /// A server's timer fires.
    Fire(ServerId, Timer),
    /// A server's disk completes the write in progress.
    Written(ServerId),
    /// A client's request times out, or its next generated command is due.
    Client(ClientId),
    /// A message between a client and a server arrives or is lost.
    ClientMessage(MessageId),
}

/// Sort key and handle of an event: its virtual time, with ties broken by scheduling order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct EventKey {
    pub(super) at: Micros,
    sequence: u64,
}

impl EventKey {
    /// Placeholder key for an event that is not scheduled.
    pub(super) const NONE: EventKey = EventKey { at: Micros(u64::MAX), sequence: u64::MAX };
}

/// Scheduled events, in order. Cancelled events are removed, so every queued event takes place.
///
/// The queue holds only one event per timer, pending write and message in flight, so a sorted deque is faster
/// than a tree and compiles to less WebAssembly. Pushing at the back and popping at the front move no
/// elements, which matters when a leader with 100,000 new commands has as many pending writes.
#[derive(Clone, Debug, Default)]
pub(super) struct EventQueue {
    /// Scheduled events with their keys, sorted so that the next event is first.
    events: VecDeque<(EventKey, Event)>,
    next_sequence: u64,
}

impl EventQueue {
    pub(super) fn schedule(&mut self, at: Micros, event: Event) -> EventKey {
        let key = EventKey { at, sequence: self.next_sequence };
        self.next_sequence += 1;
        let index = self.events.partition_point(|(other, _)| *other < key);
        self.events.insert(index, (key, event));
        key
    }

    pub(super) fn cancel(&mut self, key: EventKey) {
        if let Ok(index) = self.events.binary_search_by(|(other, _)| other.cmp(&key)) {
            self.events.remove(index);
        }
    }

    pub(super) fn next_at(&self) -> Option<Micros> {
        self.events.front().map(|(key, _)| key.at)
    }

    pub(super) fn pop(&mut self) -> Option<(Micros, Event)> {
        self.events.pop_front().map(|(key, event)| (key.at, event))
    }
}
