//! The storyboard of a lesson, its dialog and command, and the warnings about a question's key.

use crate::Label;
use crate::panels::scripts::{JOINED, failed_at, failure};
use raftglass_script::script::{Doubt, Failure, Key, LineWarning, Review};

pub const STORYBOARD: Label = label!("Storyboard");
pub const ABOUT: Label = label!("The storyboard shows all steps, with the answer key or as a handout.");
/// Search terms for the palette.
pub const SYNONYMS: Label = label!("handout print answer key");
pub const WITH_KEY: Label = label!("With the answer key");
pub const DRAWING: Label = label!("Drawing the steps…");
pub const PRINT: Label = label!("Print");
pub const CORRECT: Label = label!("correct");
pub const HINTS: Label = label!("Hints");
pub const WARNING: Label = label!("Warning");
pub const NO_STEPS: Label = label!("This script has no notes, questions or goals, so it has no storyboard.");
pub const NO_SCRIPT: Label = label!("No script given. Usage: raftglass storyboard FILE.");

pub fn too_many_steps(limit: usize) -> String {
    t!("A storyboard can have at most {limit} steps.", limit)
}

pub fn step(number: usize) -> String {
    t!("Step {number}", number)
}

/// Names a line of the script by its zero-based index.
pub fn line(index: usize) -> String {
    t!("Line {line}", line = index + 1)
}

/// Lists the first words of the actions that a challenge forbids.
pub fn forbidden(words: &[&str]) -> String {
    t!("Not allowed: {actions}", actions = words.join(crate::common::servers::LIST_SEPARATOR.as_str()))
}

/// Returns the texts of a question's correct answers.
pub fn correct_answers(key: &Key) -> String {
    let correct = key.answers.iter().filter(|answer| answer.right);
    correct.map(|answer| format!("“{}”", answer.text)).collect::<Vec<_>>().join(JOINED.as_str())
}

fn evaluation_place(key: &Key) -> String {
    match key.evaluated_at {
        Some(index) => t!("line {line}", line = index + 1),
        None => t!("the end of the script").to_owned(),
    }
}

/// States where the conditions of a question's answers are evaluated.
pub fn evaluation(key: &Key) -> String {
    t!("The answers are evaluated at {place}.", place = evaluation_place(key))
}

/// Returns the warning about a key that is probably not meant, without the question's line.
pub fn doubt(key: &Key) -> Option<String> {
    let (answers, place) = (correct_answers(key), evaluation_place(key));
    Some(match key.doubt? {
        Doubt::NothingHappens => t!(
            "The key is {answers}, but nothing happens before the answers are evaluated at {place}. Put the actions \
             and a wait before that point. To ask about the present state, mark the answers with + and -.",
            answers,
            place
        ),
        Doubt::CorrectAnswerHasReason => t!(
            "The key is {answers}, but a correct answer has a “because”, which is shown only for a wrong one. If you \
             mean another key, check the answers and the waits after them. Otherwise, delete the “because”.",
            answers
        ),
        Doubt::SeveralCorrect => t!(
            "Several answers are correct: {answers}. If you mean only one, change the conditions so that only it \
             holds at {place}.",
            answers,
            place
        ),
        Doubt::Unfinished => t!(
            "The key is {answers}, but it changes once the messages and disk writes that are pending at {place} have finished. Wait longer before that point. To stop halfway on purpose, use “wait until” or “wait for”.",
            answers,
            place
        ),
        Doubt::NoneCorrect => t!("No answer is correct. Mark the correct one with +.").to_owned(),
    })
}

/// Returns the warning about a key that is probably not meant, with the question's line.
pub fn located_doubt(key: &Key) -> Option<String> {
    Some(t!("Line {line}: {warning}", line = key.line + 1, warning = doubt(key)?))
}

pub fn line_warning(warning: LineWarning) -> &'static str {
    match warning {
        LineWarning::HoldsFromStart => t!(
            "This goal holds from the start, so almost any action reaches it. Describe the change in stages, as in “no leader then leader”."
        ),
        LineWarning::LongDiagram => t!(
            "This script is too long for “show diagram”, so it is drawn as a ring. Shorten its waits, or send fewer heartbeats."
        ),
        LineWarning::IgnoresAsk => t!(
            "“write …” ignores the commands that “ask” sends. To test such a client, use “c1 answered …” or “c1 waits”."
        ),
        LineWarning::SharesMargin => t!(
            "“message” and “electable” both need the margin beside the logs, so this step labels only one of them. Show them in separate steps."
        ),
        LineWarning::NeedsRing => t!(
            "“values” and “client” are drawn on the ring, which this script hides. Remove them, or “hide ring”."
        ),
    }
}

/// Describes each doubtful key and line of a script, with its line number.
pub fn located_warnings(review: &Review) -> impl Iterator<Item = String> {
    let located = |(line, warning): &(usize, LineWarning)| {
        t!("Line {line}: {warning}", line = line + 1, warning = line_warning(*warning))
    };
    review.keys.iter().filter_map(located_doubt).chain(review.warnings.iter().map(located))
}

/// Describes the line that stopped a lesson.
pub fn located_failure(failed: &Failure) -> String {
    t!("{place}: {why}", place = failed_at(failed), why = failure(failed))
}

/// Returns the message of `raftglass storyboard` about the file that it has written.
pub fn written(file: &str) -> String {
    t!("{file}: open it in a browser to read or print it.", file)
}
