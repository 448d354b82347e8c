//! Tests of leaders that apply an entry which no majority has, and of correct leaders that only appear to.

use super::builder::{TraceBuilder, judged, lose, unchecked, without_numbers};
use raftglass_trace::{Check, Fault, SkipReason, Trace};

/// Adds a heartbeat of server 0 in term 1, which shows that no earlier call is still to be recorded.
fn heartbeat(lines: &mut TraceBuilder) {
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
}

/// Sends entry 1 from server 0 to `to`, and records only that the `part` of the call is lost.
fn lost(lines: &mut TraceBuilder, to: u64, part: &str) {
    lines.append((0, to, 1), (0, 0), &[1], 0, (1, true));
    let fields = format!(r#""sent":{},"from":0,"to":{to},"lost":"{part}""#, lines.time - 100);
    lines.change_last(&format!(r#""way":100,"us":50,"at":{to}"#), &fields);
    lines.change_last(r#","reply":{"Term":1,"Success":true}"#, "");
}

/// Lets server 0 apply entry 1, lose a request, which dates the apply, and continue to lead. Returns the line of the apply.
fn apply_and_continue(lines: &mut TraceBuilder) -> usize {
    lines.apply(0, 1, "1");
    let line = lines.count();
    lost(lines, 1, "request");
    heartbeat(lines);
    line
}

#[track_caller]
fn assert_wrong(text: &str, line: usize) {
    let (fault, _) = judged(text);
    assert!(matches!(fault, Some((at, Fault::AppliedEarly { .. })) if at == line), "{fault:?}\n{text}");
}

/// Asserts that nothing is wrong or suspected, and that the applies are unchecked for exactly these `reasons`.
#[track_caller]
fn assert_not_accused(text: &str, reasons: &[SkipReason]) {
    let judgement = Trace::read(text.as_bytes()).expect("a trace").tests[0].judge();
    assert_eq!((judgement.fault(), &judgement.doubt), (None, &None), "{text}");
    let found = Vec::from_iter(unchecked(text, Check::Applies).into_iter().map(|(reason, _)| reason));
    assert_eq!(found, reasons, "{text}");
}

#[test]
fn a_leader_whose_requests_are_lost_must_not_apply() {
    let mut lines = TraceBuilder::elected("cut off");
    lost(&mut lines, 1, "request");
    lines.apply(0, 1, "1");
    let line = lines.count();
    lost(&mut lines, 2, "request");
    assert_wrong(&lines.text, line);
}

#[test]
fn a_later_majority_does_not_excuse_an_apply() {
    let mut lines = TraceBuilder::elected("too early");
    let line = apply_and_continue(&mut lines);
    lines.append((0, 1, 1), (0, 0), &[1], 1, (1, true));
    assert_wrong(&lines.text, line);
}

#[test]
fn a_leader_must_not_apply_before_it_sends() {
    let mut lines = TraceBuilder::elected("nothing is lost");
    lines.apply(0, 1, "1");
    let line = lines.count();
    (1..3).for_each(|follower| lines.append((0, follower, 1), (0, 0), &[1], 0, (1, true)));
    assert_wrong(&lines.text, line);
    // Without travel times, the requests have only the times of their receivers.
    assert_not_accused(&lines.text.replace(r#""way":100,"#, ""), &[SkipReason::SeveralClocks]);
    assert_not_accused(&without_numbers(&lines.text), &[SkipReason::Unnumbered]);
}

#[test]
fn an_initial_entry_needs_no_request() {
    let mut lines = TraceBuilder::new("bootstrap");
    lines.text = lines.text.replace(r#""start""#, r#""start","state":[]"#);
    (1..3).for_each(|server| lines.vote(0, server, 2, (1, 1), (2, true)));
    lines.apply(0, 1, "1");
    lines.append((0, 1, 2), (1, 1), &[], 1, (2, true));
    assert_not_accused(&lines.text, &[]);
}

#[test]
fn a_rejection_is_no_copy() {
    let mut lines = TraceBuilder::elected("deposed");
    heartbeat(&mut lines);
    lines.vote(2, 1, 2, (0, 0), (2, true));
    lines.append((0, 1, 1), (0, 0), &[1], 0, (2, false));
    lines.apply(0, 1, "1");
    let line = lines.count();
    lost(&mut lines, 2, "request");
    lines.append((2, 1, 2), (0, 0), &[], 0, (2, true));
    assert_wrong(&lines.text, line);
}

#[test]
fn five_servers_need_two_different_followers() {
    for second in [1, 2] {
        let mut lines = TraceBuilder::new("five");
        let test = lines.text.split_off(lines.text.trim_end().rfind('\n').unwrap() + 1);
        (3..5).for_each(|server| lines.event("start", server));
        lines.text += &test;
        (1..5).for_each(|server| lines.vote(0, server, 1, (0, 0), (1, true)));
        for follower in [1, second] {
            lines.append((0, follower, 1), (0, 0), &[1], 0, (1, true));
        }
        let line = apply_and_continue(&mut lines);
        if second == 1 { assert_wrong(&lines.text, line) } else { assert_not_accused(&lines.text, &[]) }
    }
}

#[test]
fn a_single_server_is_its_own_majority() {
    let text = r#"{"t":1000000,"event":"start","at":0}
{"t":1002000,"n":1,"way":100,"us":50,"at":0,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
{"t":1003000,"event":"apply","at":0,"index":1,"command":1}
{"t":1004000,"n":2,"way":100,"us":50,"at":0,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}"#;
    assert_not_accused(text, &[]);
}

#[test]
fn a_leader_may_apply_what_an_earlier_leader_committed() {
    let mut lines = TraceBuilder::replicated("successor", 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.append((1, 2, 2), (1, 1), &[], 0, (2, true));
    lines.apply(1, 1, "1");
    lines.append((1, 0, 2), (1, 1), &[], 1, (2, true));
    assert_not_accused(&lines.text, &[]);
}

#[test]
fn a_restarted_leader_may_have_saved_its_commit_index() {
    let mut lines = TraceBuilder::replicated("restart", 1);
    lines.event("crash", 0);
    lines.event("start", 0);
    lines.apply(0, 1, "1");
    lines.vote(0, 1, 2, (1, 1), (2, true));
    assert_not_accused(&lines.text, &[]);

    // The trace begins at that restart.
    let mut lines = TraceBuilder::new("restart");
    lines.apply(0, 1, "1");
    (1..3).for_each(|server| lines.vote(0, server, 2, (1, 1), (2, true)));
    assert_not_accused(&lines.text, &[SkipReason::NoStart]);
}

#[test]
fn a_snapshot_may_carry_later_entries() {
    let mut lines = TraceBuilder::replicated("snapshot", 1);
    lines.apply(0, 1, "1");
    let args = r#"{"Term":1,"LeaderId":0,"LastIncludedIndex":1,"LastIncludedTerm":1}"#;
    lines.handled(1, "InstallSnapshot", args, r#"{"Term":1}"#);
    lines.apply(0, 2, "2");
    lines.append((0, 2, 1), (1, 1), &[], 1, (1, true));
    assert_not_accused(&lines.text, &[SkipReason::Snapshot]);
}

#[test]
fn a_request_whose_reply_is_lost_may_have_been_stored() {
    let mut lines = TraceBuilder::elected("without its handler");
    lost(&mut lines, 1, "reply");
    apply_and_continue(&mut lines);
    assert_not_accused(&lines.text, &[]);

    let mut lines = TraceBuilder::elected("with its handler");
    let mut loss = lines.clone();
    lost(&mut loss, 1, "reply");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    lines.text += &format!("{}\n", loss.text.lines().last().unwrap());
    apply_and_continue(&mut lines);
    assert_not_accused(&lines.text, &[]);
}

#[test]
fn the_line_of_a_reply_may_be_late() {
    for delay in [0, 200_000] {
        let mut lines = TraceBuilder::elected("late");
        let start = lines.text.len();
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        let late = lines.text.split_off(start);
        lines.time += delay;
        apply_and_continue(&mut lines);
        assert_not_accused(&(lines.text + &late), &[]);
    }
}

#[test]
fn the_line_of_a_reply_may_be_missing() {
    let mut lines = TraceBuilder::elected("missing");
    heartbeat(&mut lines);
    lose(&mut lines, |lines| lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true)));
    lines.apply(0, 1, "1");
    // No later number shows the gap.
    let mut ended = lines.clone();
    ended.end(true);
    for text in [&lines.text, &ended.text] {
        assert_not_accused(text, &[SkipReason::UncertainState]);
    }
    heartbeat(&mut lines);
    assert_not_accused(&lines.text, &[SkipReason::MissingCall]);
    assert_not_accused(&without_numbers(&lines.text), &[SkipReason::Unnumbered]);
}

#[test]
fn apply_indexes_may_skip_no_ops() {
    for index in [1, 2] {
        let mut lines = TraceBuilder::replicated("no-op", 2);
        lines.text = lines.text.replace(r#""Command":1"#, r#""Command":null"#);
        lines.apply(0, index, "2");
        heartbeat(&mut lines);
        assert_not_accused(&lines.text, &[]);
    }
}

#[test]
fn the_clock_of_a_leader_may_be_behind() {
    for offset in [5_000, 300_000] {
        let mut lines = TraceBuilder::elected("offset");
        heartbeat(&mut lines);
        lines.time += 500_000;
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        lines.time -= offset;
        lines.apply(0, 1, "1");
        lines.time += offset;
        heartbeat(&mut lines);
        assert_not_accused(&lines.text, &[SkipReason::SeveralClocks]);
        assert_not_accused(&without_numbers(&lines.text), &[SkipReason::Unnumbered]);
    }
}

#[test]
fn the_numbers_of_a_single_sender_prove_no_common_clock() {
    let mut lines = TraceBuilder::elected("");
    lines.apply(0, 1, "1");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    assert_not_accused(&lines.text, &[SkipReason::SeveralClocks]);
}

#[test]
fn the_calls_to_one_server_may_be_unrecorded() {
    let mut lines = TraceBuilder::new("server 2 records no calls");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    heartbeat(&mut lines);
    apply_and_continue(&mut lines);
    assert_not_accused(&lines.text, &[SkipReason::UncertainState]);
}

#[test]
fn the_calls_from_another_leader_may_be_unrecorded() {
    let mut lines = TraceBuilder::elected("server 1 leads term 2 unseen");
    heartbeat(&mut lines);
    lines.apply(0, 1, "1");
    lines.vote(0, 2, 3, (0, 0), (3, true));
    assert_not_accused(&lines.text, &[SkipReason::UncertainState]);
}

#[test]
fn lines_may_be_sorted_by_clocks_with_offsets() {
    for loses_a_request in [false, true] {
        let mut lines = TraceBuilder::elected("sorted");
        // The request precedes the apply, but the clock of its receiver is ahead.
        lines.apply(0, 1, "1");
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        // A travel time from two clocks includes their offset.
        lines.change_last(r#""way":100"#, r#""way":1500"#);
        if loses_a_request {
            lost(&mut lines, 2, "request");
        }
        heartbeat(&mut lines);
        for text in [&lines.text, &lines.text.replace(r#""way":1500,"#, "")] {
            assert_not_accused(text, &[SkipReason::SeveralClocks]);
        }
    }
}

#[test]
fn a_clock_that_is_ahead_hides_no_gap() {
    let mut lines = TraceBuilder::elected("late gap");
    lines.apply(0, 1, "1");
    heartbeat(&mut lines);
    lose(&mut lines, |lines| lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true)));
    lost(&mut lines, 2, "request");
    assert_not_accused(&lines.text, &[SkipReason::MissingCall]);
}

#[test]
fn a_counter_for_each_receiver_hides_missing_lines() {
    let mut lines = TraceBuilder::elected("server 1 has lost its last lines");
    lines.apply(0, 1, "1");
    lost(&mut lines, 2, "request");
    let text = lines.text.replace(r#""n":2,"#, r#""n":1,"#).replace(r#""n":3,"#, r#""n":2,"#);
    assert_not_accused(&text, &[SkipReason::SeveralCounters]);
}

#[test]
fn a_cut_off_leader_cannot_know_what_its_successor_committed() {
    for commit in [0, 1] {
        let mut lines = TraceBuilder::elected("stale");
        heartbeat(&mut lines);
        lines.vote(1, 2, 2, (0, 0), (2, true));
        lines.append((1, 2, 2), (0, 0), &[2], 0, (2, true));
        lines.append((1, 2, 2), (1, 2), &[], commit, (2, true));
        lines.apply(0, 1, "1");
        let line = lines.count();
        lost(&mut lines, 2, "request");
        assert_wrong(&lines.text, line);
    }
}
