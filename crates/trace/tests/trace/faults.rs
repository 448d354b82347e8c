//! Each fault, in the fewest lines that show it.

use super::lines::{Lines, judged, last_fault};
use raftglass_raft::{Decision, ServerId, Term, VoteRefusal};
use raftglass_trace::{Fault, FaultPlace, Trace, Verdict};

fn server(number: u8) -> ServerId {
    ServerId::new(number + 1).unwrap()
}

/// The decision by which Figure 2 answers otherwise.
fn reason(lines: &Lines) -> Decision {
    match last_fault(lines) {
        Fault::Answer { why: Some(why), .. } => why,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_second_vote_in_a_term() {
    let mut lines = Lines::elected("two votes");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let already = Decision::RefuseVote {
        candidate: server(2),
        because: VoteRefusal::AlreadyVoted { voted_for: server(0), term: Term(1) },
    };
    assert_eq!(reason(&lines), already);
}

#[test]
fn a_vote_that_is_forgotten_in_a_restart() {
    let mut lines = Lines::elected("a vote from before a restart");
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    assert!(matches!(reason(&lines), Decision::RefuseVote { because: VoteRefusal::AlreadyVoted { .. }, .. }));
}

#[test]
fn a_vote_for_an_older_log() {
    let mut lines = Lines::replicated("an older log", 2);
    lines.vote(2, 1, 2, (1, 1), (2, true));
    assert!(matches!(reason(&lines), Decision::RefuseVote { because: VoteRefusal::NewerLog { .. }, .. }));
}

#[test]
fn a_vote_that_is_refused_without_a_reason() {
    let mut lines = Lines::elected("no reason");
    lines.vote(2, 1, 2, (0, 0), (2, false));
    assert!(matches!(reason(&lines), Decision::GrantVote { .. }));
}

#[test]
fn a_higher_term_that_is_not_adopted() {
    let mut lines = Lines::elected("an old term");
    lines.vote(2, 1, 2, (0, 0), (1, false));
    assert!(matches!(reason(&lines), Decision::AdoptTerm { .. }));
}

/// The log forbids the vote, and the next reply shows that the server has moved to term 2 for this one.
#[test]
fn a_refusal_that_is_filled_in_too_early() {
    for (next, is_early) in [(2, true), (1, false)] {
        let mut lines = Lines::replicated("an old term in a refusal", 1);
        lines.vote(2, 1, 2, (0, 0), (1, false));
        let accused = lines.count();
        lines.vote(2, 1, 3, (0, 0), (next, false));
        if !is_early {
            // It does not stay in its term because it hears from a leader.
            lines.append((0, 1, 1), (1, 1), &[], 0, (1, true));
            lines.vote(2, 1, 4, (1, 1), (4, true));
        }
        let Some((line, fault)) = judged(&lines.text).0 else { panic!("nobody is accused") };
        assert_eq!(line, accused);
        assert_eq!(matches!(fault, Fault::OldTerm { said: Term(1), .. }), is_early, "{fault:?}");
        assert_eq!(matches!(fault, Fault::Answer { why: Some(Decision::AdoptTerm { .. }), .. }), !is_early);
    }
}

#[test]
fn a_heartbeat_that_is_accepted_unchecked() {
    let mut lines = Lines::elected("a heartbeat");
    lines.append((0, 1, 1), (0, 0), &[1, 1], 0, (1, true));
    lines.append((0, 2, 1), (2, 1), &[], 0, (1, true));
    assert!(matches!(reason(&lines), Decision::RefuseEntries { .. }));
}

#[test]
fn a_late_request_that_takes_entries_away() {
    let mut lines = Lines::replicated("truncated", 3);
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    // The answer to that is right. That two entries are gone shows in the next one.
    lines.append((0, 1, 1), (3, 1), &[], 0, (1, false));
    assert!(matches!(reason(&lines), Decision::AcceptEntries { .. }));
}

#[test]
fn a_leader_without_a_majority() {
    let mut lines = Lines::new("no votes");
    lines.vote(1, 2, 1, (0, 0), (1, true));
    lines.vote(0, 2, 1, (0, 0), (1, false));
    lines.append((0, 2, 1), (0, 0), &[], 0, (1, true));
    assert!(matches!(last_fault(&lines), Fault::NotElected { majority: 2, votes, .. } if votes.len() == 1));
}

#[test]
fn an_entry_of_an_older_term_that_is_committed_by_counting() {
    let mut lines = Lines::replicated("Figure 8", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.append((1, 2, 2), (1, 1), &[], 0, (2, true));
    lines.append((1, 2, 2), (1, 1), &[], 1, (2, true));
    let fault = last_fault(&lines);
    assert!(
        matches!(fault, Fault::NotCommitted { why: Some(Decision::WaitForOwnTerm { .. }), .. }),
        "{fault:?}"
    );
}

#[test]
fn a_leader_that_commits_without_copies() {
    let mut lines = Lines::elected("no copies");
    lines.append((0, 1, 1), (0, 0), &[1], 1, (1, true));
    assert!(matches!(last_fault(&lines), Fault::NotCommitted { why: None, .. }));
}

#[test]
fn a_log_that_is_lost_in_a_restart() {
    let mut lines = Lines::replicated("lost", 2);
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(1, 2, 2, (0, 0), (2, false));
    assert!(matches!(last_fault(&lines), Fault::LostLog { .. }));
}

#[test]
fn another_command_at_the_same_index() {
    let mut lines = Lines::elected("apply error");
    lines.apply(0, 1, "9223372036854775807");
    lines.apply(1, 1, "9223372036854775806");
    assert!(matches!(last_fault(&lines), Fault::OtherCommand { index: 1, .. }));
}

#[test]
fn a_follower_that_applies_too_early() {
    let mut lines = Lines::replicated("early", 2);
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    lines.apply(1, 1, "1");
    lines.apply(1, 2, "2");
    let accused = lines.count();
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    let (fault, _) = judged(&lines.text);
    assert!(
        matches!(fault, Some((line, Fault::AppliedEarly { index: 2, .. })) if line == accused),
        "{fault:?}"
    );
}

#[test]
fn a_server_that_refused_votes_keep_quiet() {
    let mut lines = Lines::elected("nobody leads");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    let last_sign = lines.count();
    for term in 2..10 {
        lines.vote(2, 1, term, (0, 0), (term, false));
    }
    let (fault, _) = judged(&lines.text);
    let Some((line, fault)) = fault else { panic!("nobody is accused") };
    assert_eq!((line, fault.shown()), (last_sign, FaultPlace::Liveness));
}

#[test]
fn what_comes_after_a_fault_may_follow_from_it() {
    let mut lines = Lines::elected("two votes");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    lines.vote(0, 1, 1, (0, 0), (1, true));
    let trace = Trace::read(lines.text.as_bytes()).unwrap();
    let verdicts = trace.tests[0].judge().verdicts;
    assert!(matches!(verdicts[verdicts.len() - 2..], [Verdict::Wrong(_), Verdict::Follows(_)]));
}
