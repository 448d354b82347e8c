//! Tells malformed trace lines from other JSON output of the program.

use crate::file_formats::json::Json;

/// The values of `event` that the reader knows, apart from steps.
const EVENTS: [&str; 10] =
    ["test", "end", "hang", "start", "crash", "connect", "disconnect", "save", "apply", "apply-snapshot"];

/// Returns whether `object` is meant as a call or a known event, even if its time or other fields are invalid.
pub(crate) fn resembles_trace_line(object: &Json<'_>) -> bool {
    let has_any = |names: &[&str]| names.iter().any(|name| object.get(name).is_some());
    match object.get("event") {
        Some(event) => is_known_event(event) && has_any(&["t", "at", "name", "failed"]),
        None => has_any(&["rpc", "args", "late"]) && has_any(&["at", "n", "lost"]),
    }
}

fn is_known_event(event: &Json<'_>) -> bool {
    event.as_str().is_some_and(|event| EVENTS.contains(&event))
}
