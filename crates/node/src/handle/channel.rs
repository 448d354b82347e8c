//! Delivers committed commands through a channel, for a service that keeps its state elsewhere.

use super::StateMachine;
use raftglass_raft::Index;
use std::sync::mpsc::{Receiver, Sender, channel};

/// A committed command, from a [`commit_channel`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Committed {
    /// The command's index in the log, which is the same on all servers. Indexes increase, with gaps.
    pub index: Index,
    /// The bytes that were proposed.
    pub command: Vec<u8>,
}

/// The [`StateMachine`] of a [`commit_channel`]. It answers each command with its index.
#[derive(Debug)]
pub struct CommitSender {
    sender: Sender<Committed>,
    last_index: Index,
}

/// Creates a state machine that sends each committed command to the returned receiver, in order, like the
/// `applyCh` of MIT's lab. The channel is unbounded, and closes when the server stops.
///
/// Every start sends all commands again. A service that stores its state skips the indexes that it has applied.
///
/// ```
/// # mod raftglass { pub use raftglass_node::handle; }
/// use raftglass::handle::{Config, Handle, LocalNetwork, MemoryDisk, commit_channel};
///
/// let (sender, commits) = commit_channel();
/// let server = Handle::start(Config::new(1, [1]), LocalNetwork::new(), MemoryDisk::new(), sender)?;
/// let index = server.propose("set x 5").wait()?;
/// let committed = commits.recv()?;
/// assert_eq!((committed.index, committed.command), (index, b"set x 5".to_vec()));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[must_use]
pub fn commit_channel() -> (CommitSender, Receiver<Committed>) {
    let (sender, receiver) = channel();
    (CommitSender { sender, last_index: Index::ZERO }, receiver)
}

impl CommitSender {
    /// Returns the index of the last command sent, or 0. For a linearizable read of your own state, call
    /// `handle.read(CommitSender::last_index)`, and apply the commands up to that index first.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.last_index
    }
}

impl StateMachine for CommitSender {
    type Answer = Index;

    fn run(&mut self, command: &[u8]) -> Index {
        self.run_at(self.last_index.next(), command)
    }

    fn run_at(&mut self, index: Index, command: &[u8]) -> Index {
        // Without a receiver, the server still counts toward the majority.
        let _ = self.sender.send(Committed { index, command: command.into() });
        self.last_index = index;
        index
    }
}
