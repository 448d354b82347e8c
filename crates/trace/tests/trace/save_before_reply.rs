//! Tests of the check that state is saved before a reply, and that replies with stale terms hide no other
//! fault.

use super::builder::{TraceBuilder, assert_correct, judged};
use raftglass_raft::{EntryId, Index, Term};
use raftglass_trace::{Fault, Trace};

/// Adds a save event to every handler except that of call number `except`, counted from 1.
pub fn with_saves(lines: &TraceBuilder, except: usize) -> String {
    let mut calls = 0;
    let line = |line: &str| {
        let mut text = format!("{line}\n");
        if line.contains("\"rpc\"") {
            calls += 1;
            let field = |name: &str| {
                let value = line.split(&format!("\"{name}\":")).nth(1).unwrap();
                value.split(',').next().unwrap().parse::<u64>().unwrap()
            };
            if calls != except {
                let (time, at) = (field("t") + 20, field("at"));
                text += &format!("{{\"t\":{time},\"event\":\"save\",\"at\":{at},\"bytes\":60}}\n");
            }
        }
        text
    };
    lines.text.lines().map(line).collect()
}

#[test]
fn acknowledged_state_must_be_saved() {
    let mut lines = TraceBuilder::replicated("saves", 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    // The last call is a heartbeat and needs no save.
    for except in [0, 5] {
        assert_correct(&with_saves(&lines, except));
    }
    let entry = EntryId { index: Index(1), term: Term(1) };
    for (except, expected) in [(1, None), (2, None), (3, Some(entry)), (4, Some(entry))] {
        let (fault, _) = judged(&with_saves(&lines, except));
        let Some((_, Fault::NotSaved { entry, .. })) = fault else {
            panic!("without save {except}: {fault:?}")
        };
        assert_eq!(entry, expected);
    }
}

/// The tester saves the state of each server that it stops, whether or not the implementation ever saves.
#[test]
fn saves_by_tester_are_ignored() {
    let mut lines = TraceBuilder::replicated("Test (3B): basic agreement", 1);
    lines.event("crash", 2);
    lines.event("save", 2);
    lines.event("start", 2);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.append((1, 2, 2), (1, 1), &[2], 0, (2, true));
    lines.end(false);
    (0..3).for_each(|server| lines.event("save", server));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn a_torn_line_excuses_only_the_reply_next_to_it() {
    let lines = TraceBuilder::replicated("saves", 1);
    assert_correct(&lines.text);
    let torn_at_end = |except| judged(&format!("{}{{\"t\":1,\"event\":\"sa\n", with_saves(&lines, except))).0;
    assert_eq!(torn_at_end(4), None);
    assert!(matches!(torn_at_end(3), Some((_, Fault::NotSaved { .. }))));
}

#[test]
fn a_reply_without_a_term_hides_no_other_mistake() {
    let mut lines = TraceBuilder::new("no terms");
    for server in [1, 2] {
        lines.vote(0, server, 1, (0, 0), (0, true));
    }
    let lines_before = lines.count();
    let first = judged(&lines.text).0;
    assert!(matches!(first, Some((line, Fault::OldTerm { .. })) if line == lines_before - 1), "{first:?}");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let trace = Trace::read(lines.text.as_bytes()).unwrap();
    let judgement = trace.tests[0].judge();
    let faults: Vec<&Fault> = judgement.faults().map(|(_, fault)| fault).collect();
    assert!(
        matches!(faults.as_slice(), [Fault::OldTerm { .. }, Fault::Answer { vote: true, .. }]),
        "{faults:?}"
    );
    assert!(
        matches!(judgement.fault(), Some((_, Fault::Answer { .. }))),
        "the double vote must take precedence over the stale term"
    );
}

#[test]
fn vote_with_stale_term_counts_for_request_term() {
    let mut lines = TraceBuilder::elected("filled in too early");
    lines.vote(2, 1, 2, (0, 0), (1, true));
    let (fault, _) = judged(&lines.text);
    assert!(matches!(fault, Some((_, Fault::OldTerm { said: Term(1), .. }))), "{fault:?}");
    lines.vote(0, 1, 2, (0, 0), (2, true));
    let (fault, _) = judged(&lines.text);
    assert!(matches!(fault, Some((line, Fault::Answer { .. })) if line == lines.count()), "{fault:?}");
}

#[test]
fn double_vote_by_candidate_is_not_a_persistence_fault() {
    let mut lines = TraceBuilder::replicated("two votes of a former leader", 1);
    lines.event("crash", 0);
    lines.event("start", 0);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.vote(0, 2, 2, (1, 1), (2, false));
    lines.vote(1, 0, 2, (1, 1), (2, true));
    let fault = judged(&with_saves(&lines, 7)).0;
    assert!(!matches!(fault, Some((_, Fault::NotSaved { .. }))), "{fault:?}");
}
