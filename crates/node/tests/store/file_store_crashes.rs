//! Tests that a kill or power loss between any two file operations of a `FileStore` leaves either the old
//! state or the new one.

use super::simulated_directory::SimulatedDirectory;
use super::write_generator::History;
use raftglass_node::store::{self, Directory as _, FileStore, FoundContent, Storage, StorageError};
use raftglass_raft::{Durable, Index, Log, Term, Write};
use std::io::ErrorKind;

fn open(directory: &SimulatedDirectory) -> FileStore<SimulatedDirectory> {
    FileStore::with_directory(directory.clone()).unwrap()
}

fn recovered(directory: &SimulatedDirectory) -> Durable {
    store::recover(&open(directory)).unwrap()
}

/// Opens the directory and performs the write.
fn perform_write(directory: &SimulatedDirectory, write: &Write) -> Result<(), StorageError> {
    let store = FileStore::with_directory(directory.clone());
    let mut store = store.map_err(|error| StorageError::Failed(error.to_string()))?;
    let changes = store::changes(&store, write);
    store::apply(&mut store, &changes)
}

/// A simulated directory, with the write history that it stores.
struct Fixture {
    history: History,
    directory: SimulatedDirectory,
}

impl Fixture {
    fn with_entries(seed: u64, count: u64) -> Fixture {
        let history = History::with_entries(seed, count);
        let directory = SimulatedDirectory::default();
        let mut store = open(&directory);
        for (key, text) in history.cells.iter() {
            store.set(key, text).unwrap();
        }
        Fixture { history, directory }
    }
}

/// Interrupts a write after `operations` file operations. Asserts that every possible outcome is the old or
/// the new state, and that a recovered state is durable. Returns whether the write completed.
fn check_crash_after(files: &Fixture, write: &Write, operations: usize) -> bool {
    let directory = files.directory.after_kill();
    directory.fail_after(operations, ErrorKind::Other);
    let finished = perform_write(&directory, write).is_ok();
    let old = &files.history.disk;
    let mut new = old.clone();
    new.complete(write);
    for crashed in directory.after_power_loss() {
        let found = recovered(&crashed);
        assert!(found == new || (found == *old && !finished), "after {operations} operations");
        perform_write(&crashed, write).expect("the write succeeds after a crash");
        assert!(
            crashed.after_power_loss().iter().all(|crashed| recovered(crashed) == new),
            "a completed write is durable"
        );
    }
    // A restarted process may send messages based on the state that it recovered, so that state must be
    // durable.
    let killed = directory.after_kill();
    let seen = recovered(&killed);
    assert!(
        killed.after_power_loss().iter().all(|crashed| recovered(crashed) == seen),
        "after {operations} operations"
    );
    finished
}

#[test]
fn any_number_of_operations_on_files_leaves_the_old_state_or_the_new_one() {
    let (mut crash_points, mut max_operations) = (0, 0);
    for seed in 0..40 {
        let mut files = Fixture::with_entries(seed, seed * 11 % 200);
        let write = files.history.next_write();
        let mut operations = 0;
        while !check_crash_after(&files, &write, operations) {
            operations += 1;
        }
        crash_points += operations;
        max_operations = max_operations.max(operations);
    }
    assert!(
        crash_points > 200 && max_operations > 12,
        "{crash_points} crash points, {max_operations} operations at most"
    );
}

#[test]
fn a_write_has_two_flushes_for_each_cell_that_it_sets() {
    let mut files = Fixture::with_entries(1, 10);
    let write = files.history.next_write();
    let sets = store::changes(&files.history.cells, &write).len();
    let before = files.directory.operations();
    perform_write(&files.directory, &write).unwrap();
    // Opening takes one more operation.
    assert_eq!(files.directory.operations() - before, 1 + 4 * sets);
}

