//! The file `diverged`, which keeps a server from restarting after a [`Divergence`]. A restarted server has forgotten
//! its commit index, so it would let the leader overwrite the entries that only it still has.

use super::atomic_file::write_atomically;
use super::open_directory::OpenDirectory;
use crate::node::Divergence;
use std::fs;
use std::io::ErrorKind;
use std::path::Path;

/// Name of the file. It holds the reason for the operator, but only its presence matters.
pub(crate) const FILE_NAME: &str = "diverged";

/// Records `divergence` in `directory`, and returns the reason for the server's stop.
pub(crate) fn record(directory: &OpenDirectory, divergence: Divergence) -> String {
    match write_atomically(directory.path(), FILE_NAME, &format!("{divergence}\n")) {
        Ok(()) => divergence.to_string(),
        Err(error) => {
            format!("{divergence}. Do not restart this server yet: the stop could not be recorded ({error})")
        }
    }
}

/// Returns the reason that is recorded in the directory `data`, if its server has diverged.
pub(crate) fn read(data: &Path) -> Option<String> {
    match fs::read(data.join(FILE_NAME)) {
        Ok(bytes) => Some(String::from_utf8_lossy(&bytes).trim().into()),
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        Err(error) => Some(format!("the reason cannot be read ({error})")),
    }
}

/// Returns the message for the operator of the server that has diverged for `reason`, with both ways out.
pub(crate) fn message(data: &Path, reason: &str) -> String {
    format!(
        "this server has diverged: {reason}. Keep {}, which may hold the only copy of those commands. To keep them and give up \
         the later ones, stop all servers, and start a new log from this directory alone, with `newest_log` and \
         `Quorum::Survivors`. To give them up instead, copy the directory elsewhere, delete {}, and restart. A service with a \
         database first needs a copy of the leader's",
        data.display(),
        data.join(FILE_NAME).display()
    )
}
