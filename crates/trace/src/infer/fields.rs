//! Infers which field of an RPC corresponds to which field of Figure 2: by name if that is unambiguous, and
//! otherwise by values.
//!
//! A *role* is a field of Figure 2. An assignment of the traced fields to roles is scored by the number of
//! calls that would violate invariants of Raft under it. If several differing assignments fit, the RPC counts
//! as not understood. A field that only its values identify is recorded as a guess, and never proves a fault.

pub(crate) mod guessed;
pub(crate) mod samples;
pub(crate) mod unclear;

use super::rpc_and_field_names::{FieldMeaning, RpcKind, field_meaning, name_matches, names_other_value};
use guessed::{GuessedField, guessed_entry_term, guessed_fields};
use samples::{Cell, RpcSamples, Table};
use std::collections::BTreeMap;

/// Maximum number of assignments of traced fields to those of Figure 2 that are tried for one struct. With
/// more, inference by values fails.
const MAX_ASSIGNMENTS: usize = 4_000;
/// Percentage of calls that may contradict a mapping of fields to Figure 2 that is inferred from values,
/// since the implementation may have bugs.
const MAX_VIOLATION_PERCENT: usize = 2;
/// Percentage of calls that may contradict a mapping of fields to Figure 2 that all field names support.
const MAX_VIOLATION_PERCENT_NAMED: usize = 25;

/// A field that Figure 2 defines for a request, a reply or an entry.
pub(crate) struct Role {
    /// Name in Figure 2, in lowercase.
    pub(crate) name: &'static str,
    pub(crate) meaning: FieldMeaning,
    /// Returns whether a value has the right type for this field.
    pub(crate) accepts: fn(Cell) -> bool,
}

const TERM: Role = Role { name: "term", meaning: FieldMeaning::Term, accepts: is_number };

const VOTE_ARGS: [Role; 4] = [
    TERM,
    Role { name: "candidateid", meaning: FieldMeaning::Server, accepts: is_name },
    Role { name: "lastlogindex", meaning: FieldMeaning::Index, accepts: is_number },
    Role { name: "lastlogterm", meaning: FieldMeaning::EntryTerm, accepts: is_number },
];
const APPEND_ARGS: [Role; 6] = [
    TERM,
    Role { name: "leaderid", meaning: FieldMeaning::Server, accepts: is_name },
    Role { name: "prevlogindex", meaning: FieldMeaning::Index, accepts: is_number },
    Role { name: "prevlogterm", meaning: FieldMeaning::EntryTerm, accepts: is_number },
    Role { name: "entries", meaning: FieldMeaning::Entries, accepts: is_list },
    Role { name: "leadercommit", meaning: FieldMeaning::Commit, accepts: is_number },
];
const SNAPSHOT_ARGS: [Role; 4] = [
    TERM,
    Role { name: "leaderid", meaning: FieldMeaning::Server, accepts: is_name },
    Role { name: "lastincludedindex", meaning: FieldMeaning::Index, accepts: is_number },
    Role { name: "lastincludedterm", meaning: FieldMeaning::EntryTerm, accepts: is_number },
];
const VOTE_REPLY: [Role; 2] =
    [TERM, Role { name: "votegranted", meaning: FieldMeaning::Agreed, accepts: is_boolean }];
const APPEND_REPLY: [Role; 2] =
    [TERM, Role { name: "success", meaning: FieldMeaning::Agreed, accepts: is_boolean }];
const TERM_ONLY: [Role; 1] = [TERM];

fn is_number(cell: Cell) -> bool {
    cell.number().is_some()
}

fn is_name(cell: Cell) -> bool {
    matches!(cell, Cell::Number(_) | Cell::Text(_))
}

fn is_list(cell: Cell) -> bool {
    cell == Cell::List
}

fn is_boolean(cell: Cell) -> bool {
    cell.as_bool().is_some()
}

/// Returns the fields that Figure 2 defines for the arguments and for the reply of an RPC.
pub(crate) fn roles(kind: RpcKind) -> (&'static [Role], &'static [Role]) {
    match kind {
        RpcKind::Vote => (&VOTE_ARGS, &VOTE_REPLY),
        RpcKind::Append => (&APPEND_ARGS, &APPEND_REPLY),
        RpcKind::Snapshot => (&SNAPSHOT_ARGS, &TERM_ONLY),
        RpcKind::Stateless => (&[], &[]),
    }
}

