//! Finds the columns of a list that have result codes, and decides whether the teacher has to choose among them.

use super::Assignment;
use super::cells::{cell, code_columns};
use std::collections::BTreeSet;

/// The reason why a list cannot be graded until the teacher has chosen the students' columns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Ambiguity {
    /// Any of the columns may hold feedback or model answers.
    SeveralColumns,
    /// The only column repeats one code, which may be a model answer.
    SameCode,
    /// The only column has one intact code, which may be feedback.
    SingleCode,
}

#[derive(Default, PartialEq, Eq)]
pub(super) struct CodeColumns {
    /// The columns with an intact or damaged code.
    pub(super) all: BTreeSet<usize>,
    pub(super) ambiguity: Option<Ambiguity>,
}

impl CodeColumns {
    /// Examines the rows of the `students` in a list with `width` columns.
    pub(super) fn find(students: &[Vec<String>], width: usize, assignment: &Assignment) -> CodeColumns {
        let all = code_columns(students);
        let ambiguity = match all.first() {
            Some(_) if all.len() > 1 => Some(Ambiguity::SeveralColumns),
            Some(&column) if width > 2 => lack_of_variety(students, column, assignment),
            // Of two columns, one names the students, so the other must be theirs.
            _ => None,
        };
        CodeColumns { all, ambiguity }
    }
}

/// Returns an ambiguity unless the column has two different intact codes, or none and therefore gives no points.
fn lack_of_variety(students: &[Vec<String>], column: usize, assignment: &Assignment) -> Option<Ambiguity> {
    let mut codes = students.iter().filter_map(|row| assignment.intact_code(cell(row, column))).peekable();
    let first = codes.next()?;
    if codes.peek().is_none() {
        return Some(Ambiguity::SingleCode);
    }
    codes.all(|code| code.eq_ignore_ascii_case(&first)).then_some(Ambiguity::SameCode)
}
