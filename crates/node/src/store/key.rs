//! Storage keys, and index arithmetic for the blocks of 64 log entries that are stored under one key.

use super::BLOCK;
use super::log_line::parse_canonical_u64;
use raftglass_raft::Index;
use std::sync::Arc;

/// Storage key of the value that holds the term, the vote and the log's last block of entries.
#[doc(hidden)]
pub const STATE: &str = "state";

/// Name of the log file, which a [`Corruption`](super::Corruption) reports in place of a storage key.
pub(super) const LOG: &str = "log";

/// A parsed storage key. Keys sort as `state`, then the blocks of log entries by index, then unrelated keys.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) enum Key {
    State,
    /// A block of 64 log entries, identified by the index of its first entry.
    Block(Index),
    Foreign(Arc<str>),
}

impl Key {
    pub(super) fn parse(name: &str) -> Key {
        if name == STATE {
            return Key::State;
        }
        let start = name.strip_prefix("log/").and_then(parse_canonical_u64).map(Index);
        match start.filter(|start| block_of(*start) == *start) {
            Some(start) => Key::Block(start),
            None => Key::Foreign(name.into()),
        }
    }

    /// Returns the key as a string.
    pub(super) fn name(&self) -> Arc<str> {
        match self {
            Key::State => STATE.into(),
            Key::Block(start) => block_key(*start),
            Key::Foreign(name) => name.clone(),
        }
    }
}

/// Parses and sorts storage keys: `state` first, then the blocks of log entries by index, then unrelated
/// keys.
pub(super) fn sorted_keys(names: &[Arc<str>]) -> Vec<Key> {
    let mut keys: Vec<Key> = names.iter().map(|name| Key::parse(name)).collect();
    keys.sort_unstable();
    keys
}

/// Returns the storage key, such as `log/65`, of the block of log entries that starts at index `start`.
pub(super) fn block_key(start: Index) -> Arc<str> {
    format!("log/{start}").into()
}

/// Returns the first index of the block of 64 log entries that contains `index`: 1, 65, 129, and so on.
pub(super) fn block_of(index: Index) -> Index {
    Index(index.0.saturating_sub(1) / BLOCK * BLOCK + 1)
}

/// Returns the first index of the block of 64 log entries that follows the one at `start`.
pub(super) fn block_after(start: Index) -> Index {
    Index(start.0.saturating_add(BLOCK))
}

/// Returns the first index of the block of 64 log entries that precedes the one at `start`, or `None` for the
/// first block.
pub(super) fn block_before(start: Index) -> Option<Index> {
    start.0.checked_sub(BLOCK).map(Index)
}
