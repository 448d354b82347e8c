//! Counts the parts of a trace that belong to no test.

use crate::decode::json::Json;

/// The values of `event` that the reader knows, apart from steps.
const EVENTS: [&str; 10] =
    ["test", "end", "hang", "start", "crash", "connect", "disconnect", "save", "apply", "apply-snapshot"];

/// Numbers of complete trace lines and of tests that were skipped, by reason. Several objects in one line count
/// as several lines.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Skipped {
    /// Lines with a missing or invalid field. They also count in [`Test::torn`](crate::Test::torn).
    pub malformed: usize,
    /// Lines with an unknown `event`.
    pub unknown_events: usize,
    /// Lines of a run that has not started in this file, or is over.
    pub other_runs: usize,
    /// Lines between two tests, or of a group without calls.
    pub outside_tests: usize,
    /// `step` lines that cannot be shown. They never affect a verdict.
    pub steps: usize,
    /// Tests, or phases of a test, without any event.
    pub empty_tests: usize,
}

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
