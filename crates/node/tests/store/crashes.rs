//! Tests that a crash between any two cell changes of a write leaves either the old state or the new one,
//! never a mixture.

use super::write_generator::History;
use raftglass_node::store::{self, Change, KeyValues};
use raftglass_raft::{Durable, Entry, Index, Term, Write};

/// Returns the cells after each prefix of the write's changes, with the state recovered from them. Asserts
/// that each is the old or the new state.
fn crash_states(cells: &KeyValues, disk: &Durable, write: &Write) -> Vec<(KeyValues, Durable)> {
    let mut new = disk.clone();
    new.complete(write);
    let changes = store::changes(cells, write);
    let mut committed = false;
    (0..=changes.len())
        .map(|done| {
            let mut torn = cells.clone();
            torn.apply(&changes[..done]);
            let found = store::recover(&torn).unwrap();
            assert!(found == *disk || found == new, "{done} of {changes:#?}");
            assert!(!committed || found == new, "a committed write stays committed");
            committed |= found != *disk;
            if done == changes.len() {
                assert_eq!(found, new);
                assert_eq!(torn, store::image(&new), "the cells depend only on the durable state");
            }
            (torn, found)
        })
        .collect()
}

#[test]
fn any_number_of_operations_leaves_the_old_state_or_the_new_one() {
    let mut max_states = 0;
    for seed in 0..40 {
        let mut history = History::new(seed);
        for _ in 0..60 {
            let write = history.next_write();
            let mut states = crash_states(&history.cells, &history.disk, &write);
            max_states = max_states.max(states.len());
            // Continue from the complete write or from a random crash point.
            let last = states.len() as u64 - 1;
            let chosen = if history.random_below(2) == 0 { last } else { history.random_below(last + 1) };
            (history.cells, history.disk) = states.swap_remove(chosen as usize);
        }
    }
    assert!(max_states > 8, "writes of many operations occur");
}

#[test]
fn retried_write_gives_the_same_cells_after_repeated_crashes() {
    for seed in 0..200 {
        let mut history = History::with_entries(seed, 150 + seed);
        let write = history.next_write();
        for _ in 0..4 {
            let changes = store::changes(&history.cells, &write);
            let done = history.random_below(changes.len() as u64) as usize;
            history.cells.apply(&changes[..done]);
        }
        history.complete(&write);
        assert_eq!(history.cells, store::image(&history.disk));
    }
}

#[test]
fn first_write_to_a_new_disk_is_atomic() {
    for count in [0, 1, 64, 65, 500] {
        let log = (0..count).map(|_| Entry::noop(Term(1))).collect();
        let write = Write { term: Term(1), vote: None, log, changed_from: Index(1) };
        crash_states(&KeyValues::default(), &Durable::default(), &write);
    }
}

#[test]
fn cells_edited_under_a_running_server_are_rewritten_or_rejected() {
    let (mut written, mut refused) = (0, 0);
    for seed in 0..100 {
        let mut history = History::with_entries(seed, 1 + seed);
        let older = history.cells.clone();
        while history.disk.log().last_index() < Index(200) {
            let write = history.next_write();
            history.complete(&write);
        }
        let write = history.next_write();
        let mut new = history.disk.clone();
        new.complete(&write);
        let unreadable = Change::Set { key: "state".into(), value: "?".into() };
        let wiped = store::wipe(&history.cells);
        for (cells, edits) in [(&older, vec![]), (&history.cells, vec![unreadable]), (&history.cells, wiped)]
        {
            let mut cells = cells.clone();
            cells.apply(&edits);
            cells.apply(&store::changes(&cells, &write));
            match store::recover(&cells) {
                Ok(found) => {
                    assert_eq!(found, new);
                    written += 1;
                }
                Err(_) => refused += 1,
            }
        }
    }
    assert!(written > 200, "{written} written, {refused} refused");
}
