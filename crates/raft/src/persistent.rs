//! "Persistent state on all servers" (Figure 2, State) as it is in memory, and the writes that it asks for. What of it is on
//! the disk is in `durable.rs`.

use super::durable::{Durable, Write};
use super::entry::Entry;
use super::ids::{EntryId, Index, ServerId, Term};
use super::log::Log;
use super::output::Output;
use super::server::Raft;

/// Term, vote and log as the server acts on them. The disk follows.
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
    /// A new term begins, with a vote to give (§5.1, §5.2).
    pub(super) fn enter_term(&mut self, term: Term) {
        (self.persistent.term, self.persistent.vote) = (term, None);
        self.changed(self.log().last_index().next());
    }

    /// Gives the vote of this term, which is given once (§5.2).
    pub(super) fn vote(&mut self, candidate: ServerId) {
        if self.voted_for() != Some(candidate) {
            self.persistent.vote = Some(candidate);
            self.changed(self.log().last_index().next());
        }
    }

    pub(super) fn append(&mut self, entry: Entry) {
        let index = self.persistent.log.append(entry);
        self.changed(index);
    }

    /// Deletes "the existing entry and all that follow it" (Figure 2, AppendEntries RPC, step 3).
    pub(super) fn truncate_from(&mut self, from: Index) {
        self.persistent.log.truncate_from(from);
        self.changed(from);
    }

    /// The next write has to reach back to here.
    fn changed(&mut self, from: Index) {
        self.changed_from = Some(self.changed_from.map_or(from, |earlier| earlier.min(from)));
    }

    /// "Updated on stable storage before responding to RPCs" (Figure 2, State): asks for a write of what has changed. The
    /// responses wait behind their gates.
    pub(super) fn persist_changes(&mut self, output: &mut Output) {
        if let Some(changed_from) = self.changed_from.take() {
            let PersistentState { term, vote, log: ref current } = self.persistent;
            // Written over the log that is to spare, if there is one: only what is new is copied.
            let mut log = output.spare.take().unwrap_or_default();
            log.clone_from(current);
            output.writes.push(Write { term, vote, log, changed_from });
        }
    }

    /// The last entry that is durable. None if a longer, older log is durable yet: by Log Matching it is not this one.
    pub(super) fn durable_entry(&self) -> EntryId {
        if self.log().contains(self.durable.last) { self.durable.last } else { EntryId::default() }
    }
}
