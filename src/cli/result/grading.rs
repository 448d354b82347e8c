//! Grades result codes for a lesson, a challenge, practice questions or a teacher's own script.

use super::codes;
use crate::cli::error_formatting::fail_at;
use crate::cli::host::Host;
use crate::cli::lesson_names::{BuiltIn, report_unreadable};
use crate::cli::outcome::Outcome;
use crate::cli::question_kinds::parse_filter;
use crate::lessons;
use raftglass_practice::{Kind, QuestionFilter, Series};
use raftglass_run::share::{FromFile, from_file};
use raftglass_run::student_result::{self, AnswerKey, Reached, Uncheckable};
use raftglass_script::script::Script;
use raftglass_text::learn::lessons::questions_right;
use raftglass_text::{self as text, cli};

/// Argument of `raftglass result` that selects practice questions instead of a lesson or file.
const PRACTICE: &str = "practice";

/// The exercise against which students' result codes are verified.
pub(super) enum Assignment {
    /// Practice questions, with their kind and number if the teacher has given them.
    Practice(Option<QuestionFilter>),
    /// A built-in lesson or challenge, by name.
    BuiltIn(String),
    /// A script read from a file.
    Custom { file: String, script: Box<Script>, key: Box<AnswerKey> },
}

/// The score that a student's result code certifies.
pub(super) struct Grade {
    pub(super) points: usize,
    pub(super) total: usize,
    /// The score as a sentence.
    pub(super) summary: String,
    /// Text for the remark column of a graded table.
    pub(super) remark: String,
    /// Whether the code could belong to another lesson with as many questions.
    pub(super) lacks_lesson_name: bool,
}

impl Grade {
    fn new(points: usize, total: usize, summary: String, remark: String) -> Grade {
        Grade { points, total, summary, remark, lacks_lesson_name: false }
    }

    pub(super) fn is_full(&self) -> bool {
        self.points == self.total
    }

    pub(super) fn outcome(&self) -> Outcome {
        if self.is_full() { Outcome::Passed } else { Outcome::Failed }
    }
}

impl Assignment {
    /// Returns the lesson or challenge named `target`, or else reads the script in that file. Prints an error
    /// if there is neither.
    pub(super) fn load(target: &str, host: &mut dyn Host) -> Result<Assignment, Outcome> {
        if target == PRACTICE {
            return Ok(Assignment::Practice(None));
        }
        if let Some(filter) = target.strip_prefix(PRACTICE).and_then(|rest| rest.strip_prefix([':', '='])) {
            let filter = parse_filter(filter).map_err(|error| fail_at(target, &error, host))?;
            return Ok(Assignment::Practice(Some(filter)));
        }
        if let Some(name) = BuiltIn::named(target).map(BuiltIn::name).filter(|name| lessons::has(name)) {
            return Ok(Assignment::BuiltIn(name.to_owned()));
        }
        let bytes = host.read(target).map_err(|error| report_unreadable(target, &error, host))?;
        let error = match from_file(&bytes) {
            Ok(FromFile::Script(script)) => {
                let (file, script) = (target.to_owned(), Box::new(script));
                return Ok(Assignment::Custom { file, script, key: Box::default() });
            }
            Ok(FromFile::Run(_)) => cli::NO_MARK.to_string(),
            Err(error) => text::share_error(&error),
        };
        Err(fail_at(target, &error, host))
    }

    pub(super) fn name(&self) -> &str {
        match self {
            Assignment::Practice(_) => PRACTICE,
            Assignment::BuiltIn(name) => name,
            Assignment::Custom { file, .. } => file,
        }
    }

    /// Returns the best grade of all result codes in `texts`, or else the first error. Returns `None` if there
    /// is nothing like a code.
    pub(super) fn best<'a>(&self, texts: impl IntoIterator<Item = &'a str>) -> Option<Result<Grade, String>> {
        let checked = texts.into_iter().flat_map(codes::candidates).map(|code| self.check(code));
        checked.reduce(|best, next| match (&best, &next) {
            (Ok(one), Ok(other)) if other.points > one.points => next,
            (Err(_), Ok(_)) => next,
            _ => best,
        })
    }

    /// Verifies a result code and returns its grade. The error is a message for the user.
    fn check(&self, code: &str) -> Result<Grade, String> {
        let reached = match self {
            Assignment::Practice(filter) => return grade_practice(code, *filter),
            Assignment::BuiltIn(name) => lessons::check(name, code).unwrap_or(Err(Uncheckable::Other)),
            Assignment::Custom { file, script, key } => {
                student_result::check_with_key(student_result::name_of_file(file), script, key, code)
            }
        };
        let grade = Grade::from(reached.map_err(|error| text::result_error(&error))?);
        Ok(Grade { lacks_lesson_name: codes::lacks_lesson_name(code), ..grade })
    }
}

/// Grades a result code for practice questions. The grade's remark lists the questions.
fn grade_practice(code: &str, filter: Option<QuestionFilter>) -> Result<Grade, String> {
    let series = student_result::series(code).unwrap_or(Err(Uncheckable::Other));
    let series = series.map_err(|error| text::result_error(&error))?;
    filter.map_or(Ok(()), |filter| check_questions(&series, filter))?;
    let (points, total) = series.marks();
    let questions: Vec<String> = series.given().map(|(name, _)| name.to_string()).collect();
    let remark = questions.join(", ");
    Ok(Grade::new(points, total, format!("{} ({remark})", questions_right(points, total)), remark))
}

/// Checks that `series` has the number, kind and level of questions that `filter` asks for.
fn check_questions(series: &Series, filter: QuestionFilter) -> Result<(), String> {
    let count = series.given().count();
    if count != filter.length() {
        return Err(cli::other_question_count(count, filter.length()));
    }
    for (index, (name, _)) in series.given().enumerate() {
        // The study's quiz is asked only by name, and a seed selects only the first question.
        let fits = filter.kind.map_or(name.kind != Kind::Study, |kind| kind == name.kind)
            && (name.kind == Kind::Study || filter.level.is_none_or(|level| level == name.level))
            && filter.quiz.is_none_or(|quiz| quiz.at(index).allows(name))
            && (index > 0 || filter.seed.is_none_or(|seed| seed == name.seed));
        if !fits {
            return Err(cli::other_question(&name.to_string()));
        }
    }
    Ok(())
}

impl From<Reached> for Grade {
    fn from(reached: Reached) -> Grade {
        let (points, total, summary) = match reached {
            Reached::Answers(points, total) => {
                return Grade::new(points, total, questions_right(points, total), String::new());
            }
            Reached::Goals(points, total) => (points, total, cli::goals_reached(points, total)),
            Reached::Solved { goals, actions } => (goals, goals, cli::solved_with(actions)),
        };
        Grade::new(points, total, summary.clone(), summary)
    }
}
