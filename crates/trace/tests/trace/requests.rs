//! What a leader does wrong is said of its request, whatever its followers make of it.

use super::lines::{Lines, assert_right, judged, last_fault, renamed};
use raftglass_raft::Term;
use raftglass_trace::{Fault, Trace, Unread};

/// The same entries, each with the index that it has.
fn with_indexes(text: &str) -> String {
    (1..9).fold(text.to_owned(), |text, index| {
        let entry = |term| format!("{{\"Term\":{term},\"Command\":{index}}}");
        let indexed = |term| format!("{{\"Term\":{term},\"Index\":{index},\"Command\":{index}}}");
        text.replace(&entry(1), &indexed(1)).replace(&entry(2), &indexed(2))
    })
}

#[test]
fn a_heartbeat_after_minus_1_is_refused_rightly() {
    let mut lines = Lines::elected("nextIndex is 0");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, false));
    lines.change_last("\"PrevLogIndex\":0", "\"PrevLogIndex\":-1");
    assert!(matches!(last_fault(&lines), Fault::Misplaced { prev: -1, first: None, .. }));
}

/// It resets the timer, and nobody reads whether it succeeds.
#[test]
fn all_heartbeats_may_say_minus_1() {
    let mut lines = Lines::elected("nothing to compare");
    for server in [1, 2, 1, 2] {
        lines.append((0, server, 1), (0, 0), &[], 0, (1, false));
        lines.change_last("\"PrevLogIndex\":0", "\"PrevLogIndex\":-1");
    }
    assert!(judged(&lines.text).0.is_some(), "nothing is ever accepted");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    assert_eq!(judged(&lines.text), (None, 4));
}

#[test]
fn what_stands_before_the_first_entry_is_not_sent() {
    let mut lines = Lines::elected("a placeholder");
    lines.append((0, 1, 1), (0, 0), &[0], 0, (2, false));
    lines.change_last("\"PrevLogIndex\":0", "\"PrevLogIndex\":-1");
    let accused = lines.count();
    // The logs are still empty.
    lines.vote(2, 1, 5, (0, 0), (5, true));
    let trace = Trace::read(lines.text.as_bytes()).unwrap();
    let judgement = trace.tests[0].judge();
    let faults: Vec<_> =
        judgement.faults().map(|(event, fault)| (trace.tests[0].events[event].line, fault)).collect();
    assert!(
        matches!(faults.as_slice(), [(line, Fault::Misplaced { prev: -1, first: Some(0), .. })] if *line == accused),
        "{faults:?}"
    );
    assert_eq!(judgement.verdicts.last(), Some(&raftglass_trace::Verdict::Right));
}

/// Then it is an entry like others, and all logs begin with it.
#[test]
fn followers_may_take_what_stands_before_the_first_entry() {
    let mut lines = Lines::elected("a placeholder that is sent");
    for server in [1, 2] {
        lines.append((0, server, 1), (0, 0), &[0, 1, 1], 0, (1, true));
        lines.change_last("\"PrevLogIndex\":0", "\"PrevLogIndex\":-1");
    }
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    assert_right(&lines.text);
}

/// Zeros are what nobody has filled in.
#[test]
fn a_candidate_may_say_0_of_an_empty_log_that_begins_at_0() {
    let mut lines = Lines::elected("from 0 on");
    let before = |lines: &mut Lines, index: i64| {
        let (from, to) = (format!("PrevLogIndex\":{index}"), format!("PrevLogIndex\":{}", index - 1));
        lines.change_last(&from, &to);
    };
    for server in [1, 2] {
        lines.append((0, server, 1), (0, 0), &[1], 0, (1, true));
        before(&mut lines, 0);
    }
    for server in [1, 2] {
        lines.append((0, server, 1), (1, 1), &[1], 0, (1, true));
        before(&mut lines, 1);
    }
    assert_right(&lines.text);
}

