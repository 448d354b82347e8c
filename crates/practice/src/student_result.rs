//! Result codes, with which a student reports the outcome of a lesson, challenge or exam for a teacher to
//! verify.
//!
//! | code | contents |
//! |---|---|
//! | `answers=figure-8-2.1.0-FFFFFFCCCC` | lesson name, the answer to each question (from 1; 0 for none), the key's [`fingerprint`], and check digits |
//! | `answers=figure-8-2.1.0-2818` | the same without a fingerprint, as releases up to 0.9.1 wrote it |
//! | `answers=2.1.0` | only the answers, as the first releases wrote them |
//! | `run=1.…` | the run that solves the challenge, encoded as in a [link](raftglass_run::share) |
//! | `practice=elected-2-71~1.3,7093` | a [series](Series) of exam questions with answers, and check digits (absent in the first releases) |
//!
//! A code contains no score. Checking it runs the script and grades the answers or actions again.

use crate::Series;
use raftglass_run::share::{MAX_EVENTS, ShareError, SharedBranch, SharedRun, from_fragment, to_fragment};
use raftglass_script::script::{Attempt, Challenge, Failure, QuizQuestion, Script, WhyFailed};
use raftglass_sim::{Place, Record};
use std::cell::OnceCell;
use xxhash_rust::xxh64::xxh64;

const ANSWERS_PREFIX: &str = "answers=";
const PRACTICE_PREFIX: &str = "practice=";
const RUN_PREFIX: &str = "run=";
/// Number of check digits at the end of a code.
pub const CHECK_DIGITS: usize = 4;
const FINGERPRINT_DIGITS: usize = 6;

/// The score obtained by checking a result code (a student's encoded answers or solution).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reached {
    /// A lesson's score: the number of correct answers and the number of questions.
    Answers(usize, usize),
    /// An unsolved challenge: the number of goals reached and the total number of goals.
    Goals(usize, usize),
    /// A solved challenge.
    Solved {
        /// Number of goals in the challenge.
        goals: usize,
        /// Number of actions used to solve it.
        actions: usize,
    },
}

/// The reason why a result code (a student's encoded answers or solution) cannot be checked against a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Uncheckable {
    /// The script fails with the given error, or (`None`) has neither questions nor goals.
    Script(Option<ShareError>),
    /// The text is not a result code, or the code is corrupt.
    Code(ShareError),
    /// The code belongs to another script.
    Other,
    /// The code belongs to another lesson, whose name is given.
    OtherLesson(String),
    /// The positions of the lesson's correct answers have changed since the code was created. The score is the one
    /// under the current key, which is right only if the key was corrected, and no answer has moved.
    OtherKey(Reached),
}

/// Encodes lesson answers as a result code such as `answers=2.1.0`, without lesson name or check digits. Each
/// answer is a number starting at 1, or 0 if unanswered.
#[must_use]
pub fn code_of_answers(given: &[usize]) -> String {
    format!("{ANSWERS_PREFIX}{}", format_answers(given))
}

/// Encodes lesson answers as a result code with the optional lesson name, the fingerprint of the optional `key`, and
/// check digits. Each answer is a number starting at 1, or 0 if unanswered.
#[must_use]
pub fn code_of_lesson(name: Option<&str>, given: &[usize], key: Option<&[QuizQuestion]>) -> String {
    encode_answers(name, given, &key.map(fingerprint).unwrap_or_default())
}

/// Returns six digits that depend only on the positions of each question's correct answers. They miss one change in
/// a million.
#[must_use]
pub fn fingerprint(key: &[QuizQuestion]) -> String {
    let positions = |question: &QuizQuestion| {
        let correct = (1..).zip(&question.right).filter(|(_, right)| **right);
        format_answers(&correct.map(|(position, _)| position).collect::<Vec<_>>())
    };
    let text = key.iter().map(positions).collect::<Vec<_>>().join(",");
    format!("{:06}", xxh64(text.as_bytes(), 0) % 1_000_000)
}

fn encode_answers(name: Option<&str>, given: &[usize], fingerprint: &str) -> String {
    let name = name.map(|name| format!("{}-", slugify(name))).unwrap_or_default();
    let text = format!("{name}{}", format_answers(given));
    format!("{ANSWERS_PREFIX}{text}-{}", closing_digits(&text, fingerprint))
}

/// Returns the end of an `answers=` code: `fingerprint`, which may be empty, and the check digits of it and `text`.
fn closing_digits(text: &str, fingerprint: &str) -> String {
    let separator = if fingerprint.is_empty() { "" } else { "-" };
    format!("{fingerprint}{}", check_digits(&format!("{text}{separator}{fingerprint}")))
}

/// Returns the fingerprint in the closing `digits` of an `answers=` code. It is empty in a code of an earlier release.
fn fingerprint_in(digits: &str) -> &str {
    digits.get(..FINGERPRINT_DIGITS).unwrap_or_default()
}

