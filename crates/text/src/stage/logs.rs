//! The logs beside the ring.

use crate::Label;
use raftglass_raft::{Index, ServerId, Term};

pub const LOGS: Label = label!("Logs");
/// The accessible name of the logs' scroll area.
pub const LOGS_SCROLL: Label =
    label!("Entries of all logs by index: move with the arrow keys, select with Enter");
/// Label of the button that scrolls the logs back to their newest entries.
pub const FOLLOW: Label = label!("Newest entries");
/// Heading of the key-value state beside the logs.
pub const DATA: Label = label!("Data");

/// Summarizes a server's log for screen readers. `newest` is the command of its last entry.
pub fn log_summary(server: ServerId, last: Index, commit: Index, newest: &str) -> String {
    if last == Index::ZERO {
        return t!("{server}: no entries", server);
    }
    let entries =
        if last == Index(1) { t!("1 entry").to_string() } else { t!("{number} entries", number = last) };
    if newest.is_empty() {
        return t!("{server}: {entries}, commitIndex {commit}", server, entries, commit);
    }
    t!("{server}: {entries}, commitIndex {commit}, newest {newest}", server, entries, commit, newest)
}

/// Returns the tooltip of a log entry. `state` is `COMMITTED`, `ON_DISK`, `IN_MEMORY` or `IN_LOG`.
pub fn entry_title(index: Index, term: Term, command: &str, state: Label) -> String {
    if command.is_empty() {
        return t!("index {index}, term {term} ({state})", index, term, state);
    }
    t!("index {index}, term {term}: {command} ({state})", index, term, command, state)
}

pub const COMMITTED: Label = label!("committed");
pub const ON_DISK: Label = label!("on disk, not known to be committed");
pub const IN_MEMORY: Label = label!("in memory only");
pub const IN_LOG: Label = label!("not known to be committed");

/// Returns the accessible name of the button that selects a server.
pub fn inspect(server: ServerId) -> String {
    t!("Inspect {server}", server)
}
