//! Grades result codes for a lesson, a challenge, practice questions or a teacher's own script.

mod cells;
mod codes;
mod columns;
mod error;
mod file_format;
mod layout;
mod records;
mod samples;
mod table;
#[cfg(test)]
mod tests;

pub use codes::contains_code;
pub use error::GradeError;
pub use table::{Table, Tally};

use raftglass_practice::student_result::{self, AnswerKey, Reached, Uncheckable};
use raftglass_practice::{QuestionFilter, QuestionKind, Series};
use raftglass_script::script::Script;
use raftglass_text::cli;
use raftglass_text::learn::lessons::questions_right;
use raftglass_text::share::grading as remarks;

/// The exercise against which students' result codes are verified.
pub enum Assignment {
    /// Practice questions, with their kind and number if the teacher has given them.
    Practice(Option<QuestionFilter>),
    Scripts {
        /// The name that codes must have. Without one, they may have that of the script's title.
        name: Option<String>,
        /// The scripts with that name: a lesson, a challenge or both.
        scripts: Vec<(Script, AnswerKey)>,
        /// Whether the scripts are built in, so that their keys never change.
        is_built_in: bool,
        changed_key: ChangedKey,
    },
}

/// The treatment of a code that was created when the lesson had another key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChangedKey {
    Refuse,
    /// The teacher has corrected the key, so the current one counts.
    UseCurrent,
}

/// The score that a student's result code certifies.
pub struct Grade {
    pub points: usize,
    pub total: usize,
    /// The score as a sentence.
    pub summary: String,
    /// Text for the remark column of a graded table.
    pub remark: String,
    /// Whether the code could belong to another lesson with as many questions.
    pub lacks_lesson_name: bool,
    /// Reasons to check the grade, such as a code that could belong to another lesson.
    pub warnings: Vec<String>,
}

impl Grade {
    fn new(points: usize, total: usize, summary: String, remark: String) -> Grade {
        Grade { points, total, summary, remark, lacks_lesson_name: false, warnings: Vec::new() }
    }

    pub fn is_full(&self) -> bool {
        self.points == self.total
    }
}

impl Assignment {
    pub fn built_in(name: &str, scripts: impl IntoIterator<Item = Script>) -> Assignment {
        Assignment::of_scripts(Some(name), scripts, true)
    }

    /// Returns the assignment of a teacher's script, with the name of its file.
    pub fn of_own_script(name: Option<&str>, script: Script) -> Assignment {
        Assignment::of_scripts(name, [script], false)
    }

    fn of_scripts(
        name: Option<&str>,
        scripts: impl IntoIterator<Item = Script>,
        is_built_in: bool,
    ) -> Assignment {
        Assignment::Scripts {
            name: name.map(str::to_owned),
            scripts: scripts.into_iter().map(|script| (script, AnswerKey::default())).collect(),
            is_built_in,
            changed_key: ChangedKey::Refuse,
        }
    }

    pub fn uses_current_key(&self) -> bool {
        matches!(self, Assignment::Scripts { changed_key: ChangedKey::UseCurrent, .. })
    }

    pub fn use_current_key(&mut self, is_used: bool) {
        if let Assignment::Scripts { changed_key, .. } = self {
            *changed_key = if is_used { ChangedKey::UseCurrent } else { ChangedKey::Refuse };
        }
    }

