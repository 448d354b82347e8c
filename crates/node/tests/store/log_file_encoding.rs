//! Tests of the bytes that `LogFile` writes, and of their cost.

use super::log_file_verdicts::directory_with;
use super::os_directory::TestDir;
use super::simulated_directory::SimulatedDirectory;
use crate::allocator::measure;
use raftglass_node::store::{Directory as _, LogFile};
use raftglass_raft::{Entry, Index, Log, ServerId, Term, Write};
use std::fs;
use std::path::Path;

/// These logs have no replaced entries, so each write's log is a prefix of the last one.
#[test]
fn repeating_the_writes_of_a_released_log_gives_the_same_bytes() {
    let disks = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/released/disks");
    for name in ["file-disk/S1/log", "met-peers/S2/log", "admitted/S2/log"] {
        let released = fs::read_to_string(disks.join(name)).unwrap();
        let original = LogFile::with_directory(directory_with(released.as_bytes())).unwrap();
        let directory = SimulatedDirectory::default();
        let mut file = LogFile::with_directory(directory.clone()).unwrap();
        file.set_owner(original.owner().unwrap());
        let mut changed_from = Index(1);
        // The first state line is written with the header.
        for line in released.lines().filter(|line| line.starts_with("term ")).skip(1) {
            let words: Vec<&str> = line.split([' ', '@']).collect();
            let term = Term(words[1].parse().unwrap());
            let vote = words[3].strip_prefix('S').and_then(|number| ServerId::new(number.parse().unwrap()));
            let next = Index(words[5].parse().unwrap()).next();
            let mut log = original.recover().unwrap().log().clone();
            log.truncate_from(next);
            file.write(&Write { term, vote, log, changed_from }).unwrap();
            changed_from = next;
        }
        assert_eq!(String::from_utf8(directory.read("log").unwrap()).unwrap(), released, "{name}");
    }
}

#[test]
fn a_write_does_not_allocate_for_each_entry() {
    let dir = TestDir::new("allocations");
    let mut file = LogFile::create(&dir.0).unwrap();
    let commands = (0..10_000_u32).map(|number| Entry::command(Term(1), number.to_be_bytes()));
    let log: Log = commands.collect();
    let write = Write { term: Term(1), vote: None, log, changed_from: Index(1) };
    let ((), usage) = measure(|| file.write(&write).unwrap());
    assert!(usage.count < 40, "{} allocations", usage.count);
}
