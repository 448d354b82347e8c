//! Tests that `raftglass lab` names the mistakes of a first program, stops early, and suggests the next test.

use super::{RAFT, lab, with_bug, without_disk};
use serde_json::Value;

const SKELETON: &str = include_str!("../../../../src/cli/lab/skeleton/my_raft.py");
const STOPPED: &str = "fails in the same way. To run the other parts anyway, name them: ";

fn applies_whole_entry() -> String {
    with_bug(r#""command": self.log[index][1]"#, r#""command": self.log[index]"#)
}

fn with_timers(election: &str, heartbeat: &str) -> String {
    with_bug("250 + 250 *", election).replace("HEARTBEAT = 100", &format!("HEARTBEAT = {heartbeat}"))
}

#[track_caller]
fn assert_only_hint(test: &str, program: &str, expected: &str) {
    let printed = lab(&[test], program);
    let hints = Vec::from_iter(printed.output.lines().filter(|line| line.starts_with("  hint: ")));
    assert!(matches!(hints[..], [hint] if hint.contains(expected)), "{expected}: {printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn a_wrong_command_in_apply_is_named() {
    let expected = r#"S3 applied “[1, "100"]” at index 1; expected “100”"#;
    assert_only_hint("BasicAgree", &applies_whole_entry(), expected);
}

#[test]
#[ignore = "needs Python"]
fn an_entry_that_is_never_sent_is_named() {
    let program = with_bug("entries = self.log[previous + 1:]", "entries = self.log[previous + 2:]");
    let without_rejections = program.replace("self.next_index[peer] = len(self.log)\n", "pass\n");
    for program in [program, without_rejections] {
        assert_only_hint("BasicAgree", &program, "S3 gave “100” index 1, but never sent that entry");
    }
}

#[test]
#[ignore = "needs Python"]
fn a_wrong_index_is_not_taken_for_an_unsent_entry() {
    let program = with_bug(r#"["index"] = len(self.log) - 1"#, r#"["index"] = len(self.log)"#);
    assert_only_hint("BasicAgree", &program, "or at another index");
}

#[test]
#[ignore = "needs Python"]
fn timers_in_seconds_are_named() {
    let expected = " ms: “timer” is in milliseconds, not seconds";
    assert_only_hint("InitialElection", &with_timers("0.25 + 0.25 *", "0.1"), expected);
    assert_only_hint("InitialElection", &with_timers("1.5 + 1.5 *", "100"), expected);
}

#[test]
#[ignore = "needs Python"]
fn short_ticks_are_not_taken_for_seconds() {
    let program = r#"
import json, sys
term, deadline = 0, 300
for event in map(json.loads, sys.stdin):
    if event["time"] >= deadline:
        term, deadline = term + 1, event["time"] + 300
    print(json.dumps({"timer": 10, "term": term}), flush=True)
"#;
    let printed = lab(&["InitialElection"], program);
    assert!(printed.status == Some(1) && !printed.output.contains("milliseconds"), "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn a_run_of_all_tests_stops_after_a_part_that_fails_in_one_way() {
    let printed = lab(&["--jobs", "1"], SKELETON);
    let end = format!(
        "\n0 of 3 tests passed\nStopped, because every test of 3A {STOPPED}agreement persistence safety\n"
    );
    assert!(printed.output.ends_with(&end), "{printed:?}");
    assert_eq!((printed.output.matches("failed: ").count(), printed.status), (3, Some(1)));
    assert_eq!(lab(&["--jobs", "3"], SKELETON), printed);
}

#[test]
#[ignore = "needs Python, and is slow"]
fn it_stops_after_a_later_part_too() {
    let printed = lab(&[], &applies_whole_entry());
    let end =
        format!("\n3 of 13 tests passed\nStopped, because every test of 3B {STOPPED}persistence safety\n");
    assert!(printed.output.ends_with(&end), "{printed:?}");
}

#[test]
#[ignore = "needs Python, and is slow"]
fn json_and_named_parts_run_everything() {
    let json: Value = serde_json::from_str(&lab(&["--json"], SKELETON).output).expect("JSON");
    assert_eq!(json["tests"].as_array().map(Vec::len), Some(22));
    let printed = lab(&["elections", "agreement"], SKELETON);
    assert!(printed.output.ends_with("\n0 of 13 tests passed\n"), "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn a_passed_test_suggests_only_the_next_one() {
    for (test, program, next) in
        [("InitialElection", RAFT.to_owned(), "ReElection"), ("Count", without_disk(), "UnreliableAgree")]
    {
        let output = lab(&[test], &program).output;
        let end = format!("\n  next test: raftglass lab {next} -- python3 raft.py\n1 of 1 tests passed\n");
        assert!(output.ends_with(&end), "{output}");
        assert_eq!(
            [output.matches("raftglass").count(), output.matches("python3").count()],
            [1, 1],
            "{output}"
        );
    }
    assert!(!lab(&["InitialElection"], SKELETON).output.contains("next test"));
}
