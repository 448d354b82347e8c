//! Hands the leadership to a server that is ready to serve, before the leader stops.
//!
//! No message reports how far a follower has applied its log. Instead, a follower with a backlog ignores a
//! transfer, and the leader tries the next one.

use super::{Clock, Disk, Node, Service, Transport};
use raftglass_raft::{Role, ServerId, Timer};
use std::collections::VecDeque;
use std::time::Duration;

/// Number of heartbeat intervals that a follower gets to accept the leadership.
const HEARTBEATS_PER_OFFER: u32 = 2;

/// A handover in progress.
pub(super) struct Handover {
    /// The followers to try, with the next one first.
    successors: VecDeque<ServerId>,
    next_offer: Duration,
    deadline: Duration,
}

impl Handover {
    /// Returns the time at which the handover needs the next turn.
    pub(super) fn next_step(&self) -> Duration {
        self.next_offer.min(self.deadline)
    }
}

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    /// Offers the leadership to each of `successors` in turn, until one without a [backlog](Node::backlog) takes
    /// it or `timeout` has elapsed. Call this before a shutdown, and keep the node running while
    /// [`is_handing_over`](Node::is_handing_over) returns `true`.
    ///
    /// Does nothing if this server is not the leader, or is already handing over.
    pub fn hand_over(&mut self, successors: impl IntoIterator<Item = ServerId>, timeout: Duration) {
        let now = self.now();
        let (Role::Leader(leader), None) = (self.raft.role(), &self.handover) else { return };
        let is_follower = |server: &ServerId| *server != self.raft.id() && leader.progress(*server).is_some();
        let successors: VecDeque<ServerId> = successors.into_iter().filter(is_follower).collect();
        if !successors.is_empty() {
            self.handover =
                Some(Handover { successors, next_offer: now, deadline: now.saturating_add(timeout) });
            self.continue_handover();
        }
    }

    /// Returns whether [`hand_over`](Node::hand_over) still waits for another server to become the leader.
    pub fn is_handing_over(&self) -> bool {
        self.handover.is_some()
    }

    /// Makes the next offer if it is due, or ends the handover.
    pub(super) fn continue_handover(&mut self) {
        let Some(mut handover) = self.handover.take() else { return };
        let now = self.now();
        if now >= handover.deadline || self.other_leader().is_some() {
            self.cancel_transfer();
            return;
        }
        if now >= handover.next_offer {
            // This fails once a successor campaigns, because this server then steps down.
            let _ = self.transfer_leadership(handover.successors[0]);
            handover.successors.rotate_left(1);
            let wait = self.host.timeout(Timer::Heartbeat).saturating_mul(HEARTBEATS_PER_OFFER);
            handover.next_offer = now.saturating_add(wait);
        }
        self.handover = Some(handover);
    }
}
