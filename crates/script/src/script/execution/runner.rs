//! Step-by-step execution of a script against a simulated cluster.

use super::condition_eval::RunStats;
use super::driven_cluster::DrivenCluster;
use super::failure::{Failure, WhyFailed};
use super::failure_cause::CauseTracker;
use crate::script::syntax::button::Button;
use crate::script::syntax::condition::{Condition, Fact, ServerSelector, ServerStatus};
use crate::script::syntax::lines::{Line, Script};
use crate::script::syntax::step::{Event, Step, Wait};
use crate::script::tasks::answers::{AnswerTracker, JudgedAnswer};
use crate::script::tasks::goal_blockers::Blocker;
use crate::script::tasks::goals::{Goal, Goals};
use raftglass_sim::{Action, ActionError, Micros, NotificationKind, Place, World};
use std::collections::VecDeque;
use std::mem;
use std::sync::Arc;

/// The next operation that a [`Runner`] asks its host (the owner of the simulated cluster) to perform.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NextStep {
    /// Announces that the step on this zero-based line is about to start. The host has nothing to do.
    Begin(usize),
    /// Apply this action.
    Act(Action),
    /// Show the narration, question or answer on this zero-based line to the user.
    Say(usize),
    /// Process the next event if it is due at or before this virtual time. Otherwise, advance the clock to
    /// this time.
    Pass(Micros),
    /// Advance the clock to this virtual time. No event is due before it.
    SetClock(Micros),
    /// The script has finished.
    Done,
}

/// The execution state of a script.
///
/// The host owns the cluster. It calls [`Runner::next`] after each event and each action that the runner
/// requested, so that the runner observes every event. [`run`] is the simplest host.
#[derive(Clone, Debug, Default)]
pub struct Runner {
    lines: Arc<[Line]>,
    /// Zero-based index of the current line.
    line: usize,
    /// Whether `NextStep::Begin` has been returned for the current line.
    announced: bool,
    /// Position in the run at which the current step started, or `None` if it has not started.
    started_at: Option<Place>,
    /// Remaining actions of the current line.
    actions: VecDeque<Action>,
    /// Whether the event that the current `wait for` line awaits has occurred.
    event_occurred: bool,
    /// Sequence number of the last observed `Notification`.
    last_seen: u64,
    /// Message counts and client outcomes for evaluating conditions.
    stats: RunStats,
    /// Pending and most recently evaluated quiz answers.
    answers: AnswerTracker,
    /// Goals that must be reached before the script ends.
    goals: Goals,
    /// Whether the script may end before its goals are reached.
    skips_goal_check: bool,
    /// The buttons of the lines so far.
    buttons: Vec<Button>,
    /// Likely causes to attach to a failure.
    causes: CauseTracker,
}

/// Runs a script to its end and returns the resulting cluster.
///
/// # Errors
/// Returns a [`Failure`] for the first line that cannot be executed or whose condition is not met.
pub fn run(script: &Script) -> Result<World, Failure> {
    let mut world = script.world()?;
    let mut runner = Runner::new(script);
    while runner.advance(&mut world)? {}
    Ok(world)
}

impl Script {
    /// Creates the simulated cluster in its initial state from the script's setup.
    ///
    /// # Errors
    /// Fails with [`WhyFailed::Setup`] if the setup is invalid.
    pub fn world(&self) -> Result<World, Failure> {
        let start = Place::default();
        World::new(self.setup()).map_err(|error| Failure {
            line: 0,
            place: start,
            why: WhyFailed::Setup(error),
            cause: None,
        })
    }

    /// Returns the one-based number of the setup line, or 1 if there is none.
    #[must_use]
    pub fn setup_line(&self) -> usize {
        self.lines.iter().position(|line| matches!(line, Line::Setup(_))).unwrap_or_default() + 1
    }
}

impl Runner {
    /// Creates a runner at the start of `script`.
    #[must_use]
    pub fn new(script: &Script) -> Runner {
        Runner { lines: script.lines.as_slice().into(), ..Runner::default() }
    }

