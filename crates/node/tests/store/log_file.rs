//! The log file: a kill or a loss of power at any moment leaves what was or what is to be, and what was damaged
//! otherwise is refused.

use super::history::History;
use super::power::Powered;
use raftglass_node::store::{
    Corruption, Directory as _, FileStore, FoundContent, LogFile, Storage as _, StorageError,
};
use raftglass_raft::{Durable, Entry, Index, Log, ServerId, Term, Write};
use std::io::ErrorKind;

fn open(directory: &Powered) -> LogFile<Powered> {
    LogFile::on(directory.clone()).unwrap()
}

fn recovered(directory: &Powered) -> Durable {
    open(directory).recover().unwrap()
}

/// Opens the directory and carries the write out.
fn carry_out(directory: &Powered, write: &Write) -> Result<(), StorageError> {
    let file = LogFile::on(directory.clone());
    file.map_err(|error| StorageError::Failed(error.to_string()))?.write(write)
}

/// A directory with the log file of so many writes, and what it held after each of them.
fn written(seed: u64, writes: usize) -> (History, Powered, Vec<Durable>) {
    let (mut history, directory) = (History::new(seed), Powered::default());
    let (mut file, mut held) = (open(&directory), vec![Durable::default()]);
    for _ in 0..writes {
        let write = history.write();
        file.write(&write).unwrap();
        history.disk.complete(&write);
        held.push(history.disk.clone());
    }
    (history, directory, held)
}

/// A directory of the older format, with a file for each cell.
fn older(seed: u64, entries: u64) -> (History, Powered) {
    let (history, directory) = (History::with_entries(seed, entries), Powered::default());
    let mut files = FileStore::on(directory.clone()).unwrap();
    history.cells.iter().for_each(|(key, text)| files.set(key, text).unwrap());
    (history, directory)
}

/// How many operations on files a write takes; after any number of them there is the old state or the new one.
fn operations_of(write: &Write, old: &Durable, directory: &Powered) -> usize {
    let mut new = old.clone();
    new.complete(write);
    let finished = |operations: &usize| {
        let directory = directory.killed();
        directory.fail_after(*operations, ErrorKind::Other);
        let finished = carry_out(&directory, write).is_ok();
        for left in directory.unplugged() {
            let found = recovered(&left);
            assert!(found == new || found == *old && !finished, "after {operations} operations");
            carry_out(&left, write).expect("the server goes on");
            assert!(left.unplugged().iter().all(|left| recovered(left) == new), "a finished write stays");
        }
        // What a server has seen after its restart, it has told others.
        let killed = directory.killed();
        let seen = recovered(&killed);
        assert!(
            killed.unplugged().iter().all(|left| recovered(left) == seen),
            "after {operations} operations"
        );
        finished
    };
    (0..).find(finished).expect("it ends")
}

#[test]
fn a_crash_in_a_write_leaves_the_old_state_or_the_new_one() {
    for seed in 0..30 {
        let (mut history, directory, held) = written(seed, seed as usize % 9);
        assert_eq!(recovered(&directory), *held.last().unwrap());
        let write = history.write();
        let operations = operations_of(&write, &history.disk, &directory);
        // Opening: flush, cut, flush, names, first line. Writing: the bytes and their flush; whether the
        // first line is written over is of no account.
        assert!(held.len() == 1 || operations == 7, "{operations} operations");
    }
}

#[test]
fn a_directory_of_the_older_format_goes_on_in_the_new_one_whatever_happens_on_the_way() {
    for entries in [0, 3, 64, 150] {
        let (mut history, directory) = older(entries + 1, entries);
        assert_eq!(recovered(&directory), history.disk);
        let write = history.write();
        operations_of(&write, &history.disk, &directory);
        carry_out(&directory, &write).unwrap();
        assert_eq!(directory.names().unwrap(), ["log", "state"], "the older files are gone");
        // What the first version of the server reads: it does not take the directory for a new disk.
        let refused = raftglass_node::store::recover(&FileStore::on(directory).unwrap()).unwrap_err();
        assert_eq!((&*refused.cell, refused.found), ("state", FoundContent::Version(2)));
    }
}

