//! Counts the sampled calls that would violate an invariant of Raft under an assignment of roles.

use super::roles::Assignment;
use super::samples::{Cell, RpcSamples, Table};
use crate::infer_rpcs::rpc_and_field_names::names_other_value;
use crate::model::FieldMeaning;
use std::collections::BTreeMap;

/// Checks a functional dependency: equal keys must have equal values. The first element of a key identifies
/// the test.
#[derive(Default)]
pub(crate) struct Dependency(BTreeMap<(usize, Cell, Cell, Cell), Cell>);

impl Dependency {
    /// Records `value` if `key` is new. Returns whether it differs from the first value recorded for `key`.
    pub(crate) fn conflicts(&mut self, key: (usize, Cell, Cell, Cell), value: Cell) -> bool {
        *self.0.entry(key).or_insert(value) != value
    }
}

/// Returns whether the request in `row` is impossible by itself, whatever its kind.
fn is_impossible(calls: &RpcSamples, row: usize, fields: &Assignment) -> bool {
    let Assignment { term, sender, index, log_term, .. } = *fields;
    let number = |column| calls.args.cell(row, column).number().unwrap_or(0);
    term.is_some() && (number(term) < 1 || number(log_term) > number(term))
        || calls.lacks_sender && sender.is_some() && calls.args.cell(row, sender) == calls.receivers[row].0
        || log_term.is_some() && number(index) > 0 && number(log_term) < 1
}

/// Counts the sampled RequestVotes that no correct candidate could send.
pub(crate) fn vote_violations(calls: &RpcSamples, fields: &Assignment) -> usize {
    let Assignment { term, sender, index, log_term, .. } = *fields;
    let candidate = sender.filter(|_| calls.lacks_sender);
    let (mut indexes, mut terms) = (Dependency::default(), Dependency::default());
    let violations = calls.receivers.iter().enumerate().filter(|(row, (_, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| cell(column).number().unwrap_or(0);
        let election = (*test, cell(term), cell(candidate), Cell::Missing);
        is_impossible(calls, *row, fields)
            || term.is_some() && log_term.is_some() && number(log_term) == number(term)
            // A candidate sends the same last entry to all servers.
            || term.is_some() && candidate.is_some() && {
                indexes.conflicts(election, cell(index)) || terms.conflicts(election, cell(log_term))
            }
    });
    violations.count()
}

/// Counts the sampled AppendEntries that no correct leader could send. Returns `None` if `fields` assigns
/// the wrong column to the list of entries.
pub(crate) fn append_violations(calls: &RpcSamples, fields: &Assignment) -> Option<usize> {
    let Assignment { term, sender, index, log_term, entries, commit, .. } = *fields;
    let leader = sender.filter(|_| calls.lacks_sender);
    let number = |row: usize, column| calls.args.cell(row, column).number().unwrap_or(0);
    let sent = calls.entry_positions.iter().map(|(row, position)| number(*row, index) + position);
    let longest = sent.chain((0..calls.receivers.len()).map(|row| number(row, index))).max().unwrap_or(0);
    let (mut leaders, mut terms) = (Dependency::default(), Dependency::default());
    // Unless its name identifies it, the commit index must never decrease within a term.
    let is_named_commit = commit.and_then(|column| calls.args.meaning(column)) == Some(FieldMeaning::Commit);
    let mut committed: BTreeMap<(usize, Cell), i64> = BTreeMap::new();
    let violations = calls.receivers.iter().enumerate().filter(|(row, (_, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let number = |column| number(*row, column);
        let before = committed.entry((*test, cell(term))).or_insert(i64::MIN);
        let decreases = !is_named_commit && number(commit) < *before;
        *before = number(commit).max(*before);
        let leader_key = (*test, cell(term), Cell::Missing, Cell::Missing);
        is_impossible(calls, *row, fields)
            || index.is_some() && commit.is_some() && (number(commit) > longest || decreases)
            || term.is_some() && leader.is_some() && leaders.conflicts(leader_key, cell(leader))
            // All requests of a leader describe the same log.
            || term.is_some() && index.is_some() && log_term.is_some() && {
                terms.conflicts((*test, cell(term), cell(index), Cell::Missing), cell(log_term))
            }
    });
    (calls.entries_column.is_none() || entries == calls.entries_column).then(|| violations.count())
}

/// Counts the sampled InstallSnapshots that no correct leader could send.
pub(crate) fn snapshot_violations(calls: &RpcSamples, fields: &Assignment) -> usize {
    let (term, leader) = (fields.term, fields.sender.filter(|_| calls.lacks_sender));
    let mut leaders = Dependency::default();
    let violations = calls.receivers.iter().enumerate().filter(|(row, (_, test))| {
        let cell = |column| calls.args.cell(*row, column);
        let key = (*test, cell(term), Cell::Missing, Cell::Missing);
        is_impossible(calls, *row, fields)
            || term.is_some() && leader.is_some() && leaders.conflicts(key, cell(leader))
    });
    violations.count()
}

/// Counts the sampled replies that are implausible if `fields` gives the right columns for their term and
/// result: positive in a term other than the request's, or a rejection at the start of the log in the same
/// term. All replies count if fewer than half have the request's term in a column whose name does not
/// identify a term, or if an AppendEntries rarely succeeds according to one whose name does not suggest a result.
///
/// `term_column` and `prev_log` are the columns of the request's term and `prevLogIndex`.
pub(crate) fn reply_violations(
    calls: &RpcSamples,
    term_column: Option<usize>,
    prev_log: Option<usize>,
    fields: &Assignment,
) -> usize {
    let Assignment { term, agreed, .. } = *fields;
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
    let is_unnamed = agreed.is_some_and(|column| calls.replies.meaning(column) != Some(FieldMeaning::Agreed));
    if prev_log.is_some() && is_unnamed && positive * 4 < same {
        return replies;
    }
    // Most replies have another term if a deposed leader repeats its requests.
    let is_identified = term.is_none() || term == named_term_column(&calls.replies);
    if is_identified || same * 2 >= replies { violations } else { replies }
}

/// Returns the only column whose name suggests the current term.
fn named_term_column(table: &Table) -> Option<usize> {
    let mut columns = (0..table.columns()).filter(|column| {
        table.meaning(*column) == Some(FieldMeaning::Term) && !names_other_value(&table.names[*column])
    });
    columns.next().filter(|_| columns.next().is_none())
}

/// Counts the sampled entries whose supposed term (the column in `fields`) is outside 1 to the request's
/// term, or differs from the term that the same leader reports for that index elsewhere. `args` holds the
/// columns of the request's arguments. Returns `None` if `fields` has no column.
pub(crate) fn entry_term_violations(
    calls: &RpcSamples,
    args: &Assignment,
    fields: &Assignment,
) -> Option<usize> {
    let (Assignment { term, index, log_term, .. }, entry_term) = (*args, fields.term?);
    let mut terms = Dependency::default();
    for (row, (_, test)) in calls.receivers.iter().enumerate() {
        let cell = |column| calls.args.cell(row, column);
        if cell(index).number().is_some_and(|index| index > 0) {
            terms.conflicts((*test, cell(term), cell(index), Cell::Missing), cell(log_term));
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
