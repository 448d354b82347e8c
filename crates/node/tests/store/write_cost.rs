//! Tests that the cost of a write depends on the change, not on the length of the log.

use raftglass_node::store::{self, BLOCK, Change, KeyValues, Storage, StorageError};
use raftglass_raft::{Durable, Entry, Index, Log, Term, Write};
use std::cell::Cell;
use std::sync::Arc;

const LONG_LOG_ENTRIES: u64 = 100_000;

/// A storage that counts reads.
struct CountingStorage {
    cells: KeyValues,
    reads: Cell<usize>,
}

impl Storage for CountingStorage {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        self.reads.set(self.reads.get() + 1);
        self.cells.get(key)
    }

    fn set(&mut self, _: &str, _: &Arc<str>) -> Result<(), StorageError> {
        unreachable!("changes are only planned")
    }

    fn remove(&mut self, _: &str) -> Result<(), StorageError> {
        unreachable!("changes are only planned")
    }

    fn keys(&self) -> Vec<Arc<str>> {
        unreachable!("listing all keys is linear in the length of the log")
    }
}

#[derive(PartialEq, Eq, Debug)]
struct Cost {
    reads: usize,
    sets: usize,
    removes: usize,
    bytes: usize,
}

fn cost(cells: &KeyValues, write: &Write) -> Cost {
    let counted = CountingStorage { cells: cells.clone(), reads: Cell::new(0) };
    let changes = store::changes(&counted, write);
    let sizes = changes.iter().filter_map(|change| match change {
        Change::Set { value, .. } => Some(value.len()),
        Change::Remove { .. } => None,
    });
    let (sets, bytes) = (sizes.clone().count(), sizes.sum());
    Cost { reads: counted.reads.get(), sets, removes: changes.len() - sets, bytes }
}

fn command() -> Entry {
    Entry::command(Term(3), *b"set x 5")
}

fn disk(count: u64) -> (KeyValues, Log) {
    let log: Log = (0..count).map(|_| command()).collect();
    (store::image(&Durable::recovered(Term(3), None, log.clone())), log)
}

/// Size in bytes of the line `100000 3 set x 5 #a1b2c3d4`, including the newline.
const LINE_BYTES: usize = 27;
const HEADER_BYTES: usize = 120;

/// Returns the cost of each of `BLOCK + 1` single appends to a log of `count` entries.
fn append_costs(count: u64) -> Vec<Cost> {
    let (mut cells, mut log) = disk(count);
    (0..=BLOCK)
        .map(|_| {
            let changed_from = log.append(command());
            let write = Write { term: Term(3), vote: None, log: log.clone(), changed_from };
            let cost = cost(&cells, &write);
            cells.apply(&store::changes(&cells, &write));
            cost
        })
        .collect()
}

#[test]
fn appending_costs_the_same_at_entry_10_and_at_entry_100_000() {
    let short_log = append_costs(10);
    let long_log = append_costs(LONG_LOG_ENTRIES + 10 - LONG_LOG_ENTRIES % BLOCK);
    for (short_log, long_log) in short_log.iter().zip(&long_log) {
        assert_eq!(
            (short_log.reads, short_log.sets, short_log.removes),
            (long_log.reads, long_log.sets, long_log.removes)
        );
        assert!(
            short_log.bytes <= long_log.bytes
                && long_log.bytes <= HEADER_BYTES + (BLOCK as usize + 1) * LINE_BYTES,
            "{long_log:?}"
        );
    }
    // Once per block, a full block moves out of the tail. All other appends set one cell.
    assert_eq!(long_log.iter().filter(|cost| cost.sets == 2).count(), 1);
    assert!(long_log.iter().all(|cost| cost.reads <= 3 && cost.sets <= 2 && cost.removes == 0));
}

#[test]
fn a_term_and_a_vote_cost_one_cell() {
    let (cells, log) = disk(LONG_LOG_ENTRIES);
    let changed_from = log.last_index().next();
    let cost = cost(&cells, &Write { term: Term(4), vote: None, log, changed_from });
    assert_eq!((cost.sets, cost.removes), (1, 0));
    assert!(cost.bytes <= HEADER_BYTES + BLOCK as usize * LINE_BYTES);
}

#[test]
fn many_entries_cost_their_own_blocks() {
    let (cells, mut log) = disk(LONG_LOG_ENTRIES);
    let changed_from = log.last_index().next();
    for _ in 0..10 * BLOCK {
        log.append(command());
    }
    let cost = cost(&cells, &Write { term: Term(3), vote: None, log, changed_from });
    assert_eq!((cost.sets, cost.removes), (11, 0));
    assert!(cost.bytes <= HEADER_BYTES + 12 * BLOCK as usize * LINE_BYTES);
}

#[test]
fn truncating_a_block_costs_one_block() {
    let (cells, mut log) = disk(LONG_LOG_ENTRIES);
    let changed_from = Index(LONG_LOG_ENTRIES - BLOCK);
    log.truncate_from(changed_from);
    log.append(Entry::noop(Term(4)));
    let cost = cost(&cells, &Write { term: Term(4), vote: None, log, changed_from });
    assert_eq!((cost.sets, cost.removes), (1, 1));
    assert!(cost.bytes <= HEADER_BYTES + BLOCK as usize * LINE_BYTES);
}
