//! Brings the run of a task to a position.

use crate::learn::platform::Platform;
use crate::learn::task_run::TaskRun;
use crate::timeline::Position;

impl Position {
    /// Makes this position the run's present. Later history stays as a branch. Returns `false` if no branch
    /// contains the position.
    pub(super) fn restore(&self, run: &mut TaskRun<impl Platform>) -> bool {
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

    /// Starts a branch at this position of the active branch.
    pub(super) fn branch_off(&self, run: &mut TaskRun<impl Platform>) {
        if let Some(travel) = &mut run.travel {
            travel.return_to(run.session, travel.active(), self.place, self.actions.len());
        }
    }

    /// Shows this position of the active branch.
    pub(super) fn show(&self, run: &mut TaskRun<impl Platform>) {
        if let Some(travel) = &mut run.travel {
            travel.visit_after(run.session, travel.active(), self.place, self.actions.len());
        }
    }
}
