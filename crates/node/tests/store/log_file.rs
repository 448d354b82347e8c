//! Tests of `LogFile`: a kill or power loss at any point leaves either the old state or the new one, and
//! other damage is rejected.

use super::simulated_directory::SimulatedDirectory;
use super::write_generator::History;
use raftglass_node::store::{
    Corruption, Directory as _, FoundContent, KeyValues, LogFile, Storage as _, StorageError,
};
use raftglass_raft::{Durable, Entry, Index, Log, ServerId, Term, Write};
use std::io::ErrorKind;

fn open(directory: &SimulatedDirectory) -> LogFile<SimulatedDirectory> {
    LogFile::with_directory(directory.clone()).unwrap()
}

fn recovered(directory: &SimulatedDirectory) -> Durable {
    open(directory).recover().unwrap()
}

/// Opens the directory and performs the write.
fn perform_write(directory: &SimulatedDirectory, write: &Write) -> Result<(), StorageError> {
    let file = LogFile::with_directory(directory.clone());
    file.map_err(|error| StorageError::Failed(error.to_string()))?.write(write)
}

/// Creates a log file with `writes` random writes. Also returns the initial state and the state after each
/// write.
fn log_with_writes(seed: u64, writes: usize) -> (History, SimulatedDirectory, Vec<Durable>) {
    log_in(SimulatedDirectory::default(), seed, writes)
}

/// Like `log_with_writes`, but half of the seeds, even and odd ones, give a padded file.
fn maybe_padded_log(seed: u64, writes: usize) -> (History, SimulatedDirectory, Vec<Durable>) {
    let directory = if seed % 4 < 2 { SimulatedDirectory::default() } else { SimulatedDirectory::padding() };
    log_in(directory, seed, writes)
}

fn log_in(
    directory: SimulatedDirectory,
    seed: u64,
    writes: usize,
) -> (History, SimulatedDirectory, Vec<Durable>) {
    let mut history = History::new(seed);
    let (mut file, mut states) = (open(&directory), vec![Durable::default()]);
    for _ in 0..writes {
        let write = history.next_write();
        file.write(&write).unwrap();
        history.disk.complete(&write);
        states.push(history.disk.clone());
    }
    (history, directory, states)
}

/// Creates a directory in the older format, with one file per cell.
fn cell_format_directory(seed: u64, entries: u64) -> (History, SimulatedDirectory) {
    let (history, directory) = (History::with_entries(seed, entries), SimulatedDirectory::default());
    let mut files = directory.clone();
    for (key, text) in history.cells.iter() {
        let written = files.write(&key.replace('/', "-"), text.as_bytes()).unwrap();
        files.flush(written).unwrap();
    }
    files.flush_names().unwrap();
    (history, directory)
}

/// Returns the number of file operations that a write takes. Asserts that a crash after any of them leaves
/// the old or the new state.
fn check_crash_points(write: &Write, old: &Durable, directory: &SimulatedDirectory) -> usize {
    let mut new = old.clone();
    new.complete(write);
    let finished = |operations: &usize| {
        let directory = directory.after_kill();
        directory.fail_after(*operations, ErrorKind::Other);
        let finished = perform_write(&directory, write).is_ok();
        for crashed in directory.after_power_loss() {
            let found = recovered(&crashed);
            assert!(found == new || found == *old && !finished, "after {operations} operations");
            perform_write(&crashed, write).expect("the write succeeds after a crash");
            assert!(
                crashed.after_power_loss().iter().all(|crashed| recovered(crashed) == new),
                "a completed write is durable"
            );
        }
        // A restarted server may send messages based on the state that it recovered, so that state must be
        // durable.
        let killed = directory.after_kill();
        let seen = recovered(&killed);
        assert!(
            killed.after_power_loss().iter().all(|crashed| recovered(crashed) == seen),
            "after {operations} operations"
        );
        finished
    };
    (0..).find(finished).expect("the write eventually completes")
}