    /// Creates a runner with an empty script for a run in progress. Earlier events are not counted.
    #[must_use]
    pub fn joining(world: &World) -> Runner {
        let last_seen = world.recent().back().map_or(0, |notification| notification.number);
        Runner { last_seen, ..Runner::default() }
    }

    /// Replaces the remaining lines with those of `script`, keeping the message counts and client outcomes.
    pub fn continue_with(&mut self, script: &Script) {
        *self =
            Runner { last_seen: self.last_seen, stats: mem::take(&mut self.stats), ..Runner::new(script) };
    }

    /// Returns the zero-based index of the current line, or the number of lines once the script has finished.
    #[must_use]
    pub fn line(&self) -> usize {
        self.line
    }

    /// Returns the results for the answers of the most recently evaluated quiz question.
    #[must_use]
    pub fn judged(&self) -> &[JudgedAnswer] {
        &self.answers.judged
    }

    pub(crate) fn lines(&self) -> &Arc<[Line]> {
        &self.lines
    }

    /// Returns whether the current line still has actions to apply.
    pub(crate) fn has_pending_actions(&self) -> bool {
        !self.actions.is_empty()
    }

    /// Executes the next step on `world`. Returns `false` once the script has finished.
    ///
    /// # Errors
    /// Returns a [`Failure`] if a line cannot be executed or its condition is not met.
    pub fn advance(&mut self, world: &mut World) -> Result<bool, Failure> {
        let next = self.next(world)?;
        self.execute(&next, world)?;
        Ok(next != NextStep::Done)
    }

    /// Executes the next step on the cluster `cluster` without advancing the clock past `deadline`, and returns
    /// that step.
    ///
    /// The returned step is not clamped: once the deadline is reached and its events are processed, it is a
    /// [`NextStep::Pass`] or [`NextStep::SetClock`] with a later time.
    ///
    /// # Errors
    /// Returns a [`Failure`] if a line cannot be executed or its condition is not met.
    pub fn advance_within(
        &mut self,
        deadline: Micros,
        cluster: &mut impl DrivenCluster,
    ) -> Result<NextStep, Failure> {
        let next = self.next(cluster.world())?;
        let clamped = match &next {
            NextStep::Pass(until) | NextStep::SetClock(until) if *until > deadline => {
                &NextStep::Pass(deadline)
            }
            next => next,
        };
        self.execute(clamped, cluster)?;
        Ok(next)
    }

    fn execute(&self, next: &NextStep, cluster: &mut impl DrivenCluster) -> Result<(), Failure> {
        match next {
            NextStep::Act(action) => {
                cluster.act(action.clone()).map_err(|why| self.failure(cluster.world(), why))?;
            }
            NextStep::Pass(until) if cluster.world().next_event_at().is_some_and(|at| at <= *until) => {
                cluster.step()
            }
            NextStep::Pass(deadline) | NextStep::SetClock(deadline) => cluster.wait_until(*deadline),
            NextStep::Begin(_) | NextStep::Say(_) | NextStep::Done => {}
        }
        Ok(())
    }

