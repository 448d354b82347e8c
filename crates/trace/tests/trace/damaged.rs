//! Tests of correct Rafts whose traces start late or have lost lines.

use super::builder::{TraceBuilder, judged, lose};
use raftglass_trace::Fault;

#[test]
fn entries_may_come_from_a_term_whose_lines_are_all_lost() {
    let mut lines = TraceBuilder::replicated("a lost term", 1);
    lose(&mut lines, |lines| {
        lines.vote(1, 2, 2, (1, 1), (2, true));
        lines.append((1, 2, 2), (1, 1), &[2], 0, (2, true));
    });
    lines.vote(1, 2, 3, (2, 2), (3, true));
    lines.append((1, 2, 3), (2, 2), &[], 0, (3, true));
    assert_eq!(judged(&lines.text), (None, 1));
}

#[test]
fn a_late_start_may_show_only_later_that_the_log_counts_from_0() {
    let mut lines = TraceBuilder::elected("from 0");
    lines.text.clear();
    lines.append((0, 1, 2), (1, 1), &[2], 0, (2, true));
    lines.append((0, 2, 2), (0, 0), &[1, 1, 2], 0, (2, true));
    lines.change_last(r#""PrevLogIndex":0"#, r#""PrevLogIndex":-1"#);
    lines.change_last(r#""Command":3"#, r#""Command":2"#);
    assert_eq!(judged(&lines.text).0, None);
    lines.change_last(r#"{"Term":2,"Command":2}"#, r#"{"Term":2,"Command":7}"#);
    assert!(matches!(judged(&lines.text).0, Some((2, Fault::ChangedEntry { .. }))));
}

#[test]
fn a_trace_may_start_between_a_save_and_the_reply() {
    let mut lines = TraceBuilder::new("a late start");
    lines.text.clear();
    lines.vote(0, 1, 1, (0, 0), (1, true));
    lines.handler_micros = 5_000;
    lines.vote(0, 2, 1, (0, 0), (1, true));
    lines.event("save", 2);
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn lost_lines_do_not_change_the_terms_of_entries_that_a_leader_has_sent() {
    let mut lines = TraceBuilder::elected("a hole in the leader's log");
    lines.append((0, 2, 1), (0, 0), &[1], 0, (1, true));
    lines.vote(1, 2, 2, (0, 0), (2, false));
    lines.append((0, 1, 1), (1, 1), &[1], 0, (2, false));
    lines.vote(2, 1, 3, (1, 1), (3, true));
    lines.append((2, 1, 3), (0, 0), &[1, 3], 0, (3, true));
    lines.append((2, 1, 3), (2, 3), &[3], 2, (3, true));
    lines.append((2, 1, 3), (3, 3), &[], 3, (3, true));
    lose(&mut lines, |lines| lines.append((2, 1, 3), (3, 3), &[3], 3, (3, true)));
    lines.append((2, 1, 3), (4, 3), &[], 3, (3, true));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn a_lost_request_may_have_overtaken_the_one_before_it_and_caused_a_snapshot() {
    let mut lines = TraceBuilder::elected("overtaken");
    lines.append((0, 2, 1), (0, 0), &[1], 0, (1, true));
    lines.handler_micros = 5_000;
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, false));
    lines.handler_micros = 50;
    lose(&mut lines, |lines| lines.append((0, 1, 1), (0, 0), &[1], 1, (1, true)));
    lines.time += 50_000;
    lines.append((0, 2, 1), (1, 1), &[], 1, (1, true));
    assert_eq!(judged(&lines.text), (None, 1));
}

#[test]
fn runs_are_kept_apart_without_start_lines() {
    let mut lines = TraceBuilder::new("a late start");
    lines.text.clear();
    for (leader, run) in [(0, "current"), (1, "earlier")] {
        lines.append((leader, 2, 1), (0, 0), &[], 0, (1, true));
        lines.change_last(r#""us""#, &format!(r#""run":"{run}","us""#));
    }
    assert_eq!(judged(&lines.text).0, None);
}