/// The traced implementation's names for the fields of one RPC, in the order of Figure 2; `None` for a field
/// that it lacks.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct FieldNames {
    pub(crate) kind: Option<RpcKind>,
    pub(crate) args: Vec<Option<String>>,
    pub(crate) reply: Vec<Option<String>>,
    pub(crate) entry_term: Option<String>,
    /// Fields that together hold an entry's command.
    pub(crate) command: Vec<String>,
    /// The fields among these that have no unambiguous name.
    pub(crate) guessed: Vec<GuessedField>,
}

/// For each field of Figure 2, the column (traced field) of the sample table that holds it, if any.
type Assignment = Vec<Option<usize>>;

/// Infers from the sampled `calls` of an RPC which of its fields correspond to those of Figure 2. Returns
/// `None` if that is ambiguous or an essential field is missing.
pub(crate) fn infer_field_names(kind: RpcKind, calls: &RpcSamples) -> Option<FieldNames> {
    let (args, reply) = roles(kind);
    let (receivers, senders) = calls.receiver_and_sender_columns();
    let is_named =
        |column: usize| calls.args.names.get(column).is_some_and(|name| field_meaning(name).is_some());
    let may_be = |column: usize, role: &Role| match role.meaning {
        FieldMeaning::Server => senders.contains(&column),
        _ if ["from", "to"].iter().any(|address| name_matches(&calls.args.names[column], address)) => false,
        // The commit index starts at zero, so a constant positive field cannot be it.
        FieldMeaning::Commit if calls.args.is_constant(column) => {
            calls.args.cell(0, Some(column)).number() <= Some(0)
        }
        _ => !receivers.contains(&column) || is_named(column),
    };
    let args = assign_roles(&calls.args, args, !calls.lacks_sender, &may_be, &|fields| match kind {
        RpcKind::Vote => Some(vote_violations(calls, fields)),
        RpcKind::Append => append_violations(calls, fields),
        _ => Some(snapshot_violations(calls, fields)),
    })?;
    let lacks_term = kind != RpcKind::Snapshot && args.first().copied().flatten().is_none();
    // An entry's term is useless without its index.
    let lacks_index = matches!(args.get(2..4), Some([None, Some(_)]));
    // A message with no reply, no position in the log and no entries may itself be a reply.
    let may_be_reply = [1, 3, 4].iter().all(|role| args.get(*role).is_none_or(Option::is_none))
        && calls.replies.columns() == 0;
    if lacks_term
        || lacks_index
        || may_be_reply
        || kind == RpcKind::Append && hides_entries(&calls.args, &args)
    {
        return None;
    }
    let prev_log = args.get(2).copied().flatten().filter(|_| kind == RpcKind::Append);
    let term = args.first().copied().flatten();
    let sender = args.get(1).copied().flatten();
    // A term, an index or a server's number is no result, even if it is always 0 or 1.
    let may_be = |column: usize, role: &Role| {
        let name = &calls.replies.names[column];
        role.meaning != FieldMeaning::Agreed
            || matches!(field_meaning(name), None | Some(FieldMeaning::Agreed))
                && !names_other_value(name)
                && name != "to"
            || calls.replies.column(column).all(|cell| cell.number().is_none())
    };
    let reply = assign_roles(&calls.replies, reply, false, &may_be, &|fields| {
        (!result_is_sender_id(calls, sender, fields)).then(|| reply_violations(calls, term, prev_log, fields))
    });
    // Replies to snapshots are not checked, so their fields need not be identified.
    let reply = if kind == RpcKind::Snapshot { reply.unwrap_or_default() } else { reply? };
    let mut names = FieldNames {
        kind: Some(kind),
        args: column_names(&calls.args, &args),
        reply: column_names(&calls.replies, &reply),
        guessed: guessed_fields(&calls.args, roles(kind).0, &args),
        ..FieldNames::default()
    };
    names.guessed.retain(|field| calls.lacks_sender || field.meaning != FieldMeaning::Server);
    if kind != RpcKind::Snapshot {
        names.guessed.extend(guessed_fields(&calls.replies, roles(kind).1, &reply));
    }
    if kind == RpcKind::Append && calls.entries_column.is_some() {
        if args.get(4).copied().flatten() != calls.entries_column {
            return None;
        }
        let term = assign_roles(&calls.entries, &TERM_ONLY, false, &|_, _| true, &|fields| {
            entry_term_violations(calls, &args, fields)
        })?;
        let term = term.first().copied().flatten()?;
        names.command = column_names(&calls.entries, &command_columns(calls, &args, term)?)
            .into_iter()
            .flatten()
            .collect();
        names.entry_term = calls.entries.names.get(term).cloned();
        names.guessed.extend(guessed_entry_term(&calls.entries, term));
    }
    Some(names)
}

