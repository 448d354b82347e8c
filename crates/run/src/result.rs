//! What somebody has reached in a lesson or a challenge, as a code that somebody else can check.
//!
//! | code | says |
//! |---|---|
//! | `answers=figure-8-2.1.0-2818` | which answer was given to each question of the lesson, from 1 on; 0 for none |
//! | `answers=2.1.0` | the same without the lesson's name and the check digits, as the first releases wrote it |
//! | `run=1.…` | the run that reaches the goals of the challenge, as a [link](super::share) has it |
//! | `practice=elected-2-71~1.3,7093` | which exam questions were answered, and how: a [series](raftglass_practice::Series), and check digits; the first releases wrote none |
//!
//! Nothing in a code says that it is right: the script is run, and the answers or actions are judged again.

use super::share::{MOST_EVENTS, ShareError, SharedBranch, SharedRun, from_fragment, to_fragment};
use raftglass_practice::Series;
use raftglass_script::script::{Challenge, Script};
use raftglass_sim::{Place, Record};
use xxhash_rust::xxh64::xxh64;

const ANSWERS: &str = "answers=";
const PRACTICE: &str = "practice=";
const RUN: &str = "run=";

/// What was reached.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reached {
    /// So many questions of a lesson were answered rightly, of so many.
    Answers(usize, usize),
    /// So many goals of a challenge were reached, of so many.
    Goals(usize, usize),
    /// A challenge was solved.
    Solved {
        /// How many goals it has.
        goals: usize,
        /// With how many actions.
        actions: usize,
    },
}

/// Why a code says nothing about a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Uncheckable {
    /// The script has neither questions nor goals, or does not come to its end.
    Script(Option<ShareError>),
    /// It is no code, or a damaged one.
    Code(ShareError),
    /// It belongs to another script.
    Other,
    /// It belongs to another lesson, that of this name.
    OtherLesson(String),
}

/// The code of the answers that were given, without what [`code_of_lesson`] adds.
#[must_use]
pub fn code_of_answers(given: &[usize]) -> String {
    format!("{ANSWERS}{}", joined(given))
}

/// The code of the answers that were given in the lesson of this name, if it has one: the number of each, from 1 on, or 0.
#[must_use]
pub fn code_of_lesson(name: Option<&str>, given: &[usize]) -> String {
    let name = name.map(|name| format!("{}-", in_code(name))).unwrap_or_default();
    let text = format!("{name}{}", joined(given));
    format!("{ANSWERS}{text}-{}", check_digits(&text))
}

/// The code of a run up to the place at which a challenge was solved.
#[must_use]
pub fn code_of_run(record: &Record, solved: Place) -> String {
    let actions = record.actions().iter().filter(|action| action.after <= solved.events).cloned().collect();
    let record = Record::new(record.setup().clone(), actions);
    let mut run = SharedRun::of(record.clone());
    run.branches = vec![SharedBranch { end: solved, ..SharedBranch::of(record) }];
    to_fragment(&run)
}

/// The code of exam questions with their answers.
#[must_use]
pub fn code_of_series(series: &Series) -> String {
    let text = series.to_string();
    format!("{PRACTICE}{text},{}", check_digits(&text))
}

/// The exam questions of a code, which can be [marked](Series::marks). `None` if the code is of something else.
///
/// # Errors
/// [`Uncheckable::Code`] for a damaged one, or one with an answer that its question does not have.
#[must_use]
pub fn series(code: &str) -> Option<Result<Series, Uncheckable>> {
    let code = as_written(code);
    let text = code.strip_prefix(PRACTICE)?;
    let whole = match text.rsplit_once(',').filter(|(_, digits)| is_number(digits)) {
        Some((text, digits)) => Some(text).filter(|text| check_digits(text) == digits),
        None => Some(text),
    };
    let marked = whole.and_then(|text| text.parse::<Series>().ok()).and_then(Series::marked);
    Some(marked.ok_or(Uncheckable::Code(ShareError::Damaged)))
}

/// Whether a text is meant to be a code, also if that is damaged.
#[must_use]
pub fn is_code(text: &str) -> bool {
    let text = text.to_lowercase();
    [ANSWERS, PRACTICE, RUN].iter().any(|kind| text.contains(kind))
}

/// Whether a text is the rest of a code of exam questions that was cut at a comma.
#[must_use]
pub fn goes_on(code: &str, rest: &str) -> bool {
    let is_question = |text: &str| text.parse::<Series>().is_ok();
    as_written(code).starts_with(PRACTICE) && (is_number(rest) || is_question(rest))
}

/// The name that a script has by its file: `quiz` for `week-5/quiz.raft`. Packages for learning platforms call all of them
/// `lesson`, which is no name.
#[must_use]
pub fn name_of_file(path: &str) -> Option<&str> {
    let file = path.rsplit(['/', '\\']).next()?;
    let name = file.strip_suffix(".raft").or_else(|| file.strip_suffix(".txt"))?;
    Some(name).filter(|name| !["", "lesson"].contains(name))
}

