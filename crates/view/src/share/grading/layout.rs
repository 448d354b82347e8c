//! Finds the header of a list.

use raftglass_run::student_result::is_code;
use std::collections::BTreeSet;

/// Parts of the usual column headings, in lowercase.
const HEADING_WORDS: [&str; 10] =
    ["name", "code", "mail", "student", "answer", "response", "姓名", "学号", "邮箱", "码"];
/// Number of later rows with which a possible heading is compared.
const COMPARED_ROWS: usize = 20;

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

fn is_heading(cell: &str) -> bool {
    !is_code(cell) && HEADING_WORDS.iter().any(|word| cell.to_lowercase().contains(word))
}

/// Returns whether `row` only mentions codes, as a title or a question does, and differs in kind from the `later` rows.
fn only_mentions_codes(row: &[String], later: &[Vec<String>]) -> bool {
    let later: Vec<_> = later.iter().take(COMPARED_ROWS).filter(|row| has_code(row)).collect();
    let is_data = |cell: &str| cell.contains(|letter: char| letter.is_ascii_digit() || letter == '@');
    let differs = |own: &str, other: &str| {
        if is_code(own) {
            return !is_data(own) || !is_code(other) && columns_where(row, is_label).nth(1).is_none();
        }
        !is_data(own) && !is_code(other) && (is_data(other) || is_heading(own) && !is_heading(other))
    };
    !later.is_empty()
        && columns_where(row, is_code).all(|column| is_label(&row[column]))
        && columns_where(row, is_label)
            .any(|column| later.iter().all(|other| differs(&row[column], cell(other, column))))
}

/// Returns the index of the header among the rows above the first student's code, which may also be titles or
/// students without a code.
pub(super) fn find_header(rows: &[Vec<String>]) -> Option<usize> {
    let first = (0..rows.len())
        .find(|&row| has_code(&rows[row]) && !only_mentions_codes(&rows[row], &rows[row + 1..]))?;
    let code_columns = code_columns(&rows[first..]);
    let labelled = rows[..first]
        .iter()
        .enumerate()
        .filter(|(_, row)| columns_where(row, is_label).any(|column| code_columns.contains(&column)));
    // Reversed, because `max_by_key` returns the last of equal elements.
    let header = labelled.rev().max_by_key(|(_, row)| {
        (columns_where(row, is_heading).count(), columns_where(row, is_label).count())
    });
    header.map(|(number, _)| number)
}
