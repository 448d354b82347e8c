//! Finds an author's mistakes with goals: why the solution misses one, and which ones probably mean something else.

use super::challenge::Challenge;
use super::goals::Goal;
use super::show_mistakes;
use crate::script::execution::failure::Cause;
use crate::script::execution::runner::Runner;
use crate::script::syntax::condition::Condition;
use crate::script::syntax::lines::{Line, Script};
use crate::script::syntax::step::{Step, Wait};
use raftglass_sim::{Action, Micros, World};

/// Limits for letting the cluster run on after the solution's end.
const MAX_EXTRA_TIME: Micros = Micros::from_millis(5_000);
const MAX_EXTRA_EVENTS: usize = 10_000;

/// A sign that a line does not do what its author means.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LineWarning {
    /// A goal holds before the reader has done anything.
    HoldsFromStart,
    /// A condition on writes ignores the script's `ask` actions.
    IgnoresAsk,
    /// A step of the log view shows both messages and `electable`, but its margin has room for only one.
    SharesMargin,
    /// A step of the log view shows `values` or `client`, which only the ring draws.
    NeedsRing,
    /// `show diagram` has no effect, because the script has more than [`Script::MAX_DIAGRAM_STEPS`] steps.
    LongDiagram,
}

impl Runner {
    /// Returns the reason why the finished script has not reached the goal on `line`, if one is found.
    pub(crate) fn why_goal_is_open(&self, line: usize, world: &World) -> Option<Cause> {
        let lines = self.lines();
        let Line::Goal { when, .. } = lines.get(line)? else { return None };
        if !lines.iter().skip_while(|line| !line.starts_attempt()).any(Line::changes_cluster) {
            return Some(Cause::NoSolution);
        }
        if self.is_reached_by_waiting(line, world) {
            return Some(Cause::SolutionEndsEarly);
        }
        Script { lines: lines.to_vec() }.reached_too_early(line, when, world)
    }

    fn is_reached_by_waiting(&self, line: usize, world: &World) -> bool {
        let mut runner = self.clone();
        let mut world = world.clone();
        let end = world.now().plus(MAX_EXTRA_TIME);
        for _ in 0..MAX_EXTRA_EVENTS {
            if world.step().is_none_or(|now| now > end) {
                break;
            }
            runner.observe(&world);
            if runner.goals().next().is_none_or(|(open, _)| open != line) {
                return true;
            }
        }
        false
    }
}

impl Script {
    /// Runs the script again up to `end`, and watches one goal as if it counted from its line on.
    fn reached_too_early(&self, line: usize, when: &Condition, end: &World) -> Option<Cause> {
        let mut world = self.world().ok()?;
        let mut runner = Runner::new(self).without_goal_check();
        let mut goal = None;
        let mut is_running = true;
        while is_running && world.events() <= end.events() {
            is_running = runner.advance(&mut world).ok()?;
            if runner.line() <= line {
                continue;
            }
            let goal = goal.get_or_insert_with(|| Goal::new(line, when, &world));
            runner.watch(goal, &world);
            if goal.is_reached() {
                if runner.goals().awaits_action(&world) {
                    return Some(Cause::GoalBeforeFirstPress);
                }
                let has_earlier_goal =
                    self.lines[..line].iter().any(|line| matches!(line, Line::Goal { .. }));
                return (has_earlier_goal && !runner.goals().is_any_order)
                    .then_some(Cause::GoalBeforePrevious);
            }
        }
        None
    }

    /// Returns the warnings with their zero-based lines. It runs the set-up for at most `max_events` events.
    #[doc(hidden)]
    #[must_use]
    pub fn line_warnings(&self, max_events: u64) -> Vec<(usize, LineWarning)> {
        let mut warnings = Vec::new();
        if let Some(challenge) = Challenge::of(self)
            && let Ok(attempt) = challenge.attempt_within(max_events)
        {
            let is_any_order = challenge.is_any_order();
            for (index, line) in self.lines.iter().enumerate() {
                let Line::Goal { when, .. } = line else { continue };
                if when.stages().iter().all(|stage| attempt.holds_at_start(stage)) {
                    warnings.push((index, LineWarning::HoldsFromStart));
                }
                // A later goal may well ask for the starting state again.
                if !is_any_order {
                    break;
                }
            }
        }
        if self.lines.iter().any(has_ask)
            && let Some(index) = self.lines.iter().position(tests_write)
        {
            warnings.push((index, LineWarning::IgnoresAsk));
        }
        warnings.extend(show_mistakes::warnings(&self.lines));
        if let Some(index) = self.lines.iter().position(Line::shows_diagram)
            && let Ok(mut world) = self.world()
        {
            let mut runner = Runner::new(self);
            if (0..Script::MAX_DIAGRAM_STEPS).all(|_| runner.advance(&mut world) == Ok(true)) {
                warnings.push((index, LineWarning::LongDiagram));
            }
        }
        warnings
    }
}

fn has_ask(line: &Line) -> bool {
    let is_ask = |step: &Step| matches!(step, Step::Act(Action::Ask { .. } | Action::AskAny { .. }));
    match line {
        Line::Step { step, .. } => is_ask(step),
        Line::Button(button) => button.steps().any(is_ask),
        _ => false,
    }
}

fn tests_write(line: &Line) -> bool {
    let condition = match line {
        Line::Goal { when, .. } | Line::Guess { when, .. } => when,
        Line::Step { step: Step::Expect(condition) | Step::Wait(Wait::Until { condition, .. }), .. } => {
            condition
        }
        _ => return false,
    };
    condition.stages().iter().flat_map(Condition::parts).any(|part| matches!(part, Condition::Write(..)))
}
