//! [`GradeError`], the reason why a result code has no grade.

use raftglass_practice::Name;
use raftglass_practice::student_result::Uncheckable;
use raftglass_run::share::ShareError;
use raftglass_text::share::grading as remarks;
use raftglass_text::{cli, result_error};
use std::fmt;

/// The reason why a result code has no grade. It is displayed in the current language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum GradeError {
    /// The text is no result code, or has a typo.
    Damaged,
    /// The code is damaged, probably by the encoding of its file.
    Garbled,
    /// The code was created when the lesson had another key.
    OtherKey,
    /// The code has this lesson's name, and the script has no file name to compare it with.
    NamedLesson(String),
    /// The code is intact, but cannot be checked against the assignment.
    Uncheckable(Box<Uncheckable>),
    /// The code has another number of practice questions than the assignment.
    QuestionCount { found: usize, expected: usize },
    /// The code has a practice question that the assignment does not ask.
    OtherQuestion(Name),
}

impl From<Uncheckable> for GradeError {
    fn from(reason: Uncheckable) -> GradeError {
        match reason {
            Uncheckable::OtherKey(_) => GradeError::OtherKey,
            Uncheckable::Code(ShareError::Newer { .. } | ShareError::NewerEngine { .. }) => {
                GradeError::Uncheckable(Box::new(reason))
            }
            Uncheckable::Code(_) => GradeError::Damaged,
            _ => GradeError::Uncheckable(Box::new(reason)),
        }
    }
}

impl fmt::Display for GradeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            GradeError::Damaged => f.write_str(&cli::DAMAGED_CODE),
            GradeError::Garbled => f.write_str(&remarks::GARBLED_CODE),
            GradeError::OtherKey => f.write_str(&remarks::OTHER_KEY),
            GradeError::NamedLesson(name) => f.write_str(&remarks::named_lesson(name)),
            GradeError::Uncheckable(reason) => f.write_str(&result_error(reason)),
            GradeError::QuestionCount { found, expected } => {
                f.write_str(&cli::other_question_count(*found, *expected))
            }
            GradeError::OtherQuestion(name) => f.write_str(&cli::other_question(&name.to_string())),
        }
    }
}
