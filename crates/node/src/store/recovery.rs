//! Recovers and validates a server's durable state from key-value storage.

use super::BLOCK;
use super::checksum_chain::ChecksumChain;
use super::corruption::{Corruption, Expected, FoundContent};
use super::key::{Key, STATE, block_after, block_key, sorted_keys};
use super::state::{HEADER_LINES, State};
use super::storage::Storage;
use raftglass_raft::{Durable, Entry, Index, Log};
use std::sync::Arc;

/// Reads a server's durable state from `storage`. An empty storage is a new disk. Otherwise the result is the
/// state of the last completed write, or of the write in progress when the server crashed.
///
/// # Errors
/// Returns a [`Corruption`] for any other contents, including a newer format version. The storage is never
/// modified: see [`repair`](super::repair()) and [`wipe`](super::wipe).
pub fn recover<S: Storage + ?Sized>(storage: &S) -> Result<Durable, Corruption> {
    let keys = storage.keys();
    if keys.is_empty() {
        return Ok(Durable::default());
    }
    let text = storage.get(STATE).filter(|text| !text.is_empty());
    let text = text.ok_or_else(|| missing(STATE, Expected::State))?;
    let state = State::parse(&text)?;
    let mut log = Log::default();
    read_log(storage, &state, &mut log)?;
    check_leftover_cells(storage, keys, state.tail)?;
    Ok(Durable::recovered(state.term, state.vote, log))
}

/// Returns whether `storage` may be complete, as a cheap check before [`recover`]. Returns `false` if the
/// value of the key `state` is invalid, or if the last separately stored block of log entries is missing, as
/// it is while a disk is being copied key by key.
#[doc(hidden)]
pub fn may_be_whole<S: Storage + ?Sized>(storage: &S) -> bool {
    use super::key::block_before;

    let Some(text) = storage.get(STATE) else { return true };
    let last_block = |state: State<'_>| {
        block_before(state.tail).is_none_or(|start| storage.get(&block_key(start)).is_some())
    };
    State::parse(&text).is_ok_and(last_block)
}

/// Reads and verifies the log entries in `storage`, and appends them to `log`. On an error, `log` holds the
/// intact prefix.
pub(super) fn read_log<S: Storage + ?Sized>(
    storage: &S,
    state: &State<'_>,
    log: &mut Log,
) -> Result<(), Corruption> {
    let mut chain = ChecksumChain::start(state.term);
    let mut append = |entry| {
        log.append(entry);
    };
    let mut start = chain.last.index.next();
    while start < state.tail {
        read_block(storage, start, &mut chain, &mut append)?;
        start = block_after(start);
    }
    let count = state.last.index.next().0 - state.tail.0;
    read_lines(STATE, HEADER_LINES, state.lines.iter().copied(), count, &mut chain, &mut append)?;
    check_last(state, &chain)
}

fn read_block<S: Storage + ?Sized>(
    storage: &S,
    start: Index,
    chain: &mut ChecksumChain,
    on_entry: &mut impl FnMut(Entry),
) -> Result<(), Corruption> {
    let key = block_key(start);
    let text = storage.get(&key).ok_or_else(|| missing(&key, Expected::Block(start)))?;
    read_lines(&key, 0, text.split('\n'), BLOCK, chain, on_entry)
}

/// Parses exactly `count` log entries from `lines`, and passes each to `on_entry`. `cell` (the storage key)
/// and `before` (the number of lines already consumed) are used only to locate an error.
fn read_lines<'a>(
    cell: &str,
    before: u32,
    mut lines: impl Iterator<Item = &'a str>,
    count: u64,
    chain: &mut ChecksumChain,
    on_entry: &mut impl FnMut(Entry),
) -> Result<(), Corruption> {
    let mut number = before;
    for _ in 0..count {
        number = number.saturating_add(1);
        on_entry(chain.read_entry(cell, number, lines.next())?);
    }
    let Some(extra) = lines.next() else { return Ok(()) };
    let (found, expected) = (FoundContent::text(extra), Expected::Nothing);
    Err(Corruption { cell: cell.into(), line: Some(number.saturating_add(1)), found, expected })
}

/// Checks that the last entry and checksum declared in `state` match the last entry that `chain` has read.
fn check_last(state: &State<'_>, chain: &ChecksumChain) -> Result<(), Corruption> {
    let corruption = |found, expected| {
        Err(Corruption { cell: STATE.into(), line: Some(State::LAST_LINE), found, expected })
    };
    if state.last != chain.last {
        return corruption(FoundContent::Last(state.last), Expected::LastEntry(chain.last));
    }
    match chain.sum.filter(|sum| *sum != state.last_sum) {
        Some(sum) => corruption(FoundContent::Sum(state.last_sum), Expected::Sum(sum)),
        None => Ok(()),
    }
}

/// Checks the stored keys that are not part of the log. Only blocks of entries left by a crash during a write
/// or a truncation are allowed. They must be complete, and consecutive from `tail`, the first index of the
/// log's last block.
fn check_leftover_cells<S: Storage + ?Sized>(
    storage: &S,
    keys: Vec<Arc<str>>,
    tail: Index,
) -> Result<(), Corruption> {
    let mut start = tail;
    for key in sorted_keys(&keys) {
        match key {
            Key::State => {}
            Key::Block(found) if found < tail => {}
            Key::Block(found) if found == start => {
                read_block(storage, found, &mut ChecksumChain::start_at(found), &mut |_| {})?;
                start = block_after(start);
            }
            Key::Block(found) => return Err(foreign(&block_key(found))),
            Key::Foreign(name) => return Err(foreign(&name)),
        }
    }
    Ok(())
}

fn missing(cell: &str, expected: Expected) -> Corruption {
    Corruption { cell: cell.into(), line: None, found: FoundContent::Nothing, expected }
}

fn foreign(cell: &str) -> Corruption {
    Corruption { cell: cell.into(), line: None, found: FoundContent::text(cell), expected: Expected::Cell }
}