/// A server of its own loop may say so late.
#[test]
fn a_file_that_is_told_whose_it_is_after_a_write_keeps_that_write() {
    let (mut history, directory) = (History::new(4), Powered::default());
    let mut file = open(&directory);
    for owner in 0..4 {
        if let Some(owner) = ServerId::new(owner) {
            file.set_owner(owner);
        }
        let write = history.write();
        file.write(&write).unwrap();
        history.disk.complete(&write);
        assert_eq!(recovered(&directory), history.disk);
    }
    assert_eq!(open(&directory).owner(), ServerId::new(3));
}

/// Whatever term it is in: one that leads from its first start on stays in term 1.
#[test]
fn a_server_that_was_not_started_from_the_disk_writes_nothing() {
    let entry = |term: u64, text: &'static [u8]| Entry::command(Term(term), text);
    let write = |term: u64, vote: u8, log: &[Entry], changed_from: u64| Write {
        term: Term(term),
        vote: ServerId::new(vote),
        log: log.iter().cloned().collect(),
        changed_from: Index(changed_from),
    };
    let directory = Powered::default();
    let (first, second) = (entry(1, b"first"), entry(1, b"second"));
    let held = write(1, 1, &[first.clone(), second.clone()], 1);
    open(&directory).write(&held).unwrap();
    let before = recovered(&directory);
    for forgetful in [
        write(0, 0, &[], 1),
        write(1, 1, &[], 1),
        write(1, 1, std::slice::from_ref(&first), 1),
        write(1, 2, &held.log.iter_from(Index(1)).map(|(_, entry)| entry.clone()).collect::<Vec<_>>(), 3),
        write(7, 0, &[], 1),
        write(7, 0, &[first.clone(), entry(2, b"another"), second.clone()], 3),
    ] {
        let refused = carry_out(&directory, &forgetful).unwrap_err();
        assert!(refused.to_string().contains("was not started from its stored state"), "{refused}");
        assert_eq!(recovered(&directory), before);
    }
    for following in
        [write(1, 1, &[first.clone(), second, first.clone()], 3), write(7, 0, &[first, entry(7, b"x")], 2)]
    {
        carry_out(&directory, &following).unwrap();
    }
}

#[test]
fn a_byte_that_has_changed_is_refused() {
    let (_, directory, _) = written(7, 6);
    let whole = directory.read("log").unwrap();
    for place in 0..whole.len() {
        let mut bytes = whole.clone();
        bytes[place] ^= 1;
        let mut damaged = directory.killed();
        let written = damaged.write("log", &bytes).unwrap();
        damaged.flush(written).unwrap();
        let Err(refused) = open(&damaged).recover() else { panic!("byte {place} is not missed") };
        let line = whole[..place].iter().filter(|byte| **byte == b'\n').count() as u32 + 1;
        assert_eq!((&*refused.cell, refused.line), ("log", Some(line)), "byte {place}");
        assert_eq!(damaged.read("log").unwrap(), bytes, "nothing is changed");
    }
}

/// A log file, and the same with one write more as a loss of power leaves it right after: the first line does not know of
/// that yet.
fn with_last_write(command: &[u8]) -> (Durable, usize, Powered, Vec<u8>) {
    let (history, directory, _) = written(11, 5);
    let (before, old) = (directory.read("log").unwrap(), history.disk.clone());
    let entries = old.log().iter_from(Index(1)).map(|(_, entry)| entry.clone());
    let log: Log = entries.chain([Entry::command(old.term(), command)]).collect();
    let changed_from = log.last_index();
    carry_out(&directory, &Write { term: old.term(), vote: old.vote(), log, changed_from }).unwrap();
    let whole = directory.read("log").unwrap();
    let first = before.iter().position(|byte| *byte == b'\n').unwrap();
    (old, before.len(), directory, [&before[..first], &whole[first..]].concat())
}

/// What a server finds in a directory whose log file holds these bytes.
fn holding(directory: &Powered, bytes: &[u8]) -> Result<Durable, Corruption> {
    let mut damaged = directory.killed();
    let written = damaged.write("log", bytes).unwrap();
    damaged.flush(written).unwrap();
    let found = open(&damaged).recover();
    assert!(found.is_ok() || damaged.read("log").unwrap() == bytes, "what is refused is not changed");
    found
}

