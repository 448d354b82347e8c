//! Computation of the correct answers to a script's quiz questions.

use super::failure::Failure;
use super::lines::{Line, Script};
use super::runner::Runner;
use std::collections::BTreeMap;

/// Maximum number of events simulated to evaluate answers: hours of virtual time for a cluster without
/// clients.
const MAX_EVENTS: u64 = 5_000_000;

/// A quiz question in a script, with its answer key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuizQuestion {
    /// Zero-based index of the question's line.
    pub line: usize,
    /// Whether each answer is correct, in source order.
    pub right: Vec<bool>,
}

impl Script {
    /// Returns the questions that have answers, in source order. Runs the script if any answer depends on the
    /// run.
    ///
    /// # Errors
    /// Returns a [`Failure`] if the script has to be run and fails.
    pub fn questions(&self) -> Result<Vec<QuizQuestion>, Failure> {
        let judged = if self.lines.iter().any(|line| matches!(line, Line::Guess { .. })) {
            self.evaluate_answers()?
        } else {
            BTreeMap::new()
        };
        let mut questions: Vec<QuizQuestion> = Vec::new();
        for (number, line) in self.lines.iter().enumerate() {
            let right = match line {
                Line::Question(_) => {
                    questions.push(QuizQuestion { line: number, right: Vec::new() });
                    continue;
                }
                Line::Answer { right, .. } => *right,
                Line::Guess { .. } => judged.get(&number) == Some(&true),
                _ => continue,
            };
            questions.last_mut().into_iter().for_each(|question| question.right.push(right));
        }
        questions.retain(|question| !question.right.is_empty());
        Ok(questions)
    }

    /// Runs the script and returns whether each `answer … when …` line is correct, keyed by line index.
    fn evaluate_answers(&self) -> Result<BTreeMap<usize, bool>, Failure> {
        let (mut world, mut runner) = (self.world()?, Runner::new(self));
        let mut judged = BTreeMap::new();
        let mut running = true;
        while running && world.events() < MAX_EVENTS {
            running = runner.advance(&mut world)?;
            judged.extend(runner.judged().iter().map(|answer| (answer.line, answer.right)));
        }
        Ok(judged)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_marked_and_evaluated_correct_answers() {
        let text = "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
? Who leads?
- S2
+ S1
? Will the entry be committed?
answer \"No\" when S1 commit 0
answer \"Yes\" when S1 commit 1
propose S1 \"set x 5\"
wait 60ms
? What do you think?
";
        let script = Script::parse(text).expect("a script");
        let found = script.questions().expect("it runs");
        let found: Vec<(usize, Vec<bool>)> =
            found.into_iter().map(|question| (question.line, question.right)).collect();
        assert_eq!(found, [(2, vec![false, true]), (5, vec![false, true])]);
    }
}
