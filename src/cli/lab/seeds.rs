//! Runs the lab's tests with many seeds, in parallel.

use super::parallel::{self, lock};
use super::results::RunResult;
use super::{TestArgs, interrupt};
use std::ops::ControlFlow;
use std::sync::{Mutex, OnceLock};
use std::thread;

/// Runs each of `tests` tests with each seed of `args`. `run_once` gets the test's index and the seed, and `on_result`
/// the index and the result. Once that breaks, no run begins, and the results of the current ones are discarded.
///
/// One thread begins with the first test, so that results can be printed in order. The others begin with the last ones,
/// which take the longest.
pub(super) fn run(
    args: &TestArgs,
    tests: usize,
    run_once: impl Fn(usize, u64) -> RunResult + Sync,
    mut on_result: impl FnMut(usize, RunResult) -> ControlFlow<()>,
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
    let mut has_stopped = false;
    parallel::for_each(total, args.threads(), work, |_, (index, run)| {
        if !has_stopped && on_result(index, run).is_break() {
            (has_stopped, *lock(&jobs)) = (true, 0..0);
        }
    });
}
