//! Tests the first screen of *Write Raft* for the mistakes in `tests/fixtures/programs/usual_mistakes.json`. The page shows
//! the same findings as the CLI, and takes the handler and the lesson from the trace.

use super::TestDir;
use raftglass_lab::ALL;
use raftglass_trace::Trace;
use raftglass_view::traces::{Playback, rule_lesson};
use serde_json::Value;

const RAFT: &str = include_str!("../../../fixtures/programs/raft.js");

/// Calls `check` with each mistake and a folder with its program, and reports all problems that it returns.
fn check_each(check: impl Fn(&Value, &TestDir) -> Option<String>) {
    let mistakes: Vec<Value> =
        serde_json::from_str(include_str!("../../../fixtures/programs/usual_mistakes.json")).unwrap();
    assert_eq!(mistakes.len(), 20);
    let problems = mistakes.iter().filter_map(|mistake| {
        let [old, new] = ["old", "new"].map(|key| mistake[key].as_str().unwrap());
        assert_eq!(RAFT.matches(old).count(), 1, "{mistake}");
        let problem = check(mistake, &TestDir::new().with_file("raft.js", RAFT.replace(old, new)))?;
        Some(format!("{}: {problem}", mistake["mistake"]))
    });
    let problems = Vec::from_iter(problems);
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn run(folder: &TestDir, tests: &[&str]) -> String {
    folder.run(&[&["lab"], tests, &["--", "node", "raft.js"]].concat(), "").output
}

#[test]
#[ignore = "needs Node"]
fn the_first_finding_names_the_rule_the_handler_and_the_lesson() {
    check_each(|mistake, folder| {
        let text = |key| mistake[key].as_str();
        run(folder, &[text("test").unwrap()]);
        let trace = Trace::read(&std::fs::read(folder.0.join("lab.trace")).unwrap()).unwrap();
        let (test, mut judgement) = (&trace.tests[0], trace.tests[0].judge());
        judgement.follow_report(test);
        let remarks = &test.report.as_ref().unwrap().remarks;
        let found = (
            remarks.iter().take(2).any(|remark| remark.contains(text("rule").unwrap())),
            Playback::of_program(test, &judgement).faulty_handler(test),
            rule_lesson(test, &judgement).map(|lesson| lesson.name),
        );
        (found != (true, text("handler"), text("lesson"))).then(|| format!("{found:?} {remarks:?}"))
    });
}

#[test]
#[ignore = "needs Node, and is slow"]
fn the_earlier_tests_are_plain_green() {
    check_each(|mistake, folder| {
        let earlier =
            Vec::from_iter(ALL.iter().map(|test| test.name).take_while(|name| mistake["test"] != *name));
        let output = (!earlier.is_empty()).then(|| run(folder, &earlier))?;
        let is_green = output.ends_with(&format!("{0} of {0} tests passed\n", earlier.len()))
            && !output.contains("hint: ");
        (!is_green).then_some(output)
    });
}
