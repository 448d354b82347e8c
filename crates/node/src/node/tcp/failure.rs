//! Why a server does not start, or ends.

use crate::store::{Corruption, FoundContent, OpenError, StorageError};
use raftglass_raft::{Index, ServerId};
use std::fmt;
use std::io;
use std::path::PathBuf;

/// Why a server does not start, or ends.
#[non_exhaustive]
pub enum Failure {
    /// Nobody can reach it at this address.
    Listen(String, io::Error),
    /// Its directory cannot be used.
    Directory(OpenError),
    /// This directory has to hold a disk, and does not.
    NoDisk(PathBuf),
    /// This directory holds no disk, but that server has worked with this one before.
    Lost(PathBuf, ServerId),
    /// This directory begins a new log, but the service has [applied](super::Settings::applied) another up to this index.
    NoLog(PathBuf, Index),
    /// What is in this file has not been left there by a write, or it is gone.
    Corrupt(PathBuf, Corruption),
    /// This file is a copy of this other server's.
    Foreign(PathBuf, ServerId),
    /// This file does not say that the directory is this server's.
    Member(PathBuf, String),
    /// The disk in this directory has not done what it should.
    Disk(PathBuf, StorageError),
    /// The service cannot go on.
    Service(String),
    /// A thread cannot be started.
    Thread(io::Error),
    /// All of its threads have ended.
    Alone,
    /// It was [asked to stop](super::Stopper::stop).
    Stopped,
}

/// What can be done about a disk that is refused; the last step follows.
const REMEDY: &str = "A server that has lost its data can undo acknowledged writes. Restore the latest \
    version of the file: an older copy is not safe, nor is another server's. If that is impossible, start the server with the setting \
    `replace` while all other servers are running, but first";

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Listen(address, error) => {
                write!(f, "cannot listen on {address}: {error}")?;
                let (host, port) = address.rsplit_once(':').unwrap_or_default();
                let is_address = !host.is_empty() && port.parse::<u16>().is_ok();
                if is_address { Ok(()) } else { f.write_str(". Expected HOST:PORT, such as 127.0.0.1:4001") }
            }
            Failure::Directory(error) => write!(f, "cannot use the data directory: {error}"),
            Failure::NoDisk(data) => write!(
                f,
                "cannot start: {} contains no Raft state, but this server has run before. Is it mounted?",
                data.display()
            ),
            Failure::Lost(data, peer) => write!(
                f,
                "cannot start: {} contains no Raft state, but {peer} already knows this server. Is it mounted, and is the path right? \
                 If the data is permanently lost, start the server with the setting `replace` while all other servers are running",
                data.display()
            ),
            Failure::NoLog(data, applied) => write!(
                f,
                "cannot start: {} contains no log, but the service has applied entries up to index {applied}. Is it mounted, and is the path \
                 right? To start a new log, set the service's applied index to 0",
                data.display()
            ),
            Failure::Corrupt(file, corruption) => {
                let gone = corruption.line.is_none() && corruption.found == FoundContent::Nothing;
                let why =
                    if gone { "is missing or empty".to_owned() } else { format!("is corrupt: {corruption}") };
                let (file, folder) = (file.display(), file.parent().unwrap_or(file).display());
                write!(f, "cannot start: {file} {why}. {REMEDY} remove all files in {folder}.")
            }
            Failure::Foreign(file, owner) => {
                let (file, folder) = (file.display(), file.parent().unwrap_or(file).display());
                write!(f, "cannot start: {file} belongs to {owner}. {REMEDY} remove all files in {folder}.")
            }
            Failure::Member(file, why) => {
                write!(f, "cannot start: {} does not match this server: {why}", file.display())
            }
            Failure::Disk(data, error) => {
                write!(f, "stopped: cannot write to {}: {error}", data.display())?;
                let is_full = *error == StorageError::Full;
                if is_full {
                    f.write_str(". Free disk space and restart the server; no data was lost")
                } else {
                    Ok(())
                }
            }
            Failure::Service(error) => write!(f, "stopped: {error}"),
            Failure::Thread(error) => write!(f, "cannot start a thread: {error}"),
            Failure::Alone => write!(f, "stopped: all server threads have exited"),
            Failure::Stopped => write!(f, "stopped on request"),
        }
    }
}

/// The same sentence: it is what a `main` prints that ends with it.
impl fmt::Debug for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for Failure {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Failure::Listen(_, error) | Failure::Thread(error) => Some(error),
            Failure::Directory(error) => Some(error),
            Failure::Corrupt(_, error) => Some(error),
            Failure::Disk(_, error) => Some(error),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::error::Error as _;

    #[test]
    fn a_main_that_ends_with_it_says_what_to_do() {
        let gone = Failure::NoDisk("S1".into());
        let ended: Result<(), Box<dyn std::error::Error>> = Err(gone.into());
        assert!(format!("{ended:?}").contains("Is it mounted?"));
    }

    #[test]
    fn a_program_finds_the_error_of_the_system() {
        let taken = Failure::Listen(":1".into(), io::ErrorKind::AddrInUse.into());
        let source = taken.source().and_then(|error| error.downcast_ref::<io::Error>());
        assert_eq!(source.map(io::Error::kind), Some(io::ErrorKind::AddrInUse));
    }
}
