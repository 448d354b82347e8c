//! One iteration of a server's event loop. It has no threads, so tests can run it on virtual time.

use super::driver::{Driver, Ticket};
use super::shared::Shutdown;
use super::{Config, StateMachine};
use crate::node::{Clock, Disk, Node, Outcome, Packet, Replicated, Service, Transport};
use crate::runtime::panics::catch_panic;
use crate::store::StorageError;
use raftglass_raft::{Apply, Durable, Options, ServerId, ServerSet};
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::time::Duration;

/// The size of the commands in one message. With 2 KiB for its framing, the message fits a UDP datagram.
const MAX_BATCH_BYTES: u32 = 65_507 - 2048;

/// An input to a server, other than a timer.
pub(super) enum Event {
    Packet(Packet),
    Written(Result<Durable, StorageError>),
    /// A handle has submitted a request.
    Wake,
}

/// A node on the host `H`, which replicates the state machine `M` for its handles.
pub(super) struct Server<H, M: StateMachine> {
    pub(super) node: Node<H, PanicGuard<M>, Ticket>,
    shortest_election_timeout: Duration,
    /// Time of the last packet from each peer.
    last_contact: BTreeMap<ServerId, Duration>,
    /// Whether the server stops once it has handed over its leadership and answered its handles.
    is_stopping: bool,
}

impl<H: Transport + Disk + Clock, M: StateMachine> Server<H, M> {
    pub(super) fn start(
        config: &Config,
        id: ServerId,
        members: ServerSet,
        durable: Durable,
        host: H,
        machine: M,
    ) -> Server<H, M> {
        let service = PanicGuard { service: Replicated::new(machine), fatal_panic: None };
        let options = Options { max_bytes_per_message: MAX_BATCH_BYTES, ..Options::for_service() };
        let mut node = Node::start(id, members, options, durable, host, service);
        node.answer_within(config.request_timeout);
        node.await_committed_commands();
        Server {
            node,
            shortest_election_timeout: *config.election_timeout.start(),
            last_contact: BTreeMap::new(),
            is_stopping: false,
        }
    }

    /// Passes events that arrived together to the node. Fails if one is a disk error.
    pub(super) fn receive(&mut self, events: impl IntoIterator<Item = Event>) -> Result<(), String> {
        let now = self.node.host().now();
        for event in events {
            match event {
                Event::Packet(packet) => {
                    self.last_contact.insert(packet.from(), now);
                    self.node.receive(packet);
                }
                Event::Written(durable) => self.node.written(durable.map_err(disk_error)?),
                Event::Wake => {}
            }
        }
        Ok(())
    }

    /// Runs the node, completes the requests that it has answered, and passes new ones to it. Breaks once the
    /// server has stopped on request.
    pub(super) fn turn(&mut self, driver: &mut Driver<M>) -> Result<ControlFlow<()>, String> {
        // The followers then store the next commands while this server applies the previous ones.
        driver.submit(&mut self.node);
        let start = self.node.host().now();
        let replies = self.node.turn().map_err(disk_error)?;
        let turn_time = self.node.host().now() - start;
        let unanswered = self.node.unanswered().into_iter().map(|ticket| (ticket, None));
        let PanicGuard { service, fatal_panic } = self.node.service();
        if let Some(panic) = fatal_panic {
            return Err(format!("stopped: {panic}"));
        }
        let replies = replies.into_iter().map(|(ticket, reply)| (ticket, Some(reply)));
        driver.complete(&self.node, service.machine(), replies.chain(unanswered), turn_time);
        match driver.poll() {
            Some(Shutdown::Immediate) => return Ok(ControlFlow::Break(())),
            Some(Shutdown::Graceful) if !self.is_stopping => {
                if let Some(timeout) = driver.advance_stop(self.node.raft().is_leader()) {
                    self.is_stopping = true;
                    self.hand_over(timeout);
                }
            }
            _ => {}
        }
        if self.is_stopping && !self.node.is_handing_over() && !driver.delays_stop() {
            return Ok(ControlFlow::Break(()));
        }
        driver.submit(&mut self.node);
        Ok(ControlFlow::Continue(()))
    }

    /// Returns how long the server may wait for an event before its next turn.
    pub(super) fn sleep_duration(&mut self, driver: &Driver<M>) -> Duration {
        let max_sleep = driver.max_sleep();
        self.node.sleep_duration().unwrap_or(max_sleep).min(max_sleep)
    }

    /// Offers the leadership to the peers that have been in contact recently.
    fn hand_over(&mut self, timeout: Duration) {
        let now = self.node.host().now();
        let peers =
            self.last_contact.iter().filter(|(_, contact)| now - **contact < self.shortest_election_timeout);
        self.node.hand_over(peers.map(|(peer, _)| *peer), timeout);
    }
}

fn disk_error(error: StorageError) -> String {
    format!("stopped: cannot write to the disk: {error}")
}

/// Catches a panic of the state machine, and then applies no further entry.
pub(super) struct PanicGuard<M: StateMachine> {
    pub(super) service: Replicated<M>,
    /// The message of a panic after which the server must stop.
    fatal_panic: Option<String>,
}

impl<M: StateMachine> Service for PanicGuard<M> {
    type Answer = Result<Outcome<M::Answer>, String>;

    fn apply(&mut self, apply: &Apply) -> Self::Answer {
        if let Some(panic) = &self.fatal_panic {
            return Err(panic.clone());
        }
        catch_panic(|| self.service.apply(apply))
            .map_err(|panic| self.fatal_panic.insert(panic.stop_reason(apply.index)).clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::{Body, Entry, EntryId, Index, Log, Message, Payload, Term};

    #[test]
    fn framing_of_a_full_batch_fits_with_the_largest_numbers() {
        let count = usize::from(Options::for_service().max_entries_per_message);
        let term = Term(u64::MAX);
        let index = Index(u64::MAX);
        let command = vec![b'x'; (MAX_BATCH_BYTES as usize).div_ceil(count)];
        let mut log = Log::default();
        for _ in 0..count {
            log.append(Entry { term, payload: Payload::Command(command.as_slice().into()) });
        }
        let entries = log.batch(Index(1), count, usize::MAX);
        let body = Body::AppendEntries { prev_log: EntryId { index, term }, entries, leader_commit: index };
        let id = ServerId::new(63).unwrap();
        let mut bytes = Vec::new();
        Packet::Raft(Message { from: id, to: id, term, body }).encode_into(&mut bytes);
        assert!(bytes.len() <= 65_507, "{} bytes", bytes.len());
    }
}
