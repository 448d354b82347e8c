//! Tests of files to which several runs write.

use super::builder::TraceBuilder;
use raftglass_trace::{Skipped, TestOutcome, Trace};

fn in_run(lines: &TraceBuilder, run: &str) -> Vec<String> {
    lines.text.lines().map(|line| format!("{{\"run\":\"{run}\",{}\n", &line[1..])).collect()
}

fn read(parts: &[&[String]]) -> Trace {
    Trace::read(parts.concat().concat().as_bytes()).expect("a trace")
}

fn outcomes(trace: &Trace) -> Vec<TestOutcome> {
    trace.tests.iter().map(|test| test.outcome(&test.judge())).collect()
}

fn correct_run(run: &str) -> Vec<String> {
    let mut lines = TraceBuilder::replicated(run, 1);
    lines.end(false);
    in_run(&lines, run)
}

fn run_with_two_votes() -> Vec<String> {
    let mut lines = TraceBuilder::elected("a");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    lines.end(true);
    in_run(&lines, "a")
}

#[test]
fn overlapping_runs_are_judged_separately() {
    let (a, b) = (run_with_two_votes(), correct_run("b"));
    for in_a in 1..=a.len() {
        for in_b in 0..=b.len() {
            let trace = read(&[&a[..in_a], &b[..in_b], &a[in_a..], &b[in_b..]]);
            assert_eq!(outcomes(&trace), [TestOutcome::Wrong, TestOutcome::Ok], "{in_a}, {in_b}");
            assert_eq!(trace.skipped, Skipped::default());
        }
    }
}

#[test]
fn lines_of_a_run_without_a_tester_are_only_counted() {
    let (a, b) = (run_with_two_votes(), correct_run("b"));
    for copies in [1, 400] {
        let stray = vec![&a[4..7]; copies].concat();
        for position in [0, 5, b.len()] {
            let trace = read(&[&b[..position], &stray, &b[position..]]);
            assert_eq!((outcomes(&trace), trace.skipped.other_runs), (vec![TestOutcome::Ok], stray.len()));
        }
    }
}

#[test]
fn lines_of_a_run_that_is_over_are_only_counted() {
    let (a, b) = (correct_run("a"), correct_run("b"));
    let mut stray = TraceBuilder::replicated("", 1);
    stray.text.clear();
    stray.apply(0, 1, "1");
    stray.apply(1, 1, "2");
    for (length, outcome) in [(a.len(), TestOutcome::Ok), (a.len() - 1, TestOutcome::Unfinished)] {
        let trace = read(&[&a[..length], &b[..5], &in_run(&stray, "a"), &b[5..]]);
        assert_eq!((outcomes(&trace), trace.skipped.other_runs), (vec![outcome, TestOutcome::Ok], 2));
    }
}

#[test]
fn a_torn_line_counts_in_every_run_in_progress() {
    let [a, b, c, d] = ["a", "b", "c", "d"].map(correct_run);
    let trace = read(&[&a, &b[..5], &c[..5], &["{\"t\":1\n".to_owned()], &b[5..], &c[5..], &d]);
    assert_eq!(trace.tests.iter().map(|test| test.torn).collect::<Vec<_>>(), [0, 1, 1, 0]);
    assert_eq!(trace.torn, 1);
}
