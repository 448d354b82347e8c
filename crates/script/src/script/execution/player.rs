//! Interactive playback of a script, with pauses for notes, questions and invariant violations.

use super::driven_cluster::DrivenCluster;
use super::failure::Failure;
use super::runner::{NextStep, Runner};
use crate::script::syntax::lines::{Line, Script};
use crate::script::syntax::step::Step;
use crate::script::tasks::answers::JudgedAnswer;
use raftglass_sim::{Micros, World};
use std::ops::Range;
use std::sync::Arc;

/// Maximum number of steps that [`ScriptPlayer::predict`] plays ahead.
const MAX_PREDICTION_STEPS: usize = 100_000;

/// Plays a script on a [`DrivenCluster`] (a simulated cluster or its owner) at a pace that the caller controls.
///
/// [`ScriptPlayer::watch`] advances in virtual time and stops at each step, note (`>` narration line) and
/// question. [`ScriptPlayer::run`] skips notes and questions, and pauses only for a violated invariant.
#[derive(Clone, Debug)]
pub struct ScriptPlayer {
    runner: Runner,
    state: PlayerState,
    /// Zero-based index of the current or most recent line.
    line: usize,
    /// Number of leading lines already scanned to count the `expect` lines that have passed.
    counted_lines: usize,
    passed_expectations: usize,
    expectations: usize,
}

/// The playback state of a [`ScriptPlayer`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PlayerState {
    /// The script is running.
    Running,
    /// Paused to show the notes (`>` narration lines) in this range of line indices, until
    /// [`ScriptPlayer::resume`] is called.
    AtNote(Range<usize>),
    /// Paused at a question, until [`ScriptPlayer::resume`] is called.
    AtQuestion {
        /// Zero-based index of the question's line.
        question: usize,
        /// Line indices of the answers and their reasons.
        answers: Range<usize>,
    },
    /// Paused because an invariant was violated, until [`ScriptPlayer::resume`] is called.
    AtViolation,
    /// A line failed, which ended the script.
    Failed(Failure),
    /// The script finished successfully.
    Done,
    /// Paused at the `!` line with this index, before the step that it hands to the reader. The player performs
    /// the step after [`ScriptPlayer::resume`] is called.
    AtPrompt(usize),
}

impl ScriptPlayer {
    /// Creates a player at the start of `script`.
    #[must_use]
    pub fn new(script: &Script) -> ScriptPlayer {
        let runner = Runner::new(script);
        let expectations = script.lines.iter().filter(|line| is_expectation(line)).count();
        ScriptPlayer {
            runner,
            state: PlayerState::Running,
            line: 0,
            counted_lines: 0,
            passed_expectations: 0,
            expectations,
        }
    }

    /// Returns the script's lines.
    #[must_use]
    pub fn lines(&self) -> &Arc<[Line]> {
        self.runner.lines()
    }

    /// Returns the playback state.
    #[must_use]
    pub fn state(&self) -> &PlayerState {
        &self.state
    }

    /// Returns the zero-based index of the current or most recent line.
    #[must_use]
    pub fn line(&self) -> usize {
        self.line
    }

    /// Returns the number of `expect` lines that have passed, and their total number.
    #[must_use]
    pub fn expectations(&self) -> (usize, usize) {
        (self.passed_expectations, self.expectations)
    }

    /// Returns the number of goals that the script has reached.
    #[must_use]
    pub fn goals_reached(&self) -> usize {
        self.runner.goals().reached()
    }

    /// Returns for each goal of the lines so far whether the script has reached it.
    #[must_use]
    pub fn ticks(&self) -> Vec<bool> {
        self.runner.goals().ticks()
    }

    /// Returns the results for the answers of the most recently evaluated question.
    #[must_use]
    pub fn judged(&self) -> &[JudgedAnswer] {
        self.runner.judged()
    }

    /// Returns whether the `answer … when …` line with the zero-based index `answer` will be judged correct if
    /// the script continues undisturbed from `world`. Plays ahead on copies of the player and the cluster.
    ///
    /// Returns `None` if the script fails first, or does not judge the answer within 100,000 steps.
    #[doc(hidden)]
    #[must_use]
    pub fn predict(&self, answer: usize, world: &World) -> Option<bool> {
        let (mut runner, mut world) = (self.runner.clone(), world.clone());
        for _ in 0..MAX_PREDICTION_STEPS {
            let is_running = runner.advance(&mut world) == Ok(true);
            let judged = runner.judged().iter().find(|judged| judged.line == answer);
            if judged.is_some() || !is_running {
                return judged.map(|judged| judged.right);
            }
        }
        None
    }

