//! Translates a write of Raft state into changes to key-value storage.

use super::key::{STATE, block_after, block_key, block_of};
use super::log_suffix::LogSuffix;
use super::memory_storage::KeyValues;
use super::state::{State, state_text};
use super::storage::{Change, Storage};
use raftglass_raft::{Durable, Index, Write};

/// Returns the changes that perform `write` on `storage`, to be applied in order.
///
/// `storage` must hold the result of the previous write, which a crash may have interrupted. After any prefix
/// of the changes, [`recover`](super::recover) returns either the old state or the new one. After all of
/// them, the storage equals the [`image`] of the new state. The cost depends on the number of changed
/// entries, not on the length of the log.
///
/// If the storage was edited under a running server and this function detects it, it rewrites the whole log.
/// Undetected edits remain for recovery to find.
#[must_use]
pub fn changes<S: Storage + ?Sized>(storage: &S, write: &Write) -> Vec<Change> {
    let text = storage.get(STATE);
    let old = text.as_deref().and_then(|text| State::parse(text).ok());
    let from = write.changed_from.clamp(Index(1), write.log.last_index().next());
    let reused = old.as_ref().and_then(|old| LogSuffix::build(storage, old, &write.log, from));
    let (from, lines) = match reused {
        Some(lines) => (from, lines),
        None => (Index(1), LogSuffix::from_log(&write.log)),
    };
    // The blocks before the old tail are kept, unless the change begins in one of them.
    let tail = old.map(|old| old.tail).filter(|tail| *tail <= block_of(from));
    operations(storage, write, tail, &lines)
}

/// Returns the stored keys and values of a disk that holds exactly `durable`.
#[must_use]
pub fn image(durable: &Durable) -> KeyValues {
    let log = durable.log().clone();
    let write = Write { term: durable.term(), vote: durable.vote(), log, changed_from: Index(1) };
    let mut cells = KeyValues::default();
    cells.apply(&changes(&cells, &write));
    cells
}

/// Builds the storage changes for a write from its encoded log entries, `lines`. `old_tail` is the first
/// index of the stored log's last block, or `None` if the stored state is invalid or the change begins before
/// that block.
fn operations<S: Storage + ?Sized>(
    storage: &S,
    write: &Write,
    old_tail: Option<Index>,
    lines: &LogSuffix,
) -> Vec<Change> {
    let tail = block_of(write.log.last_index());
    let mut changes = Vec::new();
    if old_tail.is_none() {
        // Commit first with a tail that holds all changed entries, however long it is. This invalidates the
        // blocks that it overlaps.
        changes.push(set_state(write, lines, lines.start));
    }
    let mut start = old_tail.unwrap_or(lines.start);
    while start < tail {
        changes.push(Change::Set { key: block_key(start), value: lines.block(start).into() });
        start = block_after(start);
    }
    if old_tail.is_some() || lines.start < tail {
        changes.push(set_state(write, lines, tail));
    }
    changes.extend(removals(storage, tail));
    changes
}

fn set_state(write: &Write, lines: &LogSuffix, tail: Index) -> Change {
    Change::Set { key: STATE.into(), value: state_text(write, lines.sum, tail, lines.tail(tail)) }
}

/// Returns the changes that remove the stored blocks of log entries from index `tail` on, last first, so that
/// the remaining blocks stay consecutive.
fn removals<S: Storage + ?Sized>(storage: &S, tail: Index) -> Vec<Change> {
    let starts = std::iter::successors(Some(tail), |start| Some(block_after(*start)));
    let keys = starts.map(block_key).take_while(|key| storage.get(key).is_some());
    let mut removals: Vec<Change> = keys.map(|key| Change::Remove { key }).collect();
    removals.reverse();
    removals
}
