//! Monotonic time derived from the host's clock.

use std::time::Duration;

/// A node's running time, measured with the host's clock. A backward jump of that clock counts as zero
/// elapsed time, so timers are not delayed by it.
pub(super) struct Elapsed {
    /// The previous reading of the host's clock.
    last_reading: Duration,
    elapsed: Duration,
}

impl Elapsed {
    pub(super) fn since(reading: Duration) -> Elapsed {
        Elapsed { last_reading: reading, elapsed: Duration::ZERO }
    }

    /// Records a reading of the host's clock and returns the total elapsed time.
    pub(super) fn update(&mut self, reading: Duration) -> Duration {
        self.elapsed = self.elapsed.saturating_add(reading.saturating_sub(self.last_reading));
        self.last_reading = reading;
        self.elapsed
    }
}
