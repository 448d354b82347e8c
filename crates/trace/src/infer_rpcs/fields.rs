//! Infers which field of an RPC corresponds to which field of Figure 2: by name if that is unambiguous, and
//! otherwise by values.
//!
//! A *role* is a field of Figure 2. An assignment of the traced fields to roles is scored by the number of
//! calls that would violate invariants of Raft under it. If several differing assignments fit, the RPC counts
//! as not understood. A field that only its values identify is recorded as a guess, and never proves a fault.

mod assignment;
mod guessed;
pub(crate) mod roles;
pub(crate) mod samples;
pub(crate) mod unclear;
mod violations;

use super::rpc_and_field_names::{RpcKind, field_meaning, name_matches, names_other_value};
use crate::model::FieldMeaning;
use assignment::assign_roles;
use guessed::{guessed_entry_term, guessed_fields};
use roles::{Assignment, ByRole, FieldNames, Role, TERM_ONLY, roles};
use samples::{Cell, RpcSamples, Table};
use violations::{
    Dependency, append_violations, entry_term_violations, reply_violations, snapshot_violations,
    vote_violations,
};

/// Infers from the sampled `calls` of an RPC which of its fields correspond to those of Figure 2. Returns
/// `None` if that is ambiguous or an essential field is missing.
pub(crate) fn infer_field_names(kind: RpcKind, calls: &RpcSamples) -> Option<FieldNames> {
    let (arg_roles, reply_roles) = roles(kind);
    let (receivers, senders) = calls.receiver_and_sender_columns();
    let may_be = |column: usize, role: &Role| match role.meaning {
        FieldMeaning::Server => senders.contains(&column),
        _ if ["from", "to"].iter().any(|address| name_matches(&calls.args.names[column], address)) => false,
        // The commit index starts at zero, so a constant positive field cannot be it.
        FieldMeaning::Commit if calls.args.is_constant(column) => {
            calls.args.cell(0, Some(column)).number() <= Some(0)
        }
        _ => !receivers.contains(&column) || calls.args.meaning(column).is_some(),
    };
    let args = assign_roles(&calls.args, arg_roles, !calls.lacks_sender, &may_be, &|fields| match kind {
        RpcKind::Vote => Some(vote_violations(calls, fields)),
        RpcKind::Append => append_violations(calls, fields),
        _ => Some(snapshot_violations(calls, fields)),
    })?;
    let lacks_term = kind != RpcKind::Snapshot && args.term.is_none();
    // An entry's term is useless without its index, and no snapshot ends at index 0.
    let lacks_index = args.index.is_none() && (args.log_term.is_some() || kind == RpcKind::Snapshot);
    // A message with no reply, no position in the log and no entries may itself be a reply.
    let may_be_reply =
        args.sender.or(args.log_term).or(args.entries).is_none() && calls.replies.columns() == 0;
    let hides_entries = kind == RpcKind::Append && hides_entries(&calls.args, &args);
    if lacks_term || lacks_index || may_be_reply || hides_entries {
        return None;
    }
    let prev_log = args.index.filter(|_| kind == RpcKind::Append);
    let Assignment { term, sender, .. } = args;
    // A term, an index or a server's number is no result, even if it is always 0 or 1.
    let may_be = |column: usize, role: &Role| {
        let name = &calls.replies.names[column];
        role.meaning != FieldMeaning::Agreed
            || matches!(field_meaning(name), None | Some(FieldMeaning::Agreed))
                && !names_other_value(name)
                && name != "to"
            || calls.replies.column(column).all(|cell| cell.number().is_none())
    };
    let reply = assign_roles(&calls.replies, reply_roles, false, &may_be, &|fields| {
        (!result_is_sender_id(calls, sender, fields)).then(|| reply_violations(calls, term, prev_log, fields))
    });
    // Replies to snapshots are not checked, so their fields need not be identified.
    let reply = if kind == RpcKind::Snapshot { reply.unwrap_or_default() } else { reply? };
    let mut names = FieldNames {
        kind: Some(kind),
        args: column_names(&calls.args, arg_roles, &args),
        reply: column_names(&calls.replies, reply_roles, &reply),
        guessed: guessed_fields(&calls.args, arg_roles, &args),
        ..FieldNames::default()
    };
    names.guessed.retain(|field| calls.lacks_sender || field.meaning != FieldMeaning::Server);
    if kind != RpcKind::Snapshot {
        names.guessed.extend(guessed_fields(&calls.replies, reply_roles, &reply));
    }
    if kind == RpcKind::Append && calls.entries_column.is_some() {
        if args.entries != calls.entries_column {
            return None;
        }
        let entry = assign_roles(&calls.entries, &TERM_ONLY, false, &|_, _| true, &|fields| {
            entry_term_violations(calls, &args, fields)
        })?;
        let term = entry.term?;
        let command = command_columns(calls, &args, term)?;
        names.command = command.iter().map(|column| calls.entries.names[*column].clone()).collect();
        names.entry_term = calls.entries.names.get(term).cloned();
        names.guessed.extend(guessed_entry_term(&calls.entries, term));
    }
    Some(names)
}

/// Returns the field names of the given columns.
fn column_names(table: &Table, roles: &[Role], columns: &Assignment) -> ByRole<String> {
    ByRole::from_fn(roles, &|role| columns.get(role).map(|column| table.names[column].clone()))
}

/// Returns whether an AppendEntries has a `prevLogIndex` but no entries field, while an unassigned field
/// could hold entries in an unsupported form.
fn hides_entries(table: &Table, args: &Assignment) -> bool {
    let may_hold = |column: &usize| {
        !args.uses(*column)
            && matches!(table.meaning(*column), None | Some(FieldMeaning::Entries | FieldMeaning::Command))
            && table.column(*column).any(|cell| matches!(cell, Cell::Text(_) | Cell::Object(_) | Cell::List))
    };
    args.index.is_some() && args.entries.is_none() && (0..table.columns()).any(|column| may_hold(&column))
}

/// Returns whether the supposed result of a reply (`fields.agreed`) always holds the sender's
/// ID or a negative number, as in implementations that reply with `votedFor`. `sender` is the request's
/// column with that ID.
fn result_is_sender_id(calls: &RpcSamples, sender: Option<usize>, fields: &Assignment) -> bool {
    let agreed = fields.agreed;
    let numbers = || {
        (0..calls.receivers.len()).filter_map(|row| Some((row, calls.replies.cell(row, agreed).number()?)))
    };
    agreed.and_then(|column| calls.replies.meaning(column)) != Some(FieldMeaning::Agreed)
        && numbers().next().is_some()
        && numbers()
            .all(|(row, value)| value < 0 || calls.args.cell(row, sender).number().unwrap_or(0) == value)
}

/// Returns the columns (fields) of the sampled entries that hold the command: the one named so, or else all
/// that are neither a term nor an index. Returns `None` if that is ambiguous. `term` is the column of the
/// entry's term, and `args` holds those of the request's arguments.
fn command_columns(calls: &RpcSamples, args: &Assignment, term: usize) -> Option<Vec<usize>> {
    let (entries, index) = (&calls.entries, args.index);
    let names =
        || entries.names.iter().take(entries.columns()).enumerate().filter(|(column, _)| *column != term);
    let exact = names().find(|(_, name)| name_matches(name, "command"));
    let mut suggested = names().filter(|(_, name)| field_meaning(name) == Some(FieldMeaning::Command));
    let suggested = suggested.next().filter(|_| suggested.next().is_none());
    if let Some((column, _)) = exact.or(suggested) {
        return Some(vec![column]);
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
    (left.len() < 2 || !left.iter().any(changes)).then_some(left)
}
