//! Checks that a question has only JSON fields that the solver reads, each with a value of the right type.

use super::one_line;
use raftglass_text::learn::exam_solver as messages;
use raftglass_trace::{Field, Json, quoted};

/// Fields that describe a question or an option but state no condition. They are not read.
pub(super) const DESCRIPTIVE: [&str; 16] = [
    "title",
    "comment",
    "id",
    "name",
    "label",
    "number",
    "source",
    "tags",
    "points",
    "seed",
    "level",
    "several",
    "reason",
    "explanation",
    "feedback",
    "section",
];

/// The synonymous names of a field, and a check of its value.
type Rule = (&'static [&'static str], fn(&Json<'_>) -> bool);

const QUESTION: &[Rule] = &[
    (&["kind"], is_text),
    (&["asks"], is_text),
    (&["question", "text", "prompt"], is_text),
    (&["assumptions"], is_text),
    (&["story"], |_| true),
    (&["servers", "nodes", "logs"], is_collection),
    (&["options", "choices", "answers"], is_collection),
    (&["answer", "right", "correct"], |value| !matches!(value, Json::Object(_))),
    (&["leader"], is_name),
    (&["follower"], is_name),
    (&["candidate"], is_name),
    (&["crashed"], is_name),
    (&["commitIndexBefore"], is_number),
    (&["backtracking"], is_text),
    (&["log"], |_| true),
    (&["message"], |value| matches!(value, Json::Object(_) | Json::Text(_))),
    (&["timers"], |value| value.fields().iter().all(|timer| is_number(&timer.value))),
    (&["delay"], is_number),
    (&["delays"], |value| matches!(value, Json::List(all) if all.iter().all(is_delay))),
];

const SERVER: &[Rule] = &[
    (&["id", "name", "server"], is_name),
    (&["log", "entries", "terms"], |_| true),
    (&["up", "running", "alive", "down", "crashed", "stopped"], is_bool),
    (&["leader", "leads"], is_bool),
    (&["term", "currentTerm"], is_number),
    (&["vote", "votedFor"], |value| is_name(value) || value.as_i64() == Some(-1)),
    (&["commit", "commitIndex"], is_number),
];

const ENTRY: &[Rule] =
    &[(&["term"], |_| true), (&["index"], is_number), (&["command", "cmd", "value"], |_| true)];

const OPTION: &[Rule] = &[(&["text", "option", "answer"], is_name), (&["right", "correct"], is_bool)];

const MESSAGE: &[Rule] = &[
    (&["type", "rpc", "kind"], is_text),
    (&["from", "candidateId", "leaderId"], is_name),
    (&["to"], is_name),
    (&["term"], is_number),
    (&["lastLogIndex"], is_number),
    (&["lastLogTerm"], is_number),
    (&["prevLogIndex"], is_number),
    (&["prevLogTerm"], is_number),
    (&["entries"], |_| true),
    (&["leaderCommit"], is_number),
];

/// Fails with a message that names the first field that is unknown, repeated or of the wrong type.
pub(super) fn check(question: &Json<'_>) -> Result<(), String> {
    check_object(question, QUESTION)?;
    for field in question.fields() {
        match &*field.name {
            "servers" | "nodes" | "logs" => members(&field.value).try_for_each(|server| {
                check_object(server, SERVER)?;
                let logs = server.fields().iter().map(|field| &field.value);
                logs.chain([server]).try_for_each(check_log)
            })?,
            "options" | "choices" | "answers" => members(&field.value)
                .try_for_each(|option| check_object(option, OPTION).and_then(|()| check_log(option)))?,
            "message" => {
                check_object(&field.value, MESSAGE)?;
                field.value.get("entries").map_or(Ok(()), check_log)?;
            }
            "log" => check_log(&field.value)?,
            _ => {}
        }
    }
    Ok(())
}

/// Formats a field as it appears in the file.
pub(super) fn source(field: &Field<'_>) -> String {
    format!("{}: {}", quoted(&field.name), one_line(field.raw))
}

/// Returns whether two values are equal, regardless of spacing and of the order of fields.
pub(super) fn is_same(one: &Json<'_>, other: &Json<'_>) -> bool {
    match (one, other) {
        (Json::List(one), Json::List(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(one, other)| is_same(one, other))
        }
        (Json::Object(fields), Json::Object(others)) => {
            let is_in_other =
                |field: &Field<'_>| other.get(&field.name).is_some_and(|value| is_same(&field.value, value));
            fields.len() == others.len() && fields.iter().all(is_in_other)
        }
        _ => one == other,
    }
}

fn check_log(log: &Json<'_>) -> Result<(), String> {
    log.items().iter().try_for_each(|entry| check_object(entry, ENTRY))
}

fn check_object(object: &Json<'_>, rules: &[Rule]) -> Result<(), String> {
    let mut seen = Vec::new();
    for field in object.fields().iter().filter(|field| field.value != Json::Null) {
        match rules.iter().find(|(names, _)| names.contains(&&*field.name)) {
            Some((names, is_valid)) if is_valid(&field.value) && !seen.contains(names) => seen.push(names),
            _ if DESCRIPTIVE.contains(&&*field.name) => {}
            _ => return Err(messages::unknown_field(&source(field))),
        }
    }
    Ok(())
}

/// Returns the items of a list or the values of an object.
fn members<'a>(value: &'a Json<'a>) -> impl Iterator<Item = &'a Json<'a>> {
    value.items().iter().chain(value.fields().iter().map(|field| &field.value))
}

fn is_text(value: &Json<'_>) -> bool {
    value.as_str().is_some()
}

fn is_number(value: &Json<'_>) -> bool {
    value.as_u64().is_some()
}

fn is_name(value: &Json<'_>) -> bool {
    is_text(value) || is_number(value)
}

fn is_bool(value: &Json<'_>) -> bool {
    value.as_bool().is_some()
}

fn is_collection(value: &Json<'_>) -> bool {
    matches!(value, Json::List(_) | Json::Object(_))
}

fn is_delay(value: &Json<'_>) -> bool {
    matches!(value.items(), [one, other, delay] if is_text(one) && is_text(other) && is_number(delay))
}