#[test]
fn a_last_write_without_its_end_or_a_sector_is_cut_off_and_other_zeros_are_refused() {
    let (old, before, directory, whole) = with_last_write(&[b'x'; 2000]);
    let with_zeros = |from: usize, to: usize| {
        let mut bytes = whole.clone();
        bytes[from..to].fill(0);
        holding(&directory, &bytes)
    };
    for end in before..whole.len() {
        assert_eq!(holding(&directory, &whole[..end]).as_ref(), Ok(&old), "{end} bytes");
    }
    for sector in (0..whole.len()).step_by(512) {
        let (from, to) = (sector.max(before), whole.len().min(sector + 512));
        assert!(from >= to || with_zeros(from, to).as_ref() == Ok(&old), "from {from} to {to}");
    }
    for place in 0..whole.len() {
        assert!(with_zeros(place, place + 1).is_err(), "byte {place}");
    }
}

/// Such as one that stores what the server's own files look like.
#[test]
fn no_command_makes_an_unfinished_write_look_like_damage() {
    let command = "term from 9 term 1 vote none last 2@1 from 9 #0a1b2c3d ".repeat(40);
    let (old, before, directory, whole) = with_last_write(command.as_bytes());
    for sector in (before.next_multiple_of(512)..whole.len()).step_by(512) {
        let mut bytes = whole.clone();
        let end = bytes.len().min(sector + 512);
        bytes[sector..end].fill(0);
        assert_eq!(holding(&directory, &bytes).as_ref(), Ok(&old), "sector at {sector}");
    }
}

/// As an interrupted copy, or a file system that has lost its end.
#[test]
fn a_file_that_lacks_what_was_flushed_is_refused() {
    let (_, directory, _) = written(11, 6);
    let whole = directory.read("log").unwrap();
    for end in 0..whole.len() {
        let refused = holding(&directory, &whole[..end]).expect_err("a part of the file");
        assert!(end < 60 || refused.to_string().contains("interrupted copy"), "{refused}");
    }
    let mut zeros = whole.clone();
    zeros[whole.len() / 2..].fill(0);
    assert!(holding(&directory, &zeros).is_err());
}

#[test]
fn a_lost_file_is_missed() {
    let (_, mut directory, _) = written(3, 2);
    directory.remove("log").unwrap();
    let lost = open(&directory).recover().unwrap_err();
    assert_eq!((&*lost.cell, lost.found), ("log", FoundContent::Nothing));
    assert!(!open(&directory).is_new());
}

#[test]
fn nothing_is_written_after_an_error() {
    let (mut history, directory, _) = written(5, 3);
    let mut file = open(&directory);
    directory.fail_after(0, ErrorKind::StorageFull);
    let write = history.write();
    assert_eq!(file.write(&write), Err(StorageError::Full));
    let attempted = directory.operations();
    assert_eq!(file.write(&write), Err(StorageError::Full));
    assert_eq!(directory.operations(), attempted);
}

/// One that could not be flushed may be seen by the next process, and be gone after a loss of power.
#[test]
fn a_write_that_has_failed_is_never_read_again() {
    for seed in 0..12 {
        let (mut history, directory, _) = written(seed, 4);
        let mut file = open(&directory);
        let write = history.write();
        // The bytes, or their flush.
        directory.fail_once(seed as usize % 2, ErrorKind::StorageFull);
        assert_eq!(file.write(&write), Err(StorageError::Full));
        let restarted = directory.killed();
        assert_eq!(recovered(&restarted), history.disk);
        assert!(restarted.unplugged().iter().all(|left| recovered(left) == history.disk));
        carry_out(&restarted, &write).expect("there is room again");
        history.disk.complete(&write);
        assert!(restarted.unplugged().iter().all(|left| recovered(left) == history.disk));
    }
}

