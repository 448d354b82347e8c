//! Grades result codes for a lesson, a challenge, practice questions or a teacher's own script.

use crate::cli::host::Host;
use crate::cli::lesson_names::{not_found_message, strip_kind_prefix};
use crate::cli::outcome::Outcome;
use crate::lessons;
use raftglass_run::share::{FromFile, from_file};
use raftglass_run::student_result::{self, Reached, Uncheckable};
use raftglass_script::script::Script;
use raftglass_text::lessons::questions_right;
use raftglass_text::{self as text, cli as words};

/// Argument of `raftglass result` that selects practice questions instead of a lesson or file.
const PRACTICE: &str = "practice";

/// The exercise against which students' result codes are verified.
pub(super) enum Assignment {
    Practice,
    /// A built-in lesson or challenge, by name.
    BuiltIn(String),
    /// A script read from a file.
    Custom {
        file: String,
        script: Box<Script>,
    },
}

/// The score that a student's result code certifies.
pub(super) struct Grade {
    pub(super) points: usize,
    pub(super) total: usize,
    /// The score as a sentence.
    pub(super) summary: String,
    /// Text for the remark column of a graded table.
    pub(super) remark: String,
}

impl Grade {
    pub(super) fn is_full(&self) -> bool {
        self.points == self.total
    }

    pub(super) fn outcome(&self) -> Outcome {
        if self.is_full() { Outcome::Passed } else { Outcome::Failed }
    }
}

impl Assignment {
    /// Returns the built-in lesson or challenge named `target`, or else reads the script in that file.
    ///
    /// # Errors
    /// Returns the lines of an error message if there is neither.
    pub(super) fn load(target: &str, host: &mut dyn Host) -> Result<Assignment, Vec<String>> {
        if target == PRACTICE {
            return Ok(Assignment::Practice);
        }
        let name = strip_kind_prefix(target);
        if lessons::has(name) {
            return Ok(Assignment::BuiltIn(name.to_owned()));
        }
        let bytes = host.read(target).map_err(|error| not_found_message(target, &error))?;
        let error = match from_file(&bytes) {
            Ok(FromFile::Script(script)) => {
                return Ok(Assignment::Custom { file: target.to_owned(), script: Box::new(script) });
            }
            Ok(FromFile::Run(_)) => words::NO_MARK.to_string(),
            Err(error) => text::share_error(&error),
        };
        Err(vec![format!("{target}: error: {error}")])
    }

    pub(super) fn name(&self) -> &str {
        match self {
            Assignment::Practice => PRACTICE,
            Assignment::BuiltIn(name) => name,
            Assignment::Custom { file, .. } => file,
        }
    }

    /// Verifies a result code and returns its grade.
    pub(super) fn check(&self, code: &str) -> Result<Grade, Uncheckable> {
        match self {
            Assignment::Practice => grade_practice(code),
            Assignment::BuiltIn(name) => {
                lessons::check(name, code).unwrap_or(Err(Uncheckable::Other)).map(Grade::from)
            }
            Assignment::Custom { file, script } => {
                student_result::check_named(student_result::name_of_file(file), script, code).map(Grade::from)
            }
        }
    }
}

/// Grades a result code for practice questions. The grade's remark lists the questions.
fn grade_practice(code: &str) -> Result<Grade, Uncheckable> {
    let series = student_result::series(code).unwrap_or(Err(Uncheckable::Other))?;
    let (points, total) = series.marks();
    let questions: Vec<String> = series.given().map(|(name, _)| name.to_string()).collect();
    let remark = questions.join(", ");
    Ok(Grade { points, total, summary: format!("{} ({remark})", questions_right(points, total)), remark })
}

impl From<Reached> for Grade {
    fn from(reached: Reached) -> Grade {
        match reached {
            Reached::Answers(points, total) => {
                Grade { points, total, summary: questions_right(points, total), remark: String::new() }
            }
            Reached::Goals(points, total) => {
                let summary = words::goals_reached(points, total);
                Grade { points, total, remark: summary.clone(), summary }
            }
            Reached::Solved { goals, actions } => {
                let summary = words::solved_with(actions);
                Grade { points: goals, total: goals, remark: summary.clone(), summary }
            }
        }
    }
}
