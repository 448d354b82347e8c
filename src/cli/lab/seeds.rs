//! Runs the lab's tests with many seeds, in parallel.

use super::parallel::{self, lock};
use super::results::RunResult;
use super::{TestArgs, interrupt};
use std::sync::{Mutex, OnceLock};
use std::thread;

/// Runs each of `tests` tests with each seed of `args`. `run_once` gets the test's index and the seed, and `on_result`
/// the index and the result.
///
/// One thread begins with the first test, so that results can be printed in order. The others begin with the last ones,
/// which take the longest.
pub(super) fn run(
    args: &TestArgs,
    tests: usize,
    run_once: impl Fn(usize, u64) -> RunResult + Sync,
    mut on_result: impl FnMut(usize, RunResult),
) {
    let (first_seed, seeds) = args.seeds;
    let total = seeds.saturating_mul(tests as u64);
    let (jobs, first_thread) = (Mutex::new(0..total), OnceLock::new());
    let work = |_| {
        let thread = thread::current().id();
        let is_first = *first_thread.get_or_init(|| thread) == thread;
        let job = if is_first { lock(&jobs).next() } else { lock(&jobs).next_back() }?;
        let index = (job / seeds) as usize;
        let run = (!interrupt::is_stopping()).then(|| run_once(index, first_seed.wrapping_add(job % seeds)));
        Some((index, run.filter(|_| !interrupt::is_stopping())?))
    };
    parallel::for_each(total, args.threads(), work, |_, (index, run)| on_result(index, run));
}
