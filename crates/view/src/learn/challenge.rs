//! An attempt at a challenge, which is evaluated as the run progresses.

use super::platform::Platform;
use super::scene::Scene;
use super::score::Score;
use super::script_start::{LoadedChallenge, ScriptStart, Task};
use super::task_run::{Effect, TaskRun};
use super::{half_done, replay, resumption};
use crate::common::views;
use raftglass_embed::SCRIPT_END;
use raftglass_raft::ServerId;
use raftglass_run::RunId;
use raftglass_script::script::{self, Attempt, Blocker, Judgement, Script};
use raftglass_sim::{Invariant, Micros, Record, ReplayEnd, Violation, World};
use raftglass_text::learn::challenges as text;
use std::rc::Rc;

/// Number of events evaluated before yielding to the browser, so that the page stays responsive.
const EVENTS_PER_SLICE: u64 = 5_000;

/// The learner's attempt at a challenge in the open run.
pub struct ChallengeTask {
    /// The evaluation of the run's present, which decides the score.
    attempt: Attempt,
    /// The evaluation of the displayed moment while that is in the past.
    past_attempt: Attempt,
    /// The judgement from which the score was computed.
    scored: Judgement,
    /// The run that solved the challenge. The shown run lacks its later actions while the past is viewed.
    solving_run: Option<Record>,
    /// The numbers of actions and of reached goals at the last evaluation.
    progress: Option<(usize, usize)>,
    /// The number of actions for which `last_hint_fits` was computed.
    hints_checked_at: Option<usize>,
    pub view: ChallengeView,
}

/// The view model of a challenge's card.
#[derive(Clone, PartialEq)]
pub struct ChallengeView {
    pub loaded: Rc<LoadedChallenge>,
    /// The progress at the displayed moment.
    pub judgement: Judgement,
    /// For each goal, whether it is reached at the displayed moment.
    pub reached_goals: Vec<bool>,
    /// The number of actions in the best known solution.
    pub best_actions: usize,
    /// The number of hints shown.
    pub hints_shown: usize,
    /// Whether the solution that the last hint describes still works. Only puzzles check that.
    pub last_hint_fits: bool,
    /// The score of the attempt, which stays while its past is displayed.
    pub score: Option<Score>,
    /// Whether any action or event has happened since the start.
    pub begun: bool,
    /// The obstacle that keeps the run from its next goal, and the last position before it arose.
    pub blocker: Option<(Blocker, ReplayEnd)>,
    pub idle: Option<IdlePeriod>,
    /// Whether the cluster has a wrong rule, which the learner is to exploit without being told how.
    pub has_wrong_rule: bool,
    /// The latest violation of a property of Figure 3.
    pub damage: Option<Violation>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
/// A period without events that is too long for the user to wait out.
pub enum IdlePeriod {
    /// The leader's next heartbeat is far away. Holds the leader and its heartbeat interval.
    Leader(ServerId, Micros),
    /// No leader reaches a majority. Holds the minimum election timeout.
    Timers(Micros),
}

/// Virtual time without events above which the cluster counts as idle. At the default speed it takes nearly a
/// minute.
const IDLE_THRESHOLD: Micros = Micros::from_millis(1_000);

impl IdlePeriod {
    fn detect(world: &World) -> Option<IdlePeriod> {
        let (next, dials) = (world.next_event_at()?, world.dials());
        // Its heartbeat may also be what deposes it.
        let is_heard = |leader| {
            let members = world.members();
            members.iter().filter(|server| views::hears(world, *server, leader)).count() >= members.majority()
        };
        let idle = match views::newest_leader(world).filter(|(leader, _)| is_heard(*leader)) {
            Some((leader, _)) => IdlePeriod::Leader(leader, dials.heartbeat),
            None => IdlePeriod::Timers(dials.election_timeout.min),
        };
        let (IdlePeriod::Leader(_, length) | IdlePeriod::Timers(length)) = idle;
        (next.since(world.now()) > IDLE_THRESHOLD && length > IDLE_THRESHOLD).then_some(idle)
    }
}

/// Returns the latest violation of a property of Figure 3. The others are means, or consequences.
pub(super) fn latest_damage(world: &World) -> Option<Violation> {
    world.violations().iter().rfind(|violation| violation.invariant <= Invariant::StateMachineSafety).copied()
}

impl ChallengeTask {
    /// Starts an attempt. Returns `None` if the challenge's script fails, either in its setup or in its
    /// solution.
    pub fn new(loaded: Rc<LoadedChallenge>) -> Option<Box<ChallengeTask>> {
        let (attempt, best_actions) =
            (loaded.challenge.attempt().ok()?, loaded.challenge.solution_length().ok()?);
        let view = ChallengeView {
            has_wrong_rule: replay::has_wrong_rule(&loaded.challenge.script.setup()),
            damage: None,
            loaded,
            judgement: Judgement::default(),
            reached_goals: attempt.ticks(),
            best_actions,
            hints_shown: 0,
            last_hint_fits: true,
            score: None,
            begun: false,
            blocker: None,
            idle: None,
        };
        Some(Box::new(ChallengeTask {
            past_attempt: attempt.clone(),
            attempt,
            scored: Judgement::default(),
            solving_run: None,
            progress: None,
            hints_checked_at: None,
            view,
        }))
    }

    pub fn show_solution(&self, run: &mut TaskRun<impl Platform>) {
        let loaded = self.view.loaded.clone();
        let start =
            ScriptStart::continuing(loaded.challenge.script.clone(), Task::Solution(loaded), run.id());
        run.emit(Effect::Open(start.into()));
    }

