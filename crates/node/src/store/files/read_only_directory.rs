//! A `Directory` that leaves the files unchanged, so that a log can be read from a read-only mount.

use super::file_names::LOCK;
use super::os_directory::{check_has_disk, drop_page_cache, file_names, open_stream};
use super::{Directory, OpenError};
use std::fs::{self, File, TryLockError};
use std::io::{self, BufRead};
use std::path::{Path, PathBuf};

/// The directory of a stopped server, which cannot start until this value is dropped.
///
/// All changes are discarded. Opening a log repairs and converts its files, but reads nothing that it has changed.
pub(super) struct ReadOnlyDirectory {
    path: PathBuf,
    /// Handles with shared locks, which conflict with those of an [`OsDirectory`](super::OsDirectory).
    locks: Vec<File>,
}

impl ReadOnlyDirectory {
    pub(super) fn open(path: &Path) -> Result<ReadOnlyDirectory, OpenError> {
        check_has_disk(path)?;
        let mut directory = ReadOnlyDirectory { path: path.into(), locks: Vec::new() };
        // The file may be missing, and some systems cannot open or lock a directory.
        for handle in [File::open(path), File::open(path.join(LOCK))].into_iter().flatten() {
            if matches!(handle.try_lock_shared(), Err(TryLockError::WouldBlock)) {
                return Err(OpenError::InUse(path.into()));
            }
            directory.locks.push(handle);
        }
        Ok(directory)
    }
}

impl Drop for ReadOnlyDirectory {
    fn drop(&mut self) {
        // A child process may share the handles, as with an `OsDirectory`.
        self.locks.iter().for_each(|handle| _ = handle.unlock());
    }
}

impl Directory for ReadOnlyDirectory {
    type Written = ();

    fn names(&self) -> io::Result<Vec<String>> {
        file_names(&self.path)
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        fs::read(self.path.join(name))
    }

    fn read_as_stream(&self, name: &str) -> io::Result<Box<dyn BufRead + '_>> {
        open_stream(&self.path.join(name))
    }

    fn used(&self) -> io::Result<bool> {
        Ok(fs::metadata(self.path.join(LOCK)).is_ok_and(|lock| lock.len() > 0))
    }

    fn settle(&mut self, name: &str) -> io::Result<()> {
        drop_page_cache(&File::open(self.path.join(name))?)
    }

    fn write(&mut self, _: &str, _: &[u8]) -> io::Result<()> {
        Ok(())
    }

    fn flush(&mut self, (): ()) -> io::Result<()> {
        Ok(())
    }

    fn rename(&mut self, _: &str, _: &str) -> io::Result<()> {
        Ok(())
    }

    fn remove(&mut self, _: &str) -> io::Result<()> {
        Ok(())
    }

    fn flush_names(&mut self) -> io::Result<()> {
        Ok(())
    }

    fn append(&mut self, _: &str, _: &[u8]) -> io::Result<()> {
        Ok(())
    }

    fn cut(&mut self, _: &str, _: u64) -> io::Result<()> {
        Ok(())
    }

    fn overwrite(&mut self, _: &str, _: &[u8]) -> io::Result<()> {
        Ok(())
    }

    fn mark_used(&mut self, _: bool) -> io::Result<()> {
        Ok(())
    }
}
