//! The disk of a server that runs behind a handle, with an implementation in memory.

use crate::runtime::{format_servers, lock};
use raftglass_raft::{Durable, ServerId, ServerSet, Write};
use std::fmt;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex};

/// Stable storage for one server's term, vote and log. `examples/own_io.rs` implements it.
pub trait Persister: Send + 'static {
    /// Returns the stored state, built with [`Durable::recovered`], or [`Durable::default`] at the server's first
    /// start. Called once, at the start of server `id` in a cluster of `members`.
    ///
    /// # Errors
    /// Must return an error if the state is damaged, or was saved for another `id` or other `members`. So store both at
    /// the first start. The server then does not start.
    ///
    /// Missing state is an error too, unless the operator has said that this is the first start. It looks the same
    /// as a wrong path or an unmounted disk, with which the server would forget what it has acknowledged.
    fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable>;

    /// Stores the term, the vote and the log atomically, and returns once they would survive a power failure.
    /// Only the entries from [`Write::changed_from`] on have changed. Your implementation runs in its own thread, so it
    /// may block.
    ///
    /// # Errors
    /// Any error stops the server.
    fn save(&mut self, write: &Write) -> io::Result<()>;

    /// Passes on [`Config::max_command_bytes`](super::Config::max_command_bytes) before [`load`](Persister::load).
    #[doc(hidden)]
    fn announce_max_command_bytes(&mut self, _bytes: usize) {}

    /// Returns whether [`save`](Persister::save) may block, and so needs a thread.
    #[doc(hidden)]
    fn may_block(&self) -> bool {
        true
    }

    /// Returns the directory in which a [divergence](crate::node::Divergence) is recorded.
    #[doc(hidden)]
    fn data_directory(&self) -> Option<&Path> {
        None
    }
}

/// Returns the text by which a disk records its owner, such as `S1 of S1 S2 S3`.
pub(super) fn owner_text(id: ServerId, members: ServerSet) -> String {
    format!("{id} of {}", format_servers(members))
}

pub(super) fn check_owner(recorded: &str, owner: &str) -> io::Result<()> {
    if recorded == owner {
        return Ok(());
    }
    Err(io::Error::other(format!(
        "the disk belongs to {recorded}, not to {owner}. Each server needs its own disk, and the members cannot change"
    )))
}

/// A disk in memory, for tests. Clones share their contents, so keep a clone to restart the server from it.
///
/// Its server writes to it without a disk thread. That speeds up only clusters in memory: every other [`Persister`]
/// has a thread, even if it wraps this one.
#[derive(Default)]
pub struct MemoryDisk {
    contents: Arc<Mutex<Contents>>,
    /// Whether a server has loaded this clone.
    is_loaded: bool,
}

#[derive(Default)]
struct Contents {
    durable: Durable,
    owner: Option<String>,
    is_in_use: bool,
}

impl MemoryDisk {
    /// Creates an empty disk.
    #[must_use]
    pub fn new() -> MemoryDisk {
        MemoryDisk::default()
    }
}

impl Persister for MemoryDisk {
    fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable> {
        let mut contents = lock(&self.contents);
        let owner = owner_text(id, members);
        check_owner(contents.owner.get_or_insert_with(|| owner.clone()), &owner)?;
        if contents.is_in_use {
            return Err(io::Error::other("the disk is in use. Wait until its server has stopped"));
        }
        contents.is_in_use = true;
        self.is_loaded = true;
        Ok(contents.durable.clone())
    }

    fn save(&mut self, write: &Write) -> io::Result<()> {
        lock(&self.contents).durable.complete(write);
        Ok(())
    }

    /// Waking a thread takes longer than a write to memory.
    fn may_block(&self) -> bool {
        false
    }
}

impl Clone for MemoryDisk {
    fn clone(&self) -> MemoryDisk {
        MemoryDisk { contents: self.contents.clone(), is_loaded: false }
    }
}

impl Drop for MemoryDisk {
    fn drop(&mut self) {
        if self.is_loaded {
            lock(&self.contents).is_in_use = false;
        }
    }
}

impl fmt::Debug for MemoryDisk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("MemoryDisk").field(&lock(&self.contents).durable.id()).finish()
    }
}
