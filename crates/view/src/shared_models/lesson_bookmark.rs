//! A reader's position in a lesson, and its stored text form.

use raftglass_text::lessons::Lesson;
use std::fmt;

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

    /// Parses a bookmark such as `figure-8@4-2-0-1`: the lesson's name, the step (4), and the answers so far.
    /// Returns `None` if it is malformed or the lesson is unknown.
    #[must_use]
    pub fn read(text: &str) -> Option<Bookmark> {
        let (name, position) = text.split_once('@')?;
        let (step, answers) = read_numbers(position)?;
        Some(Bookmark { lesson: Lesson::named(name)?, step, answers })
    }
}

impl fmt::Display for Bookmark {
    /// Formats the bookmark as `lesson@step`, followed by the numbers of the answers: `figure-8@4-2-0-1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.lesson.name, numbers(self.step, &self.answers))
    }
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
