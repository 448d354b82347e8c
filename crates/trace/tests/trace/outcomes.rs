//! Tests of a test's overall outcome.

use super::builder::TraceBuilder;
use super::hangs::HANG;
use raftglass_trace::{MAX_TRACE_BYTES, MAX_TRACE_LINES, TestOutcome, Trace, is_maelstrom_log};
use std::fmt::Write;

fn outcomes(text: &str) -> Vec<TestOutcome> {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    trace.tests.iter().map(|test| test.outcome(&test.judge())).collect()
}

fn ended(mut lines: TraceBuilder, failed: bool) -> Vec<TestOutcome> {
    lines.end(failed);
    outcomes(&lines.text)
}

#[test]
fn only_a_passed_test_is_ok() {
    let correct = || TraceBuilder::replicated("agreement", 1);
    assert_eq!(ended(correct(), false), [TestOutcome::Ok]);
    assert_eq!(ended(correct(), true), [TestOutcome::Failed]);
    assert_eq!(outcomes(&correct().text), [TestOutcome::Unfinished]);
}

#[test]
fn trace_that_records_no_ends_is_not_unfinished() {
    let text = TraceBuilder::replicated("agreement", 1).text;
    let unnamed: String = text.split_inclusive('\n').filter(|line| !line.contains("\"test\"")).collect();
    assert_eq!(outcomes(&unnamed), [TestOutcome::Ok]);
}

#[test]
fn phase_of_a_test_needs_no_end() {
    let mut lines = TraceBuilder::replicated("first phase", 1);
    writeln!(lines.text, r#"{{"t":{},"event":"test","name":"second phase"}}"#, lines.time).unwrap();
    lines.append((0, 1, 1), (1, 1), &[], 0, (1, true));
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    assert_eq!(trace.tests.iter().map(|test| test.unfinished).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn last_phase_ends_the_test_even_if_it_is_empty_or_follows_a_restart() {
    for restarts in [false, true] {
        let mut lines = TraceBuilder::replicated("first phase", 1);
        if restarts {
            lines.event("start", 1);
        }
        writeln!(lines.text, r#"{{"t":{},"event":"test","name":"second phase"}}"#, lines.time).unwrap();
        if restarts {
            lines.append((0, 1, 1), (1, 1), &[], 0, (1, true));
        }
        let outcomes = ended(lines, true);
        assert!(!outcomes.contains(&TestOutcome::Unfinished), "{outcomes:?}");
        assert_eq!(outcomes.last(), Some(&TestOutcome::Failed));
    }
}

#[test]
fn harmless_fault_does_not_hide_a_failure() {
    let early_term = || {
        let mut lines = TraceBuilder::new("early term");
        lines.vote(0, 1, 1, (0, 0), (0, true));
        lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
        lines
    };
    assert_eq!(ended(early_term(), false), [TestOutcome::Harmless]);
    assert_eq!(ended(early_term(), true), [TestOutcome::Failed]);
}

#[test]
fn hang_lasts_unless_the_same_process_continues() {
    let hung = || {
        let mut lines = TraceBuilder::replicated("hang", 1);
        writeln!(lines.text, "{HANG}").unwrap();
        lines.time = 9_000_000;
        lines
    };
    assert_eq!(outcomes(&hung().text), [TestOutcome::Hangs]);
    for (server, restarts, expected) in
        [(1, false, TestOutcome::Ok), (2, false, TestOutcome::Hangs), (1, true, TestOutcome::Hangs)]
    {
        let mut lines = hung();
        if restarts {
            lines.event("crash", 1);
            lines.event("start", 1);
        }
        lines.append((0, server, 1), (1, 1), &[], 0, (1, true));
        assert_eq!(ended(lines, false), [expected]);
    }
}

#[test]
fn hang_before_any_rpc_is_conclusive() {
    let text = TraceBuilder::new("lock kept").text + &HANG.replace("AppendEntries", "ticker");
    let test = &Trace::read(text.as_bytes()).expect("a trace").tests[0];
    assert_eq!(
        (test.outcome(&test.judge()), test.is_inconclusive(&test.judge())),
        (TestOutcome::Hangs, false)
    );
}

#[test]
fn trace_with_too_many_servers_is_never_ok() {
    let with_servers = |servers, votes_twice| {
        let mut lines = TraceBuilder::new("large");
        (3..servers).for_each(|server| lines.event("start", server));
        lines.vote(0, 1, 1, (0, 0), (1, true));
        lines.vote(2, 1, 1, (0, 0), (1, votes_twice));
        ended(lines, false)
    };
    assert_eq!(with_servers(63, false), [TestOutcome::Ok]);
    assert_eq!(with_servers(64, false), [TestOutcome::NotJudged]);
    assert_eq!(with_servers(64, true), [TestOutcome::Wrong]);
}

#[test]
fn trace_is_judged_up_to_the_line_limit() {
    let mut lines = TraceBuilder::replicated("long", 1);
    lines.text += &"\n".repeat(MAX_TRACE_LINES);
    lines.end(false);
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    assert_eq!(trace.truncated_at, Some(MAX_TRACE_LINES));
    assert_eq!(trace.tests[0].outcome(&trace.tests[0].judge()), TestOutcome::NotJudged);
}

#[test]
fn trace_is_judged_up_to_the_size_limit() {
    let mut lines = TraceBuilder::elected("large");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let count = lines.count();
    lines.text += &"x".repeat(MAX_TRACE_BYTES);
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    assert_eq!(
        (trace.truncated_at, test.unfinished, test.outcome(&test.judge())),
        (Some(count), false, TestOutcome::Wrong)
    );
}

#[test]
fn recognizes_logs_of_maelstrom() {
    assert!(is_maelstrom_log(
        br#"received {"src": "n1", "dest": "n0", "body": {"type": "init", "msg_id": 1}}"#
    ));
    assert!(is_maelstrom_log(br#"Sent {:dest=>"n1", :body=>{:in_reply_to=>1}, :src=>"n0"}"#));
    assert!(!is_maelstrom_log(b"S1 votes for S2\nok  \t6.5840/src/raft1\t3.2s\n"));
}
