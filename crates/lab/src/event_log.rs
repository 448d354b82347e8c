//! The event log of a run, from which its trace is written.

use super::servers::{Applied, Call};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;

/// Maximum number of events logged in a run. Later ones are dropped, because a longer trace could not be
/// read.
const MAX_EVENTS: usize = 900_000;

/// The events of a run, in order.
#[derive(Default)]
pub(super) struct EventLog {
    /// Events with strictly increasing timestamps in microseconds: the virtual time, or one more than the
    /// previous timestamp.
    events: Vec<(u64, TraceEvent)>,
    last_time: u64,
}

/// An event that appears in a trace.
pub(super) enum TraceEvent {
    Started(ServerId),
    Stopped(ServerId),
    Connected(ServerId),
    Disconnected(ServerId),
    Saved(ServerId),
    /// An RPC request was delivered to its recipient.
    RequestDelivered(Call),
    /// A server sent this encoded reply to an RPC request.
    Replied(Call, Vec<u8>),
    /// A reply was delivered to the caller.
    ReplyDelivered(Call),
    LostRequest(Call),
    LostReply(Call),
    Applied(ServerId, Applied),
}

impl EventLog {
    pub(super) fn add(&mut self, now: Micros, event: TraceEvent) {
        let time = self.next_timestamp(now);
        if self.events.len() < MAX_EVENTS {
            self.events.push((time, event));
        }
    }

    /// Returns a strictly increasing timestamp in microseconds, at least `now`.
    pub(super) fn next_timestamp(&mut self, now: Micros) -> u64 {
        self.last_time = now.0.max(self.last_time + 1);
        self.last_time
    }

    pub(super) fn events(&self) -> &[(u64, TraceEvent)] {
        &self.events
    }
}
