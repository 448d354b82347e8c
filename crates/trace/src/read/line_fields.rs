//! Checks that a trace line has its required fields, each in the right form.

use crate::file_formats::json::Json;
use crate::infer_rpcs::call_fields::loss_of;
use crate::infer_rpcs::clock::{Clock, parse_duration, time_of};
use crate::infer_rpcs::line_kind::{LineKind, set_field};
use crate::model::{LineProblem, ValueForm};

/// The fields of a call that may be omitted. A value of the wrong form must not count as an omitted one.
const OPTIONAL_CALL_FIELDS: [(&str, ValueForm); 5] = [
    ("at", ValueForm::Server),
    ("from", ValueForm::Server),
    ("us", ValueForm::Duration),
    ("way", ValueForm::Duration),
    ("instance", ValueForm::Number),
];

/// Returns the first problem with the fields of `object`, a trace line of this `kind`.
pub(super) fn check_fields(object: &Json<'_>, kind: LineKind<'_>) -> Result<(), LineProblem> {
    match kind {
        LineKind::Call => check_call(object)?,
        LineKind::LateReply => {
            require(object, "n", ValueForm::Number)?;
            require(object, "late", ValueForm::Number)?;
        }
        // Steps are only for display, and their reader skips those with a mistake.
        LineKind::Event("step" | "steps-end") => return Ok(()),
        LineKind::Event(event) => check_event(object, event)?,
        _ => {}
    }
    let time = time_of(object).ok_or(LineProblem::MissingField("t", ValueForm::Time))?;
    Clock::default().parse(time).map(|_| ()).ok_or(LineProblem::Time)
}

fn check_call(call: &Json<'_>) -> Result<(), LineProblem> {
    require(call, "rpc", ValueForm::Text)?;
    for (name, form) in OPTIONAL_CALL_FIELDS {
        if set_field(call, name).is_some() {
            require(call, name, form)?;
        }
    }
    if loss_of(call).is_some() {
        return require(call, "lost", ValueForm::Text);
    }
    // The hook writes `null` for a receiver that it does not know.
    match call.get("at").or(call.get("to")) {
        Some(_) => Ok(()),
        None => Err(LineProblem::MissingField("at", ValueForm::Server)),
    }
}

fn check_event(object: &Json<'_>, event: &str) -> Result<(), LineProblem> {
    require(object, "event", ValueForm::Text)?;
    if !matches!(event, "test" | "end" | "fail" | "panic" | "snapshot") {
        require(object, "at", ValueForm::Server)?;
    }
    match event {
        "apply" => {
            require(object, "index", ValueForm::Number)?;
            require(object, "command", ValueForm::Any)
        }
        "apply-snapshot" => require(object, "index", ValueForm::Number),
        "hang" => require(object, "waits", ValueForm::Location),
        _ => Ok(()),
    }
}

/// Returns an error unless `object` has the field at `path`, such as `state.term`, in this `form`.
pub(super) fn require(object: &Json<'_>, path: &'static str, form: ValueForm) -> Result<(), LineProblem> {
    let value = path.split('.').try_fold(object, Json::get).ok_or(LineProblem::MissingField(path, form))?;
    let is_valid = match form {
        ValueForm::Number => value.as_u64().is_some(),
        ValueForm::Server => value.as_i64().is_some() || value.as_str().is_some(),
        ValueForm::Text => value.as_str().is_some(),
        ValueForm::Duration => parse_duration(value).is_some(),
        ValueForm::Location => value.get("at").and_then(Json::as_str).is_some(),
        // The readers of times and messages check those.
        ValueForm::Time | ValueForm::Message | ValueForm::Any => true,
    };
    if is_valid { Ok(()) } else { Err(LineProblem::InvalidField(path, form)) }
}