/// Encodes a student's solution of a challenge as a `run=` result code: the actions of `record` up to the
/// position `solved`.
#[must_use]
pub fn code_of_run(record: &Record, solved: Place) -> String {
    let actions = record.actions().iter().filter(|action| action.after <= solved.events).cloned().collect();
    let record = Record::new(record.setup().clone(), actions);
    let mut run = SharedRun::of(record.clone());
    run.branches = vec![SharedBranch { end: solved, ..SharedBranch::of(record) }];
    to_fragment(&run)
}

/// Encodes a series of exam questions and their answers as a result code.
#[must_use]
pub fn code_of_series(series: &Series) -> String {
    let text = series.to_string();
    format!("{PRACTICE_PREFIX}{text},{}", check_digits(&text))
}

/// Decodes a `practice=` result code into exam questions with a student's answers, ready to be
/// [graded](Series::marks). Returns `None` for other kinds of code.
///
/// # Errors
/// Returns [`Uncheckable::Code`] if the code is corrupt or contains an answer that its question does not
/// offer.
#[must_use]
pub fn series(code: &str) -> Option<Result<Series, Uncheckable>> {
    let marked = parse_series(code)?.and_then(Series::marked);
    Some(marked.ok_or(Uncheckable::Code(ShareError::Damaged)))
}

/// Decodes a `practice=` code without generating its questions. The inner option is `None` if it is corrupt.
#[doc(hidden)]
#[must_use]
pub fn parse_series(code: &str) -> Option<Option<Series>> {
    let code = normalize_code(code);
    let text = code.strip_prefix(PRACTICE_PREFIX)?;
    let verified = match split_check_digits(text) {
        Some((text, digits)) => Some(text).filter(|text| check_digits(text) == digits),
        None => Some(text),
    };
    Some(verified.and_then(|text| text.parse().ok()))
}

/// Splits the text after `practice=` into the series and its check digits, if it has any.
fn split_check_digits(text: &str) -> Option<(&str, &str)> {
    text.rsplit_once(',').filter(|(_, digits)| is_number(digits))
}

/// Returns whether `code` is an undamaged result code of any task. It runs no script and generates no question.
#[must_use]
pub fn is_intact(code: &str) -> bool {
    matches!(Answers::from_code(code), Some(Ok(_)))
        || matches!(parse_series(code), Some(Some(_)))
        || matches!(from_fragment(code.trim()), Some(Ok(_)))
}

/// Returns whether `text` contains the prefix of a result code (`answers=`, `practice=` or `run=`), even if
/// the code is corrupt, or is an intact code of a named lesson without its prefix.
#[must_use]
pub fn is_code(text: &str) -> bool {
    let text = text.to_lowercase();
    [ANSWERS_PREFIX, PRACTICE_PREFIX, RUN_PREFIX].iter().any(|kind| text.contains(kind))
        || Answers::from_code(&text).is_some()
}

/// Returns the series in a `practice=` code that has no check digits.
fn unchecked_series(code: &str) -> Option<String> {
    let code = normalize_code(code);
    code.strip_prefix(PRACTICE_PREFIX).filter(|text| split_check_digits(text).is_none()).map(str::to_owned)
}

/// Returns whether `rest` continues the `practice=` result code `code`, which was split at a comma: as a further
/// question, or as its check digits.
#[must_use]
pub fn is_continuation(code: &str, rest: &str) -> bool {
    unchecked_series(code).is_some_and(|text| check_digits(&text) == rest || rest.parse::<Series>().is_ok())
}

/// Returns whether `code` is a `practice=` code without check digits, and `rest` could be check digits, or what is left of them.
#[must_use]
pub fn may_be_check_digits(code: &str, rest: &str) -> bool {
    rest.len() <= CHECK_DIGITS && is_number(rest) && unchecked_series(code).is_some()
}

/// Returns the lesson name for a script's path: `quiz` for `week-5/quiz.raft`.
///
/// Returns `None` unless the extension is `.raft` or `.txt`, and for the name `lesson`, which packages for
/// learning platforms use for every script.
#[must_use]
pub fn name_of_file(path: &str) -> Option<&str> {
    let file = path.rsplit(['/', '\\']).next()?;
    let name = file.strip_suffix(".raft").or_else(|| file.strip_suffix(".txt"))?;
    Some(name).filter(|name| !["", "lesson"].contains(name))
}

/// Returns a lesson name for a script without a file: the first words of its title.
#[doc(hidden)]
#[must_use]
pub fn name_of_title(script: &Script) -> Option<String> {
    let slug = slugify(script.title()?);
    let words: Vec<&str> = slug.split('-').filter(|word| !word.is_empty()).take(6).collect();
    Some(words.join("-")).filter(|name| !name.is_empty())
}