#[test]
fn an_entry_is_not_sent_as_the_one_after_itself() {
    let mut lines = Lines::elected("sent again");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    lines.append((0, 1, 1), (1, 1), &[1, 1], 0, (1, true));
    lines.change_last(
        "[{\"Term\":1,\"Command\":2},{\"Term\":1,\"Command\":3}]",
        "[{\"Term\":1,\"Command\":1}]",
    );
    lines.text = with_indexes(&lines.text);
    assert!(matches!(last_fault(&lines), Fault::Misplaced { prev: 1, first: Some(1), .. }));
}

/// A no-op has no number of its own.
#[test]
fn entries_may_have_the_numbers_of_their_commands() {
    let mut lines = Lines::elected("commands are counted");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    lines.append((0, 1, 1), (1, 1), &[1], 0, (1, true));
    lines.append((0, 1, 1), (2, 1), &[1], 0, (1, true));
    let text = (1..4).fold(lines.text, |text, index| {
        let entry = format!("{{\"Term\":1,\"Command\":{index}}}");
        let command = if index == 1 { "null".to_owned() } else { index.to_string() };
        text.replace(
            &entry,
            &format!("{{\"Term\":1,\"Index\":{},\"Command\":{command}}}", (index - 1).max(1)),
        )
    });
    assert_eq!(judged(&text).0, None, "{text}");
}

/// In part A, nothing else is needed.
#[test]
fn two_leaders_are_known_by_their_terms_alone() {
    let mut lines = Lines::new("Test (3A): initial election");
    for leader in [1, 0] {
        lines.append((leader, 2, 1), (0, 0), &[], 0, (1, true));
        lines.change_last(",\"PrevLogIndex\":0,\"PrevLogTerm\":0,\"Entries\":null,\"LeaderCommit\":0", "");
    }
    let text = super::lines::without_numbers(&lines.text);
    let fault = judged(&text).0;
    assert!(matches!(fault, Some((line, Fault::SecondLeader { .. })) if line == lines.count()), "{fault:?}");
}

#[test]
fn a_leader_keeps_the_terms_of_its_entries() {
    let mut lines = Lines::replicated("rewritten", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.append((1, 2, 2), (0, 0), &[2], 0, (2, true));
    assert!(matches!(last_fault(&lines), Fault::ChangedTerm { before: Term(1), says: Term(2), .. }));
}

/// Candidates say how many entries there are, with one at index 0 that is none, and leaders the index.
#[test]
fn candidates_may_count_otherwise_than_leaders() {
    let mut lines = Lines::replicated("a number and an index", 1);
    lines.vote(1, 2, 2, (2, 1), (2, true));
    lines.append((1, 2, 2), (1, 1), &[2], 0, (2, true));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn second_votes_show_where_nothing_else_is_understood() {
    let mut lines = Lines::elected("four RPCs");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    let own = |text: &str| {
        renamed(&renamed(text, "Success", "Foo"), "Entries", "Bar").replace("\"Foo\":true", "\"Foo\":\"x\"")
    };
    let trace = Trace::read(own(&lines.text).as_bytes()).unwrap();
    assert!(matches!(trace.tests[0].unread, Some(Unread::Rpc { .. })));
    assert_eq!(trace.tests[0].judge().first, None);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    lines.text = own(&lines.text);
    assert!(matches!(last_fault(&lines), Fault::Answer { vote: true, .. }));
}

#[test]
fn a_failed_test_without_entries_is_told_from_one_of_elections() {
    for (name, entries, lacks) in [
        ("Test (3B): basic agreement", 0, true),
        ("Test (3B): basic agreement", 1, false),
        ("Test (3A): initial election", 0, false),
    ] {
        let mut lines = Lines::replicated(name, entries);
        lines.end(true);
        let trace = Trace::read(lines.text.as_bytes()).unwrap();
        assert_eq!(trace.tests[0].lacks_entries(), lacks, "{name}");
        assert_eq!(trace.tests[0].failed, Some(true));
    }
}

/// The tester stops them one by one.
#[test]
fn what_servers_do_after_the_end_belongs_to_no_test() {
    let mut lines = Lines::elected("over");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.end(false);
    lines.append((2, 1, 1), (0, 0), &[], 0, (1, true));
    assert_eq!(judged(&lines.text).0, None);
}