    /// Returns the best grade of all result codes in `texts`, or else the first error. Returns `None` if there
    /// is nothing like a code.
    pub fn best<'a>(&self, texts: impl IntoIterator<Item = &'a str>) -> Option<Result<Grade, GradeError>> {
        let mut valid = Vec::new();
        let mut first_error = None;
        for code in texts.into_iter().flat_map(|text| self.codes_in(text)) {
            match self.check(&code) {
                Ok(grade) => {
                    valid.push((code.to_lowercase().replace(|ch: char| !ch.is_alphanumeric(), ""), grade))
                }
                Err(error) => first_error = first_error.or(Some(error)),
            }
        }
        // One code may be found both with and without the text around it.
        let differ =
            valid.windows(2).any(|pair| !pair[0].0.contains(&pair[1].0) && !pair[1].0.contains(&pair[0].0));
        let Some((_, mut best)) = valid.into_iter().rev().max_by_key(|(_, grade)| grade.points) else {
            return first_error.map(Err);
        };
        if differ {
            best.warnings.push(remarks::SEVERAL_CODES.to_string());
        }
        Some(Ok(best))
    }

    /// Returns the first intact code in `text`, which may belong to another task.
    fn intact_code(&self, text: &str) -> Option<String> {
        self.codes_in(text).into_iter().find(|code| student_result::is_intact(code))
    }

    /// Returns the possible codes in `text`. A file's encoding may have garbled a lesson name that is not ASCII.
    fn codes_in(&self, text: &str) -> Vec<String> {
        let mut found: Vec<String> = codes::candidates(text).into_iter().map(str::to_owned).collect();
        if let Assignment::Scripts { name: Some(name), .. } = self
            && !name.is_ascii()
            && found.iter().all(|code| student_result::lesson_of_code(code).is_none())
        {
            found.extend(student_result::restore_codes(name, text));
        }
        found
    }

    /// Verifies a result code and returns its grade.
    fn check(&self, code: &str) -> Result<Grade, GradeError> {
        let (name, scripts, is_built_in) = match self {
            Assignment::Practice(filter) => return grade_practice(code, *filter),
            Assignment::Scripts { name, scripts, is_built_in, .. } => {
                (name.as_deref(), scripts, *is_built_in)
            }
        };
        if name.is_none()
            && let Some(lesson) = student_result::lesson_of_code(code)
            && !scripts
                .iter()
                .any(|(script, _)| student_result::name_of_title(script).as_ref() == Some(&lesson))
        {
            return Err(GradeError::NamedLesson(lesson));
        }
        let mut checked = Err(Uncheckable::Script(None));
        for (script, key) in scripts {
            checked = student_result::check_with_key(name, script, key, code);
            // A code fits at most one of a lesson and the challenge with the same name.
            if matches!(checked, Ok(_) | Err(Uncheckable::OtherKey(_))) {
                break;
            }
        }
        let mut grade = match checked {
            Ok(reached) => Grade::from(reached),
            Err(Uncheckable::OtherKey(reached)) if self.uses_current_key() => {
                Grade { warnings: vec![remarks::REGRADED.to_string()], ..Grade::from(reached) }
            }
            Err(error) => return Err(error.into()),
        };
        grade.lacks_lesson_name = codes::lacks_lesson_name(code);
        if grade.lacks_lesson_name {
            grade.warnings.push(cli::LESSON_UNCHECKED.to_string());
        }
        if !is_built_in && student_result::lacks_fingerprint(code) {
            grade.warnings.push(remarks::KEY_UNCHECKED.to_string());
        }
        Ok(grade)
    }
}

/// Grades a result code for practice questions. The grade's remark lists the questions.
fn grade_practice(code: &str, filter: Option<QuestionFilter>) -> Result<Grade, GradeError> {
    // Generating the questions is slow, and their names already show whether they belong to another task.
    if let (Some(filter), Some(Some(unmarked))) = (filter, student_result::parse_series(code)) {
        check_questions(&unmarked, filter)?;
    }
    let series = student_result::series(code).unwrap_or(Err(Uncheckable::Other))?;
    let (points, total) = series.marks();
    let questions: Vec<String> = series.given().map(|(name, _)| name.to_string()).collect();
    let remark = questions.join(", ");
    Ok(Grade::new(points, total, format!("{} ({remark})", questions_right(points, total)), remark))
}

/// Checks that `series` has the number, kind and level of questions that `filter` asks for.
fn check_questions(series: &Series, filter: QuestionFilter) -> Result<(), GradeError> {
    let count = series.given().count();
    if count != filter.length() {
        return Err(GradeError::QuestionCount { found: count, expected: filter.length() });
    }
    for (index, (name, _)) in series.given().enumerate() {
        // The study's quiz is asked only by name, and a seed selects only the first question.
        let fits = filter.kind.map_or(name.kind != QuestionKind::Study, |kind| kind == name.kind)
            && (name.kind == QuestionKind::Study || filter.level.is_none_or(|level| level == name.level))
            && filter.quiz.is_none_or(|quiz| quiz.at(index).allows(name))
            && (index > 0 || filter.seed.is_none_or(|seed| seed == name.seed));
        if !fits {
            return Err(GradeError::OtherQuestion(name));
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
