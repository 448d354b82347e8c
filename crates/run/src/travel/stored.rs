//! The other branches in the storage: written when they change, and made again together with the past of the run.
//!
//! They are stored as a file holds them. The active branch comes first, as it was then: only its name counts, for the run
//! has gone on since.

use super::Travel;
use crate::Session;
use crate::mirror::Mirror;
use crate::share::{MOST_EVENTS, SharedBranch, SharedRun, View, from_saved, to_file};
use raftglass_node::store::Storage;
use raftglass_sim::{Actions, BranchId, History, Place, ReplayEnd, Setup, World};
use std::vec;

/// A branch as it was written: its name, and how far it had come with how many actions; the active one has only a name.
pub(super) type Written = (BranchId, String, Option<(Place, usize)>);

impl Travel {
    /// Writes the other branches beside the run if they have changed. `false` if a reload of the page will forget them,
    /// because there is no room for them; whether the run itself is saved, [`Session::keeping`] says.
    pub fn save_branches<S: Storage>(&mut self, session: &mut Session<S>) -> bool {
        let Ok(mirror) = &mut session.mirror else { return true };
        let branches = self.to_write();
        if branches != self.written && session.permit.holds() {
            let text = if branches.is_empty() { None } else { self.branches_as_file(&session.world) };
            mirror.write_branches(text);
            self.written = branches;
        }
        self.written.is_empty() || mirror.has_branches()
    }

    /// What there is to write beside the active branch.
    fn to_write(&self) -> Vec<Written> {
        let active = self.active();
        let branches = self.history.branches().map(|branch| {
            let end =
                (branch.id() != active).then(|| (Place::of(branch.head()), branch.record().actions().len()));
            (branch.id(), branch.name().to_owned(), end)
        });
        branches.filter(|(_, name, end)| end.is_some() || !name.is_empty()).collect()
    }

    /// `None` if it would be too large to be read again.
    fn branches_as_file(&self, world: &World) -> Option<String> {
        let mut branches: Vec<_> = self.history.branches().collect();
        // The others stay in the order in which they have begun.
        branches.sort_by_key(|branch| branch.id() != self.active());
        let branches =
            branches.iter().map(|branch| SharedBranch::up_to(branch.name(), branch.head())).collect();
        let run = SharedRun { setup: world.setup().clone(), branches, shown: None, view: View::default() };
        let text = to_file(&run);
        (!run.is_too_large(&text)).then_some(text)
    }
}

/// The branches that a storage has, on their way to being worlds again.
#[derive(Debug, Default)]
pub(super) struct Stored {
    /// The name of the active one.
    name: String,
    left: vec::IntoIter<SharedBranch>,
    /// The one that is being made, and how far it has come.
    going: Option<(SharedBranch, World)>,
    done: Vec<(String, World)>,
}

impl Stored {
    /// Those of a session's run; none if they cannot be read or are of another run.
    pub(super) fn of<S: Storage>(session: &Session<S>) -> Stored {
        let text = session.mirror.as_ref().ok().and_then(Mirror::branches);
        let Some(Ok(run)) = text.map(|text| from_saved(&text)) else {
            return Stored::default();
        };
        let setup = session.world.setup();
        let same = Setup { engine: setup.engine, ..run.setup.clone() } == *setup;
        if run.events() > MOST_EVENTS || !same {
            return Stored::default();
        }
        let mut left = run.branches.into_iter();
        let name = left.next().map(|active| active.name).unwrap_or_default();
        Stored { name, left, ..Stored::default() }
    }

    /// Goes on by at most this many events; `true` when all are made. What a branch has in common with the active one,
    /// whose actions and history these are, is not made a second time.
    pub(super) fn advance(&mut self, actions: &Actions, history: &History, max_events: u64) -> bool {
        let mut left = max_events;
        loop {
            let going = self.going.take().or_else(|| {
                let branch = self.left.next()?;
                let world = kept_before(&branch, actions, history)?;
                Some((branch, world))
            });
            let Some((branch, mut world)) = going else { return true };
            let before = world.events();
            // One that an earlier version has made is brought as far as it goes.
            let under_way =
                branch.record.advance_world(&mut world, ReplayEnd::Place(branch.end), left) == Ok(false);
            left = left.saturating_sub(world.events() - before);
            if under_way {
                self.going = Some((branch, world));
                return false;
            }
            self.done.push((branch.name, world));
        }
    }

    /// They belong to the past of the run from now on, as the storage has them.
    pub(super) fn join(&mut self, travel: &mut Travel) {
        travel.join(&self.name, &self.done);
        travel.written = travel.to_write();
    }
}

/// A copy of the active branch's world from before another one leaves it.
fn kept_before(branch: &SharedBranch, actions: &Actions, history: &History) -> Option<World> {
    let theirs = branch.record.actions();
    let shared = actions.first_difference(theirs).unwrap_or(actions.len());
    let leaves = theirs.get(shared).map_or(branch.end.events, |next| next.after.min(branch.end.events));
    // Right where it leaves, the clock of one may be ahead of the other's.
    let until = ReplayEnd::Steps { events: leaves.saturating_sub(1), actions: shared };
    history.snapshot_before(history.active(), until).cloned()
}
