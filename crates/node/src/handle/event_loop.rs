//! Runs a node on a [`Network`] and a [`Persister`].

use super::driver::{Driver, Ticket};
use super::shared::{Shared, Shutdown};
use super::{Config, Handle, Inbox, Network, Persister, StateMachine, Status};
use crate::node::{Node, Outcome, Packet, Replicated, Service, Transport};
use crate::runtime::MAX_EVENTS_PER_TURN;
use crate::runtime::disk_thread::DiskThread;
use crate::runtime::host::Host;
use crate::runtime::panics::catch_panic;
use crate::runtime::time::now;
use crate::store::StorageError;
use raftglass_raft::{Apply, Durable, Options, ServerId, Write};
use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::Duration;

/// Capacity of the event queue. Packets beyond it are dropped.
const EVENT_QUEUE_CAPACITY: usize = 8192;

pub(super) enum Event {
    Packet(Packet),
    Written(Result<Durable, StorageError>),
    /// A handle has submitted a request.
    Wake,
}

/// Implements [`Handle::start`].
pub(super) fn start<M: StateMachine<Answer: Send> + Send + 'static>(
    config: &Config,
    mut network: impl Network,
    mut disk: impl Persister,
    machine: M,
) -> io::Result<Handle<M>> {
    let (id, members) = config.validate().map_err(io::Error::other)?;
    let durable = disk.load(id, members)?;
    let (sender, events) = sync_channel(EVENT_QUEUE_CAPACITY);
    let (inbox_sender, disk_sender) = (Arc::new(sender.clone()), sender.clone());
    network.connect(Inbox {
        id,
        members,
        recovered_term: durable.term(),
        events: Arc::downgrade(&inbox_sender),
    })?;

    let save = move |write: &Write| match catch_panic(|| disk.save(write)) {
        Ok(result) => Ok(result?),
        Err(panic) => Err(StorageError::Failed(panic.to_string())),
    };
    let disk =
        DiskThread::start(durable.clone(), save, move |result| _ = disk_sender.send(Event::Written(result)))?;
    // If the queue is full, the event loop is awake.
    let wake = move || _ = sender.try_send(Event::Wake);
    let shared =
        Shared::new(Status::recovered(id, &durable), config.max_command_bytes, config.request_timeout, wake);

    let (election_timeout, heartbeat) = (config.election_timeout.clone(), config.heartbeat);
    let host = Host { transport: NetworkTransport(network), disk, election_timeout, heartbeat };
    let service = PanicGuard { service: Replicated::new(machine), fatal_panic: None };
    let mut node = Node::start(id, members, Options::for_service(), durable, host, service);
    node.answer_within(config.request_timeout);
    let event_loop = EventLoop { events, _inbox_sender: inbox_sender, node, last_contact: BTreeMap::new() };
    Handle::spawn(shared, |driver| event_loop.run(driver))
}

struct EventLoop<N, M: StateMachine> {
    // These two are dropped first, so that the threads of the disk and the network can end.
    events: Receiver<Event>,
    _inbox_sender: Arc<SyncSender<Event>>,
    node: Node<Host<NetworkTransport<N>>, PanicGuard<M>, Ticket>,
    /// Time of the last packet from each peer.
    last_contact: BTreeMap<ServerId, Duration>,
}

impl<N: Network, M: StateMachine> EventLoop<N, M> {
    fn run(mut self, driver: &mut Driver<M>) -> Result<(), String> {
        let disk_error = |error| format!("stopped: cannot write to the disk: {error}");
        let mut is_stopping = false;
        loop {
            let replies = self.node.turn().map_err(disk_error)?;
            let unanswered = self.node.unanswered().into_iter().map(|ticket| (ticket, None));
            let PanicGuard { service, fatal_panic } = self.node.service();
            if let Some(panic) = fatal_panic {
                return Err(format!("stopped: {panic}"));
            }
            let replies = replies.into_iter().map(|(ticket, reply)| (ticket, Some(reply)));
            driver.complete(&self.node, service.machine(), replies.chain(unanswered));
            match driver.poll() {
                Some(Shutdown::Immediate) => return Ok(()),
                Some(Shutdown::Graceful) => {
                    is_stopping = true;
                    self.hand_over();
                }
                None => {}
            }
            if is_stopping && !self.node.is_handing_over() {
                return Ok(());
            }
            driver.submit(&mut self.node);
            self.receive_events(driver.max_sleep()).map_err(disk_error)?;
        }
    }

    /// Waits for an event or the next timer, and passes a batch of events to the node.
    fn receive_events(&mut self, max_sleep: Duration) -> Result<(), StorageError> {
        let sleep = self.node.sleep_duration().unwrap_or(max_sleep).min(max_sleep);
        let first = self.events.recv_timeout(sleep);
        let now = now();
        for event in first.into_iter().chain(self.events.try_iter()).take(MAX_EVENTS_PER_TURN) {
            match event {
                Event::Packet(packet) => {
                    self.last_contact.insert(packet.from(), now);
                    self.node.receive(packet);
                }
                Event::Written(durable) => self.node.written(durable?),
                Event::Wake => {}
            }
        }
        Ok(())
    }

    /// Offers the leadership to the peers that have been in contact recently.
    fn hand_over(&mut self) {
        let (shortest, longest) = self.node.host().election_timeout.clone().into_inner();
        let peers = self.last_contact.iter().filter(|(_, contact)| now() - **contact < shortest);
        self.node.hand_over(peers.map(|(peer, _)| *peer), longest);
    }
}

struct NetworkTransport<N>(N);

impl<N: Network> Transport for NetworkTransport<N> {
    fn send(&mut self, packet: Packet) {
        self.0.send(packet);
    }
}

/// Catches the state machine's panics.
struct PanicGuard<M: StateMachine> {
    service: Replicated<M>,
    /// The message of a panic after which the server must stop.
    fatal_panic: Option<String>,
}

impl<M: StateMachine> Service for PanicGuard<M> {
    type Answer = Result<Outcome<M::Answer>, String>;

    fn apply(&mut self, apply: &Apply) -> Self::Answer {
        if let Some(panic) = &self.fatal_panic {
            return Err(panic.clone());
        }
        catch_panic(|| self.service.apply(apply)).map_err(|panic| {
            let message = panic.at_entry(apply.index);
            self.fatal_panic = (!self.service.survives_panic(apply)).then(|| message.clone());
            message
        })
    }
}
