//! Tests of the explanations for a test that did not pass: stalls, and replies that may have been ignored.

use super::builder::TraceBuilder;
use super::save_before_reply::with_saves;
use raftglass_raft::{Index, Term};
use raftglass_trace::{Fault, Hint, Trace};
use std::fmt::Write;

/// Adds lines to a trace, or changes its last line.
type Edit = fn(&mut TraceBuilder);

/// Ends the test. Returns its hint at a stall, and the line of its suspect reply.
fn explain(mut lines: TraceBuilder, failed: bool) -> (Option<Hint>, Option<usize>) {
    lines.end(failed);
    let test = &Trace::read(lines.text.as_bytes()).expect("a trace").tests[0];
    let judgement = test.judge();
    assert!(judgement.faults().all(|(_, fault)| fault.is_harmless()), "{judgement:?}");
    let is_stall = |hint: &Hint| matches!(hint, Hint::KeepsRejecting { .. } | Hint::DoesNotLead { .. });
    let suspect = test.suspect_reply(&judgement).map(|event| test.events[event].line);
    (test.hints(&judgement).into_iter().find(is_stall), suspect)
}

fn last_call(lines: &TraceBuilder) -> serde_json::Value {
    serde_json::from_str(lines.text.lines().last().unwrap()).unwrap()
}

