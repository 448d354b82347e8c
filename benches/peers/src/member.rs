//! The `Member` trait, which adapts a Raft library to the benchmark, and the in-memory network.

pub mod raft_io;
pub mod raft_rs;
pub mod raftglass;

use crate::checking_state_machine::{Commands, Service};
use crate::in_memory_disk::Disk;
use std::mem;

/// Maximum number of entries in one message, for all libraries.
pub const MAX_ENTRIES: usize = 1024;
/// Maximum number of command bytes in one message, for all libraries.
pub const MAX_BYTES: usize = 1 << 20;

/// The service and the network that a server can access during its turn.
pub struct Host<'a, M> {
    pub service: &'a mut Service,
    pub network: &'a mut Network<M>,
}

/// Messages in flight, in one queue per receiver.
pub struct Network<M> {
    queues: Vec<Vec<M>>,
    sent: u64,
}

impl<M> Network<M> {
    pub fn new(servers: usize) -> Network<M> {
        Network { queues: (0..servers).map(|_| Vec::new()).collect(), sent: 0 }
    }

    pub fn send(&mut self, to: usize, message: M) {
        self.sent += 1;
        self.queues[to].push(message);
    }

    /// Returns the number of messages sent so far.
    pub fn sent(&self) -> u64 {
        self.sent
    }

    /// Returns whether any message is in flight.
    pub fn has_messages(&self) -> bool {
        self.queues.iter().any(|messages| !messages.is_empty())
    }

    /// Returns whether any message is in flight to `server`.
    pub fn has_messages_for(&self, server: usize) -> bool {
        !self.queues[server].is_empty()
    }

    /// Takes the queued messages of `server` by swapping its queue with `empty`.
    pub fn swap(&mut self, server: usize, empty: &mut Vec<M>) {
        mem::swap(&mut self.queues[server], empty);
    }
}

/// A server implemented with one Raft library. Servers are numbered from 0, and server 0 becomes the leader.
pub trait Member {
    type Message;

    /// Creates a server with an empty disk.
    fn new(number: usize, servers: usize) -> Self;

    /// Triggers an election.
    fn campaign(&mut self, host: &mut Host<'_, Self::Message>);

    /// Returns whether this server is the leader.
    fn is_leader(&self) -> bool;

    /// Proposes the next `count` commands, using the library's fastest method.
    fn propose(&mut self, commands: &mut Commands, count: usize, host: &mut Host<'_, Self::Message>);

    /// Handles an incoming message.
    fn receive(&mut self, message: Self::Message, host: &mut Host<'_, Self::Message>);

    /// Completes a turn of proposals or messages: writes, syncs, sends and applies.
    fn flush(&mut self, host: &mut Host<'_, Self::Message>);

    /// Sends a heartbeat to all followers.
    fn heartbeat(&mut self, host: &mut Host<'_, Self::Message>);

    fn disk(&self) -> &Disk;
}
