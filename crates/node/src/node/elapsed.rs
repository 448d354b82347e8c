//! The time that passes for a node.

use std::time::Duration;

/// How long a node has been running by its host's clock. One that is set back, as the time of day may be, only stands still for a
/// moment: no timer waits for the same time again.
pub(super) struct Elapsed {
    /// What the clock showed last.
    shown: Duration,
    elapsed: Duration,
}

impl Elapsed {
    pub(super) fn since(shown: Duration) -> Elapsed {
        Elapsed { shown, elapsed: Duration::ZERO }
    }

    /// The clock shows this now.
    pub(super) fn at(&mut self, shown: Duration) -> Duration {
        self.elapsed = self.elapsed.saturating_add(shown.saturating_sub(self.shown));
        self.shown = shown;
        self.elapsed
    }
}