fn delay_reply(lines: &mut TraceBuilder) {
    let (time, number) = (lines.time + 300_000, &last_call(lines)["n"]);
    writeln!(lines.text, r#"{{"t":{time},"n":{number},"late":300000}}"#).unwrap();
}

/// Loses the reply to the last call, which must be from server 0 to server 1.
fn lose_reply(lines: &mut TraceBuilder) {
    let call = last_call(lines);
    let (time, number, rpc, args) = (lines.time, &call["n"], &call["rpc"], &call["args"]);
    writeln!(
        lines.text,
        r#"{{"t":{time},"n":{number},"sent":{time},"from":0,"to":"1","lost":"reply","rpc":{rpc},"args":{args}}}"#
    )
    .unwrap();
}

/// Returns a trace in which server 1 rejects prevLogIndex 1 every 100 ms, from line 8.
fn rejections(times: usize, reply_term: u64, after_each: Edit) -> TraceBuilder {
    let mut lines = TraceBuilder::elected("rejections");
    lines.append((0, 2, 1), (0, 0), &[1], 0, (1, true));
    for _ in 0..times {
        lines.append((0, 1, 1), (1, 1), &[], 0, (reply_term, false));
        after_each(&mut lines);
        lines.time += 100_000;
    }
    lines
}

/// Returns a trace in which server 0 gets its majority in line 5, and which ends a second later.
fn majority(reply_term: u64, then: Edit) -> TraceBuilder {
    let mut lines = TraceBuilder::new("election");
    lines.vote(0, 1, 1, (0, 0), (reply_term, true));
    then(&mut lines);
    lines.time += 1_000_000;
    lines
}

#[test]
fn names_a_follower_that_keeps_rejecting() {
    for (reply_term, stale) in [(1, None), (0, Some(27))] {
        let (hint, suspect) = explain(rejections(20, reply_term, |_| ()), true);
        assert!(matches!(
            hint,
            Some(Hint::KeepsRejecting { index: Index(1), rejections: 20, lines: (8, 27), .. })
        ));
        assert_eq!((hint.unwrap().stale_line(), suspect), (stale, stale));
        assert_eq!(explain(rejections(20, reply_term, |_| ()), false), (None, None));
    }
}

#[test]
fn rejections_are_no_stall_if_they_are_few_lost_late_old_or_overcome() {
    let (mut old, mut overcome) = (rejections(20, 1, |_| ()), rejections(20, 1, |_| ()));
    old.time += 5_000_000;
    overcome.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    for lines in [
        rejections(4, 1, |_| ()),
        rejections(20, 0, lose_reply),
        rejections(12, 1, delay_reply),
        old,
        overcome,
    ] {
        assert_eq!(explain(lines, true), (None, None));
    }
}

#[test]
fn names_a_candidate_that_does_not_lead() {
    for (reply_term, stale) in [(1, None), (0, Some(5))] {
        let (hint, suspect) = explain(majority(reply_term, |_| ()), true);
        assert!(matches!(hint, Some(Hint::DoesNotLead { term: Term(1), line: 5, .. })), "{hint:?}");
        assert_eq!(suspect, stale);
    }
}

#[test]
fn short_silences_after_elections_count_only_if_they_repeat() {
    for elections in [1, 4] {
        let mut lines = TraceBuilder::new("elections");
        for term in 1..=elections {
            lines.vote(term % 2, 1 - term % 2, term, (0, 0), (term, true));
            lines.time += 200_000;
        }
        assert_eq!(explain(lines, true).0.is_some(), elections == 4);
    }
}

#[test]
fn a_candidate_may_have_a_reason_not_to_lead() {
    let reasons: [Edit; 8] = [
        lose_reply,
        delay_reply,
        |lines| lines.event("crash", 0),
        |lines| lines.event("disconnect", 0),
        |lines| (3..5).for_each(|server| lines.event("start", server)),
        |lines| lines.append((0, 1, 1), (0, 0), &[], 0, (1, true)),
        |lines| {
            lines.vote(2, 0, 2, (0, 0), (2, true));
            lines.event("crash", 2);
        },
        |lines| {
            lines.vote(0, 2, 1, (0, 0), (1, true));
            lines.change_last(r#""n":2"#, r#""n":3"#);
        },
    ];
    for (number, reason) in reasons.into_iter().enumerate() {
        assert_eq!(explain(majority(1, reason), true), (None, None), "reason {number}");
    }
}

#[test]
fn an_outdated_reply_is_suspect_until_it_has_its_effect() {
    fn acceptance() -> TraceBuilder {
        let mut lines = TraceBuilder::elected("acceptance");
        lines.append((0, 1, 1), (0, 0), &[1], 0, (0, true));
        lines
    }
    let check = |begin: fn() -> TraceBuilder, effect: Edit| {
        let mut lines = begin();
        assert_eq!(explain(begin(), true).1, Some(lines.count()));
        effect(&mut lines);
        assert_eq!(explain(lines, true), (None, None));
    };
    check(|| majority(0, |_| ()), |lines| lines.append((0, 1, 1), (0, 0), &[], 0, (0, true)));
    check(|| rejections(1, 0, |_| ()), |lines| lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true)));
    check(acceptance, |lines| lines.append((0, 1, 1), (1, 1), &[1], 1, (0, true)));
}

#[test]
fn a_reply_that_hides_a_later_term_is_suspect() {
    let mut lines = TraceBuilder::replicated("deposed leader", 1);
    lines.vote(2, 1, 2, (1, 1), (2, true));
    lines.append((0, 1, 1), (1, 1), &[], 0, (0, false));
    assert_eq!(explain(lines, true), (None, Some(10)));
}

#[test]
fn an_outdated_vote_is_not_blamed_if_an_earlier_one_was_counted() {
    let lines = majority(0, |lines| {
        lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
        lines.vote(2, 1, 2, (0, 0), (1, true));
    });
    assert!(matches!(explain(lines, true), (Some(Hint::DoesNotLead { stale_line: None, .. }), None)));
}

#[test]
fn an_unsaved_vote_does_not_hide_a_stall() {
    let mut lines = rejections(20, 1, |_| ());
    lines.end(true);
    let test = &Trace::read(with_saves(&lines, 1).as_bytes()).expect("a trace").tests[0];
    let judgement = test.judge();
    assert!(matches!(judgement.fault(), Some((_, Fault::NotSaved { .. }))));
    assert!(matches!(test.hints(&judgement)[..], [Hint::KeepsRejecting { rejections: 20, .. }]));
}
