//! Applies committed entries to the service in bounded batches.

use super::Node;
use super::effects::Effects as _;
use super::host::{Clock, Disk, Service, Transport};
use std::mem;
use std::time::Duration;

/// Maximum number of log entries applied in one iteration of the event loop.
const MAX_APPLIES_PER_TURN: usize = 1000;

/// Time budget for applying entries in one iteration of the event loop, well below any heartbeat interval.
/// Checked after each entry.
const APPLY_TIME_BUDGET: Duration = Duration::from_millis(10);

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    pub(super) fn has_more_to_apply(&self) -> bool {
        self.raft.last_applied() < self.raft.commit_index()
    }

    /// Applies committed entries to the service until a count or time limit is reached, so that a leader's
    /// heartbeats are not delayed.
    pub(super) fn apply_more(&mut self) {
        // The budget starts now, not at the start of the turn: a slow flush would use it up.
        let deadline = self.now().saturating_add(APPLY_TIME_BUDGET);
        for count in 1.. {
            let mut applies = mem::take(&mut self.output.applies);
            for apply in applies.drain(..) {
                self.apply(apply);
            }
            // Keep the allocation.
            self.output.applies = applies;
            let is_over_budget = count == MAX_APPLIES_PER_TURN || self.now() > deadline;
            if is_over_budget || !self.has_more_to_apply() {
                return;
            }
            self.raft.apply_more(&mut self.output);
        }
    }
}
