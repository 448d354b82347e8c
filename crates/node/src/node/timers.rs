//! The time of a node, and its timers.

use super::{Clock, Disk, Effects as _, Node, Service, Transport};
use raftglass_raft::Timer;
use std::mem;
use std::time::Duration;

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    pub(super) fn now(&mut self) -> Duration {
        self.elapsed.at(self.host.now())
    }

    /// Another server's election timer has run out. If this one has not heard from its leader either, for as long as any election
    /// timer runs, it need not wait for its own timer to say so.
    pub(super) fn doubt_leader(&mut self) {
        // Those that were started by messages of this turn.
        self.set_timers();
        let silence = self.now().saturating_sub(self.election_timer_started);
        if silence >= self.host.shortest_election_timeout() {
            self.raft.forget_leader();
        }
    }

    pub(super) fn set_timers(&mut self) {
        for change in mem::take(&mut self.output.timers) {
            self.change_timer(change);
        }
    }

    /// A timer that fires now; it runs no more then.
    pub(super) fn due(&mut self) -> Option<Timer> {
        let now = self.now();
        let (timer, _) = self.timers.iter().find(|(_, at)| **at <= now)?;
        let timer = *timer;
        self.timers.remove(&timer);
        Some(timer)
    }
}
