//! The record of a run: its setup and all actions with their positions, which together determine the run.

use super::action::Action;
use super::action_list::Actions;
use super::setup::Setup;
use super::time::Micros;
use std::fmt;
use std::sync::Arc;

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

/// The setup and the actions of a run. Replaying a record reproduces the run, event by event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    setup: Arc<Setup>,
    actions: Actions,
}

impl Record {
    /// Creates a record from a setup and a list of actions. They are not validated until the record is
    /// replayed.
    #[must_use]
    pub fn new(setup: Setup, actions: Vec<Placed>) -> Record {
        Record::of(setup, actions.into_iter().collect())
    }

    /// Creates a record from a setup and an [`Actions`] list, which may share its storage with other records.
    #[must_use]
    pub fn of(setup: Setup, actions: Actions) -> Record {
        Record { setup: Arc::new(setup), actions }
    }

    /// Returns the setup from which the run started.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Returns the actions of the run, in order.
    #[must_use]
    pub fn actions(&self) -> &Actions {
        &self.actions
    }

    pub(super) fn append(&mut self, placed: Placed) {
        self.actions.push(placed);
    }
}
