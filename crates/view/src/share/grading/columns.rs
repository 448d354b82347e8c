//! Finds the columns of a list that have result codes, and decides whether the teacher has to choose among them.

use super::Assignment;
use super::layout::{cell, code_columns};
use std::collections::BTreeSet;

/// Moodle's placeholder for a missing response.
const NO_RESPONSE: &str = "-";

/// The reason why a list cannot be graded until the teacher has chosen the students' columns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Ambiguity {
    /// Any of the columns may hold feedback or model answers.
    SeveralColumns,
    /// The only column may hold a model answer.
    SameCode,
}

#[derive(Default)]
pub(super) struct CodeColumns {
    pub(super) all: BTreeSet<usize>,
    pub(super) ambiguity: Option<Ambiguity>,
}

impl CodeColumns {
    /// Examines the rows of a list's `students`. `header` is `None` for pasted text without one.
    pub(super) fn find(
        header: Option<&[String]>,
        students: &[Vec<String>],
        assignment: &Assignment,
    ) -> CodeColumns {
        let is_intact = |row: &[String], column: usize| assignment.intact_code(cell(row, column)).is_some();
        let mentioned = code_columns(students);
        let has_intact_code = |column: &usize| students.iter().any(|row| is_intact(row, *column));
        let intact: BTreeSet<usize> = mentioned.iter().copied().filter(has_intact_code).collect();
        let has_two_codes =
            |row: &Vec<String>| intact.iter().filter(|column| is_intact(row, **column)).nth(1).is_some();
        // The columns with only damaged codes give no points, but their rows get the right remark.
        if intact.is_empty() || header.is_none() && (intact.len() == 1 || !students.iter().any(has_two_codes))
        {
            return CodeColumns { all: mentioned, ambiguity: None };
        }
        // Of two columns, one names the students, so the other must be theirs.
        let has_further_columns = header.is_some_and(|header| header.len() > 2);
        let ambiguity = if intact.len() > 1 {
            Some(Ambiguity::SeveralColumns)
        } else if has_further_columns
            && intact.iter().all(|column| repeats_one_code(students, *column, assignment))
        {
            Some(Ambiguity::SameCode)
        } else {
            None
        };
        CodeColumns { all: intact, ambiguity }
    }
}

/// Returns whether all entries of a column have the same code. A platform leaves even the model answer out for a
/// student without an attempt.
fn repeats_one_code(students: &[Vec<String>], column: usize, assignment: &Assignment) -> bool {
    let entries =
        students.iter().map(|row| cell(row, column)).filter(|text| !["", NO_RESPONSE].contains(text));
    let mut codes = BTreeSet::from_iter(entries).into_iter().map(|text| assignment.intact_code(text));
    let first = codes.next().flatten();
    codes.all(|code| code == first)
}
