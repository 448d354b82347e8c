//! Helpers for the messages that several commands print.

use super::host::Unread;
use raftglass_text::cli as words;

/// Why a file was not read.
pub(super) fn unread(why: &Unread, too_long: String) -> String {
    match why {
        Unread::Missing => words::MISSING.to_string(),
        Unread::Folder => words::FOLDER.to_string(),
        Unread::Forbidden => words::FORBIDDEN.to_string(),
        Unread::TooLong => too_long,
        Unread::Refused(why) => words::refused(why),
    }
}

/// A line for a terminal, which would follow control characters: what a file holds stays text.
pub(super) fn plain(line: &str) -> String {
    let shown =
        |letter: char| if letter.is_control() { letter.escape_default().to_string() } else { letter.into() };
    line.chars().map(shown).collect()
}
