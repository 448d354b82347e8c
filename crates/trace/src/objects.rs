//! Finds the JSON objects in a line that may also contain other text.

use super::json::Json;

/// Tells each object in a line that is wanted, whatever stands around it. Returns whether one is torn that has this field: another
/// line may have been written into it.
pub(super) fn objects(
    line: &str,
    field: &str,
    is_wanted: fn(&Json<'_>) -> bool,
    mut tell: impl FnMut(&Json<'_>),
) -> bool {
    let (mut rest, mut torn) = (line, false);
    while let Some(at) = start_of_object(rest) {
        rest = &rest[at..];
        match Json::read(rest) {
            Some((object, length)) if is_wanted(&object) => {
                tell(&object);
                rest = &rest[length..];
            }
            read => {
                torn |= read.is_none() && rest.contains(&format!("\"{field}\":"));
                rest = &rest[1..];
            }
        }
    }
    torn
}

/// Where an object begins: at a brace with a name behind it.
pub(super) fn start_of_object(text: &str) -> Option<usize> {
    let begins = |(at, _): &(usize, &str)| text[at + 1..].trim_start().starts_with('"');
    text.match_indices('{').find(begins).map(|(at, _)| at)
}
