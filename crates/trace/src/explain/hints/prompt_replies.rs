//! Finds the replies that a caller certainly had the chance to act on, for hints about a test's last seconds.

use crate::model::{EventKind, Test};
use std::collections::BTreeMap;

/// Round-trip time after which a correct caller may have given up on a reply, in microseconds.
const MAX_ROUND_TRIP: u64 = 100_000;

impl Test {
    /// Returns the time of the test's end, or else of its latest event, in microseconds.
    pub(crate) fn last_time(&self) -> u64 {
        self.end.or_else(|| self.events.iter().map(|event| event.time).max()).unwrap_or(0)
    }

    /// Returns the arrival time of each reply that promptly reached its caller during the test, by event index.
    /// Calls without a number are omitted, because their loss is not recorded.
    pub(crate) fn prompt_replies(&self) -> BTreeMap<usize, u64> {
        let delays = self.events.iter().map(|event| match event.what {
            EventKind::Late { after, .. } => after,
            _ => 0,
        });
        // A delay is recorded only on arrival, so the last replies may still be in flight.
        let known_until = self.last_time().saturating_sub(delays.max().unwrap_or(0));
        let mut replies = self.replies_heard();
        replies.retain(|event, arrival| {
            let call = self.events[*event].call().filter(|call| call.number.is_some());
            *arrival <= known_until
                && call.is_some_and(|call| arrival.saturating_sub(call.sent) <= MAX_ROUND_TRIP)
        });
        replies
    }
}
