//! The fields of Figure 2, as roles that the fields of a traced RPC can have.

use super::samples::Cell;
use crate::infer::rpc_and_field_names::RpcKind;
use crate::model::{FieldMeaning, GuessedField};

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
pub(crate) const TERM_ONLY: [Role; 1] = [TERM];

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
pub(crate) type Assignment = Vec<Option<usize>>;
