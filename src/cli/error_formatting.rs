//! Formats file errors and escapes control characters, for the output of several subcommands.

use super::host::ReadError;
use raftglass_text::cli as text;

/// Returns the message for a read error, which is `too_long` if the file exceeds the size limit.
pub(super) fn read_error_message(error: &ReadError, too_long: String) -> String {
    match error {
        ReadError::Missing => text::MISSING.to_string(),
        ReadError::Folder => text::FOLDER.to_string(),
        ReadError::Forbidden => text::FORBIDDEN.to_string(),
        ReadError::TooLong => too_long,
        ReadError::Refused(error) => text::refused(error),
    }
}

/// Escapes control characters, so that text from a file cannot control the terminal.
pub(super) fn escape_control(line: &str) -> String {
    let escape =
        |letter: char| if letter.is_control() { letter.escape_default().to_string() } else { letter.into() };
    line.chars().map(escape).collect()
}
