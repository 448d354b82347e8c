//! Saves the inactive branches when they change, and restores them while the history is rebuilt.
//!
//! They are stored in the file format. The active branch comes first, but only its name is read back, because
//! the run may have continued since.

use super::Travel;
use crate::Session;
use crate::mirror::Mirror;
use crate::share::{MAX_EVENTS, SharedBranch, SharedRun, View, from_saved, to_file};
use raftglass_node::store::Storage;
use raftglass_sim::{Actions, BranchId, History, Place, ReplayEnd, Setup, World};
use std::vec;

/// A branch's ID, name and, unless it is active, its end position and number of actions. Used to detect
/// changes.
pub(super) type BranchSummary = (BranchId, String, Option<(Place, usize)>);

impl Travel {
    /// Writes the inactive branches to storage if they have changed.
    ///
    /// Returns `false` if there is no space for them, so that a page reload would lose them.
    /// [`Session::persistence`] reports whether the run itself is saved.
    pub fn save_branches<S: Storage>(&mut self, session: &mut Session<S>) -> bool {
        let Ok(mirror) = &mut session.mirror else { return true };
        let branches = self.branch_summaries();
        if branches != self.saved_branches && session.permit.holds() {
            let text = if branches.is_empty() { None } else { self.branches_as_file(&session.world) };
            mirror.write_branches(text);
            self.saved_branches = branches;
        }
        self.saved_branches.is_empty() || mirror.has_branches()
    }

    /// Returns summaries of the branches to save: all inactive ones, and the active one if it has a name.
    fn branch_summaries(&self) -> Vec<BranchSummary> {
        let active = self.active();
        let branches = self.history.branches().map(|branch| {
            let end =
                (branch.id() != active).then(|| (Place::of(branch.head()), branch.record().actions().len()));
            (branch.id(), branch.name().to_owned(), end)
        });
        branches.filter(|(_, name, end)| end.is_some() || !name.is_empty()).collect()
    }

    /// Serializes all branches in the file format. Returns `None` if the result would be too large to load.
    fn branches_as_file(&self, world: &World) -> Option<String> {
        let mut branches: Vec<_> = self.history.branches().collect();
        // The sort is stable, so the others stay in creation order.
        branches.sort_by_key(|branch| branch.id() != self.active());
        let branches =
            branches.iter().map(|branch| SharedBranch::up_to(branch.name(), branch.head())).collect();
        let run = SharedRun { setup: world.setup().clone(), branches, shown: None, view: View::default() };
        let text = to_file(&run);
        (!run.is_too_large(&text)).then_some(text)
    }
}

/// An incremental replay of the inactive branches read from storage.
#[derive(Debug, Default)]
pub(super) struct BranchLoader {
    /// Name of the active branch.
    name: String,
    pending: vec::IntoIter<SharedBranch>,
    /// The branch being replayed and its current state.
    current: Option<(SharedBranch, World)>,
    done: Vec<(String, World)>,
}

impl BranchLoader {
    /// Reads the stored branches of the session's run. The loader is empty if they are unreadable, too large
    /// or have a different setup.
    pub(super) fn from_session<S: Storage>(session: &Session<S>) -> BranchLoader {
        let text = session.mirror.as_ref().ok().and_then(Mirror::branches);
        let Some(Ok(run)) = text.map(|text| from_saved(&text)) else {
            return BranchLoader::default();
        };
        let setup = session.world.setup();
        let same_setup = Setup { engine: setup.engine, ..run.setup.clone() } == *setup;
        if run.events() > MAX_EVENTS || !same_setup {
            return BranchLoader::default();
        }
        let mut pending = run.branches.into_iter();
        let name = pending.next().map(|active| active.name).unwrap_or_default();
        BranchLoader { name, pending, ..BranchLoader::default() }
    }

    /// Replays at most `max_events` events, and returns `true` when all branches are restored. Each replay
    /// starts from a snapshot of the active branch, whose `actions` and `history` are given, to skip their
    /// common prefix.
    pub(super) fn advance(&mut self, actions: &Actions, history: &History, max_events: u64) -> bool {
        let mut remaining = max_events;
        loop {
            let current = self.current.take().or_else(|| {
                let branch = self.pending.next()?;
                let world = keyframe_before_fork(&branch, actions, history)?;
                Some((branch, world))
            });
            let Some((branch, mut world)) = current else { return true };
            let before = world.events();
            // A branch from an earlier engine version is replayed as far as possible.
            let unfinished =
                branch.record.advance_world(&mut world, ReplayEnd::Place(branch.end), remaining) == Ok(false);
            remaining = remaining.saturating_sub(world.events() - before);
            if unfinished {
                self.current = Some((branch, world));
                return false;
            }
            self.done.push((branch.name, world));
        }
    }

    /// Adds the restored branches to `travel` and marks them as saved.
    pub(super) fn add_to(&mut self, travel: &mut Travel) {
        travel.add_branches(&self.name, &self.done);
        travel.saved_branches = travel.branch_summaries();
    }
}

/// Returns a keyframe (snapshot of the cluster) of the active branch from before `branch` diverges from it.
/// `actions` are those of the active branch.
fn keyframe_before_fork(branch: &SharedBranch, actions: &Actions, history: &History) -> Option<World> {
    let branch_actions = branch.record.actions();
    let shared = actions.first_difference(branch_actions).unwrap_or(actions.len());
    let fork_events =
        branch_actions.get(shared).map_or(branch.end.events, |next| next.after.min(branch.end.events));
    // Stay one event before the divergence, where the clock of one branch may be ahead of the other's.
    let until = ReplayEnd::Steps { events: fork_events.saturating_sub(1), actions: shared };
    history.snapshot_before(history.active(), until).cloned()
}
