//! Writes the files of a run, unless they would replace a file that the lab did not write.

use crate::cli::error_formatting::{fail, warn_at};
use crate::cli::host::{Host, ReadError};
use raftglass_text::cli::not_written;
use raftglass_text::lab as text;

/// The first line of a truncated log of Maelstrom nodes in release 0.9.1, in each language.
const RELEASED_NOTES: [&str; 2] = ["earlier lines were dropped", "更早的行已被丢弃"];

/// Number of leading bytes of a file that are examined.
const MAX_EXAMINED_BYTES: usize = 4096;

/// A test of whether the beginning of a file is that of one kind of output.
type Recognizer = fn(&[u8]) -> bool;

/// Writes `file`, and returns whether it did. If not, prints the reason, which does not affect the outcome.
pub(super) fn save(file: &str, contents: &str, is_own: Recognizer, host: &mut dyn Host) -> bool {
    host.progress("");
    if !is_replaceable(file, is_own, host) {
        warn_at(file, &text::FILE_KEPT, host);
        return false;
    }
    host.write(file, contents.as_bytes()).map_err(|error| fail(&not_written(file, &error), host)).is_ok()
}

/// Returns whether `file` is missing, empty or an earlier output. A file that cannot be read is none of these.
fn is_replaceable(file: &str, is_own: Recognizer, host: &mut dyn Host) -> bool {
    match host.read_output(file, MAX_EXAMINED_BYTES) {
        Ok(bytes) => bytes.is_empty() || is_own(&bytes),
        Err(error) => error == ReadError::Missing,
    }
}

/// Recognizes a trace by its first time, which is within 1,000 s of the lab's fixed start in 2020.
pub(super) fn is_trace(bytes: &[u8]) -> bool {
    bytes.starts_with(br#"{"t":1600000"#)
}

pub(super) fn is_schedule(bytes: &[u8]) -> bool {
    bytes.starts_with(b"schedule servers ")
}

/// Recognizes the events that were given to one process.
pub(super) fn is_input(bytes: &[u8]) -> bool {
    bytes.starts_with(br#"{"event":"start""#)
}

/// Recognizes the standard error of the servers, which may begin with a note that it is truncated.
pub(super) fn is_log(bytes: &[u8]) -> bool {
    let log = String::from_utf8_lossy(bytes);
    let is_note = |line: &&str| line.starts_with('(') || RELEASED_NOTES.contains(line);
    let mut lines = log.lines().peekable();
    lines.next_if(is_note);
    // The time and the server, as in `0.432 s S2: hello`.
    let shape = lines.next().unwrap_or_default().replace(|letter: char| letter.is_ascii_digit(), "");
    [". s S (", ". s S: ", ". s n: "].iter().any(|start| shape.starts_with(start))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_a_truncated_log_but_no_notes_about_one() {
        for note in ["(earlier output omitted: too long)", "(earlier lines were dropped)"]
            .iter()
            .chain(&RELEASED_NOTES)
        {
            assert!(is_log(format!("{note}\n14.000 s S1: last\n").as_bytes()), "{note}");
            assert!(is_log(format!("{note}\n4.000 s n0: \n").as_bytes()), "{note}");
        }
        for notes in
            ["Why is this wrong?\n4.000 s S1: last\n", "(to do)\n", "0.5 s Start of the test\n", "\n"]
        {
            assert!(!is_log(notes.as_bytes()), "{notes}");
        }
    }
}
