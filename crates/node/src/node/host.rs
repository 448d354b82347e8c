//! What a node needs of its host.

use super::packet::Packet;
#[cfg(not(target_arch = "wasm32"))]
use crate::store::LogFile;
use crate::store::StorageError;
use raftglass_raft::{Apply, Durable, Message, Timer, Write};
use std::hash::{BuildHasher as _, RandomState};
use std::time::Duration;

/// The way to the other servers.
pub trait Transport {
    /// Sends a packet, which may get lost, or come late or twice.
    fn send(&mut self, packet: Packet);

    /// Sends a reply. A host that writes down what its servers answer, such as for `raftglass check`, has the request here,
    /// and when it came by the host's [`Clock`].
    fn reply(&mut self, reply: Message, request: &Message, came: Duration) {
        let _ = (request, came);
        self.send(Packet::Raft(reply));
    }

    /// The most bytes that a command may have to fit into a [`Packet`] with all that stands around it, some 100 bytes. A larger one
    /// is [not taken](super::TooLarge).
    fn largest_command(&self) -> usize {
        usize::MAX
    }
}

/// Where term, vote and log survive a crash.
pub trait Disk {
    /// Makes a write durable, after all before it.
    ///
    /// # Errors
    /// A disk that fails ends the server: nothing else is safe.
    fn write(&mut self, write: &Write) -> Result<Written, StorageError>;

    /// Whether a server may start from this: it has to be what the disk holds.
    ///
    /// # Errors
    /// Why not. The first turn of the server fails with it, and nothing is written.
    fn check_start(&self, durable: &Durable) -> Result<(), StorageError> {
        let _ = durable;
        Ok(())
    }
}

/// A disk in memory.
impl Disk for Durable {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.complete(write);
        Ok(Written::Now)
    }
}

/// Writes take as long as the disk does: see `examples/kv_server` for one in a thread of its own.
#[cfg(not(target_arch = "wasm32"))]
impl Disk for LogFile {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        LogFile::write(self, write)?;
        Ok(Written::Now)
    }

    fn check_start(&self, durable: &Durable) -> Result<(), StorageError> {
        self.check_held(durable)
    }
}

/// Whether a write is durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Written {
    /// It is.
    Now,
    /// It will be, and [`Node::written`](super::Node::written) is told.
    Later,
}

/// The time, and chance.
pub trait Clock {
    /// How long it is since some moment, such as the start of the process. A clock that jumps, as the time of day may, costs an
    /// election at most: nothing that is acknowledged depends on it.
    fn now(&mut self) -> Duration;

    /// A number that no other start of this server has drawn, for all that anybody can tell.
    fn random(&mut self) -> u64 {
        RandomState::new().hash_one(self.now())
    }

    /// How long a timer runs that starts now. The election timeout is drawn at random each time: "Raft uses randomized
    /// election timeouts to ensure that split votes are rare" (§5.2). The heartbeat's is well below it.
    fn timeout(&mut self, timer: Timer) -> Duration;

    /// The shortest election timeout that any server may draw. With [`Options::pre_vote`](raftglass_raft::Options::pre_vote) a follower
    /// whose leader has been silent for so long lets another server stand for election (Ongaro's thesis, §9.6), so a dead leader is
    /// replaced as soon as the first timer has run out. Without this method as many have to run out as a majority needs.
    fn shortest_election_timeout(&mut self) -> Duration {
        Duration::MAX
    }
}

/// What is replicated: the state machine of the paper.
pub trait Service {
    /// What a client is told of its command.
    type Answer;

    /// Does a committed command. All servers are given the same ones in the same order, each once, from the first one on
    /// after each start. A server is silent while this runs: it should take less than the time between two heartbeats.
    fn apply(&mut self, apply: &Apply) -> Self::Answer;

    /// Is given a command that it has done before this start, since it keeps its state itself: see
    /// [`Node::resume`](super::Node::resume). [`Sessions`](super::Sessions) and [`Replicated`](super::Replicated) know their clients
    /// again by that.
    fn recall(&mut self, apply: &Apply) {
        let _ = apply;
    }
}
