//! Which answers to the questions of a script are right.

use super::failure::Failure;
use super::lines::{Line, Script};
use super::runner::Runner;
use std::collections::BTreeMap;

/// A script in which more events happen is looked at no further: hours of a cluster without clients.
const MOST_EVENTS: u64 = 5_000_000;

/// A question with answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuizQuestion {
    /// Its line, from 0 on.
    pub line: usize,
    /// Of each of its answers, whether it is right.
    pub right: Vec<bool>,
}

impl Script {
    /// The questions that have answers, in order. Where the run judges the answers, it is run.
    ///
    /// # Errors
    /// [`Failure`] where it does not come to its end.
    pub fn questions(&self) -> Result<Vec<QuizQuestion>, Failure> {
        let judged = if self.lines.iter().any(|line| matches!(line, Line::Guess { .. })) {
            self.judgements()?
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

    /// What the run says of each answer, by its line.
    fn judgements(&self) -> Result<BTreeMap<usize, bool>, Failure> {
        let (mut world, mut runner) = (self.world()?, Runner::new(self));
        let mut judged = BTreeMap::new();
        let mut goes_on = true;
        while goes_on && world.events() < MOST_EVENTS {
            goes_on = runner.advance(&mut world)?;
            judged.extend(runner.judged().iter().map(|answer| (answer.line, answer.right)));
        }
        Ok(judged)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_run_and_the_author_say_what_is_right() {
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
