//! Branching: acting in the past, undo and redo, switching, importing and saving branches.

use super::{Timeline, labels};
use crate::page::common::browser::PageSession;
use crate::page::common::message::Msg;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use raftglass_run::Refused;
use raftglass_run::travel::{BranchSwitch, Travel};
use raftglass_sim::{Action, BranchId, Outcome, Place, ReplayEnd, World};
use raftglass_text::timeline as text;

impl Timeline {
    /// Applies an action. In the past, this starts a new branch.
    ///
    /// # Errors
    /// Returns [`Refused`] if the action is rejected, in which case nothing has changed.
    pub fn act(&mut self, run: &mut RunState, action: Action) -> Result<Outcome, Refused> {
        let before = run.session.world().record().actions().len();
        let (outcome, switch) = self.access.act(run.session, action)?;
        if run.session.world().record().actions().len() > before + 1 {
            run.brief_notice(raftglass_text::stage::disk::EDIT_FOUND);
        }
        self.on_switch(run, switch);
        self.report_jumps(run);
        Ok(outcome)
    }

    /// Lets a task seek and change branches. It has its own ways back, so there is no notification.
    pub fn lend<T>(
        &mut self,
        run: &mut RunState,
        change: impl FnOnce(&mut RunState, Option<&mut Travel>) -> T,
    ) -> T {
        let summary =
            |travel: &Travel| (travel.jumps(), travel.active(), travel.history().branches().count());
        let before = self.access.travel().map(summary);
        let was_past = run.session.is_past();
        let result = change(run, self.access.travel_mut());
        if self.access.travel().map(summary) != before {
            self.after_navigation(run, was_past, false);
            self.branches_changed(run, None);
            self.save_branches(run);
            self.report_jumps(run);
        }
        result
    }

    /// Takes back the restart that reopening the run has caused. Blocks until the history is ready, so the run must
    /// be short.
    pub fn discard_restart(&mut self, run: &mut RunState) {
        while self.access.travel().is_none() {
            self.run_work_slice(run);
        }
        self.lend(run, |run, travel| travel.map(|travel| travel.discard_restart(run.session)));
    }

    /// Returns whether the run has jumped to another branch since the last call. Message IDs and log indexes
    /// then have other meanings. An action in the past is not a jump, since it continues the shown state.
    pub fn take_branch_jump(&mut self) -> bool {
        std::mem::take(&mut self.branch_jump)
    }

    /// Shows a notification if the run has switched to another branch.
    pub(super) fn on_switch(&mut self, run: &mut RunState, switch: Option<BranchSwitch>) {
        let Some(switch) = switch else { return };
        let before = self.active;
        let origin = self.branches_changed(run, Some(switch));
        // A task has its own ways back.
        let Some(travel) = self.access.travel().filter(|_| run.task.is_none()) else { return };
        let name = labels::branch_name(travel, switch.branch);
        let (sentence, button, msg) = match origin {
            Some((parent, fork)) => {
                let sentence = text::branch_begins(&name, fork.at, &labels::branch_name(travel, parent));
                (sentence, text::WITHDRAW, TimelineMsg::DiscardBranch { begun: switch.branch, left: parent })
            }
            None => {
                (text::branch_opened(&name, run.session.now()), text::GO_BACK, TimelineMsg::Activate(before))
            }
        };
        self.notify(sentence, button, msg);
    }

    /// Updates the branch summaries and the fork lines after the set of branches or the viewed branch has
    /// changed. If `switch` created a branch, returns its parent and the fork position.
    pub(super) fn branches_changed(
        &mut self,
        run: &RunState,
        switch: Option<BranchSwitch>,
    ) -> Option<(BranchId, Place)> {
        let travel = self.access.travel()?;
        let history = travel.history();
        let origin =
            switch.filter(|switch| switch.begun).and_then(|switch| history.branch(switch.branch)?.parent());
        if let (Some((parent, fork)), Some(switch), Some(builder)) = (origin, switch, self.track_builder) {
            let until =
                fork.events.checked_sub(1).map(|events| ReplayEnd::Steps { events, actions: usize::MAX });
            let before = until.and_then(|until| travel.world_at(parent, until));
            (builder.branch_off)(&mut self.tracks, parent, fork, before.as_ref(), switch.branch);
        }
        self.tracks.keep(|branch| history.branch(branch).is_some());
        let viewed = travel.viewed();
        self.branch_jump |= viewed != self.viewed && travel.jumps() != self.jumps;
        self.viewed = viewed;
        let others = history.branches().map(|branch| branch.id()).filter(|branch| *branch != viewed);
        let divergence = |other: BranchId| {
            let end = Place::of(travel.head(run.session, other)?);
            let shared = end.min(Place::of(travel.head(run.session, viewed)?));
            Some((other, history.first_difference(viewed, other).unwrap_or(shared), end.at))
        };
        self.other_branches = others.filter_map(divergence).collect();
        self.stale = true;
        self.active = travel.active();
        origin
    }

