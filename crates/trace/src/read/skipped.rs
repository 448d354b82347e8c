//! Tells malformed trace lines from other JSON output of the program.

use crate::file_formats::broken_json::Keys;
use crate::file_formats::json::Json;
use crate::infer_rpcs::clock::parse_duration;

/// The values of `event` that the reader knows, apart from steps.
const EVENTS: [&str; 10] =
    ["test", "end", "hang", "start", "crash", "connect", "disconnect", "save", "apply", "apply-snapshot"];

/// Returns whether `object` is meant as a call or a known event, even if its time or other fields are invalid.
pub(crate) fn resembles_trace_line(object: &Json<'_>) -> bool {
    let has_any = |names: &[&str]| names.iter().any(|name| object.get(name).is_some());
    match object.get("event") {
        Some(event) => may_be_known_event(event) && has_any(&["t", "at", "name", "failed"]),
        None => has_any(&["rpc", "args", "late"]) && has_any(&["at", "n", "lost"]),
    }
}

/// Returns whether an object that [resembles a trace line](resembles_trace_line) is hardly the program's own log line.
pub(crate) fn is_trace_line(object: &Json<'_>) -> bool {
    let has = |name| object.get(name).is_some();
    let is_known_event =
        object.get("event").and_then(Json::as_str).is_some_and(|event| EVENTS.contains(&event));
    has("t") || has("rpc") || (is_known_event && has("at"))
}

/// Returns whether an object that does not parse is meant as a call or a known event. Programs also print their own
/// structs in braces, so this needs more `keys` than [`resembles_trace_line`].
pub(crate) fn has_keys_of_trace_line(keys: &Keys<'_>) -> bool {
    let has_any = |names: &[&str]| names.iter().any(|name| keys.get(name).is_some());
    let is_call = has_any(&["rpc"]) && has_any(&["at", "lost"]) && has_any(&["t", "args"]);
    let is_event = keys.get("event").is_some_and(|event| EVENTS.contains(&event));
    let is_late_reply = has_any(&["late"]) && has_any(&["n"]);
    is_call || (has_any(&["t"]) && (is_event || is_late_reply))
}

/// Returns whether a field of a call's line has a value of the wrong type, which must not count as an omitted one.
pub(crate) fn has_unreadable_field(call: &Json<'_>) -> bool {
    call.fields().iter().any(|field| match (&*field.name, &field.value) {
        (_, Json::Null) | ("lost", Json::Bool(false)) => false,
        ("us" | "way", value) => parse_duration(value).is_none(),
        ("instance", value) => value.as_u64().is_none(),
        ("lost", value) => value.as_str().is_none(),
        ("from", value) => !matches!(value, Json::Number(_) | Json::Text(_)),
        _ => false,
    })
}

fn may_be_known_event(event: &Json<'_>) -> bool {
    event.as_str().is_none_or(|event| EVENTS.contains(&event))
}
