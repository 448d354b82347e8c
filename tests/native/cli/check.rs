//! Tests of the verdicts of `raftglass check`.

use super::harness::{CliOutput, TestDir};
use crate::workspace_layout::{files, root};
use expect_test::expect_file;
use serde_json::Value;
use std::fs;
use std::panic::catch_unwind;
use std::path::Path;

const VOTE: &str = r#"{"t":5,"at":2,"rpc":"RequestVote","args":{"Term":1,"CandidateId":1,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}"#;

/// Returns what a user sees of `raftglass check` on a trace in the current directory.
fn transcript(name: &str, trace: &Path) -> String {
    let folder = TestDir::new().with_file(name, fs::read(trace).expect("a readable trace"));
    let CliOutput { output, errors, status } = folder.run(&["check", name], "");
    let errors: String = errors.lines().map(|line| format!("stderr: {line}\n")).collect();
    let status = status.unwrap_or_else(|| panic!("{name}: the program was killed by a signal"));
    format!("$ raftglass check {name}\n{output}{errors}exit status: {status}\n")
}

/// Compares the verdict on each trace in `tests/fixtures/traces` with the `.expected` file next to it.
///
/// `UPDATE_EXPECT=1 cargo test cli::check::` creates and renews those files.
#[test]
fn traces_have_their_expected_verdicts() {
    let folder = root().join("tests/fixtures/traces");
    let mut paths = files(&folder);
    paths.retain(|path| !path.ends_with("README.md"));
    paths.sort();
    assert!(!paths.is_empty(), "{} has no traces", folder.display());
    let mut problems = Vec::new();
    for path in paths {
        let name = path.file_name().and_then(|name| name.to_str()).expect("a UTF-8 name");
        if let Some(trace) = name.strip_suffix(".expected") {
            if !path.with_file_name(trace).exists() {
                problems.push(format!("{name} has no trace: delete it, or restore {trace}"));
            }
            continue;
        }
        let (actual, expected) = (transcript(name, &path), path.with_file_name(format!("{name}.expected")));
        // A mismatch prints the difference and panics. Continue, so that one run shows all of them.
        if catch_unwind(|| expect_file![&expected].assert_eq(&actual)).is_err() {
            let problem = if expected.exists() { "differs from its" } else { "has no" };
            problems.push(format!("{name} {problem} .expected file"));
        }
    }
    assert!(problems.is_empty(), "in tests/fixtures/traces:\n{}", problems.join("\n"));
}

#[test]
fn trace_with_too_many_servers_is_not_judged() {
    let trace = |servers| {
        let start = |at| format!("{{\"t\":1,\"event\":\"start\",\"at\":{at}}}\n");
        (1..=servers).map(start).collect::<String>() + VOTE
    };
    let folder = TestDir::new().with_file("63", trace(63)).with_file("64", trace(64));
    assert!(folder.run(&["check", "63"], "").output.starts_with("63: ok: "));

    let printed = folder.run(&["check", "64"], "");
    let reason = "the trace exceeds the limit of 63 servers";
    assert!(printed.output.starts_with(&format!("64: not judged: {reason}")), "{printed:?}");
    assert_eq!(printed.status, Some(2));

    let json: Value = serde_json::from_str(&folder.run(&["check", "--json", "64"], "").output).expect("JSON");
    let test = &json["tests"][0];
    assert_eq!(test["outcome"], "notJudged");
    assert!(test["notJudged"].as_str().is_some_and(|text| text.starts_with(reason)), "{test}");
    assert!(test["checks"][0].to_string().contains("\"tooManyServers\""), "{test}");
}
