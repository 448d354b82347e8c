//! A filter for questions, as URLs name it: `elected`, `elected-2`, `elected-2-71`, and `elected*5` for five of them.

use super::name::{Kind, Level, Name, Seed};
use super::series::Series;
use super::study::Study;
use std::fmt;
use std::str::FromStr;

/// Which questions somebody wants: all, those of a kind, those of a level of it, or one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct QuestionFilter {
    /// What they are about; `None` for anything.
    pub kind: Option<Kind>,
    /// How hard they are; `None` for what suits the learner.
    pub level: Option<Level>,
    /// Which one; `None` for any.
    pub seed: Option<Seed>,
    /// How many there are in a series; `None` for as many as usual.
    pub questions: Option<usize>,
}

/// Why there is no such question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FilterError {
    /// No kind has this name.
    NoKind(String),
    /// It is of a newer version.
    NewerSeed(u64),
}

impl QuestionFilter {
    /// The one question that is wanted; `None` if others fit, too.
    #[must_use]
    pub fn name(self) -> Option<Name> {
        Some(Name { kind: self.kind?, level: self.level?, seed: self.seed? })
    }

    /// How many questions a series has: one, if it is asked for by its name.
    #[must_use]
    pub fn length(self) -> usize {
        let usual = if self.kind == Some(Kind::Study) { Study::ALL.len() } else { Series::USUAL };
        self.questions.unwrap_or(if self.name().is_some() { 1 } else { usual })
    }

    /// What is wanted after these questions: others like them, or the next one of the user study.
    #[must_use]
    pub fn after(self, series: &Series) -> QuestionFilter {
        let next = || Seed::new((series.given().count() % Study::ALL.len()) as u64);
        QuestionFilter { seed: if self.kind == Some(Kind::Study) { next() } else { None }, ..self }
    }

    /// The same with the seed that stands elsewhere, unless there is one already.
    ///
    /// # Errors
    /// [`FilterError::NewerSeed`].
    pub fn with_seed(self, seed: Option<u64>) -> Result<QuestionFilter, FilterError> {
        let seed = match (self.seed, seed) {
            (None, Some(number)) => Some(Seed::new(number).ok_or(FilterError::NewerSeed(number))?),
            (known, _) => known,
        };
        Ok(QuestionFilter { seed, ..self })
    }
}

impl From<Name> for QuestionFilter {
    fn from(name: Name) -> QuestionFilter {
        QuestionFilter {
            kind: Some(name.kind),
            level: Some(name.level),
            seed: Some(name.seed),
            questions: None,
        }
    }
}

impl FromStr for QuestionFilter {
    type Err = FilterError;

    fn from_str(text: &str) -> Result<QuestionFilter, FilterError> {
        let text = text.trim().to_ascii_lowercase();
        let no_kind = || FilterError::NoKind(text.clone());
        let (about, questions) = match text.split_once('*') {
            Some((about, count)) => {
                let count = count.parse().ok().filter(|count| (1..=Series::MOST).contains(count));
                (about, Some(count.ok_or_else(no_kind)?))
            }
            None => (&*text, None),
        };
        if about.is_empty() {
            return Ok(QuestionFilter { questions, ..QuestionFilter::default() });
        }
        let mut parts = about.splitn(3, '-');
        let kind = parts.next().and_then(Kind::named).ok_or_else(no_kind)?;
        let level =
            parts.next().map(|level| level.parse().ok().and_then(Level::numbered).ok_or_else(no_kind));
        let seed = parts.next().map(|seed| seed.parse().map_err(|_| no_kind()));
        QuestionFilter { kind: Some(kind), level: level.transpose()?, seed: None, questions }
            .with_seed(seed.transpose()?)
    }
}

impl fmt::Display for QuestionFilter {
    /// As an address has it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let QuestionFilter { kind, level, seed, questions } = self;
        kind.iter().try_for_each(|kind| f.write_str(kind.name()))?;
        level.iter().try_for_each(|level| write!(f, "-{}", level.number()))?;
        seed.iter().try_for_each(|seed| write!(f, "-{}", seed.number()))?;
        questions.iter().try_for_each(|questions| write!(f, "*{questions}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_a_question_and_its_beginning_are_read() {
        let wanted = |text: &str| text.parse::<QuestionFilter>();
        let elected = QuestionFilter { kind: Some(Kind::Elected), ..QuestionFilter::default() };
        let hard = QuestionFilter { level: Some(Level::Hard), ..elected };
        assert_eq!(wanted(""), Ok(QuestionFilter::default()));
        assert_eq!(wanted("Elected "), Ok(elected));
        assert_eq!(wanted("elected-3"), Ok(hard));
        assert_eq!(wanted("elected-3-71"), Ok(QuestionFilter { seed: Seed::new(71), ..hard }));
        assert_eq!(wanted("elected-3*5"), Ok(QuestionFilter { questions: Some(5), ..hard }));
        assert_eq!(wanted("*5"), Ok(QuestionFilter { questions: Some(5), ..QuestionFilter::default() }));
        for text in ["", "elected", "elected-3-71", "elected-3*5", "*5"] {
            assert_eq!(wanted(text).map(|wanted| wanted.to_string()), Ok(text.to_owned()));
        }
        assert_eq!(elected.with_seed(Some(71)), Ok(QuestionFilter { seed: Seed::new(71), ..elected }));
        for text in [
            "elect",
            "elected-4",
            "elected-x",
            "elected-1-x",
            "elected-1-2-3",
            "-",
            "elected--1",
            "elected*0",
            "*",
            "elected*x",
        ] {
            assert_eq!(wanted(text), Err(FilterError::NoKind(text.to_owned())));
        }
        assert_eq!(wanted(&format!("elected-1-{}", Seed::LIMIT)), Err(FilterError::NewerSeed(Seed::LIMIT)));
    }
}
