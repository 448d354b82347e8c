//! A directory of the operating system's.

use super::names::LOCK;
use super::{Directory, OpenError};
use std::fs::{self, File, TryLockError};
use std::io::{self, ErrorKind, Seek as _, SeekFrom, Write as _};
use std::path::{self, Path, PathBuf};

/// What the file `lock` says once the directory has held a disk; any text does.
const USED: &str =
    "This directory has held a disk. If its other files are gone, its server does not start.\n";

/// A directory of the file system, locked against other processes until it is dropped or the process ends, in
/// whatever way. The lock is the operating system's, on the directory itself and on its file `lock`, which stays, and is empty
/// until the directory has held a disk.
#[derive(Debug)]
pub struct OsDirectory {
    path: PathBuf,
    lock: File,
    /// The directory itself, wherever it is moved to. Not every system opens one.
    folder: Option<File>,
    /// The file that was last appended to, and its name.
    appended: Option<(String, File)>,
}

impl OsDirectory {
    /// Opens a directory for one process; makes it, and those that it is in, if it is not there.
    ///
    /// # Errors
    /// [`OpenError::InUse`] if somebody else has it open; [`OpenError::Failed`] if it cannot be made, or no files in
    /// it.
    pub fn open(path: &Path) -> Result<OsDirectory, OpenError> {
        make(path).map_err(|error| OpenError::failed(path, error))?;
        // Where it is stays known if the process goes to another directory.
        let path = path::absolute(path).map_err(|error| OpenError::failed(path, error))?;
        let folder = if cfg!(unix) { File::open(&path).ok() } else { None };
        // Some network file systems lock no directories; the file is locked, too, and by older versions alone.
        if folder.as_ref().is_some_and(|folder| matches!(folder.try_lock(), Err(TryLockError::WouldBlock))) {
            return Err(OpenError::InUse(path));
        }
        let file = path.join(LOCK);
        let lock = File::options().create(true).truncate(false).write(true).open(&file);
        let lock = lock.map_err(|error| OpenError::failed(&file, error))?;
        match lock.try_lock() {
            Ok(()) => Ok(OsDirectory { path, lock, folder, appended: None }),
            Err(TryLockError::WouldBlock) => Err(OpenError::InUse(path)),
            Err(TryLockError::Error(error)) => Err(OpenError::failed(&file, error)),
        }
    }

    /// Where it was when it was opened.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// A file that stays open from one write to the next: it is the same one wherever the directory is moved to.
    fn file(&mut self, name: &str) -> io::Result<&mut File> {
        if self.appended.as_ref().is_none_or(|(open, _)| open != name) {
            let file = File::options().read(true).write(true).open(self.path.join(name))?;
            self.appended = Some((name.into(), file));
        }
        let (_, file) = self.appended.as_mut().ok_or(ErrorKind::NotFound)?;
        // What is written to a file that has no name is lost with the process.
        if is_removed(file)? {
            return Err(io::Error::new(ErrorKind::NotFound, "file was removed or replaced while in use"));
        }
        Ok(file)
    }
}

impl Directory for OsDirectory {
    type Written = File;

    fn names(&self) -> io::Result<Vec<String>> {
        let entries = fs::read_dir(&self.path)?;
        entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        fs::read(self.path.join(name))
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> io::Result<File> {
        let mut file = File::create(self.path.join(name))?;
        file.write_all(bytes)?;
        Ok(file)
    }

    fn flush(&mut self, written: File) -> io::Result<()> {
        written.sync_all()
    }

    fn rename(&mut self, from: &str, to: &str) -> io::Result<()> {
        self.appended = None;
        fs::rename(self.path.join(from), self.path.join(to))
    }

    fn remove(&mut self, name: &str) -> io::Result<()> {
        fs::remove_file(self.path.join(name))
    }

    fn flush_names(&mut self) -> io::Result<()> {
        self.folder.as_ref().map_or(Ok(()), flush_folder)
    }

    fn append(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let file = self.file(name)?;
        let end = file.seek(SeekFrom::End(0))?;
        file.write_all(bytes).and_then(|()| file.sync_data()).inspect_err(|_| {
            // Not flushed: a disk without room may fail for good if it is asked for more. The next start flushes it.
            let _ = file.set_len(end);
        })
    }

    fn cut(&mut self, name: &str, length: u64) -> io::Result<()> {
        let file = self.file(name)?;
        if file.metadata()?.len() <= length {
            return Ok(());
        }
        file.set_len(length)?;
        file.sync_all()
    }

    fn overwrite(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let file = self.file(name)?;
        file.rewind()?;
        file.write_all(bytes)
    }

    fn settle(&mut self, name: &str) -> io::Result<()> {
        let file = self.file(name)?;
        file.sync_all()?;
        forget(file)
    }

    fn used(&self) -> io::Result<bool> {
        Ok(self.lock.metadata()?.len() > 0)
    }

    fn mark_used(&mut self, used: bool) -> io::Result<()> {
        self.lock.set_len(0)?;
        self.lock.rewind()?;
        if used {
            self.lock.write_all(USED.as_bytes())?;
        }
        self.lock.sync_all()
    }
}

/// Makes a directory that survives the loss of power: whoever starts in it has not lost another.
fn make(path: &Path) -> io::Result<()> {
    let parent = match path.parent() {
        Some(parent) if parent != Path::new("") => parent,
        _ => Path::new("."),
    };
    if path.is_dir() {
        // Somebody may have made it just now. What it is in may be another's, who lets nobody flush it.
        let _ = File::open(parent).and_then(|parent| flush_folder(&parent));
        return Ok(());
    }
    make(parent)?;
    match fs::create_dir(path) {
        Err(error) if error.kind() == ErrorKind::AlreadyExists && !path.is_dir() => Err(io::Error::new(
            ErrorKind::NotADirectory,
            "expected a directory, found a file or a broken link",
        )),
        Err(error) if error.kind() != ErrorKind::AlreadyExists => Err(error),
        _ if cfg!(unix) => flush_folder(&File::open(parent)?),
        // Elsewhere a directory cannot be opened as a file; the file system's journal keeps renamings in order.
        _ => Ok(()),
    }
}

fn flush_folder(folder: &File) -> io::Result<()> {
    folder.sync_all().map_err(|error| match error.kind() {
        ErrorKind::InvalidInput => io::Error::new(
            ErrorKind::Unsupported,
            "this file system cannot flush a directory (common for network and shared folders): a power failure could \
             lose written data. Use a local disk",
        ),
        _ => error,
    })
}

#[cfg(unix)]
fn is_removed(file: &File) -> io::Result<bool> {
    Ok(std::os::unix::fs::MetadataExt::nlink(&file.metadata()?) == 0)
}

/// Elsewhere a file that is open cannot be removed.
#[cfg(not(unix))]
fn is_removed(_: &File) -> io::Result<bool> {
    Ok(false)
}

/// After a flush that has failed, Linux keeps the pages that it could not write and takes them for written (fsync(2)).
#[cfg(target_os = "linux")]
fn forget(file: &File) -> io::Result<()> {
    use rustix::fs::{Advice, fadvise};
    Ok(fadvise(file, 0, None, Advice::DontNeed)?)
}

#[cfg(not(target_os = "linux"))]
fn forget(_: &File) -> io::Result<()> {
    Ok(())
}
