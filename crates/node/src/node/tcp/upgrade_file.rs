//! The `upgrade` file, which records where the entries of earlier versions end in the log.
//!
//! The second line is present once it is known that version 0.2 skipped a panic in those entries; see
//! [`old_panics`](super::old_panics). In a log that this version began, the index and term are 0.
//!
//! ```text
//! index 6 term 2
//! skips panics
//! ```
//!
//! These are not lines of the `member` file, because earlier versions would refuse it after a rollback.

use crate::runtime::atomic_file::write_atomically;
use raftglass_raft::{EntryId, Index, Term};
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Name of the file in a data directory.
pub(super) const FILE_NAME: &str = "upgrade";

const SKIPS_LINE: &str = "skips panics";

/// The contents of the `upgrade` file.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Upgrade {
    /// Upper bounds for the index and term of the entries that earlier versions logged. The term excludes a
    /// newer entry that has overwritten one of them.
    pub(super) last_old_entry: EntryId,
    /// Whether the server continues after a panic in one of those entries.
    pub(super) skips_panics: bool,
}

impl Upgrade {
    /// Returns whether an earlier version logged `entry`.
    pub(super) fn is_old(self, entry: EntryId) -> bool {
        entry.index <= self.last_old_entry.index && entry.term <= self.last_old_entry.term
    }

    fn parse(text: &str) -> Option<Upgrade> {
        let mut lines = text.trim_start_matches('\u{feff}').trim().lines().map(str::trim);
        let (index, term) = lines.next()?.strip_prefix("index ")?.split_once(" term ")?;
        let last_old_entry = EntryId { index: Index(index.parse().ok()?), term: Term(term.parse().ok()?) };
        Some(Upgrade { last_old_entry, skips_panics: lines.any(|line| line == SKIPS_LINE) })
    }

    fn format(self) -> String {
        let EntryId { index, term } = self.last_old_entry;
        let skips = if self.skips_panics { format!("{SKIPS_LINE}\n") } else { String::new() };
        format!("index {index} term {term}\n{skips}")
    }
}

/// A running server's `upgrade` file. Shared between the server's threads.
pub(super) struct UpgradeFile {
    data: PathBuf,
    contents: Mutex<Upgrade>,
}

impl UpgradeFile {
    /// Reads the file in the directory `data`, or creates it with `last_old_entry` if it is missing. An invalid
    /// file counts as one without old entries, so that the server stops at every panic.
    ///
    /// # Errors
    /// Returns an error if the file cannot be read or created.
    pub(super) fn open(data: &Path, last_old_entry: EntryId) -> io::Result<UpgradeFile> {
        let file = UpgradeFile { data: data.into(), contents: Mutex::default() };
        match fs::read(data.join(FILE_NAME)) {
            Ok(bytes) => *file.lock() = Upgrade::parse(&String::from_utf8_lossy(&bytes)).unwrap_or_default(),
            Err(error) if error.kind() == ErrorKind::NotFound => {
                file.set(Upgrade { last_old_entry, skips_panics: false })?;
            }
            Err(error) => return Err(error),
        }
        Ok(file)
    }

    pub(super) fn get(&self) -> Upgrade {
        *self.lock()
    }

    /// Writes and flushes the file, and only then updates the contents in memory.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn set(&self, upgrade: Upgrade) -> io::Result<()> {
        let mut contents = self.lock();
        write_atomically(&self.data, FILE_NAME, &upgrade.format())?;
        *contents = upgrade;
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, Upgrade> {
        self.contents.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(index: u64, term: u64) -> EntryId {
        EntryId { index: Index(index), term: Term(term) }
    }

    #[test]
    fn round_trips_also_after_an_editor_has_saved_it() {
        for skips_panics in [false, true] {
            let upgrade = Upgrade { last_old_entry: entry(6, 2), skips_panics };
            let edited = format!("\u{feff}{}\r\n", upgrade.format().replace('\n', " \r\n"));
            assert_eq!([Upgrade::parse(&upgrade.format()), Upgrade::parse(&edited)], [Some(upgrade); 2]);
        }
        assert_eq!(Upgrade::parse(SKIPS_LINE), None);
    }

    #[test]
    fn entry_that_overwrites_an_old_one_is_not_old() {
        let upgrade = Upgrade { last_old_entry: entry(6, 2), skips_panics: true };
        let is_old = [entry(1, 1), entry(6, 2), entry(7, 2), entry(5, 3)].map(|entry| upgrade.is_old(entry));
        assert_eq!(is_old, [true, true, false, false]);
    }
}
