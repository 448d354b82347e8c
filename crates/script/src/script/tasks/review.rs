//! Checks a lesson for its author: finds each question's key, and the keys that are probably not meant.

use super::answers::JudgedAnswer;
use super::goal_mistakes::LineWarning;
use crate::script::execution::failure::{Failure, WhyFailed};
use crate::script::execution::runner::{NextStep, Runner, is_settled};
use crate::script::syntax::lines::{Line, Script};
use crate::script::syntax::step::{Step, Wait};
use raftglass_sim::{Micros, Place, World};

/// The result of running a lesson for its author.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Review {
    /// The keys of the questions that have answers, in source order, as far as the script has run.
    pub keys: Vec<Key>,
    /// The line that stopped the script, if any.
    pub failure: Option<Failure>,
    /// The warnings about other lines than questions, with their zero-based indexes.
    pub warnings: Vec<(usize, LineWarning)>,
}

/// The answer key of a question. All lines are zero-based indexes.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Key {
    /// The question's line.
    pub line: usize,
    /// All answers, in source order.
    pub answers: Vec<KeyedAnswer>,
    /// The line at which the conditions were evaluated, or `None` at the end of the script.
    pub evaluated_at: Option<usize>,
    /// The reason why the author probably means another key, if there is one.
    pub doubt: Option<Doubt>,
}

/// An answer with its part of the key.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct KeyedAnswer {
    /// The text of the answer.
    pub text: String,
    /// Whether the answer is correct.
    pub right: bool,
    /// The text of its `because` line.
    pub reason: Option<String>,
    /// The evaluation of its condition; `None` for an answer with `+` or `-`.
    pub judged: Option<JudgedAnswer>,
}

/// A sign that a key is not the one that the author means.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Doubt {
    /// The cluster does not change between the question and the evaluation of its answers.
    NothingHappens,
    /// A correct answer has the feedback for a wrong one.
    CorrectAnswerHasReason,
    /// The run makes an answer correct although another one is correct, too.
    SeveralCorrect,
    /// All answers are marked as wrong.
    NoneCorrect,
    /// The key changes once the pending messages and disk writes have finished.
    Unfinished,
}

/// The position in a run, and the number of actions up to there.
type Moment = (Place, usize);

fn moment(world: &World) -> Moment {
    (Place::of(world), world.record().actions().len())
}

impl Script {
    /// Runs the script for at most `max_events` events, and returns the keys of its questions.
    #[doc(hidden)]
    #[must_use]
    pub fn review(&self, max_events: u64) -> Review {
        let mut keys = Vec::new();
        let failure = self.collect_keys(max_events, &mut keys).err();
        Review { keys, failure, warnings: self.line_warnings(max_events) }
    }

    fn collect_keys(&self, max_events: u64, keys: &mut Vec<Key>) -> Result<(), Failure> {
        let (mut world, mut runner) = (self.world()?, Runner::new(self));
        let mut open: Option<(usize, Moment)> = None;
        while world.events() <= max_events {
            let next = runner.advance_within(Micros(u64::MAX), &mut world)?;
            let evaluated_at = match next {
                NextStep::Say(line) if matches!(self.lines[line], Line::Prose(_) | Line::Question(_)) => {
                    Some(line)
                }
                NextStep::Done => None,
                _ => continue,
            };
            if let Some((line, asked_at)) = open.take() {
                let answers = self.keyed_answers(line, runner.judged());
                let steps = &self.lines[line..evaluated_at.unwrap_or(self.lines.len())];
                let is_unfinished =
                    || !chooses_moment(steps) && changes_when_settled(&answers, &runner, &world);
                let doubt = doubt(&answers, asked_at != moment(&world))
                    .or_else(|| is_unfinished().then_some(Doubt::Unfinished));
                keys.extend((!answers.is_empty()).then_some(Key { line, answers, evaluated_at, doubt }));
            }
            let Some(line) = evaluated_at else { return Ok(()) };
            open = matches!(self.lines[line], Line::Question(_)).then(|| (line, moment(&world)));
        }
        Err(Failure::new(runner.line() + 1, Place::of(&world), WhyFailed::TooManyEvents(max_events)))
    }

    fn keyed_answers(&self, question: usize, judged: &[JudgedAnswer]) -> Vec<KeyedAnswer> {
        let mut answers: Vec<KeyedAnswer> = Vec::new();
        for (index, line) in self.lines.iter().enumerate().skip(question + 1) {
            let (text, right, judged) = match line {
                Line::Answer { right, text } => (text, *right, None),
                Line::Guess { text, .. } => {
                    let found = judged.binary_search_by_key(&index, |answer| answer.line);
                    let judged = found.ok().map(|found| judged[found].clone());
                    (text, judged.as_ref().is_some_and(|judged| judged.right), judged)
                }
                Line::Reason(text) => {
                    answers.last_mut().into_iter().for_each(|answer| answer.reason = Some(text.clone()));
                    continue;
                }
                _ => break,
            };
            answers.push(KeyedAnswer { text: text.clone(), right, reason: None, judged });
        }
        answers
    }
}

/// Returns whether the last action in `lines` is followed by a wait for an event or a state, with which an author
/// stops halfway on purpose.
fn chooses_moment(lines: &[Line]) -> bool {
    let last = lines.iter().rev().find_map(|line| match line {
        Line::Step { step: Step::Wait(Wait::Time(_)) | Step::Mark(_) | Step::Expect(_), .. } => None,
        Line::Step { step, .. } => Some(step),
        _ => None,
    });
    matches!(last, Some(Step::Wait(_)))
}

fn changes_when_settled(answers: &[KeyedAnswer], runner: &Runner, world: &World) -> bool {
    let mut judged = answers.iter().filter_map(|answer| answer.judged.as_ref()).peekable();
    if judged.peek().is_none() || is_settled(world) {
        return false;
    }
    let (mut runner, mut world) = (runner.clone(), world.clone());
    runner.settle(&mut world);
    judged.any(|answer| answer.right != runner.holds(&answer.when, &world))
}

/// Returns the most specific doubt about a key. Several `+` marks are deliberate, and raise none.
fn doubt(answers: &[KeyedAnswer], has_changed: bool) -> Option<Doubt> {
    let is_evaluated = answers.iter().any(|answer| answer.judged.is_some());
    let correct = || answers.iter().filter(|answer| answer.right);
    match correct().count() {
        0 => Some(Doubt::NoneCorrect),
        _ if is_evaluated && !has_changed => Some(Doubt::NothingHappens),
        2.. if is_evaluated => Some(Doubt::SeveralCorrect),
        _ => correct().any(|answer| answer.reason.is_some()).then_some(Doubt::CorrectAnswerHasReason),
    }
}