/// What a code says that was given for this script, whatever lesson it names.
///
/// # Errors
/// [`Uncheckable`].
pub fn check(script: &Script, code: &str) -> Result<Reached, Uncheckable> {
    check_named(None, script, code)
}

/// What a code says that was given for the script of this name.
///
/// # Errors
/// [`Uncheckable`]; [`Uncheckable::OtherLesson`] if the code names another lesson.
pub fn check_named(name: Option<&str>, script: &Script, code: &str) -> Result<Reached, Uncheckable> {
    let code = code.trim();
    let answers = Answers::of(code).transpose()?;
    match (Challenge::of(script), answers) {
        (Some(challenge), None) => check_run(&challenge, code),
        (None, Some(Answers { lesson: Some(lesson), .. }))
            if name.is_some_and(|name| in_code(name) != lesson) =>
        {
            Err(Uncheckable::OtherLesson(lesson))
        }
        (None, Some(Answers { given, .. })) => check_answers(script, &given),
        (Some(_), Some(Answers { lesson, .. })) => {
            Err(lesson.map_or(Uncheckable::Other, Uncheckable::OtherLesson))
        }
        (None, None) => Err(match from_fragment(code) {
            Some(Ok(_)) => Uncheckable::Other,
            Some(Err(error)) => Uncheckable::Code(error),
            None => Uncheckable::Code(ShareError::NotALink),
        }),
    }
}

/// The answers of a code.
struct Answers {
    /// The name of their lesson, if the code has it.
    lesson: Option<String>,
    given: Vec<usize>,
}

impl Answers {
    /// `None` if the code has none.
    fn of(code: &str) -> Option<Result<Answers, Uncheckable>> {
        let code = as_written(code);
        let text = code.strip_prefix(ANSWERS)?;
        Some(Answers::read(text).ok_or(Uncheckable::Code(ShareError::Damaged)))
    }

    /// `None` after a slip of typing.
    fn read(text: &str) -> Option<Answers> {
        let Some((text, digits)) = text.rsplit_once('-') else {
            return Some(Answers { lesson: None, given: numbers(text)? });
        };
        if check_digits(text) != digits {
            return None;
        }
        let (lesson, given) = text.rsplit_once('-').map_or((None, text), |(name, given)| (Some(name), given));
        Some(Answers { lesson: lesson.map(str::to_owned), given: numbers(given)? })
    }
}

/// A code before phones and word processors gave it a large first letter, other hyphens, or a full stop.
fn as_written(code: &str) -> String {
    let code = code.to_lowercase().replace(['\u{2010}', '\u{2011}', '–', '−'], "-");
    code.trim_matches(|letter: char| !letter.is_alphanumeric()).to_owned()
}

/// The name of a lesson, such as that of somebody's file, as a code can have it: in mails, forms and command lines.
fn in_code(name: &str) -> String {
    name.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "-")
}

/// Of 10,000 slips of typing, one is not noticed.
fn check_digits(text: &str) -> String {
    format!("{:04}", xxh64(text.as_bytes(), 0) % 10_000)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|letter| letter.is_ascii_digit())
}

fn joined(given: &[usize]) -> String {
    given.iter().map(usize::to_string).collect::<Vec<_>>().join(".")
}

fn numbers(given: &str) -> Option<Vec<usize>> {
    given.split('.').map(|number| number.parse().ok()).collect()
}

fn check_answers(script: &Script, given: &[usize]) -> Result<Reached, Uncheckable> {
    let failed = |failure| Uncheckable::Script(Some(ShareError::Failed(failure)));
    let questions = script.questions().map_err(failed)?;
    if questions.is_empty() {
        return Err(Uncheckable::Script(None));
    }
    if given.len() != questions.len() {
        return Err(Uncheckable::Other);
    }
    let mut points = 0;
    for (question, answer) in questions.iter().zip(given) {
        let right = match answer.checked_sub(1) {
            None => &false,
            Some(answer) => question.right.get(answer).ok_or(Uncheckable::Code(ShareError::Damaged))?,
        };
        points += usize::from(*right);
    }
    Ok(Reached::Answers(points, questions.len()))
}

fn check_run(challenge: &Challenge, code: &str) -> Result<Reached, Uncheckable> {
    let run = from_fragment(code).unwrap_or(Err(ShareError::NotALink)).map_err(Uncheckable::Code)?;
    if run.events() > MOST_EVENTS {
        return Err(Uncheckable::Code(ShareError::TooLarge));
    }
    let branch = run.branches.first().ok_or(Uncheckable::Code(ShareError::NoSetup))?;
    let judged = challenge.judge(&branch.record, branch.end.events);
    let judged = judged.map_err(|_| Uncheckable::Code(ShareError::Damaged))?;
    if judged.begins_otherwise {
        return Err(Uncheckable::Other);
    }
    let goals = challenge.goals.len();
    Ok(match judged.solved {
        Some(_) => Reached::Solved { goals, actions: judged.actions },
        None => Reached::Goals(judged.reached, goals),
    })
}
