//! Tests of the steps in `lab.trace`.

use super::with_bug;
use crate::cli::harness::TestDir;
use raftglass::trace::{Step, Trace};

/// Returns a folder with a Raft that runs `statement` at each event, after printing the event's random number.
fn folder_with_raft(statement: &str) -> TestDir {
    let answer = r#"self.answer["term"], "#;
    let print = "print(f\"{event['random']:.6f}\", file=sys.stderr)";
    TestDir::new()
        .with_file("raft.py", with_bug(answer, &format!("{print}\n        {statement}\n        {answer}")))
}

/// Runs the lab, and returns the steps in its trace.
fn steps_of(folder: &TestDir, options: &[&str]) -> Vec<Step> {
    let printed = folder.run(&[&["lab"], options, &["--", "python3", "raft.py"]].concat(), "");
    let trace = std::fs::read(folder.0.join("lab.trace")).unwrap_or_else(|_| panic!("{printed:?}"));
    Trace::read(&trace).expect("a trace").tests.remove(0).steps
}

fn has_own_print(step: &Step) -> bool {
    step.printed.lines().next().is_some_and(|random| step.given.contains(&format!("\"random\":{random}")))
}

#[test]
#[ignore = "needs Python"]
fn steps_have_their_prints_and_change_no_check_or_exam() {
    let folder = folder_with_raft("pass");
    let steps = steps_of(&folder, &["BasicAgree"]);
    assert!(steps.len() > 20 && steps.iter().all(has_own_print), "{steps:?}");
    let read = |name| std::fs::read_to_string(folder.0.join(name)).expect("a file");
    let outputs = || {
        let commands = [&["check"][..], &["check", "--json"], &["exam", "--seed", "1", "--trace"]];
        let printed = commands.map(|command| folder.run(&[command, &["lab.trace"]].concat(), ""));
        assert!(printed.iter().all(|printed| printed.status == Some(0)), "{printed:?}");
        (printed, read("exam.html"))
    };
    let with_steps = outputs();
    let plain: String = read("lab.trace").split_inclusive('\n').take(steps[0].line - 1).collect();
    std::fs::write(folder.0.join("lab.trace"), plain).expect("a writable file");
    assert_eq!(outputs(), with_steps);
}

#[test]
#[ignore = "needs Python"]
fn a_crash_is_the_last_step_of_a_scenario_a_story_and_a_replay() {
    let folder = folder_with_raft("assert event['event'] != 'request', 'no requests'");
    for options in [&["InitialElection"][..], &["safety"], &["--replay", "lab.schedule"]] {
        let steps = steps_of(&folder, options);
        let last = steps.last().expect("a step");
        assert!(steps.iter().all(has_own_print), "{steps:?}");
        assert!(
            last.answer.is_empty() && last.printed.ends_with("AssertionError: no requests\n"),
            "{last:?}"
        );
        std::fs::remove_file(folder.0.join("lab.trace")).expect("the trace");
    }
}
