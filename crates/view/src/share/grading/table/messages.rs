//! The questions about a table, and its summary.

use super::Table;
use crate::share::grading::cells::{cell, has_code};
use crate::share::grading::columns::Ambiguity;
use raftglass_text::share::grading as remarks;

impl Table {
    /// Returns the reason why the teacher has to choose among the [columns with codes](Table::code_columns), if any. An
    /// [unclear header](Table::unclear_row) is settled first, because it changes the columns.
    pub fn column_question(&self) -> Option<String> {
        if self.unclear_row().is_some() {
            return None;
        }
        let columns = self.names(self.code_columns().iter().copied());
        let question = match self.code_columns.ambiguity? {
            Ambiguity::SeveralColumns => remarks::several_columns(&columns),
            Ambiguity::SameCode => remarks::same_code(&columns),
            Ambiguity::SingleCode => remarks::single_code(&columns),
        };
        Some(match self.encoding_note(self.code_columns().iter().copied()) {
            Some(note) => format!("{question} {note}"),
            None => question,
        })
    }

    /// Returns sentences that quote the header and name the graded columns.
    pub fn summary(&self) -> Vec<String> {
        let headings = (0..self.width).map(|column| self.readable_heading(column));
        let headings: Vec<&str> = headings.filter(|heading| !heading.is_empty()).collect();
        let mut sentences = vec![match self.header_row() {
            0 => remarks::NO_HEADER.to_string(),
            number if headings.is_empty() => remarks::unquoted_header(number),
            _ => remarks::header(&headings),
        }];
        sentences.push(remarks::graded_columns(&self.names(self.graded_columns.iter().copied())));
        sentences.extend(self.encoding_note(0..self.width));
        if self.rows[..self.layout.first_student()].iter().any(|row| has_code(row)) {
            sentences.push(remarks::CODE_IN_HEADING.to_string());
        }
        sentences
    }

    /// Returns a column's number and heading.
    pub fn column_name(&self, column: usize) -> String {
        remarks::column(column + 1, self.readable_heading(column))
    }

    /// Returns the error for a `name` that selects no column.
    pub(super) fn unknown_column(&self, name: &str) -> String {
        match self.encoding_note(0..self.width) {
            Some(note) => {
                let with_codes = self.names(self.code_columns().iter().copied());
                format!("{note} {}", remarks::undecoded_column(name, &with_codes))
            }
            None => remarks::unknown_column(name, &self.names(0..self.width)),
        }
    }

    fn names(&self, columns: impl Iterator<Item = usize>) -> String {
        columns.map(|column| self.column_name(column)).collect::<Vec<_>>().join(", ")
    }

    /// Returns a column's heading, or nothing if it cannot be decoded.
    fn readable_heading(&self, column: usize) -> &str {
        if self.is_undecoded(column) { "" } else { cell(self.headings(), column) }
    }

    fn is_undecoded(&self, column: usize) -> bool {
        self.is_legacy() && !cell(self.headings(), column).is_ascii()
    }

    /// Returns a sentence about those of `columns` whose heading cannot be decoded, if there are any.
    fn encoding_note(&self, columns: impl Iterator<Item = usize>) -> Option<String> {
        let undecoded = self.names(columns.filter(|column| self.is_undecoded(*column)));
        (!undecoded.is_empty()).then(|| remarks::undecoded_headings(&undecoded))
    }
}
