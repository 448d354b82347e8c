//! Checks a log that another kind of server has written, before a handle or a TCP server takes it over.

use super::{REGISTER, RequestTag};
use raftglass_raft::{Index, Log, Payload};

fn commands(log: &Log) -> impl Iterator<Item = (Index, &[u8])> {
    log.iter_from(Index(1)).filter_map(|(index, entry)| match &entry.payload {
        Payload::Command(command) => Some((index, &command[..])),
        Payload::Noop => None,
    })
}

/// Returns whether any client of a [`Replicated`](super::Replicated) service has registered in `log`.
pub(crate) fn has_registration(log: &Log) -> bool {
    commands(log).any(|(_, command)| command == REGISTER)
}

/// Checks that `log` was written for a [`Replicated`](super::Replicated) service, which skips the commands of any
/// other. Only the entries for which `needs_to_run` is true count.
pub(crate) fn check_sessions(log: &Log, needs_to_run: impl Fn(Index, &[u8]) -> bool) -> Result<(), String> {
    // A single unknown client proves nothing: the previous server has refused its commands too.
    let has_clients = has_registration(log);
    for (index, command) in commands(log) {
        let is_of_a_client = command == REGISTER || (has_clients && RequestTag::split(command).is_some());
        if !is_of_a_client && needs_to_run(index, command) {
            return Err(format!(
                "entry {index} is not the command of a registered client, so it would be skipped. Run this log with the \
                 service that wrote it, or carry its state over to a new log"
            ));
        }
    }
    Ok(())
}

/// Checks that no command in `log` is larger than `max_bytes`, without its request tag.
pub(crate) fn check_sizes(log: &Log, max_bytes: usize) -> Result<(), String> {
    for (index, command) in commands(log) {
        let bytes = RequestTag::split(command).map_or(command.len(), |(_, untagged)| untagged.len());
        if bytes > max_bytes {
            return Err(format!(
                "entry {index} has {bytes} bytes, but this server can replicate only {max_bytes}. Run this log with the \
                 server that wrote it, or carry its state over to a new log"
            ));
        }
    }
    Ok(())
}
