//! Checks of logs: Leader Append-Only, Log Matching, and non-decreasing terms (§5.3).

use super::InvariantChecker;
use super::shadow::{RaftSnapshot, Shadow, StepChanges};
use super::violation::Invariant;
use raftglass_raft::{EntryId, Index, Log, Raft, ServerId, Term};
use std::mem;

impl InvariantChecker {
    /// Checks a change of a running server's log. `from` is the first changed index according to its writes,
    /// or [`StepChanges::UNCHANGED`] if it requested none.
    pub(super) fn check_log_change(
        &mut self,
        raft: &Raft,
        (before, now): (RaftSnapshot, RaftSnapshot),
        from: Index,
    ) {
        let (id, log) = (raft.id(), raft.log());
        let Some(shadow) = self.shadows.get_mut(id.position()) else { return };
        let old = mem::replace(&mut shadow.log, log.clone());
        let from =
            if from == StepChanges::UNCHANGED { first_difference(&old, log) } else { from.max(Index(1)) };
        if from <= shadow.acknowledged.index {
            shadow.acknowledged = entry_id_at(log, from.previous());
        }
        if let Some((index, term)) = first_lost_entry(&old, log, from, old.last_index()) {
            if before.is_leader_in(now.term) && now.is_leader_in(now.term) {
                self.found.add_single(Invariant::LeaderAppendOnly, id, now.term, index);
            }
            if index <= before.commit {
                self.found.add_single(Invariant::CommittedStays, id, term, index);
            }
        }
        self.check_new_entries(id, log, from, now.term);
    }

    /// Checks a log that was replaced as a whole by a crash, a restart or a disk edit.
    pub(super) fn check_replaced_log(&mut self, id: ServerId, log: &Log, current_term: Term) {
        let Some(shadow) = self.shadows.get_mut(id.position()) else { return };
        // Fast if the logs share their blocks.
        if shadow.log == *log {
            return;
        }
        let old = mem::replace(&mut shadow.log, log.clone());
        self.check_new_entries(id, log, first_difference(&old, log), current_term);
    }

    /// Checks term order and Log Matching for the entries from `from` on. Earlier entries are unchanged, so
    /// by induction it suffices to compare each new entry, and the term of its predecessor, with the other
    /// logs.
    fn check_new_entries(&mut self, id: ServerId, log: &Log, from: Index, current_term: Term) {
        let mut before = log.term_at(from.previous()).unwrap_or_default();
        for (index, entry) in log.iter_from(from) {
            if entry.term < before || entry.term > current_term {
                self.found.add_single(Invariant::TermsInOrder, id, entry.term, index);
            }
            let differs = |other: &&Shadow| {
                let Some(theirs) = other.log.get(index).filter(|theirs| theirs.term == entry.term) else {
                    return false;
                };
                theirs != entry || other.log.term_at(index.previous()) != Some(before)
            };
            if self.shadows.iter().any(|other| differs(&other)) {
                let others = self.shadows.iter().filter(differs).map(|other| other.id).collect();
                self.found.add(Invariant::LogMatching, id, others, entry.term, index);
            }
            before = entry.term;
        }
    }
}

/// Returns the index and term of the first entry of `old`, from `from` to `to`, that `new` lacks.
fn first_lost_entry(old: &Log, new: &Log, from: Index, to: Index) -> Option<(Index, Term)> {
    old.iter_from(from)
        .take_while(|(index, _)| *index <= to)
        .find(|(index, entry)| new.get(*index) != Some(entry))
        .map(|(index, entry)| (index, entry.term))
}

/// Returns the first index at which two logs differ.
fn first_difference(one: &Log, other: &Log) -> Index {
    let lost = first_lost_entry(one, other, Index(1), one.last_index());
    lost.map_or(one.last_index().next(), |(index, _)| index)
}

/// Returns whether `log` contains an entry, with a fast path for the last one.
pub(super) fn contains_entry(log: &Log, id: EntryId) -> bool {
    log.last() == id || log.contains(id)
}

/// Returns the term and index of the entry at `index`, or term 0 and index 0 if there is none.
pub(super) fn entry_id_at(log: &Log, index: Index) -> EntryId {
    log.term_at(index).map_or_else(EntryId::default, |term| EntryId { term, index })
}
