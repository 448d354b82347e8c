//! Tests of `LogFile` on the real file system, also with the first release's files: recovery, corruption, unrelated files and
//! locking.

use super::write_generator::History;
use crate::allocator::measure;
use raftglass_node::store::{Corruption, Expected, FoundContent, LogFile, OpenError};
use raftglass_raft::{Durable, Entry, Index, Log, Term, Write};
use std::fs;
use std::path::{Path, PathBuf};

/// A temporary directory path for one test. The directory is removed if the test passes.
pub struct TestDir(pub PathBuf);

impl TestDir {
    pub fn new(test: &str) -> TestDir {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("store-{test}"));
        let _ = fs::remove_dir_all(&path);
        TestDir(path)
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    /// Returns a directory of the first release, with one file for each cell.
    fn filled(test: &str, history: &History) -> TestDir {
        let dir = TestDir::new(test);
        fs::create_dir_all(&dir.0).unwrap();
        fs::write(dir.file("member"), "S1 of S1\n").unwrap();
        for (key, text) in history.cells.iter() {
            fs::write(dir.file(&key.replace('/', "-")), &**text).unwrap();
        }
        dir
    }

    fn recover(&self) -> Result<Durable, Corruption> {
        LogFile::open(&self.0).unwrap().recover()
    }
}

impl Drop for TestDir {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            let _ = fs::remove_dir_all(&self.0);
        }
    }
}

#[test]
fn opening_never_creates() {
    let dir = TestDir::new("missing");
    assert!(matches!(LogFile::open(&dir.0), Err(OpenError::Missing(_))));
    assert!(!dir.0.exists());
    fs::create_dir_all(dir.file("lost+found")).unwrap();
    assert!(matches!(LogFile::open(&dir.0), Err(OpenError::Missing(_))));
    assert_eq!(fs::read_dir(&dir.0).unwrap().count(), 1);
}

#[test]
fn creating_makes_parent_directories_and_never_replaces_data() {
    let dir = TestDir::new("new");
    let inner = dir.file("a/b");
    drop(LogFile::create(&inner).unwrap());
    assert_eq!(LogFile::open(&inner).unwrap().recover(), Ok(Durable::default()));
    LogFile::create(&inner).unwrap().write(&vote(1)).unwrap();
    assert!(matches!(LogFile::create(&inner), Err(OpenError::Exists(_))));
    assert_eq!(LogFile::open(&inner).unwrap().recover().unwrap().term(), Term(1));
    for name in ["log", "state"] {
        fs::remove_file(inner.join(name)).unwrap();
        assert!(matches!(LogFile::create(&inner), Err(OpenError::Exists(_))), "without {name}");
    }
}

#[test]
fn reports_the_file_with_flipped_bits_or_truncation() {
    let history = History::with_entries(9, 70);
    let dir = TestDir::filled("flipped", &history);
    let mut refused = 0;
    for name in ["state", "log-1"] {
        let path = dir.file(name);
        let bytes = fs::read(&path).unwrap();
        let flipped = (0..bytes.len()).step_by(7).map(|at| {
            let mut bytes = bytes.clone();
            bytes[at] ^= 1 << (at % 8);
            bytes
        });
        let cut = (0..bytes.len()).step_by(50).map(|length| bytes[..length].to_vec());
        for damaged in flipped.chain(cut) {
            fs::write(&path, &damaged).unwrap();
            match dir.recover() {
                Ok(found) => assert_eq!(found, history.disk),
                Err(corruption) => {
                    let store = LogFile::open(&dir.0).unwrap();
                    let named = store.path_of(&corruption.cell);
                    // The break in the chain may be detected only in the next cell.
                    assert!(named == path || (name == "log-1" && named == dir.file("state")), "{named:?}");
                    refused += 1;
                }
            }
            assert_eq!(fs::read(&path).unwrap(), damaged, "nothing is changed");
        }
        fs::write(&path, &bytes).unwrap();
    }
    assert!(refused > 100, "only {refused}");
    fs::remove_file(dir.file("log-1")).unwrap();
    assert_eq!(&*dir.recover().unwrap_err().cell, "log/1");
}

#[test]
fn blocks_without_state_are_not_a_new_disk() {
    let dir = TestDir::filled("stateless", &History::with_entries(9, 70));
    fs::remove_file(dir.file("state")).unwrap();
    assert_eq!(&*dir.recover().unwrap_err().cell, "state");
}

/// With up to 64 entries, `state` is the only cell.
#[test]
fn a_disk_whose_only_file_is_gone_is_not_a_new_disk() {
    let dir = TestDir::filled("gone", &History::with_entries(9, 30));
    fs::write(dir.file("lock"), "used").unwrap();
    fs::remove_file(dir.file("state")).unwrap();
    for _ in 0..2 {
        let Corruption { cell, line, found, expected } = dir.recover().unwrap_err();
        assert_eq!((&*cell, line, found, expected), ("log", None, FoundContent::Nothing, Expected::State));
    }
    fs::write(dir.file("state"), "").unwrap();
    assert_eq!(dir.recover().unwrap_err().found, FoundContent::Nothing, "the file exists but is empty");
}

