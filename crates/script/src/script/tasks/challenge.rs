//! Challenges (scripts with goals) and the evaluation of a user's run against them.

use super::figure::Concept;
use super::goal_blockers::Blocker;
use super::quiz::MAX_EVENTS;
use crate::script::execution::failure::{Failure, WhyFailed};
use crate::script::execution::runner::{Runner, is_settled, run};
use crate::script::syntax::action::print_action;
use crate::script::syntax::button::Button;
use crate::script::syntax::condition::Condition;
use crate::script::syntax::lines::{Line, Script};
use raftglass_sim::{Action, Place, Record, ReplayEnd, ReplayError, World};
use std::mem::discriminant;

/// Limits for trying a reference solution from the middle of an attempt: its lines, and the steps of one try.
const MAX_TRIED_LINES: usize = 20;
const MAX_TRIED_STEPS: usize = 1_000;

/// A script with goals that a user has to reach. The lines before the first goal set up the starting state;
/// the lines after it are a reference solution.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Challenge {
    /// Task description: the notes (`>` narration lines) before the first goal, joined by spaces.
    pub task: String,
    /// The goals, in the order in which they must be reached unless [`Challenge::is_any_order`] holds.
    pub goals: Vec<Goal>,
    /// Forbidden actions, identified by the first word of their script line.
    pub forbidden: Vec<&'static str>,
    /// Hints, from least to most revealing.
    pub hints: Vec<String>,
    /// The complete script. Running it plays the reference solution.
    pub script: Script,
    /// The buttons, if the challenge is a playable figure.
    pub buttons: Vec<Button>,
    /// The concepts that the picture leaves out.
    pub hidden: Vec<Concept>,
}

/// A condition that a run must reach to solve a challenge, with its description.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Goal {
    /// Description shown to the user.
    pub text: String,
    line: Line,
}

impl Challenge {
    /// Extracts the challenge from a script. Returns `None` if the script has no goal.
    #[must_use]
    pub fn of(script: &Script) -> Option<Challenge> {
        Challenge::with_optional_goals(script).filter(|challenge| !challenge.goals.is_empty())
    }

    /// Like [`Challenge::of`], but also accepts a playable figure without goals, which is never solved.
    #[must_use]
    pub fn with_optional_goals(script: &Script) -> Option<Challenge> {
        let hidden = Concept::hidden_in(&script.lines);
        let mut challenge = Challenge { script: script.clone(), hidden, ..Challenge::default() };
        let mut task = Vec::new();
        for line in &script.lines {
            match line {
                Line::Prose(text) if challenge.goals.is_empty() => task.push(text.as_str()),
                Line::Goal { text, .. } => {
                    challenge.goals.push(Goal { text: text.clone(), line: line.clone() });
                }
                Line::Forbid(words) => challenge.forbidden.extend(words),
                Line::Button(button) => challenge.buttons.push(button.clone()),
                Line::Hint(text) => challenge.hints.push(text.clone()),
                _ => {}
            }
        }
        challenge.task = task.join(" ");
        script.lines.iter().any(Line::starts_attempt).then_some(challenge)
    }

    /// Returns whether the script has buttons.
    #[must_use]
    pub fn is_playable(&self) -> bool {
        !self.buttons.is_empty()
    }

    /// Returns whether the goals can be reached in any order.
    #[must_use]
    pub fn is_any_order(&self) -> bool {
        self.script.lines.contains(&Line::AnyOrder)
    }

    /// Returns the script that sets up the starting state: the lines before the first goal or button, without notes
    /// (`>` narration lines).
    #[must_use]
    pub fn start(&self) -> Script {
        let before = self.script.lines.iter().take_while(|line| !line.starts_attempt());
        Script {
            lines: before
                .filter(|line| !matches!(line, Line::Prose(_) | Line::Hide(_) | Line::AnyOrder))
                .cloned()
                .collect(),
        }
    }

    /// Returns whether the starting state and the reference solution need more than `max_events` events.
    #[doc(hidden)]
    #[must_use]
    pub fn exceeds(&self, max_events: u64) -> bool {
        let Ok(mut world) = self.script.world() else { return false };
        let mut runner = Runner::new(&self.script);
        while world.events() <= max_events && runner.advance(&mut world) == Ok(true) {}
        world.events() > max_events
    }

    /// Creates a new attempt at the challenge's starting state.
    ///
    /// # Errors
    /// Returns a [`Failure`] if the lines before the first goal fail, or need more than 5,000,000 events.
    pub fn attempt(&self) -> Result<Attempt, Failure> {
        self.attempt_within(MAX_EVENTS)
    }

