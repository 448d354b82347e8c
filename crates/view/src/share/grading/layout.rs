//! Finds the header of a list.

use super::cells::{NO_RESPONSE, cell, code_columns, filled_width, has_code, is_blank, resembles_student};
use super::samples::{Author, author};
use std::collections::BTreeSet;

/// Number of later rows with which a possible heading is compared.
const COMPARED_ROWS: usize = 20;

/// The indices of the rows at which a list's parts begin.
#[derive(Clone, Copy, Debug)]
pub(super) struct Layout {
    pub(super) header: Option<usize>,
    /// The first row with a student's code.
    pub(super) first_code: usize,
    /// A row below the header whose code may be a heading's sample. Nobody is graded until the teacher has chosen the header.
    pub(super) unclear: Option<usize>,
}

impl Layout {
    /// Returns `None` if no row has a code.
    pub(super) fn detect(rows: &[Vec<String>]) -> Option<Layout> {
        let with_code: Vec<usize> = (0..rows.len()).filter(|row| has_code(&rows[*row])).collect();
        let compared_from = |position: usize| -> Vec<&[String]> {
            with_code[position..].iter().take(COMPARED_ROWS).map(|row| rows[*row].as_slice()).collect()
        };
        let author_at = |position: usize| author(&rows[with_code[position]], &compared_from(position + 1));
        let samples = (0..with_code.len()).find(|row| author_at(*row) != Author::Teacher).unwrap_or(0);
        let first_code = *with_code.get(samples)?;
        let (above, below) = rows.split_at(first_code);
        let header = find_header(above, &code_columns(below), &compared_from(samples));

        let may_be_heading = match author_at(samples) {
            Author::Student => false,
            Author::StudentBelowHeader => header.is_none(),
            Author::Unclear | Author::Teacher => true,
        };
        let is_last_row = below[1..].iter().all(|row| is_blank(row));
        let sample_below_header = with_code[..samples].last().copied().filter(|row| Some(*row) > header);
        let unclear = if may_be_heading && !is_last_row { Some(first_code) } else { sample_below_header };
        Some(Layout { header, first_code, unclear })
    }

    /// Returns the first row that counts as a student's.
    pub(super) fn first_student(self) -> usize {
        self.header.map_or(0, |header| header + 1)
    }
}

/// Returns the index of the header among the rows `above` the first student's code.
fn find_header(above: &[Vec<String>], columns: &BTreeSet<usize>, students: &[&[String]]) -> Option<usize> {
    // A blank row separates the titles from the table. If no header follows, it separates the header from the students.
    let start = above.iter().rposition(|row| is_blank(row)).map_or(0, |blank| blank + 1);
    let below_blank = first_header(&above[start..], columns, students).map(|row| start + row);
    below_blank.or_else(|| first_header(above, columns, students))
}

/// Returns the first of `rows` that reaches column 2 and heads one of the `columns` of codes, unless it is a student's.
fn first_header(rows: &[Vec<String>], columns: &BTreeSet<usize>, students: &[&[String]]) -> Option<usize> {
    // A single cell is a title, unless no wider row follows.
    let min_width = rows.iter().map(|row| filled_width(row)).max()?.clamp(1, 2);
    for (index, row) in rows.iter().enumerate().filter(|(_, row)| filled_width(row) >= min_width) {
        let cells = || columns.range(..row.len()).map(|column| cell(row, *column));
        // The header that grading adds to a list without one is empty above all of the list's own columns.
        let is_inserted = columns.last().is_some_and(|last| is_blank(&row[..row.len().min(last + 1)]));
        if is_inserted || cells().any(|cell| cell.contains(char::is_alphanumeric)) {
            return (!resembles_student(row, students)).then_some(index);
        }
        if cells().any(|cell| cell == NO_RESPONSE) {
            return None;
        }
    }
    None
}