#[test]
fn a_crash_in_a_write_leaves_the_old_state_or_the_new_one() {
    for seed in 0..30 {
        let (mut history, directory, states) = maybe_padded_log(seed, seed as usize % 9);
        assert_eq!(recovered(&directory.after_kill()), *states.last().unwrap());
        let write = history.next_write();
        let operations = check_crash_points(&write, &history.disk, &directory);
        // Opening takes five operations: flush, truncate, flush, directory flush and header. Writing takes
        // two: append and flush. A failure of the header update after that is ignored.
        assert!(states.len() == 1 || operations == 7, "{operations} operations");
    }
}

/// Opening a simulated file removes its padding, so only a later write can replace some of it.
#[test]
fn a_crash_in_a_write_into_the_padding_leaves_the_old_state_or_the_new_one() {
    for (seed, operations) in (0..10).flat_map(|seed| [(seed, 0), (seed, 1), (seed, 2)]) {
        let (mut history, directory, _) = log_in(SimulatedDirectory::padding(), seed, 1);
        let (mut file, first) = (open(&directory), history.next_write());
        file.write(&first).unwrap();
        history.disk.complete(&first);
        let (old, write) = (history.disk.clone(), history.next_write());
        history.disk.complete(&write);
        directory.fail_after(operations, ErrorKind::Other);
        let finished = file.write(&write).is_ok();
        for crashed in directory.after_power_loss().into_iter().chain([directory.after_kill()]) {
            let found = recovered(&crashed);
            assert!(
                found == history.disk || found == old && !finished,
                "seed {seed}, {operations} operations"
            );
            assert!(crashed.after_power_loss().iter().all(|crashed| recovered(crashed) == found));
        }
    }
}

#[test]
fn migration_from_the_cell_format_is_crash_safe() {
    for entries in [0, 3, 64, 150] {
        let (mut history, directory) = cell_format_directory(entries + 1, entries);
        assert_eq!(recovered(&directory), history.disk);
        let write = history.next_write();
        check_crash_points(&write, &history.disk, &directory);
        perform_write(&directory, &write).unwrap();
        assert_eq!(directory.names().unwrap(), ["log", "state"], "the older files are gone");
        // The first version of the server must not mistake the directory for a new disk.
        let mut cells = KeyValues::default();
        cells.set("state", &String::from_utf8(directory.read("state").unwrap()).unwrap().into()).unwrap();
        let refused = raftglass_node::store::recover(&cells).unwrap_err();
        assert_eq!((&*refused.cell, refused.found), ("state", FoundContent::Version(2)));
    }
}

/// A server with a custom event loop may set the owner late.
#[test]
fn setting_the_owner_keeps_earlier_writes() {
    let (mut history, directory) = (History::new(4), SimulatedDirectory::default());
    let mut file = open(&directory);
    for owner in 0..4 {
        if let Some(owner) = ServerId::new(owner) {
            file.set_owner(owner);
        }
        let write = history.next_write();
        file.write(&write).unwrap();
        history.disk.complete(&write);
        assert_eq!(recovered(&directory), history.disk);
    }
    assert_eq!(open(&directory).owner(), ServerId::new(3));
}

/// The check must not depend on the term: a server that leads from its first start stays in term 1.
#[test]
fn rejects_writes_that_do_not_follow_from_the_stored_state() {
    let entry = |term: u64, text: &'static [u8]| Entry::command(Term(term), text);
    let write = |term: u64, vote: u8, log: &[Entry], changed_from: u64| Write {
        term: Term(term),
        vote: ServerId::new(vote),
        log: log.iter().cloned().collect(),
        changed_from: Index(changed_from),
    };
    let directory = SimulatedDirectory::default();
    let (first, second) = (entry(1, b"first"), entry(1, b"second"));
    let stored = write(1, 1, &[first.clone(), second.clone()], 1);
    open(&directory).write(&stored).unwrap();
    let before = recovered(&directory);
    for invalid in [
        write(0, 0, &[], 1),
        write(1, 1, &[], 1),
        write(1, 1, std::slice::from_ref(&first), 1),
        write(1, 2, &stored.log.iter_from(Index(1)).map(|(_, entry)| entry.clone()).collect::<Vec<_>>(), 3),
        write(7, 0, &[], 1),
        write(7, 0, &[first.clone(), entry(2, b"another"), second.clone()], 3),
    ] {
        let refused = perform_write(&directory, &invalid).unwrap_err();
        assert!(refused.to_string().contains("was not started from its stored state"), "{refused}");
        assert_eq!(recovered(&directory), before);
    }
    for valid in
        [write(1, 1, &[first.clone(), second, first.clone()], 3), write(7, 0, &[first, entry(7, b"x")], 2)]
    {
        perform_write(&directory, &valid).unwrap();
    }
}

