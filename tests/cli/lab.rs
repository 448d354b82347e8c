//! `raftglass lab`: programs in Python as servers, right ones, wrong ones, and such that do not do what they should.

mod mistakes;
mod trouble;

use super::program::{Folder, Printed};

const RAFT: &str = include_str!("../programs/raft.py");

/// What the lab prints about a program in Python.
fn lab(options: &[&str], program: &str) -> Printed {
    let folder = Folder::new().with("raft.py", program);
    folder.run(&[&["lab"], options, &["--", "python3", "raft.py"]].concat(), "")
}

#[test]
#[ignore = "needs Python"]
fn a_correct_raft_passes_all_tests() {
    let printed = lab(&[], RAFT);
    assert!(printed.output.ends_with("\n21 of 21 tests passed\n"), "{printed:?}");
    assert_eq!(
        (printed.output.matches("ok: ").count(), printed.errors.as_str(), printed.status),
        (21, "", Some(0))
    );
}

#[test]
#[ignore = "needs Python"]
fn a_program_without_a_disk_is_spared_the_tests_with_restarts() {
    let answer = r#"self.answer["term"], "#;
    let without = RAFT.replace(answer, &format!("self.answer.update({{\"disk\": False}} if event[\"event\"] == \"start\" else {{}})\n        {answer}"));
    let printed = lab(&["--json", "persist1", "Persist2", "basic-agree"], &without);
    let expected = r#"{"tests":[{"part":"2B","name":"BasicAgree","runs":1,"failed":0}],"leftOut":["Persist1","Persist2"]}"#;
    assert_eq!(printed, Printed { output: format!("{expected}\n"), errors: String::new(), status: Some(0) });
}

/// The wrong answer is found among 10 runs, and its command repeats it byte for byte.
#[test]
#[ignore = "needs Python"]
fn a_failure_comes_back_with_its_seed() {
    let twice = RAFT.replace(r#"self.voted_for in (None, args["candidateId"])"#, "True");
    let folder = Folder::new().with("raft.py", twice);
    let trace = || std::fs::read(folder.0.join("lab.trace")).expect("the trace of the failed run");
    let found = folder.run(&["lab", "ManyElections", "--runs", "10", "--", "python3", "raft.py"], "");
    assert_eq!((found.errors.as_str(), found.status), ("", Some(1)));
    let first = trace();
    let command = found.output.lines().find_map(|line| line.trim().strip_prefix("to reproduce: raftglass "));
    let words: Vec<&str> = command.expect("the command").split(' ').collect();
    let again = folder.run(&words, "");
    assert_eq!((again.status, trace() == first), (Some(1), true));
    let step =
        |output: &str| output.lines().find(|line| line.contains("first wrong step")).map(str::to_owned);
    assert_eq!(step(&again.output), step(&found.output));
    let step = step(&again.output).expect("the judge finds it");
    assert!(step.contains("According to Figure 2, it must not: it has already voted for"), "{step}");
    // It is a trace like others.
    assert_eq!(folder.run(&["check", "lab.trace"], "").status, Some(1));
}

#[test]
#[ignore = "needs Python"]
fn a_single_run_that_passes_can_be_asked_about() {
    let folder = Folder::new().with("raft.py", RAFT);
    let passed = folder.run(&["lab", "Rejoin", "--", "python3", "raft.py"], "");
    assert!(passed.output.contains("raftglass exam --trace lab.trace\n"), "{passed:?}");
    let checked = folder.run(&["check", "lab.trace"], "");
    assert!(checked.output.contains("nothing wrong") && !checked.output.contains("failed"), "{checked:?}");
    let asked = folder.run(&["exam", "--trace", "lab.trace"], "");
    assert_eq!((passed.status, asked.status), (Some(0), Some(0)), "{asked:?}");
}

#[test]
#[ignore = "needs Python and Node"]
fn a_program_to_start_from_answers_and_elects_nobody() {
    for (language, file, by) in [("python", "my_raft.py", "python3"), ("javascript", "my_raft.js", "node")] {
        let folder = Folder::new();
        let printed = folder.run(&["lab", "--new", language], "");
        let output = format!("Created {file}. To test it: raftglass lab elections -- {by} {file}\n");
        assert_eq!(printed, Printed { output, errors: String::new(), status: Some(0) });
        let printed = folder.run(&["lab", "InitialElection", "--", by, file], "");
        assert!(printed.output.contains("no connected server became leader"), "{printed:?}");
        assert_eq!((printed.errors.as_str(), printed.status), ("", Some(1)));
        assert_eq!(folder.run(&["lab", "--new", language], "").status, Some(2), "it overwrites nothing");
    }
}
