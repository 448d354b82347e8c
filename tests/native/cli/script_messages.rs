//! Tests that `raftglass run` names the real problem of a script.

use super::harness::{CliOutput, TestDir};

fn run(script: &str) -> CliOutput {
    TestDir::new().run(&["run", "-"], script)
}

#[test]
fn a_failed_election_has_no_cause_that_the_run_does_not_show() {
    for script in [
        "partition S1 S2 | S3 S4 S5\nelect S1",
        "crash S3\ncrash S4\ncrash S5\nelect S1",
        "raftglass pre-vote=on\nelect S2\nwait 100ms\nelect S1",
        "elect S2\ntimer S3 1s\nwait 100ms\npartition S1 | S2 S3 S4 S5\nelect S1",
    ] {
        let printed = run(script);
        let (_, found) = printed.output.split_once("Timed out: elect S1. Found: ").expect(script);
        assert!(!found.contains(". "), "{printed:?}");
    }
}

#[test]
fn a_failed_election_names_a_voter_with_a_newer_log() {
    for pre_vote in ["off", "on"] {
        let printed = run(&format!(
            "raftglass servers=3 pre-vote={pre_vote}\ndisk S1 holds term 1 log empty\ndisk S2 holds term 1 log 1:a\ncrash S3\nelect S1"
        ));
        assert!(printed.output.contains("S2 refused to vote for S1, whose log"), "{printed:?}");
    }
}

#[test]
fn a_failed_election_names_the_term_that_the_candidate_has_missed() {
    for (missed, cause) in [
        ("elect S1", "S2 refused its vote: it had already voted for S1 in term 1.\n"),
        ("elect S1\nreload S1\nelect S1", "S2 refused its vote in term 1: it was already in term 2.\n"),
    ] {
        let printed = run(&format!(
            "raftglass servers=3 noop=off seed=2\ncrash S3\n{missed}\ncrash S1\nwait 30ms\nrestart S3\nelect S3"
        ));
        assert!(
            printed.output.contains(&format!("Timed out: elect S3. Found: S3 follower. {cause}")),
            "{printed:?}"
        );
    }
}

#[test]
fn a_wait_and_a_count_select_messages_by_term_and_previous_index() {
    let start = "raftglass servers=3 noop=off\nelect S1\nwait 30ms\npropose S1 \"set x 1\"\nwait for sent AppendEntries S1 S3\n\
                 hold AppendEntries S1 S3\nreload S1\nelect S1\nwait 100ms\n";
    let release = "release AppendEntries S1 S3 term=1\n";
    for (lines, status) in [
        (format!("{release}wait for delivered AppendEntries S1 S3 term=1\nexpect S1 leader"), 0),
        (format!("{release}wait for delivered AppendEntries S1 S3 term=1 prev=1"), 0),
        (format!("{release}wait for delivered AppendEntries S1 S3 term=1 prev=0"), 1),
        ("wait for delivered AppendEntries S1 S3 term=1".to_owned(), 1),
        ("expect messages RequestVote S1 any 4\nexpect messages RequestVote S1 any term=2 2".to_owned(), 0),
        (
            "expect messages AppendEntries S1 S3 term=1 prev=0 2\nexpect messages any any any prev=7 0"
                .to_owned(),
            0,
        ),
    ] {
        let printed = run(&format!("{start}{lines}"));
        assert_eq!(printed.status, Some(status), "{lines}: {printed:?}");
    }
}

#[test]
fn a_text_that_is_no_command_is_answered_with_an_error() {
    let start = "raftglass servers=3\nelect S1\npropose S1 \"a\"\nwait until request answered";
    assert_eq!(run(start).status, Some(0));
    assert!(run(&format!("{start} ok")).output.contains("not a command"));
}

#[test]
fn a_near_miss_of_a_command_gets_a_note() {
    for line in ["propose S1 ", "ask c1 ", "disk S2 holds term 1 log 1:"] {
        for command in ["x=7", "x←3", "SET x 5", "put x 5", "set x = 5", "set x", "inc x", "x+1"] {
            let printed = run(&format!("elect S1\n{line}\"{command}\""));
            let note = format!("<stdin>:2:{}: note: “{command}” has no effect", line.len() + 2);
            assert!(printed.errors.starts_with(&note), "{printed:?}");
        }
    }
    for command in ["a", "set", "hello world", "cat food", "set x 5", "c1#1 incr x", "set x a=b"] {
        assert_eq!(run(&format!("elect S1\npropose S1 \"{command}\"")).errors, "");
    }
}

#[test]
fn a_script_with_a_typo_gets_its_parse_error() {
    for script in ["raftglass nodes=3", "elect S1; crash S1", "  elect S1 # note", "crash"] {
        let printed = run(script);
        assert!(printed.errors.starts_with("<stdin>:1:"), "{printed:?}");
    }
    assert!(run("2027/01/01 server 1 started\n").errors.contains("not a script"));
}
