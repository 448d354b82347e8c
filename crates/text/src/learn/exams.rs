//! The printed exam, its answer key, and the messages of `raftglass exam`.

use crate::{Label, Numbering};
use raftglass_practice::{FilterError, QuestionKind};
use raftglass_trace::{Event, Test, Trace};

pub const TITLE: Label = label!("Raft exam");
pub const KEY: Label = label!("Key to the Raft exam");
pub const NAME: Label = label!("Name:");
pub const RULES: Label = label!(
    "Raft is the algorithm of Figure 2 in the extended paper, without membership changes and snapshots."
);
pub const ONE: Label = label!("Choose one answer.");
pub const ALL: Label = label!("Choose every right answer.");
pub const MARKING: Label = label!(
    "Where you choose every right answer, one mistake (a wrong tick or a missing one) costs half the points, and two cost all. Ticking nothing or everything brings none."
);
pub const NUMBER: Label = label!("Write a number:");

/// Heading of the question numbers in the answer key's table.
pub const QUESTION_ROW: Label = label!("Question number");
/// Heading of the points in the answer key's table.
pub const POINTS_ROW: Label = label!("Points");
/// Heading of the answers in the answer key's table, for an exam without versions.
pub const ANSWER_ROW: Label = label!("Right answer");

/// Returns the heading of one version's answers in the answer key's table.
pub fn version_row(letter: char) -> String {
    t!("Version {letter}", letter)
}

/// Returns the title of one version of the exam.
pub fn version(letter: char) -> String {
    t!("Raft exam, version {letter}", letter)
}

/// Returns the title of the answer key for one version.
pub fn key_of(letter: char) -> String {
    t!("Key to version {letter}", letter)
}

/// Formats a question's number after the letter of the exam's version: `A 3`.
pub fn number(letter: char, number: usize) -> String {
    format!("{letter}\u{a0}{number}")
}

pub fn points(points: u32) -> String {
    if points == 1 { t!("1 point").to_owned() } else { t!("{points} points", points) }
}

/// Returns the line of a printed exam in which the grader enters the score, out of `all` points.
pub fn points_of(all: u32) -> String {
    t!("Points: ____ of {all}", all)
}

/// Returns the answer key's note on the seed that reproduces the exam.
pub fn seed(seed: u64) -> String {
    t!(
        "Seed: {seed}. Whoever knows it can print this key: raftglass exam --seed {seed}, with the same options.",
        seed
    )
}

/// Returns the answer key's note on the seed for an exam generated from a trace.
pub fn seed_of_trace(seed: u64) -> String {
    t!("Seed: {seed}. Whoever knows it can print this key: raftglass exam --trace FILE --seed {seed}.", seed)
}

/// Describes the event of a trace that an exam question is about, with its test and line number. Indexes
/// count from 1, like those of the question.
pub fn at_line(trace: &Trace, test: &Test, event: &Event) -> String {
    let test = if test.name.is_empty() { String::new() } else { format!("{}. ", test.name) };
    let (description, _) = crate::traces::event_in(Numbering::PAPER, trace, event);
    test + &t!("Line {line} of the trace: {happens}.", line = event.line, happens = description)
}

/// Introduces the servers' logs in an exam question about a trace.
pub const JUST_BEFORE: Label = label!("These were your servers' logs just before. Assume from there:");

pub const NO_MOMENT: Label = label!(
    "Cannot generate questions from this trace. It must have the messages of 3 to 9 servers since their first start, and no error at the beginning."
);

/// Returns the message for a trace that yields only `questions` questions.
pub fn few_moments(questions: usize) -> String {
    t!("This trace yields only {questions} questions.", questions)
}

pub const REPEATS: Label = label!(
    "These kinds and levels have too few different questions, so some on a sheet are alike. Ask for fewer questions, or for more kinds."
);

/// Returns the error for a file that would be overwritten, although it is the key to the exam with `seed`.
pub fn other_key(file: &str, seed: u64) -> String {
    t!(
        "{file} is the key to another exam, with seed {seed}, so nothing was written. Choose another name with -o, such as -o exam-2.html, or delete the old key. To write that exam again, use --seed {seed}.",
        file,
        seed
    )
}

/// Returns the error for an existing answer key that would be overwritten, and cannot be read.
pub fn unreadable_key(file: &str, error: &str) -> String {
    t!(
        "Cannot check whether {file} is the key to another exam, so nothing was written. Choose another name with -o. {error}",
        file,
        error
    )
}

/// Returns the error for two conflicting options.
pub fn not_together(option: &str, other: &str) -> String {
    t!("{option} cannot be used together with {other}.", option, other)
}

pub const NO_TRACE: Label = label!("--trace needs a file name, such as /tmp/trace.");

pub const NO_FILE: Label = label!("-o needs a file name, such as exam.html.");
/// Error for `raftglass exam` without `--seed`, if no random numbers are available.
pub const NO_SEED: Label =
    label!("No random seed is available. Specify one: raftglass exam --seed 48392017465512.");

/// Returns the message that the exam was written to the file `sheet`, and its answer key to the file `key`.
pub fn written(sheet: &str, key: &str) -> String {
    t!("{sheet}: the exam to print. {key}: the key, which has the seed.", sheet, key)
}

pub fn written_quiz(sheet: &str, key: &str) -> String {
    t!("{sheet}: the quiz to print. {key}: the key, with the grading rules.", sheet, key)
}

/// Returns the message that lists the files of the exam's versions.
pub fn each_version(sheets: &str) -> String {
    t!("{sheets}: one version each, to print on both sides.", sheets)
}

pub fn saved(file: &str) -> String {
    t!("Wrote {file}.", file)
}

pub fn out_of_range(option: &str, max: usize) -> String {
    t!("{option} needs a number from 1 to {most}.", option, most = max)
}

pub fn newer_seed(seed: u64) -> String {
    t!("Seed {seed} is from a newer version of Raftglass.", seed)
}

/// Returns the error for an invalid selection of practice questions: an unknown kind, or a seed from a newer
/// version.
pub fn unwanted(error: &FilterError) -> String {
    match error {
        FilterError::NoKind(word) => no_kind(word),
        FilterError::NewerSeed(seed) => newer_seed(*seed),
    }
}

/// Returns the error for an unknown kind of question.
pub fn no_kind(word: &str) -> String {
    let kinds: Vec<&str> = QuestionKind::ALL.iter().map(|kind| kind.name()).collect();
    t!("Unknown question kind “{word}”. The kinds are: {kinds}.", word, kinds = kinds.join(", "))
}
