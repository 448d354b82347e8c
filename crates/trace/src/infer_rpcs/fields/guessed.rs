//! Finds the fields that only their values identify, and the faults that depend on such a guess.

use super::roles::{Assignment, Role};
use super::samples::{Cell, Table};
use crate::infer_rpcs::rpc_and_field_names::{field_meaning, mentions, name_matches, names_other_value};
use crate::model::{DependentStep, EventKind, Fault, FieldMeaning, GuessedField, Request, Test};
use std::collections::BTreeSet;

/// Returns the guesses in `columns`, which has the column of `table` for each of `roles`.
pub(crate) fn guessed_fields(table: &Table, roles: &[Role], columns: &Assignment) -> Vec<GuessedField> {
    let guess = |role: &Role| {
        let mut unused = (0..table.columns()).filter(|other| !columns.uses(*other));
        let name = |column: usize| table.names[column].as_str();
        let guessed = match *columns.get(role) {
            Some(column) if name_matches(name(column), role.name) => None,
            Some(column) => {
                let rank = |column| name_rank(name(column), role);
                let is_rival = |other| {
                    rank(other) >= rank(column)
                        && table.column(other).any(|cell| role.accepts(cell))
                        && !table.are_equal(Some(column), Some(other))
                };
                (rank(column) == 0 || unused.any(is_rival)).then_some(column)
            }
            // An absent index is read as zero, but may be in a form that is not understood.
            None => unused.find(|other| {
                role.meaning == FieldMeaning::Index
                    && mentions(name(*other), &["last", "prev"])
                    && table.column(*other).any(|cell| cell != Cell::Missing && cell.number().is_none())
            }),
        };
        Some(GuessedField { name: name(guessed?).into(), paper_name: role.name, meaning: role.meaning })
    };
    roles.iter().filter_map(guess).collect()
}

/// Returns how closely `name` describes `role`: 0 if it does not, and otherwise more for each word that they
/// share.
fn name_rank(name: &str, role: &Role) -> usize {
    let meaning = field_meaning(name);
    let is_synonym = match role.meaning {
        FieldMeaning::Agreed => ["ok", "vote", "voted"].iter().any(|word| name_matches(name, word)),
        FieldMeaning::Entries => mentions(name, &["log"]),
        FieldMeaning::EntryTerm => meaning == Some(FieldMeaning::Term) && mentions(name, &["pre", "snap"]),
        _ => false,
    };
    if meaning != Some(role.meaning) && !is_synonym || names_other_value(name) {
        return 0;
    }
    let words = ["pre", "last", "log", "index", "leader", "candidate"];
    1 + words.into_iter().filter(|word| mentions(role.name, &[word]) && mentions(name, &[word])).count()
}

/// Returns a guess if the column `term` of `entries` is neither named as a term nor the only field beside the
/// command.
pub(crate) fn guessed_entry_term(entries: &Table, term: usize) -> Option<GuessedField> {
    let name = entries.names.get(term)?;
    // The fields of an entry that is written as a list are named by their positions.
    let is_command = |name: &String| name == "1" || field_meaning(name) == Some(FieldMeaning::Command);
    let is_clear = match field_meaning(name) {
        Some(meaning) => matches!(meaning, FieldMeaning::Term | FieldMeaning::EntryTerm),
        None => entries.columns() == 2 && entries.names.iter().any(is_command),
    };
    (!is_clear).then(|| GuessedField {
        name: name.as_str().into(),
        paper_name: "term",
        meaning: FieldMeaning::EntryTerm,
    })
}

impl Test {
    /// Records the field `name` as only a guess for the index of snapshots, unless most receivers go on to apply a
    /// snapshot with that index, or get the entries after it. It may count chunks or bytes instead.
    pub(crate) fn verify_snapshot_index(&mut self, name: &str) {
        let mut later = BTreeSet::new();
        let mut confirmed = Vec::new();
        for event in self.events.iter().rev() {
            let Some(server) = event.process() else { continue };
            match &event.what {
                EventKind::ApplySnapshot { index, .. } => _ = later.insert((server, *index)),
                EventKind::Call(call) => match call.request {
                    Request::Snapshot { last, .. } => {
                        confirmed.push(last.index.0 > 0 && later.contains(&(server, last.index.0)))
                    }
                    _ => later.extend(call.prev_log().map(|prev| (server, prev.index.0))),
                },
                _ => {}
            }
        }
        let guess =
            GuessedField { name: name.into(), paper_name: "lastIncludedIndex", meaning: FieldMeaning::Index };
        let has_majority = confirmed.iter().filter(|it| **it).count() * 2 > confirmed.len();
        if !confirmed.is_empty() && !has_majority && !self.guessed.contains(&guess) {
            self.guessed.push(guess);
        }
    }

    /// Returns the fields of [`Test::guessed`] on which `fault` depends. If there are any, the fault is only
    /// suspected ([`Judgement::doubt`](crate::Judgement::doubt)).
    pub fn guesses_behind(&self, fault: &Fault) -> impl Iterator<Item = &GuessedField> {
        self.guessed.iter().filter(move |field| match (field.meaning, fault) {
            (_, Fault::OtherCommand { .. } | Fault::OldSnapshot { .. } | Fault::AppliedAgain { .. }) => false,
            // A snapshot of committed entries can explain a rejection.
            (FieldMeaning::Commit, Fault::Answer { vote, said, .. }) => !vote && !said.agreed,
            (FieldMeaning::Commit, _) => {
                matches!(fault, Fault::NotCommitted { .. } | Fault::AppliedEarly { .. })
                    || matches!(fault, Fault::UnsavedState { step: DependentStep::Commit(_), .. })
            }
            (FieldMeaning::Term | FieldMeaning::Server, _)
            | (FieldMeaning::Agreed, Fault::Answer { vote: false, .. }) => true,
            _ => field.paper_name == "voteGranted" || fault.depends_on_logs(),
        })
    }
}
