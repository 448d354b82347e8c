//! Tests that the cost of reading and judging a trace grows linearly with its size.

use super::builder::{TraceBuilder, assert_correct};
use raftglass_trace::{TestOutcome, Trace};
use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;
use std::fmt::Write;

thread_local! {
    /// Total size of this thread's allocations in bytes. It bounds the memory, and shows the work of copying.
    static TOTAL_BYTES: Cell<usize> = const { Cell::new(0) };
}

struct Meter;

#[global_allocator]
static METER: Meter = Meter;

// SAFETY: the system allocator handles every call.
unsafe impl GlobalAlloc for Meter {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        TOTAL_BYTES.set(TOTAL_BYTES.get().wrapping_add(layout.size()));
        // SAFETY: the arguments are those of the caller.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        // SAFETY: the arguments are those of the caller.
        unsafe { System.dealloc(pointer, layout) }
    }
}

/// Asserts that the last test in `trace(size)` has `outcome`, and that four times the size allocates at most five
/// times as much.
fn assert_linear(size: u64, outcome: TestOutcome, trace: impl Fn(u64) -> String) {
    let [small, large] = [size, 4 * size].map(trace).map(|text| {
        TOTAL_BYTES.set(0);
        let trace = Trace::read(text.as_bytes()).expect("a trace");
        let outcomes = trace.tests.iter().map(|test| test.outcome(&test.judge()));
        assert_eq!(outcomes.collect::<Vec<_>>().last(), Some(&outcome));
        TOTAL_BYTES.get()
    });
    assert!((2 * small..=5 * small).contains(&large), "{small} bytes, then {large} bytes");
}

/// Returns a trace in which each leader commits one entry. If `loses_entries` is set, it also creates an entry that
/// the next leader overwrites.
fn many_terms(terms: u64, loses_entries: bool) -> String {
    let mut lines = TraceBuilder::new("terms");
    for term in 1..=terms {
        let [leader, next, third] = [term, term + 1, term + 2].map(|server| server % 3);
        let last = (term - 1, term - 1);
        lines.vote(leader, next, term, last, (term, true));
        for follower in [next, third] {
            lines.append((leader, follower, term), last, &[term], 0, (term, true));
        }
        lines.append((leader, next, term), (term, term), &[], term, (term, true));
        if loses_entries {
            lines.append((leader, next, term), (term, term), &[term], term, (term, true));
            lines.change_last("\"us\"", "\"lost\":\"request\",\"us\"");
        }
    }
    lines.end(false);
    lines.text
}

#[test]
fn many_terms_cost_linearly() {
    assert_linear(400, TestOutcome::Ok, |terms| many_terms(terms, false));
}

#[test]
fn many_overwritten_entries_cost_linearly() {
    assert_linear(400, TestOutcome::Ok, |terms| many_terms(terms, true));
}

#[test]
fn many_field_names_cost_linearly() {
    assert_linear(500, TestOutcome::Ok, |calls| {
        let mut lines = TraceBuilder::elected("keys");
        for key in 0..calls {
            lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
            lines
                .change_last("\"LeaderCommit\":0", &format!("\"LeaderCommit\":0,\"Tags\":{{\"k{key}\":[]}}"));
            lines.change_last("PrevLogIndex", "PrevIdx");
        }
        lines.end(false);
        lines.text
    });
}

/// Returns a trace in which each group elects a leader, and a call is missing after each.
fn groups_with_gaps(groups: u64) -> String {
    let mut lines = TraceBuilder::new("groups");
    for group in 0..groups {
        for voter in [1, 2] {
            lines.vote(0, voter, 1, (0, 0), (1, true));
            lines.change_last("\"at\"", &format!("\"group\":{group},\"at\""));
        }
        lines.vote(0, 1, 1, (0, 0), (1, true));
        lines.change_last("\"t\"", "\"x\"");
    }
    lines.end(false);
    lines.text
}

#[test]
fn many_groups_with_gaps_cost_linearly() {
    assert_linear(400, TestOutcome::NotJudged, groups_with_gaps);
}

#[test]
fn a_group_keeps_the_gaps_next_to_its_calls() {
    let gaps =
        |groups| Trace::read(groups_with_gaps(groups).as_bytes()).expect("a trace").tests[9].gaps.clone();
    let (all, adjacent) = (gaps(20), gaps(400));
    assert_eq!(all.len(), 19);
    assert_eq!(adjacent[..4], [all[0], all[7], all[8], all[9]]);
    assert_eq!(adjacent.len(), 5);
}

#[test]
fn many_names_without_calls_cost_linearly() {
    assert_linear(500, TestOutcome::Unfinished, |tests| {
        (0..tests).map(|_| TraceBuilder::new("stopped at once").text).collect()
    });
}

/// Searching the rest of the line again for each item would take minutes.
#[test]
fn one_long_line_of_other_output_is_skipped() {
    let mut text = String::from("log: [");
    (0..200_000).for_each(|item| write!(text, "{{\"put x {item}\" 3}} ").unwrap());
    text += &format!("]\n{}", TraceBuilder::replicated("long line", 1).text);
    assert_correct(&text);
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    assert_eq!((trace.other_lines, trace.torn), (1, 0));
}

#[test]
fn overlapping_runs_with_torn_lines_have_linear_cost() {
    assert_linear(100, TestOutcome::Ok, |runs| {
        let mut lines = TraceBuilder::replicated("runs", 1);
        lines.end(false);
        let mut text = String::new();
        for line in lines.text.lines() {
            (0..runs).for_each(|run| writeln!(text, "{{\"run\":{run},{}\n{{\"t\":", &line[1..]).unwrap());
        }
        text
    });
}
