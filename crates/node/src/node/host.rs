//! Traits for a node's environment: transport, disk, clock and service.

use super::packet::Packet;
use super::start_id;
#[cfg(not(target_arch = "wasm32"))]
use crate::store::LogFile;
use crate::store::StorageError;
use raftglass_raft::{Apply, Durable, Message, Timer, Write};
use std::time::Duration;

/// Sends packets to other servers. The [module's example](super#example) implements it.
pub trait Transport {
    /// Sends a packet. It may be lost, delayed or duplicated.
    fn send(&mut self, packet: Packet);

    /// Sends `reply` in response to `request`, which arrived at `received_at` on the host's [`Clock`]. The
    /// default calls [`send`](Transport::send). Override it to record a trace, for example for
    /// `raftglass check`.
    fn reply(&mut self, reply: Message, request: &Message, received_at: Duration) {
        let _ = (request, received_at);
        self.send(Packet::Raft(reply));
    }

    /// Returns the maximum size of a command in bytes, leaving about 100 bytes for the overhead of a
    /// [`Packet`]. Larger commands are [rejected](super::TooLarge). Default: no limit.
    ///
    /// A command is sent in one packet, which delays the heartbeats behind it. Set a limit that your network
    /// carries well within an election timeout: at 100 Mbit/s, a command of 15 MB deposes the leader.
    fn largest_command(&self) -> usize {
        usize::MAX
    }
}

/// Stable storage for a server's term, vote and log. The [module's example](super#example) implements it.
pub trait Disk {
    /// Makes a write durable, now or later, after all earlier writes.
    ///
    /// # Errors
    /// Returns an error if the disk fails. The server then stops, because continuing would be unsafe.
    fn write(&mut self, write: &Write) -> Result<Written, StorageError>;

    /// Like [`write`](Disk::write), but lets a disk that completes the write later keep it without a copy. Returns
    /// the write if it is already durable.
    #[doc(hidden)]
    fn write_by_value(&mut self, write: Write) -> Result<Option<Write>, StorageError> {
        match self.write(&write)? {
            Written::Now => Ok(Some(write)),
            Written::Later => Ok(None),
        }
    }

    /// Checks that `durable`, the state from which a server is starting, matches the contents of the disk.
    /// The default accepts any state.
    ///
    /// # Errors
    /// Returns an error if it does not match. The first call of [`Node::turn`](super::Node::turn) then fails
    /// with that error, and nothing is written.
    fn check_start(&self, durable: &Durable) -> Result<(), StorageError> {
        let _ = durable;
        Ok(())
    }
}

/// An in-memory disk.
impl Disk for Durable {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.complete(write);
        Ok(Written::Now)
    }
}

/// A disk whose writes block until they are flushed. The TCP server (`node::tcp`) runs them in a separate
/// thread instead.
#[cfg(not(target_arch = "wasm32"))]
impl Disk for LogFile {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        LogFile::write(self, write)?;
        Ok(Written::Now)
    }

    fn check_start(&self, durable: &Durable) -> Result<(), StorageError> {
        self.check_matches(durable)
    }
}

/// The completion status of a [`Disk::write`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Written {
    /// The write is already durable.
    Now,
    /// The write is in progress. The host calls [`Node::written`](super::Node::written) when it is durable.
    Later,
}

/// A source of time, timeouts and randomness. The [module's example](super#example) implements it.
pub trait Clock {
    /// Returns the time since an arbitrary fixed point, such as the start of the process. Safety does not
    /// depend on the clock: a jump, as of a wall clock, causes at most an election.
    fn now(&mut self) -> Duration;

    /// Returns a random number that, with high probability, differs on every start of this server. Reads at
    /// a follower depend on that.
    ///
    /// On `wasm32-unknown-unknown`, the default has no source of randomness. A follower then redirects reads
    /// to its leader, unless you override this or call [`Node::set_start_id`](super::Node::set_start_id).
    fn random(&mut self) -> u64 {
        start_id::default_random(self.now())
    }

    /// Returns the duration of a timer that starts now. Choose the election timeout at random on each call:
    /// "Raft uses randomized election timeouts to ensure that split votes are rare" (§5.2). The heartbeat
    /// interval must be well below it.
    fn timeout(&mut self, timer: Timer) -> Duration;

    /// Returns the minimum election timeout of any server.
    ///
    /// With [`Options::pre_vote`](raftglass_raft::Options::pre_vote), a follower that has had no contact with
    /// its leader for this long may grant pre-votes (Ongaro's thesis, §9.6), so a failed leader is replaced
    /// as soon as the first election timer expires. With the default, `Duration::MAX`, the timers of a
    /// majority must expire first.
    fn shortest_election_timeout(&mut self) -> Duration {
        Duration::MAX
    }
}

/// The replicated state machine, to which a node applies committed log entries.
pub trait Service {
    /// The result of a command, which is returned to its client.
    type Answer;

    /// Applies a committed entry. All servers apply the same entries in the same order, each once, beginning
    /// with the first entry after every start. This call blocks the event loop, so it should take less than
    /// the heartbeat interval.
    fn apply(&mut self, apply: &Apply) -> Self::Answer;

    /// Called instead of [`apply`](Service::apply) for each entry that a service with its own persistent
    /// state applied before this start. See [`Node::resume`](super::Node::resume).
    /// [`Sessions`](super::Sessions) and [`Replicated`](super::Replicated) use it to rebuild their session
    /// tables.
    fn recall(&mut self, apply: &Apply) {
        let _ = apply;
    }
}
