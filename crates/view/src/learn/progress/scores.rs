//! A learner's best score in each lesson, and in each chapter's exam questions.

use crate::learn::course::Step;
use raftglass_text::learn::lessons::Lesson;
use std::fmt;

/// The result of answering a step's questions.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct StepScore {
    /// Number of right answers.
    pub right: usize,
    /// Number of questions.
    pub of: usize,
}

impl StepScore {
    /// Returns whether more than half of the answers are wrong.
    #[must_use]
    pub fn is_mostly_wrong(self) -> bool {
        self.right * 2 < self.of
    }
}

/// The best score of each step. Keeping the best, not the latest, makes merging independent of its order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Scores(Vec<(Step, StepScore)>);

impl Scores {
    /// Records the score in a stored word without its `score-`. An invalid word is skipped.
    pub fn read(&mut self, word: &str) {
        let mut parts = word.rsplitn(3, '-');
        let mut number = || parts.next()?.parse::<u8>().ok().map(usize::from);
        if let (Some(of), Some(right), Some(name)) = (number(), number(), parts.next())
            && let Some(step) = Lesson::named(name).map(Step::Lesson).or_else(|| Step::named(name))
        {
            self.keep_best(step, StepScore { right, of });
        }
    }

    pub fn keep_best(&mut self, step: Step, score: StepScore) {
        if score.of == 0 || score.right > score.of {
            return;
        }
        match self.0.iter_mut().find(|(known, _)| *known == step) {
            Some((_, best)) if best.right * score.of < score.right * best.of => *best = score,
            Some(_) => {}
            None => self.0.push((step, score)),
        }
    }

    pub fn merge(&mut self, other: &Scores) {
        other.0.iter().for_each(|(step, score)| self.keep_best(*step, *score));
    }

    pub fn get(&self, step: Step) -> Option<StepScore> {
        self.0.iter().find(|(known, _)| *known == step).map(|(_, score)| *score)
    }
}

impl fmt::Display for Scores {
    /// Formats each score as a word such as `score-split-vote-1-2`, followed by a space.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0
            .iter()
            .try_for_each(|(step, StepScore { right, of })| write!(f, "score-{}-{right}-{of} ", step.name()))
    }
}
