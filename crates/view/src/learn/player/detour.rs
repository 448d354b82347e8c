//! Lets the reader leave a script's path, and brings the run back to it.
//!
//! The reader's own action starts a *detour*: a branch in which the cluster runs with normal timers, while the script
//! waits at its position. Undo or another branch also make the run *diverge* from the script, but start no detour.

use super::{Player, trial};
use crate::learn::mode::{End, Look, ReaderActions};
use crate::learn::platform::Platform;
use crate::learn::task_run::TaskRun;
use crate::timeline::Position;
use raftglass_node::store::Storage;
use raftglass_run::Session;
use raftglass_sim::Action;

/// The relation of the displayed moment to the script's position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Relation {
    AtScript,
    /// An earlier moment of the script is displayed.
    Behind,
    OnDetour,
    Diverged,
}

/// The source of the actions after the script's position, if it is known.
pub(super) enum Departure {
    /// The reader is about to act, and the script will continue with that.
    Accepted,
    /// The reader is about to act at this position, which has normal timers.
    DetourPrepared(Position),
    /// The same at a lesson's last step, whose faults end after the action.
    RecoveryPrepared(Position),
    Detour(Position),
    /// The cluster plays on from the last step, in the script's branch. At this position, its recovery has ended.
    PlayingOn(Position),
    /// The host page has run lines with which the script cannot continue.
    Host,
}

impl Player {
    /// Returns whether the run is live at the position where the script left it.
    pub fn is_in_sync(&self, session: &Session<impl Storage>) -> bool {
        !session.is_past() && self.position == Position::of(session.world())
    }

    /// Returns whether there is a step to return to. That includes the last one, for as long as it is shown.
    pub(super) fn has_step(&self) -> bool {
        !self.is_over() || self.is_done() && self.mode.look >= Look::Steps && !self.lesson_state.closed
    }

    /// Returns whether the run has left the script's path, as of the last [`follow`](Player::follow).
    pub fn has_diverged(&self) -> bool {
        self.has_step() && matches!(self.relation, Relation::OnDetour | Relation::Diverged)
    }

    pub fn is_on_detour(&self) -> bool {
        self.has_step() && self.relation == Relation::OnDetour
    }

    /// Returns whether a card has to offer the way back, even if the script has no text here.
    pub(super) fn offers_return(&self) -> bool {
        self.has_diverged()
            && self.mode.reader_actions != ReaderActions::Kept
            && !matches!(self.departure, Some(Departure::Host))
    }

    /// Updates the player after the run may have changed without it.
    pub fn follow(&mut self, run: &mut TaskRun<impl Platform>) {
        if !self.has_step() {
            return;
        }
        let is_accepted =
            self.departure.take_if(|departure| matches!(departure, Departure::Accepted)).is_some();
        if is_accepted || self.mode.reader_actions == ReaderActions::Kept {
            self.adopt_actions(run.session);
        }
        let active = run.travel.as_ref().map(|travel| travel.active());
        let is_own_branch = self.branch.is_none() || self.branch == active;
        if self.is_done() && is_own_branch && self.played_on_from().is_none() {
            // After the last step, the host or typed lines may move the script's own branch on.
            let head = run.travel.as_ref().and_then(|travel| travel.head(run.session, travel.active()));
            self.position = Position::of(head.unwrap_or(run.session.world()));
        }
        if let Some(Departure::RecoveryPrepared(start)) = &self.departure
            && run.session.world().record().actions().len() > start.actions.len()
        {
            self.end_faults_after_action(run, start.actions.len());
            self.departure = Some(Departure::Detour(start.clone()));
        }
        let here = Position::of(run.session.world());
        let is_past = run.session.is_past();
        self.relation = match &self.departure {
            Some(Departure::DetourPrepared(start) | Departure::Detour(start))
                if start.leads_to(&here) && here.actions.len() > start.actions.len() =>
            {
                self.departure = Some(Departure::Detour(start.clone()));
                Relation::OnDetour
            }
            Some(
                Departure::DetourPrepared(start)
                | Departure::RecoveryPrepared(start)
                | Departure::PlayingOn(start),
            ) if start.leads_to(&here) => Relation::OnDetour,
            // The reader has undone all their actions.
            Some(Departure::Detour(start)) if *start == here && !is_past => return self.return_to_step(run),
            _ if here == self.position && !is_past => Relation::AtScript,
            _ if is_past && here.leads_to(&self.position) => Relation::Behind,
            _ => Relation::Diverged,
        };
        if self.relation == Relation::AtScript {
            self.branch = active;
            self.departure = None;
        }
        if !self.has_diverged() {
            self.history.follow(&here, is_past);
        }
    }

