//! The disk of a server that runs behind a handle, with implementations in memory and in files.

use crate::runtime::atomic_file::write_atomically;
use crate::runtime::{format_servers, lock};
use crate::store::LogFile;
use raftglass_raft::{Durable, Index, Log, ServerId, ServerSet, Term, Write};
use std::error::Error;
use std::fmt;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

/// Stable storage for one server's term, vote and log. `examples/own_io.rs` implements it.
pub trait Persister: Send + 'static {
    /// Returns the stored state, built with [`Durable::recovered`], or [`Durable::default`] if nothing has ever
    /// been saved. Called once, at the start of server `id` in a cluster of `members`.
    ///
    /// # Errors
    /// Must return an error if the state is damaged, and should if it was saved for another server or other
    /// members. The server then does not start.
    fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable>;

    /// Stores the term, the vote and the log atomically, and returns once they would survive a power failure.
    /// Only the entries from [`Write::changed_from`] on have changed. This runs in its own thread, so it may block.
    ///
    /// # Errors
    /// Any error stops the server.
    fn save(&mut self, write: &Write) -> io::Result<()>;
}

/// Returns the text by which a disk records its owner, such as `S1 of S1 S2 S3`.
fn owner_text(id: ServerId, members: ServerSet) -> String {
    format!("{id} of {}", format_servers(members))
}

fn check_owner(recorded: &str, owner: &str) -> io::Result<()> {
    if recorded == owner {
        return Ok(());
    }
    Err(io::Error::other(format!(
        "the disk belongs to {recorded}, not to {owner}. Each server needs its own disk, and the members cannot change"
    )))
}

/// A disk in memory, for tests. Clones share their contents, so keep a clone to restart the server from it.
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
        let (mut contents, owner) = (lock(&self.contents), owner_text(id, members));
        check_owner(contents.owner.get_or_insert_with(|| owner.clone()), &owner)?;
        if contents.is_in_use {
            return Err(io::Error::other("the disk is in use. Wait until its server has stopped"));
        }
        (contents.is_in_use, self.is_loaded) = (true, true);
        Ok(contents.durable.clone())
    }

    fn save(&mut self, write: &Write) -> io::Result<()> {
        lock(&self.contents).durable.complete(write);
        Ok(())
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

/// Name of the file in which a [`FileDisk`] records its server and the members. The TCP server has the same file,
/// with further lines.
const OWNER_FILE: &str = "member";

/// A disk in a directory: a [`LogFile`], with checksums and one flush per write. The directory is created if
/// necessary, and is locked while the server runs. A TCP server can take it over, but not the other way round.
#[derive(Debug)]
pub struct FileDisk {
    directory: PathBuf,
    file: Option<LogFile>,
}

impl FileDisk {
    /// Creates a disk that opens `directory` when its server starts. Each server needs its own.
    pub fn new(directory: impl AsRef<Path>) -> FileDisk {
        FileDisk { directory: directory.as_ref().into(), file: None }
    }

    fn open(&mut self, id: ServerId, owner: &str) -> Result<Durable, Box<dyn Error>> {
        let mut file = LogFile::open(&self.directory)?;
        let durable =
            file.recover().map_err(|corruption| format!("the log is missing or damaged ({corruption})"))?;
        let recorded = match fs::read_to_string(self.directory.join(OWNER_FILE)) {
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            text => Some(text?),
        };
        if let Some(recorded) = &recorded {
            // Further lines may oblige the server to stay out of elections, which only the TCP server does.
            if recorded.trim().contains('\n') {
                return Err(
                    "the directory belongs to a TCP server. Use `Server::spawn` to get its handle".into()
                );
            }
            check_owner(recorded.trim_start_matches('\u{feff}').trim(), owner)?;
            if file.is_new() {
                return Err("the log is missing, but this server has run before".into());
            }
        }
        if let Some(other) = file.owner().filter(|other| *other != id) {
            return Err(format!("the log belongs to {other}").into());
        }
        file.set_owner(id);
        if file.is_new() {
            file.write(&Write { term: Term::ZERO, vote: None, log: Log::default(), changed_from: Index(1) })?;
        }
        if recorded.is_none() {
            write_atomically(&self.directory, OWNER_FILE, &format!("{owner}\n"))?;
        }
        self.file = Some(file);
        Ok(durable)
    }
}

impl Persister for FileDisk {
    fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable> {
        self.open(id, &owner_text(id, members))
            .map_err(|error| io::Error::other(format!("cannot use {}: {error}", self.directory.display())))
    }

    fn save(&mut self, write: &Write) -> io::Result<()> {
        let file = self.file.as_mut().ok_or_else(|| io::Error::other("the disk has not been loaded"))?;
        file.write(write).map_err(io::Error::other)
    }
}