#[test]
fn detects_any_changed_byte() {
    let (_, directory, _) = log_with_writes(7, 6);
    let whole = directory.read("log").unwrap();
    for offset in 0..whole.len() {
        let mut bytes = whole.clone();
        bytes[offset] ^= 1;
        let mut damaged = directory.after_kill();
        let written = damaged.write("log", &bytes).unwrap();
        damaged.flush(written).unwrap();
        let Err(refused) = open(&damaged).recover() else {
            panic!("byte {offset} was changed without being detected")
        };
        let line = whole[..offset].iter().filter(|byte| **byte == b'\n').count() as u32 + 1;
        assert_eq!((&*refused.cell, refused.line), ("log", Some(line)), "byte {offset}");
        assert_eq!(damaged.read("log").unwrap(), bytes, "nothing is changed");
    }
}

/// Builds a log file whose header does not yet cover the last write, as after a power loss. Returns the state
/// and the file length before that write, the directory, and the file's bytes.
fn with_last_write(command: &[u8]) -> (Durable, usize, SimulatedDirectory, Vec<u8>) {
    let (history, directory, _) = log_with_writes(11, 5);
    let (before, old) = (directory.read("log").unwrap(), history.disk.clone());
    let entries = old.log().iter_from(Index(1)).map(|(_, entry)| entry.clone());
    let log: Log = entries.chain([Entry::command(old.term(), command)]).collect();
    let changed_from = log.last_index();
    perform_write(&directory, &Write { term: old.term(), vote: old.vote(), log, changed_from }).unwrap();
    let whole = directory.read("log").unwrap();
    let first = before.iter().position(|byte| *byte == b'\n').unwrap();
    (old, before.len(), directory, [&before[..first], &whole[first..]].concat())
}

/// Recovers from a copy of `directory` whose log file holds `bytes`.
fn recover_from_bytes(directory: &SimulatedDirectory, bytes: &[u8]) -> Result<Durable, Corruption> {
    let mut damaged = directory.after_kill();
    let written = damaged.write("log", bytes).unwrap();
    damaged.flush(written).unwrap();
    let found = open(&damaged).recover();
    assert!(found.is_ok() || damaged.read("log").unwrap() == bytes, "a rejected file is left unchanged");
    found
}

#[test]
fn truncates_a_torn_write_but_rejects_other_zeros() {
    let (old, before, directory, whole) = with_last_write(&[b'x'; 2000]);
    let with_zeros = |from: usize, to: usize| {
        let mut bytes = whole.clone();
        bytes[from..to].fill(0);
        recover_from_bytes(&directory, &bytes)
    };
    for end in before..whole.len() {
        assert_eq!(recover_from_bytes(&directory, &whole[..end]).as_ref(), Ok(&old), "{end} bytes");
    }
    for sector in (0..whole.len()).step_by(512) {
        let (from, to) = (sector.max(before), whole.len().min(sector + 512));
        assert!(from >= to || with_zeros(from, to).as_ref() == Ok(&old), "from {from} to {to}");
    }
    for offset in 0..whole.len() {
        assert!(with_zeros(offset, offset + 1).is_err(), "byte {offset}");
    }
}

