//! Finds the JSON objects in a line that may also contain other text.

use super::json::Json;

/// Calls `visit` for each JSON object in `line` that satisfies `is_wanted`, ignoring the surrounding text.
///
/// Returns whether the line is torn: an object fails to parse and the key `field` occurs after its start, as
/// when two writes are interleaved.
pub(super) fn scan_objects(
    line: &str,
    field: &str,
    is_wanted: fn(&Json<'_>) -> bool,
    mut visit: impl FnMut(&Json<'_>),
) -> bool {
    let (mut rest, mut torn) = (line, false);
    while let Some(at) = start_of_object(rest) {
        rest = &rest[at..];
        match Json::read(rest) {
            Some((object, length)) if is_wanted(&object) => {
                visit(&object);
                rest = &rest[length..];
            }
            parsed => {
                torn |= parsed.is_none() && rest.contains(&format!("\"{field}\":"));
                rest = &rest[1..];
            }
        }
    }
    torn
}

/// Returns the offset of the first `{` that is followed by a quoted key.
pub(super) fn start_of_object(text: &str) -> Option<usize> {
    let begins = |(at, _): &(usize, &str)| text[at + 1..].trim_start().starts_with('"');
    text.match_indices('{').find(begins).map(|(at, _)| at)
}
