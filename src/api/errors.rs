//! Converts errors to JavaScript `Error` objects, whose `name` identifies the kind of error.

use super::open::OpenError;
use super::options::BadOption;
use js_sys::{Array, Error, Object, RangeError, Reflect, TypeError};
use raftglass_embed::view::millis;
use raftglass_run::share::ShareError;
use raftglass_script::script::{Failure, FoundText, Script, ScriptError, WhyFailed};
use wasm_bindgen::JsValue;

/// Sets a property of a JavaScript object. This cannot fail on the objects that this module creates.
fn set(target: &JsValue, name: &str, value: impl Into<JsValue>) {
    let _ = Reflect::set(target, &name.into(), &value.into());
}

fn error(name: &str, message: &str) -> JsValue {
    let error = Error::new(message);
    error.set_name(name);
    error.into()
}

/// Creates a JavaScript `TypeError`.
pub(super) fn wrong_type(message: &str) -> JsValue {
    TypeError::new(message).into()
}

/// Creates a JavaScript `RangeError`.
pub(super) fn out_of_range(message: &str) -> JsValue {
    RangeError::new(message).into()
}

/// Creates a `ClusterError`, for a call that is not allowed in the cluster's current state.
pub(super) fn cluster_error(message: &str) -> JsValue {
    error("ClusterError", message)
}

/// Creates a `TraceError`, for a file that is not a readable trace.
pub(super) fn trace_error(message: &str) -> JsValue {
    error("TraceError", message)
}

/// Creates a `ResultError`, for a student's result code that cannot be verified.
pub(super) fn result_error(message: &str) -> JsValue {
    error("ResultError", message)
}

/// Creates a `RangeError` for an invalid option, with the properties `option`, `found` and `expected`.
pub(super) fn option_error(invalid: &BadOption) -> JsValue {
    let error: JsValue = RangeError::new(&invalid.to_string()).into();
    set(&error, "option", invalid.option.as_str());
    set(&error, "found", invalid.found.as_str());
    set(&error, "expected", invalid.expected.as_str());
    error
}

/// Maximum length of the message of a `RunError`, in characters.
const MAX_MESSAGE_CHARS: usize = 1_000;

/// Creates a `ScriptError` from parse errors.
///
/// Its own properties describe the first error. `mistakes` lists the first 100, and `more` is the number of
/// remaining ones.
pub(super) fn script_error(errors: &[ScriptError]) -> JsValue {
    let message = match errors {
        [] => "no script".to_owned(),
        [only] => only.to_string(),
        [first, others @ ..] => format!("{first} (and {} more)", others.len()),
    };
    let error = error("ScriptError", &message);
    let list = Array::new();
    for parse_error in errors.iter().take(Script::MAX_REPORTED_ERRORS) {
        let object: JsValue = Object::new().into();
        set_details(&object, parse_error);
        set(&object, "message", parse_error.to_string());
        list.push(&object);
    }
    if let Some(first) = errors.first() {
        set_details(&error, first);
    }
    set(&error, "mistakes", list);
    set(&error, "more", to_f64(errors.len().saturating_sub(Script::MAX_REPORTED_ERRORS)));
    error
}

fn set_details(target: &JsValue, parse_error: &ScriptError) {
    set(target, "line", to_f64(parse_error.line));
    set(target, "column", to_f64(parse_error.error.column));
    match &parse_error.error.found {
        FoundText::End => set(target, "found", JsValue::NULL),
        FoundText::Text(text) => set(target, "found", text.as_str()),
    }
    set(target, "expected", parse_error.error.expected.to_string());
}

/// Creates a `RunError` for a script line that failed, with the properties `line`, `at` (virtual
/// milliseconds), `expected` and `found`.
pub(super) fn run_error(failure: &Failure) -> JsValue {
    let error = error("RunError", &truncate(failure.to_string()));
    set(&error, "line", to_f64(failure.line));
    set(&error, "at", millis(failure.place.at));
    let (expected, found) = match &failure.why {
        WhyFailed::Unmet { condition, observed } => (Some(condition.to_string()), string_array(observed)),
        WhyFailed::TooLate { step, observed } => (Some(step.to_string()), string_array(observed)),
        WhyFailed::NoSuchMessage { name, in_flight } => (Some(name.to_string()), string_array(in_flight)),
        _ => (None, Array::new()),
    };
    set(&error, "expected", expected.map_or(JsValue::NULL, JsValue::from));
    set(&error, "found", found);
    error
}

/// Truncates a message to `MAX_MESSAGE_CHARS`, since it may contain a whole log. The property `found` has the
/// full text.
fn truncate(message: String) -> String {
    match message.char_indices().nth(MAX_MESSAGE_CHARS) {
        Some((end, _)) => format!("{}…", message.get(..end).unwrap_or_default()),
        None => message,
    }
}

fn string_array(items: &[impl ToString]) -> Array {
    items.iter().map(|item| JsValue::from(item.to_string())).collect()
}

/// Converts an [`OpenError`] to a `ScriptError`, `RunError` or `OpenError` in JavaScript.
pub(super) fn open_error(cause: &OpenError) -> JsValue {
    match cause {
        OpenError::Share(ShareError::Script(errors)) => script_error(errors),
        OpenError::Share(ShareError::Line(error)) => script_error(std::slice::from_ref(error)),
        OpenError::Share(ShareError::Failed(failure)) => run_error(failure),
        other => error("OpenError", &other.to_string()),
    }
}

/// Converts a line, column or count, which is small enough for an `f64` to hold exactly.
fn to_f64(number: usize) -> f64 {
    number as f64
}
