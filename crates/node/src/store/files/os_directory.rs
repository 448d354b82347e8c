//! The `Directory` implementation for the real file system.

use super::file_names::LOCK;
use super::open_file::OpenFile;
use super::{Directory, OpenError, member_format};
use crate::store::key::{LOG, STATE};
use std::fs::{self, DirBuilder, File, OpenOptions, TryLockError};
use std::io::{self, BufRead, BufReader, ErrorKind, Seek as _, Write as _};
use std::path::{self, Path, PathBuf};

/// Contents of the file `lock` once the directory has held a server's state. Only its being non-empty
/// matters.
const USED_MARKER: &str =
    "This directory has held a disk. If its other files are gone, its server does not start.\n";

/// Size in bytes of each read from a file that is read as a stream.
const READ_BUFFER_BYTES: usize = 64 * 1024;

/// A [`Directory`] on the real file system, locked exclusively until it is dropped or the process exits.
///
/// The operating system's file locks are taken on the directory itself and on its file `lock`. That file is
/// never removed, and is empty until the directory has held a server's state.
///
/// [`append_padded`](Directory::append_padded) leaves up to 64 KiB of zeros at the end of a file. Dropping the
/// directory removes them.
#[derive(Debug)]
pub struct OsDirectory {
    path: PathBuf,
    lock: File,
    /// Handle to the directory itself, which stays valid if the directory is moved. `None` on systems that
    /// cannot open directories.
    handle: Option<File>,
    /// Name and handle of the file most recently modified in place, kept open for the next write.
    open_file: Option<(String, OpenFile)>,
}

impl OsDirectory {
    /// Opens and locks the directory of a server that has run before.
    ///
    /// # Errors
    /// Returns [`OpenError::Missing`], and creates nothing, if it has no file `log`, `state` or `member`. Returns
    /// [`OpenError::InUse`] if it is already locked, or [`OpenError::Failed`] on an I/O error.
    pub fn open(path: &Path) -> Result<OsDirectory, OpenError> {
        check_has_disk(path)?;
        OsDirectory::lock(path)
    }

    /// Creates the directory at `path` and its parents if necessary, and locks it. Its contents are not checked.
    /// On Unix, a new directory gets mode 700, and each new file in it 600.
    ///
    /// # Errors
    /// Returns [`OpenError::InUse`] if it is already locked, or [`OpenError::Failed`] if it or its lock file
    /// cannot be created.
    pub fn create(path: &Path) -> Result<OsDirectory, OpenError> {
        create_dir_durably(path, &private_directory()).map_err(|error| OpenError::failed(path, error))?;
        OsDirectory::lock(path)
    }

    fn lock(path: &Path) -> Result<OsDirectory, OpenError> {
        // An absolute path stays valid if the working directory changes.
        let path = path::absolute(path).map_err(|error| OpenError::failed(path, error))?;
        let handle = if cfg!(unix) { File::open(&path).ok() } else { None };
        // Lock the file as well: some network file systems cannot lock directories, and older versions lock
        // only the file.
        if handle.as_ref().is_some_and(|handle| matches!(handle.try_lock(), Err(TryLockError::WouldBlock))) {
            return Err(OpenError::InUse(path));
        }
        let file = path.join(LOCK);
        let lock = long_lived_options().create(true).truncate(false).write(true).open(&file);
        let lock = lock.map_err(|error| OpenError::failed(&file, error))?;
        match lock.try_lock() {
            Ok(()) => Ok(OsDirectory { path, lock, handle, open_file: None }),
            Err(TryLockError::WouldBlock) => Err(OpenError::InUse(path)),
            Err(TryLockError::Error(error)) => Err(OpenError::failed(&file, error)),
        }
    }

    /// Returns the absolute path that the directory had when it was opened.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Returns a handle to the file `name`. The handle is kept between writes, so it stays valid if the
    /// directory is moved.
    fn file_handle(&mut self, name: &str) -> io::Result<&mut OpenFile> {
        if self.open_file.as_ref().is_none_or(|(open, _)| open != name) {
            let file = long_lived_options().read(true).write(true).open(self.path.join(name))?;
            self.open_file = Some((name.into(), OpenFile::new(file)));
        }
        let (_, file) = self.open_file.as_mut().ok_or(ErrorKind::NotFound)?;
        file.check_not_removed()?;
        Ok(file)
    }
}

