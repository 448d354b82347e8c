//! Question filters and their URL form `KIND-LEVEL-SEED*COUNT`, with optional parts: `elected`, `elected-2`,
//! `elected-2-71`, or `elected*5` for five questions. `chapter-2` is the quiz of a chapter.

use super::chapter_quiz::Quiz;
use super::question_name::{Level, Name, QuestionKind, Seed};
use super::series::Series;
use super::user_study::Study;
use std::fmt;
use std::str::FromStr;

/// A selection of practice questions by kind, level and seed, with the number of questions to ask.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct QuestionFilter {
    /// Kind of the questions, or `None` for any kind.
    pub kind: Option<QuestionKind>,
    /// Difficulty of the questions, or `None` to adapt it to the learner.
    pub level: Option<Level>,
    /// Seed of a specific question, or `None` for any seed.
    pub seed: Option<Seed>,
    /// Number of questions in the series, or `None` for the default.
    pub questions: Option<usize>,
    /// A chapter's quiz, which selects the questions in place of the other fields.
    pub quiz: Option<Quiz>,
}

const QUIZ_PREFIX: &str = "chapter-";

/// Error from parsing a question filter or setting its seed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FilterError {
    /// The text has an unknown kind, or an invalid level, seed or count.
    NoKind(String),
    /// The seed belongs to a newer version of the generator.
    NewerSeed(u64),
}

impl QuestionFilter {
    /// Returns the name of the selected question, or `None` unless kind, level and seed are all set.
    #[must_use]
    pub fn name(self) -> Option<Name> {
        Some(Name { kind: self.kind?, level: self.level?, seed: self.seed? })
    }

    /// Returns the number of questions to ask. Defaults to 1 if the filter names a single question, 7 for the
    /// user study's quiz, 3 for a chapter's, and 10 otherwise.
    #[must_use]
    pub fn length(self) -> usize {
        if self.quiz.is_some() {
            return Quiz::LENGTH;
        }
        let default_length =
            if self.kind == Some(QuestionKind::Study) { Study::ALL.len() } else { Series::DEFAULT_QUESTIONS };
        self.questions.unwrap_or(if self.name().is_some() { 1 } else { default_length })
    }

    /// Returns the filter for the next question after those in `series`. The seed is cleared or, for the Raft
    /// user study's quiz, set to that of its next question. A chapter's quiz moves on by one question.
    #[must_use]
    pub fn after(self, series: &Series) -> QuestionFilter {
        let next = || Seed::new((series.given().count() % Study::ALL.len()) as u64);
        let quiz = self.quiz.map(|quiz| quiz.at(series.given().count()));
        QuestionFilter {
            seed: if self.kind == Some(QuestionKind::Study) { next() } else { None },
            quiz,
            ..self
        }
    }

    /// Returns the filter with `seed` as its seed, unless it already has one or is a chapter's quiz.
    ///
    /// # Errors
    /// Returns [`FilterError::NewerSeed`] if `seed` belongs to a newer version of the generator.
    pub fn with_seed(self, seed: Option<u64>) -> Result<QuestionFilter, FilterError> {
        let seed = match (self.seed, seed) {
            (None, Some(number)) if self.quiz.is_none() => {
                Some(Seed::new(number).ok_or(FilterError::NewerSeed(number))?)
            }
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
            ..QuestionFilter::default()
        }
    }
}

impl From<Quiz> for QuestionFilter {
    fn from(quiz: Quiz) -> QuestionFilter {
        QuestionFilter { quiz: Some(quiz), ..QuestionFilter::default() }
    }
}

impl FromStr for QuestionFilter {
    type Err = FilterError;

    fn from_str(text: &str) -> Result<QuestionFilter, FilterError> {
        let text = text.trim().to_ascii_lowercase();
        let no_kind = || FilterError::NoKind(text.clone());
        if let Some(chapter) = text.strip_prefix(QUIZ_PREFIX) {
            return chapter.parse().ok().and_then(Quiz::of_chapter).map(Into::into).ok_or_else(no_kind);
        }
        let (name_part, questions) = match text.split_once('*') {
            Some((name_part, count)) => {
                let count = count.parse().ok().filter(|count| (1..=Series::MAX_QUESTIONS).contains(count));
                (name_part, Some(count.ok_or_else(no_kind)?))
            }
            None => (&*text, None),
        };
        if name_part.is_empty() {
            return Ok(QuestionFilter { questions, ..QuestionFilter::default() });
        }
        let mut parts = name_part.splitn(3, '-');
        let kind = parts.next().and_then(QuestionKind::named).ok_or_else(no_kind)?;
        let level =
            parts.next().map(|level| level.parse().ok().and_then(Level::numbered).ok_or_else(no_kind));
        let seed = parts.next().map(|seed| seed.parse().map_err(|_| no_kind()));
        QuestionFilter { kind: Some(kind), level: level.transpose()?, seed: None, questions, quiz: None }
            .with_seed(seed.transpose()?)
    }
}

impl fmt::Display for QuestionFilter {
    /// Formats the filter for a URL as `KIND-LEVEL-SEED*COUNT`, omitting unset parts: `elected-2*5` is five
    /// election questions of level 2.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let QuestionFilter { kind, level, seed, questions, quiz } = self;
        if let Some(quiz) = quiz {
            return write!(f, "{QUIZ_PREFIX}{}", quiz.chapter());
        }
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
    fn parses_full_and_partial_question_names() {
        let parse = |text: &str| text.parse::<QuestionFilter>();
        let elected = QuestionFilter { kind: Some(QuestionKind::Elected), ..QuestionFilter::default() };
        let hard = QuestionFilter { level: Some(Level::Hard), ..elected };
        assert_eq!(parse(""), Ok(QuestionFilter::default()));
        assert_eq!(parse("Elected "), Ok(elected));
        assert_eq!(parse("elected-3"), Ok(hard));
        assert_eq!(parse("elected-3-71"), Ok(QuestionFilter { seed: Seed::new(71), ..hard }));
        assert_eq!(parse("elected-3*5"), Ok(QuestionFilter { questions: Some(5), ..hard }));
        assert_eq!(parse("*5"), Ok(QuestionFilter { questions: Some(5), ..QuestionFilter::default() }));
        for text in ["", "elected", "elected-3-71", "elected-3*5", "*5", "chapter-4"] {
            assert_eq!(parse(text).map(|filter| filter.to_string()), Ok(text.to_owned()));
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
            "chapter-0",
            "chapter-5",
            "chapter-1*5",
        ] {
            assert_eq!(parse(text), Err(FilterError::NoKind(text.to_owned())));
        }
        assert_eq!(parse(&format!("elected-1-{}", Seed::LIMIT)), Err(FilterError::NewerSeed(Seed::LIMIT)));
    }
}
