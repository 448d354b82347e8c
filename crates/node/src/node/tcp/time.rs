//! Real time, and chance.

use std::hash::{BuildHasher as _, RandomState};
use std::ops::RangeInclusive;
use std::sync::OnceLock;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

/// This moment.
#[expect(clippy::disallowed_methods, reason = "a real server lives in real time")]
pub(super) fn moment() -> Instant {
    Instant::now()
}

/// The moment that comes after this long; a user may have said "for ever".
pub(super) fn after(patience: Duration) -> Instant {
    const AGES: Duration = Duration::from_secs(100 * 365 * 86_400);
    moment() + patience.min(AGES)
}

/// The time since 1970 as the machine's clock had it when this was first asked for. From then on it only goes forward, however
/// that clock is set.
#[must_use]
#[expect(clippy::disallowed_methods, reason = "it puts what several servers write down in order")]
pub fn now() -> Duration {
    static BEGIN: OnceLock<(Instant, Duration)> = OnceLock::new();
    let (began, since_1970) = BEGIN
        .get_or_init(|| (Instant::now(), SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()));
    *since_1970 + began.elapsed()
}

/// A number that no other process draws, for all that anybody can tell.
#[must_use]
pub fn random_number() -> u64 {
    RandomState::new().hash_one(std::process::id())
}

/// A duration of this range.
pub(super) fn within(range: &RangeInclusive<Duration>) -> Duration {
    let span = range.end().saturating_sub(*range.start());
    *range.start() + span.mul_f64((random_number() >> 11) as f64 / (1_u64 << 53) as f64)
}