    /// Prepares the run for the reader's `actions`, which the caller applies next.
    pub fn before_reader_acts(&mut self, run: &mut TaskRun<impl Platform>, actions: &[Action]) {
        self.follow(run);
        if self.is_on_detour() && self.played_on_from().is_some() && !run.session.is_past() {
            // A reload replays the script's branch, and keeps only the others.
            let here = Position::of(run.session.world());
            here.branch_off(run);
            self.departure = Some(Departure::DetourPrepared(here));
        }
        if !self.has_step() || self.is_on_detour() || self.mode.reader_actions == ReaderActions::Kept {
            return;
        }
        let world = run.session.world();
        if actions.iter().all(|action| world.clone().act(action.clone()).is_err()) {
            return;
        }
        let is_at_script = self.relation == Relation::AtScript;
        // Without a text, there is no *Next* to wait for.
        if is_at_script
            && self.allows_actions()
            && self.step_view().is_none()
            && trial::accepts(&self.script_player, world, actions)
        {
            self.departure = Some(Departure::Accepted);
            return;
        }
        if run.travel.is_none() {
            return;
        }
        // In the past, the first action starts the branch.
        if is_at_script {
            self.position.branch_off(run);
        }
        run.act_all(run.session.world().normal_timers());
        let start = Position::of(run.session.world());
        let ends_faults = is_at_script && self.is_done() && self.mode.end == End::HeldThenRecovered;
        self.departure = Some(if ends_faults {
            Departure::RecoveryPrepared(start)
        } else {
            Departure::DetourPrepared(start)
        });
        self.relation = Relation::OnDetour;
        run.playing = true;
    }

    /// Lets the script continue with the actions of the host's lines, unless these have let time pass.
    pub fn after_host_lines(&mut self, session: &Session<impl Storage>) {
        if self.is_over() || self.is_on_detour() {
            return;
        }
        if self.adopt_actions(session) {
            self.has_host_actions = true;
        } else if !self.is_in_sync(session) {
            self.departure = Some(Departure::Host);
        }
    }

    fn allows_actions(&self) -> bool {
        self.mode.reader_actions != ReaderActions::Discarded && !self.is_prompting() && !self.is_over()
    }

    /// Returns whether the script allows actions, and the run has some more at the script's position.
    pub fn has_actions_at_step(&self, session: &Session<impl Storage>) -> bool {
        let here = Position::of(session.world());
        self.allows_actions()
            && !session.is_past()
            && here.place == self.position.place
            && here.actions.len() > self.position.actions.len()
            && self.position.leads_to(&here)
    }

    fn adopt_actions(&mut self, session: &Session<impl Storage>) -> bool {
        let has_actions = self.has_actions_at_step(session);
        if has_actions {
            self.has_reader_actions = true;
            self.position = Position::of(session.world());
        }
        has_actions
    }

    /// Returns the run to the script's position. Stops the script if the reader has deleted every branch with it.
    pub fn return_to_script(&mut self, run: &mut TaskRun<impl Platform>) {
        if !self.has_step() {
            return run.go_to_present();
        }
        if self.position.restore(run) {
            self.departure = None;
            self.relation = Relation::AtScript;
            self.branch = run.travel.as_ref().map(|travel| travel.active());
        } else if run.travel.is_some() {
            self.stopped = true;
            self.close();
        }
    }

    /// Returns the run to the step on the card, which may be an earlier one.
    pub fn return_to_step(&mut self, run: &mut TaskRun<impl Platform>) {
        self.return_to_script(run);
        run.playing = !self.is_paused();
        if let Some(position) = self.history.pin() {
            position.show(run);
            run.playing = false;
        }
    }

    /// Returns the run to the script's position, and repeats the reader's actions there if the script accepts them.
    pub fn return_with_actions(&mut self, run: &mut TaskRun<impl Platform>) {
        let actions = self.reader_actions(&Position::of(run.session.world()));
        self.return_to_script(run);
        if !actions.is_empty()
            && self.is_in_sync(run.session)
            && trial::accepts(&self.script_player, run.session.world(), &actions)
        {
            for action in actions {
                // An action that depends on later events is left out.
                let _ = run.session.act(action);
            }
            self.adopt_actions(run.session);
            run.merge_duplicate();
        }
    }

    /// Returns the reader's actions between the script's position and `here`.
    fn reader_actions(&self, here: &Position) -> Vec<Action> {
        let start = match &self.departure {
            Some(Departure::Detour(start)) => start,
            None if here.place == self.position.place => &self.position,
            _ => return Vec::new(),
        };
        if !self.allows_actions() || !self.position.leads_to(start) || !start.leads_to(here) {
            return Vec::new();
        }
        here.actions.iter_from(start.actions.len()).map(|placed| placed.action.clone()).collect()
    }
}
