//! Formats the results of the lab's tests as one line of JSON. `docs/reference/lab-tests.md` lists the keys.

use super::results::{Results, RunResult, TRACE_FILE, TestResult};
use raftglass_exam::JsonObject;
use raftglass_lab::SuitePart;
use raftglass_text::lab::{self as text, FaultyStep};

/// Formats all results. If `strict` is set, a run that reached the limit of real time counts as failed, so that a grader
/// gives it no marks.
pub(super) fn format(results: &Results, strict: bool, interruption: Option<String>) -> String {
    let tests =
        results.tests.iter().map(|test| format_test(test, results, if strict { test.timed_out } else { 0 }));
    JsonObject::default()
        .with_list("tests", tests)
        .with("leftOut", &results.skipped)
        .with_some("notes", (!results.notes.is_empty()).then_some(&results.notes))
        .with_some("error", interruption)
        .to_string()
}

/// Formats a test, of whose unjudged runs `also_failed` count as failed.
fn format_test(test: &TestResult, results: &Results, also_failed: u64) -> JsonObject {
    let mut object = JsonObject::default()
        .with("part", test.part.map_or(test.name, SuitePart::label))
        .with("name", test.name)
        .with("runs", test.runs)
        .with("failed", test.failed + also_failed)
        .with("warned", test.warned)
        .with("unjudged", test.unjudged - also_failed);
    let Some(run) = &test.reported else { return object.with("failure", &*text::NEEDS_DISK) };
    if let Some(failure) =
        run.findings.failure.as_ref().or(run.findings.not_judged.as_ref().filter(|_| also_failed > 0))
    {
        object = with_run(object.with("failure", failure), run, results);
    } else if !run.findings.steps.is_empty() {
        // Nested, because `seed` and `first` at the top level mean that the test failed.
        object = object.with("warning", with_run(JsonObject::default(), run, results));
    }
    object
        .with_some("note", run.findings.note.as_ref())
        .with_some("notJudged", run.findings.not_judged.as_ref())
}

/// Adds the fields that describe a run with a failure or a warning.
fn with_run(object: JsonObject, run: &RunResult, results: &Results) -> JsonObject {
    let at = |line: usize| JsonObject::default().with("line", line);
    let step = |step: &FaultyStep| at(step.line).with("section", step.section).with("text", &step.text);
    let evidence =
        Vec::from_iter(run.details.iter().chain(&run.findings.evidence).map(|line| line.trim_start()));
    object
        .with("seed", run.seed)
        .with("time", run.time.0)
        .with("first", run.findings.main_step().map(step))
        .with("cause", run.findings.cause.as_ref().map(|(line, text)| at(*line).with("text", text)))
        .with("hints", &run.findings.hints)
        .with_list("story", run.all_steps.iter().map(|line| line.trim_start()))
        .with_some("evidence", (!evidence.is_empty()).then_some(evidence))
        .with("trace", (results.is_trace_saved && results.is_traced(run)).then_some(TRACE_FILE))
        .with("repeat", &run.repeat)
}
