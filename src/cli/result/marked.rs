//! What students are marked for: a lesson, a challenge, exam questions, or a script of the teacher's own.

use crate::cli::host::Host;
use crate::cli::listed::{name_in, not_found};
use crate::cli::outcome::Outcome;
use crate::lessons;
use raftglass_run::result_code::{self, Reached, Uncheckable};
use raftglass_run::share::{FromFile, from_file};
use raftglass_script::script::Script;
use raftglass_text::lessons::questions_right;
use raftglass_text::{self as text, cli as words};

/// In the place of a file: the codes are of exam questions.
const PRACTICE: &str = "practice";

/// What codes are checked against.
pub(super) enum Marked {
    Practice,
    /// One of the page, by its name.
    Listed(String),
    /// A file.
    Own {
        file: String,
        script: Box<Script>,
    },
}

/// What a code is worth.
pub(super) struct Mark {
    pub(super) points: usize,
    pub(super) of: usize,
    /// In a sentence.
    pub(super) told: String,
    /// What a table says beside the points.
    pub(super) remark: String,
}

impl Mark {
    pub(super) fn is_full(&self) -> bool {
        self.points == self.of
    }

    pub(super) fn outcome(&self) -> Outcome {
        if self.is_full() { Outcome::Passed } else { Outcome::Failed }
    }
}

impl Marked {
    /// A lesson or challenge of the page by its name, else the script in a file.
    ///
    /// # Errors
    /// Lines that say why there is none.
    pub(super) fn named(what: &str, host: &mut dyn Host) -> Result<Marked, Vec<String>> {
        if what == PRACTICE {
            return Ok(Marked::Practice);
        }
        let name = name_in(what);
        if lessons::has(name) {
            return Ok(Marked::Listed(name.to_owned()));
        }
        let bytes = host.read(what).map_err(|why| not_found(what, &why))?;
        let why = match from_file(&bytes) {
            Ok(FromFile::Script(script)) => {
                return Ok(Marked::Own { file: what.to_owned(), script: Box::new(script) });
            }
            Ok(FromFile::Run(_)) => words::NO_MARK.to_string(),
            Err(error) => text::share_error(&error),
        };
        Err(vec![format!("{what}: error: {why}")])
    }

    pub(super) fn name(&self) -> &str {
        match self {
            Marked::Practice => PRACTICE,
            Marked::Listed(name) => name,
            Marked::Own { file, .. } => file,
        }
    }

    /// What a code is worth.
    pub(super) fn check(&self, code: &str) -> Result<Mark, Uncheckable> {
        match self {
            Marked::Practice => practised(code),
            Marked::Listed(name) => {
                lessons::check(name, code).unwrap_or(Err(Uncheckable::Other)).map(Mark::from)
            }
            Marked::Own { file, script } => {
                result_code::check_named(result_code::name_of_file(file), script, code).map(Mark::from)
            }
        }
    }
}

/// How many exam questions were answered correctly, and which they were.
fn practised(code: &str) -> Result<Mark, Uncheckable> {
    let series = result_code::series(code).unwrap_or(Err(Uncheckable::Other))?;
    let (points, of) = series.marks();
    let asked: Vec<String> = series.given().map(|(name, _)| name.to_string()).collect();
    let remark = asked.join(", ");
    Ok(Mark { points, of, told: format!("{} ({remark})", questions_right(points, of)), remark })
}

impl From<Reached> for Mark {
    fn from(reached: Reached) -> Mark {
        match reached {
            Reached::Answers(points, of) => {
                Mark { points, of, told: questions_right(points, of), remark: String::new() }
            }
            Reached::Goals(points, of) => {
                let told = words::goals_reached(points, of);
                Mark { points, of, remark: told.clone(), told }
            }
            Reached::Solved { goals, actions } => {
                let told = words::solved_with(actions);
                Mark { points: goals, of: goals, remark: told.clone(), told }
            }
        }
    }
}
