//! Tests that a failure comes with the messages and the log entries that show its cause.

use super::{RAFT, lab, with_bug};

const MATCH: &str = r#"match = args["prevLogIndex"] + len(args["entries"])"#;

#[track_caller]
fn output_with(options: &[&str], program: &str, expected: &[&str]) -> String {
    let output = lab(options, program).output;
    for text in expected {
        assert!(output.contains(text), "{text}: {output}");
    }
    output
}

#[test]
#[ignore = "needs Python"]
fn a_loop_of_rejections_is_quoted() {
    let program = with_bug(r#"min(reply["nextIndex"], args["prevLogIndex"])"#, "len(self.log)");
    output_with(
        &["FailAgree"],
        &program,
        &["keeps rejecting its leader", r#""prevLogIndex": "#, r#""success": false"#],
    );
}

#[test]
#[ignore = "needs Python"]
fn the_logs_are_centred_on_the_conflict() {
    let program = with_bug(
        r#"elif self.log[previous][0] != args"#,
        r#"elif previous < 60 and self.log[previous][0] != args"#,
    );
    output_with(&["Backup"], &program, &["as they were sent", " replies {", " 101:command"]);
    let program = with_bug(
        "        if agreed:\n            self.reset_election_timer()\n",
        "        if agreed:\n            self.reset_election_timer()\n            self.commit_index = min(args['leaderCommit'], len(self.log) - 1)\n",
    );
    let output = output_with(&["Backup"], &program, &["at index 2,", " 2:command", " 8:command"]);
    assert!(!output.contains(" 9:command"), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn a_log_that_its_server_contradicts_is_left_out() {
    let program = with_bug("if index < len(self.log) and", "if index < len(self.log) - 1 and");
    let output =
        output_with(&["safety"], &program, &["S2 applied “c1” at index 1", "    S1 in term 2: 1:c2@2"]);
    assert!(!output.contains("    S2 in term"), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn an_unused_majority_is_named_after_an_earlier_leader() {
    let program = with_bug("self.votes = {self.id}", "self.votes = set()");
    output_with(&["ReElection"], &program, &["had a majority in term 2", "including its own vote"]);
    output_with(&["safety"], &program, &["including its own vote"]);
}

#[test]
#[ignore = "needs Python, and is slow"]
fn a_bug_behind_a_batch_of_known_entries_is_found() {
    let batches = with_bug("self.log[previous + 1:]", "self.log[previous + 1:previous + 65]")
        .replace("self.next_index[peer] = len(self.log)", "self.next_index[peer] += len(entries)");
    output_with(&["safety"], &batches, &["1 of 1 tests passed"]);
    let acknowledges_tail = format!(
        "{MATCH}\n            if len(args['entries']) == 64: match = max(match, min(reply['nextIndex'], len(self.log)) - 1)"
    );
    output_with(&["safety"], &batches.replace(MATCH, &acknowledges_tail), &["failed: safety"]);
}

#[test]
#[ignore = "needs Python, and waits for the limit of 15 seconds"]
fn a_late_start_is_not_judged() {
    let program =
        RAFT.replace("raft = Raft(event)", "raft = Raft(event) if event['id'] < 3 else sys.stdin.read()");
    let printed = lab(&["BasicAgree"], &program);
    assert!(printed.status == Some(2) && printed.output.contains("although others did"), "{printed:?}");
}