#[test]
fn full_disk_fails_all_later_writes() {
    for operations in 0..4 {
        let mut files = Fixture::with_entries(3, 20);
        let write = files.history.next_write();
        let directory = files.directory.after_kill();
        let mut store = open(&directory);
        let changes = store::changes(&store, &write);
        directory.fail_after(operations, ErrorKind::StorageFull);
        assert_eq!(store::apply(&mut store, &changes), Err(StorageError::Full));
        let attempted = directory.operations();
        assert_eq!(store::apply(&mut store, &changes), Err(StorageError::Full), "the error persists");
        assert_eq!(store.remove("state"), Err(StorageError::Full));
        assert_eq!(directory.operations(), attempted, "a failed operation is not retried");
        assert!(directory.after_power_loss().iter().all(|crashed| {
            let found = recovered(crashed);
            found == files.history.disk || found.log() == &write.log
        }));
    }
}

#[test]
fn an_error_names_its_file() {
    let mut store = open(&SimulatedDirectory::default());
    store.set("log/65", &"…".into()).unwrap();
    let directory = SimulatedDirectory::default();
    let mut store = open(&directory);
    directory.fail_after(0, ErrorKind::PermissionDenied);
    let error = store.set("log/65", &"…".into()).unwrap_err();
    assert!(error.to_string().starts_with("log-65: "), "{error}");
}

#[test]
fn rejects_invalid_cell_keys() {
    let mut store = open(&SimulatedDirectory::default());
    for key in ["", "lock", "../state", "log/", "log/../state", "log/1.new", "log/-1", "state.new"] {
        let refused = store.set(key, &"…".into());
        assert!(matches!(refused, Err(StorageError::Failed(_))), "{key}");
    }
    assert_eq!(store.set("state", &"…".into()), Ok(()), "the store remains usable");
    assert_eq!(store.keys(), ["state".into()]);
}

/// A crash during the first write leaves a new disk or a used one. A used disk never counts as new again
/// unless it is wiped.
#[test]
fn a_disk_that_has_been_used_is_never_new_again() {
    let write = Write { term: Term(1), vote: None, log: Log::default(), changed_from: Index(1) };
    let finished = |operations: usize| {
        let directory = SimulatedDirectory::default();
        directory.fail_after(operations, ErrorKind::Other);
        let finished = perform_write(&directory, &write).is_ok();
        for crashed in directory.after_power_loss() {
            // Every crash state can be opened, and after that a loss of `state` is detected.
            let found = recovered(&crashed);
            assert!(found.term() == Term(1) || (found == Durable::default() && !finished));
            let mut files = crashed.clone();
            if files.remove("state").is_ok() {
                let lost = store::recover(&open(&crashed)).unwrap_err();
                assert_eq!(
                    (&*lost.cell, lost.found),
                    ("state", FoundContent::Nothing),
                    "after {operations} operations"
                );
                let mut store = open(&crashed);
                let wipe = store::wipe(&store);
                store::apply(&mut store, &wipe).unwrap();
                assert_eq!(recovered(&crashed), Durable::default());
                perform_write(&crashed, &write).unwrap();
                assert_eq!(recovered(&crashed).term(), Term(1));
            }
        }
        finished
    };
    let operations = (0..).find(|operations| finished(*operations));
    assert_eq!(operations, Some(6), "one to open, four to set `state`, one to mark the directory");
}

#[test]
fn interrupted_wipe_leaves_an_intact_rejected_or_new_disk() {
    for count in [3, 150] {
        let files = Fixture::with_entries(5, count);
        let mut new = false;
        for operations in 0.. {
            let directory = files.directory.after_kill();
            directory.fail_after(operations, ErrorKind::Other);
            let wiped = FileStore::with_directory(directory.clone()).is_ok_and(|mut store| {
                let wipe = store::wipe(&store);
                store::apply(&mut store, &wipe).is_ok()
            });
            for crashed in directory.after_power_loss() {
                match store::recover(&open(&crashed)) {
                    Ok(found) => assert!(found == files.history.disk || found == Durable::default()),
                    Err(_) => assert!(!wiped),
                }
                let mut store = open(&crashed);
                let wipe = store::wipe(&store);
                store::apply(&mut store, &wipe).unwrap();
                assert_eq!(recovered(&crashed), Durable::default(), "the disk can be wiped again");
            }
            if wiped {
                new = true;
                break;
            }
        }
        assert!(new);
    }
}
