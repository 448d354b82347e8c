//! Identifies one start of a server, so that a late reply to a read from an earlier start matches no new read.

use super::host::Clock;
use std::cell::Cell;
use std::hash::{BuildHasher as _, RandomState};
use std::time::Duration;

/// Whether the operating system seeds `RandomState`. Without one, every instance gets the same keys.
const HAS_ENTROPY: bool = !cfg!(target_os = "unknown");

thread_local! {
    /// Set by the default [`Clock::random`], to tell it from a host's own source of randomness.
    static USED_DEFAULT: Cell<bool> = const { Cell::new(false) };
}

/// Implements the default [`Clock::random`].
pub(super) fn default_random(now: Duration) -> u64 {
    USED_DEFAULT.set(true);
    RandomState::new().hash_one(now)
}

/// Returns a number that differs on every start, or `None` if the host cannot provide one.
pub(super) fn draw(clock: &mut impl Clock) -> Option<u64> {
    USED_DEFAULT.set(false);
    let random = clock.random();
    (HAS_ENTROPY || !USED_DEFAULT.get()).then_some(random)
}
