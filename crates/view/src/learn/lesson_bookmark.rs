//! A reader's position in a lesson, and its stored text form.

use raftglass_text::learn::lessons::Lesson;
use std::fmt;

/// Returns the stored number of each step of a lesson, starting at step 0 and including the end, which follows
/// the last step. The list is empty if each step is stored under its own number.
///
/// A stored number keeps the meaning that it had in a release, so an inserted step gets the next unused number.
fn stored_numbers(lesson: &Lesson) -> &'static [usize] {
    match lesson.name {
        "follower-returns" => &[0, 1, 2, 3, 8, 4, 5, 6, 7],
        "counted-twice" => &[0, 1, 2, 3, 4, 5, 8, 9, 6, 7],
        _ => &[],
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bookmark {
    pub lesson: &'static Lesson,
    /// Current step, counted from 1; 0 before the first step.
    pub step: usize,
    /// For each question so far, the number of the chosen answer, counted from 1, or 0 for none.
    pub answers: Vec<usize>,
}

impl Bookmark {
    /// Creates a bookmark at `step` with no answers.
    #[must_use]
    pub fn at(lesson: &'static Lesson, step: usize) -> Bookmark {
        Bookmark { lesson, step, answers: Vec::new() }
    }

    /// Returns whether the reader has gone past the first step, or has answered a question.
    #[must_use]
    pub fn is_started(&self) -> bool {
        self.step > 1 || count_answers(&self.answers) > 0
    }

    /// Parses a bookmark such as `figure-8@4-2-0-1`: the lesson's name, the step's stored number (4), and the
    /// answers so far. Returns `None` if it is malformed or the lesson is unknown.
    #[must_use]
    pub fn read(text: &str) -> Option<Bookmark> {
        let (name, position) = text.split_once('@')?;
        let (stored, answers) = read_numbers(position)?;
        let lesson = Lesson::named(name)?;
        let step = stored_numbers(lesson).iter().position(|number| *number == stored).unwrap_or(stored);
        Some(Bookmark { lesson, step, answers })
    }
}

impl fmt::Display for Bookmark {
    /// Formats the bookmark as `lesson@step`, followed by the numbers of the answers: `figure-8@4-2-0-1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let stored = stored_numbers(self.lesson).get(self.step).copied().unwrap_or(self.step);
        write!(f, "{}@{}", self.lesson.name, numbers(stored, &self.answers))
    }
}

/// Returns the number of answered questions among `answers`, which are numbered as in a [`Bookmark`].
#[must_use]
pub fn count_answers(answers: &[usize]) -> usize {
    answers.iter().filter(|answer| **answer > 0).count()
}

/// Joins a lesson step and the answers given so far with hyphens: step 4 with the answers 2, 0 and 1 is
/// `4-2-0-1`.
#[must_use]
pub fn numbers(step: usize, answers: &[usize]) -> String {
    let numbers: Vec<String> = [step].iter().chain(answers).map(usize::to_string).collect();
    numbers.join("-")
}

/// Parses hyphen-separated numbers such as `4-2-0-1` into a lesson step (the first) and the answers. Returns
/// `None` if a part is not a number.
#[must_use]
pub fn read_numbers(text: &str) -> Option<(usize, Vec<usize>)> {
    let numbers: Option<Vec<usize>> = text.split('-').map(|number| number.parse().ok()).collect();
    let mut numbers = numbers?.into_iter();
    Some((numbers.next()?, numbers.collect()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_text::learn::lessons::LESSONS;

    #[test]
    fn released_numbers_skip_inserted_steps() {
        let steps = |name: &str| -> Vec<usize> {
            (0..=7)
                .map(|stored| Bookmark::read(&format!("{name}@{stored}-2")).expect("a bookmark").step)
                .collect()
        };
        assert_eq!(steps("follower-returns"), [0, 1, 2, 3, 5, 6, 7, 8]);
        assert_eq!(steps("counted-twice"), [0, 1, 2, 3, 4, 5, 8, 9]);
        assert_eq!(steps("figure-8"), [0, 1, 2, 3, 4, 5, 6, 7]);
    }

    #[test]
    fn every_step_round_trips() {
        for lesson in LESSONS {
            for step in (0..20).chain([usize::MAX]) {
                let mark = Bookmark { lesson, step, answers: vec![2, 0] };
                assert_eq!(Bookmark::read(&mark.to_string()), Some(mark));
            }
        }
    }
}
