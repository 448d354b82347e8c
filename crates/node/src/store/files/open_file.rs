//! A file that stays open between writes, and is extended with zeros ahead of its contents.
//!
//! A write into those zeros changes neither the file's length nor its blocks, so its flush need not wait for the
//! file system's journal. The zeros are written, because the first write to a block that is only reserved
//! (`fallocate`) changes metadata too.

use std::fs::File;
use std::io::{self, ErrorKind, Seek as _, SeekFrom, Write as _};
use std::mem;
use std::ops::Range;

/// The step in which a file grows. A larger one would make fewer flushes slow, but each of them slower.
const GROWTH_BYTES: u64 = 64 * 1024;

/// The free space below which a file gets no more padding, because other files may need that space.
const MIN_FREE_BYTES: u64 = 16 * GROWTH_BYTES;

/// A file that is modified in place. Dropping it removes its padding.
#[derive(Debug)]
pub(super) struct OpenFile {
    file: File,
    /// The zeros between the end of the contents and the end of the file.
    padding: Range<u64>,
    /// Returns the space that is left on the file's disk, if it is known.
    free_bytes: fn(&File) -> Option<u64>,
}

impl OpenFile {
    pub(super) fn new(file: File) -> OpenFile {
        OpenFile { file, padding: 0..0, free_bytes }
    }

    pub(super) fn file(&self) -> &File {
        &self.file
    }

    /// Fails if the file no longer has a name. Data written to it would be lost when the process exits.
    pub(super) fn check_not_removed(&self) -> io::Result<()> {
        if is_removed(&self.file)? {
            return Err(io::Error::new(ErrorKind::NotFound, "file was removed or replaced while in use"));
        }
        Ok(())
    }

    /// Takes over the zeros from byte `end` on, which a killed process has left. Freeing their blocks would slow
    /// the start.
    pub(super) fn reuse_padding(&mut self, end: u64) -> io::Result<()> {
        self.padding = end..self.file.metadata()?.len();
        Ok(())
    }

    /// Appends `bytes` without padding, and flushes them.
    pub(super) fn append(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.remove_padding()?;
        let end = self.file.seek(SeekFrom::End(0))?;
        let result = self.file.write_all(bytes).and_then(|()| self.file.sync_data());
        result.inspect_err(|_| self.discard_failed_write(end))
    }

    /// Writes `bytes` at `end`, the end of the contents, and flushes them. If they exceed the padding, the same
    /// flush stores a new one.
    pub(super) fn append_padded(&mut self, end: u64, bytes: &[u8]) -> io::Result<()> {
        self.write_padded(end, bytes).inspect_err(|_| self.discard_failed_write(end))
    }

    fn write_padded(&mut self, end: u64, bytes: &[u8]) -> io::Result<()> {
        self.file.seek(SeekFrom::Start(end))?;
        self.file.write_all(bytes)?;
        self.padding.start = end + bytes.len() as u64;
        if self.padding.start > self.padding.end {
            self.write_padding()?;
        }
        self.file.sync_data()
    }

    /// Extends the file, whose cursor is at its end, to the next step. The disk's last space is left for real data.
    fn write_padding(&mut self) -> io::Result<()> {
        let end = self.padding.start;
        self.padding.end = end;
        if (self.free_bytes)(&self.file).is_none_or(|free| free < MIN_FREE_BYTES) {
            return Ok(());
        }
        let length = end.next_multiple_of(GROWTH_BYTES);
        let zeros = vec![0; (length - end) as usize];
        // Do not continue a short write: at the process's file size limit, that would raise SIGXFSZ.
        if self.file.write(&zeros).is_ok_and(|written| written == zeros.len()) {
            self.padding.end = length;
            return Ok(());
        }
        self.file.set_len(end)
    }

    fn discard_failed_write(&mut self, end: u64) {
        self.padding = 0..0;
        // Do not flush the truncation: further I/O on a full disk may fail permanently. The next start flushes it.
        let _ = self.file.set_len(end);
    }

    /// Truncates the file to `length` bytes, if it is longer, and flushes it.
    pub(super) fn cut(&mut self, length: u64) -> io::Result<()> {
        if self.file.metadata()?.len() <= length {
            return Ok(());
        }
        self.file.set_len(length)?;
        self.padding.end = self.padding.end.min(length);
        self.file.sync_all()
    }

    /// Overwrites the start of the file, without flushing.
    pub(super) fn overwrite(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.file.rewind()?;
        self.file.write_all(bytes)
    }

    /// Truncates the padding, without flushing: the file is valid with either length.
    fn remove_padding(&mut self) -> io::Result<()> {
        let padding = mem::take(&mut self.padding);
        // With another length, the file has been overwritten from outside, and may have data there.
        if !padding.is_empty() && self.file.metadata()?.len() == padding.end {
            self.file.set_len(padding.start)?;
        }
        Ok(())
    }
}

impl Drop for OpenFile {
    fn drop(&mut self) {
        // If this fails, the next start reuses the padding.
        let _ = self.remove_padding();
    }
}

#[cfg(unix)]
fn free_bytes(file: &File) -> Option<u64> {
    rustix::fs::fstatvfs(file).ok().map(|disk| disk.f_bavail.saturating_mul(disk.f_frsize))
}

#[cfg(not(unix))]
fn free_bytes(_: &File) -> Option<u64> {
    None
}

#[cfg(unix)]
fn is_removed(file: &File) -> io::Result<bool> {
    // Once a file's times have been queried, Linux gives the next write a new one, which slows its flush. So query
    // only the number of links, unless the kernel or a sandbox lacks `statx`.
    #[cfg(target_os = "linux")]
    {
        use rustix::fs::{AtFlags, StatxFlags, statx};
        if let Ok(status) = statx(file, c"", AtFlags::EMPTY_PATH, StatxFlags::NLINK)
            && status.stx_mask & StatxFlags::NLINK.bits() != 0
        {
            return Ok(status.stx_nlink == 0);
        }
    }
    Ok(std::os::unix::fs::MetadataExt::nlink(&file.metadata()?) == 0)
}

/// On Windows, the options with which the file was opened prevent its removal.
#[cfg(not(unix))]
fn is_removed(_: &File) -> io::Result<bool> {
    Ok(false)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::{env, fs, process};

    #[test]
    fn nearly_full_disk_gets_no_padding() {
        let path = env::temp_dir().join(format!("raftglass-padding-{}", process::id()));
        let mut file = OpenFile::new(File::create(&path).unwrap());
        file.free_bytes = |_| Some(GROWTH_BYTES);
        file.append_padded(0, b"one\n").unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"one\n");

        file.free_bytes = |_| Some(MIN_FREE_BYTES);
        file.append_padded(4, b"two\n").unwrap();
        assert_eq!(fs::metadata(&path).unwrap().len(), GROWTH_BYTES);
        drop(file);
        assert_eq!(fs::read(&path).unwrap(), b"one\ntwo\n");
        fs::remove_file(path).unwrap();
    }
}
