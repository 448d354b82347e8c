//! Tests the hints of `raftglass lab` for failures in which no message is wrong.

use super::{MIT_PARTS, lab, with_bug};

const STATE: &str = r#"self.answer["term"], self.answer["leader"] = self.current_term, self.leader"#;
const APPLY: &str = "if self.commit_index > self.last_applied:";

#[test]
#[ignore = "needs Python"]
fn hint_names_what_the_answers_show() {
    let only_true =
        r#"self.answer.update(term=self.current_term, **({"leader": True} if self.leader else {}))"#;
    let only_leader = "if self.leader and self.commit_index > self.last_applied:";
    let commit = "if index > self.commit_index and self.log[index][0]";
    let first_only = "if index > self.commit_index and self.log[self.commit_index + 1][0]";
    let reset = "self.reset_election_timer()\n            previous";
    let command = r#""command": self.log[index][1]"#;
    for (test, old, new, expected) in [
        (
            "InitialElection",
            STATE,
            r#"self.answer["term"] = self.current_term"#,
            "S3 received the votes of a majority",
        ),
        ("ReElection", STATE, r#"self.answer["leader"] = self.leader"#, "no answer had a “term”"),
        ("ReElection", STATE, only_true, "S3 was leader, and moved to term 2 without"),
        ("BasicAgree", APPLY, "if False:", "no server has the entry in “apply”"),
        ("BasicAgree", APPLY, only_leader, "the entry was applied by S3, but not by S1 and S2"),
        ("BasicAgree", command, r#""command": None"#, "leave no-ops out of “apply”"),
        ("FailAgree", commit, first_only, "which is from S2's current term, but S2's leaderCommit stays"),
        ("InitialElection", "250 + 250 *", "250000 + 250 *", "S1 set its timer to 250."),
        (
            "InitialElection",
            "self.reset_election_timer()\n\n    def reset",
            "pass\n\n    def reset",
            "S1 has had no timer",
        ),
        ("InitialElection", reset, "previous", "answered an AppendEntries of its leader S"),
        ("Count", "HEARTBEAT = 100", "HEARTBEAT = 10", "of the requests have no entries"),
        (
            "Count --seed 4",
            "index < self.resent_from[peer]",
            "True",
            "21 of the requests only repeat entries",
        ),
    ] {
        let printed = lab(&test.split(' ').collect::<Vec<_>>(), &with_bug(old, new));
        let is_expected = |line: &str| line.starts_with("  hint: ") && line.contains(expected);
        assert!(printed.output.lines().any(is_expected), "{expected}: {printed:?}");
    }
}

#[test]
#[ignore = "needs Python"]
fn backtracking_by_one_entry_is_named() {
    let printed = lab(&["Figure8Unreliable"], &with_bug("while next_index > 1 and", "while False and"));
    assert!(printed.output.contains("by only one entry"), "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn failure_that_explains_itself_has_no_hint() {
    let printed = lab(&["BasicAgree"], &with_bug("range(self.last_applied + 1,", "range(1,"));
    let output = &printed.output;
    assert!(output.contains("applied index 1 directly after index 1\n  first wrong step: "), "{output}");
    assert!(output.contains("once, in order. (Figure 2)\n  to reproduce: "), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn same_hint_is_printed_once() {
    let printed = lab(&["elections"], "import sys\nfor line in sys.stdin: print('{}', flush=True)");
    let count = |text: &str| printed.output.matches(text).count();
    assert_eq!([count("failed: "), count("hint: "), count("not judged: ")], [3, 1, 1], "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn skeleton_gets_one_explanation_for_all_tests() {
    let printed = lab(&MIT_PARTS, include_str!("../../../../src/cli/lab/skeleton/my_raft.py"));
    let count = |text: &str| printed.output.matches(text).count();
    assert_eq!([count("hint: "), count("the servers sent no messages")], [0, 1], "{printed:?}");
}
