//! Tells a heading with a sample code, such as `Your code (e.g. answers=…)`, from a student who writes a sentence.

use super::cells::{Identifier, cell, columns_with_code, filled_width, resembles_student};
use super::codes::{holds_code, words_before_code};

/// Phrases that introduce a sample in the product's languages. In other languages, the teacher is asked.
const SAMPLE_PHRASES: [&str; 6] = ["e.g", "example", "such as", "例如", "示例", "比如"];

/// The author of a row with a code, as far as its form shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Author {
    Student,
    /// The row has words that no student has. It is a student's if a header is above it, and otherwise unclear.
    StudentBelowHeader,
    Unclear,
    /// The row is a heading or a title.
    Teacher,
}

/// Compares a `row` that has a code with some `later` rows that have one.
pub(super) fn author(row: &[String], later: &[&[String]]) -> Author {
    let Some(introductions) = own_introductions(row, later) else { return Author::Student };
    let is_above_codes =
        |column: usize| later.is_empty() || later.iter().any(|student| holds_code(cell(student, column)));
    let has_one_cell = filled_width(row) == 1;
    let is_title = has_one_cell && !is_above_codes(0);
    let is_bracketed = introductions.iter().any(|words| has_open_bracket(words));
    let lacks_identifier = !later.is_empty()
        && Identifier::of(row, 0).is_none()
        && later.iter().all(|student| Identifier::of(student, 0).is_some());
    // In plain lines, the words in front of a code are the student's name.
    let is_among_plain_lines =
        has_one_cell && later.iter().any(|student| !words_before_code(cell(student, 0)).is_empty());

    if is_title || introductions.iter().any(|words| ends_with_sample_phrase(words)) {
        return Author::Teacher;
    }
    if !columns_with_code(row).any(is_above_codes) {
        return Author::Student;
    }
    match (is_bracketed, lacks_identifier) {
        (true, true) => Author::Teacher,
        (true, false) | (false, true) => Author::Unclear,
        (false, false) if is_among_plain_lines => Author::Student,
        (false, false) => Author::StudentBelowHeader,
    }
}

/// Returns the words in front of each code in `row`. Returns `None` if the row has the form of a student's: it has
/// their kind of identifier, a code without words, or the words of a `later` row.
fn own_introductions(row: &[String], later: &[&[String]]) -> Option<Vec<String>> {
    if resembles_student(row, later) {
        return None;
    }
    let mut introductions = Vec::new();
    for column in columns_with_code(row) {
        let words = words_before_code(cell(row, column));
        let is_repeated = later.iter().any(|student| words_before_code(cell(student, column)) == words);
        if is_repeated || !words.contains(char::is_alphabetic) {
            return None;
        }
        introductions.push(words);
    }
    Some(introductions)
}

fn ends_with_sample_phrase(words: &str) -> bool {
    let words = words.trim_end_matches(|letter: char| !letter.is_alphanumeric());
    SAMPLE_PHRASES.iter().any(|phrase| words.ends_with(phrase))
}

/// Returns whether `words` end inside a remark in brackets, as `Code (z. B. ` does.
fn has_open_bracket(words: &str) -> bool {
    words
        .rsplit_once(['(', '（'])
        .is_some_and(|(_, inside)| inside.contains(char::is_alphabetic) && !inside.contains([')', '）']))
}