    pub(crate) fn attempt_within(&self, max_events: u64) -> Result<Attempt, Failure> {
        let start = self.start();
        let (mut world, mut runner) = (start.world()?, Runner::new(&start));
        while runner.advance(&mut world)? {
            if world.events() > max_events {
                return Err(Failure::new(
                    runner.line() + 1,
                    Place::of(&world),
                    WhyFailed::TooManyEvents(max_events),
                ));
            }
        }
        let buttons = self.buttons.iter().cloned().map(Line::Button);
        let goals = self.goals.iter().map(|goal| goal.line.clone());
        let order = self.is_any_order().then_some(Line::AnyOrder);
        runner.continue_with(&Script { lines: buttons.chain(order).chain(goals).collect() });
        // Registers the goals. The failure that reports them as unreached is expected.
        runner.next(&world).ok();
        let start_state = Checkpoint { world, runner };
        Ok(Attempt {
            current: start_state.clone(),
            start_state,
            forbidden: self.forbidden.clone(),
            goal_count: self.goals.len(),
            judgement: Judgement::default(),
            blocker: None,
        })
    }

    /// Evaluates the first `events` events of a recorded run against this challenge.
    ///
    /// If the challenge's own starting script fails, the result has
    /// [`begins_otherwise`](Judgement::begins_otherwise) set.
    ///
    /// # Errors
    /// Returns a [`ReplayError`] if the record cannot be replayed.
    pub fn judge(&self, record: &Record, events: u64) -> Result<Judgement, ReplayError> {
        let Ok(mut attempt) = self.attempt() else {
            return Ok(Judgement { begins_otherwise: true, ..Judgement::default() });
        };
        while !attempt.follow(record, events, u64::MAX)? {}
        Ok(attempt.judgement)
    }

    /// Returns the number of actions in the reference solution.
    ///
    /// # Errors
    /// Returns a [`Failure`] if the solution fails or does not reach the goals.
    pub fn solution_length(&self) -> Result<usize, Failure> {
        let world = run(&self.script)?;
        let judgement = self.judge(world.record(), world.events());
        Ok(judgement.map_or(0, |judgement| judgement.actions))
    }
}

/// The result of evaluating a run against a challenge.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Judgement {
    /// Number of goals reached.
    pub reached: usize,
    /// Number of actions since the starting state, up to the last goal if the challenge is solved.
    pub actions: usize,
    /// Position in the run (virtual time and event count) at which the last goal was reached, or `None` if
    /// the challenge is unsolved.
    pub solved: Option<Place>,
    /// The first forbidden action in the run, if any. Evaluation stops there.
    pub forbidden: Option<Action>,
    /// Whether the run diverges before the challenge's starting state, or has not reached that state yet.
    pub begins_otherwise: bool,
}

/// Incremental evaluation of a run against a challenge. Starts over if the run is rewound or switches to
/// another branch.
#[derive(Clone, Debug)]
pub struct Attempt {
    start_state: Checkpoint,
    current: Checkpoint,
    forbidden: Vec<&'static str>,
    /// Total number of goals.
    goal_count: usize,
    judgement: Judgement,
    blocker: Option<(Blocker, ReplayEnd)>,
}

#[derive(Clone, Debug)]
struct Checkpoint {
    world: World,
    runner: Runner,
}

impl Attempt {
    /// Returns the result for the part of the run that has been evaluated so far.
    #[must_use]
    pub fn judgement(&self) -> &Judgement {
        &self.judgement
    }

    /// Returns for each goal whether the evaluated part of the run has reached it.
    #[must_use]
    pub fn ticks(&self) -> Vec<bool> {
        self.current.runner.goals().ticks()
    }

    /// Returns the reason why waiting will not reach the next goal, if any, and the last position in the run
    /// before that reason appeared.
    #[must_use]
    pub fn blocker(&self) -> Option<&(Blocker, ReplayEnd)> {
        // A released vote may still reach the goal.
        let is_open = |blocker: &Blocker| {
            matches!(blocker, Blocker::HeldVoteGone { .. }) && !is_settled(&self.current.world)
        };
        self.blocker.as_ref().filter(|(blocker, _)| !is_open(blocker))
    }

    /// Returns whether the challenge's reference solution, or the rest of it from some line on, reaches the goals
    /// once the pending messages have arrived.
    #[doc(hidden)]
    #[must_use]
    pub fn fits_solution(&self, challenge: &Challenge) -> bool {
        let solution = challenge.script.lines.iter().skip_while(|line| !matches!(line, Line::Goal { .. }));
        let steps: Vec<Line> = solution.filter(|line| matches!(line, Line::Step { .. })).cloned().collect();
        let mut settled = self.current.clone();
        settled.runner.settle(&mut settled.world);
        (0..steps.len().min(MAX_TRIED_LINES)).any(|first| {
            let Checkpoint { mut world, mut runner } = settled.clone();
            runner.pursue_goals_with(&Script { lines: steps[first..].to_vec() });
            let _ = (0..MAX_TRIED_STEPS).find(|_| runner.advance(&mut world) != Ok(true));
            runner.goals_reached(&world) == self.goal_count
        })
    }

    pub(crate) fn holds_at_start(&self, condition: &Condition) -> bool {
        self.start_state.runner.holds(condition, &self.start_state.world)
    }