/// Returns the codes of the lesson `name` whose answers and check digits are in `text`, whatever precedes them.
#[doc(hidden)]
#[must_use]
pub fn restore_codes(name: &str, text: &str) -> Vec<String> {
    let text = normalize_code(text);
    let parts: Vec<&str> = text.split('-').collect();
    let restore = |pair: &[&str]| {
        let given = parse_answers(pair[0])?;
        let digits = pair[1]
            .split(|ch: char| !ch.is_ascii_digit())
            .next()
            .filter(|digits| digits.len() >= CHECK_DIGITS)?;
        let codes = [name, original_name(name)]
            .map(|name| encode_answers(Some(name), &given, fingerprint_in(digits)));
        codes.into_iter().find(|code| code.ends_with(digits))
    };
    parts.windows(2).filter_map(restore).collect()
}

/// Returns the lesson name in an intact `answers=` result code.
#[doc(hidden)]
#[must_use]
pub fn lesson_of_code(code: &str) -> Option<String> {
    Answers::from_code(code)?.ok()?.lesson
}

/// Returns whether `code` is an intact `answers=` result code without the [`fingerprint`] of its key.
#[doc(hidden)]
#[must_use]
pub fn lacks_fingerprint(code: &str) -> bool {
    matches!(Answers::from_code(code), Some(Ok(Answers { fingerprint: None, .. })))
}

/// Grades a result code (a student's encoded answers or solution) against `script`, ignoring any lesson name
/// in the code.
///
/// # Errors
/// Returns [`Uncheckable`] if the code is invalid or does not match the script, or if the script fails.
pub fn check(script: &Script, code: &str) -> Result<Reached, Uncheckable> {
    check_named(None, script, code)
}

/// Grades a result code (a student's encoded answers or solution) against `script`, and verifies that any
/// lesson name in the code matches `name`.
///
/// # Errors
/// Returns [`Uncheckable`] if the code is invalid, belongs to another script or lesson, or if the script
/// fails.
pub fn check_named(name: Option<&str>, script: &Script, code: &str) -> Result<Reached, Uncheckable> {
    check_with_key(name, script, &AnswerKey::default(), code)
}

/// The correct answers of a lesson, or the starting state of a challenge, computed on first use.
#[doc(hidden)]
#[derive(Debug, Default)]
pub struct AnswerKey {
    questions: OnceCell<Result<Vec<QuizQuestion>, Failure>>,
    start: OnceCell<Result<Attempt, Failure>>,
}

