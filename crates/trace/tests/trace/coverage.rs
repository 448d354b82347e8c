//! Tests that a verdict says what it did not cover, and that a missing call weakens only what depends on it.

use super::builder::{
    TraceBuilder, assert_correct, fault_in_last_line, judged, lose, renamed, unchecked, without_numbers,
};
use super::save_before_reply::with_saves;
use raftglass_trace::{Check, Fault, SkipReason, Trace};

/// Returns a trace in which a call of term 1 is missing, before line 7.
fn with_gap() -> TraceBuilder {
    let mut lines = TraceBuilder::elected("a gap");
    lose(&mut lines, |lines| lines.append((0, 1, 1), (0, 0), &[], 0, (1, true)));
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines
}

#[test]
fn checks_without_their_lines_did_not_run() {
    let mut lines = TraceBuilder::replicated("only calls", 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    let skipped = |text: &str| {
        let coverage = Trace::read(text.as_bytes()).unwrap().tests[0].judge().coverage;
        Check::ALL.iter().copied().filter(|check| !coverage.ran(*check)).collect::<Vec<_>>()
    };
    assert_eq!(skipped(&lines.text), [Check::Persistence, Check::Applies]);
    lines.apply(1, 1, "1");
    let text = with_saves(&lines, 0);
    assert_eq!(skipped(&text), []);
    assert_eq!(unchecked(&text, Check::Persistence), [(SkipReason::NoSavedState, None)]);
    assert_eq!(unchecked(&text, Check::Replies), []);
    assert_eq!(
        unchecked(&renamed(&text, "Success", "X"), Check::Replies),
        [(SkipReason::GuessedField, None)]
    );
}

#[test]
fn a_gap_alone_limits_only_the_check_of_replies() {
    let text = with_gap().text;
    assert_eq!(unchecked(&text, Check::Replies), [(SkipReason::MissingCall, Some(7))]);
    assert_eq!([Check::Elections, Check::Commits].map(|check| unchecked(&text, check)), [[], []]);
}

#[test]
fn an_unsaved_vote_is_found_before_a_gap_and_in_a_later_term() {
    let mut lines = with_gap();
    lines.vote(1, 2, 2, (0, 0), (2, true));
    for except in [1, 4] {
        assert!(matches!(
            judged(&with_saves(&lines, except)).0,
            Some((_, Fault::NotSaved { entry: None, .. }))
        ));
    }
}

#[test]
fn a_missing_call_may_have_delivered_an_entry() {
    let mut lines = with_gap();
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    let text = with_saves(&lines, 4);
    assert_correct(&text);
    assert!(unchecked(&text, Check::Persistence).contains(&(SkipReason::MissingCall, Some(11))));
}

#[test]
fn a_gap_excuses_a_commit_only_if_the_entry_can_have_existed() {
    let mut lines = with_gap();
    lines.append((0, 1, 1), (0, 0), &[1], 1, (1, true));
    assert_correct(&lines.text);
    assert_eq!(unchecked(&lines.text, Check::Commits), [(SkipReason::MissingCall, Some(8))]);
    assert_eq!(unchecked(&without_numbers(&lines.text), Check::Commits), [(SkipReason::Unnumbered, Some(8))]);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.append((1, 2, 2), (0, 0), &[1, 2], 2, (2, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::NotCommitted { .. }));
}

#[test]
fn a_gap_in_an_earlier_term_elects_nobody() {
    let mut lines = with_gap();
    lines.append((1, 2, 2), (0, 0), &[], 0, (2, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::NotElected { .. }));
}

#[test]
fn a_later_gap_does_not_excuse_an_early_apply() {
    let mut lines = TraceBuilder::replicated("early", 1);
    lines.apply(1, 1, "1");
    lines.append((0, 1, 1), (1, 1), &[], 0, (1, true));
    lose(&mut lines, |lines| lines.append((0, 1, 1), (1, 1), &[], 1, (1, true)));
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    assert!(matches!(judged(&lines.text).0, Some((9, Fault::AppliedEarly { .. }))));
}
