//! Tests of the check that commands are applied once and in order.

use super::builder::{TraceBuilder, assert_correct, fault_in_last_line, unchecked};
use raftglass_trace::{Check, Fault, SkipReason};

/// Returns a trace with five committed entries, of which server 1 applies `indexes`.
fn applied(indexes: &[u64]) -> TraceBuilder {
    let mut lines = TraceBuilder::replicated("applies", 5);
    lines.append((0, 1, 1), (5, 1), &[], 5, (1, true));
    apply(&mut lines, indexes);
    lines
}

fn apply(lines: &mut TraceBuilder, indexes: &[u64]) {
    indexes.iter().for_each(|index| lines.apply(1, *index, &index.to_string()));
}

#[test]
fn an_index_may_not_repeat_or_go_back() {
    for again in [1, 2] {
        let fault = fault_in_last_line(&applied(&[1, 2, again]));
        assert!(
            matches!(fault, Fault::AppliedAgain { index, previous: 2, earlier_line: 11, .. } if index == again),
            "{fault:?}"
        );
    }
}

#[test]
fn a_command_may_not_be_skipped() {
    for indexes in [&[3][..], &[1, 3]] {
        assert!(matches!(
            fault_in_last_line(&applied(indexes)),
            Fault::SkippedCommand { index: 3, skipped: 2, .. }
        ));
    }
    let mut lines = applied(&[1]);
    lines.apply(0, 2, "2");
    assert!(matches!(fault_in_last_line(&lines), Fault::SkippedCommand { index: 2, skipped: 1, .. }));
}

#[test]
fn a_no_op_may_be_skipped() {
    for no_op in ["null", "0", "-1", r#""no-op""#] {
        let text = applied(&[1, 3]).text.replace(r#""Command":2"#, &format!(r#""Command":{no_op}"#));
        assert_correct(&text);
        let expected = (no_op != "null").then_some((SkipReason::PossibleNoOp, Some(11)));
        assert_eq!(unchecked(&text, Check::Applies), Vec::from_iter(expected));
    }
}

#[test]
fn a_crashed_server_may_go_on_beside_its_successor() {
    let mut lines = applied(&[1, 2]);
    lines.event("crash", 1);
    lines.event("start", 1);
    apply(&mut lines, &[3, 1, 4, 2, 3, 4, 5, 5]);
    assert_correct(&lines.text);
    apply(&mut lines, &[5]);
    assert!(matches!(fault_in_last_line(&lines), Fault::AppliedAgain { index: 5, .. }));
}

#[test]
fn applies_continue_after_a_snapshot() {
    for next in [4, 2] {
        let mut lines = applied(&[1]);
        lines.event("apply-snapshot", 1);
        lines.change_last("}", r#","index":3}"#);
        apply(&mut lines, &[next]);
        match next {
            4 => assert_correct(&lines.text),
            _ => assert!(matches!(fault_in_last_line(&lines), Fault::AppliedAgain { previous: 3, .. })),
        }
    }
}

#[test]
fn an_unrecorded_restart_or_a_torn_line_leaves_the_order_unchecked() {
    let text = applied(&[1, 1]).text.replace(r#""start""#, r#""connect""#);
    assert_correct(&text);
    assert_eq!(unchecked(&text, Check::Applies), [(SkipReason::NoStart, Some(11))]);
    let mut lines = applied(&[1, 2]);
    lines.change_last("}", "");
    apply(&mut lines, &[3]);
    assert_correct(&lines.text);
    assert_eq!(unchecked(&lines.text, Check::Applies), [(SkipReason::TornLine, Some(12))]);
}
