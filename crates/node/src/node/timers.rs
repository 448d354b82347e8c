//! A node's clock and timers.

use super::{Clock, Disk, Effects as _, Node, Service, Transport};
use raftglass_raft::Timer;
use std::mem;
use std::time::Duration;

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    pub(super) fn now(&mut self) -> Duration {
        self.elapsed.update(self.host.now())
    }

    /// Forgets the current leader if this server has had no contact with it for the minimum election timeout,
    /// without waiting for its own timer. Called when a PreVote request arrives, so that it can be granted.
    pub(super) fn check_leader_timeout(&mut self) {
        // Include the timer resets caused by messages received since the last turn.
        self.apply_timer_changes();
        let since_contact = self.now().saturating_sub(self.election_timer_started);
        if since_contact >= self.host.shortest_election_timeout() {
            self.raft.forget_leader();
        }
    }

    pub(super) fn apply_timer_changes(&mut self) {
        for change in mem::take(&mut self.output.timers) {
            self.change_timer(change);
        }
    }

    /// Removes and returns an expired timer, if there is one.
    pub(super) fn pop_expired_timer(&mut self) -> Option<Timer> {
        let now = self.now();
        let (timer, _) = self.timers.iter().find(|(_, deadline)| **deadline <= now)?;
        let timer = *timer;
        self.timers.remove(&timer);
        Some(timer)
    }
}
