//! What happens in a run, kept for a trace of it.

use super::servers::{Applied, Call};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;

/// No run keeps more events: their trace could not be read.
const MOST: usize = 900_000;

/// The events of a run, in their order.
#[derive(Default)]
pub(super) struct Record {
    /// With the time of each: that of the run, or a microsecond after the one before.
    events: Vec<(u64, Happened)>,
    now: u64,
}

/// Something that a trace tells.
pub(super) enum Happened {
    Started(ServerId),
    Stopped(ServerId),
    Connected(ServerId),
    Disconnected(ServerId),
    Saved(ServerId),
    /// A request has reached its server.
    Came(Call),
    /// A server has replied to the request that has reached it last.
    Replied(Call, Vec<u8>),
    /// The reply has reached who asked.
    Heard(Call),
    LostRequest(Call),
    LostReply(Call),
    Applied(ServerId, Applied),
}

impl Record {
    pub(super) fn add(&mut self, now: Micros, happened: Happened) {
        let time = self.next(now);
        if self.events.len() < MOST {
            self.events.push((time, happened));
        }
    }

    /// A time after all events until now.
    pub(super) fn next(&mut self, now: Micros) -> u64 {
        self.now = now.0.max(self.now + 1);
        self.now
    }

    pub(super) fn events(&self) -> &[(u64, Happened)] {
        &self.events
    }
}
