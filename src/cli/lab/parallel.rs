//! Runs numbered jobs on several threads, and locks the state that they share.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError, mpsc};
use std::thread;

/// Calls `work` with each number below `jobs`, in order, on up to `threads` threads. A thread ends when `work`
/// returns `None`. Calls `on_result` on this thread, with the number of results so far and the new one.
///
/// Memory use does not depend on the number of jobs.
pub(super) fn for_each<T: Send>(
    jobs: u64,
    threads: usize,
    work: impl Fn(u64) -> Option<T> + Sync,
    mut on_result: impl FnMut(u64, T),
) {
    let next = AtomicU64::new(0);
    let next_result = || Some(next.fetch_add(1, Ordering::Relaxed)).filter(|job| *job < jobs).and_then(&work);
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::sync_channel(1);
        for _ in 0..jobs.min(threads as u64) {
            let sender = sender.clone();
            scope.spawn(move || while next_result().is_some_and(|result| sender.send(result).is_ok()) {});
        }
        drop(sender);
        (1..).zip(receiver).for_each(|(done, result)| on_result(done, result));
    });
}

/// Locks `mutex`, even if a thread panicked while holding it.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
