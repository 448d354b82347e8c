//! Keeps the cluster at a script's last step as the script left it, and ends a lesson's faults on the detour from there.

use super::Player;
use super::detour::{Departure, Relation};
use crate::learn::mode::End;
use crate::learn::platform::Platform;
use crate::learn::task_run::TaskRun;
use crate::timeline::Position;
use raftglass_sim::{Action, World};

pub(super) struct LastStep {
    position: Position,
    /// The actions that end the script's faults, apart from its timers.
    recovery: Vec<Action>,
}

impl LastStep {
    pub(super) fn of(world: &World, end: End) -> LastStep {
        let recovery = if end == End::HeldThenRecovered { world.recovery_after_timers() } else { Vec::new() };
        LastStep { position: Position::of(world), recovery }
    }
}

impl Player {
    /// Returns whether the script is done, and its last step holds the cluster until the reader leaves it.
    pub fn holds_last_step(&self) -> bool {
        self.mode.end != End::Free && self.is_done() && self.has_step() && !self.has_diverged()
    }

    /// Returns whether `world` is the cluster as the script left it.
    pub fn has_left(&self, world: &World) -> bool {
        self.last_step.as_ref().is_some_and(|last| last.position == Position::of(world))
    }

    /// Starts the detour on which the cluster plays on from the last step. A figure keeps its timers and its faults.
    pub fn play_on(&mut self, run: &mut TaskRun<impl Platform>) {
        self.follow(run);
        if self.relation != Relation::AtScript || run.travel.is_none() {
            return;
        }
        if self.mode.end == End::HeldThenRecovered {
            let later = self.actions_after_end(run.session.world());
            run.act_all(run.session.world().normal_timers());
            self.end_faults(run, later);
            run.join_actions(self.position.actions.len());
        }
        self.departure = Some(Departure::PlayingOn(Position::of(run.session.world())));
        self.relation = Relation::OnDetour;
    }

    /// Returns the position after the recovery, if the cluster plays on in the script's branch.
    pub(super) fn played_on_from(&self) -> Option<&Position> {
        match &self.departure {
            Some(Departure::PlayingOn(start)) => Some(start),
            _ => None,
        }
    }

    /// Ends the faults after the reader's first action at the last step, which has the number `action`.
    pub(super) fn end_faults_after_action(&self, run: &mut TaskRun<impl Platform>, action: usize) {
        self.end_faults(run, self.actions_after_end(run.session.world()));
        run.join_actions(action);
    }

    fn actions_after_end(&self, world: &World) -> Vec<Action> {
        let scripted = self.last_step.as_ref().map_or(0, |last| last.position.actions.len());
        world.record().actions().iter_from(scripted).map(|placed| placed.action.clone()).collect()
    }

    /// Ends the script's faults, but not those of the `later` actions, which are the reader's or the host's.
    fn end_faults(&self, run: &mut TaskRun<impl Platform>, mut later: Vec<Action>) {
        let Some(LastStep { recovery, .. }) = &self.last_step else { return };
        later.retain(|action| recovery.iter().any(|repair| repair.overwrites(action)));
        run.act_all(recovery.iter().cloned().chain(later).collect());
    }
}
