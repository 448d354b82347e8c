//! Runs the lab's tests with many seeds, in parallel on all processors.

use super::TestArgs;
use super::processes::Processes;
use raftglass_lab::{ALL, Failure, Programs, Report, Test};
use raftglass_trace::{Judgement, Trace};
use std::ffi::OsString;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

/// Aggregated results of all runs of one test.
#[derive(Default)]
pub(super) struct TestResults {
    pub(super) done: u64,
    pub(super) failed: u64,
    /// Seed and report of the run with the lowest seed.
    pub(super) first: Option<(u64, Report)>,
    /// The failed run with the lowest seed.
    pub(super) failure: Option<Box<FailedRun>>,
    /// The trace of a passed run, kept only if there is exactly one run in total.
    pub(super) passed_trace: Option<String>,
}

/// A parsed trace, and the result of checking its first test against Figure 2.
pub(super) type JudgedTrace = (Trace, Judgement);

/// Parses the trace of one test and checks it against Figure 2. Returns `None` if it cannot be parsed or has
/// no test.
pub(super) fn judge_trace(text: &str) -> Option<JudgedTrace> {
    let trace = Trace::read(text.as_bytes()).ok()?;
    let judgement = trace.tests.first()?.judge();
    Some((trace, judgement))
}

/// A failed run, with its trace.
pub(super) struct FailedRun {
    pub(super) seed: u64,
    pub(super) report: Report,
    /// The trace of the run, as text.
    pub(super) text: String,
    pub(super) judged: Option<JudgedTrace>,
}

/// Result of one run: test index, seed, report, details of a failure, and trace of a passed run.
type RunResult = (usize, u64, Report, Option<Box<FailedRun>>, Option<String>);

/// Starts the program under test once to check that it responds. Returns whether it supports persistence.
pub(super) fn handshake(program: &[String]) -> Result<bool, Failure> {
    Programs::new(Processes::new(&to_os_strings(program)), 1, 3).probe()
}

/// Runs each of `tests` with each seed, and returns one result per test. Calls `on_progress` after each run
/// with the numbers of finished and failed runs.
pub(super) fn run(
    args: &TestArgs,
    tests: &[usize],
    mut on_progress: impl FnMut(u64, u64),
) -> Vec<TestResults> {
    let program = to_os_strings(&args.program);
    let (first, count) = args.seeds;
    // Start with the last tests, which take the longest.
    let jobs: Vec<(usize, u64)> = (0..count)
        .flat_map(|run| (0..tests.len()).rev().map(move |index| (index, first.wrapping_add(run))))
        .collect();
    let mut results: Vec<TestResults> = tests.iter().map(|_| TestResults::default()).collect();
    // Only the failure with the lowest seed is analyzed.
    let lowest: Vec<AtomicU64> = tests.iter().map(|_| AtomicU64::new(u64::MAX)).collect();
    let next = AtomicUsize::new(0);
    let work = |sender: mpsc::Sender<RunResult>| {
        while let Some((index, seed)) = jobs.get(next.fetch_add(1, Ordering::Relaxed)) {
            let Some((test, lowest)) =
                tests.get(*index).and_then(|test| ALL.get(*test)).zip(lowest.get(*index))
            else {
                return;
            };
            let (report, trace) = run_once(test, *seed, &program, jobs.len() == 1);
            let (passed, trace) = if report.verdict.is_ok() { (trace, None) } else { (None, trace) };
            let is_lowest = report.verdict.is_err() && lowest.fetch_min(*seed, Ordering::Relaxed) > *seed;
            let failed = trace.filter(|_| is_lowest).map(|text| {
                let judged = judge_trace(&text);
                Box::new(FailedRun { seed: *seed, report: report.clone(), text, judged })
            });
            if sender.send((*index, *seed, report, failed, passed)).is_err() {
                return;
            }
        }
    };
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..thread::available_parallelism().map_or(1, |processors| processors.get()) {
            let sender = sender.clone();
            scope.spawn(|| work(sender));
        }
        drop(sender);
        let (mut done, mut total_failed) = (0, 0);
        for (index, seed, report, failed, passed) in receiver {
            let Some(runs) = results.get_mut(index) else { continue };
            runs.done += 1;
            runs.passed_trace = passed;
            let has_failed = u64::from(report.verdict.is_err());
            runs.failed += has_failed;
            (done, total_failed) = (done + 1, total_failed + has_failed);
            if runs.first.as_ref().is_none_or(|(first, _)| seed < *first) {
                runs.first = Some((seed, report));
            }
            if let Some(failed) = failed
                && runs.failure.as_ref().is_none_or(|before| failed.seed < before.seed)
            {
                runs.failure = Some(failed);
            }
            on_progress(done, total_failed);
        }
    });
    results
}

fn run_once(test: &Test, seed: u64, program: &[OsString], trace_if_passed: bool) -> (Report, Option<String>) {
    test.run_with_trace(
        seed,
        Box::new(Programs::new(Processes::new(program), seed, test.servers)),
        trace_if_passed,
    )
}

fn to_os_strings(program: &[String]) -> Vec<OsString> {
    program.iter().map(OsString::from).collect()
}
