//! Finds a data directory that was moved while its server runs.

use std::fs::File;
use std::path::{Path, PathBuf};

/// A data directory, which on Linux can still be written after it was moved.
pub(crate) struct OpenDirectory {
    /// A path that leads to the directory for as long as `_handle` is open.
    path: PathBuf,
    _handle: Option<File>,
}

impl OpenDirectory {
    pub(crate) fn new(path: &Path) -> OpenDirectory {
        #[cfg(target_os = "linux")]
        if let Ok(handle) = File::open(path) {
            let link = PathBuf::from(format!("/proc/self/fd/{}", std::os::fd::AsRawFd::as_raw_fd(&handle)));
            if link.is_dir() {
                return OpenDirectory { path: link, _handle: Some(handle) };
            }
        }
        OpenDirectory { path: path.into(), _handle: None }
    }

    /// Returns a path for file operations. It is not meant for messages.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }
}
