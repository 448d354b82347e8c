//! The record of a run: its setup and all actions with their positions, which together determine the run.

use super::action_list::Actions;
use super::place::Placed;
use super::setup::Setup;
use std::sync::Arc;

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
