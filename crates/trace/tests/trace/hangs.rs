//! Servers that hang or are slow, which is never called wrong.

use super::lines::{Lines, assert_right, judged};
use raftglass_raft::ServerId;
use raftglass_trace::{Fault, Trace};
use std::fmt::Write;

/// What the hook writes for a server of which a goroutine sends to `applyCh` while it holds the lock.
const HANG: &str = r#"{"t":9000000,"event":"hang","at":1,"waits":{"in":"AppendEntries","at":"raft.go:336","code":"rf.mu.Lock()","lock":true},"held":[{"in":"apply","at":"raft.go:990","code":"rf.applyCh <- msg","since":"raft.go:970","lock":false}]}"#;

#[test]
fn a_server_that_hangs_is_told_with_the_lines_that_hold_it_up() {
    let mut lines = Lines::replicated("Test (3B): basic agreement", 1);
    writeln!(lines.text, "{HANG}").unwrap();
    assert_right(&lines.text);
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    let [hang] = trace.tests[0].hangs.as_slice() else { panic!("{:?}", trace.tests[0].hangs) };
    assert_eq!((hang.line, Some(hang.server)), (lines.count(), ServerId::new(2)));
    assert_eq!((hang.waits.at.as_str(), hang.waits.for_lock), ("raft.go:336", true));
    assert_eq!(hang.held[0].holds_since.as_deref(), Some("raft.go:970"));
}

/// Its goroutines wait for ever once nobody reads what they send.
#[test]
fn a_server_that_hangs_after_the_test_concerns_nobody() {
    let mut lines = Lines::replicated("Test (3B): basic agreement", 1);
    lines.end(false);
    writeln!(lines.text, "{HANG}").unwrap();
    assert_eq!(Trace::read(lines.text.as_bytes()).expect("a trace").tests[0].hangs, []);
}

/// Server 2, whose log is behind, asks server 1 for its vote in seven terms, each a tenth of a second after the one before.
fn refused(runs: u64) -> String {
    let mut lines = Lines::elected("Test (3B): rejoin");
    lines.append((0, 1, 1), (0, 0), &[1, 1], 0, (1, true));
    lines.runs = runs;
    for term in 2..9 {
        lines.time += 100_000;
        lines.vote(2, 1, term, (0, 0), (term, false));
    }
    lines.text
}

#[test]
fn requests_that_waited_together_for_a_busy_server_did_not_keep_it_quiet() {
    let (fault, _) = judged(&refused(50));
    assert!(matches!(fault, Some((_, Fault::NobodyLeads { elections: 6, .. }))), "{fault:?}");
    assert_right(&refused(800_000));
}

/// Twenty-five commands, one sent so many microseconds after the other.
fn paced(each: u64) -> Option<u64> {
    let mut lines = Lines::elected("Test (4A): ops complete fast enough");
    for index in 0..25 {
        lines.time += each - 1_000;
        lines.append((0, 1, 1), (index, u64::from(index > 0)), &[1], index, (1, true));
    }
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    trace.tests[0].paced_by_heartbeats().map(|pace| pace.each)
}

#[test]
fn commands_that_wait_for_heartbeats_are_seen() {
    assert_eq!(paced(100_000), Some(100_000));
    assert_eq!(paced(5_000), None);
}