/// Older versions did not mark their directories.
#[test]
fn an_unmarked_disk_is_marked_when_it_is_opened() {
    let history = History::with_entries(9, 30);
    let dir = TestDir::filled("unmarked", &history);
    fs::write(dir.file("lock"), "").unwrap();
    assert_eq!(dir.recover().as_ref(), Ok(&history.disk));
    fs::remove_file(dir.file("state")).unwrap();
    assert!(dir.recover().is_err());
}

#[test]
fn unrelated_files_are_listed_and_untouched() {
    let history = History::with_entries(2, 30);
    let dir = TestDir::filled("foreign", &history);
    let names = ["README", "log-", "log-x", "state~", "states.new"];
    for name in names {
        fs::write(dir.file(name), name).unwrap();
    }
    fs::create_dir(dir.file("lost+found")).unwrap();
    let store = LogFile::open(&dir.0).unwrap();
    assert_eq!(store.foreign(), ["README", "log-", "log-x", "lost+found", "member", "states.new", "state~"]);
    assert_eq!(store.recover().as_ref(), Ok(&history.disk));
    assert!(names.iter().all(|name| fs::read(dir.file(name)).unwrap() == name.as_bytes()));
}

#[test]
fn rejects_a_block_file_with_an_invalid_index() {
    for name in ["log-2", "log-0", "log-001", "log-641"] {
        let dir = TestDir::filled("looks", &History::with_entries(2, 30));
        fs::write(dir.file(name), "1 1 no-op").unwrap();
        assert_eq!(*dir.recover().unwrap_err().cell, *name.replace('-', "/"));
    }
}

#[test]
fn removes_leftover_temporary_files() {
    let history = History::with_entries(2, 30);
    let dir = TestDir::filled("leftover", &history);
    for name in ["state.new", "log-65.new"] {
        fs::write(dir.file(name), "raftgla").unwrap();
    }
    assert_eq!(dir.recover().as_ref(), Ok(&history.disk));
    assert!(!dir.file("state.new").exists() && !dir.file("log-65.new").exists());
}

#[test]
fn directory_is_locked_exclusively() {
    let dir = TestDir::new("lock");
    let first = LogFile::create(&dir.0).unwrap();
    let second = LogFile::open(&dir.0);
    assert!(matches!(&second, Err(OpenError::InUse(path)) if *path == dir.0), "{second:?}");
    drop(first);
    LogFile::open(&dir.0).unwrap();
}

/// Deleting the lock file must not allow a second server to open the directory.
#[cfg(unix)]
#[test]
fn directory_stays_locked_after_the_lock_file_is_removed() {
    let dir = TestDir::new("unlocked");
    let first = LogFile::create(&dir.0).unwrap();
    fs::remove_file(dir.file("lock")).unwrap();
    assert!(matches!(LogFile::open(&dir.0), Err(OpenError::InUse(_))));
    drop(first);
    LogFile::open(&dir.0).unwrap();
}

fn vote(term: u64) -> Write {
    Write { term: Term(term), vote: None, log: Log::default(), changed_from: Index(1) }
}

#[cfg(unix)]
#[test]
fn log_file_survives_a_directory_move_but_fails_once_removed() {
    let (dir, moved) = (TestDir::new("before"), TestDir::new("after"));
    let mut file = LogFile::create(&dir.0).unwrap();
    file.write(&vote(1)).unwrap();
    fs::rename(&dir.0, &moved.0).unwrap();
    file.write(&vote(2)).unwrap();
    drop(file);
    let mut file = LogFile::open(&moved.0).unwrap();
    assert_eq!(file.recover().unwrap().term(), Term(2));
    fs::rename(moved.file("log"), moved.file("kept")).unwrap();
    fs::remove_file(moved.file("kept")).unwrap();
    assert!(file.write(&vote(3)).is_err(), "a write to an unlinked file would be lost");
}

#[test]
fn a_directory_that_cannot_be_read_is_an_error_that_names_the_file() {
    let dir = TestDir::new("unreadable");
    fs::create_dir_all(dir.file("state")).unwrap();
    let error = LogFile::create(&dir.0).unwrap_err();
    assert!(error.to_string().starts_with(&*dir.file("state").to_string_lossy()), "{error}");
    fs::write(dir.file("file"), "").unwrap();
    let error = LogFile::create(&dir.file("file/data")).unwrap_err();
    assert!(error.to_string().contains("file"), "{error}");
}

#[test]
fn opening_a_log_needs_little_more_memory_than_its_entries() {
    for byte in [b'x', 0] {
        let dir = TestDir::new("memory");
        let log: Log = (0..1000).map(|_| Entry::command(Term(1), [byte; 1000].as_slice())).collect();
        let write = Write { term: Term(1), vote: None, log, changed_from: Index(1) };
        LogFile::create(&dir.0).unwrap().write(&write).unwrap();
        // An operator's copy, whose name is that of a block in the older format.
        fs::copy(dir.file("log"), dir.file("log-1")).unwrap();

        let (file, usage) = measure(|| LogFile::open(&dir.0).unwrap());
        assert_eq!(file.recover(), Ok(Durable::recovered(Term(1), None, write.log)));
        assert!((1_000_000..1_300_000).contains(&usage.peak), "{} bytes", usage.peak);
    }
}
