//! Cells in real files: what is found in a directory is read, refused or left alone, and never guessed.

use super::history::History;
use raftglass_node::store::{
    self, Corruption, Expected, FileStore, FoundContent, LogFile, OpenError, Storage,
};
use raftglass_raft::{Durable, Index, Log, Term, Write};
use std::fs;
use std::path::{Path, PathBuf};

/// An empty place for a test's directory, gone when the test has passed.
struct Place(PathBuf);

impl Place {
    fn new(test: &str) -> Place {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("store-{test}"));
        let _ = fs::remove_dir_all(&path);
        Place(path)
    }

    fn file(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    fn filled(test: &str, history: &History) -> Place {
        let place = Place::new(test);
        let mut store = FileStore::open(&place.0).unwrap();
        for (key, text) in history.cells.iter() {
            store.set(key, text).unwrap();
        }
        place
    }

    fn recover(&self) -> Result<Durable, Corruption> {
        store::recover(&FileStore::open(&self.0).unwrap())
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            let _ = fs::remove_dir_all(&self.0);
        }
    }
}

#[test]
fn a_directory_gives_back_what_it_was_given() {
    let mut history = History::with_entries(5, 150);
    let place = Place::filled("back", &history);
    for _ in 0..20 {
        let write = history.write();
        let mut store = FileStore::open(&place.0).unwrap();
        let changes = store::changes(&store, &write);
        store::apply(&mut store, &changes).unwrap();
        drop(store);
        history.complete(&write);
        assert_eq!(place.recover().as_ref(), Ok(&history.disk));
        let mut files: Vec<String> = fs::read_dir(&place.0)
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap().replace("log-", "log/"))
            .filter(|name| name != "lock")
            .collect();
        let mut cells: Vec<&str> = history.cells.iter().map(|(key, _)| key).collect();
        files.sort();
        cells.sort();
        assert_eq!(files, cells, "a file for each cell and no other");
    }
}

#[test]
fn a_new_directory_is_made_with_those_that_it_is_in() {
    let place = Place::new("new");
    let inner = place.file("a/b");
    assert_eq!(store::recover(&FileStore::open(&inner).unwrap()), Ok(Durable::default()));
    assert!(inner.is_dir());
}

#[test]
fn flipped_bits_and_cut_files_are_refused_or_harmless_and_the_file_is_named() {
    let history = History::with_entries(9, 70);
    let place = Place::filled("flipped", &history);
    let mut refused = 0;
    for name in ["state", "log-1"] {
        let path = place.file(name);
        let bytes = fs::read(&path).unwrap();
        let flipped = (0..bytes.len()).step_by(7).map(|at| {
            let mut bytes = bytes.clone();
            bytes[at] ^= 1 << (at % 8);
            bytes
        });
        let cut = (0..bytes.len()).step_by(50).map(|length| bytes[..length].to_vec());
        for damaged in flipped.chain(cut) {
            fs::write(&path, &damaged).unwrap();
            match place.recover() {
                Ok(found) => assert_eq!(found, history.disk),
                Err(corruption) => {
                    let store = FileStore::open(&place.0).unwrap();
                    let named = store.path_of(&corruption.cell);
                    // The chain may break where the next block goes on from it.
                    assert!(named == path || (name == "log-1" && named == place.file("state")), "{named:?}");
                    refused += 1;
                }
            }
            assert_eq!(fs::read(&path).unwrap(), damaged, "nothing is changed");
        }
        fs::write(&path, &bytes).unwrap();
    }
    assert!(refused > 100, "only {refused}");
    fs::remove_file(place.file("log-1")).unwrap();
    assert_eq!(&*place.recover().unwrap_err().cell, "log/1");
}

#[test]
fn a_file_without_a_disk_is_not_a_new_disk() {
    let place = Place::filled("stateless", &History::with_entries(9, 70));
    fs::remove_file(place.file("state")).unwrap();
    assert_eq!(&*place.recover().unwrap_err().cell, "state");
}

/// Up to 64 entries, all of a disk lies in `state`.
#[test]
fn a_disk_whose_only_file_is_gone_is_not_a_new_disk() {
    let place = Place::filled("gone", &History::with_entries(9, 30));
    fs::remove_file(place.file("state")).unwrap();
    for _ in 0..2 {
        let Corruption { cell, line, found, expected } = place.recover().unwrap_err();
        assert_eq!((&*cell, line, found, expected), ("state", None, FoundContent::Nothing, Expected::State));
    }
    fs::write(place.file("state"), "").unwrap();
    assert_eq!(place.recover().unwrap_err().found, FoundContent::Nothing, "there, and empty");
    let mut store = FileStore::open(&place.0).unwrap();
    let wipe = store::wipe(&store);
    store::apply(&mut store, &wipe).unwrap();
    drop(store);
    assert_eq!(place.recover(), Ok(Durable::default()), "wiped on purpose");
}

