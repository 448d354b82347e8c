//! Finds the JSON objects in a line that may also contain other text.

use super::json::Json;

/// Calls `visit` for each JSON object in `line` that satisfies `is_wanted`, ignoring the surrounding text.
///
/// Returns whether the line is torn: an object fails to parse and the key `field` occurs after its start, as
/// when two writes are interleaved.
pub(crate) fn scan_objects(
    line: &str,
    field: &str,
    is_wanted: fn(&Json<'_>) -> bool,
    mut visit: impl FnMut(&Json<'_>),
) -> bool {
    let (mut rest, mut torn) = (line, None);
    while let Some(at) = start_of_object(rest) {
        rest = &rest[at..];
        match Json::read(rest) {
            Some((object, length)) if is_wanted(&object) => {
                visit(&object);
                rest = &rest[length..];
            }
            parsed => {
                // The text after a later failure is a part of the text after the first.
                if parsed.is_none() {
                    torn.get_or_insert_with(|| rest.contains(&format!("\"{field}\":")));
                }
                rest = &rest[1..];
            }
        }
    }
    torn == Some(true)
}

/// Returns the offset of the first `{` that is followed by a quoted key.
pub(crate) fn start_of_object(text: &str) -> Option<usize> {
    let begins = |(at, _): &(usize, &str)| text[at + 1..].trim_start().starts_with('"');
    text.match_indices('{').find(begins).map(|(at, _)| at)
}
