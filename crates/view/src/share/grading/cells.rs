//! Reads the cells of a list's rows, and recognizes those that identify a student.

use super::codes::holds_code;
use std::collections::BTreeSet;

/// Moodle's placeholder for a missing response.
pub(super) const NO_RESPONSE: &str = "-";
/// A date has more digits than its year.
const YEAR_DIGITS: usize = 4;

pub(super) fn cell(row: &[String], column: usize) -> &str {
    row.get(column).map_or("", |cell| cell.trim())
}

/// Returns the number of cells up to the last one with a text. Spreadsheets pad titles with empty cells.
pub(super) fn filled_width(row: &[String]) -> usize {
    row.iter().rposition(|cell| !cell.trim().is_empty()).map_or(0, |last| last + 1)
}

pub(super) fn is_blank(row: &[String]) -> bool {
    filled_width(row) == 0
}

pub(super) fn has_code(row: &[String]) -> bool {
    columns_with_code(row).next().is_some()
}

pub(super) fn columns_with_code(row: &[String]) -> impl Iterator<Item = usize> {
    (0..row.len()).filter(|column| holds_code(&row[*column]))
}

pub(super) fn code_columns(rows: &[Vec<String>]) -> BTreeSet<usize> {
    rows.iter().flat_map(|row| columns_with_code(row)).collect()
}

/// The kind of a cell that identifies a student or a submission.
#[derive(PartialEq, Eq)]
pub(super) enum Identifier {
    Address,
    /// A number, or a date without letters.
    Number,
    Date,
    /// A text with a number, such as `s1234567`, without its digits.
    Numbered(String),
}

impl Identifier {
    pub(super) fn of(row: &[String], column: usize) -> Option<Identifier> {
        let cell = cell(row, column);
        let digits = cell.chars().filter(char::is_ascii_digit).count();
        let numbers = cell.split(|letter: char| !letter.is_ascii_digit()).filter(|number| !number.is_empty());
        if cell.contains('@') && !cell.contains(' ') {
            Some(Identifier::Address)
        } else if digits == 0 || holds_code(cell) {
            None
        } else if !cell.contains(char::is_alphabetic) {
            Some(Identifier::Number)
        } else if digits > YEAR_DIGITS && numbers.count() > 1 {
            Some(Identifier::Date)
        } else {
            Some(Identifier::Numbered(cell.replace(|letter: char| letter.is_ascii_digit(), "")))
        }
    }
}

/// Returns whether `row` begins with the same kind of identifier as one of the `students`, or has an address where they do.
/// Numbers and dates in later columns prove nothing: Canvas and Blackboard use them as headings.
pub(super) fn resembles_student(row: &[String], students: &[&[String]]) -> bool {
    (0..row.len()).any(|column| {
        let Some(own) = Identifier::of(row, column) else { return false };
        let counts = column == 0 || own == Identifier::Address;
        counts && students.iter().any(|student| Identifier::of(student, column).as_ref() == Some(&own))
    })
}
