//! The error that stops a server or prevents it from starting.

use crate::runtime::divergence_file;
use crate::store::{Corruption, FoundContent, OpenError, StorageError};
use raftglass_raft::{Index, ServerId};
use std::fmt;
use std::io;
use std::path::PathBuf;

/// The reason why a server failed to start or has stopped.
#[non_exhaustive]
pub enum Failure {
    /// The server cannot listen on this address.
    Listen(String, io::Error),
    /// The data directory cannot be opened.
    Directory(OpenError),
    /// This data directory is missing or holds no state, so the server cannot start.
    NoDisk(PathBuf),
    /// This data directory cannot be created, because its server has already joined a cluster.
    AlreadyJoined(PathBuf),
    /// This data directory holds no state, but the given peer has worked with this server before, so the
    /// state was lost.
    Lost(PathBuf, ServerId),
    /// This data directory would start a new log, but the service has already
    /// [applied](super::Settings::applied) another log up to this index.
    NoLog(PathBuf, Index),
    /// The service has [applied](super::Settings::applied) entries up to this index, which the log in this
    /// data directory does not have.
    AppliedBeyondLog(PathBuf, Index),
    /// The service's state is not the one with which the log began. See
    /// [`generation`](super::Settings::generation).
    Generation {
        /// The generation of the service's state.
        state: u64,
        /// The generation with which the log began.
        log: u64,
    },
    /// A replaced server has a state with an applied index of 0, and the log has no
    /// [generation](super::Settings::generation) to compare it with.
    UnverifiedState,
    /// This file is corrupt or missing.
    Corrupt(PathBuf, Corruption),
    /// This log file belongs to another server, whose ID is given.
    Foreign(PathBuf, ServerId),
    /// This `member` file, which records the server and cluster that own the data directory, is missing or
    /// invalid, or does not match this server. The string gives the details.
    Member(PathBuf, String),
    /// A write to this data directory failed.
    Disk(PathBuf, StorageError),
    /// The service reported a fatal error, or panicked at an entry.
    Service(String),
    /// A thread could not be spawned.
    Thread(io::Error),
    /// The event queue was disconnected because all other threads of the server have exited.
    Alone,
    /// The server was stopped with [`Stopper::stop`](super::Stopper::stop).
    Stopped,
    /// Another kind of server wrote the log in this data directory, and this one would skip some of its commands
    /// or could not replicate them. The string gives the details.
    IncompatibleLog(PathBuf, String),
    /// The setting [`applied`](super::Settings::applied) is given without a
    /// [`generation`](super::Settings::generation), so the server could not recognize the database of another log.
    NoGeneration,
    /// This data directory was [replaced](super::Settings::create_replacement) by another, as the given peer knows.
    Replaced(PathBuf, ServerId),
    /// The log in this data directory has a committed entry that the cluster has lost, so the server has
    /// [diverged](crate::node::Divergence), in this run or an earlier one. The string gives the details.
    Diverged(PathBuf, String),
}

