//! What is on disk when a server answers, and replies that hide what comes after them.

use super::lines::{Lines, assert_right, judged};
use raftglass_raft::{EntryId, Index, Term};
use raftglass_trace::{Fault, Trace};

/// The same test, in which a server saves while it handles each call but one.
fn saving(lines: &Lines, but: usize) -> String {
    let mut calls = 0;
    let line = |line: &str| {
        let mut text = format!("{line}\n");
        if line.contains("\"rpc\"") {
            calls += 1;
            let field = |name: &str| {
                let value = line.split(&format!("\"{name}\":")).nth(1).unwrap();
                value.split(',').next().unwrap().parse::<u64>().unwrap()
            };
            if calls != but {
                let (time, at) = (field("t") + 20, field("at"));
                text += &format!("{{\"t\":{time},\"event\":\"save\",\"at\":{at},\"bytes\":60}}\n");
            }
        }
        text
    };
    lines.text.lines().map(line).collect()
}

#[test]
fn what_is_acknowledged_has_to_be_saved() {
    let mut lines = Lines::replicated("saves", 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    // The last one brings nothing to save.
    for but in [0, 5] {
        assert_right(&saving(&lines, but));
    }
    let entry = EntryId { index: Index(1), term: Term(1) };
    for (but, expected) in [(1, None), (2, None), (3, Some(entry)), (4, Some(entry))] {
        let (fault, _) = judged(&saving(&lines, but));
        let Some((_, Fault::NotSaved { entry, .. })) = fault else { panic!("without save {but}: {fault:?}") };
        assert_eq!(entry, expected);
    }
}

/// It keeps the state of each server that it stops, whether the program has saved anything or not.
#[test]
fn what_the_tester_saves_is_not_the_programs() {
    let mut lines = Lines::replicated("Test (3B): basic agreement", 1);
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
fn nothing_is_said_of_saves_where_a_line_is_torn_or_nobody_saves() {
    let lines = Lines::replicated("saves", 1);
    assert_right(&lines.text);
    assert_eq!(judged(&format!("{}{{\"t\":1,\"event\":\"sa\n", saving(&lines, 3))).0, None);
}

#[test]
fn a_reply_without_a_term_hides_no_other_mistake() {
    let mut lines = Lines::new("no terms");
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
    assert!(matches!(judgement.fault(), Some((_, Fault::Answer { .. }))), "the other one matters more");
}

#[test]
fn a_reply_with_the_term_before_is_no_other_vote() {
    let mut lines = Lines::elected("filled in too early");
    lines.vote(2, 1, 2, (0, 0), (1, true));
    let (fault, _) = judged(&lines.text);
    assert!(matches!(fault, Some((_, Fault::OldTerm { said: Term(1), .. }))), "{fault:?}");
    lines.vote(0, 1, 2, (0, 0), (2, true));
    let (fault, _) = judged(&lines.text);
    assert!(matches!(fault, Some((line, Fault::Answer { .. })) if line == lines.count()), "{fault:?}");
}

#[test]
fn a_candidate_that_votes_for_another_is_not_told_to_save() {
    let mut lines = Lines::replicated("two votes of a former leader", 1);
    lines.event("crash", 0);
    lines.event("start", 0);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.vote(0, 2, 2, (1, 1), (2, false));
    lines.vote(1, 0, 2, (1, 1), (2, true));
    let fault = judged(&saving(&lines, 7)).0;
    assert!(!matches!(fault, Some((_, Fault::NotSaved { .. }))), "{fault:?}");
}
