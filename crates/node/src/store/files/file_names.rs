//! Maps between storage keys and file names.

use super::super::key::{Key, LOG, STATE};
use super::Directory;
use super::log_file::is_log_file;
use crate::store::log_line::LogLine;
use std::io::{self, BufRead as _};
use std::sync::Arc;

/// Name of the file that a process locks while it uses the directory.
pub(super) const LOCK: &str = "lock";

/// Prefix of the name of a file that holds a block of log entries. The index of the block's first entry
/// follows.
const BLOCK_FILE_PREFIX: &str = "log-";

/// Prefix of the storage key of a block of log entries. The index of the block's first entry follows.
const BLOCK_KEY_PREFIX: &str = "log/";

/// Suffix of a temporary file, which is renamed into place once it is complete. No operator would choose it for a copy.
const TEMP_SUFFIX: &str = ".raftglass-temp";

/// Suffix of the temporary files that releases up to 0.10.0 may have left.
const OLD_TEMP_SUFFIX: &str = ".new";

/// The kind of a file in a data directory.
pub(super) enum FileKind {
    /// A file that holds the value of this storage key. Recovery checks whether the value is valid.
    Cell(Arc<str>),
    /// A temporary file left by an interrupted write, which was never committed.
    Temporary,
    /// The lock file.
    Lock,
    /// An unrelated file.
    Foreign,
}

/// Classifies a file by its name.
pub(super) fn classify(file: &str) -> FileKind {
    match (key_of(file), file.strip_suffix(OLD_TEMP_SUFFIX).and_then(key_of)) {
        (Some(key), _) => FileKind::Cell(key),
        (None, Some(_)) => FileKind::Temporary,
        (None, None) if file == LOCK => FileKind::Lock,
        (None, None) => FileKind::Foreign,
    }
}

/// Returns whether `file` is a block or a temporary file of the first release. The name alone does not tell,
/// because an operator may call a copy `log-20270101`. A file that cannot be read does not count.
pub(super) fn is_own_file(directory: &impl Directory, file: &str) -> bool {
    let name = file.strip_suffix(OLD_TEMP_SUFFIX).unwrap_or(file);
    let start = match key_of(name).map(|key| Key::parse(&key)) {
        Some(Key::Block(start)) => start,
        Some(Key::State) => return name != file,
        Some(Key::Foreign(_)) | None => return false,
    };
    // A copy of a log may not fit in memory.
    let Ok(first_line) = read_first_line(directory, file) else { return false };
    if name != file {
        // A crash may leave anything in a temporary file.
        return !is_log_file(&first_line);
    }
    str::from_utf8(&first_line).ok().and_then(LogLine::parse).is_some_and(|line| line.id.index == start)
}

/// Returns the first line of `file`, without its newline.
fn read_first_line(directory: &impl Directory, file: &str) -> io::Result<Vec<u8>> {
    directory.read_as_stream(file)?.split(b'\n').next().unwrap_or(Ok(Vec::new()))
}

/// Returns the file name for a storage key, such as `log-65` for `log/65`, or `None` if the key is invalid.
fn file_name_of(key: &str) -> Option<String> {
    if key == STATE {
        return Some(STATE.into());
    }
    key.strip_prefix(BLOCK_KEY_PREFIX)
        .filter(|start| is_number(start))
        .map(|start| format!("{BLOCK_FILE_PREFIX}{start}"))
}

/// Returns the name of the file to which the `cell` of a [`Corruption`](crate::store::Corruption) refers.
pub(super) fn file_of_cell(cell: &str) -> String {
    file_name_of(cell).unwrap_or_else(|| LOG.into())
}

/// Returns the name of the temporary file to which `file` is written first.
pub(crate) fn temp_name_of(file: &str) -> String {
    format!("{file}{TEMP_SUFFIX}")
}

/// Returns whether `file` is left from an interrupted write. The repeated write replaces it.
pub(super) fn is_temp_name(file: &str) -> bool {
    file.ends_with(TEMP_SUFFIX)
}

fn key_of(file: &str) -> Option<Arc<str>> {
    if file == STATE {
        return Some(STATE.into());
    }
    let start = file.strip_prefix(BLOCK_FILE_PREFIX).filter(|start| is_number(start))?;
    Some(format!("{BLOCK_KEY_PREFIX}{start}").into())
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
