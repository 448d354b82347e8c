//! Branches that are shared: those that go, and those that have come.

use super::Travel;
use crate::session::Session;
use raftglass_node::store::Storage;
use raftglass_sim::{BranchId, Place, ReplayEnd, World};

impl Travel {
    /// All branches as far as they have come, each with its name, the one that is looked at first.
    #[must_use]
    pub fn all<'a, S>(&'a self, session: &'a Session<S>) -> Vec<(&'a str, &'a World)> {
        let mut branches: Vec<_> = self.history.branches().collect();
        // The others stay in the order in which they have begun.
        branches.sort_by_key(|branch| branch.id() != self.viewed);
        let world = |id| self.head(session, id);
        branches.iter().filter_map(|branch| Some((branch.name(), world(branch.id())?))).collect()
    }

    /// Takes in what has come with the run: the name of the active branch, and the others, each with its name, as far as
    /// they had come.
    pub fn join(&mut self, name: &str, others: &[(String, World)]) {
        let active = self.history.active();
        self.history.rename(active, name);
        for (name, world) in others {
            let branch = self.history.fork_from(active, world);
            self.history.rename(branch, name);
        }
        self.history.activate(active);
    }

    /// Goes to the place of a branch that [`Place::of`] a world has named there, after all that was done at it. `false` where there
    /// is no such place.
    pub fn visit<S: Storage>(&mut self, session: &mut Session<S>, branch: BranchId, place: Place) -> bool {
        self.visit_after(session, branch, place, usize::MAX)
    }

    /// The same after so many actions of the branch: several may be done at one place.
    pub fn visit_after<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        branch: BranchId,
        place: Place,
        done: usize,
    ) -> bool {
        self.keep(session);
        let Some(record) = self.history.branch(branch).map(|branch| branch.record()) else { return false };
        let before = record.actions().iter().take_while(|placed| placed.place() <= place);
        let until = ReplayEnd::Steps { events: place.events, actions: before.count().min(done) };
        let Some(mut world) = self.world_at(branch, until) else { return false };
        if world.events() != place.events || !world.wait_until(place.at) {
            return false;
        }
        self.show(session, branch, world);
        self.settle_at_head(session);
        true
    }
}
