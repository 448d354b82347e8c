//! Tests of hints: patterns that suggest a mistake, but are not faults.

use super::builder::TraceBuilder;
use raftglass_raft::Index;
use raftglass_trace::{Hint, Trace};

fn hints(mut lines: TraceBuilder, failed: bool) -> Vec<Hint> {
    lines.end(failed);
    let test = &Trace::read(lines.text.as_bytes()).expect("a trace").tests[0];
    let judgement = test.judge();
    assert_eq!(judgement.first, None);
    test.hints(&judgement)
}

#[test]
fn servers_that_only_start_are_silent() {
    assert_eq!(hints(TraceBuilder::new("silent"), true), [Hint::Silent]);
}

#[test]
fn finds_the_first_committed_entry_that_nobody_applies() {
    let committed = |applied: u64, wait: u64| {
        let mut lines = TraceBuilder::replicated("agreement", 2);
        lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
        (1..=applied).for_each(|index| lines.apply(0, index, &index.to_string()));
        lines.time += wait;
        lines
    };
    for applied in [0, 1] {
        let found = hints(committed(applied, 2_000_000), true);
        assert!(
            matches!(found[..], [Hint::NeverApplied { index, servers }] if index == Index(applied + 1) && servers.len() == 2),
            "{found:?}"
        );
    }
    assert_eq!(hints(committed(2, 2_000_000), true), []);
    let mut only_calls = committed(0, 2_000_000);
    only_calls.text = only_calls.text.split_inclusive('\n').skip(3).collect();
    assert_eq!(hints(only_calls, true), []);
    assert_eq!(hints(committed(0, 100_000), true), []);
    assert_eq!(hints(committed(0, 2_000_000), false), []);
}

#[test]
fn finds_elections_right_after_heartbeats() {
    let elections = |delay: u64| {
        let mut lines = TraceBuilder::new("election");
        for term in 1..7 {
            let (leader, follower) = (term % 2, 1 - term % 2);
            lines.vote(leader, follower, term, (0, 0), (term, true));
            lines.append((leader, follower, term), (0, 0), &[], 0, (term, true));
            lines.time += delay;
        }
        hints(lines, false)
    };
    assert!(matches!(elections(10_000)[..], [Hint::TimerNotReset { elections: 5, .. }]));
    assert_eq!(elections(150_000), []);
}

#[test]
fn finds_a_leader_that_never_pauses() {
    let repeated = |times: usize, pause: u64| {
        let mut lines = TraceBuilder::replicated("agreement", 1);
        for _ in 0..times {
            lines.time += pause;
            lines.append((0, 1, 1), (1, 1), &[], 0, (1, true));
        }
        hints(lines, true)
    };
    assert!(matches!(repeated(1_001, 0)[..], [Hint::NoPause { requests: 1_000, .. }]));
    assert_eq!(repeated(1_001, 10_000), []);
    assert_eq!(repeated(5, 0), []);
}
