//! Bounds the index that a server can know to be on a majority.
//!
//! An index is first committed when a majority has accepted it, or a later one, in one term. The bound counts every
//! request that may have been accepted, whether or not its reply arrived. A server cannot know what was committed in a
//! term above all that it has seen.

use super::known_commit::{KnownCommit, declared_commit};
use crate::facts::Facts;
use crate::model::{Call, Event, Reply};
use raftglass_raft::{Index, ServerId, Term};
use std::collections::BTreeMap;

/// The bound as a function of the position of calls, which is a time, a line number or a call number.
pub(super) struct MajorityBound {
    /// The highest index that the leader of each term and enough followers may have stored.
    stored: BTreeMap<Term, KnownCommit>,
    /// For each server, the position from which it may have seen each term.
    seen_terms: BTreeMap<ServerId, BTreeMap<Term, u64>>,
}

impl MajorityBound {
    pub(super) fn of(facts: &Facts<'_>, position: impl Fn(&Event, &Call) -> u64) -> MajorityBound {
        MajorityBound {
            stored: stored_on_majority(facts, &position),
            seen_terms: seen_terms(facts, &position),
        }
    }

    /// Also counts the commit index that `call` declares, from `position` on.
    pub(super) fn add_declared_commit(&mut self, call: &Call, position: u64) {
        if let Some((.., term)) = call.parties() {
            self.stored.entry(term).or_default().add(position, declared_commit(&call.request));
        }
    }

    /// Returns whether `server` may know, from the calls up to `position`, that `index` is on a majority.
    pub(super) fn allows(&self, server: ServerId, index: u64, position: u64) -> bool {
        let mut seen = self.seen_terms.get(&server).into_iter().flatten();
        let highest_term = seen.rfind(|(_, since)| **since <= position).map_or(Term::ZERO, |(term, _)| *term);
        index == 0
            || self
                .stored
                .range(..=highest_term)
                .rev()
                .any(|(_, stored)| index <= stored.known_at(position).0)
    }
}

fn stored_on_majority(
    facts: &Facts<'_>,
    position: impl Fn(&Event, &Call) -> u64,
) -> BTreeMap<Term, KnownCommit> {
    let mut copies = Vec::new();
    for (event_index, call, message) in facts.test.messages() {
        if let Some(index) = possibly_stored(facts, call) {
            copies.push((position(&facts.test.events[event_index], call), message.term, message.to, index));
        }
    }
    copies.sort_unstable();
    let needed_followers = facts.members.majority().saturating_sub(1);
    let mut terms: BTreeMap<Term, BTreeMap<ServerId, Index>> = BTreeMap::new();
    let mut bounds: BTreeMap<Term, KnownCommit> = BTreeMap::new();
    for (position, term, follower, index) in copies {
        let followers = terms.entry(term).or_default();
        let stored = followers.entry(follower).or_default();
        *stored = index.max(*stored);
        let mut indexes = Vec::from_iter(followers.values().copied());
        indexes.sort_unstable();
        if let Some(index) = indexes.iter().nth_back(needed_followers.saturating_sub(1)) {
            bounds.entry(term).or_default().add(position, *index);
        }
    }
    bounds
}

/// Returns the highest index that the receiver of an AppendEntries may have stored or acknowledged in `call`.
fn possibly_stored(facts: &Facts<'_>, call: &Call) -> Option<Index> {
    let may_be_accepted = match call.handled() {
        // An empty reply does not show what the server did with the request.
        Some((_, reply)) => reply.agreed || reply == Reply::default(),
        None => facts.unrecorded_delivery(call).is_some(),
    };
    let last = call.last_entry()?.index;
    if may_be_accepted { call.acknowledged.max(Some(last)) } else { call.acknowledged }
}

fn seen_terms(
    facts: &Facts<'_>,
    position: impl Fn(&Event, &Call) -> u64,
) -> BTreeMap<ServerId, BTreeMap<Term, u64>> {
    let mut seen: BTreeMap<ServerId, BTreeMap<Term, u64>> = BTreeMap::new();
    for (event, call) in facts.test.calls() {
        let Some((sender, receiver, term)) = call.parties() else { continue };
        let term = call.handled().map_or(term, |(_, reply)| reply.term.max(term));
        let is_delivered = call.handled().is_some() || facts.unrecorded_delivery(call).is_some();
        let position = position(event, call);
        for server in [sender].into_iter().chain(is_delivered.then_some(receiver)) {
            let since = seen.entry(server).or_default().entry(term).or_insert(position);
            *since = position.min(*since);
        }
    }
    seen
}
