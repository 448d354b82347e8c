//! Runs of tests, side by side on all processors.

use super::Order;
use super::processes::Processes;
use raftglass_lab::{ALL, Failure, Programs, Report, Test};
use raftglass_trace::{Judgement, Trace};
use std::ffi::OsString;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

/// What has come of the runs of a test.
#[derive(Default)]
pub(super) struct Runs {
    pub(super) done: u64,
    pub(super) failed: u64,
    /// Of the run with the lowest seed: what it has taken, and a warning.
    pub(super) first: Option<(u64, Report)>,
    /// The failed run with the lowest seed.
    pub(super) failure: Option<Box<Failed>>,
    /// The trace of a run that has passed, if it is the only run of all.
    pub(super) passed: Option<String>,
}

/// A trace, and what is wrong in its test.
pub(super) type JudgedTrace = (Trace, Judgement);

/// Holds a trace of one test against Figure 2.
pub(super) fn judged(text: &str) -> Option<JudgedTrace> {
    let trace = Trace::read(text.as_bytes()).ok()?;
    let judgement = trace.tests.first()?.judge();
    Some((trace, judgement))
}

/// A run that has failed.
pub(super) struct Failed {
    pub(super) seed: u64,
    pub(super) report: Report,
    /// All its messages.
    pub(super) text: String,
    pub(super) judged: Option<JudgedTrace>,
}

/// The place of a test, the seed and the report; then the run if it has failed, or its trace if it has passed.
type RunResult = (usize, u64, Report, Option<Box<Failed>>, Option<String>);

/// Starts the program once, to see whether it answers at all. Returns whether it has a disk.
pub(super) fn greet(program: &[String]) -> Result<bool, Failure> {
    Programs::new(Processes::new(&words(program)), 1, 3).probe()
}

/// Runs each of these tests with each seed, and tells after each run how many have been done and failed. The result has a place for
/// each test.
pub(super) fn run(order: &Order, tests: &[usize], mut tell: impl FnMut(u64, u64)) -> Vec<Runs> {
    let program = words(&order.program);
    let (first, count) = order.seeds;
    // The last tests take the longest, so that they come first.
    let jobs: Vec<(usize, u64)> = (0..count)
        .flat_map(|run| (0..tests.len()).rev().map(move |place| (place, first.wrapping_add(run))))
        .collect();
    let mut results: Vec<Runs> = tests.iter().map(|_| Runs::default()).collect();
    // Only the failure with the lowest seed is looked into.
    let lowest: Vec<AtomicU64> = tests.iter().map(|_| AtomicU64::new(u64::MAX)).collect();
    let next = AtomicUsize::new(0);
    let work = |say: mpsc::Sender<RunResult>| {
        while let Some((place, seed)) = jobs.get(next.fetch_add(1, Ordering::Relaxed)) {
            let Some((test, lowest)) =
                tests.get(*place).and_then(|test| ALL.get(*test)).zip(lowest.get(*place))
            else {
                return;
            };
            let (report, trace) = one(test, *seed, &program, jobs.len() == 1);
            let (passed, trace) = if report.verdict.is_ok() { (trace, None) } else { (None, trace) };
            let is_lowest = report.verdict.is_err() && lowest.fetch_min(*seed, Ordering::Relaxed) > *seed;
            let failed = trace.filter(|_| is_lowest).map(|text| {
                let judged = judged(&text);
                Box::new(Failed { seed: *seed, report: report.clone(), text, judged })
            });
            if say.send((*place, *seed, report, failed, passed)).is_err() {
                return;
            }
        }
    };
    thread::scope(|scope| {
        let (say, heard) = mpsc::channel();
        for _ in 0..thread::available_parallelism().map_or(1, |processors| processors.get()) {
            let say = say.clone();
            scope.spawn(|| work(say));
        }
        drop(say);
        let (mut done, mut all_failed) = (0, 0);
        for (place, seed, report, failed, passed) in heard {
            let Some(runs) = results.get_mut(place) else { continue };
            runs.done += 1;
            runs.passed = passed;
            let has_failed = u64::from(report.verdict.is_err());
            runs.failed += has_failed;
            (done, all_failed) = (done + 1, all_failed + has_failed);
            if runs.first.as_ref().is_none_or(|(first, _)| seed < *first) {
                runs.first = Some((seed, report));
            }
            if let Some(failed) = failed
                && runs.failure.as_ref().is_none_or(|before| failed.seed < before.seed)
            {
                runs.failure = Some(failed);
            }
            tell(done, all_failed);
        }
    });
    results
}

fn one(test: &Test, seed: u64, program: &[OsString], if_passed: bool) -> (Report, Option<String>) {
    test.run_with_trace(seed, Box::new(Programs::new(Processes::new(program), seed, test.servers)), if_passed)
}

fn words(program: &[String]) -> Vec<OsString> {
    program.iter().map(OsString::from).collect()
}