    pub(super) fn undo(&mut self, run: &mut RunState) {
        let Some(travel) = self.access.travel_mut() else { return };
        let undone = travel
            .action_to_undo(run.session)
            .and_then(|number| run.session.world().record().actions().get(number));
        let action = undone.map(|undone| text::action_name(&undone.action));
        let (Some(switch), Some(action)) = (travel.undo(run.session), action) else { return };
        // A branch that has played on is kept, so each further undo would leave another one.
        if run.task.is_none() {
            run.playback.playing = false;
        }
        let parent = self.branches_changed(run, Some(switch));
        let Some(travel) = self.access.travel() else { return };
        let parent =
            parent.filter(|(parent, _)| run.task.is_none() && travel.history().branch(*parent).is_some());
        let parent = parent.map(|(parent, _)| labels::branch_name(travel, parent));
        self.notify(text::undone(&action, parent.as_deref()), text::REDO_IT, TimelineMsg::Redo);
    }

    pub(super) fn redo(&mut self, run: &mut RunState) {
        let Some(switch) = self.access.travel_mut().and_then(|travel| travel.redo(run.session)) else {
            return;
        };
        self.branches_changed(run, Some(switch));
        let Some(travel) = self.access.travel() else { return };
        self.notify(
            text::redone(&labels::branch_name(travel, switch.branch)),
            text::UNDO_IT,
            TimelineMsg::Undo,
        );
    }

    pub(super) fn activate(&mut self, run: &mut RunState, branch: BranchId) {
        let Some(travel) = self.access.travel_mut() else { return };
        let switch = travel.activate(run.session, branch);
        run.playback.playing = false;
        match switch {
            Some(_) => self.on_switch(run, switch),
            None => drop(self.branches_changed(run, None)),
        }
    }

    /// Deletes the newly created branch `created` and returns to `parent`. The branch is kept if the user has
    /// continued to work on it.
    pub(super) fn discard_new_branch(&mut self, run: &mut RunState, created: BranchId, parent: BranchId) {
        let Some(travel) = self.access.travel_mut() else { return };
        if has_further_work(travel, run.session, created, parent) {
            return self.activate(run, parent);
        }
        travel.activate(run.session, parent);
        travel.delete(run.session, created);
        self.notice = None;
        run.playback.playing = false;
        self.branches_changed(run, None);
    }

    /// Returns the name and the latest cluster state of every branch, the viewed one first.
    pub fn branch_heads<'a>(&'a self, session: &'a PageSession) -> Vec<(&'a str, &'a World)> {
        self.access
            .travel()
            .map_or_else(|| vec![("", session.world())], |travel| travel.branch_heads(session))
    }

    /// Adds the branches of a shared run and seeks to its shared position. Does nothing until the history is
    /// ready.
    pub(super) fn import_shared_branches(&mut self, run: &mut RunState) {
        let Some(travel) = self.access.travel_mut() else { return };
        let Some(metadata) = self.pending_import.take() else { return };
        let active = travel.active();
        travel.add_branches(&metadata.name, &metadata.others);
        if let Some(place) = metadata.shown {
            run.jumped |=
                travel.visit_after(run.session, active, place, metadata.view.done.unwrap_or(usize::MAX));
            run.playback.playing = metadata.view.playing;
        }
    }

    /// Saves the other branches if they have changed. Shows a notice while they do not fit into the storage.
    pub(super) fn save_branches(&mut self, run: &mut RunState) {
        let Some(travel) = self.access.travel_mut() else { return };
        let fit = travel.save_branches(run.session);
        if std::mem::replace(&mut self.branches_fit, fit) != fit {
            let notice = text::BRANCHES_NOT_SAVED.into();
            run.on.emit(if fit { Msg::DismissNotice(notice) } else { Msg::Notice(notice) });
        }
    }

    /// Saves the other branches, even if they did not fit earlier.
    pub fn retry_saving_branches(&mut self, session: &mut PageSession) {
        if let Some(travel) = self.access.travel_mut() {
            travel.save_branches_before_closing(session);
        }
    }

    /// Calls `act` with the run at its latest state, then returns to the viewed position in the past.
    pub fn at_head(&mut self, run: &mut RunState, act: impl FnOnce(&mut RunState)) {
        let Some(travel) = self.access.travel_mut().filter(|_| run.session.is_past()) else {
            return act(run);
        };
        let (viewed, place) = (travel.viewed(), Place::of(run.session.world()));
        let action_count = run.session.world().record().actions().len();
        travel.to_head(run.session);
        act(run);
        travel.visit_after(run.session, viewed, place, action_count);
        self.jumps = travel.jumps();
    }
}

/// Returns whether `branch` has a name, or more than one action that `parent` lacks.
fn has_further_work(travel: &Travel, session: &PageSession, branch: BranchId, parent: BranchId) -> bool {
    let actions = |branch| travel.record(session, branch).map(|record| record.actions());
    let (Some(own), Some(inherited)) = (actions(branch), actions(parent)) else { return true };
    travel.history().branch(branch).is_some_and(|branch| !branch.name().is_empty())
        || own.first_difference(inherited).is_some_and(|shared| own.len() > shared + 1)
}
