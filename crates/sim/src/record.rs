//! The record of a run: its setup and all actions with their places. It holds everything that the run is.

use super::action::Action;
use super::actions::Actions;
use super::setup::Setup;
use super::time::Micros;
use std::fmt;
use std::sync::Arc;

/// An action and its place.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Placed {
    /// When it was done.
    pub at: Micros,
    /// After how many events: it may stand between two of the same instant.
    pub after: u64,
    /// What was done.
    pub action: Action,
}

/// A place in a run: a virtual time, and how many events lie before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Place {
    /// The virtual time.
    pub at: Micros,
    /// The events processed before it.
    pub events: u64,
}

impl fmt::Display for Place {
    /// As a record has it: `@412345 #96`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "@{} #{}", self.at.0, self.events)
    }
}

impl Placed {
    /// Where it was done.
    #[must_use]
    pub fn place(&self) -> Place {
        Place { at: self.at, events: self.after }
    }
}

/// A run: the same record gives the same world, event by event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    setup: Arc<Setup>,
    actions: Actions,
}

impl Record {
    /// A record as it was read.
    #[must_use]
    pub fn new(setup: Setup, actions: Vec<Placed>) -> Record {
        Record::of(setup, actions.into_iter().collect())
    }

    /// The same with actions that other records may share.
    #[must_use]
    pub fn of(setup: Setup, actions: Actions) -> Record {
        Record { setup: Arc::new(setup), actions }
    }

    /// What the world was made from.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// What was done, in order.
    #[must_use]
    pub fn actions(&self) -> &Actions {
        &self.actions
    }

    pub(super) fn append(&mut self, placed: Placed) {
        self.actions.push(placed);
    }
}
