//! Tests of hung and slow servers, which are never reported as faults.

use super::builder::{TraceBuilder, assert_correct, judged};
use raftglass_raft::ServerId;
use raftglass_trace::{Fault, TestOutcome, Trace};
use std::fmt::Write;

/// The hook's report for a goroutine that sends to `applyCh` while holding the lock.
pub const HANG: &str = r#"{"t":9000000,"event":"hang","at":1,"waits":{"in":"AppendEntries","at":"raft.go:336","code":"rf.mu.Lock()","lock":true},"held":[{"in":"apply","at":"raft.go:990","code":"rf.applyCh <- msg","since":"raft.go:970","lock":false}]}"#;

#[test]
fn hang_is_reported_with_source_locations() {
    let mut lines = TraceBuilder::replicated("Test (3B): basic agreement", 1);
    writeln!(lines.text, "{HANG}").unwrap();
    assert_correct(&lines.text);
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    let [hang] = trace.tests[0].hangs.as_slice() else { panic!("{:?}", trace.tests[0].hangs) };
    assert_eq!((hang.line, Some(hang.server)), (lines.count(), ServerId::new(2)));
    assert_eq!((hang.waits.at.as_str(), hang.waits.for_lock), ("raft.go:336", true));
    assert_eq!(hang.held[0].holds_since.as_deref(), Some("raft.go:970"));
}

/// After a test, goroutines block forever because their channels are no longer read.
#[test]
fn hang_after_test_end_is_ignored() {
    let mut lines = TraceBuilder::replicated("Test (3B): basic agreement", 1);
    lines.end(false);
    writeln!(lines.text, "{HANG}").unwrap();
    assert_eq!(Trace::read(lines.text.as_bytes()).expect("a trace").tests[0].hangs, []);
}

#[test]
fn hang_in_kill_counts_after_the_test_end() {
    let mut lines = TraceBuilder::replicated("Test (3B): basic agreement", 1);
    lines.end(false);
    writeln!(lines.text, "{}", HANG.replace("AppendEntries", "Kill")).unwrap();
    let test = Trace::read(lines.text.as_bytes()).expect("a trace").tests.remove(0);
    assert_eq!(test.outcome(&test.judge()), TestOutcome::Hangs);
}

/// Returns a trace in which server 2, whose log is behind, requests server 1's vote in seven terms, 100 ms
/// apart. Each handler takes `handler_micros`.
fn refused(handler_micros: u64) -> String {
    let mut lines = TraceBuilder::elected("Test (3B): rejoin");
    lines.append((0, 1, 1), (0, 0), &[1, 1], 0, (1, true));
    lines.handler_micros = handler_micros;
    for term in 2..9 {
        lines.time += 100_000;
        lines.vote(2, 1, term, (0, 0), (term, false));
    }
    lines.text
}

#[test]
fn overlapping_refusals_count_once_for_liveness() {
    let (fault, _) = judged(&refused(50));
    assert!(matches!(fault, Some((_, Fault::NobodyLeads { elections: 6, .. }))), "{fault:?}");
    assert_correct(&refused(800_000));
}

/// Returns the pace detected for 25 commands sent `interval` microseconds apart.
fn paced(interval: u64) -> Option<u64> {
    let mut lines = TraceBuilder::elected("Test (4A): ops complete fast enough");
    for index in 0..25 {
        lines.time += interval - 1_000;
        lines.append((0, 1, 1), (index, u64::from(index > 0)), &[1], index, (1, true));
    }
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    trace.tests[0].paced_by_heartbeats().map(|pace| pace.each)
}

#[test]
fn detects_commands_paced_by_heartbeats() {
    assert_eq!(paced(100_000), Some(100_000));
    assert_eq!(paced(5_000), None);
}

#[test]
fn each_hang_lasts_unless_its_server_continues_before_a_restart() {
    let mut lines = TraceBuilder::replicated("Test (3B): basic agreement", 1);
    let hang = |lines: &mut TraceBuilder, server: u64| {
        let report = HANG.replace("9000000", &lines.time.to_string());
        writeln!(lines.text, "{}", report.replace("\"at\":1,", &format!("\"at\":{server},"))).unwrap();
    };
    hang(&mut lines, 1);
    hang(&mut lines, 2);
    lines.event("save", 1);
    hang(&mut lines, 1);
    lines.event("start", 2);
    hang(&mut lines, 2);
    lines.event("save", 2);
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    assert_eq!(Vec::from_iter(test.judged_hangs().map(|(_, lasts)| lasts)), [false, true, true, false]);
    assert!(test.judged_hangs().all(|(hang, lasts)| test.is_lasting(hang) == lasts));
}
