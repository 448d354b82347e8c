//! Real time and random numbers.

use std::hash::{BuildHasher as _, RandomState};
use std::ops::RangeInclusive;
use std::sync::OnceLock;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

/// Returns the current `Instant`.
#[cfg(feature = "tcp")]
#[expect(clippy::disallowed_methods, reason = "a real server needs the real clock")]
pub(crate) fn instant_now() -> Instant {
    Instant::now()
}

/// Returns the instant at which `timeout` expires if it begins at `start`. The timeout is capped at 100 years, so that
/// `Duration::MAX` does not overflow.
#[cfg(feature = "tcp")]
pub(crate) fn deadline_after(start: Instant, timeout: Duration) -> Instant {
    const MAX_TIMEOUT: Duration = Duration::from_secs(100 * 365 * 86_400);
    start + timeout.min(MAX_TIMEOUT)
}

/// Returns the time since the Unix epoch. The system clock is read only on the first call; after that the
/// value advances monotonically, even if the system clock is changed.
#[must_use]
#[expect(clippy::disallowed_methods, reason = "orders the traces of several servers")]
pub fn now() -> Duration {
    static START: OnceLock<(Instant, Duration)> = OnceLock::new();
    let (started, since_epoch) = START
        .get_or_init(|| (Instant::now(), SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()));
    *since_epoch + started.elapsed()
}

/// Returns a random number that, with high probability, no other process generates.
#[must_use]
pub fn random_number() -> u64 {
    RandomState::new().hash_one(std::process::id())
}

/// Returns a uniformly random duration in `range`.
pub(crate) fn random_duration(range: &RangeInclusive<Duration>) -> Duration {
    let span = range.end().saturating_sub(*range.start());
    // Each `RandomState` has new keys. Unlike `random_number`, this makes no system call.
    let random = RandomState::new().hash_one(());
    *range.start() + span.mul_f64((random >> 11) as f64 / (1_u64 << 53) as f64)
}
