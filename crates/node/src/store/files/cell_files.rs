//! Reads a directory of the first release, which has one file for each cell: `state`, or `log-65` for `log/65`.

use super::file_names::{FileKind, classify, is_own_file};
use super::{Directory, OpenError};
use crate::store::{Change, KeyValues, STATE, Storage as _};
use std::io;

/// The contents of a directory without a log file.
#[derive(Default)]
pub(super) struct CellFiles {
    /// The cells, not yet validated. Invalid UTF-8 is replaced with U+FFFD.
    pub(super) cells: KeyValues,
    /// The sorted names of unrelated files.
    pub(super) foreign: Vec<String>,
}

impl CellFiles {
    /// Loads all cells, and removes the temporary files that a crash has left.
    pub(super) fn read(directory: &mut impl Directory) -> Result<CellFiles, OpenError> {
        let mut files = CellFiles::default();
        let mut names = directory.names().map_err(|error| OpenError::failed("", error))?;
        names.sort_unstable();
        for name in names {
            files.load(directory, &name).map_err(|error| OpenError::failed(&name, error))?;
        }
        // Make the loaded state durable: a rename may be visible without being on disk yet.
        directory.flush_names().map_err(|error| OpenError::failed("", error))?;
        // Errors are ignored, so that a full disk can still be read. The first write sets the mark.
        if files.cells.get(STATE).is_some() && matches!(directory.used(), Ok(false)) {
            let _ = directory.mark_used(true);
        }
        Ok(files)
    }

    fn load(&mut self, directory: &mut impl Directory, name: &str) -> io::Result<()> {
        match classify(name) {
            FileKind::Cell(key) => {
                let value = String::from_utf8_lossy(&directory.read(name)?).into();
                self.cells.apply(&[Change::Set { key, value }]);
            }
            FileKind::Temporary if is_own_file(directory, name) => directory.remove(name)?,
            FileKind::Lock => {}
            FileKind::Temporary | FileKind::Foreign => self.foreign.push(name.to_owned()),
        }
        Ok(())
    }
}
