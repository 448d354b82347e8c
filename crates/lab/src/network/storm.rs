//! Detects requests without end, while virtual time barely advances.

use raftglass_raft::ServerId;
use raftglass_sim::Micros;

/// The virtual time in which requests are counted.
const WINDOW: Micros = Micros::from_millis(1_000);
/// Number of requests that a server may receive in one window without applying anything.
const MAX_REQUESTS: u64 = 3_000;
/// Further requests for each command so far. A leader may search a follower's log entry by entry, several times over.
const REQUESTS_PER_COMMAND: u64 = 20;

pub(crate) struct StormDetector {
    /// For each server, the start of its window, and the number of requests since.
    windows: Vec<(Micros, u64)>,
}

impl StormDetector {
    pub(crate) fn new(servers: u8) -> StormDetector {
        StormDetector { windows: vec![(Micros::ZERO, 0); usize::from(servers)] }
    }

    /// Counts a request to `server` in a run with `commands` commands so far. Returns the limit if it is exceeded.
    pub(crate) fn count(&mut self, server: ServerId, now: Micros, commands: u64) -> Option<u64> {
        let (start, requests) = &mut self.windows[server.position()];
        if now.since(*start) > WINDOW {
            (*start, *requests) = (now, 0);
        }
        *requests += 1;
        Some(MAX_REQUESTS + REQUESTS_PER_COMMAND * commands).filter(|limit| *requests > *limit)
    }

    /// Records that `server` has applied an entry.
    pub(crate) fn on_progress(&mut self, server: ServerId) {
        self.windows[server.position()].1 = 0;
    }
}
