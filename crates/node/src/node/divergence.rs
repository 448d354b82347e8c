//! Detects a leader that lacks a committed entry. Raft rules that out (Figure 3, Leader Completeness), unless a
//! server has lost durable state.

use raftglass_raft::{Body, Entry, EntryId, Index, Message, Raft, ServerId, Term};
use std::fmt;
use std::iter;

/// Proof that a server's replica differs from its cluster's: the leader has another entry in place of one that the
/// server knows to be committed. See [`Node::divergence`](super::Node::divergence).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Divergence {
    /// The leader that sent the other entry.
    pub leader: ServerId,
    /// The leader's term.
    pub term: Term,
    /// The index of the committed entry. Earlier entries may differ too.
    pub index: Index,
}

impl Divergence {
    /// Returns the divergence that `message` proves to `raft`, if any. A node's commit index starts at 0 in each
    /// run, so the applied index of a service's database has no part in this.
    pub(super) fn find(raft: &Raft, message: &Message) -> Option<Divergence> {
        let Body::AppendEntries { prev_log, entries, .. } = &message.body else { return None };
        if !is_from_current_leader(raft, message) {
            return None;
        }
        let index = first_contradiction(raft, *prev_log, entries)?;
        if !is_well_formed(message.term, *prev_log, entries) {
            return None;
        }
        Some(Divergence { leader: message.from, term: message.term, index })
    }
}

/// Returns whether `raft` would follow the sender. A leader of an earlier term may lack committed entries.
fn is_from_current_leader(raft: &Raft, message: &Message) -> bool {
    let is_from_peer = message.from != raft.id() && raft.members().contains(message.from);
    let is_second_leader = raft.is_leader() && message.term == raft.term();
    message.to == raft.id() && is_from_peer && message.term >= raft.term() && !is_second_leader
}

/// Returns the first committed index at which `prev_log` or one of the `entries` after it differs from the log.
fn first_contradiction(raft: &Raft, prev_log: EntryId, entries: &[Entry]) -> Option<Index> {
    if prev_log.index > raft.commit_index() {
        return None;
    }
    if !raft.log().contains(prev_log) {
        return Some(prev_log.index);
    }
    let own = raft.log().iter_from(prev_log.index.next());
    let committed = own.take_while(|(index, _)| *index <= raft.commit_index());
    committed.zip(entries).find(|((_, own), theirs)| own != theirs).map(|((index, _), _)| index)
}

/// Returns whether these can be consecutive entries in the log of a leader of `term`: terms start at 1, never
/// decrease, and do not exceed the leader's.
fn is_well_formed(term: Term, prev_log: EntryId, entries: &[Entry]) -> bool {
    let terms = iter::once(prev_log.term).chain(entries.iter().map(|entry| entry.term));
    (prev_log.index == Index::ZERO) == (prev_log.term == Term::ZERO)
        && entries.first().is_none_or(|first| first.term > Term::ZERO)
        && terms.chain([term]).is_sorted()
}

impl fmt::Display for Divergence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Divergence { leader, term, index } = self;
        write!(
            f,
            "{leader}, the leader of term {term}, contradicts the committed entry {index}. Another server has lost data, \
             so the cluster lacks commands that it has acknowledged"
        )
    }
}
