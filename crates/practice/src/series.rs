//! A series of questions with its answers and its score.

use super::filter::QuestionFilter;
use super::misconception::Misconception;
use super::name::{Kind, Name};
use super::question::{Answer, Answers, Question};
use std::fmt;
use std::str::FromStr;

/// Questions with the answers that were given, in their order.
///
/// ```
/// # mod raftglass { pub use raftglass_practice as practice; }
/// use raftglass::practice::Series;
///
/// let series: Series = "elected-2-71~1.3,applied-1-5:4".parse()?;
/// assert_eq!(series.marks().1, 2);
/// # Ok::<(), raftglass::practice::Unreadable>(())
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Series {
    given: Vec<SeriesQuestion>,
}

/// A question of a series.
#[derive(Clone, PartialEq, Eq, Debug)]
struct SeriesQuestion {
    name: Name,
    answer: Option<Answer>,
    /// Whether that is right, if the question was there when it was answered.
    right: Option<bool>,
    /// The misconception that leads to it, the same.
    why: Option<Misconception>,
}

/// A kind of which something was answered wrongly.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Weak {
    /// The kind.
    pub kind: Kind,
    /// How many of its questions were answered correctly.
    pub right: usize,
    /// How many there were.
    pub of: usize,
    /// The misconception that led to the last wrong answer.
    pub why: Option<Misconception>,
}

/// A text is no series.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Unreadable;

impl std::error::Error for Unreadable {}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("no series of questions")
    }
}

impl Series {
    /// The most questions that a series has.
    pub const MOST: usize = 100;

    /// So many if nobody says how many.
    pub const USUAL: usize = 10;

    /// The next question is asked.
    pub fn ask(&mut self, question: Name) {
        self.given.push(SeriesQuestion { name: question, answer: None, right: None, why: None });
    }

    /// The last question is answered.
    pub fn answer(&mut self, question: &Question, answer: Answer) {
        if let Some(given) = self.given.last_mut().filter(|given| given.name == question.name) {
            (given.right, given.why) = (Some(question.is_right(&answer)), question.misconception(&answer));
            given.answer = Some(answer);
        }
    }

    /// The question that was asked last, and its answer.
    #[must_use]
    pub fn last(&self) -> Option<(Name, Option<&Answer>)> {
        self.given().last()
    }

    /// How many questions were answered.
    #[must_use]
    pub fn answered(&self) -> usize {
        self.given.iter().filter(|given| given.answer.is_some()).count()
    }

    /// The questions with their answers.
    pub fn given(&self) -> impl Iterator<Item = (Name, Option<&Answer>)> {
        self.given.iter().map(|given| (given.name, given.answer.as_ref()))
    }

    /// The same with all questions made again. `None` if one of them does not take its answer.
    #[must_use]
    pub fn marked(mut self) -> Option<Series> {
        for given in &mut self.given {
            if let Some(answer) = &given.answer {
                let question = given.name.question();
                given.right = question.takes(answer).then(|| question.is_right(answer));
                given.right?;
            }
        }
        Some(self)
    }

    /// The same with those questions made again that were not there when they were answered.
    #[must_use]
    pub fn recalled(mut self) -> Series {
        for given in self.given.iter_mut().filter(|given| given.right.is_none()) {
            if let Some(answer) = &given.answer {
                let question = given.name.question();
                (given.right, given.why) = (Some(question.is_right(answer)), question.misconception(answer));
            }
        }
        self
    }

    /// The kinds that went wrong, the worst first, as far as questions were there or are [`recalled`](Series::recalled).
    #[must_use]
    pub fn weak(&self) -> Vec<Weak> {
        let of_kind = |kind: &Kind| {
            let given =
                || self.given.iter().filter(|given| given.name.kind == *kind && given.right.is_some());
            let wrong = given().filter(|given| given.right == Some(false));
            let why = wrong.clone().filter_map(|given| given.why).next_back();
            let (of, wrong) = (given().count(), wrong.count());
            (wrong > 0).then_some(Weak { kind: *kind, right: of - wrong, of, why })
        };
        let kinds = Kind::ALL.iter().chain([&Kind::Study]);
        let mut weak: Vec<Weak> = kinds.filter_map(of_kind).collect();
        weak.sort_by_key(|weak| weak.right.wrapping_sub(weak.of));
        weak
    }