    /// Observes the new events in `world`, and returns the next operation for the caller to perform on it.
    ///
    /// # Errors
    /// Returns a [`Failure`] if a line cannot be executed or its condition is not met.
    pub fn next(&mut self, world: &World) -> Result<NextStep, Failure> {
        self.observe(world);
        let lines = self.lines.clone();
        loop {
            if let Some(action) = self.actions.pop_front() {
                return Ok(NextStep::Act(action));
            }
            let next = match lines.get(self.line) {
                None => {
                    self.judge_answers(world)?;
                    self.check_goals(world)?;
                    return Ok(NextStep::Done);
                }
                Some(line) if line.is_narration() => {
                    match line {
                        Line::Guess { when, .. } => self.answers.add(self.line, when),
                        Line::Prose(_) | Line::Question(_) => self.judge_answers(world)?,
                        _ => {}
                    }
                    self.line += 1;
                    return Ok(NextStep::Say(self.line - 1));
                }
                Some(Line::Step { .. }) if !mem::replace(&mut self.announced, true) => {
                    return Ok(NextStep::Begin(self.line));
                }
                Some(Line::Step { place, step }) => {
                    let next = self.advance_to_position(*place, world).and_then(|next| match next {
                        None => self.poll_step(step, world),
                        waiting => Ok(waiting),
                    });
                    next.map_err(|why| self.failure(world, why))?
                }
                Some(Line::Goal { when, .. }) => {
                    self.stats.mark(world);
                    self.goals.add(self.line, when, world);
                    None
                }
                Some(Line::Button(button)) => {
                    button.check(world).map_err(|error| self.refused(world, error))?;
                    self.buttons.push(button.clone());
                    self.goals.await_action(world);
                    None
                }
                Some(Line::AnyOrder) => {
                    self.goals.is_any_order = true;
                    None
                }
                Some(_) => None,
            };
            match next {
                Some(NextStep::Pass(_)) if world.is_too_large() => {
                    return Err(Failure::new(self.line + 1, Place::of(world), WhyFailed::TooManyBytes));
                }
                Some(next) => return Ok(next),
                None if self.actions.is_empty() => self.finish_line(),
                None => {}
            }
        }
    }

    /// Evaluates the pending answers of the last question.
    fn judge_answers(&mut self, world: &World) -> Result<(), Failure> {
        let judged = self.answers.judge(world, &self.stats);
        judged.map_err(|(line, why)| Failure { line: line + 1, ..self.failure(world, why) })
    }

    /// Fails if any goal has not been reached.
    fn check_goals(&self, world: &World) -> Result<(), Failure> {
        let Some((line, condition)) = self.goals.next().filter(|_| !self.skips_goal_check) else {
            return Ok(());
        };
        let observed = condition.observed(world, &self.stats);
        let failure = self.failure(world, WhyFailed::Unmet { condition: condition.clone(), observed });
        let cause = self.why_goal_is_open(line, world).map(Box::new).or(failure.cause);
        Err(Failure { line: line + 1, cause, ..failure })
    }

    pub(crate) fn without_goal_check(self) -> Runner {
        Runner { skips_goal_check: true, ..self }
    }

    /// Observes the new events in `world`, and updates a goal that is not one of the runner's own.
    pub(crate) fn watch(&mut self, goal: &mut Goal, world: &World) {
        self.observe(world);
        goal.update(world, &mut self.stats, self.goals.is_any_order);
    }

    /// Observes the new events in `world`, and returns the number of goals reached.
    pub(crate) fn goals_reached(&mut self, world: &World) -> usize {
        self.observe(world);
        self.goals.reached()
    }

    pub(crate) fn goals(&self) -> &Goals {
        &self.goals
    }

    /// Returns the reason why waiting will not reach the next goal, if one is known. `forbidden` lists the
    /// action keywords that the challenge does not allow.
    pub(crate) fn blocker(&self, start: &World, world: &World, forbidden: &[&str]) -> Option<Blocker> {
        let (_, next) = self.goals.next()?;
        next.blocker(world, &self.stats, forbidden)
            .or_else(|| self.goals.remaining().find_map(|goal| goal.log_blocker(world, forbidden)))
            .or_else(|| next.held_vote_blocker(start, world))
    }

    /// Lets the pending messages and disk writes finish, outside of the script. Stops before an election timeout.
    pub(crate) fn settle(&mut self, world: &mut World) {
        for _ in 0..MAX_SETTLING_EVENTS {
            let times_out = world
                .servers()
                .filter_map(|server| server.election_timer())
                .any(|timer| Some(timer.fires) == world.next_event_at());
            if times_out || is_settled(world) || world.step().is_none() {
                break;
            }
            self.observe(world);
        }
    }

    /// Replaces the remaining lines as [`continue_with`](Runner::continue_with) does, but keeps the goals.
    pub(crate) fn pursue_goals_with(&mut self, script: &Script) {
        let goals = mem::take(&mut self.goals);
        let buttons = mem::take(&mut self.buttons);
        self.continue_with(script);
        self.goals = goals;
        self.buttons = buttons;
    }

