//! Applies actions in the present or the past, and creates, switches and deletes branches.

use super::{BranchSwitch, Travel, UndoStep};
use crate::session::{Refused, Session};
use raftglass_node::store::Storage;
use raftglass_sim::{Action, BranchId, Outcome, Place, World};

/// The relation of the session's world to the branch being viewed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Relation {
    /// The world is a state of the branch.
    OnBranch,
    /// The world has advanced past the branch's head (its latest state).
    PastHead,
    /// The world has an action that the branch lacks, or has skipped one of its actions.
    Diverged,
}

impl Travel {
    /// Applies an action, and returns its outcome and any resulting branch switch. In the past, this starts a
    /// new branch, and the old one keeps what followed. See also [`Session::act_on_stored_disks`].
    ///
    /// # Errors
    /// Returns [`Refused`] if the action is rejected. The cluster is unchanged.
    pub fn act<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        action: Action,
    ) -> Result<(Outcome, Option<BranchSwitch>), Refused> {
        let before = self.follow(session);
        if session.past {
            session.text.replace(session.world.record());
        }
        let outcome = session.act_on_stored_disks(action);
        if let (Err(_), true, Some(active)) =
            (&outcome, session.past, self.history.branch(self.history.active()))
        {
            session.text.replace(active.record());
        }
        outcome.map(|outcome| (outcome, self.follow(session).or(before)))
    }

    /// Updates the history after direct calls to [`Session::act`], [`Session::advance`] or [`Session::step`].
    ///
    /// If the session was in the past and has diverged, starts a new branch; if it has passed the viewed
    /// branch's head, activates that branch. Returns the resulting switch, if any.
    pub fn follow<S: Storage>(&mut self, session: &mut Session<S>) -> Option<BranchSwitch> {
        if !session.past {
            self.track_live_world(session);
            return None;
        }
        match self.relation_to_viewed(&session.world) {
            Relation::OnBranch => None,
            Relation::PastHead => {
                let before = self.active_head(&session.world);
                self.history.activate(self.viewed);
                Some(self.finish_switch(session, &before, false))
            }
            Relation::Diverged => Some(self.fork(session)),
        }
    }

    /// Passes the live world to the history, which may snapshot it, and clears the redo stack if the world
    /// has new actions.
    pub(super) fn track_live_world<S>(&mut self, session: &Session<S>) {
        self.history.note(&session.world);
        let actions = session.world.record().actions().len();
        if actions != self.known_actions {
            self.known_actions = actions;
            self.clear_redo();
        }
    }

    fn clear_redo(&mut self) {
        self.redo_stack.clear();
        self.undo_branch = None;
    }

    fn relation_to_viewed(&self, world: &World) -> Relation {
        let Some(branch) = self.history.branch(self.viewed) else { return Relation::Diverged };
        let (applied, recorded) = (world.record().actions(), branch.record().actions());
        let here = Place::of(world);
        let number = applied.len().checked_sub(1);
        let missed = recorded.get(applied.len()).is_some_and(|next| {
            let next = next.place();
            next.events < here.events || next.at < here.at
        });
        if number.is_some_and(|number| recorded.get(number) != applied.last()) || missed {
            Relation::Diverged
        } else if here > Place::of(branch.head()) {
            Relation::PastHead
        } else {
            Relation::OnBranch
        }
    }

    /// Starts a new branch from the session's past world.
    fn fork<S: Storage>(&mut self, session: &mut Session<S>) -> BranchSwitch {
        self.clear_redo();
        let before = self.active_head(&session.world);
        self.history.fork_from(self.viewed, &session.world);
        self.finish_switch(session, &before, true)
    }

    /// Returns a copy of the active branch's latest state, which is the one in storage, or of `fallback` if
    /// the branch is missing.
    pub(super) fn active_head(&self, fallback: &World) -> World {
        // The active branch is never deleted.
        self.history
            .branch(self.history.active())
            .map_or_else(|| fallback.clone(), |active| active.head().clone())
    }

    /// Makes `branch` active and continues the run from its head (latest state). Returns `None` if it does
    /// not exist, or if it is already active, in which case the session only moves to its head.
    pub fn activate<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        branch: BranchId,
    ) -> Option<BranchSwitch> {
        self.sync_head(session);
        if branch == self.history.active() {
            self.to_head(session);
            return None;
        }
        let head = self.history.branch(branch)?.head().clone();
        self.clear_redo();
        Some(self.switch_to(session, branch, head))
    }

    /// Activates `branch` and replaces the session's world with `head`, the branch's latest state.
    pub(super) fn switch_to<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        branch: BranchId,
        head: World,
    ) -> BranchSwitch {
        let before = self.active_head(&session.world);
        self.history.activate(branch);
        session.world = head;
        self.jumps += 1;
        self.finish_switch(session, &before, false)
    }

    /// Continues the run from position `place` of `branch`, after its first `actions` actions. Returns `None`
    /// if there is no such position.
    ///
    /// Starts a new branch unless the position is the head of an inactive one, so later history and the
    /// current branch are kept.
    pub fn return_to<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        branch: BranchId,
        place: Place,
        actions: usize,
    ) -> Option<BranchSwitch> {
        self.sync_head(session);
        let head = self.history.branch(branch)?.head().clone();
        let is_head = Place::of(&head) == place && head.record().actions().len() == actions;
        if is_head && branch != self.history.active() {
            let unused_branch = self.unused_undo_branch_parent().map(|_| self.history.active());
            self.clear_redo();
            let switch = self.switch_to(session, branch, head);
            if let Some(unused_branch) = unused_branch {
                self.history.delete(unused_branch);
            }
            return Some(switch);
        }
        let world = self.history.world_at_place(branch, place, actions)?;
        let before = self.active_head(&session.world);
        let switch = self.start_branch(session, branch, world, &before);
        self.clear_redo();
        Some(switch)
    }

    /// Renames a branch. Returns `false` if it does not exist.
    pub fn rename(&mut self, branch: BranchId, name: &str) -> bool {
        self.history.rename(branch, name)
    }

    /// Deletes a branch, leaving its child branches intact. Returns `false` if it is active or does not
    /// exist. If it was being viewed, the session returns to the latest state of the active branch.
    pub fn delete<S: Storage>(&mut self, session: &mut Session<S>, branch: BranchId) -> bool {
        if branch == self.history.active() {
            return false;
        }
        if branch == self.viewed {
            self.to_head(session);
        }
        if self.redo_stack.iter().any(|step| step.needs(branch)) {
            self.redo_stack.clear();
        }
        self.history.delete(branch)
    }

    /// Returns an inactive branch that has the same actions and the same end as the live run, if any.
    #[doc(hidden)]
    #[must_use]
    pub fn duplicate_of_active<S>(&self, session: &Session<S>) -> Option<BranchId> {
        let live = self.head(session, self.active())?;
        let is_same = |head: &World| {
            Place::of(head) == Place::of(live)
                && head.record().actions().first_difference(live.record().actions()).is_none()
        };
        let mut inactive = self.history.branches().filter(|branch| branch.id() != self.active());
        inactive.find(|branch| is_same(branch.head())).map(|branch| branch.id())
    }

    /// Deletes `branch`, and gives its name, number, parent and children to the active branch. After
    /// [`Travel::undo`], this removes the undone action for good. Returns `false` if `branch` is active or does
    /// not exist.
    #[doc(hidden)]
    pub fn replace_with_active<S: Storage>(&mut self, session: &mut Session<S>, branch: BranchId) -> bool {
        if branch == self.viewed {
            self.to_head(session);
        }
        self.clear_redo();
        self.history.replace_with_active(branch)
    }
}

impl UndoStep {
    /// Returns whether redoing this step requires `branch`.
    fn needs(&self, branch: BranchId) -> bool {
        match self {
            UndoStep::Branch { active, view } => {
                *active == branch || view.as_ref().is_some_and(|(viewed, _)| *viewed == branch)
            }
            UndoStep::Deleted { parent, .. } => *parent == branch,
        }
    }
}