/// Grades a result code as [`check_named`] does. Calls with the same `key` run the script only once.
#[doc(hidden)]
pub fn check_with_key(
    name: Option<&str>,
    script: &Script,
    key: &AnswerKey,
    code: &str,
) -> Result<Reached, Uncheckable> {
    let code = code.trim();
    let answers = Answers::from_code(code).transpose()?;
    match (Challenge::of(script), answers) {
        (Some(challenge), None) => check_run(&challenge, key, code),
        (None, Some(Answers { lesson: Some(lesson), .. }))
            if name.is_some_and(|name| ![name, original_name(name)].map(slugify).contains(&lesson)) =>
        {
            Err(Uncheckable::OtherLesson(lesson))
        }
        (None, Some(answers)) => check_answers(script, key, &answers),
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

/// The contents of an `answers=` result code: a student's answers to the questions of a lesson.
struct Answers {
    /// Name of the lesson, if the code includes it.
    lesson: Option<String>,
    given: Vec<usize>,
    /// Fingerprint of the key with which the student took the lesson, if the code includes it.
    fingerprint: Option<String>,
}

impl Answers {
    /// Decodes an `answers=` result code. Returns `None` for other kinds of code.
    fn from_code(code: &str) -> Option<Result<Answers, Uncheckable>> {
        let code = normalize_code(code);
        let Some(text) = code.strip_prefix(ANSWERS_PREFIX) else {
            let is_named = |answers: &Answers| {
                answers.lesson.as_ref().is_some_and(|name| name.contains(char::is_alphabetic))
            };
            return Answers::parse(&code).filter(is_named).map(Ok);
        };
        Some(Answers::parse(text).ok_or(Uncheckable::Code(ShareError::Damaged)))
    }

    /// Parses the text after `answers=`. Returns `None` if it is malformed or the check digits do not match.
    fn parse(text: &str) -> Option<Answers> {
        let Some((text, digits)) = text.rsplit_once('-') else {
            return Some(Answers { lesson: None, given: parse_answers(text)?, fingerprint: None });
        };
        let fingerprint = fingerprint_in(digits);
        if closing_digits(text, fingerprint) != digits {
            return None;
        }
        let (lesson, given) = text.rsplit_once('-').map_or((None, text), |(name, given)| (Some(name), given));
        let fingerprint = Some(fingerprint.to_owned()).filter(|digits| !digits.is_empty());
        Some(Answers { lesson: lesson.map(str::to_owned), given: parse_answers(given)?, fingerprint })
    }
}

/// Undoes the changes that phones and word processors make to a code: capitalization, typographic hyphens and
/// surrounding punctuation.
fn normalize_code(code: &str) -> String {
    let code = code.to_lowercase().replace(['\u{2010}', '\u{2011}', '–', '−'], "-");
    code.trim_matches(|ch: char| !ch.is_alphanumeric()).to_owned()
}

/// Removes what browsers, file managers and editors add to the name of a copy: `quiz` for `quiz (1)`,
/// `quiz - Copy` and `quiz.raft`.
fn original_name(mut name: &str) -> &str {
    loop {
        let number = name
            .strip_suffix(')')
            .and_then(|rest| rest.rsplit_once('('))
            .filter(|(_, number)| is_number(number));
        let suffix = || {
            [".raft", " - Copy", " copy", " (copy)", " - 副本"]
                .iter()
                .find_map(|suffix| name.strip_suffix(suffix))
        };
        match number.map(|(rest, _)| rest).or_else(suffix) {
            Some(rest) => name = rest.trim_end(),
            None => return name,
        }
    }
}

/// Lowercases a lesson name and replaces non-alphanumeric characters with hyphens, so that it is safe in
/// emails, forms and command lines.
fn slugify(name: &str) -> String {
    name.to_lowercase().replace(|ch: char| !ch.is_alphanumeric(), "-")
}

/// Returns a four-digit decimal checksum of `text`, which misses one typo in 10,000.
fn check_digits(text: &str) -> String {
    format!("{:04}", xxh64(text.as_bytes(), 0) % 10_000)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|ch| ch.is_ascii_digit())
}

fn format_answers(given: &[usize]) -> String {
    given.iter().map(usize::to_string).collect::<Vec<_>>().join(".")
}

fn parse_answers(given: &str) -> Option<Vec<usize>> {
    given.split('.').map(|number| number.parse().ok()).collect()
}

fn check_answers(script: &Script, key: &AnswerKey, answers: &Answers) -> Result<Reached, Uncheckable> {
    let failed = |failure: &Failure| Uncheckable::Script(Some(ShareError::Failed(failure.clone())));
    let questions = key.questions.get_or_init(|| script.questions()).as_ref().map_err(failed)?;
    if questions.is_empty() {
        return Err(Uncheckable::Script(None));
    }
    if answers.given.len() != questions.len() {
        return Err(Uncheckable::Other);
    }
    let reached = Reached::Answers(count_correct(questions, &answers.given), questions.len());
    if answers.fingerprint.as_ref().is_some_and(|own| *own != fingerprint(questions)) {
        return Err(Uncheckable::OtherKey(reached));
    }
    if questions.iter().zip(&answers.given).any(|(question, answer)| *answer > question.right.len()) {
        return Err(Uncheckable::Code(ShareError::Damaged));
    }
    Ok(reached)
}

/// Returns the number of correct answers in `given`. Each is a number starting at 1, or 0 if unanswered.
#[must_use]
pub fn count_correct(key: &[QuizQuestion], given: &[usize]) -> usize {
    let is_correct = |(question, answer): &(&QuizQuestion, &usize)| {
        answer.checked_sub(1).and_then(|index| question.right.get(index)) == Some(&true)
    };
    key.iter().zip(given).filter(is_correct).count()
}

fn check_run(challenge: &Challenge, key: &AnswerKey, code: &str) -> Result<Reached, Uncheckable> {
    let run = from_fragment(code).unwrap_or(Err(ShareError::NotALink)).map_err(Uncheckable::Code)?;
    if run.events() > MAX_EVENTS {
        return Err(Uncheckable::Code(ShareError::TooLarge));
    }
    let branch = run.branches.first().ok_or(Uncheckable::Code(ShareError::NoSetup))?;
    let mut attempt =
        key.start.get_or_init(|| challenge.attempt()).clone().map_err(|failure| match failure.why {
            WhyFailed::TooManyEvents(_) => Uncheckable::Script(Some(ShareError::Failed(failure))),
            _ => Uncheckable::Other,
        })?;
    let damaged = |_| Uncheckable::Code(ShareError::Damaged);
    while !attempt.follow(&branch.record, branch.end.events, u64::MAX).map_err(damaged)? {}
    let judged = attempt.judgement();
    if judged.begins_otherwise {
        return Err(Uncheckable::Other);
    }
    let goals = challenge.goals.len();
    Ok(match judged.solved {
        Some(_) => Reached::Solved { goals, actions: judged.actions },
        None => Reached::Goals(judged.reached, goals),
    })
}
