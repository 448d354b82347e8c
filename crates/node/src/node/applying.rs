//! Gives the service what is committed, a little at a time.

use super::Node;
use super::effects::Effects as _;
use super::host::{Clock, Disk, Service, Transport};
use std::mem;
use std::time::Duration;

/// The most entries that are applied in one turn.
const MOST_APPLIES: usize = 1000;

/// How long a turn may go on applying: well below any heartbeat. The time is looked at after each entry.
const APPLYING: Duration = Duration::from_millis(10);

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    pub(super) fn has_more_to_apply(&self) -> bool {
        self.raft.last_applied() < self.raft.commit_index()
    }

    /// Applies what is committed, but not for long: a leader has to be heard.
    pub(super) fn apply_more(&mut self) {
        // Not since the turn began: a slow flush would leave no time.
        let until = self.now().saturating_add(APPLYING);
        for count in 1.. {
            for apply in mem::take(&mut self.output.applies) {
                self.apply(apply);
            }
            let is_late = count == MOST_APPLIES || self.now() > until;
            if is_late || !self.has_more_to_apply() {
                return;
            }
            self.raft.apply_more(&mut self.output);
        }
    }
}
