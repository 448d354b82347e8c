//! Helpers for waiting in real time, with timeouts that tolerate a busy machine.

use std::time::{Duration, Instant};

/// Returns the current real time.
#[expect(clippy::disallowed_methods, reason = "real servers live in real time")]
pub fn now() -> Instant {
    Instant::now()
}

/// Timeout for anything that must eventually happen, generous enough for a heavily loaded machine.
pub const PATIENCE: Duration = Duration::from_secs(60);

/// Calls `poll` until it returns a value. Panics with `description` after `PATIENCE`.
pub fn wait_for<T>(description: &str, mut poll: impl FnMut() -> Option<T>) -> T {
    let deadline = now() + PATIENCE;
    loop {
        if let Some(found) = poll() {
            return found;
        }
        assert!(now() < deadline, "timed out waiting for {description}");
        sleep_ms(10);
    }
}

/// Sleeps for up to the given number of milliseconds.
pub fn sleep_ms(milliseconds: u64) {
    std::thread::park_timeout(Duration::from_millis(milliseconds));
}
