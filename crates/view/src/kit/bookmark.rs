//! A reader's position in a lesson, and its stored text form.

use raftglass_text::lessons::Lesson;
use std::fmt;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bookmark {
    pub lesson: &'static Lesson,
    /// The step, from 1; 0 for the lesson's beginning.
    pub step: usize,
    /// For each question so far, the number of the chosen answer, or 0 for none.
    pub answers: Vec<usize>,
}

impl Bookmark {
    /// A bookmark without answers.
    #[must_use]
    pub fn at(lesson: &'static Lesson, step: usize) -> Bookmark {
        Bookmark { lesson, step, answers: Vec::new() }
    }

    /// Parses `figure-8@4-2-0-1`; `None` for an unknown lesson.
    #[must_use]
    pub fn read(text: &str) -> Option<Bookmark> {
        let (name, place) = text.split_once('@')?;
        let (step, answers) = read_numbers(place)?;
        Some(Bookmark { lesson: Lesson::named(name)?, step, answers })
    }
}

impl fmt::Display for Bookmark {
    /// `figure-8@4`, or `figure-8@4-2-0-1` with answers.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.lesson.name, numbers(self.step, &self.answers))
    }
}

/// A step and the answers before it, as text: `4-2-0-1`.
#[must_use]
pub fn numbers(step: usize, answers: &[usize]) -> String {
    let numbers: Vec<String> = [step].iter().chain(answers).map(usize::to_string).collect();
    numbers.join("-")
}

/// The inverse of [`numbers`].
#[must_use]
pub fn read_numbers(text: &str) -> Option<(usize, Vec<usize>)> {
    let numbers: Option<Vec<usize>> = text.split('-').map(|number| number.parse().ok()).collect();
    let mut numbers = numbers?.into_iter();
    Some((numbers.next()?, numbers.collect()))
}