/// As one that was written before directories were marked.
#[test]
fn an_unmarked_disk_is_marked_when_it_is_opened() {
    let history = History::with_entries(9, 30);
    let place = Place::filled("unmarked", &history);
    fs::write(place.file("lock"), "").unwrap();
    assert_eq!(place.recover().as_ref(), Ok(&history.disk));
    fs::remove_file(place.file("state")).unwrap();
    assert!(place.recover().is_err());
}

#[test]
fn foreign_files_are_told_and_left_alone() {
    let history = History::with_entries(2, 30);
    let place = Place::filled("foreign", &history);
    let names = ["README", "log-", "log-x", "state~", "states.new"];
    for name in names {
        fs::write(place.file(name), name).unwrap();
    }
    fs::create_dir(place.file("lost+found")).unwrap();
    let store = FileStore::open(&place.0).unwrap();
    assert_eq!(store.foreign(), ["README", "log-", "log-x", "lost+found", "states.new", "state~"]);
    assert_eq!(store::recover(&store).as_ref(), Ok(&history.disk));
    assert!(names.iter().all(|name| fs::read(place.file(name)).unwrap() == name.as_bytes()));
}

#[test]
fn a_file_that_looks_like_a_block_and_is_none_is_refused() {
    for name in ["log-2", "log-0", "log-001", "log-641"] {
        let place = Place::filled("looks", &History::with_entries(2, 30));
        fs::write(place.file(name), "1 1 no-op").unwrap();
        assert_eq!(*place.recover().unwrap_err().cell, *name.replace('-', "/"));
    }
}

#[test]
fn what_a_killed_process_was_writing_is_cleared_away() {
    let history = History::with_entries(2, 30);
    let place = Place::filled("leftover", &history);
    for name in ["state.new", "log-65.new"] {
        fs::write(place.file(name), "raftgla").unwrap();
    }
    assert_eq!(place.recover().as_ref(), Ok(&history.disk));
    assert!(!place.file("state.new").exists() && !place.file("log-65.new").exists());
}

#[test]
fn one_directory_has_one_user_at_a_time() {
    let place = Place::new("lock");
    let first = FileStore::open(&place.0).unwrap();
    let second = FileStore::open(&place.0);
    assert!(matches!(&second, Err(OpenError::InUse(path)) if *path == place.0), "{second:?}");
    drop(first);
    FileStore::open(&place.0).unwrap();
}

/// Whoever tidies up does not let a second server in.
#[cfg(unix)]
#[test]
fn a_directory_whose_lock_was_removed_still_has_one_user() {
    let place = Place::new("unlocked");
    let first = LogFile::open(&place.0).unwrap();
    fs::remove_file(place.file("lock")).unwrap();
    assert!(matches!(LogFile::open(&place.0), Err(OpenError::InUse(_))));
    drop(first);
    LogFile::open(&place.0).unwrap();
}

fn vote(term: u64) -> Write {
    Write { term: Term(term), vote: None, log: Log::default(), changed_from: Index(1) }
}

#[cfg(unix)]
#[test]
fn a_log_goes_on_where_its_directory_is_moved_to_and_not_once_it_is_removed() {
    let (place, moved) = (Place::new("before"), Place::new("after"));
    let mut file = LogFile::open(&place.0).unwrap();
    file.write(&vote(1)).unwrap();
    fs::rename(&place.0, &moved.0).unwrap();
    file.write(&vote(2)).unwrap();
    drop(file);
    let mut file = LogFile::open(&moved.0).unwrap();
    assert_eq!(file.recover().unwrap().term(), Term(2));
    fs::rename(moved.file("log"), moved.file("kept")).unwrap();
    fs::remove_file(moved.file("kept")).unwrap();
    assert!(file.write(&vote(3)).is_err(), "nobody would find it");
}

#[test]
fn a_directory_that_cannot_be_read_is_an_error_that_names_the_file() {
    let place = Place::new("unreadable");
    fs::create_dir_all(place.file("state")).unwrap();
    let error = FileStore::open(&place.0).unwrap_err();
    assert!(error.to_string().starts_with(&*place.file("state").to_string_lossy()), "{error}");
    fs::write(place.file("file"), "").unwrap();
    let error = FileStore::open(&place.file("file/data")).unwrap_err();
    assert!(error.to_string().contains("file"), "{error}");
}
