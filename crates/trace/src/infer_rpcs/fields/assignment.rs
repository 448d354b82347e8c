//! Searches for the traced field that has each role.

use super::roles::{Assignment, Role};
use super::samples::{Cell, Table};
use crate::infer_rpcs::rpc_and_field_names::{mentions, name_matches, names_other_value};
use crate::model::FieldMeaning;

/// Maximum number of assignments of traced fields to those of Figure 2 that are tried for one struct. With
/// more, inference by values fails.
const MAX_ASSIGNMENTS: usize = 4_000;
/// Percentage of calls that may contradict a mapping of fields to Figure 2 that is inferred from values,
/// since the implementation may have bugs.
const TOLERANCE_BY_VALUES: usize = 2;
/// Percentage of calls that may contradict a mapping of fields to Figure 2 that all field names support.
const TOLERANCE_BY_NAMES: usize = 25;

/// Assigns a column (traced field) of `table` to each role. Returns `None` if no assignment is unambiguous.
///
/// `may_be` restricts the columns for a role. `violations` counts the calls that contradict an assignment, or
/// returns `None` if it is impossible. If `has_sender` is set, the sender's role needs no column.
pub(crate) fn assign_roles(
    table: &Table,
    roles: &[Role],
    has_sender: bool,
    may_be: &dyn Fn(usize, &Role) -> bool,
    violations: &dyn Fn(&Assignment) -> Option<usize>,
) -> Option<Assignment> {
    let exact = Assignment::from_fn(roles, &|role| {
        (0..table.columns()).find(|column| name_matches(&table.names[*column], role.name))
    });
    let is_required = |role: &Role| !has_sender || role.meaning != FieldMeaning::Server;
    let open: Vec<_> = roles.iter().filter(|role| exact.get(role).is_none() && is_required(role)).collect();
    if open.is_empty() {
        return Some(exact);
    }
    let baseline = violations(&exact).unwrap_or(0);
    let rows = (0..table.len()).filter(|row| !table.is_empty_at(*row)).count();
    let search = Search { table, roles, may_be, violations, exact, open, baseline, rows };
    let suggested = Assignment::from_fn(roles, &|role| exact.get(role).or_else(|| search.suggestion(role)));
    search.by_values(suggested).or_else(|| search.by_values(exact)).or_else(|| search.by_names(suggested))
}

struct Search<'a> {
    table: &'a Table,
    roles: &'a [Role],
    may_be: &'a dyn Fn(usize, &Role) -> bool,
    violations: &'a dyn Fn(&Assignment) -> Option<usize>,
    /// The columns that have the names of Figure 2.
    exact: Assignment,
    /// The required roles that `exact` lacks.
    open: Vec<&'a Role>,
    /// Number of violations under `exact`. They are bugs, and do not count against other columns.
    baseline: usize,
    /// Number of rows that are not empty.
    rows: usize,
}

impl Search<'_> {
    /// Returns the only column whose name suggests `role`.
    fn suggestion(&self, role: &Role) -> Option<usize> {
        let mut columns = self.candidates(&self.exact, role);
        columns.retain(|column| self.table.meaning(*column) == Some(role.meaning));
        if columns.len() > 1 {
            columns.retain(|column| !names_other_value(&self.table.names[*column]));
        }
        // An implementation that counts commands separately from entries sends both numbers.
        if columns.len() > 1 {
            columns.retain(|column| mentions(&self.table.names[*column], &["log"]));
        }
        columns.pop().filter(|_| columns.is_empty())
    }

    /// Returns the fullest extension of `known` that fits the values, unless it has an alternative.
    fn by_values(&self, known: Assignment) -> Option<Assignment> {
        let mut fitting = self.extensions(known)?;
        fitting.retain(|assignment| self.fits(assignment, TOLERANCE_BY_VALUES));
        let max_filled = fitting.iter().map(|assignment| assignment.values().count()).max()?;
        let mut fullest = fitting.iter().filter(|assignment| assignment.values().count() == max_filled);
        let best = fullest.next()?;
        let is_unique = fullest.all(|other| {
            self.roles.iter().all(|role| self.table.are_equal(*best.get(role), *other.get(role)))
        });
        (is_unique && !self.open.iter().any(|role| self.has_rival(best, role))).then_some(*best)
    }

    /// Returns `suggested` if it roughly fits, has every role, and no unrecognized field could have one.
    fn by_names(&self, suggested: Assignment) -> Option<Assignment> {
        let is_clear = self.open.iter().all(|role| {
            let mut columns = self.candidates(&self.exact, role).into_iter();
            suggested.get(role).is_some() && columns.all(|column| self.table.meaning(column).is_some())
        });
        (is_clear && self.fits(&suggested, TOLERANCE_BY_NAMES)).then_some(suggested)
    }

    /// Returns all ways to fill any of the roles that `known` lacks; `None` if they exceed `MAX_ASSIGNMENTS`.
    fn extensions(&self, known: Assignment) -> Option<Vec<Assignment>> {
        let mut all = vec![known];
        for role in self.open.iter().filter(|role| known.get(role).is_none()) {
            let columns = self.candidates(&known, role);
            for assignment in all.clone() {
                let unused = columns.iter().filter(|column| !assignment.uses(**column));
                all.extend(unused.map(|column| self.with(&assignment, role, *column)));
                if all.len() > MAX_ASSIGNMENTS {
                    return None;
                }
            }
        }
        Some(all)
    }

    /// Returns whether a column that `assignment` does not use may be the real holder of `role`.
    fn has_rival(&self, assignment: &Assignment, role: &Role) -> bool {
        let rivals = self.candidates(assignment, role);
        let Some(holder) = *assignment.get(role) else { return !rivals.is_empty() };
        rivals.into_iter().any(|rival| {
            self.table.meaning(rival).is_none()
                // A constant field is no rival to one that varies.
                && (self.table.is_constant(holder) || !self.table.is_constant(rival))
                && !self.table.are_equal(Some(holder), Some(rival))
                && self.fits(&self.with(assignment, role, rival), TOLERANCE_BY_VALUES)
        })
    }

    /// Returns the columns that `taken` does not use and that have values, all of which suit `role`.
    fn candidates(&self, taken: &Assignment, role: &Role) -> Vec<usize> {
        let can_fill = |column: usize| {
            let mut values = self.table.column(column).filter(|cell| *cell != Cell::Missing).peekable();
            values.peek().is_some() && (self.may_be)(column, role) && values.all(|cell| role.accepts(cell))
        };
        (0..self.table.columns()).filter(|column| !taken.uses(*column) && can_fill(*column)).collect()
    }

    /// Returns whether at most `tolerance` percent of the calls contradict `assignment`.
    fn fits(&self, assignment: &Assignment, tolerance: usize) -> bool {
        (self.violations)(assignment)
            .is_some_and(|count| count.saturating_sub(self.baseline) * 100 <= self.rows * tolerance)
    }

    /// Returns a copy of `assignment` in which `column` has `role`.
    fn with(&self, assignment: &Assignment, role: &Role, column: usize) -> Assignment {
        Assignment::from_fn(self.roles, &|other| {
            if other.meaning == role.meaning { Some(column) } else { *assignment.get(other) }
        })
    }
}