impl Drop for OsDirectory {
    fn drop(&mut self) {
        // Closing the file truncates its padding, which must happen before another server can write there.
        self.open_file = None;
        // Closing is not enough: a child process that another thread is spawning shares the handles, and thus
        // the locks, until it executes its program.
        for file in [&self.lock].into_iter().chain(&self.handle) {
            let _ = file.unlock();
        }
    }
}

impl Directory for OsDirectory {
    type Written = File;

    fn names(&self) -> io::Result<Vec<String>> {
        file_names(&self.path)
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        fs::read(self.path.join(name))
    }

    fn read_as_stream(&self, name: &str) -> io::Result<Box<dyn BufRead + '_>> {
        open_stream(&self.path.join(name))
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> io::Result<File> {
        self.open_file.take_if(|(open, _)| open == name);
        let mut file = create_private_file(&self.path.join(name))?;
        file.write_all(bytes)?;
        Ok(file)
    }

    fn flush(&mut self, written: File) -> io::Result<()> {
        written.sync_all()
    }

    fn rename(&mut self, from: &str, to: &str) -> io::Result<()> {
        self.open_file = None;
        fs::rename(self.path.join(from), self.path.join(to))
    }

    fn remove(&mut self, name: &str) -> io::Result<()> {
        self.open_file.take_if(|(open, _)| open == name);
        fs::remove_file(self.path.join(name))
    }

    fn flush_names(&mut self) -> io::Result<()> {
        self.handle.as_ref().map_or(Ok(()), sync_directory)
    }

    fn append(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        self.file_handle(name)?.append(bytes)
    }

    fn append_padded(&mut self, name: &str, end: u64, bytes: &[u8]) -> io::Result<()> {
        self.file_handle(name)?.append_padded(end, bytes)
    }

    fn reuse_padding(&mut self, name: &str, end: u64) -> io::Result<()> {
        self.file_handle(name)?.reuse_padding(end)
    }

    fn cut(&mut self, name: &str, length: u64) -> io::Result<()> {
        self.file_handle(name)?.cut(length)
    }

    fn overwrite(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        self.file_handle(name)?.overwrite(bytes)
    }

    fn settle(&mut self, name: &str) -> io::Result<()> {
        let file = self.file_handle(name)?.file();
        file.sync_all()?;
        drop_page_cache(file)
    }

    fn used(&self) -> io::Result<bool> {
        Ok(self.lock.metadata()?.len() > 0)
    }

    fn mark_used(&mut self, used: bool) -> io::Result<()> {
        self.lock.set_len(0)?;
        self.lock.rewind()?;
        if used {
            self.lock.write_all(USED_MARKER.as_bytes())?;
        }
        self.lock.sync_all()
    }
}

/// Returns [`OpenError::Missing`] unless `path` is the directory of a server.
pub(super) fn check_has_disk(path: &Path) -> Result<(), OpenError> {
    if path.is_file() {
        return Err(OpenError::failed(path, not_a_directory()));
    }
    // In every release, a server's directory has at least one of these.
    for name in [LOG, STATE, member_format::FILE_NAME] {
        let file = path.join(name);
        if file.try_exists().map_err(|error| OpenError::failed(path, error))? && file.is_file() {
            return Ok(());
        }
    }
    Err(OpenError::Missing(path.into()))
}

pub(super) fn file_names(directory: &Path) -> io::Result<Vec<String>> {
    fs::read_dir(directory)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}

pub(super) fn open_stream(file: &Path) -> io::Result<Box<dyn BufRead>> {
    Ok(Box::new(BufReader::with_capacity(READ_BUFFER_BYTES, File::open(file)?)))
}

/// Creates or truncates a file. On Unix, only the owner can access a new one.
pub(crate) fn create_private_file(path: &Path) -> io::Result<File> {
    private_options().write(true).create(true).truncate(true).open(path)
}

fn private_options() -> OpenOptions {
    #[cfg_attr(not(unix), expect(unused_mut))]
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options
}

/// Returns a builder for a directory that, on Unix, only its owner can access.
fn private_directory() -> DirBuilder {
    #[cfg_attr(not(unix), expect(unused_mut))]
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder
}

