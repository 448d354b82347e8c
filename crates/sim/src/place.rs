//! Positions in a run.

use super::action::Action;
use super::time::Micros;
use std::fmt;

/// An action with the virtual time and event count at which it was applied in a run.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Placed {
    /// Virtual time at which the action was applied.
    pub at: Micros,
    /// Number of events processed before the action. Orders the action among events with the same virtual
    /// time.
    pub after: u64,
    /// The action that was applied.
    pub action: Action,
}

/// A position in a run: a virtual time and the number of events processed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Place {
    /// Virtual time of the position.
    pub at: Micros,
    /// Number of events processed before the position.
    pub events: u64,
}

impl fmt::Display for Place {
    /// Formats the position as `@412345 #96`: the virtual time in microseconds, then the number of events
    /// processed.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "@{} #{}", self.at.0, self.events)
    }
}

impl Placed {
    /// Returns the virtual time and event count at which the action was applied.
    #[must_use]
    pub fn place(&self) -> Place {
        Place { at: self.at, events: self.after }
    }
}
