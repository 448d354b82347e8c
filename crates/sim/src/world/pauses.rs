//! Pausing and resuming servers, and deferring the events of a paused server.

use super::World;
use super::actions::DigestTag;
use crate::action::ActionError;
use crate::client::ClientMessageBody;
use crate::network::LossReason;
use crate::queue::Event;
use crate::server::Running;
use raftglass_raft::ServerId;

impl World {
    pub(super) fn pause(&mut self, id: ServerId) -> Result<(), ActionError> {
        let running = self.require_running(id)?;
        if running.paused.is_some() {
            return Err(ActionError::NothingToDo { server: id });
        }
        running.paused = Some(Vec::new());
        self.digest_server_action(id, DigestTag::Paused);
        Ok(())
    }

    /// Resumes a paused server, and schedules its deferred events for the current time.
    pub(super) fn resume(&mut self, id: ServerId) -> Result<(), ActionError> {
        let deferred =
            self.require_running(id)?.paused.take().ok_or(ActionError::NothingToDo { server: id })?;
        self.digest_server_action(id, DigestTag::Resumed);
        let mut writes = 0;
        for event in deferred {
            match event {
                Event::Message(message) => {
                    let Some(flight) = self.network.get_mut(message) else { continue };
                    flight.arrives = self.now;
                    flight.key = self.queue.schedule(self.now, event);
                }
                Event::ClientMessage(message) => {
                    let Some(message) = self.clients.message_mut(message) else { continue };
                    message.arrives = self.now;
                    message.key = self.queue.schedule(self.now, event);
                }
                // Clients are never paused.
                Event::Client(_) => {}
                Event::Fire(_, timer) => {
                    let Some(server) = self.servers.get_mut(id.position()) else { continue };
                    let frozen = server.frozen.is_some();
                    let Some(armed) =
                        server.running_mut().and_then(|running| running.timer_mut(timer).as_mut())
                    else {
                        continue;
                    };
                    if !frozen {
                        armed.key = self.queue.schedule(self.now, event);
                    }
                }
                Event::Written(_) => {
                    let Some(server) = self.servers.get_mut(id.position()) else { continue };
                    let Some(pending) = server.disk.pending_mut(writes) else { continue };
                    pending.key = self.queue.schedule(self.now, event);
                    writes += 1;
                }
            }
        }
        Ok(())
    }

    /// Defers `event` if its target server is paused. Returns whether it was deferred.
    pub(super) fn defer_if_paused(&mut self, event: Event) -> bool {
        let server = match event {
            Event::Fire(server, _) | Event::Written(server) => server,
            Event::Message(message) => match self.network.get(message) {
                Some(flight) if flight.doomed.is_none() => flight.message.to,
                _ => return false,
            },
            Event::ClientMessage(message) => match self.clients.message_mut(message) {
                Some(ask) if !ask.lost && matches!(ask.says, ClientMessageBody::Ask { .. }) => ask.server,
                _ => return false,
            },
            Event::Client(_) => return false,
        };
        let running = self.server_mut(server).and_then(|server| server.running_mut());
        let Some(deferred) = running.and_then(|running| running.paused.as_mut()) else { return false };
        deferred.push(event);
        true
    }

    /// Drops the messages that were deferred for a paused server that has stopped.
    pub(super) fn drop_deferred_messages(&mut self, running: &mut Running) {
        for event in running.paused.take().unwrap_or_default() {
            if let Event::Message(message) | Event::ClientMessage(message) = event {
                let _ = self.remove_message(message, LossReason::ReceiverStopped)
                    || self.drop_client_message(message);
            }
        }
    }
}