    pub(crate) fn holds(&self, condition: &Condition, world: &World) -> bool {
        condition.holds(world, &self.stats)
    }

    /// Creates the failure to report when the cluster rejected the last requested action.
    #[must_use]
    pub fn refused(&self, world: &World, error: ActionError) -> Failure {
        self.failure(world, WhyFailed::Action(error))
    }

    fn failure(&self, world: &World, mut why: WhyFailed) -> Failure {
        why.note_late_heartbeat(world, &self.stats);
        let cause = self.causes.explain(&why, world).or_else(|| why.frozen_leader(world, &self.stats));
        let cause = cause.map(Box::new);
        Failure { line: self.line + 1, place: Place::of(world), why, cause }
    }

    fn finish_line(&mut self) {
        self.line += 1;
        (self.announced, self.started_at, self.event_occurred) = (false, None, false);
    }

    /// Feeds the events since the last call to the statistics, answers, goals, failure causes and the current
    /// `wait for`.
    pub(crate) fn observe(&mut self, world: &World) {
        let awaited = match (self.started_at, self.lines.get(self.line)) {
            (Some(_), Some(Line::Step { step: Step::Wait(Wait::For { event, .. }), .. })) => Some(*event),
            _ => None,
        };
        for notification in world.since(self.last_seen) {
            self.last_seen = notification.number;
            self.causes.observe(notification, world);
            match &notification.what {
                NotificationKind::Done(action) if self.is_current_action(action) => {
                    self.causes.on_action(self.line + 1, action, world)
                }
                NotificationKind::Sent(message) => self.stats.record_sent(*message),
                NotificationKind::Client { tag, step } => self.stats.record_client_step(tag.client, step),
                _ => {}
            }
            self.answers.observe(&notification.what);
            self.event_occurred |= awaited.is_some_and(|event| event.matches(&notification.what));
        }
        self.goals.update(world, &mut self.stats);
    }

    /// Returns whether `action` is the action of the current line.
    fn is_current_action(&self, action: &Action) -> bool {
        matches!(self.lines.get(self.line), Some(Line::Step { step: Step::Act(own), .. }) if own == action)
    }

    /// Returns the next operation needed to reach `place`, the virtual time and event count that the current
    /// line specifies. Returns `None` if the run is there or the line has no position.
    fn advance_to_position(
        &self,
        place: Option<Place>,
        world: &World,
    ) -> Result<Option<NextStep>, WhyFailed> {
        let Some(Place { at, events: after }) = place.filter(|_| self.started_at.is_none()) else {
            return Ok(None);
        };
        let due = |deadline| world.next_event_at().is_some_and(|next| next <= deadline);
        if world.events() < after && due(at) {
            return Ok(Some(NextStep::Pass(at)));
        }
        let before = Micros(at.0.saturating_sub(1));
        if world.events() != after || world.now() > at || (world.now() < at && due(before)) {
            return Err(WhyFailed::Misplaced(Place { at, events: after }));
        }
        Ok((world.now() < at).then_some(NextStep::SetClock(at)))
    }

