//! The totals of 400 random workloads in `survey.txt`. They show what a change does to the cases that the table lacks.
//!
//! After an intended change, run the test with `UPDATE_EXPECT=1`, and read the difference. Unknown outcomes matter
//! most, then late answers, then refusals. `--nocapture` shows each workload with its results.

mod random_workload;

use super::workload::{Results, Stop};
use expect_test::expect_file;
use random_workload::{Kind, RandomWorkload};
use std::thread;
use std::time::Duration;

const SEEDS: usize = 400;

const HEADER: &str = "\
Each kind has 50 workloads, which are below the capacity on average. A job comes every six seconds, and the leader stops
within a second of the third. \"Runs\" counts the workloads with a late answer, or with an unknown outcome.

                 | before the stop               | stop
kind             | in time   late  runs  refused | unknown  runs  no handover  longest ms
";

#[derive(Default)]
struct Totals {
    in_time: usize,
    late: usize,
    runs_with_late: usize,
    refused: usize,
    unknown: usize,
    runs_with_unknown: usize,
    no_handover: usize,
    longest_stop: Duration,
}

impl Totals {
    fn add(&mut self, (results, stop): &(Results, Stop)) {
        self.in_time += results.in_time;
        self.late += results.late;
        self.runs_with_late += usize::from(results.late > 0);
        self.refused += results.refused;
        self.unknown += stop.results.unknown;
        self.runs_with_unknown += usize::from(stop.results.unknown > 0);
        self.no_handover += usize::from(!stop.has_handed_over);
        self.longest_stop = self.longest_stop.max(stop.time);
    }
}

fn format_row<'a>(name: &str, runs: impl IntoIterator<Item = &'a (Results, Stop)>) -> String {
    let mut totals = Totals::default();
    for run in runs {
        totals.add(run);
    }
    format!(
        "{name:<16} | {:>7} {:>6} {:>5} {:>8} | {:>7} {:>5} {:>12} {:>11}\n",
        totals.in_time,
        totals.late,
        totals.runs_with_late,
        totals.refused,
        totals.unknown,
        totals.runs_with_unknown,
        totals.no_handover,
        totals.longest_stop.as_millis(),
    )
}

fn run_workloads(kind: Kind) -> Vec<(Results, Stop)> {
    let mut runs = Vec::new();
    for seed in (kind as usize..SEEDS).step_by(Kind::ALL.len()) {
        let mut workload = RandomWorkload::new(kind, seed as u64);
        let (results, stop) = workload.run();
        assert_eq!(results.unknown, 0, "only a stop may leave an outcome unknown: {workload:?}");
        println!("{workload:?}: {} late, {} unknown", results.late, stop.results.unknown);
        runs.push((results, stop));
    }
    runs
}

#[test]
fn random_workloads_have_the_recorded_results() {
    // Each thread has its own virtual time.
    let runs_by_kind = thread::scope(|scope| {
        let threads = Kind::ALL.map(|kind| scope.spawn(move || run_workloads(kind)));
        threads.map(|thread| thread.join().unwrap())
    });
    let mut text = HEADER.to_string();
    for (kind, runs) in Kind::ALL.iter().zip(&runs_by_kind) {
        text += &format_row(&format!("{kind:?}"), runs);
    }
    text += &format_row("all", runs_by_kind.iter().flatten());
    expect_file!["survey.txt"].assert_eq(&text);
}