/// A command may contain text that looks like the log file's own lines.
#[test]
fn no_command_makes_a_torn_write_look_like_corruption() {
    let command = "term from 9 term 1 vote none last 2@1 from 9 #0a1b2c3d ".repeat(40);
    let (old, before, directory, whole) = with_last_write(command.as_bytes());
    for sector in (before.next_multiple_of(512)..whole.len()).step_by(512) {
        let mut bytes = whole.clone();
        let end = bytes.len().min(sector + 512);
        bytes[sector..end].fill(0);
        assert_eq!(recover_from_bytes(&directory, &bytes).as_ref(), Ok(&old), "sector at {sector}");
    }
}

/// Models an interrupted copy, or a file system that lost the end of the file.
#[test]
fn rejects_a_file_shorter_than_its_flushed_length() {
    let (_, directory, _) = log_with_writes(11, 6);
    let whole = directory.read("log").unwrap();
    for end in 0..whole.len() {
        let refused =
            recover_from_bytes(&directory, &whole[..end]).expect_err("a truncated file is rejected");
        assert!(end < 60 || refused.to_string().contains("interrupted copy"), "{refused}");
    }
    let mut zeros = whole.clone();
    zeros[whole.len() / 2..].fill(0);
    assert!(recover_from_bytes(&directory, &zeros).is_err());
}

#[test]
fn detects_a_missing_log_file() {
    let (_, mut directory, _) = log_with_writes(3, 2);
    directory.remove("log").unwrap();
    let lost = open(&directory).recover().unwrap_err();
    assert_eq!((&*lost.cell, lost.found), ("log", FoundContent::Nothing));
    assert!(!open(&directory).is_new());
}

#[test]
fn nothing_is_written_after_an_error() {
    let (mut history, directory, _) = log_with_writes(5, 3);
    let mut file = open(&directory);
    directory.fail_after(0, ErrorKind::StorageFull);
    let write = history.next_write();
    assert_eq!(file.write(&write), Err(StorageError::Full));
    let attempted = directory.operations();
    assert_eq!(file.write(&write), Err(StorageError::Full));
    assert_eq!(directory.operations(), attempted);
}

/// A write whose flush failed may be visible to the next process, yet disappear in a power loss.
#[test]
fn a_write_that_has_failed_is_never_read_again() {
    for seed in 0..12 {
        let (mut history, directory, _) = maybe_padded_log(seed, 4);
        let mut file = open(&directory);
        let write = history.next_write();
        // Fail either the append or its flush.
        directory.fail_once(seed as usize % 2, ErrorKind::StorageFull);
        assert_eq!(file.write(&write), Err(StorageError::Full));
        let restarted = directory.after_kill();
        assert_eq!(recovered(&restarted), history.disk);
        assert!(restarted.after_power_loss().iter().all(|crashed| recovered(crashed) == history.disk));
        perform_write(&restarted, &write).expect("the disk has space again");
        history.disk.complete(&write);
        assert!(restarted.after_power_loss().iter().all(|crashed| recovered(crashed) == history.disk));
    }
}

/// The process was killed before it could truncate the failed write.
#[test]
fn ignores_data_that_is_only_in_the_page_cache() {
    for seed in 0..12 {
        let (mut history, directory, _) = maybe_padded_log(seed, 4);
        directory.enable_cache_eviction();
        let mut file = open(&directory);
        directory.fail_after(1, ErrorKind::StorageFull);
        assert_eq!(file.write(&history.next_write()), Err(StorageError::Full));
        let restarted = directory.after_kill();
        assert_eq!(recovered(&restarted), history.disk);
        assert!(restarted.after_power_loss().iter().all(|crashed| recovered(crashed) == history.disk));
    }
}

