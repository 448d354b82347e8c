//! Searches for the traced field that has each role.

use super::roles::{Assignment, Role};
use super::samples::{Cell, Table};
use crate::infer::rpc_and_field_names::{field_meaning, name_matches, names_other_value};
use crate::model::FieldMeaning;

/// Maximum number of assignments of traced fields to those of Figure 2 that are tried for one struct. With
/// more, inference by values fails.
const MAX_ASSIGNMENTS: usize = 4_000;
/// Percentage of calls that may contradict a mapping of fields to Figure 2 that is inferred from values,
/// since the implementation may have bugs.
const MAX_VIOLATION_PERCENT: usize = 2;
/// Percentage of calls that may contradict a mapping of fields to Figure 2 that all field names support.
const MAX_VIOLATION_PERCENT_NAMED: usize = 25;

/// Assigns a column (traced field) of `table` to each role (field of Figure 2). Returns `None` if no
/// assignment is unambiguous.
///
/// The exact names of Figure 2 win outright if all are present. Otherwise the remaining roles are searched by
/// value, first with and then without the columns that names suggest, for a unique assignment within
/// `MAX_VIOLATION_PERCENT`. Failing that, suggestive names alone are accepted within
/// `MAX_VIOLATION_PERCENT_NAMED`.
///
/// `may_be` restricts the columns for a role. `violations` counts the calls that contradict an assignment, or
/// returns `None` if it is impossible. If `has_sender` is set, the sender's role needs no column.
pub(crate) fn assign_roles(
    table: &Table,
    roles: &[Role],
    has_sender: bool,
    may_be: &dyn Fn(usize, &Role) -> bool,
    violations: &dyn Fn(&[Option<usize>]) -> Option<usize>,
) -> Option<Assignment> {
    let is_wanted = |role: &Role| !has_sender || role.meaning != FieldMeaning::Server;
    let can_fill = |column: usize, role: &Role| {
        may_be(column, role) && table.column(column).all(|cell| cell == Cell::Missing || (role.accepts)(cell))
    };
    let exact: Assignment = roles
        .iter()
        .map(|role| table.names.iter().take(table.columns()).position(|name| name_matches(name, role.name)))
        .collect();
    if exact.iter().zip(roles).all(|(field, role)| field.is_some() || !is_wanted(role)) {
        return Some(exact);
    }
    // Violations among the fields named as in Figure 2 are bugs of the implementation, and do not count
    // against other fields.
    let baseline = violations(&exact).unwrap_or(0);
    let all = (0..table.len()).filter(|row| !table.is_empty_at(*row)).count();
    let fits = |fields: &[Option<usize>], max_percent: usize| {
        violations(fields)
            .is_some_and(|violations| within_tolerance(violations.saturating_sub(baseline), all, max_percent))
    };
    let is_free = |column: &usize| {
        !exact.contains(&Some(*column)) && table.column(*column).any(|cell| cell != Cell::Missing)
    };
    let free: Vec<usize> = (0..table.columns()).filter(is_free).collect();
    let meaning_of = |column: usize| table.names.get(column).and_then(|name| field_meaning(name));
    // Assign the roles that exactly one remaining field name suggests.
    let suggested = exact.iter().zip(roles).map(|(known, role)| {
        let mut candidates: Vec<usize> = free
            .iter()
            .copied()
            .filter(|column| meaning_of(*column) == Some(role.meaning) && can_fill(*column, role))
            .collect();
        if candidates.len() > 1 {
            candidates.retain(|column| !names_other_value(&table.names[*column]));
        }
        // An implementation that counts commands separately from entries sends both numbers. Prefer the log
        // index.
        let refers_to_log = |column: &usize| table.names[*column].to_ascii_lowercase().contains("log");
        if candidates.len() > 1 {
            candidates.retain(refers_to_log);
        }
        known.or_else(|| candidates.first().copied().filter(|_| candidates.len() == 1))
    });
    let suggested: Assignment = suggested.collect();
    // If every role has a suggestive name and no unrecognized field could fill it, violations are bugs of the
    // implementation.
    let is_sure = roles.iter().zip(&exact).zip(&suggested).all(|((role, exact), suggested)| {
        let mut others = free.iter().filter(|column| meaning_of(**column).is_none());
        exact.is_some()
            || !is_wanted(role)
            || suggested.is_some() && !others.any(|column| can_fill(*column, role))
    });
    let by_values = [&suggested, &exact].into_iter().find_map(|known| {
        let mut assignments = vec![known.clone()];
        let missing = roles.iter().enumerate().filter(|(_, role)| is_wanted(role));
        for (position, role) in missing.filter(|(position, _)| known.get(*position) == Some(&None)) {
            let more = assignments.iter().flat_map(|assignment| {
                let candidates = free
                    .iter()
                    .filter(|column| !assignment.contains(&Some(**column)) && can_fill(**column, role));
                candidates.map(|column| {
                    let mut assignment = assignment.clone();
                    assignment[position] = Some(*column);
                    assignment
                })
            });
            let more: Vec<Assignment> = more.take(MAX_ASSIGNMENTS).collect();
            assignments.extend(more);
        }
        if assignments.len() > MAX_ASSIGNMENTS {
            return None;
        }
        assignments.retain(|assignment| fits(assignment, MAX_VIOLATION_PERCENT));
        let assignment = unique_best(table, assignments)?;
        // A field with an unrecognized name may be the real holder of a role that another name only suggests.
        let is_contested = roles
            .iter()
            .enumerate()
            .filter(|(position, role)| exact[*position].is_none() && is_wanted(role))
            .any(|(position, role)| {
                let others = free
                    .iter()
                    .filter(|column| meaning_of(**column).is_none() && !assignment.contains(&Some(**column)));
                // A constant field is no rival to one that varies.
                let changes = assignment[position].is_some_and(|column| !table.is_constant(column));
                let others = others.filter(|column| !changes || !table.is_constant(**column));
                others.filter(|column| can_fill(**column, role)).any(|column| {
                    let mut other = assignment.clone();
                    other[position] = Some(*column);
                    !table.are_equal(assignment[position], Some(*column))
                        && fits(&other, MAX_VIOLATION_PERCENT)
                })
            });
        // An unassigned role may be in any remaining field of the right type.
        let is_left_out = roles.iter().zip(&assignment).any(|(role, field)| {
            let mut others = free.iter().filter(|column| !assignment.contains(&Some(**column)));
            field.is_none() && is_wanted(role) && others.any(|column| can_fill(*column, role))
        });
        Some(assignment).filter(|_| !is_contested && !is_left_out)
    });
    by_values.or_else(|| {
        Some(suggested).filter(|suggested| is_sure && fits(suggested, MAX_VIOLATION_PERCENT_NAMED))
    })
}

/// Returns the assignment that finds a column for the most fields of Figure 2. Returns `None` if there is
/// none, or if equally complete ones yield different values.
fn unique_best(table: &Table, mut assignments: Vec<Assignment>) -> Option<Assignment> {
    let named = |assignment: &Assignment| assignment.iter().flatten().count();
    let max_filled = assignments.iter().map(named).max()?;
    assignments.retain(|assignment| named(assignment) == max_filled);
    let (first, others) = assignments.split_first()?;
    let is_same =
        |other: &Assignment| first.iter().zip(other).all(|(one, other)| table.are_equal(*one, *other));
    others.iter().all(is_same).then(|| first.clone())
}

/// Returns whether `violations` is at most `max_percent` percent of `all`.
fn within_tolerance(violations: usize, all: usize, max_percent: usize) -> bool {
    violations * 100 <= all * max_percent
}
