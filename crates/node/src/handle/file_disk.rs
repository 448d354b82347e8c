//! A handle's disk in a directory.

use super::Persister;
use super::disks::{check_owner, owner_text};
use crate::node::takeover;
use crate::runtime::atomic_file::write_atomically;
use crate::runtime::divergence_file;
use crate::store::member_format::{self, FILE_NAME as OWNER_FILE};
use crate::store::{LogFile, OpenError};
use raftglass_raft::{Durable, ServerId, ServerSet, Write};
use std::error::Error;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

const NO_DISK: &str = "it has no disk. Is the path right, and is it mounted? Use `FileDisk::create` only at a server's \
    first start: one that has lost its disk must stay stopped";

const HAS_DISK: &str = "it already has a disk. Use `FileDisk::open` to restart its server";

/// A disk in a directory: a [`LogFile`], with checksums and one flush per write. Each server needs its own
/// directory, which is locked while it runs.
///
/// The file is text, in which an unprintable byte takes four, so binary commands grow up to fourfold on disk. The
/// whole log also stays in memory, where commands keep their size. Until the server stops, up to 64 KiB of zeros follow
/// the text, which make flushes faster.
///
/// Use [`create`](FileDisk::create) at a server's first start, and [`open`](FileDisk::open) ever after. Let the
/// operator say which it is. Never fall back from `open` to `create`: after a wrong path or an unmounted disk, the
/// server would start empty, and the cluster could lose acknowledged commands.
///
/// ```
/// # mod raftglass { pub use raftglass_node::handle; }
/// use raftglass::handle::FileDisk;
///
/// let directory = "/var/lib/counter";
/// let is_first_start = std::env::args().any(|argument| argument == "--create");
/// let disk = if is_first_start { FileDisk::create(directory) } else { FileDisk::open(directory) };
/// ```
///
/// A TCP server can take the directory over if no command exceeds 255 KiB, but not the other way round. A
/// `FileDisk` refuses to take over a log whose commands it would skip or could not replicate, such as that of a
/// [`Node`](crate::node::Node) with a plain [`Service`](crate::node::Service).
#[derive(Debug)]
pub struct FileDisk {
    directory: PathBuf,
    mode: Mode,
    max_command_bytes: usize,
    file: Option<LogFile>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Mode {
    Create,
    Open,
}

impl FileDisk {
    /// Returns the disk for a server's first start, which creates `directory` if necessary. That start fails if
    /// the directory already has a disk.
    pub fn create(directory: impl AsRef<Path>) -> FileDisk {
        FileDisk::with_mode(directory.as_ref(), Mode::Create)
    }

    /// Returns the disk for a server's restart. That start fails, and creates nothing, if `directory` has no disk.
    pub fn open(directory: impl AsRef<Path>) -> FileDisk {
        FileDisk::with_mode(directory.as_ref(), Mode::Open)
    }

    fn with_mode(directory: &Path, mode: Mode) -> FileDisk {
        FileDisk { directory: directory.into(), mode, max_command_bytes: usize::MAX, file: None }
    }

    fn recover(&mut self, id: ServerId, owner: &str) -> Result<Durable, Box<dyn Error>> {
        let opened = match self.mode {
            Mode::Create => LogFile::create(&self.directory),
            Mode::Open => LogFile::open(&self.directory),
        };
        let mut file = match opened {
            Err(OpenError::Missing(_)) => return Err(NO_DISK.into()),
            Err(OpenError::Exists(_)) => return Err(HAS_DISK.into()),
            opened => opened?,
        };
        if let Some(reason) = divergence_file::read(&self.directory) {
            return Err(divergence_file::message(&self.directory, &reason).into());
        }
        let durable =
            file.recover().map_err(|corruption| format!("the log is missing or damaged ({corruption})"))?;
        let has_owner_file = self.check_owner_file(owner)?;
        if has_owner_file && file.is_new() {
            return Err("the log is missing, but this server has run before".into());
        }
        if let Some(other) = file.owner().filter(|other| *other != id) {
            return Err(format!("the log belongs to {other}").into());
        }
        // Early TCP servers wrote the same owner file, but a handle registers before its first command.
        if !has_owner_file || !takeover::has_registration(durable.log()) {
            takeover::check_sessions(durable.log(), |_, _| true)?;
            takeover::check_sizes(durable.log(), self.max_command_bytes)?;
        }

        file.set_owner(id);
        if !has_owner_file {
            write_atomically(&self.directory, OWNER_FILE, &format!("{owner}\n"))?;
        }
        self.file = Some(file);
        Ok(durable)
    }

    /// Checks that the owner file names `owner`. Returns `false` if there is no such file.
    fn check_owner_file(&self, owner: &str) -> io::Result<bool> {
        let recorded = match fs::read_to_string(self.directory.join(OWNER_FILE)) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(false),
            text => text?,
        };
        let mut lines = member_format::lines(&recorded);
        let first = lines.next().unwrap_or_default();
        // Further lines may oblige the server to stay out of elections, which only the TCP server does.
        if lines.next().is_some() {
            return Err(io::Error::other(
                "the directory belongs to a TCP server. Use `Server::spawn` to get its handle",
            ));
        }
        check_owner(first, owner)?;
        Ok(true)
    }
}

impl Persister for FileDisk {
    fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable> {
        self.recover(id, &owner_text(id, members))
            .map_err(|error| io::Error::other(format!("cannot use {}: {error}", self.directory.display())))
    }

    fn save(&mut self, write: &Write) -> io::Result<()> {
        let file = self.file.as_mut().ok_or_else(|| io::Error::other("the disk has not been loaded"))?;
        file.write(write).map_err(io::Error::other)
    }

    fn announce_max_command_bytes(&mut self, bytes: usize) {
        self.max_command_bytes = bytes;
    }

    fn data_directory(&self) -> Option<&Path> {
        Some(&self.directory)
    }
}
