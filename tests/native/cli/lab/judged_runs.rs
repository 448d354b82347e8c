//! Tests that `raftglass lab` checks every run against Figure 2, and of its output for graders.

use super::{RAFT, lab, with_bug};
use crate::cli::harness::{CliOutput, TestDir};
use serde_json::Value;

fn json(printed: &CliOutput) -> Value {
    serde_json::from_str(&printed.output).expect("one object")
}

#[test]
#[ignore = "needs Python"]
fn unsafe_step_fails_a_scenario_that_passed() {
    let program = with_bug("if self.save:", "if self.save and event['event'] != 'request':");
    let printed = lab(&["InitialElection"], &program);
    let expected = "the scenario passed, but a step can break safety\n  first wrong step: lab.trace:";
    assert!(printed.output.contains(expected), "{printed:?}");
    assert_eq!(printed.status, Some(1));
}

#[test]
#[ignore = "needs Python"]
fn unsaved_log_counts_only_from_the_persistence_part_on() {
    let program = with_bug("self.save[str(index)] = entry", "pass");
    let printed = lab(&["BasicAgree", "--strict"], &program);
    assert!(printed.output.contains("The persistence tests will require it"), "{printed:?}");
    assert_eq!((printed.status, lab(&["Persist1"], &program).status), (Some(0), Some(1)));
}

#[test]
#[ignore = "needs Python"]
fn safe_extension_only_departs_from_figure_2() {
    // In a cluster of three, the leader and one follower are a majority.
    let commit = r#"min(args["leaderCommit"], last_new)"#;
    let early = format!("last_new if self.log[last_new][0] == self.current_term else {commit}");
    let printed = lab(&["BasicAgree", "FailNoAgree"], &with_bug(commit, &early));
    let (three, five) =
        printed.output.split_once("failed: 3B FailNoAgree").expect("a failure on five servers");
    assert!(three.starts_with("ok: ") && three.contains("This departs from Figure 2"), "{three}");
    assert!(!three.contains("cannot know") && five.contains("cannot know"), "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn warning_fails_only_under_strict() {
    let program = with_bug(r#"{"term": self.current_term, "voteGranted""#, r#"{"term": 0, "voteGranted""#);
    let printed = lab(&["InitialElection"], &program);
    assert!(printed.output.contains("\n  warning: lab.trace:"), "{printed:?}");
    assert!(printed.output.ends_with("\n1 of 1 tests passed, 1 with warnings\n"), "{printed:?}");
    assert_eq!(printed.status, Some(0));
    let test = &json(&lab(&["InitialElection", "--json"], &program))["tests"][0];
    assert!(
        test["failed"] == 0 && test["warned"] == 1 && test["warning"]["first"]["line"].is_u64(),
        "{test}"
    );
    let printed = lab(&["InitialElection", "--strict"], &program);
    assert!(printed.output.contains("lab InitialElection --seed 1 --strict -- "), "{printed:?}");
    assert_eq!(printed.status, Some(1));
}

#[test]
#[ignore = "needs Python"]
fn run_that_cannot_be_judged_fails_only_under_strict() {
    let program = with_bug(r#""success": agreed"#, r#""result": str(agreed) + "!""#)
        .replace(r#"reply["success"]"#, r#"reply["result"] == "True!""#);
    let printed = lab(&["BasicAgree"], &program);
    assert!(printed.output.contains("\n  not judged: AppendEntries cannot be judged."), "{printed:?}");
    assert!(printed.output.ends_with("\n1 of 1 tests passed, 1 not judged\n"), "{printed:?}");
    assert_eq!(printed.status, Some(0));
    let printed = lab(&["BasicAgree", "--strict", "--json"], &program);
    let test = &json(&printed)["tests"][0];
    assert!(test["failed"] == 1 && test["notJudged"].is_string() && printed.status == Some(1), "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn lost_entry_is_reported_with_its_cause() {
    let program = with_bug(" and self.log[index][0] != entry[0]:", ":");
    let printed = lab(&["FailNoAgree"], &program);
    assert!(printed.output.contains("\n  cause: lab.trace:"), "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn trace_ends_shortly_after_the_first_wrong_step() {
    let program = with_bug(" and self.log[index][0] == self.current_term:", ":");
    let folder = TestDir::new().with_file("raft.py", program);
    let printed = folder.run(&["lab", "Figure8", "--json", "--", "python3", "raft.py"], "");
    let first = &json(&printed)["tests"][0]["first"];
    let trace = std::fs::read_to_string(folder.0.join("lab.trace")).expect("the trace");
    let lines = trace.lines().filter(|line| !line.contains(r#""event":"step""#)).count();
    assert!(lines as u64 <= first["line"].as_u64().expect("a wrong step") + 30, "{lines}: {first}");
    let checked = folder.run(&["check", "--json", "lab.trace"], "");
    let expected = format!("\"first\":{{\"line\":{},", first["line"]);
    assert!(
        checked.output.contains(&expected) && checked.output.contains(&first["text"].to_string()),
        "{checked:?}"
    );
}

/// In these runs, many AppendEntries overtake each other.
#[test]
#[ignore = "needs Python and Node"]
fn correct_rafts_stay_within_the_request_limit() {
    for (interpreter, program) in
        [("python3", RAFT), ("node", include_str!("../../../fixtures/programs/raft.js"))]
    {
        let folder = TestDir::new().with_file("raft", program);
        let printed = folder.run(&["lab", "Count", "--strict", "--runs", "5", "--", interpreter, "raft"], "");
        assert_eq!(printed.status, Some(0), "{printed:?}");
    }
}

#[test]
#[ignore = "needs Python"]
fn invalid_first_answer_is_a_failed_test() {
    let printed =
        lab(&["InitialElection", "--json"], "input(); print('{\"timeout\":1}', flush=True); input()");
    assert!(json(&printed)["tests"][0]["failed"] == 1 && printed.status == Some(1), "{printed:?}");
}

#[test]
fn errors_name_their_cause_and_are_printed_as_json() {
    for (options, expected) in [
        (&["python3", "my_raft.py"][..], "Put -- before your program"),
        (&["--runs", "0", "--", "raft"], "--runs must be at least 1"),
        (&["--jobs", "0", "--", "raft"], "--jobs must be at least 1"),
        (&["TestSnapshotBasic3D", "--", "raft"], "snapshot tests (part 3D, formerly 2D) are not included"),
        (&["--", "python3 my_raft.py"], "cannot start the program: python3 my_raft.py"),
    ] {
        let printed = TestDir::new().run(&[&["lab", "--json"], options].concat(), "");
        assert!(
            json(&printed)["error"].as_str().is_some_and(|error| error.contains(expected)),
            "{printed:?}"
        );
        assert!(printed.errors.contains(expected) && printed.status == Some(2), "{printed:?}");
    }
}