#[test]
fn corrupt_file_rejects_writes() {
    let (mut history, mut directory, _) = log_with_writes(7, 6);
    let mut bytes = directory.read("log").unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    // Add files of the older format, left by a version that did not flush their removal.
    for (name, bytes) in
        [("log", &bytes[..]), ("state", b"raftglass disk 1\nterm 1"), ("log-1", b"1 1 no-op")]
    {
        let written = directory.write(name, bytes).unwrap();
        directory.flush(written).unwrap();
    }
    let mut file = open(&directory);
    assert!(file.recover().is_err() && !file.is_new());
    assert!(file.write(&history.next_write()).is_err());
    assert_eq!(directory.names().unwrap(), ["log", "log-1", "state"]);
    assert_eq!(directory.read("log").unwrap(), bytes);
}

/// Files of the older format reappear if their removal was not flushed, and an older version of the server
/// may continue from them.
#[test]
fn leftover_cell_files_are_removed_unless_they_have_diverged() {
    let put = |directory: &mut SimulatedDirectory, history: &History| {
        for (key, text) in history.cells.iter() {
            let written = directory.write(&key.replace('/', "-"), text.as_bytes()).unwrap();
            directory.flush(written).unwrap();
        }
    };
    for seed in 0..12 {
        let (mut history, mut directory) = cell_format_directory(seed, 70);
        let before = History::with_entries(seed, 70);
        let write = Write { term: history.disk.term().next(), ..history.next_write() };
        let kept = write.log.contains(history.disk.log().last());
        perform_write(&directory, &write).unwrap();
        put(&mut directory, &before);
        if kept {
            assert_eq!(recovered(&directory), {
                history.disk.complete(&write);
                history.disk.clone()
            });
            assert_eq!(directory.names().unwrap(), ["log", "state"]);
        }
        let mut ahead = before;
        let mut more = ahead.next_write();
        more.term = more.term.next().next().next();
        ahead.complete(&more);
        put(&mut directory, &ahead);
        let names = directory.names().unwrap();
        let refused = open(&directory).recover().unwrap_err();
        assert!(refused.to_string().contains("an older server version wrote entries"), "{refused}");
        assert_eq!(directory.names().unwrap(), names, "nothing is changed");
    }
}

/// A power loss or an editor may leave the marker in this condition.
#[test]
fn blank_or_edited_marker_is_rewritten() {
    let (_, mut directory, states) = log_with_writes(8, 4);
    let marker = directory.read("state").unwrap();
    for text in [&b""[..], b"\0\0\0\0", b"raftglass disk 2\r\nThis server's disk is"] {
        let written = directory.write("state", text).unwrap();
        directory.flush(written).unwrap();
        assert_eq!(Some(&recovered(&directory)), states.last());
        assert_eq!(directory.read("state").unwrap(), marker);
    }
}

/// Version 1, written by an earlier release, has no flushed length in its header.
#[test]
fn version_1_file_is_upgraded_unless_the_disk_is_full() {
    let released = std::path::Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../../tests/released/disks/log-file/S1/log");
    let bytes = std::fs::read(released).unwrap();
    for has_space in [true, false] {
        let mut directory = SimulatedDirectory::default();
        let written = directory.write("log", &bytes).unwrap();
        directory.flush(written).unwrap();
        directory.flush_names().unwrap();
        let mut file = open(&directory);
        let mut durable = file.recover().unwrap();
        assert_eq!(durable.log().last_index(), Index(89));
        for number in 0..3 {
            let mut log = durable.log().clone();
            let changed_from = log.append(Entry::command(durable.term(), *b"today"));
            let write = Write { term: durable.term(), vote: durable.vote(), log, changed_from };
            if !has_space && number == 0 {
                directory.fail_once(0, ErrorKind::StorageFull);
            }
            file.write(&write).unwrap();
            durable.complete(&write);
            assert!(directory.after_power_loss().iter().all(|crashed| recovered(crashed) == durable));
        }
        let first = if has_space { "raftglass log 2 flushed " } else { "raftglass log 1\n" };
        assert!(directory.read("log").unwrap().starts_with(first.as_bytes()));
        assert!(!directory.names().unwrap().contains(&"log.raftglass-temp".to_owned()));
    }
}
