//! Finds the header of a list.

use raftglass_practice::student_result::is_code;
use std::collections::BTreeSet;

/// Number of later rows with which a possible heading is compared.
const COMPARED_ROWS: usize = 20;
/// A date has more digits than its year.
const YEAR_DIGITS: usize = 4;

pub(super) fn cell(row: &[String], column: usize) -> &str {
    row.get(column).map_or("", |cell| cell.trim())
}

pub(super) fn has_code(row: &[String]) -> bool {
    row.iter().any(|cell| is_code(cell))
}

/// Returns whether `row` has more than the mention of a code. A question may mention `answers=`, but every code has a digit.
pub(super) fn has_whole_code(row: &[String]) -> bool {
    row.iter().any(|cell| is_code(cell) && cell.contains(char::is_numeric))
}

pub(super) fn code_columns(rows: &[Vec<String>]) -> BTreeSet<usize> {
    rows.iter().flat_map(|row| columns_where(row, is_code)).collect()
}

/// Returns the indices of the cells that satisfy `predicate`.
fn columns_where(row: &[String], predicate: impl Fn(&str) -> bool) -> impl Iterator<Item = usize> {
    row.iter().enumerate().filter(move |(_, cell)| predicate(cell)).map(|(column, _)| column)
}

/// Returns whether a cell has words, and does not begin with a code.
fn is_label(cell: &str) -> bool {
    match cell.split_once('=') {
        Some((before, _)) => !before.trim().chars().all(|letter| letter.is_ascii_alphabetic()),
        None => cell.contains(char::is_alphabetic) && !is_code(cell),
    }
}

/// Returns whether `row` only mentions codes, as a title or a question does, and differs in kind from the `later` rows.
fn only_mentions_codes(row: &[String], later: &[Vec<String>]) -> bool {
    let later: Vec<_> = later.iter().take(COMPARED_ROWS).filter(|row| has_code(row)).collect();
    let is_data = |cell: &str| cell.contains(|letter: char| letter.is_ascii_digit() || letter == '@');
    let differs = |own: &str, other: &str| {
        if is_code(own) {
            return !is_data(own) || !is_code(other) && columns_where(row, is_label).nth(1).is_none();
        }
        !is_data(own) && !is_code(other) && is_data(other)
    };
    !later.is_empty()
        && columns_where(row, is_code).all(|column| is_label(&row[column]))
        && columns_where(row, is_label)
            .any(|column| later.iter().all(|other| differs(&row[column], cell(other, column))))
}

/// Returns the index of the first row with a student's code.
pub(super) fn first_code_row(rows: &[Vec<String>]) -> Option<usize> {
    (0..rows.len()).find(|&row| has_code(&rows[row]) && !only_mentions_codes(&rows[row], &rows[row + 1..]))
}

/// Returns the number of cells up to the last one with a text. Spreadsheets pad titles with empty cells.
pub(super) fn filled_width(row: &[String]) -> usize {
    row.iter().rposition(|cell| !cell.trim().is_empty()).map_or(0, |last| last + 1)
}

/// The kind of a cell that identifies a student or a submission.
#[derive(PartialEq, Eq)]
enum Data {
    Address,
    /// A number, or a date without letters.
    Number,
    Date,
    /// A text with a number, such as `s1234567`, without its digits.
    Numbered(String),
}

impl Data {
    fn of(cell: &str) -> Option<Data> {
        let digits = cell.chars().filter(char::is_ascii_digit).count();
        let numbers = cell.split(|letter: char| !letter.is_ascii_digit()).filter(|number| !number.is_empty());
        if cell.contains('@') && !cell.contains(' ') {
            Some(Data::Address)
        } else if digits == 0 || is_code(cell) {
            None
        } else if !cell.contains(char::is_alphabetic) {
            Some(Data::Number)
        } else if digits > YEAR_DIGITS && numbers.count() > 1 {
            Some(Data::Date)
        } else {
            Some(Data::Numbered(cell.replace(|letter: char| letter.is_ascii_digit(), "")))
        }
    }
}

/// Returns whether `row` has a date, number or address in the same column as one of the `students`.
fn resembles(row: &[String], students: &[&Vec<String>]) -> bool {
    (0..row.len()).any(|column| {
        let own = Data::of(cell(row, column));
        own.is_some() && students.iter().any(|student| Data::of(cell(student, column)) == own)
    })
}

/// Returns the index of the header among the rows `above` the first student's code: the first of full width, unless
/// that is a student's. `below` are all other rows.
pub(super) fn find_header(above: &[Vec<String>], below: &[Vec<String>]) -> Option<usize> {
    let students: Vec<_> = below.iter().filter(|row| has_code(row)).take(COMPARED_ROWS).collect();
    let code_columns = code_columns(below);
    // The columns after the codes may lack their headings. Skipping such a header would turn a student into one.
    let sufficient = code_columns.last().map_or(0, |last| last + 1).max(2);
    // A student may leave out the last cells.
    let full = |width: fn(&[String]) -> usize| {
        let narrowest_student = students.iter().map(|row| width(row)).min();
        narrowest_student.min(above.iter().map(|row| width(row)).max()).unwrap_or_default().min(sufficient)
    };
    let (cells, filled) = (full(<[String]>::len), full(filled_width));
    let header = above.iter().position(|row| row.len() >= cells && filled_width(row) >= filled.max(1))?;
    let row = &above[header];
    // The header that grading adds to a list without one begins with empty cells.
    let has_heading = |column: usize| {
        cell(row, column).contains(char::is_alphabetic) || (0..=column).all(|left| cell(row, left).is_empty())
    };
    (code_columns.into_iter().any(has_heading) && !resembles(row, &students)).then_some(header)
}
