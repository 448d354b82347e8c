//! An attempt at a challenge, which is evaluated as the run progresses.

use super::message::TaskMsg;
use super::platform::Platform;
use super::replay;
use super::scene::Scene;
use super::score::Score;
use super::script_start::{LoadedChallenge, ScriptStart, Task};
use super::task_run::{Effect, TaskRun};
use crate::common::views;
use raftglass_embed::SCRIPT_END;
use raftglass_raft::ServerId;
use raftglass_script::script::{self, Attempt, Blocker, Judgement, Script};
use raftglass_sim::{Invariant, Micros, Record, ReplayEnd, Violation, World};
use raftglass_text::learn::challenges as text;
use std::rc::Rc;

/// Number of events evaluated before yielding to the browser, so that the page stays responsive.
const EVENTS_PER_SLICE: u64 = 5_000;

/// The learner's attempt at a challenge in the open run.
pub struct ChallengeTask {
    attempt: Attempt,
    /// The run that solved the challenge. The shown run lacks its later actions while the past is viewed.
    solving_run: Option<Record>,
    /// The numbers of actions and of reached goals at the last evaluation.
    progress: Option<(usize, usize)>,
    /// The number of actions for which `hints_fit` was computed.
    hints_checked_at: Option<usize>,
    pub view: ChallengeView,
}

/// The view model of a challenge's card.
#[derive(Clone, PartialEq)]
pub struct ChallengeView {
    pub loaded: Rc<LoadedChallenge>,
    pub judgement: Judgement,
    /// The number of actions in the best known solution.
    pub best_actions: usize,
    /// The number of hints shown.
    pub hints_shown: usize,
    /// Whether the solution that the hints describe still works. Only puzzles check that.
    pub hints_fit: bool,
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
        let idle = match views::leader(world).filter(|(leader, _)| reaches_majority(*leader, world)) {
            Some((leader, _)) => IdlePeriod::Leader(leader, dials.heartbeat),
            None => IdlePeriod::Timers(dials.election_timeout.min),
        };
        let (IdlePeriod::Leader(_, length) | IdlePeriod::Timers(length)) = idle;
        (next.since(world.now()) > IDLE_THRESHOLD && length > IDLE_THRESHOLD).then_some(idle)
    }
}

/// Returns whether a heartbeat of this leader would reach a majority.
fn reaches_majority(leader: ServerId, world: &World) -> bool {
    let (members, disconnected) = (world.members(), world.disconnected());
    let is_reachable = |server: &ServerId| {
        *server == leader
            || !disconnected.contains(*server)
                && !disconnected.contains(leader)
                && !world.cut(leader, *server)
    };
    members.iter().filter(is_reachable).count() >= members.majority()
}

/// Returns the latest violation of a property of Figure 3. The others are means, or consequences.
fn latest_damage(world: &World) -> Option<Violation> {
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
            best_actions,
            hints_shown: 0,
            hints_fit: true,
            score: None,
            begun: false,
            blocker: None,
            idle: None,
        };
        Some(Box::new(ChallengeTask {
            attempt,
            solving_run: None,
            progress: None,
            hints_checked_at: None,
            view,
        }))
    }

    pub fn handle_message(&mut self, run: &mut TaskRun<impl Platform>, msg: &TaskMsg) {
        let loaded = self.view.loaded.clone();
        let start = match msg {
            TaskMsg::Hint => {
                self.view.hints_shown += 1;
                return;
            }
            TaskMsg::Solution => {
                ScriptStart::of_task(loaded.challenge.script.clone(), Task::Solution(loaded), run.id())
            }
            TaskMsg::ReplayCorrectly => {
                let Some(script) = self.replay() else {
                    return run.emit(Effect::BriefNotice(text::NO_DIFFERENCE));
                };
                let until = replay::first_own_line(&script.lines);
                ScriptStart {
                    at: SCRIPT_END,
                    until,
                    ..ScriptStart::of_task(script, Task::Solution(loaded), run.id())
                }
            }
            TaskMsg::Restart => ScriptStart::of_challenge(loaded, run.id()),
            _ => return,
        };
        run.emit(Effect::Open(start.into()));
    }

    /// Returns the script that repeats the solved attempt on a correct cluster.
    fn replay(&self) -> Option<Script> {
        let start = script::run(&self.view.loaded.challenge.start()).ok()?;
        replay::with_rules_restored(self.solving_run.as_ref()?, &start, self.view.judgement.solved?)
    }

    pub fn refresh(&mut self, run: &mut TaskRun<impl Platform>) {
        let was_solved = self.view.score.is_some();
        self.view.damage = latest_damage(run.session.world());
        if run.session.is_past() {
            // A blocker that arose later does not apply in the past.
            (self.view.blocker, self.view.idle, self.view.hints_fit) = (None, None, true);
            self.hints_checked_at = None;
        } else if self.judge(run.session.world(), run.platform) {
            self.remember_work(run);
        } else {
            run.emit(Effect::RunSlice);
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
        }
    }

    /// Evaluates the run's next batch of events against the challenge's goals. Returns `false` if more
    /// remain.
    fn judge(&mut self, world: &World, platform: &impl Platform) -> bool {
        // An open run can always be replayed.
        if !self.attempt.follow(world.record(), world.events(), EVENTS_PER_SLICE).unwrap_or(true) {
            return false;
        }
        let view = &mut self.view;
        if view.judgement != *self.attempt.judgement() {
            view.judgement = self.attempt.judgement().clone();
            self.solving_run = view.judgement.solved.map(|_| world.record().clone());
            view.score = Score::of_challenge(&view.judgement, view.loaded.challenge.goals.len(), world);
            if let (Some(_), Some(card)) = (view.judgement.solved, view.loaded.card) {
                platform.update_progress(|progress| progress.solve(card, view.judgement.actions));
            }
        }
        let actions = view.judgement.actions;
        if view.has_wrong_rule
            && view.hints_shown > 0
            && self.hints_checked_at.replace(actions) != Some(actions)
        {
            view.hints_fit = actions == 0 || self.attempt.fits_solution(&view.loaded.challenge);
        }
        view.begun = self.attempt.has_begun();
        view.blocker = self.attempt.blocker().cloned();
        let in_progress = view.begun && view.judgement.solved.is_none() && view.blocker.is_none();
        view.idle = if in_progress { IdlePeriod::detect(world) } else { None };
        true
    }
}

impl ChallengeView {
    pub fn scene(&self) -> Scene {
        Scene::of_challenge(&self.loaded.challenge, self.judgement.reached).with_damage(self.damage)
    }

    /// Returns the number of goals that have a tick. A puzzle that can no longer be solved has none.
    pub fn ticks(&self) -> usize {
        let is_lost =
            self.has_wrong_rule && self.blocker.as_ref().is_some_and(|(blocker, _)| blocker.is_final());
        if is_lost { 0 } else { self.judgement.reached }
    }

    /// Returns the hints on the card.
    pub fn hints(&self) -> &[String] {
        let hints = &self.loaded.challenge.hints;
        if self.shows_hints() { &hints[..self.hints_shown.min(hints.len())] } else { &[] }
    }

    /// Returns `false` in a puzzle whose hints describe a state that is gone.
    pub fn shows_hints(&self) -> bool {
        self.hints_fit && !(self.has_wrong_rule && self.blocker.is_some())
    }
}