    /// How many answers are right, of how many questions: those that are not there any more are made again. Of a question that
    /// comes twice the first answer counts.
    #[must_use]
    pub fn marks(&self) -> (usize, usize) {
        let is_first =
            |place: usize, name: Name| self.given.iter().take(place).all(|other| other.name != name);
        let first = self.given.iter().enumerate().filter(|(place, given)| is_first(*place, given.name));
        let is_right = |given: &SeriesQuestion| {
            let answer = given.answer.as_ref()?;
            Some(given.right.unwrap_or_else(|| given.name.question().is_right(answer)))
        };
        (first.filter(|(_, given)| is_right(given) == Some(true)).count(), self.given.len())
    }
}

impl fmt::Display for Series {
    /// Options are counted from 1 on and begin with `~`, numbers with `:`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, (name, answer)) in self.given().enumerate() {
            write!(f, "{}{name}", if place == 0 { "" } else { "," })?;
            match answer {
                Some(Answer::Number(number)) => write!(f, ":{number}")?,
                Some(Answer::Chosen(places)) => {
                    let places: Vec<String> = places.iter().map(|place| (place + 1).to_string()).collect();
                    write!(f, "~{}", places.join("."))?;
                }
                None => {}
            }
        }
        Ok(())
    }
}

impl FromStr for Series {
    type Err = Unreadable;

    fn from_str(text: &str) -> Result<Series, Unreadable> {
        let one = |text: &str| {
            let (name, answer) = match text.find(['~', ':']) {
                Some(at) => (text.get(..at)?, Some(text.get(at..)?)),
                None => (text, None),
            };
            let name = name.parse::<QuestionFilter>().ok()?.name()?;
            let answer = match answer {
                None => None,
                Some(answer) => Some(match answer.strip_prefix('~') {
                    Some(places) => Answer::Chosen(chosen(places)?),
                    None => Answer::Number(answer.strip_prefix(':')?.parse().ok()?),
                }),
            };
            Some(SeriesQuestion { name, answer, right: None, why: None })
        };
        let given: Option<Vec<_>> = text.split(',').take(Series::MOST + 1).map(one).collect();
        given.filter(|given| given.len() <= Series::MOST).map(|given| Series { given }).ok_or(Unreadable)
    }
}

/// Places from 1 on, in their order.
fn chosen(places: &str) -> Option<Vec<usize>> {
    let places: Option<Vec<usize>> =
        places.split('.').map(|place| place.parse::<usize>().ok()?.checked_sub(1)).collect();
    places.filter(|places| places.is_sorted_by(|one, next| one < next))
}

impl Question {
    /// Whether an answer is one to this question: a number, or options that it has.
    #[must_use]
    pub fn takes(&self, answer: &Answer) -> bool {
        match (&self.answers, answer) {
            (Answers::Number { .. }, Answer::Number(_)) => true,
            (Answers::One(options) | Answers::All(options), Answer::Chosen(places)) => {
                !places.is_empty() && places.iter().all(|place| *place < options.len())
            }
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_series_is_read_as_it_was_written_and_marked_by_its_questions() {
        let mut series = Series::default();
        for name in ["elected-2-71", "applied-1-5", "committed-1-3"] {
            let name = name.parse::<QuestionFilter>().ok().and_then(QuestionFilter::name).unwrap();
            let question = name.question();
            series.ask(name);
            series.answer(&question, question.right());
        }
        assert_eq!((series.marks(), series.answered()), ((3, 3), 3));
        let text = series.to_string();
        let read: Series = text.parse().unwrap();
        assert_eq!((read.to_string(), read.marks()), (text.clone(), (3, 3)));
        let wrong = text.replacen('~', "~9.", 1);
        assert_eq!(
            wrong.parse::<Series>().map(|series| series.marks()),
            Err(Unreadable),
            "not in their order"
        );
        let twice: Series = "elected-2-71~1,elected-2-71~1.2,elected-2-71~2".parse().unwrap();
        assert!(twice.marks().0 <= 1 && twice.marks().1 == 3);
        let asked: Series = "elected-2-71".parse().unwrap();
        assert_eq!((asked.answered(), asked.marks()), (0, (0, 1)));
        for text in
            ["", "elected", "elected-2-71~", "elected-2-71~0", "elected-2-71:x", "elected-2-71~1,", "~1"]
        {
            assert_eq!(text.parse::<Series>(), Err(Unreadable), "{text}");
        }
    }
}
