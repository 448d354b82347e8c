//! Formats the results of the lab's tests as one line of JSON. `docs/lab.md` lists the keys.

use super::results::{Results, RunResult, TRACE_FILE, TestResult};
use raftglass_text::lab::{self as words, FaultyStep};
use raftglass_trace::quoted;

/// Formats all results.
pub(super) fn format(results: &Results) -> String {
    object(&[
        ("tests", list(results.tests.iter().map(|test| format_test(test, results)))),
        ("leftOut", list(results.skipped.iter().map(|name| quoted(name)))),
    ])
}

fn format_test(test: &TestResult, results: &Results) -> String {
    let mut fields = vec![
        ("part", quoted(test.part)),
        ("name", quoted(test.name)),
        ("runs", test.runs.to_string()),
        ("failed", test.failed.to_string()),
        ("warned", test.warned.to_string()),
        ("unjudged", test.unjudged.to_string()),
    ];
    let Some(run) = &test.reported else {
        fields.push(("failure", quoted(&words::NEEDS_DISK)));
        return object(&fields);
    };
    if let Some(failure) = &run.findings.failure {
        fields.push(("failure", quoted(failure)));
        fields.extend(run_fields(run, results));
    } else if !run.findings.steps.is_empty() {
        // Nested, because `seed` and `first` at the top level mean that the test failed.
        fields.push(("warning", object(&run_fields(run, results))));
    }
    fields.extend(run.findings.note.as_ref().map(|note| ("note", quoted(note))));
    fields.extend(run.findings.not_judged.as_ref().map(|reason| ("notJudged", quoted(reason))));
    object(&fields)
}

/// Returns the fields that describe a run with a failure or a warning.
fn run_fields(run: &RunResult, results: &Results) -> Vec<(&'static str, String)> {
    let cause =
        |(line, text): &(usize, String)| object(&[("line", line.to_string()), ("text", quoted(text))]);
    vec![
        ("seed", run.seed.to_string()),
        ("time", run.time.0.to_string()),
        ("first", or_null(run.findings.main_step().map(format_step))),
        ("cause", or_null(run.findings.cause.as_ref().map(cause))),
        ("hints", list(run.findings.hints.iter().map(|hint| quoted(hint)))),
        ("story", list(run.findings.story.iter().skip(1).map(|line| quoted(line.trim_start())))),
        ("trace", or_null(results.is_traced(run).then(|| quoted(TRACE_FILE)))),
        ("repeat", quoted(&run.repeat)),
    ]
}

fn format_step(step: &FaultyStep) -> String {
    object(&[
        ("line", step.line.to_string()),
        ("section", or_null(step.section.map(quoted))),
        ("text", quoted(&step.text)),
    ])
}

fn object(fields: &[(&str, String)]) -> String {
    let fields: Vec<String> = fields.iter().map(|(key, value)| format!("\"{key}\":{value}")).collect();
    format!("{{{}}}", fields.join(","))
}

fn list(values: impl Iterator<Item = String>) -> String {
    format!("[{}]", values.collect::<Vec<_>>().join(","))
}

fn or_null(value: Option<String>) -> String {
    value.unwrap_or_else(|| "null".to_owned())
}
