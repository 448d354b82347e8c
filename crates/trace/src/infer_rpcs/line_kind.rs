//! Tells the lines of a trace from other JSON output of the program.
//!
//! Every pass over a file asks this module first, so that a program's own lines affect no clock, run or test.

use super::call_fields::{args_of, kind_of_args, loss_of, reply_of};
use crate::file_formats::broken_json::Keys;
use crate::file_formats::json::Json;

/// The events that a check may depend on, so that one with a mistake leaves its test unjudged.
const EVENTS: [&str; 10] =
    ["test", "end", "hang", "start", "crash", "connect", "disconnect", "save", "apply", "apply-snapshot"];

/// The meaning of a JSON object in a trace file. A trace line may still have invalid fields.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LineKind<'a> {
    /// A handled or lost call.
    Call,
    /// The arrival of a delayed reply.
    LateReply,
    /// An event with this name, which is empty if the field `event` is not a string.
    Event(&'a str),
    /// An object with an `event` that the format does not define.
    UnknownEvent,
    /// An object with too few fields to tell whether it is meant as a trace line.
    Fragment,
    /// The program's own output.
    Other,
}

impl<'a> LineKind<'a> {
    pub(crate) fn of(object: &'a Json<'_>) -> LineKind<'a> {
        let has = |name| object.get(name).is_some();
        let is_lost = loss_of(object).is_some() && has("rpc") && (has("n") || has("to") || has("at"));
        let has_raft_args = || args_of(object).is_some_and(is_raft_request);
        // Loggers also use the other names, such as `request`, for IDs and HTTP.
        let is_message =
            |value| matches!(value, Some(&Json::Object(_))) && (has("at") || is_lost || has_raft_args());
        let has_args = has("args") || is_message(args_of(object));
        let has_reply = has("reply") || is_message(reply_of(object));
        let is_complete_call = is_lost || (has_args && has_reply);
        let is_placed = has("t") || has("at");
        let has_field_of_test = has("name") || has("failed");
        match set_field(object, "event") {
            Some(Json::Text(name)) if EVENTS.contains(&&**name) && is_placed => LineKind::Event(name),
            Some(Json::Text(name)) if has("t") && is_optional_event(name, object) => LineKind::Event(name),
            Some(event) if event.as_str().is_none() && is_complete_call && has_content(object) => {
                LineKind::Call
            }
            Some(event) if event.as_str().is_none() && has("t") && (has("at") || has_field_of_test) => {
                LineKind::Event("")
            }
            Some(Json::Text(name)) if EVENTS.contains(&&**name) && has_field_of_test => LineKind::Fragment,
            // An event such as `received` repeats a call, often before its reply is filled in.
            Some(_) if has("t") || has_args || has_reply => LineKind::UnknownEvent,
            Some(_) => LineKind::Other,
            // A program that writes all lines from one record type has every field in each.
            None if !has_content(object) && is_late_reply(object) => LineKind::LateReply,
            None if !has_content(object) && set_field(object, "rpc").is_none() => LineKind::Other,
            None if is_lost => LineKind::Call,
            None if !has_args && !has_reply => LineKind::Other,
            None if is_placed || (has("n") && has("rpc")) || (is_complete_call && has_raft_args()) => {
                LineKind::Call
            }
            None => LineKind::Fragment,
        }
    }

    /// Returns whether the object is a call, a late reply or an event.
    pub(crate) fn is_trace_line(self) -> bool {
        matches!(self, LineKind::Call | LineKind::LateReply | LineKind::Event(_))
    }
}

/// Returns whether `value` is `null` or an empty string, which serializers write for an unused field.
pub(crate) fn is_unset(value: &Json<'_>) -> bool {
    *value == Json::Null || value.as_str() == Some("")
}

/// Returns the field `name` of `object`, unless it is [unset](is_unset).
pub(crate) fn set_field<'o, 'a>(object: &'o Json<'a>, name: &str) -> Option<&'o Json<'a>> {
    object.get(name).filter(|value| !is_unset(value))
}

/// Returns whether a `start` event declares that the trace records `fact`.
pub(crate) fn records(object: &Json<'_>, fact: &str) -> bool {
    object.get("records").is_some_and(|all| all.items().iter().any(|item| item.as_str() == Some(fact)))
}

/// Returns whether `object` has the fields of the event `name`, which is skipped otherwise.
fn is_optional_event(name: &str, object: &Json<'_>) -> bool {
    match name {
        "step" | "steps-end" => true,
        "fail" | "panic" => object.get("message").and_then(Json::as_str).is_some(),
        "snapshot" => object.get("index").and_then(Json::as_u64).is_some(),
        _ => false,
    }
}

fn is_late_reply(object: &Json<'_>) -> bool {
    let Some(late) = object.get("late").filter(|_| object.get("n").is_some()) else { return false };
    object.get("t").is_some() || (late.as_u64().is_some() && object.get("msg").is_none())
}

/// Returns whether `value` has the fields of one of Raft's requests.
pub(crate) fn is_raft_request(value: &Json<'_>) -> bool {
    kind_of_args(value.fields()).is_some()
}

/// Returns whether `object` has arguments, a reply or a loss that is not [unset](is_unset).
fn has_content(object: &Json<'_>) -> bool {
    [args_of(object), reply_of(object), loss_of(object)].into_iter().flatten().any(|value| !is_unset(value))
}

/// Returns whether an object that does not parse is meant as a call or a known event. Programs also print their own
/// structs in braces, so this needs more `keys` than [`LineKind::of`].
pub(crate) fn has_keys_of_trace_line(keys: &Keys<'_>) -> bool {
    let has_any = |names: &[&str]| names.iter().any(|name| keys.get(name).is_some());
    let has_content = has_any(&["args", "request", "req", "reply", "response", "resp", "packed", "lost"]);
    let is_call = has_any(&["rpc"]) && has_content && has_any(&["t", "at"]);
    let is_event = keys.get("event").is_some_and(|event| EVENTS.contains(&event));
    let is_late_reply = has_any(&["late"]) && has_any(&["n"]);
    is_call || (has_any(&["t"]) && (is_event || is_late_reply))
}
