//! Tests of `raftglass lab` with correct, incorrect and misbehaving Python programs.

mod autograder;
mod evidence;
mod first_program;
mod foreign_files;
mod hints;
mod injected_bugs;
mod judged_runs;
mod maelstrom;
mod misbehaving_programs;
#[cfg(unix)]
mod open_files;
mod protocol;
mod released_runs;
mod reports;
mod safety;
mod steps;
mod usual_mistakes;
mod wrappers;

use super::harness::{CliOutput, TestDir};

const RAFT: &str = include_str!("../../fixtures/programs/raft.py");
const MIT_PARTS: [&str; 3] = ["elections", "agreement", "persistence"];

/// Returns the correct Raft with `old` replaced by `new`.
fn with_bug(old: &str, new: &str) -> String {
    assert!(RAFT.contains(old), "{old}");
    RAFT.replace(old, new)
}

/// Returns the correct Raft, which says that it has no disk.
fn without_disk() -> String {
    let answer = r#"self.answer["term"], "#;
    RAFT.replace(answer, &format!("self.answer.update({{\"disk\": False}} if event[\"event\"] == \"start\" else {{}})\n        {answer}"))
}

/// Runs `raftglass lab` on the source of a Python program and returns its output.
fn lab(options: &[&str], program: &str) -> CliOutput {
    let folder = TestDir::new().with_file("raft.py", program);
    folder.run(&[&["lab"], options, &["--", "python3", "raft.py"]].concat(), "")
}

/// Leaves out the five long tests of persistence, which the next test includes.
#[test]
#[ignore = "needs Python"]
fn a_correct_raft_passes_mits_short_tests() {
    let printed = lab(&["elections", "agreement", "Persist1", "Persist2", "Persist3"], RAFT);
    assert!(printed.output.ends_with("\n16 of 16 tests passed\n"), "{printed:?}");
}

#[test]
#[ignore = "needs Python, and is slow"]
fn a_correct_raft_passes_all_tests() {
    let printed = lab(&[], RAFT);
    assert!(printed.output.ends_with("\n22 of 22 tests passed\n"), "{printed:?}");
    assert_eq!(
        (printed.output.matches("ok: ").count(), printed.errors.as_str(), printed.status),
        (22, "", Some(0))
    );
}

#[test]
#[ignore = "needs Python"]
fn skips_restart_tests_for_program_without_disk() {
    let printed = lab(&["--json", "persist1", "basic-agree"], &without_disk());
    let passed = r#"{"part":"2B","name":"BasicAgree","runs":1,"failed":0,"warned":0,"unjudged":0}"#;
    let skipped = r#"{"part":"2C","name":"Persist1","runs":0,"failed":1,"warned":0,"unjudged":0,"failure":"skipped, because it restarts servers and the program has no disk"}"#;
    let output = format!("{{\"tests\":[{passed},{skipped}],\"leftOut\":[\"Persist1\"]}}\n");
    assert_eq!(printed, CliOutput { output, errors: String::new(), status: Some(1) });
}

#[test]
#[ignore = "needs Python, and is slow"]
fn default_run_passes_without_a_disk() {
    let printed = lab(&[], &without_disk());
    assert!(printed.output.contains("no server was restarted"), "{printed:?}");
    assert!(printed.output.contains(" tests passed, 6 skipped\n"), "{printed:?}");
    assert_eq!(printed.status, Some(0));
}

/// A double vote is found within 10 runs, and the printed command reproduces its trace byte for byte.
#[test]
#[ignore = "needs Python"]
fn failure_is_reproducible_from_its_seed() {
    let double_voter = RAFT.replace(r#"self.voted_for in (None, args["candidateId"])"#, "True");
    let folder = TestDir::new().with_file("raft.py", double_voter);
    let trace = || std::fs::read(folder.0.join("lab.trace")).expect("the trace of the failed run");
    let found = folder.run(&["lab", "ManyElections", "--runs", "10", "--", "python3", "raft.py"], "");
    assert_eq!((found.errors.as_str(), found.status), ("", Some(1)));
    let first = trace();
    let command = found.output.lines().find_map(|line| line.trim().strip_prefix("to reproduce: raftglass "));
    let words: Vec<&str> = command.expect("the command").split(' ').collect();
    let rerun = folder.run(&words, "");
    assert_eq!((rerun.status, trace() == first), (Some(1), true));
    let step =
        |output: &str| output.lines().find(|line| line.contains("first wrong step")).map(str::to_owned);
    assert_eq!(step(&rerun.output), step(&found.output));
    let step = step(&rerun.output).expect("the judge finds it");
    assert!(step.contains("According to Figure 2, it must not: it has already voted for"), "{step}");
    // `raftglass check` accepts the trace and finds the error, too.
    assert_eq!(folder.run(&["check", "lab.trace"], "").status, Some(1));
}

#[test]
#[ignore = "needs Python"]
fn trace_of_single_passed_run_works_for_exams() {
    let folder = TestDir::new().with_file("raft.py", RAFT);
    let passed = folder.run(&["lab", "Rejoin", "--", "python3", "raft.py"], "");
    let checked = folder.run(&["check", "lab.trace"], "");
    assert!(checked.output.contains("nothing wrong") && !checked.output.contains("failed"), "{checked:?}");
    let asked = folder.run(&["exam", "--trace", "lab.trace"], "");
    assert_eq!((passed.status, asked.status), (Some(0), Some(0)), "{asked:?}");
}

#[test]
#[ignore = "needs Python and Node"]
fn skeleton_responds_but_elects_no_leader() {
    for (language, file, interpreter) in
        [("python", "my_raft.py", "python3"), ("javascript", "my_raft.js", "node")]
    {
        let folder = TestDir::new();
        let printed = folder.run(&["lab", "--new", language], "");
        let output = format!("Created {file}. To test it: raftglass lab elections -- {interpreter} {file}\n");
        assert_eq!(printed, CliOutput { output, errors: String::new(), status: Some(0) });
        let printed = folder.run(&["lab", "InitialElection", "--", interpreter, file], "");
        assert!(printed.output.contains("no connected server became leader"), "{printed:?}");
        assert_eq!((printed.errors.as_str(), printed.status), ("", Some(1)));
        assert_eq!(folder.run(&["lab", "--new", language], "").status, Some(2), "it overwrites nothing");
    }
}