/// The process was killed before it could cut the write off.
#[test]
fn what_memory_shows_and_the_disk_lacks_is_not_read() {
    for seed in 0..12 {
        let (mut history, directory, _) = written(seed, 4);
        directory.forgets();
        let mut file = open(&directory);
        directory.fail_after(1, ErrorKind::StorageFull);
        assert_eq!(file.write(&history.write()), Err(StorageError::Full));
        let restarted = directory.killed();
        assert_eq!(recovered(&restarted), history.disk);
        assert!(restarted.unplugged().iter().all(|left| recovered(left) == history.disk));
    }
}

#[test]
fn nothing_is_written_behind_damage() {
    let (mut history, mut directory, _) = written(7, 6);
    let mut bytes = directory.read("log").unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    // Left by a version that had not flushed their removal.
    for (name, bytes) in
        [("log", &bytes[..]), ("state", b"raftglass disk 1\nterm 1"), ("log-1", b"1 1 no-op")]
    {
        let written = directory.write(name, bytes).unwrap();
        directory.flush(written).unwrap();
    }
    let mut file = open(&directory);
    assert!(file.recover().is_err() && !file.is_new());
    assert!(file.write(&history.write()).is_err());
    assert_eq!(directory.names().unwrap(), ["log", "log-1", "state"]);
    assert_eq!(directory.read("log").unwrap(), bytes);
}

/// The files of the first format come back where their removal was not flushed, and an older version of the server may go on
/// with them.
#[test]
fn older_files_beside_the_log_are_removed_unless_a_server_has_gone_on_with_them() {
    let put = |directory: &mut Powered, history: &History| {
        for (key, text) in history.cells.iter() {
            let written = directory.write(&key.replace('/', "-"), text.as_bytes()).unwrap();
            directory.flush(written).unwrap();
        }
    };
    for seed in 0..12 {
        let (mut history, mut directory) = older(seed, 70);
        let before = History::with_entries(seed, 70);
        let write = Write { term: history.disk.term().next(), ..history.write() };
        let kept = write.log.contains(history.disk.log().last());
        carry_out(&directory, &write).unwrap();
        put(&mut directory, &before);
        if kept {
            assert_eq!(recovered(&directory), {
                history.disk.complete(&write);
                history.disk.clone()
            });
            assert_eq!(directory.names().unwrap(), ["log", "state"]);
        }
        let mut ahead = before;
        let mut more = ahead.write();
        more.term = more.term.next().next().next();
        ahead.complete(&more);
        put(&mut directory, &ahead);
        let names = directory.names().unwrap();
        let refused = open(&directory).recover().unwrap_err();
        assert!(refused.to_string().contains("an older server version wrote entries"), "{refused}");
        assert_eq!(directory.names().unwrap(), names, "nothing is changed");
    }
}

/// As a loss of power or an editor leaves it.
#[test]
fn a_marker_beside_the_log_that_says_nothing_is_written_again() {
    let (_, mut directory, held) = written(8, 4);
    let marker = directory.read("state").unwrap();
    for text in [&b""[..], b"\0\0\0\0", b"raftglass disk 2\r\nThis server's disk is"] {
        let written = directory.write("state", text).unwrap();
        directory.flush(written).unwrap();
        assert_eq!(Some(&recovered(&directory)), held.last());
        assert_eq!(directory.read("state").unwrap(), marker);
    }
}

/// As the last release wrote it: without a word of what is flushed.
#[test]
fn a_log_file_of_the_first_version_goes_on_in_todays_or_as_it_is_where_there_is_no_room() {
    let released =
        std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released/disks/log-file/S1/log");
    let bytes = std::fs::read(released).unwrap();
    for has_room in [true, false] {
        let mut directory = Powered::default();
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
            if !has_room && number == 0 {
                directory.fail_once(0, ErrorKind::StorageFull);
            }
            file.write(&write).unwrap();
            durable.complete(&write);
            assert!(directory.unplugged().iter().all(|left| recovered(left) == durable));
        }
        let first = if has_room { "raftglass log 2 flushed " } else { "raftglass log 1\n" };
        assert!(directory.read("log").unwrap().starts_with(first.as_bytes()));
        assert!(!directory.names().unwrap().contains(&"log.new".to_owned()));
    }
}
