//! Tests of timestamp units and coarse clocks.

use super::builder::{TraceBuilder, judged, without_numbers};
use raftglass_trace::{Fault, Trace};

/// Rewrites each timestamp with `time`.
fn retimed(text: &str, time: impl Fn(u64) -> String) -> String {
    let other = |line: &str| {
        let (before, rest) = line["{\"t\":".len()..].split_once(',').unwrap();
        format!("{{\"t\":{},{rest}\n", time(before.parse().unwrap()))
    };
    text.lines().map(other).collect()
}

/// Returns a trace with two elections, in which S1 requests votes long after replying in term 1.
fn two_elections() -> TraceBuilder {
    let mut lines = TraceBuilder::replicated("two elections", 2);
    lines.vote(1, 0, 2, (2, 1), (2, true));
    lines.vote(1, 2, 2, (2, 1), (2, true));
    lines.append((1, 0, 2), (2, 1), &[2], 0, (2, true));
    lines.append((1, 2, 2), (2, 1), &[2], 0, (2, true));
    lines.vote(2, 1, 3, (3, 2), (3, true));
    lines
}

const CLOCKS: [fn(u64) -> String; 8] = [
    // Milliseconds, seconds and nanoseconds since the program began.
    |time| (time / 1000).to_string(),
    |time| format!("{}.{:06}", time / 1_000_000, time % 1_000_000),
    |time| format!("84321{:09}", time * 1000),
    // Coarse clocks, with which only the line order shows the order of events.
    |time| format!("{}", 1_797_610_667_000 + time / 1000 / 4),
    |time| format!("\"2026-12-18 10:17:47,{:03}\"", time / 1000 / 6 % 1000),
    |_| "\"2026-12-18T10:17:47Z\"".to_owned(),
    |_| "1797610667".to_owned(),
    |_| "0".to_owned(),
];

#[test]
fn correct_run_passes_with_any_clock() {
    let text = two_elections().text;
    for text in [text.clone(), without_numbers(&text)] {
        assert_eq!(judged(&text), (None, 0));
        for clock in CLOCKS {
            let text = retimed(&text, clock);
            assert_eq!(judged(&text).0, None, "{text}");
        }
    }
}

#[test]
fn double_vote_is_found_with_any_clock() {
    let mut lines = two_elections();
    lines.vote(0, 1, 3, (3, 2), (3, true));
    let last = lines.count();
    for clock in CLOCKS {
        let text = retimed(&lines.text, clock);
        let fault = judged(&text).0;
        assert!(
            matches!(&fault, Some((line, Fault::Answer { vote: true, .. })) if *line >= last - 1),
            "{fault:?}\n{text}"
        );
    }
}

/// Calls with the same timestamp may have run in any order, so the fault is only a doubt.
#[test]
fn within_a_tick_another_order_is_possible() {
    let mut lines = two_elections();
    lines.append((0, 1, 1), (2, 1), &[], 0, (1, true));
    assert!(judged(&lines.text).0.is_some());
    let trace = Trace::read(retimed(&lines.text, CLOCKS[5]).as_bytes()).unwrap();
    let judgement = trace.tests[0].judge();
    assert!(judgement.first.is_none() && judgement.doubt.is_some(), "{judgement:?}");
}
