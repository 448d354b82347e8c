//! Guesses which columns of a list the students wrote, and finds the points that depend on that guess.

use super::Assignment;
use super::codes::candidates;
use super::layout::{cell, code_columns, has_code};
use raftglass_run::student_result::is_code;
use std::collections::{BTreeMap, BTreeSet};

/// Moodle's placeholder for a missing response.
const NO_RESPONSE: &str = "-";

#[derive(Default)]
pub(super) struct CodeColumns {
    pub(super) graded: BTreeSet<usize>,
    /// The columns that are taken for questions and model answers.
    pub(super) ignored: BTreeSet<usize>,
    /// Whether the valid codes of no column vary, so that any of them may be a model answer.
    pub(super) are_uniform: bool,
    /// The columns with a valid code.
    pub(super) valid: BTreeSet<usize>,
}

/// The way in which a row's points depend on the guess.
pub(super) enum Doubt {
    /// The columns with valid codes give different points.
    Disagreement {
        /// The columns that gave the row its points.
        counted: BTreeSet<usize>,
        /// The columns that would give more, each with its points.
        better: Vec<(usize, usize)>,
    },
    /// They would give points, but were all taken for model answers.
    Ignored,
    /// They give the points, but may all be model answers.
    Repeated,
}

impl CodeColumns {
    pub(super) fn chosen(column: usize) -> CodeColumns {
        CodeColumns { graded: BTreeSet::from([column]), ..CodeColumns::default() }
    }

    pub(super) fn guess(header: &[String], students: &[Vec<String>], assignment: &Assignment) -> CodeColumns {
        // A student without an attempt has neither a question nor a model answer.
        let rows: Vec<_> = students.iter().filter(|row| has_code(row)).collect();
        let count = |column: usize, matches: fn(&str) -> bool| {
            rows.iter().filter(|row| matches(cell(row, column))).count()
        };
        let mut columns = CodeColumns::default();
        let mut uniform = BTreeSet::new();
        // The columns that look like responses, each with whether most students have one.
        let mut responses = BTreeMap::new();
        for column in code_columns(students) {
            let mut codes: BTreeMap<&str, (usize, &str)> = BTreeMap::new();
            for text in rows.iter().map(|row| cell(row, column)).filter(|text| is_code(text)) {
                codes.entry(candidates(text).first().copied().unwrap_or_default()).or_insert((0, text)).0 +=
                    1;
            }
            let valid_codes =
                codes.values().filter(|(_, text)| assignment.points(text).is_some()).take(2).count();
            let most_common = codes.values().map(|(count, _)| *count).max().unwrap_or_default();
            let has_one_code = valid_codes == 1 && count(column, is_code) == rows.len();
            if valid_codes > 0 {
                columns.valid.insert(column);
            }
            if most_common == rows.len() || has_one_code && 2 * most_common > rows.len() {
                uniform.insert(column);
                continue;
            }
            columns.graded.insert(column);
            let answered = count(column, |text| is_code(text) || text == NO_RESPONSE);
            let is_dense = 2 * answered > rows.len();
            if is_dense || valid_codes > 0 && 2 * answered > count(column, |text| !text.is_empty()) {
                responses.insert(column, is_dense);
            }
        }
        // Moodle puts “Response 1” before “Right answer 1”.
        let number = |column| cell(header, column).rsplit(' ').next()?.parse::<u32>().ok();
        for left in uniform.iter().filter_map(|column| column.checked_sub(1)) {
            let is_same_question = number(left).is_some() && number(left) == number(left + 1);
            if is_same_question && count(left, |text| text == NO_RESPONSE) > 0 {
                columns.graded.insert(left);
                responses.insert(left, true);
            }
        }
        let has_dense_responses = responses.values().any(|is_dense| *is_dense);
        for column in &uniform {
            // A few codes to the right of a full column are more likely to be comments.
            if has_dense_responses || responses.range(..column).next().is_some() {
                columns.ignored.insert(*column);
            } else if columns.valid.contains(column) || columns.valid.is_empty() {
                columns.graded.insert(*column);
            }
        }
        columns.are_uniform =
            columns.ignored.is_empty() && !columns.valid.is_empty() && columns.valid.is_subset(&uniform);
        columns
    }

    /// Returns whether the columns with valid codes give `row` different points, and nothing tells them apart.
    pub(super) fn is_undecidable(&self, row: &[String], assignment: &Assignment) -> bool {
        self.are_uniform && self.disagree(row, assignment)
    }

    /// Returns whether the columns with valid codes give `row` different points. A cell without one gives none.
    fn disagree(&self, row: &[String], assignment: &Assignment) -> bool {
        let points = self.valid.iter().map(|column| assignment.points(cell(row, *column)));
        self.valid.len() > 1 && BTreeSet::from_iter(points).len() > 1
    }

    /// Returns how the `points` of `row` depend on the guess, if they do.
    pub(super) fn doubt(
        &self,
        row: &[String],
        points: Option<usize>,
        assignment: &Assignment,
    ) -> Option<Doubt> {
        let first_valid = *self.valid.first()?;
        let points_in = |column: usize| assignment.points(cell(row, column));
        if self.disagree(row, assignment) {
            let graded = self.graded.iter().copied();
            let counted = graded.filter(|column| points.is_some() && points_in(*column) == points).collect();
            let scores = self.valid.iter().filter_map(|column| Some((*column, points_in(*column)?)));
            let better = scores.filter(|(_, score)| Some(*score) > points).collect();
            return Some(Doubt::Disagreement { counted, better });
        }
        if self.valid.is_subset(&self.ignored) && points_in(first_valid) > points {
            return Some(Doubt::Ignored);
        }
        // A response that everybody has left empty would stand before its model answer.
        let has_empty_cell = (0..first_valid).any(|column| matches!(cell(row, column), "" | NO_RESPONSE));
        (self.are_uniform && has_empty_cell && points.is_some()).then_some(Doubt::Repeated)
    }
}