/// Returns the field names of the given columns.
fn column_names(table: &Table, fields: &[Option<usize>]) -> Vec<Option<String>> {
    fields.iter().map(|field| table.names.get((*field)?).cloned()).collect()
}

/// Returns whether an AppendEntries has a `prevLogIndex` but no entries field, while an unassigned field
/// could hold entries in an unsupported form. `args` gives the column of `table` for each argument of Figure
/// 2.
fn hides_entries(table: &Table, args: &[Option<usize>]) -> bool {
    let may_hold = |column: &usize| {
        let name = table.names.get(*column).and_then(|name| field_meaning(name));
        !args.contains(&Some(*column))
            && matches!(name, None | Some(FieldMeaning::Entries | FieldMeaning::Command))
            && table.column(*column).any(|cell| matches!(cell, Cell::Text(_) | Cell::Object(_) | Cell::List))
    };
    let has_log = args.get(2).is_some_and(Option::is_some);
    has_log && args.get(4) == Some(&None) && (0..table.columns()).any(|column| may_hold(&column))
}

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
fn assign_roles(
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

/// Checks a functional dependency: equal keys must have equal values. The first element of a key identifies
/// the test.
#[derive(Default)]
struct Dependency(BTreeMap<(usize, Cell, Cell, Cell), Cell>);

impl Dependency {
    /// Records `value` if `key` is new. Returns whether it differs from the first value recorded for `key`.
    fn conflicts(&mut self, key: (usize, Cell, Cell, Cell), value: Cell) -> bool {
        *self.0.entry(key).or_insert(value) != value
    }
}

/// Counts the sampled RequestVotes that no correct candidate could send if `fields` gives the right column
/// for each argument of Figure 2.
fn vote_violations(calls: &RpcSamples, fields: &[Option<usize>]) -> usize {
    let [term, candidate, index, last_term] = *fields else { return 0 };
    let candidate = candidate.filter(|_| calls.lacks_sender);
    let (mut indexes, mut terms) = (Dependency::default(), Dependency::default());
    let violations = calls.receivers.iter().enumerate().filter(|(row, (at, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| cell(column).number().unwrap_or(0);
        let election = (*test, cell(term), cell(candidate), Cell::Missing);
        term.is_some() && number(term) < 1
            || candidate.is_some() && cell(candidate) == *at
            || term.is_some() && last_term.is_some() && number(last_term) >= number(term)
            || index.is_some() && last_term.is_some() && number(index) > 0 && number(last_term) < 1
            // A candidate sends the same last entry to all servers.
            || term.is_some() && candidate.is_some() && {
                indexes.conflicts(election, cell(index)) || terms.conflicts(election, cell(last_term))
            }
    });
    violations.count()
}

/// Counts the sampled AppendEntries that no correct leader could send if `fields` gives the right column for
/// each argument of Figure 2. Returns `None` if it assigns the wrong column to the list of entries.
fn append_violations(calls: &RpcSamples, fields: &[Option<usize>]) -> Option<usize> {
    let [term, leader, index, prev_term, entries, commit] = *fields else { return None };
    let leader = leader.filter(|_| calls.lacks_sender);
    let number = |row: usize, column| calls.args.cell(row, column).number().unwrap_or(0);
    let sent = calls.entry_positions.iter().map(|(row, position)| number(*row, index) + position);
    let longest = sent.chain((0..calls.receivers.len()).map(|row| number(row, index))).max().unwrap_or(0);
    let (mut leaders, mut terms) = (Dependency::default(), Dependency::default());
    // Unless its name identifies it, the commit index must never decrease within a term.
    let is_named_commit =
        commit.and_then(|column| calls.args.names.get(column)).map(|name| field_meaning(name));
    let is_named_commit = is_named_commit == Some(Some(FieldMeaning::Commit));
    let mut committed: BTreeMap<(usize, Cell), i64> = BTreeMap::new();
    let violations = calls.receivers.iter().enumerate().filter(|(row, (at, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| number(*row, column);
        let before = committed.entry((*test, cell(term))).or_insert(i64::MIN);
        let decreases = !is_named_commit && number(commit) < *before;
        *before = number(commit).max(*before);
        let leader_key = (*test, cell(term), Cell::Missing, Cell::Missing);
        term.is_some() && number(term) < 1
            || leader.is_some() && cell(leader) == *at
            || term.is_some() && prev_term.is_some() && number(prev_term) > number(term)
            || index.is_some() && prev_term.is_some() && number(index) > 0 && number(prev_term) < 1
            || index.is_some() && commit.is_some() && (number(commit) > longest || decreases)
            || term.is_some() && leader.is_some() && leaders.conflicts(leader_key, cell(leader))
            // All requests of a leader describe the same log.
            || term.is_some() && index.is_some() && prev_term.is_some() && {
                terms.conflicts((*test, cell(term), cell(index), Cell::Missing), cell(prev_term))
            }
    });
    (calls.entries_column.is_none() || entries == calls.entries_column).then(|| violations.count())
}

/// Counts the sampled InstallSnapshots that no correct leader could send if `fields` gives the right column
/// for each argument.
fn snapshot_violations(calls: &RpcSamples, fields: &[Option<usize>]) -> usize {
    let [term, leader, index, last_term] = *fields else { return 0 };
    let leader = leader.filter(|_| calls.lacks_sender);
    let mut leaders = Dependency::default();
    let violations = calls.receivers.iter().enumerate().filter(|(row, (at, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| cell(column).number().unwrap_or(0);
        term.is_some() && number(term) < 1
            || leader.is_some() && cell(leader) == *at
            || term.is_some() && last_term.is_some() && number(last_term) > number(term)
            || index.is_some() && last_term.is_some() && number(index) > 0 && number(last_term) < 1
            || term.is_some()
                && leader.is_some()
                && leaders.conflicts((*test, cell(term), Cell::Missing, Cell::Missing), cell(leader))
    });
    violations.count()
}

/// Counts the sampled replies that are implausible if `fields` gives the right columns for their term and
/// result: positive in a term other than the request's, or a rejection at the start of the log in the same
/// term. All replies count if fewer than half have the request's term, or if an AppendEntries rarely succeeds
/// according to a column whose name does not suggest a result.
///
/// `term_column` and `prev_log` are the columns of the request's term and `prevLogIndex`.
fn reply_violations(
    calls: &RpcSamples,
    term_column: Option<usize>,
    prev_log: Option<usize>,
    fields: &[Option<usize>],
) -> usize {
    let (term, agreed) = (fields.first().copied().flatten(), fields.get(1).copied().flatten());
    let (mut replies, mut same, mut positive, mut violations) = (0, 0, 0, 0);
    for row in 0..calls.receivers.len() {
        if calls.replies.is_empty_at(row) {
            continue;
        }
        replies += 1;
        let request_term = calls.args.cell(row, term_column).number().unwrap_or(0);
        let reply_term = calls.replies.cell(row, term).number().unwrap_or(0);
        let is_positive = calls.replies.agrees(row, agreed);
        same += usize::from(reply_term == request_term);
        positive += usize::from(is_positive == Some(true));
        // The consistency check cannot fail before the first entry.
        let is_first = prev_log.is_some() && calls.args.cell(row, prev_log).number().unwrap_or(0) <= 0;
        violations += usize::from(
            term.is_some() && is_positive == Some(true) && reply_term != request_term
                || term.is_some() && is_first && reply_term == request_term && is_positive == Some(false),
        );
    }
    // A flag that describes a rejection, such as whether it has a conflicting term, is rarely set.
    let is_unnamed = agreed
        .and_then(|column| calls.replies.names.get(column))
        .is_some_and(|name| field_meaning(name) != Some(FieldMeaning::Agreed));
    if prev_log.is_some() && is_unnamed && positive * 4 < same {
        return replies;
    }
    if term.is_none() || same * 2 >= replies { violations } else { replies }
}

/// Returns whether the supposed result of a reply (the second column in `fields`) always holds the sender's
/// ID or a negative number, as in implementations that reply with `votedFor`. `sender` is the request's
/// column with that ID.
fn result_is_sender_id(calls: &RpcSamples, sender: Option<usize>, fields: &[Option<usize>]) -> bool {
    let agreed = fields.get(1).copied().flatten();
    let named_meaning =
        agreed.and_then(|column| calls.replies.names.get(column)).and_then(|name| field_meaning(name));
    let numbers = || {
        (0..calls.receivers.len()).filter_map(|row| Some((row, calls.replies.cell(row, agreed).number()?)))
    };
    named_meaning != Some(FieldMeaning::Agreed)
        && numbers().next().is_some()
        && numbers()
            .all(|(row, value)| value < 0 || calls.args.cell(row, sender).number().unwrap_or(0) == value)
}

/// Counts the sampled entries whose supposed term (the column in `fields`) is outside 1 to the request's
/// term, or differs from the term that the same leader reports for that index elsewhere. `args` holds the
/// columns of the request's arguments. Returns `None` if `fields` has no column.
fn entry_term_violations(
    calls: &RpcSamples,
    args: &[Option<usize>],
    fields: &[Option<usize>],
) -> Option<usize> {
    let (&[term, _, index, prev_term, ..], &[Some(entry_term)]) = (args, fields) else { return None };
    let mut terms = Dependency::default();
    for (row, (_, test)) in calls.receivers.iter().enumerate() {
        let cell = |column| calls.args.cell(row, column);
        if cell(index).number().is_some_and(|index| index > 0) {
            terms.conflicts((*test, cell(term), cell(index), Cell::Missing), cell(prev_term));
        }
    }
    let violations = calls.entry_positions.iter().enumerate().filter(|(entry, (row, position))| {
        let cell = |column| calls.args.cell(*row, column);
        let entry_term = calls.entries.cell(*entry, Some(entry_term));
        let test = calls.receivers.get(*row).map_or(0, |(_, test)| *test);
        let at = Cell::Number(cell(index).number().unwrap_or(0) + position);
        !(1..=cell(term).number().unwrap_or(i64::MAX)).contains(&entry_term.number().unwrap_or(0))
            || terms.conflicts((test, cell(term), at, Cell::Missing), entry_term)
    });
    Some(violations.count())
}

/// Returns the columns (fields) of the sampled entries that hold the command: the one named so, or else all
/// that are neither a term nor an index. Returns `None` if that is ambiguous. `term` is the column of the
/// entry's term, and `args` holds those of the request's arguments.
fn command_columns(calls: &RpcSamples, args: &[Option<usize>], term: usize) -> Option<Assignment> {
    let (entries, index) = (&calls.entries, args.get(2).copied().flatten());
    let names =
        || entries.names.iter().take(entries.columns()).enumerate().filter(|(column, _)| *column != term);
    let exact = names().find(|(_, name)| name_matches(name, "command"));
    let mut suggested = names().filter(|(_, name)| field_meaning(name) == Some(FieldMeaning::Command));
    let suggested = suggested.next().filter(|_| suggested.next().is_none());
    if let Some((column, _)) = exact.or(suggested) {
        return Some(vec![Some(column)]);
    }
    let position = |entry: usize| {
        let (row, position) = calls.entry_positions.get(entry)?;
        Some(calls.args.cell(*row, index).number().unwrap_or(0) + position)
    };
    // An entry's own index may count from 0 or from 1.
    let is_index = |column: usize| {
        let mut offsets = (0..entries.len())
            .map(|entry| Some(entries.cell(entry, Some(column)).number()? - position(entry)?));
        let first = offsets.next().flatten();
        first.is_some_and(|first| first.abs() <= 1) && offsets.all(|offsets| offsets == first)
    };
    let is_term_or_index = |name: &str| {
        matches!(
            field_meaning(name),
            Some(FieldMeaning::Index | FieldMeaning::Term | FieldMeaning::EntryTerm)
        )
    };
    let left: Vec<usize> = names()
        .filter(|(column, name)| !is_term_or_index(name) && !is_index(*column))
        .map(|(column, _)| column)
        .collect();
    let changes = |column: &usize| {
        let mut known = Dependency::default();
        calls.entry_positions.iter().enumerate().any(|(entry, (row, _))| {
            let test = calls.receivers.get(*row).map_or(0, |(_, test)| *test);
            let at = position(entry).map_or(Cell::Missing, Cell::Number);
            known.conflicts(
                (test, entries.cell(entry, Some(term)), at, Cell::Missing),
                entries.cell(entry, Some(*column)),
            )
        })
    };
    // Among several fields, one that differs for the same entry may be a faulty implementation's command or a
    // correct one's bookkeeping.
    (left.len() < 2 || !left.iter().any(changes)).then(|| left.into_iter().map(Some).collect())
}
