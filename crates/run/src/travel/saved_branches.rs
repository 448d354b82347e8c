//! Saves the inactive branches when they change.
//!
//! The stored text begins with the active branch, but only its name, number and parent are read back, because
//! the run may have continued since.

use super::Travel;
use crate::Session;
use crate::mirror::Mirror;
use crate::share::{Lineage, SharedBranch, SharedRun, StoredBranches, View};
use raftglass_node::store::Storage;
use raftglass_sim::{Branch, BranchId, Place, World};

/// A branch's ID, name and, unless it is active, its end position and number of actions. Used to detect
/// changes.
pub(super) type BranchSummary = (BranchId, String, Option<(Place, usize)>);

impl Travel {
    /// Writes the inactive branches to storage if they have changed, or were removed from it.
    ///
    /// Returns `false` if there is no space for them, so that a page reload would lose them.
    /// [`Session::persistence`] reports whether the run itself is saved.
    pub fn save_branches<S: Storage>(&mut self, session: &mut Session<S>) -> bool {
        self.write_branches(session, false)
    }

    /// Like [`Travel::save_branches`], but also retries a write for which there was no space. Call it before
    /// the run is closed.
    #[doc(hidden)]
    pub fn save_branches_before_closing<S: Storage>(&mut self, session: &mut Session<S>) -> bool {
        self.write_branches(session, true)
    }

    fn write_branches<S: Storage>(&mut self, session: &mut Session<S>, retry: bool) -> bool {
        self.check_keys_from_past(session);
        let is_stored = session.run().is_some();
        let (Ok(mirror), true) = (&mut session.mirror, is_stored) else { return true };
        if mirror.take_branches_loss() {
            self.saved_branches.clear();
        }
        let branches = self.branch_summaries();
        if (branches != self.saved_branches || retry && !mirror.has_branches()) && session.permit.holds() {
            if branches.is_empty() {
                mirror.remove_branches();
            } else {
                mirror.write_branches(self.branches_as_text(&session.world));
            }
            self.saved_branches = branches;
        }
        self.saved_branches.is_empty() || mirror.has_branches()
    }

    /// Responds to missing keys while the past is shown. Storage holds the head of the active branch, so that is
    /// where a lost disk is recorded.
    fn check_keys_from_past<S: Storage>(&mut self, session: &mut Session<S>) {
        if session.past && !session.check_keys_if_due() {
            let viewed = self.viewed;
            let world = session.world.clone();
            self.go_live(session);
            self.sync_head(session);
            self.show_past(session, viewed, world);
        }
    }

    /// Returns summaries of the branches to save: all of them, or none if the only one has no name.
    pub(super) fn branch_summaries(&self) -> Vec<BranchSummary> {
        let (active, several) = (self.active(), self.history.branches().len() > 1);
        let branches = self.history.branches().map(|branch| {
            let end =
                (branch.id() != active).then(|| (Place::of(branch.head()), branch.record().actions().len()));
            (branch.id(), branch.name().to_owned(), end)
        });
        branches.filter(|(_, name, _)| several || !name.is_empty()).collect()
    }

    /// Serializes all branches. Returns `None` if the result would be too large to load.
    fn branches_as_text(&self, world: &World) -> Option<String> {
        let branches = || self.branches_from(self.active());
        let shared = branches().map(|branch| SharedBranch::up_to(branch.name(), branch.head())).collect();
        let run =
            SharedRun { setup: world.setup().clone(), branches: shared, shown: None, view: View::default() };
        StoredBranches::print(&run, branches().map(|branch| self.lineage(branch)))
    }

    fn lineage(&self, branch: &Branch) -> Lineage {
        let parent = branch.parent().and_then(|(id, fork)| Some((self.history.branch(id)?.number(), fork)));
        Lineage { number: branch.number(), parent }
    }
}

impl<S: Storage> Session<S> {
    /// Returns whether storage holds branches of this run that its [`Travel`] lacks, because they are damaged
    /// or too large. They stay in storage until the run is deleted. Call it once the `Travel` exists.
    #[doc(hidden)]
    #[must_use]
    pub fn has_unreadable_branches(&self) -> bool {
        self.copied_branches.is_some() || self.mirror.as_ref().is_ok_and(Mirror::has_unread_branches)
    }
}
