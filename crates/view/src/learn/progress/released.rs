//! Reads the progress that releases up to 0.10.0 stored and linked.
//!
//! Most of their words are still in use. These are not:
//!
//! | word | meaning |
//! |---|---|
//! | `figure-8@4-1` | the place in the lesson that was opened last |
//! | `worked-split-vote` | the position, where releases before 0.10.0 did not change it |
//! | `answered-rule-12-11010` | the total number of answers of a kind |
//! | `open-questions-story` | an unfinished quiz, despite three answers of the kind in its name |

use super::Progress;
use crate::learn::course::{CHAPTERS, CourseStatus, Step};
use crate::learn::lesson_bookmark::Bookmark;
use raftglass_practice::{Learner, Quiz};

/// Parses space-separated words. Unknown ones are skipped.
pub fn read(text: &str) -> CourseStatus {
    let words: Vec<String> = text.split(' ').map(|word| with_total(word, text)).collect();
    let learner = Learner::read(&words.join(" "));
    let mut progress = Progress::read(text);
    // A lesson may have been finished since its place was stored.
    for mark in with_prefix(text, "place-").filter_map(Bookmark::read) {
        if progress.is_done(mark.lesson) {
            progress.places.remove(mark.lesson);
        }
    }
    if let Some(mark) = text.split(' ').rev().find_map(Bookmark::read) {
        read_last_lesson(&mut progress, mark, text);
    }
    // Releases 0.3.0 and 0.4.0 finished a quiz with three answers of one kind, in the course or under *Practice*.
    for chapter in &CHAPTERS {
        let (quiz, skill) =
            (Step::Questions(chapter), chapter.questions.and_then(|kind| learner.skill(kind)));
        let is_open = with_prefix(text, "open-").any(|name| name == quiz.name());
        let has_answers = skill.is_some_and(|skill| skill.last.len() >= Quiz::LENGTH);
        if has_answers && !is_open && !progress.is_quiz_finished(quiz) {
            progress.finish_unscored(quiz);
        }
    }
    CourseStatus { progress, learner }
}

/// Returns whether a whole link could end with `word`. Its places and totals came first.
pub fn can_end_link(word: &str) -> bool {
    match word.split_once('-') {
        Some(("place" | "again", _)) => false,
        Some(("open", quiz)) => Step::named(quiz).is_some(),
        _ => read(word) != CourseStatus::default(),
    }
}

fn read_last_lesson(progress: &mut Progress, mark: Bookmark, text: &str) {
    let step = Step::Lesson(mark.lesson);
    if mark.is_started() {
        // Release 0.2.0 stored no position.
        progress.position = progress.position.or(step.index().map(|_| step));
        progress.last = Some(mark.lesson);
        progress.places.keep_further(mark);
    } else if progress.position == Some(step) {
        // Releases before 0.10.0 moved the position to a lesson that was only opened.
        progress.position = with_prefix(text, "worked-").find_map(Step::named).or(progress.position);
    }
}

/// Appends the total number of answers to `word`, if it is the word of a kind of question and `text` has its total.
fn with_total(word: &str, text: &str) -> String {
    let [kind, _level, _answers] = word.split('~').collect::<Vec<_>>()[..] else { return word.to_owned() };
    let total = with_prefix(text, "answered-")
        .find_map(|rest| rest.strip_prefix(kind)?.strip_prefix('-')?.split_once('-'));
    total.map_or_else(|| word.to_owned(), |(total, _)| format!("{word}~{total}"))
}

fn with_prefix<'a>(text: &'a str, prefix: &'a str) -> impl Iterator<Item = &'a str> {
    text.split(' ').filter_map(move |word| word.strip_prefix(prefix))
}