    /// Returns whether any action or event has occurred since the starting state.
    #[must_use]
    pub fn has_begun(&self) -> bool {
        let steps =
            |checkpoint: &Checkpoint| (checkpoint.world.events(), checkpoint.world.record().actions().len());
        steps(&self.current) != steps(&self.start_state)
    }

    /// Continues evaluating `record` up to its first `events` events, replaying at most `max_events` events
    /// and actions in this call. Returns `true` if the evaluation is complete.
    ///
    /// # Errors
    /// Returns a [`ReplayError`] if the record cannot be replayed.
    pub fn follow(&mut self, record: &Record, events: u64, max_events: u64) -> Result<bool, ReplayError> {
        if !self.current.is_prefix_of(record, events) {
            (self.current, self.judgement, self.blocker) =
                (self.start_state.clone(), Judgement::default(), None);
        }
        self.judgement.begins_otherwise = !self.current.is_prefix_of(record, events);
        self.judgement.forbidden = None;
        if self.judgement.begins_otherwise {
            return Ok(true);
        }
        for _ in 0..max_events {
            if self.judgement.solved.is_some() {
                return Ok(true);
            }
            let (here, done) = (self.current.world.events(), self.current.world.record().actions().len());
            let next = record.actions().get(done);
            let until = match next {
                Some(next) if next.after == here => {
                    if self.forbidden.iter().any(|word| has_verb(&next.action, word)) {
                        self.judgement.forbidden = Some(next.action.clone());
                        return Ok(true);
                    }
                    ReplayEnd::Steps { events: here, actions: done + 1 }
                }
                _ if here >= events => return Ok(true),
                _ => ReplayEnd::Steps { events: here + 1, actions: done },
            };
            record.advance_world(&mut self.current.world, until, u64::MAX)?;
            let world = &self.current.world;
            if (world.events(), world.record().actions().len()) == (here, done) {
                // No more events are scheduled.
                return Ok(true);
            }
            self.update(ReplayEnd::Steps { events: here, actions: done });
        }
        Ok(false)
    }

    /// Updates the goal progress and the reason why the next goal is blocked, after one replay step.
    /// `previous` is the position before that step.
    fn update(&mut self, previous: ReplayEnd) {
        let world = &self.current.world;
        let before = self.start_state.world.record().actions().len();
        self.judgement.reached = self.current.runner.goals_reached(world);
        self.judgement.actions = world.record().actions().len() - before;
        let is_solved = self.goal_count > 0 && self.judgement.reached == self.goal_count;
        self.judgement.solved = is_solved.then(|| Place::of(world));
        let is_about_logs =
            |blocker: &Blocker| matches!(blocker, Blocker::EntryStays(_) | Blocker::EntryDisplaced(_));
        // Such a proof holds for good, although it cannot be repeated at every moment.
        if self.judgement.solved.is_none()
            && self.blocker.as_ref().is_some_and(|(known, _)| is_about_logs(known))
        {
            return;
        }
        let blocker = self.current.runner.blocker(&self.start_state.world, world, &self.forbidden);
        // The event before the proof is too late: the entry is already on its way.
        let actions = world.record().actions();
        let before_action = actions
            .last()
            .filter(|_| actions.len() > before)
            .map(|last| ReplayEnd::Steps { events: last.after, actions: actions.len() - 1 });
        self.blocker = blocker.map(|blocker| match &self.blocker {
            Some((known, since)) if discriminant(known) == discriminant(&blocker) => (blocker, *since),
            _ if is_about_logs(&blocker) => (blocker, before_action.unwrap_or(previous)),
            _ => (blocker, previous),
        });
    }
}

impl Checkpoint {
    /// Returns whether the first `events` events of `record` pass through this state.
    fn is_prefix_of(&self, record: &Record, events: u64) -> bool {
        let own = self.world.record();
        let done = own.actions().len();
        let same = own.actions().first_difference(record.actions()).is_none_or(|first| first >= done);
        let here = Place::of(&self.world);
        let next_is_later =
            record.actions().get(done).is_none_or(|next| next.after >= here.events && next.at >= here.at);
        own.setup() == record.setup() && same && here.events <= events && next_is_later
    }
}

/// Returns whether the script line of `action` starts with `verb`. A challenge that forbids `ask` or `read`
/// also forbids `ask-read`, and `ask` includes `ask-any`.
fn has_verb(action: &Action, verb: &str) -> bool {
    matches!((action, verb), (Action::AskRead { .. }, "ask" | "read") | (Action::AskAny { .. }, "ask"))
        || print_action(action).split(' ').next() == Some(verb)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn start_beyond_the_event_limit_is_an_error() {
        let attempt = |wait| {
            let script = Script::parse(&format!(
                "raftglass servers=3\nwait {wait}\ngoal \"Elect S1\" when S1 leader\nelect S1"
            ));
            Challenge::of(&script.unwrap())
                .unwrap()
                .attempt_within(1000)
                .map(drop)
                .map_err(|failure| failure.why)
        };
        assert_eq!(attempt("1s"), Ok(()));
        assert_eq!(attempt("1000s"), Err(WhyFailed::TooManyEvents(1000)));
    }
}