    pub fn replay_correctly(&self, run: &mut TaskRun<impl Platform>) {
        let Some(script) = self.replay() else { return run.emit(Effect::BriefNotice(text::NO_DIFFERENCE)) };
        let until = replay::first_own_line(&script.lines);
        let start = ScriptStart::continuing(script, Task::Solution(self.view.loaded.clone()), run.id());
        run.emit(Effect::Open(ScriptStart { at: SCRIPT_END, until, ..start }.into()));
    }

    pub fn restart(&self, run: &mut TaskRun<impl Platform>) {
        run.session.run().into_iter().for_each(|id| half_done::discard_attempt(run.platform, id));
        run.emit(Effect::Open(ScriptStart::of_challenge(self.view.loaded.clone(), run.id()).into()));
    }

    /// Returns the script that repeats the solved attempt on a correct cluster.
    fn replay(&self) -> Option<Script> {
        let start = script::run(&self.view.loaded.challenge.start()).ok()?;
        replay::with_rules_restored(self.solving_run.as_ref()?, &start, self.scored.solved?)
    }

    pub fn refresh(&mut self, run: &mut TaskRun<impl Platform>) {
        let was_solved = self.view.score.is_some();
        self.view.damage = latest_damage(run.session.world());
        let is_past = run.session.is_past();
        if !self.judge(run.session.world(), is_past) {
            run.emit(Effect::RunSlice);
        } else if !is_past {
            self.update_score(run.session.world(), run.platform, run.session.run());
            self.remember_work(run);
        }
        if self.view.score.is_some() && !was_solved && !run.panels_open {
            // The selection's card could hide the result.
            run.emit(Effect::ClearSelection);
        }
    }

    fn remember_work(&mut self, run: &mut TaskRun<impl Platform>) {
        let progress = (self.view.judgement.actions, self.view.judgement.reached);
        if !run.has_restarted() && self.progress.replace(progress).is_some_and(|before| before != progress) {
            run.remember_attempt();
            if let Some(card) = self.view.loaded.card.filter(|_| self.view.judgement.actions > 0) {
                run.platform.update_progress(|progress| progress.work_on_challenge(card));
                run.session.run().into_iter().for_each(|id| half_done::record_work(run.platform, id));
            }
        }
    }

    /// Evaluates the run's next batch of events against the challenge's goals. Returns `false` if more
    /// remain.
    fn judge(&mut self, world: &World, is_past: bool) -> bool {
        let attempt = if is_past { &mut self.past_attempt } else { &mut self.attempt };
        // An open run can always be replayed.
        if !attempt.follow(world.record(), world.events(), EVENTS_PER_SLICE).unwrap_or(true) {
            return false;
        }
        let view = &mut self.view;
        view.judgement = attempt.judgement().clone();
        view.reached_goals = attempt.ticks();
        // Looking at the lines that set up the challenge is no mistake.
        view.judgement.begins_otherwise &= !is_past;
        let actions = view.judgement.actions;
        let has_all_hints = view.hints_shown >= view.loaded.challenge.hints.len().max(1);
        if view.has_wrong_rule && has_all_hints && self.hints_checked_at.replace(actions) != Some(actions) {
            view.last_hint_fits = actions == 0 || attempt.fits_solution(&view.loaded.challenge);
        }
        view.begun = attempt.has_begun();
        view.blocker = attempt.blocker().cloned();
        let in_progress = view.begun && view.judgement.solved.is_none() && view.blocker.is_none();
        view.idle = if in_progress && !is_past { IdlePeriod::detect(world) } else { None };
        true
    }

    fn update_score(&mut self, world: &World, platform: &impl Platform, run: Option<&RunId>) {
        let view = &mut self.view;
        if self.scored != view.judgement {
            self.scored = view.judgement.clone();
            self.solving_run = view.judgement.solved.map(|_| world.record().clone());
            view.score = Score::of_challenge(&view.judgement, view.loaded.challenge.goals.len(), world);
            if let Some(run) = run {
                resumption::set_solved(platform, run, view.judgement.solved.is_some());
            }
            if let (Some(_), Some(card)) = (view.judgement.solved, view.loaded.card) {
                platform.update_progress(|progress| progress.solve(card, view.judgement.actions));
            }
        }
    }
}

impl ChallengeView {
    #[must_use]
    pub fn title(&self) -> Option<String> {
        let built_in = self.loaded.card.map(|card| card.title.as_str());
        built_in.or_else(|| self.loaded.challenge.script.title()).map(str::to_owned)
    }

    pub fn scene(&self) -> Scene {
        Scene::of_challenge(&self.loaded.challenge, self.judgement.reached).with_damage(self.damage)
    }

    /// Returns the number of goals that have a tick. A puzzle that can no longer be solved has none.
    pub fn ticks(&self) -> usize {
        let is_lost =
            self.has_wrong_rule && self.blocker.as_ref().is_some_and(|(blocker, _)| blocker.is_final());
        if is_lost { 0 } else { self.judgement.reached }
    }

    /// Returns the hints on the card. A puzzle's last hint lists buttons, so it is withdrawn once they would not work.
    pub fn hints(&self) -> &[String] {
        let hints = &self.loaded.challenge.hints;
        let is_last_withdrawn = !self.last_hint_fits || self.is_dead_end();
        &hints[..self.hints_shown.min(hints.len().saturating_sub(usize::from(is_last_withdrawn)))]
    }

    pub fn is_dead_end(&self) -> bool {
        self.has_wrong_rule && self.blocker.is_some()
    }

    /// Returns whether playing on from here cannot reach the goal.
    #[must_use]
    pub fn has_obstacle(&self) -> bool {
        self.judgement.begins_otherwise
            || self.judgement.forbidden.is_some()
            || self.blocker.as_ref().is_some_and(|(blocker, _)| blocker.is_final())
    }
}
