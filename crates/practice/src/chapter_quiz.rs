//! The quizzes with which the chapters of the course end.

use super::learner::NextQuestion;
use super::question::Question;
use super::question_name::{Level, Name, QuestionKind};
use super::series::Series;
use super::topic::Topic;

/// The kind, the level and the allowed topics of one question.
type Plan = (QuestionKind, Level, &'static [Topic]);

const QUIZZES: [[Plan; Quiz::LENGTH]; 4] = [
    [
        (QuestionKind::Timing, Level::Easy, &[Topic::FirstVote, Topic::OneVote]),
        (QuestionKind::Message, Level::Easy, &[Topic::FirstVote, Topic::OneVote]),
        (QuestionKind::Timing, Level::Medium, &[Topic::FirstVote, Topic::OneVote]),
    ],
    [
        (QuestionKind::Committed, Level::Easy, &[Topic::Majority]),
        (QuestionKind::Message, Level::Medium, &[Topic::CatchUp, Topic::Conflict]),
        (QuestionKind::Story, Level::Easy, &[Topic::Conflict]),
    ],
    [
        (QuestionKind::Elected, Level::Easy, &[Topic::UpToDate]),
        (QuestionKind::Committed, Level::Medium, &[Topic::OldEntry, Topic::OwnEntry]),
        (QuestionKind::Statements, Level::Medium, &[Topic::OldEntry]),
    ],
    [
        (QuestionKind::Lost, Level::Medium, &[Topic::SavedVote]),
        (QuestionKind::Applied, Level::Medium, &[Topic::Restart, Topic::Majority]),
        (QuestionKind::Applied, Level::Medium, &[Topic::Retry]),
    ],
];

/// The quiz of a chapter, at one of its questions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Quiz {
    /// Number of the chapter, counted from 1.
    chapter: u8,
    /// Zero-based position of the question.
    position: u8,
}

impl Quiz {
    /// Number of questions in a quiz.
    pub const LENGTH: usize = 3;

    /// Returns the quiz of a chapter, counted from 1, at its first question. Returns `None` if there is none.
    #[must_use]
    pub fn of_chapter(chapter: usize) -> Option<Quiz> {
        (1..=QUIZZES.len()).contains(&chapter).then_some(Quiz { chapter: chapter as u8, position: 0 })
    }

    /// Returns the number of the chapter, counted from 1.
    #[must_use]
    pub fn chapter(self) -> usize {
        self.chapter.into()
    }

    /// Returns the same quiz at the question with this zero-based position. It starts again after the last.
    #[must_use]
    pub fn at(self, position: usize) -> Quiz {
        Quiz { position: (position % Quiz::LENGTH) as u8, ..self }
    }

    /// Returns whether `question` may be asked at this point. Callers draw seeds until one does.
    #[must_use]
    pub fn suits(self, question: &Question) -> bool {
        self.allows(question.name) && question.topic().is_some_and(|topic| self.topics().contains(&topic))
    }

    /// Returns whether a question with this name has the kind and level that the quiz asks at this point.
    #[must_use]
    pub fn allows(self, name: Name) -> bool {
        let (kind, level, _) = self.plan();
        (name.kind, name.level) == (kind, level)
    }

    /// Returns whether `series` has the kinds and levels with which the quiz begins.
    #[must_use]
    pub fn is_begun_in(self, series: &Series) -> bool {
        series.given().enumerate().all(|(position, (name, _))| self.at(position).allows(name))
    }

    /// Returns the topics that the question at this point may have.
    #[doc(hidden)]
    #[must_use]
    pub fn topics(self) -> &'static [Topic] {
        self.plan().2
    }

    pub(super) fn next_question(self) -> NextQuestion {
        let (kind, level, _) = self.plan();
        NextQuestion { kind, level, about: None }
    }

    fn plan(self) -> Plan {
        QUIZZES[self.chapter() - 1][usize::from(self.position)]
    }
}
