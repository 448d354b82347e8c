//! The printed exam, its answer key, and the messages of `raftglass exam`.

use super::Label;
use raftglass_practice::{FilterError, Kind};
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

pub fn version(letter: char) -> String {
    t!("Raft exam, version {letter}", letter)
}

pub fn key_of(letter: char) -> String {
    t!("Key to version {letter}", letter)
}

/// A question's number. The letter shows the version on each page.
pub fn number(letter: char, number: usize) -> String {
    format!("{letter}\u{a0}{number}")
}

pub fn points(points: u32) -> String {
    if points == 1 { t!("1 point").to_owned() } else { t!("{points} points", points) }
}

pub fn points_of(all: u32) -> String {
    t!("Points: ____ of {all}", all)
}

pub fn seed(seed: u64) -> String {
    t!(
        "Seed: {seed}. Whoever knows it can print this key: raftglass exam --seed {seed}, with the same options.",
        seed
    )
}

pub fn seed_of_trace(seed: u64) -> String {
    t!("Seed: {seed}. Whoever knows it can print this key: raftglass exam --trace FILE --seed {seed}.", seed)
}

/// The line of a trace that a question is about, and its event.
pub fn at_line(names: &Trace, test: &Test, event: &Event) -> String {
    let test = if test.name.is_empty() { String::new() } else { format!("{}. ", test.name) };
    let (happens, _) = super::traces::event(names, event);
    test + &t!("Line {line} of the trace: {happens}.", line = event.line, happens)
}

/// Between [`at_line`] and the assumptions.
pub const JUST_BEFORE: Label = label!("These were your servers' logs just before. Assume from there:");

pub const NO_MOMENT: Label = label!(
    "Cannot generate questions from this trace. It must have the messages of 3 to 9 servers since their first start, and no error at the beginning."
);

pub fn few_moments(questions: usize) -> String {
    t!("This trace yields only {questions} questions.", questions)
}

pub fn not_together(option: &str, other: &str) -> String {
    t!("{option} cannot be used together with {other}.", option, other)
}

pub const NO_TRACE: Label = label!("--trace needs a file name, such as /tmp/trace.");

pub const NO_FILE: Label = label!("-o needs a file name, such as exam.html.");
/// For a build without a source of random numbers.
pub const NO_SEED: Label =
    label!("No random seed is available. Specify one: raftglass exam --seed 48392017465512.");

pub fn written(sheet: &str, key: &str) -> String {
    t!("{sheet}: the exam to print. {key}: the key, which has the seed.", sheet, key)
}

pub fn written_quiz(sheet: &str, key: &str) -> String {
    t!("{sheet}: the quiz to print. {key}: the key, with the marking rules.", sheet, key)
}

pub fn each_version(sheets: &str) -> String {
    t!("{sheets}: one version each, to print on both sides.", sheets)
}

pub fn saved(file: &str) -> String {
    t!("Wrote {file}.", file)
}

pub fn out_of_range(option: &str, most: usize) -> String {
    t!("{option} needs a number from 1 to {most}.", option, most)
}

pub fn newer_seed(seed: u64) -> String {
    t!("Seed {seed} is from a newer version of Raftglass.", seed)
}

pub fn unwanted(unwanted: &FilterError) -> String {
    match unwanted {
        FilterError::NoKind(word) => no_kind(word),
        FilterError::NewerSeed(seed) => newer_seed(*seed),
    }
}

pub fn no_kind(word: &str) -> String {
    let kinds: Vec<&str> = Kind::ALL.iter().map(|kind| kind.name()).collect();
    t!("Unknown question kind “{word}”. The kinds are: {kinds}.", word, kinds = kinds.join(", "))
}