    /// Starts or continues `step`. Returns `None` if it has finished or its actions are queued.
    fn poll_step(&mut self, step: &Step, world: &World) -> Result<Option<NextStep>, WhyFailed> {
        let first = self.started_at.is_none();
        let started_at = *self.started_at.get_or_insert(Place::of(world));
        match step {
            Step::Act(action) if first => self.actions.push_back(action.clone()),
            Step::OnMessage(_, name) if first => {
                self.causes.on_message_selected(self.line + 1, name, world);
                self.actions.extend(step.actions(world)?);
            }
            Step::Holds(..) | Step::ByRole(_) | Step::Link(..) if first => {
                self.actions.extend(step.actions(world)?)
            }
            Step::Press(name) if first => {
                let button = self.buttons.iter().find(|button| button.name() == name);
                self.actions.extend(button.ok_or_else(|| WhyFailed::NoButton(name.clone()))?.actions(world)?);
            }
            Step::Act(_)
            | Step::OnMessage(..)
            | Step::Holds(..)
            | Step::ByRole(_)
            | Step::Press(_)
            | Step::Link(..) => {}
            Step::Elect { server, within } => {
                let is_leader =
                    Condition::Servers(ServerSelector::One(*server), Fact::Is(ServerStatus::Leader));
                if first && !is_leader.holds(world, &self.stats) {
                    self.causes.on_elect(*server, world);
                    return Ok(Some(NextStep::Act(Action::Timeout { server: *server })));
                }
                return self.wait_for_condition(step, &is_leader, started_at, *within, world);
            }
            Step::Wait(Wait::Time(duration)) => {
                return Ok(advance_until(started_at.at.plus(*duration), world));
            }
            Step::Wait(Wait::Events(count)) => {
                return self.wait_for_events(started_at.events.saturating_add(*count), world);
            }
            Step::Wait(Wait::Until { condition, within }) => {
                return self.wait_for_condition(step, condition, started_at, *within, world);
            }
            Step::Wait(Wait::For { within, .. }) if !self.event_occurred => {
                let timed_out = || WhyFailed::TooLate { step: step.clone(), observed: Vec::new() };
                return advance_until(started_at.at.plus(*within), world).map(Some).ok_or_else(timed_out);
            }
            Step::Wait(Wait::For { .. }) => {}
            Step::Mark(_) => self.stats.mark(world),
            Step::Expect(condition) if condition.holds(world, &self.stats) => {}
            Step::Expect(condition) => {
                let observed = condition.observed(world, &self.stats);
                return Err(WhyFailed::Unmet { condition: condition.clone(), observed });
            }
        }
        Ok(None)
    }

    fn wait_for_condition(
        &self,
        step: &Step,
        condition: &Condition,
        started_at: Place,
        within: Micros,
        world: &World,
    ) -> Result<Option<NextStep>, WhyFailed> {
        if condition.holds(world, &self.stats) {
            return Ok(None);
        }
        let timed_out =
            || WhyFailed::TooLate { step: step.clone(), observed: condition.observed(world, &self.stats) };
        advance_until(started_at.at.plus(within), world).map(Some).ok_or_else(timed_out)
    }

    fn wait_for_events(&self, until: u64, world: &World) -> Result<Option<NextStep>, WhyFailed> {
        if world.events() >= until {
            return Ok(None);
        }
        world.next_event_at().map(|at| Some(NextStep::Pass(at))).ok_or(WhyFailed::NothingHappens)
    }
}

/// Returns the operation that advances time to `deadline`, or `None` if the deadline is reached and its
/// events are processed.
fn advance_until(deadline: Micros, world: &World) -> Option<NextStep> {
    let more = world.now() < deadline || world.next_event_at().is_some_and(|at| at <= deadline);
    more.then_some(NextStep::Pass(deadline))
}

/// Maximum number of events for [`Runner::settle`]. A cluster with frequent heartbeats is never settled.
const MAX_SETTLING_EVENTS: usize = 500;

/// Returns whether no disk is writing, and all messages in the network are held.
pub(crate) fn is_settled(world: &World) -> bool {
    world.in_flight().all(|flight| flight.held.is_some())
        && world.servers().all(|server| server.disk().pending().len() == 0)
}

impl Event {
    /// Returns whether `kind` is the awaited event.
    fn matches(self, kind: &NotificationKind) -> bool {
        match (self, kind) {
            (Event::Sent(pattern), NotificationKind::Sent(message))
            | (Event::Delivered(pattern), NotificationKind::Delivered(message))
            | (Event::Lost(pattern), NotificationKind::Lost { trip: message, .. }) => pattern.fits(message),
            (Event::Timeout(wanted), NotificationKind::Fired { server, .. })
            | (Event::Durable(wanted), NotificationKind::Durable { server, .. })
            | (Event::Applied(wanted), NotificationKind::Applied { server, .. }) => wanted == *server,
            _ => false,
        }
    }
}
