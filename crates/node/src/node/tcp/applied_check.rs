//! Tracks whether the applied index that a service reported at startup belongs to this log.
//!
//! A valid index was committed before the start. The local log may still end before it, for example on a
//! replaced disk. But a linearizable read is confirmed only once every entry committed before the read has
//! been applied. If a read is confirmed first, the index is from another log.

use super::settings::Settings;
use raftglass_raft::Index;
use std::time::Duration;

/// The state of the check of [`Settings::applied`].
pub(super) struct AppliedCheck {
    applied: Index,
    /// Time between two reads, since a read or its reply may be lost.
    interval: Duration,
    next_read: Duration,
}

impl AppliedCheck {
    pub(super) fn new(settings: &Settings) -> AppliedCheck {
        let (applied, interval) = (settings.applied.unwrap_or_default(), settings.heartbeat_interval());
        AppliedCheck { applied, interval, next_read: Duration::ZERO }
    }

    /// Returns the service's applied index if the node, which has reached `last_applied`, is still below it.
    pub(super) fn unverified(&self, last_applied: Index) -> Option<Index> {
        (last_applied < self.applied).then_some(self.applied)
    }

    /// Returns whether to request a read now and, if so, schedules the next one.
    pub(super) fn is_read_due(&mut self, now: Duration) -> bool {
        let is_due = now >= self.next_read;
        if is_due {
            self.next_read = now + self.interval;
        }
        is_due
    }
}
