//! A moment of a run, independent of the branches that contain it.

use crate::learn::platform::Platform;
use crate::learn::task_run::TaskRun;
use raftglass_sim::{Actions, Place, World};

/// A virtual time and event count, with the actions that lead there.
#[derive(Clone, Default)]
pub struct Position {
    pub place: Place,
    pub actions: Actions,
}

impl PartialEq for Position {
    fn eq(&self, other: &Position) -> bool {
        self.place == other.place && self.actions.first_difference(&other.actions).is_none()
    }
}

impl Position {
    pub fn of(world: &World) -> Position {
        Position { place: Place::of(world), actions: world.record().actions().clone() }
    }

    /// Returns whether the run that has reached `later` has passed through this position, or is at it.
    pub fn leads_to(&self, later: &Position) -> bool {
        let count = self.actions.len();
        self.place <= later.place
            && self.actions.first_difference(&later.actions).is_none_or(|index| index == count)
            && later.actions.get(count).is_none_or(|next| next.place() >= self.place)
    }

    /// Makes this position the run's present. Later history stays as a branch. Returns `false` if no branch
    /// contains the position.
    pub fn restore(&self, run: &mut TaskRun<impl Platform>) -> bool {
        run.go_to_present();
        if *self == Position::of(run.session.world()) {
            return true;
        }
        let Some(travel) = &mut run.travel else { return false };
        let heads = travel
            .history()
            .branches()
            .filter_map(|branch| Some((branch.id(), Position::of(travel.head(run.session, branch.id())?))));
        // A branch that ends here continues, so that no further one is needed.
        let Some((branch, _)) =
            heads.filter(|(_, head)| self.leads_to(head)).min_by_key(|(_, head)| head != self)
        else {
            return false;
        };
        let is_restored = travel.return_to(run.session, branch, self.place, self.actions.len()).is_some();
        run.session.ignore_past_violations();
        is_restored
    }

    /// Shows this position of the active branch.
    pub fn show(&self, run: &mut TaskRun<impl Platform>) {
        if let Some(travel) = &mut run.travel {
            travel.visit_after(run.session, travel.active(), self.place, self.actions.len());
        }
    }
}
