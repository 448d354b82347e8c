//! Lets a run of the lab's tests print its results after Ctrl+C or SIGTERM.

use super::start_error;
use std::sync::atomic::{AtomicBool, Ordering};

/// The exit status after an interrupt.
pub(super) const EXIT_STATUS: i32 = 130;

static IS_DEFERRED: AtomicBool = AtomicBool::new(false);
static HAS_OCCURRED: AtomicBool = AtomicBool::new(false);

/// Sets whether the caller will check for an interrupt, and exit by itself.
pub(super) fn defer_exit(is_deferred: bool) {
    IS_DEFERRED.store(is_deferred, Ordering::SeqCst);
}

/// Records an interrupt. Returns whether the process must exit at once, as it does after a second one.
pub(super) fn record() -> bool {
    HAS_OCCURRED.store(true, Ordering::SeqCst);
    !IS_DEFERRED.swap(false, Ordering::SeqCst)
}

pub(super) fn has_occurred() -> bool {
    HAS_OCCURRED.load(Ordering::SeqCst)
}

/// Returns whether programs can no longer run, so that the failure of a current run says nothing about them.
pub(super) fn is_stopping() -> bool {
    has_occurred() || start_error::has_occurred()
}
