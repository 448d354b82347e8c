//! Computation of the correct answers to a script's quiz questions.

use crate::script::execution::failure::{Failure, WhyFailed};
use crate::script::execution::runner::Runner;
use crate::script::syntax::lines::{Line, Script};
use raftglass_sim::Place;
use std::collections::BTreeMap;

/// Maximum number of events simulated to evaluate answers or to start a challenge: hours of virtual time for a
/// cluster without clients.
pub(crate) const MAX_EVENTS: u64 = 5_000_000;

/// A quiz question in a script, with its answer key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuizQuestion {
    /// Zero-based index of the question's line.
    pub line: usize,
    /// Whether each answer is correct, in source order.
    pub right: Vec<bool>,
}

/// The point up to which a script is run for its answers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Until {
    LastAnswer,
    End,
}

impl Script {
    /// Returns the questions that have answers, in source order. Runs the script if any answer depends on the
    /// run.
    ///
    /// # Errors
    /// Returns a [`Failure`] if the script has to be run and fails, or if an answer has not been evaluated
    /// after 5,000,000 events.
    pub fn questions(&self) -> Result<Vec<QuizQuestion>, Failure> {
        self.questions_within(MAX_EVENTS, Until::End)
    }

    /// Returns the same as [`Script::questions`], but neither runs nor checks the lines after the last evaluated
    /// answer.
    #[doc(hidden)]
    pub fn answer_key(&self) -> Result<Vec<QuizQuestion>, Failure> {
        self.questions_within(MAX_EVENTS, Until::LastAnswer)
    }

    fn questions_within(&self, max_events: u64, until: Until) -> Result<Vec<QuizQuestion>, Failure> {
        let judged = self.evaluate_answers(max_events, until)?;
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
    fn evaluate_answers(&self, max_events: u64, until: Until) -> Result<BTreeMap<usize, bool>, Failure> {
        let guesses = self.lines.iter().filter(|line| matches!(line, Line::Guess { .. })).count();
        let mut judged = BTreeMap::new();
        if guesses == 0 {
            return Ok(judged);
        }
        let (mut world, mut runner) = (self.world()?, Runner::new(self));
        let mut running = true;
        while running && world.events() <= max_events {
            running = runner.advance(&mut world)?;
            judged.extend(runner.judged().iter().map(|answer| (answer.line, answer.right)));
            if until == Until::LastAnswer && judged.len() == guesses {
                break;
            }
        }
        // Waits after the last evaluated answer cannot change a grade.
        if running && judged.len() < guesses {
            let why = WhyFailed::TooManyEvents(max_events);
            return Err(Failure::new(runner.line() + 1, Place::of(&world), why));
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

    const QUESTION: &str = "? Who leads?\nanswer \"S1\" when S1 leader\nanswer \"S2\" when S2 leader\n";

    fn questions_within_1000_events(lines: &str) -> Result<Vec<QuizQuestion>, Failure> {
        Script::parse(&format!("raftglass servers=3\nelect S1\n{lines}"))
            .expect("a script")
            .questions_within(1000, Until::End)
    }

    #[test]
    fn an_answer_beyond_the_event_limit_is_an_error() {
        for (lines, line) in [(format!("wait 1000s\n{QUESTION}"), 3), (format!("{QUESTION}wait 1000s\n"), 6)]
        {
            let failure = questions_within_1000_events(&lines).expect_err("it does not finish");
            assert_eq!((failure.line, failure.why), (line, WhyFailed::TooManyEvents(1000)));
        }
    }

    #[test]
    fn the_answer_key_needs_no_line_after_the_last_answer() {
        let text = format!("raftglass servers=3\nelect S1\n{QUESTION}wait 10ms\n> Done.\nexpect S2 leader\n");
        let script = Script::parse(&text).expect("a script");
        assert_eq!(script.answer_key(), Ok(vec![QuizQuestion { line: 2, right: vec![true, false] }]));
        assert!(script.questions().is_err());
    }

    #[test]
    fn a_long_wait_after_the_last_answer_is_no_error() {
        let found = questions_within_1000_events(&format!("{QUESTION}wait 10ms\n> S1 leads.\nwait 1000s\n"));
        assert_eq!(found, Ok(vec![QuizQuestion { line: 2, right: vec![true, false] }]));
    }
}
