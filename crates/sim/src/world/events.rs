//! Processing of simulation events: message deliveries, timers and write completions.

use super::World;
use crate::denied_vote_notification::{refuses_vote, vote_refused};
use crate::disk::WriteError;
use crate::message_summary::MessageId;
use crate::network::{InFlight, LossReason};
use crate::notification::NotificationKind;
use crate::queue::Event;
use crate::server::StopReason;
use raftglass_raft::{ServerId, Timer};
use std::mem;

/// Bytes that identify each kind of event in the incremental hash of the run.
#[derive(Clone, Copy)]
#[repr(u8)]
enum DigestTag {
    Delivered = 1,
    Lost,
    Fired,
    Written,
    DiskFull,
    Deferred,
    DiskFailed,
}

impl World {
    pub(super) fn process(&mut self, event: Event) {
        if self.defer_if_paused(event) {
            self.digest_state.input().tag(DigestTag::Deferred as u8);
            return;
        }
        match event {
            Event::Message(id) => self.on_message_due(id),
            Event::Fire(server, timer) => self.fire(server, timer),
            Event::Written(server) => self.complete_write(server),
            Event::Client(client) => self.on_client_timer(client),
            Event::ClientMessage(id) => self.on_client_message(id),
        }
    }

    fn on_message_due(&mut self, id: MessageId) {
        // Removing a message also cancels its event, so the message exists.
        let Some(flight) = self.network.take(id) else { return };
        match flight.doomed {
            Some(loss) => self.report_loss(&flight, loss.why),
            None => self.deliver(flight),
        }
    }

    fn deliver(&mut self, flight: InFlight) {
        let to = flight.message.to;
        if self.server(to).is_none_or(|server| server.running().is_none()) {
            return self.report_loss(&flight, LossReason::ReceiverStopped);
        }
        self.digest_state.input().tag(DigestTag::Delivered as u8).number(flight.id.0);
        self.notifications.add(NotificationKind::Delivered(flight.trip()));
        if let Some(invariants) = &mut self.invariants {
            invariants.on_receive(&flight.message);
        }
        let refused = refuses_vote(&flight.message.body);
        self.step_server(to, |raft, output| raft.receive(flight.message, output));
        if refused {
            self.report_vote_refusal(to);
        }
    }

    /// Replaces the latest notification with `NotificationKind::VoteRefused`, if it is the candidate's
    /// decision to ignore a denied vote.
    fn report_vote_refusal(&mut self, candidate: ServerId) {
        let refusal = self.notifications.recent().back().and_then(|last| match &last.what {
            NotificationKind::Decided { decision, .. } => {
                vote_refused(self.server(candidate)?.raft()?, decision)
            }
            _ => None,
        });
        if let Some(kind) = refusal {
            self.notifications.replace_last(kind);
        }
    }

    /// Records the loss of a message that was already removed from the network.
    pub(super) fn report_loss(&mut self, flight: &InFlight, why: LossReason) {
        self.digest_state.input().tag(DigestTag::Lost as u8).number(flight.id.0);
        self.notifications.add(NotificationKind::Lost { trip: flight.trip(), why });
    }

    pub(super) fn fire(&mut self, server: ServerId, timer: Timer) {
        let Some(running) = self.server_mut(server).and_then(|server| server.running_mut()) else { return };
        let armed = running.timer_mut(timer).take();
        if let Some(armed) = armed {
            // The timer is still scheduled if an action fired it.
            self.queue.cancel(armed.key);
        }
        self.digest_state.input().tag(DigestTag::Fired as u8).server(server).tag(timer as u8);
        self.notifications.add(NotificationKind::Fired { server, timer });
        self.step_server(server, |raft, output| raft.timeout(timer, output));
    }

    /// Completes a server's write in progress, or stops the server if the write fails.
    pub(super) fn complete_write(&mut self, id: ServerId) {
        let Some(server) = self.server_mut(id) else { return };
        let changed_from = server.disk.pending().next().map(|pending| pending.write.changed_from);
        match server.disk.finish_write() {
            None => {}
            Some(Ok(name)) => {
                if let Some(invariants) = &mut self.invariants {
                    invariants.on_disk_change(id, changed_from.unwrap_or_default());
                }
                self.digest_state.input().tag(DigestTag::Written as u8).server(id).durable_id(name);
                self.notifications.add(NotificationKind::Durable { server: id, name });
                self.after_write(id);
            }
            Some(Err(WriteError::Failed)) => {
                self.digest_state.input().tag(DigestTag::DiskFailed as u8).server(id);
                self.notifications.add(NotificationKind::DiskFailed { server: id });
                self.stop(id, StopReason::DiskFailed);
            }
            Some(Err(WriteError::Full)) => {
                self.digest_state.input().tag(DigestTag::DiskFull as u8).server(id);
                self.notifications.add(NotificationKind::DiskFull { server: id });
                self.stop(id, StopReason::DiskFull);
            }
        }
    }

    /// Notifies the Raft instance of a durable write, then sends the messages that were waiting for it.
    fn after_write(&mut self, id: ServerId) {
        let Some(server) = self.server(id) else { return };
        let durable = server.disk.durable().clone();
        self.step_server(id, |raft, output| raft.written(&durable, output));
        let Some(running) = self.server_mut(id).and_then(|server| server.running_mut()) else { return };
        let waiting = mem::take(&mut running.waiting);
        self.send_all(id, waiting);
    }
}
