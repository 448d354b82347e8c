//! The fields of Figure 2, as roles that the fields of a traced RPC can have.

use super::samples::Cell;
use crate::infer_rpcs::rpc_and_field_names::RpcKind;
use crate::model::{FieldForm, FieldMeaning, GuessedField};

/// A field that Figure 2 defines for a request, a reply or an entry.
pub(crate) struct Role {
    /// Name in Figure 2.
    pub(crate) name: &'static str,
    pub(crate) meaning: FieldMeaning,
}

impl Role {
    pub(crate) fn form(&self) -> FieldForm {
        match self.meaning {
            FieldMeaning::Server => FieldForm::Server,
            FieldMeaning::Agreed => FieldForm::Boolean,
            FieldMeaning::Entries => FieldForm::Entries,
            _ => FieldForm::Number,
        }
    }

    /// Returns whether a value has the right type for this role.
    pub(crate) fn accepts(&self, cell: Cell) -> bool {
        match self.form() {
            FieldForm::Server => matches!(cell, Cell::Number(_) | Cell::Text(_)),
            FieldForm::Boolean => cell.as_bool().is_some(),
            FieldForm::Entries => cell == Cell::List,
            FieldForm::Number => cell.number().is_some(),
        }
    }
}

const TERM: Role = Role { name: "term", meaning: FieldMeaning::Term };

const VOTE_ARGS: [Role; 4] = [
    TERM,
    Role { name: "candidateId", meaning: FieldMeaning::Server },
    Role { name: "lastLogIndex", meaning: FieldMeaning::Index },
    Role { name: "lastLogTerm", meaning: FieldMeaning::EntryTerm },
];
const APPEND_ARGS: [Role; 6] = [
    TERM,
    Role { name: "leaderId", meaning: FieldMeaning::Server },
    Role { name: "prevLogIndex", meaning: FieldMeaning::Index },
    Role { name: "prevLogTerm", meaning: FieldMeaning::EntryTerm },
    Role { name: "entries", meaning: FieldMeaning::Entries },
    Role { name: "leaderCommit", meaning: FieldMeaning::Commit },
];
const SNAPSHOT_ARGS: [Role; 4] = [
    TERM,
    Role { name: "leaderId", meaning: FieldMeaning::Server },
    Role { name: "lastIncludedIndex", meaning: FieldMeaning::Index },
    Role { name: "lastIncludedTerm", meaning: FieldMeaning::EntryTerm },
];
const VOTE_REPLY: [Role; 2] = [TERM, Role { name: "voteGranted", meaning: FieldMeaning::Agreed }];
const APPEND_REPLY: [Role; 2] = [TERM, Role { name: "success", meaning: FieldMeaning::Agreed }];
pub(crate) const TERM_ONLY: [Role; 1] = [TERM];

/// Returns the fields that Figure 2 defines for the arguments and for the reply of an RPC.
pub(crate) fn roles(kind: RpcKind) -> (&'static [Role], &'static [Role]) {
    match kind {
        RpcKind::Vote => (&VOTE_ARGS, &VOTE_REPLY),
        RpcKind::Append => (&APPEND_ARGS, &APPEND_REPLY),
        RpcKind::Snapshot => (&SNAPSHOT_ARGS, &TERM_ONLY),
        RpcKind::Stateless => (&[], &[]),
    }
}

/// A value for each role of a request, a reply or an entry; `None` if no traced field has that role.
#[derive(Clone, Copy, Default)]
pub(crate) struct ByRole<T> {
    pub(crate) term: Option<T>,
    /// `candidateId` or `leaderId`.
    pub(crate) sender: Option<T>,
    /// `lastLogIndex`, `prevLogIndex` or `lastIncludedIndex`.
    pub(crate) index: Option<T>,
    /// The term of the entry at `index`.
    pub(crate) log_term: Option<T>,
    pub(crate) entries: Option<T>,
    pub(crate) commit: Option<T>,
    /// `voteGranted` or `success`.
    pub(crate) agreed: Option<T>,
}

impl<T> ByRole<T> {
    pub(crate) fn from_fn(roles: &[Role], value: &dyn Fn(&Role) -> Option<T>) -> ByRole<T> {
        let of = |meaning| roles.iter().find(|role| role.meaning == meaning).and_then(value);
        ByRole {
            term: of(FieldMeaning::Term),
            sender: of(FieldMeaning::Server),
            index: of(FieldMeaning::Index),
            log_term: of(FieldMeaning::EntryTerm),
            entries: of(FieldMeaning::Entries),
            commit: of(FieldMeaning::Commit),
            agreed: of(FieldMeaning::Agreed),
        }
    }

    pub(crate) fn get(&self, role: &Role) -> &Option<T> {
        match role.meaning {
            FieldMeaning::Term => &self.term,
            FieldMeaning::Server => &self.sender,
            FieldMeaning::Index => &self.index,
            FieldMeaning::EntryTerm => &self.log_term,
            FieldMeaning::Entries => &self.entries,
            FieldMeaning::Commit => &self.commit,
            FieldMeaning::Agreed => &self.agreed,
            FieldMeaning::Command => &None,
        }
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &T> {
        let ByRole { term, sender, index, log_term, entries, commit, agreed } = self;
        [term, sender, index, log_term, entries, commit, agreed].into_iter().filter_map(Option::as_ref)
    }
}

/// The traced implementation's names for the fields of one RPC.
#[derive(Default)]
pub(crate) struct FieldNames {
    pub(crate) kind: Option<RpcKind>,
    pub(crate) args: ByRole<String>,
    pub(crate) reply: ByRole<String>,
    pub(crate) entry_term: Option<String>,
    /// Fields that together hold an entry's command.
    pub(crate) command: Vec<String>,
    /// The fields among these that have no unambiguous name.
    pub(crate) guessed: Vec<GuessedField>,
}

/// For each field of Figure 2, the column (traced field) of the sample table that holds it, if any.
pub(crate) type Assignment = ByRole<usize>;

impl Assignment {
    pub(crate) fn uses(&self, column: usize) -> bool {
        self.values().any(|used| *used == column)
    }
}