    /// Returns whether the script has finished or failed.
    #[must_use]
    pub fn is_over(&self) -> bool {
        matches!(self.state, PlayerState::Failed(_) | PlayerState::Done)
    }

    /// Resumes playback after a pause for narration, a question or a violated invariant. Has no effect if the
    /// script has ended.
    pub fn resume(&mut self) {
        if !self.is_over() {
            self.state = PlayerState::Running;
        }
    }

    /// Plays the script on the cluster `cluster` up to the virtual time `deadline`, or until the player pauses
    /// or the script ends.
    ///
    /// Also stops just before executing each step that has no fixed position. Returns `true` only in that
    /// case.
    pub fn watch(&mut self, deadline: Micros, cluster: &mut impl DrivenCluster) -> bool {
        while let Some(next) = self.advance(deadline, cluster) {
            match next {
                NextStep::Begin(line) if !self.has_position(line) => return true,
                NextStep::Say(line) => self.pause_for_narration(line, cluster),
                NextStep::Pass(until) | NextStep::SetClock(until)
                    if until > deadline && has_reached(deadline, cluster) =>
                {
                    return false;
                }
                _ => {}
            }
        }
        false
    }

    /// Advances by at most `steps` steps, each an event, an action or a line, without pausing for narration
    /// or questions. Returns `false` if the player has paused or the script has ended.
    pub fn run(&mut self, steps: u64, cluster: &mut impl DrivenCluster) -> bool {
        (0..steps).all(|_| self.advance(Micros(u64::MAX), cluster).is_some())
    }

    /// Advances by one event, action or line, pausing at narration or a question. Returns `false` if the
    /// player could not advance or the script has ended.
    pub fn step(&mut self, cluster: &mut impl DrivenCluster) -> bool {
        let next = self.advance(Micros(u64::MAX), cluster);
        if let Some(NextStep::Say(line)) = next {
            self.pause_for_narration(line, cluster);
        }
        next.is_some()
    }

    /// Executes the next step without passing `deadline`. Returns `None` if the player is paused or the
    /// script has ended.
    fn advance(&mut self, deadline: Micros, cluster: &mut impl DrivenCluster) -> Option<NextStep> {
        if self.state == PlayerState::Running && cluster.must_pause() {
            self.state = PlayerState::AtViolation;
        }
        if self.state != PlayerState::Running {
            return None;
        }
        let next = self.runner.advance_within(deadline, cluster);
        self.count_expectations();
        match &next {
            Ok(NextStep::Begin(line) | NextStep::Say(line)) => self.line = *line,
            Ok(NextStep::Done) => self.state = PlayerState::Done,
            Err(failure) => {
                self.line = failure.line.saturating_sub(1);
                self.state = PlayerState::Failed(failure.clone());
            }
            Ok(_) => {}
        }
        next.ok().filter(|next| *next != NextStep::Done)
    }

    /// Consumes the paragraph of narration, or the question and its answers, that starts at the zero-based
    /// line `first`, and pauses to show it.
    fn pause_for_narration(&mut self, first: usize, cluster: &mut impl DrivenCluster) {
        if let Some(Line::Prompt(_)) = self.lines().get(first) {
            self.state = PlayerState::AtPrompt(first);
            return;
        }
        let is_question = matches!(self.lines().get(first), Some(Line::Question(_)));
        let belongs = |line: &Line| match line {
            Line::Prose(_) => !is_question,
            Line::Answer { .. } | Line::Guess { .. } | Line::Reason(_) => is_question,
            _ => false,
        };
        while self.lines().get(self.runner.line()).is_some_and(belongs) {
            // Notes and answers cannot fail.
            if self.runner.next(cluster.world()).is_err() {
                break;
            }
        }
        let end = self.runner.line();
        self.state = if is_question {
            PlayerState::AtQuestion { question: first, answers: first + 1..end }
        } else {
            PlayerState::AtNote(first..end)
        };
    }

    fn count_expectations(&mut self) {
        let done = self.runner.line();
        let passed = self.lines().get(self.counted_lines..done).unwrap_or_default();
        self.passed_expectations += passed.iter().filter(|line| is_expectation(line)).count();
        self.counted_lines = done;
    }

    fn has_position(&self, line: usize) -> bool {
        matches!(self.lines().get(line), Some(Line::Step { place: Some(_), .. }))
    }
}

fn is_expectation(line: &Line) -> bool {
    matches!(line, Line::Step { step: Step::Expect(_), .. })
}

/// Returns whether the clock has reached `deadline` and no event is due at or before it.
fn has_reached(deadline: Micros, cluster: &impl DrivenCluster) -> bool {
    let world = cluster.world();
    world.now() >= deadline && world.next_event_at().is_none_or(|at| at > deadline)
}
