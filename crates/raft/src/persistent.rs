//! The in-memory copy of the "Persistent state on all servers" (Figure 2, State), and the writes that persist
//! it. `durable.rs` has the state that is on disk.

use super::durable::{Durable, Write};
use super::entry::Entry;
use super::ids::{EntryId, Index, ServerId, Term};
use super::log::Log;
use super::output::Output;
use super::server::Raft;

/// The term, vote and log that the server acts on. They may be ahead of the disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct PersistentState {
    pub(super) term: Term,
    pub(super) vote: Option<ServerId>,
    pub(super) log: Log,
}

impl From<&Durable> for PersistentState {
    fn from(durable: &Durable) -> PersistentState {
        PersistentState { term: durable.term, vote: durable.vote, log: durable.log.clone() }
    }
}

impl Raft {
    /// Moves to `term` and clears the vote (§5.1, §5.2).
    pub(super) fn enter_term(&mut self, term: Term) {
        self.persistent.term = term;
        self.persistent.vote = None;
        self.mark_changed(self.log().last_index().next());
    }

    /// Records the vote of the current term. A server votes for at most one candidate per term (§5.2).
    pub(super) fn vote(&mut self, candidate: ServerId) {
        if self.voted_for() != Some(candidate) {
            self.persistent.vote = Some(candidate);
            self.mark_changed(self.log().last_index().next());
        }
    }

    pub(super) fn append(&mut self, entry: Entry) {
        let index = self.persistent.log.append(entry);
        self.mark_changed(index);
    }

    /// Deletes "the existing entry and all that follow it" (Figure 2, AppendEntries RPC, step 3).
    pub(super) fn truncate_from(&mut self, from: Index) {
        self.persistent.log.truncate_from(from);
        self.mark_changed(from);
    }

    /// Schedules a write that covers the log from index `from` on.
    fn mark_changed(&mut self, from: Index) {
        self.changed_from = Some(self.changed_from.map_or(from, |earlier| earlier.min(from)));
    }

    /// "Updated on stable storage before responding to RPCs" (Figure 2, State): outputs a write if the state
    /// has changed. The replies are held back until that write is durable.
    pub(super) fn persist_changes(&mut self, output: &mut Output) {
        if let Some(changed_from) = self.changed_from.take() {
            let PersistentState { term, vote, log: ref current } = self.persistent;
            // Reusing the spare log, if there is one, means that only new entries are copied.
            let mut log = output.spare.take().unwrap_or_default();
            log.clone_from(current);
            output.writes.push(Write { term, vote, log, changed_from });
        }
    }

    /// Returns the last entry of the current log that is known to be durable. Returns index 0 and term 0 if
    /// the last entry on disk has since been truncated, because Log Matching then proves no common prefix.
    pub(super) fn durable_entry(&self) -> EntryId {
        if self.log().contains(self.durable.last) { self.durable.last } else { EntryId::default() }
    }
}
