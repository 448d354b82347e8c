//! Time travel in the open run: seeking, branches, undo and redo.
//!
//! A [`Travel`] is built by replaying the record of a [`Session`] ([`HistoryRebuild`]). After that, all
//! navigation and changes go through it. While the past is being viewed, the session holds a past state and
//! nothing is written to storage ([`Session::is_past`]). Advancing in the past replays the record up to the
//! *head* (the latest state) of the branch, where the run becomes live again. An action in the past starts a
//! new branch, and the old branch keeps what followed.
//!
//! One branch is *active*: it continues live and is mirrored in storage. Switching to another writes only the
//! blocks that differ ([`BranchSwitch`]). The inactive branches are stored under a separate key
//! ([`Travel::save_branches`]).
//!
//! | topic | files |
//! |---|---|
//! | rebuilding a session's history | `history_rebuild.rs` |
//! | seeking, stepping and advancing time | `navigation.rs` |
//! | applying actions and managing branches | `branching.rs` |
//! | undo and redo | `undo.rs` |
//! | exporting and importing branches | `shared_branches.rs` |
//! | saving and restoring inactive branches | `saved_branches.rs`, `branch_loader.rs` |
//! | comparing two branches | `compare_branches.rs`, `cluster_diff.rs` |

mod branch_loader;
mod branching;
mod cluster_diff;
mod compare_branches;
mod history_rebuild;
mod navigation;
mod saved_branches;
mod shared_branches;
mod undo;

pub use cluster_diff::{Contrast, Difference, RoleKind, contrast};
pub use history_rebuild::{HistoryRebuild, RebuildError};
pub use navigation::{StepResult, Stride};

use super::mirror::Rewritten;
use super::session::Session;
use raftglass_node::store::Storage;
use raftglass_sim::{BranchId, History, Place, Record, World};
use std::ops::Range;
use undo::UndoStep;

/// The history of the open run, with operations to seek in time, branch, undo and redo.
pub struct Travel {
    history: History,
    /// Branch that the session's world belongs to. Equals the active branch while the run is live.
    viewed: BranchId,
    /// States that redo returns to, the next one last.
    redo_stack: Vec<UndoStep>,
    /// The branch most recently created by undo, redo or `return_to`, and its starting position. Cleared by
    /// any new action.
    undo_branch: Option<(BranchId, Place)>,
    /// The numbers of the actions that one undo takes back together, and their branch.
    joined_actions: Option<(BranchId, Range<usize>)>,
    /// Number of actions in the live world when it was last checked.
    known_actions: usize,
    jumps: u64,
    /// Summary of the branches at the last attempt to save them, used to detect changes.
    saved_branches: Vec<saved_branches::BranchSummary>,
}

/// The result of making another branch the active one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BranchSwitch {
    /// The newly active branch.
    pub branch: BranchId,
    /// Whether the switch created the branch.
    pub begun: bool,
    /// Counts of the keys rewritten in storage. `None` if the run is in memory only or the write failed; see
    /// [`Session::persistence`].
    pub rewritten: Option<Rewritten>,
}

impl Travel {
    /// Creates a `Travel` that views the active branch of `history`.
    fn new(history: History) -> Travel {
        let viewed = history.active();
        let known_actions = history.branch(viewed).map_or(0, |branch| branch.record().actions().len());
        Travel {
            history,
            viewed,
            redo_stack: Vec::new(),
            undo_branch: None,
            joined_actions: None,
            known_actions,
            jumps: 0,
            saved_branches: Vec::new(),
        }
    }

    /// Returns all branches with their names, parents and actions. The active branch's head (latest state)
    /// may lag behind the live run; [`Travel::head`] returns the current one.
    #[must_use]
    pub fn history(&self) -> &History {
        &self.history
    }

    /// Returns the active branch, which continues live and is mirrored in storage.
    #[must_use]
    pub fn active(&self) -> BranchId {
        self.history.active()
    }

    /// Returns the branch being viewed.
    #[must_use]
    pub fn viewed(&self) -> BranchId {
        self.viewed
    }

    /// Returns the latest state of `branch`, or `None` if it does not exist.
    #[must_use]
    pub fn head<'a, S>(&'a self, session: &'a Session<S>, branch: BranchId) -> Option<&'a World> {
        if branch == self.active() && !session.past {
            return Some(&session.world);
        }
        self.history.branch(branch).map(|branch| branch.head())
    }

    /// Returns the setup and all actions of `branch`, or `None` if it does not exist.
    #[must_use]
    pub fn record<'a, S>(&'a self, session: &'a Session<S>, branch: BranchId) -> Option<&'a Record> {
        self.head(session, branch).map(World::record)
    }

    /// Returns whether `branch` is in storage and survives a page reload. That requires a saved session and,
    /// for an inactive branch, enough space.
    #[must_use]
    pub fn is_saved<S: Storage>(&self, session: &Session<S>, branch: BranchId) -> bool {
        let is_written = || self.saved_branches.iter().any(|(id, ..)| *id == branch);
        session.mirror.as_ref().is_ok_and(|mirror| match branch == self.active() {
            true => session.suspended.is_none(),
            false => mirror.has_branches() && is_written(),
        })
    }

    /// Returns a counter that increases whenever the session's world is replaced by a seek, undo or branch
    /// switch. Views must be refreshed completely when it changes.
    #[must_use]
    pub fn jumps(&self) -> u64 {
        self.jumps
    }

    /// Saves the live world to storage and records it as the head (latest state) of the active branch. Has no
    /// effect while viewing the past.
    fn sync_head<S: Storage>(&mut self, session: &mut Session<S>) {
        if !session.past {
            session.record_edits_of_stopped_servers();
            session.save();
            self.track_live_world(session);
            self.history.set_head(&session.world);
        }
    }

    /// Replaces the session's world with a past state of `branch`.
    fn show_past<S: Storage>(&mut self, session: &mut Session<S>, branch: BranchId, mut world: World) {
        world.watch_disks(false);
        session.world = world;
        session.past = true;
        // Violations up to this position have already been reported.
        session.ignore_past_violations();
        self.viewed = branch;
        self.jumps += 1;
    }

    /// Moves the session to the latest state of the active branch, which is already in storage, and makes it
    /// live.
    fn go_live<S: Storage>(&mut self, session: &mut Session<S>) {
        self.viewed = self.history.active();
        if let Some(active) = self.history.branch(self.viewed) {
            session.world = active.head().clone();
        }
        session.world.watch_disks(session.mirror.is_ok());
        session.past = false;
        session.ignore_past_violations();
        self.known_actions = session.world.record().actions().len();
    }

    /// Completes a switch to the newly active branch, whose latest state is the session's world. `before` is
    /// the state currently in storage, and `begun` is whether the switch created the branch.
    fn finish_switch<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        before: &World,
        begun: bool,
    ) -> BranchSwitch {
        self.viewed = self.history.active();
        let rewritten = session.switch_stored_branch(before);
        self.history.set_head(&session.world);
        self.known_actions = session.world.record().actions().len();
        BranchSwitch { branch: self.viewed, begun, rewritten }
    }
}

impl<S: Storage> Session<S> {
    /// Makes the session's world live and writes it to storage in place of `before`, the previously stored
    /// state. Returns the counts of rewritten keys, or `None` if the run is in memory only or the write
    /// fails.
    fn switch_stored_branch(&mut self, before: &World) -> Option<Rewritten> {
        self.past = false;
        self.text.replace(self.world.record());
        self.world.watch_disks(self.mirror.is_ok());
        self.rewrite(Some(before))
    }
}
