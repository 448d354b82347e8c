//! Runs the lab's tests with many seeds, in parallel.

use super::results::{RunResult, TestResult};
use super::{TestArgs, parallel, start_error};
use raftglass_lab::Status;

/// Runs each of `tests` with each seed of `args`, and adds the runs to it. `run_once` gets the index in
/// `tests` and the seed. Calls `on_progress` after each run with the numbers of finished and failed runs.
pub(super) fn run(
    args: &TestArgs,
    tests: &mut [TestResult],
    run_once: impl Fn(usize, u64) -> RunResult + Sync,
    mut on_progress: impl FnMut(u64, u64),
) {
    let (first_seed, seeds) = args.seeds;
    let test_count = tests.len() as u64;
    let total = seeds.saturating_mul(test_count);
    let work = |job| {
        if start_error::has_occurred() {
            return None;
        }
        // Start with the last tests, which take the longest.
        let index = (test_count - 1 - job % test_count) as usize;
        Some((index, run_once(index, first_seed.wrapping_add(job / test_count))))
    };
    let mut failed = 0;
    parallel::for_each(total, args.threads(), work, |done, (index, run)| {
        failed += u64::from(run.findings.status == Status::Failed);
        if let Some(test) = tests.get_mut(index) {
            test.add(run);
        }
        on_progress(done, failed);
    });
}