/// Returns the options for a file that stays open. On Windows, it cannot be removed, renamed or replaced until it is
/// closed, even by this process.
fn long_lived_options() -> OpenOptions {
    #[cfg_attr(not(windows), expect(unused_mut))]
    let mut options = private_options();
    #[cfg(windows)]
    {
        const FILE_SHARE_READ: u32 = 1;
        const FILE_SHARE_WRITE: u32 = 2;
        // The default also has `FILE_SHARE_DELETE`.
        std::os::windows::fs::OpenOptionsExt::share_mode(&mut options, FILE_SHARE_READ | FILE_SHARE_WRITE);
    }
    options
}

/// Creates a directory and its parents durably. Otherwise a power loss could remove it, and the server would
/// appear new.
fn create_dir_durably(path: &Path, builder: &DirBuilder) -> io::Result<()> {
    let parent = match path.parent() {
        Some(parent) if parent != Path::new("") => parent,
        _ => Path::new("."),
    };
    if path.is_dir() {
        // Another process may have just created it. Ignore errors, because the parent may not be accessible
        // to this user.
        let _ = File::open(parent).and_then(|parent| sync_directory(&parent));
        return Ok(());
    }
    // Other users' servers may share the parents.
    create_dir_durably(parent, &DirBuilder::new())?;
    match builder.create(path) {
        Err(error) if error.kind() == ErrorKind::AlreadyExists && !path.is_dir() => Err(not_a_directory()),
        Err(error) if error.kind() != ErrorKind::AlreadyExists => Err(error),
        _ if cfg!(unix) => sync_directory(&File::open(parent)?),
        // Other systems cannot open a directory as a file. Their file system journal keeps renames in order.
        _ => Ok(()),
    }
}

fn not_a_directory() -> io::Error {
    io::Error::new(ErrorKind::NotADirectory, "expected a directory, found a file or a broken link")
}

fn sync_directory(handle: &File) -> io::Result<()> {
    handle.sync_all().map_err(|error| match error.kind() {
        ErrorKind::InvalidInput => io::Error::new(
            ErrorKind::Unsupported,
            "this file system cannot flush a directory (common for network and shared folders): a power failure could \
             lose written data. Use a local disk",
        ),
        _ => error,
    })
}

/// Evicts a file from the page cache. After a failed flush, Linux keeps the unwritten pages and marks them
/// clean (fsync(2)).
#[cfg(target_os = "linux")]
pub(super) fn drop_page_cache(file: &File) -> io::Result<()> {
    use rustix::fs::{Advice, fadvise};
    Ok(fadvise(file, 0, None, Advice::DontNeed)?)
}

#[cfg(not(target_os = "linux"))]
pub(super) fn drop_page_cache(_: &File) -> io::Result<()> {
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The duplicated handles stand for those of a child process between `fork` and `exec`.
    #[cfg(unix)]
    #[test]
    fn drop_releases_the_locks_even_if_the_handles_were_duplicated() {
        let path = std::env::temp_dir().join(format!("raftglass-inherited-lock-{}", std::process::id()));
        let directory = OsDirectory::create(&path).unwrap();
        let _duplicates =
            [&directory.lock, directory.handle.as_ref().unwrap()].map(|file| file.try_clone().unwrap());
        drop(directory);
        let reopened = OsDirectory::create(&path).map(drop);
        fs::remove_dir_all(&path).unwrap();
        assert!(reopened.is_ok(), "{reopened:?}");
    }

    #[test]
    fn an_open_file_is_lost_only_through_the_directory() {
        let path = std::env::temp_dir().join(format!("raftglass-open-file-{}", std::process::id()));
        let mut directory = OsDirectory::create(&path).unwrap();
        for text in ["old", "new"] {
            directory.write("log.new", text.as_bytes()).map(drop).unwrap();
            directory.rename("log.new", "log").unwrap();
            directory.append("log", b"!").unwrap();
        }
        assert_eq!(directory.read("log").unwrap(), b"new!");
        // Windows refuses the removal, and Unix fails the next write.
        assert_ne!(fs::remove_file(path.join("log")).is_ok(), directory.append("log", b"!").is_ok());
        directory.write("other", b"").map(drop).unwrap();
        directory.append("other", b"!").unwrap();
        directory.remove("other").unwrap();
        drop(directory);
        fs::remove_dir_all(path).unwrap();
    }
}
