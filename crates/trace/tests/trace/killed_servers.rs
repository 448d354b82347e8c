//! Tests of servers that start again without a `crash` line.

use super::builder::{TraceBuilder, fault_in_last_line};
use raftglass_trace::{Fault, TestOutcome, Trace};

/// Returns a trace in which server 1 accepts entry 1, much later `late` further entries, and then restarts.
fn killed_after(late: u64) -> TraceBuilder {
    let mut lines = TraceBuilder::replicated("killed", 1);
    // Times since 1970 have a known unit, however few the calls are.
    lines.text = lines.text.replace(r#""t":"#, r#""t":180000000"#);
    lines.time += 1_800_000_000_000_000 + 5_000_000;
    for index in 1..=late {
        lines.append((0, 1, 1), (index, 1), &[1], 0, (1, true));
    }
    lines.time += 60_000_000;
    lines.event("start", 1);
    lines
}

/// Ends the test, and returns its outcome and the line of its suspected fault.
fn outcome(mut lines: TraceBuilder) -> (TestOutcome, Option<usize>) {
    lines.end(false);
    let test = &Trace::read(lines.text.as_bytes()).unwrap().tests[0];
    let judgement = test.judge();
    (test.outcome(&judgement), judgement.doubt.map(|(event, _)| test.events[event].line))
}

#[test]
fn the_loss_of_any_late_replies_is_named_but_not_blamed() {
    for (late, kept) in [(3, 1), (3, 2), (3, 3), (200, 1), (200, 150)] {
        let mut lines = killed_after(late);
        lines.vote(1, 2, 2, (kept, 1), (2, true));
        let line = lines.count();
        assert_eq!(outcome(lines), (TestOutcome::NotJudged, Some(line)), "{kept} of {late}");
    }
}

#[test]
fn a_server_that_keeps_everything_is_correct() {
    let mut lines = killed_after(3);
    lines.vote(1, 2, 2, (4, 1), (2, true));
    assert_eq!(outcome(lines), (TestOutcome::Ok, None));
}

#[test]
fn late_replies_do_not_excuse_the_loss_of_an_earlier_entry() {
    for has_instances in [false, true] {
        let mut lines = killed_after(3);
        if has_instances {
            lines.text = lines.text.replace(r#""start""#, r#""start","instance":1"#);
            lines.change_last(r#""instance":1"#, r#""instance":2"#);
        }
        lines.vote(1, 2, 2, (0, 0), (2, false));
        assert!(matches!(fault_in_last_line(&lines), Fault::LostLog { .. }));
    }
}
