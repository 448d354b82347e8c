//! Handles the names of built-in lessons and challenges on the command line.

use super::error_formatting::read_error_message;
use super::host::{MAX_SCRIPT_BYTES, ReadError};
use raftglass_text::cli as text;
use raftglass_text::learn::{challenges, lessons};

/// Strips the URL-style prefix from `lesson=figure-7` or `challenge=figure-7`. A bare name is returned
/// unchanged.
pub(super) fn strip_kind_prefix(target: &str) -> &str {
    target.strip_prefix("lesson=").or_else(|| target.strip_prefix("challenge=")).unwrap_or(target)
}

/// Returns the error lines for a lesson name or script file `target` that cannot be read. If it looks like a
/// name rather than a path, lists the valid names.
pub(super) fn not_found_message(target: &str, error: &ReadError) -> Vec<String> {
    let is_name = !target.contains(['.', '/', '\\']);
    if *error != ReadError::Missing || !is_name {
        return vec![format!(
            "{target}: error: {}",
            read_error_message(error, text::too_long(MAX_SCRIPT_BYTES))
        )];
    }
    vec![format!("{target}: error: {}", text::NO_SUCH_NAME), lessons::names(), challenges::names()]
}
