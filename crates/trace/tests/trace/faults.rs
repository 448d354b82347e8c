//! Minimal traces for each kind of fault.

use super::builder::{TraceBuilder, fault_in_last_line, judged};
use raftglass_raft::{Decision, Term, VoteRefusal};
use raftglass_trace::{Fault, FaultPlace, Trace, Verdict};

/// Returns the decision by which Figure 2 requires a different reply in the last line.
fn reason(lines: &TraceBuilder) -> Decision {
    match fault_in_last_line(lines) {
        Fault::Answer { why: Some(why), .. } => why,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_vote_that_is_forgotten_in_a_restart() {
    let mut lines = TraceBuilder::elected("a vote from before a restart");
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    assert!(matches!(reason(&lines), Decision::RefuseVote { because: VoteRefusal::AlreadyVoted { .. }, .. }));
}

#[test]
fn a_vote_for_an_older_log() {
    let mut lines = TraceBuilder::replicated("an older log", 2);
    lines.vote(2, 1, 2, (1, 1), (2, true));
    assert!(matches!(reason(&lines), Decision::RefuseVote { because: VoteRefusal::NewerLog { .. }, .. }));
}

#[test]
fn a_vote_that_is_refused_without_a_reason() {
    let mut lines = TraceBuilder::elected("no reason");
    lines.vote(2, 1, 2, (0, 0), (2, false));
    assert_eq!(
        super::builder::judged(&lines.text),
        (None, 1),
        "the server may be a candidate that has not sent yet"
    );
    let refusal = lines.count();
    lines.settle();
    let (line, fault) = super::builder::judged(&lines.text).0.expect("a fault");
    assert!(line == refusal && matches!(fault, Fault::Answer { why: Some(Decision::GrantVote { .. }), .. }));
}

#[test]
fn a_higher_term_that_is_not_adopted() {
    let mut lines = TraceBuilder::elected("an old term");
    lines.vote(2, 1, 2, (0, 0), (1, false));
    assert!(matches!(reason(&lines), Decision::AdoptTerm { .. }));
}

/// The vote is correctly refused because of the log. The next reply shows whether the server adopted term 2.
#[test]
fn a_refusal_that_is_filled_in_too_early() {
    for (next, is_early) in [(2, true), (1, false)] {
        let mut lines = TraceBuilder::elected("an old term in a refusal");
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        lines.vote(2, 1, 2, (0, 0), (1, false));
        let fault_line = lines.count();
        lines.vote(2, 1, 3, (0, 0), (next, false));
        if !is_early {
            // Rule out that the server keeps its term because it has a leader (§6).
            lines.append((0, 1, 1), (1, 1), &[], 0, (1, true));
            lines.vote(2, 1, 4, (1, 1), (4, true));
        }
        let Some((line, fault)) = judged(&lines.text).0 else { panic!("no fault found") };
        assert_eq!(line, fault_line);
        assert_eq!(matches!(fault, Fault::OldTerm { said: Term(1), .. }), is_early, "{fault:?}");
        assert_eq!(matches!(fault, Fault::Answer { why: Some(Decision::AdoptTerm { .. }), .. }), !is_early);
    }
}

#[test]
fn a_heartbeat_that_is_accepted_unchecked() {
    let mut lines = TraceBuilder::elected("a heartbeat");
    lines.append((0, 1, 1), (0, 0), &[1, 1], 0, (1, true));
    lines.append((0, 2, 1), (2, 1), &[], 0, (1, true));
    assert!(matches!(reason(&lines), Decision::RefuseEntries { .. }));
}

#[test]
fn a_late_request_that_truncates_the_log() {
    let mut lines = TraceBuilder::replicated("truncated", 3);
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    // That reply is correct. The next one reveals that two entries were deleted.
    lines.append((0, 1, 1), (3, 1), &[], 0, (1, false));
    assert!(matches!(reason(&lines), Decision::AcceptEntries { .. }));
}

#[test]
fn a_leader_without_a_majority() {
    let mut lines = TraceBuilder::new("no votes");
    lines.vote(1, 2, 1, (0, 0), (1, true));
    lines.vote(0, 2, 1, (0, 0), (1, false));
    lines.append((0, 2, 1), (0, 0), &[], 0, (1, true));
    assert!(
        matches!(fault_in_last_line(&lines), Fault::NotElected { majority: 2, votes, .. } if votes.len() == 1)
    );
}

#[test]
fn an_entry_of_an_older_term_that_is_committed_by_counting() {
    let mut lines = TraceBuilder::replicated("Figure 8", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.append((1, 2, 2), (1, 1), &[], 0, (2, true));
    lines.append((1, 2, 2), (1, 1), &[], 1, (2, true));
    let fault = fault_in_last_line(&lines);
    assert!(
        matches!(fault, Fault::NotCommitted { why: Some(Decision::WaitForOwnTerm { .. }), .. }),
        "{fault:?}"
    );
}

#[test]
fn a_leader_that_commits_without_replication() {
    let mut lines = TraceBuilder::elected("no copies");
    lines.append((0, 1, 1), (0, 0), &[1], 1, (1, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::NotCommitted { why: None, .. }));
}

#[test]
fn a_log_that_is_lost_in_a_restart() {
    let mut lines = TraceBuilder::replicated("lost", 2);
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(1, 2, 2, (0, 0), (2, false));
    assert!(matches!(fault_in_last_line(&lines), Fault::LostLog { .. }));
}

#[test]
fn another_command_at_the_same_index() {
    let mut lines = TraceBuilder::elected("apply error");
    lines.apply(0, 1, "9223372036854775807");
    lines.apply(1, 1, "9223372036854775806");
    assert!(matches!(fault_in_last_line(&lines), Fault::OtherCommand { index: 1, .. }));
}

#[test]
fn a_follower_that_applies_too_early() {
    let mut lines = TraceBuilder::replicated("early", 2);
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    lines.apply(1, 1, "1");
    lines.apply(1, 2, "2");
    let fault_line = lines.count();
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    let (fault, _) = judged(&lines.text);
    assert!(
        matches!(fault, Some((line, Fault::AppliedEarly { index: 2, .. })) if line == fault_line),
        "{fault:?}"
    );
}

#[test]
fn a_voter_that_refuses_but_never_starts_an_election() {
    let mut lines = TraceBuilder::elected("nobody leads");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    let last_leader_line = lines.count();
    for term in 2..10 {
        lines.vote(2, 1, term, (0, 0), (term, false));
    }
    let (fault, _) = judged(&lines.text);
    let Some((line, fault)) = fault else { panic!("no fault found") };
    assert_eq!((line, fault.place()), (last_leader_line, FaultPlace::Liveness));
}

#[test]
fn later_faults_are_marked_as_consequences() {
    let mut lines = TraceBuilder::elected("two votes");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    lines.vote(0, 1, 1, (0, 0), (1, true));
    let trace = Trace::read(lines.text.as_bytes()).unwrap();
    let verdicts = trace.tests[0].judge().verdicts;
    assert!(matches!(verdicts[verdicts.len() - 2..], [Verdict::Wrong(_), Verdict::Follows(_)]));
}

#[test]
fn an_empty_reply_is_the_fault_and_the_apply_after_it_is_right() {
    let mut lines = TraceBuilder::replicated("an empty reply", 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (0, false));
    let fault = fault_in_last_line(&lines);
    assert!(
        matches!(fault, Fault::Answer { right, .. } if right.agreed && right.term == Term(1)),
        "{fault:?}"
    );
    lines.apply(1, 1, "1");
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    let verdicts = Trace::read(lines.text.as_bytes()).unwrap().tests[0].judge().verdicts;
    assert_eq!(verdicts[verdicts.len() - 2..], [Verdict::None, Verdict::Right]);
    lines.append((0, 1, 1), (1, 1), &[], 1, (0, false));
    assert_eq!(Trace::read(lines.text.as_bytes()).unwrap().tests[0].judge().faults().count(), 1);
}

#[test]
fn an_early_term_hides_no_fault_in_the_same_line() {
    let mut lines = TraceBuilder::elected("no votes");
    lines.append((1, 2, 2), (0, 0), &[], 0, (1, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::NotElected { .. }));
}
