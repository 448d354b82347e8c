//! The network of a server that runs behind a handle, with an implementation for one process.

use super::server::Event;
use crate::node::Packet;
use crate::runtime::format_servers;
use raftglass_raft::{ServerId, ServerSet, Term};
use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::SyncSender;
use std::sync::{Arc, PoisonError, RwLock, Weak};

/// Carries packets between the servers of one cluster. It may lose, delay, duplicate and reorder them, but must
/// not change them or deliver another cluster's. `examples/own_io.rs` implements it.
///
/// Unlike [`LocalNetwork`] and the TCP server, a handle on your network cannot tell whether its peers list the same
/// members, run twice, or have restarted with an empty disk. Each of these can lose acknowledged commands.
///
/// The network is dropped when its server stops.
pub trait Network: Send + 'static {
    /// Starts passing the packets that arrive for this server to `inbox`, usually from another thread or task.
    /// Called once, at the start.
    ///
    /// # Errors
    /// Any error keeps the server from starting.
    fn connect(&mut self, inbox: Inbox) -> io::Result<()>;

    /// Sends a packet to the server [`packet.to()`](Packet::to). This must not block: drop the packet instead.
    ///
    /// [`Packet::encode_into`] and [`Packet::decode`] convert it to and from bytes. The network must carry 65,507
    /// bytes, as UDP does, even if all commands are small. A packet is larger only if it has a single command of over
    /// 65,000 bytes, which [`max_command_bytes`](super::Config::max_command_bytes) can rule out.
    fn send(&mut self, packet: Packet);
}

/// The queue through which a [`Network`] passes packets to one server.
#[derive(Clone, Debug)]
pub struct Inbox {
    pub(super) id: ServerId,
    pub(super) members: ServerSet,
    /// The term on the server's disk at its start.
    pub(super) recovered_term: Term,
    pub(super) events: Weak<SyncSender<Event>>,
}

impl Inbox {
    /// Returns the server's ID.
    #[must_use]
    pub fn id(&self) -> ServerId {
        self.id
    }

    /// Passes a packet to the server without blocking. Drops it if the server is overloaded or has stopped.
    pub fn deliver(&self, packet: Packet) {
        if let Some(events) = self.events.upgrade() {
            let _ = events.try_send(Event::Packet(packet));
        }
    }

    /// Returns whether the server has stopped.
    #[must_use]
    pub fn is_closed(&self) -> bool {
        self.events.strong_count() == 0
    }
}

/// A network between the servers of one cluster in one process. Give each server a clone.
///
/// It refuses a server that is already running, lists other members than its peers, or restarts without its disk.
#[derive(Clone, Debug, Default)]
pub struct LocalNetwork(Arc<RwLock<BTreeMap<ServerId, Endpoint>>>);

#[derive(Debug)]
struct Endpoint {
    inbox: Inbox,
    /// The latest term that the server is known to have stored. A message leaves only once its term is stored.
    term: AtomicU64,
}

impl LocalNetwork {
    /// Creates a network without servers.
    #[must_use]
    pub fn new() -> LocalNetwork {
        LocalNetwork::default()
    }
}

impl Network for LocalNetwork {
    fn connect(&mut self, inbox: Inbox) -> io::Result<()> {
        let mut endpoints = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if let Some((peer, endpoint)) =
            endpoints.iter().find(|(_, endpoint)| endpoint.inbox.members != inbox.members)
        {
            let members = format_servers(endpoint.inbox.members);
            return Err(io::Error::other(format!(
                "{peer} has the members {members}. All servers must list the same"
            )));
        }
        match endpoints.get(&inbox.id) {
            Some(earlier) if !earlier.inbox.is_closed() => Err(io::Error::other("it is already running")),
            Some(earlier) if earlier.term.load(Ordering::Relaxed) > inbox.recovered_term.0 => {
                Err(io::Error::other(
                    "its disk lacks the state of its last run. Restart a server with the same disk, not with a new one",
                ))
            }
            _ => {
                endpoints.insert(inbox.id, Endpoint { term: AtomicU64::new(inbox.recovered_term.0), inbox });
                Ok(())
            }
        }
    }

    fn send(&mut self, packet: Packet) {
        // A delivery wakes a thread that may reply at once, so senders must not exclude each other.
        let endpoints = self.0.read().unwrap_or_else(PoisonError::into_inner);
        if let Packet::Raft(message) = &packet
            && let Some(sender) = endpoints.get(&message.from)
        {
            sender.term.fetch_max(message.term.0, Ordering::Relaxed);
        }
        if let Some(receiver) = endpoints.get(&packet.to()) {
            receiver.inbox.deliver(packet);
        }
    }
}