/// Advice for an operator whose data directory was rejected. The caller appends the last step.
const RECOVERY_ADVICE: &str = "A server that has lost its data can undo acknowledged writes. Restore the latest \
    version of the file: an older copy is not safe, nor is another server's. If that is impossible, replace the disk with \
    `create_replacement`, but first";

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
                "cannot start: {} contains no Raft state. Is it mounted, and is the path right? Before a server's first start, \
                 run `create_directory` once. If it has run before and its data is permanently lost, run `create_replacement`",
                data.display()
            ),
            Failure::AlreadyJoined(data) => write!(
                f,
                "cannot create {}: its server has already joined a cluster. Start the server without this step. If a part of \
                 its data is permanently lost, empty the directory, and run `create_replacement`. To start a new cluster without \
                 its data, for example with other members, move the directory away, and run `create_directory`",
                data.display()
            ),
            Failure::Lost(data, peer) => write!(
                f,
                "cannot start: {} contains no Raft state, but {peer} already knows this server. Is it mounted, and is the path right? \
                 If the data is permanently lost, run `create_replacement`, and start the server while all others are running. If \
                 this server has never run, it has reached {peer} of another cluster: correct that address or stop that cluster, \
                 empty the directory, and run `create_directory`",
                data.display()
            ),
            Failure::Replaced(data, peer) => write!(
                f,
                "stopped: {peer} reports that the directory {} was replaced, so it may lack acknowledged commands. Is an old disk \
                 mounted? Start the server with the directory that replaced it. If that is lost too, move this one away, and run \
                 `create_replacement`",
                data.display()
            ),
            Failure::Diverged(data, reason) => f.write_str(&divergence_file::message(data, reason)),
            Failure::NoLog(data, applied) => write!(
                f,
                "cannot start: {} contains no log, but the service has applied entries up to index {applied}. Is it mounted, and is the path \
                 right? To start a new log, set the service's applied index to 0",
                data.display()
            ),
            Failure::AppliedBeyondLog(data, applied) => write!(
                f,
                "stopped: the service has applied entries up to index {applied}, which the log in {} did not have. Its state is from \
                 another log. Copy the state of another server of this cluster, with its applied index",
                data.display()
            ),
            Failure::Generation { state, log } => {
                write!(f, "cannot start: the service's state is of generation {state}, but the log began with generation {log}. ")?;
                if state > log {
                    f.write_str("To start a new log, stop all servers, and give each a new directory. ")?;
                }
                write!(
                    f,
                    "To continue this log, start from a state of generation {log}, and set `generation` to {log}. With a database, \
                     copy that of another server of this cluster, with its applied index"
                )
            }
            Failure::NoGeneration => f.write_str(
                "cannot start: the setting `applied` needs the setting `generation`, by which the server recognizes the database of \
                 another log. Set it on all servers: to 0 if this log began with an empty database, otherwise to 1",
            ),
            Failure::UnverifiedState => write!(
                f,
                "cannot replace this server: the service's applied index is 0, and the log does not record with which state it began. \
                 If it began with an empty state, set `generation` to 0 on all servers, and restart the others first. Otherwise \
                 copy the state of another server of this cluster, with its applied index"
            ),
            Failure::Corrupt(file, corruption) => {
                let is_missing = corruption.line.is_none() && corruption.found == FoundContent::Nothing;
                let reason = if is_missing {
                    "is missing or empty".to_owned()
                } else {
                    format!("is corrupt: {corruption}")
                };
                let (file, folder) = (file.display(), file.parent().unwrap_or(file).display());
                write!(f, "cannot start: {file} {reason}. {RECOVERY_ADVICE} remove all files in {folder}.")
            }
            Failure::Foreign(file, owner) => {
                let (file, folder) = (file.display(), file.parent().unwrap_or(file).display());
                write!(
                    f,
                    "cannot start: {file} belongs to {owner}. {RECOVERY_ADVICE} remove all files in {folder}."
                )
            }
            Failure::Member(file, reason) => {
                write!(f, "cannot start: {} does not match this server: {reason}", file.display())
            }
            Failure::IncompatibleLog(data, reason) => {
                write!(f, "cannot take over the log in {}: {reason}", data.display())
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

/// Same as `Display`, so that a `main` that returns this error prints a readable message.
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
    fn debug_output_includes_advice() {
        let failure = Failure::NoDisk("S1".into());
        let result: Result<(), Box<dyn std::error::Error>> = Err(failure.into());
        assert!(format!("{result:?}").contains("Is it mounted, and is the path right?"));
    }

    #[test]
    fn source_is_the_io_error() {
        let in_use = Failure::Listen(":1".into(), io::ErrorKind::AddrInUse.into());
        let source = in_use.source().and_then(|error| error.downcast_ref::<io::Error>());
        assert_eq!(source.map(io::Error::kind), Some(io::ErrorKind::AddrInUse));
    }
}
