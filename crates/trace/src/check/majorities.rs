//! Decides whether an applied entry can have reached a majority. Times are in microseconds.
//!
//! An index is first committed when a majority has accepted it, or a later one, in one term. The bounds here count
//! every request that may have been accepted, in any term and whether or not its reply arrived.

use super::known_commit::{KnownCommit, declared_commit};
use crate::facts::Facts;
use crate::model::{Call, Event, Reply, Request, SkipReason};
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// The entries that a majority may have stored, and the extent to which the trace proves that.
pub(super) struct Majorities<'a> {
    facts: &'a Facts<'a>,
    /// Upper bound on the index that a majority has stored, by time.
    by_time: KnownCommit,
    /// The same bound by line number, which does not depend on clocks.
    by_line: KnownCommit,
    /// See [`complete_until`].
    complete_until: u64,
    /// The members to which no recorded call is addressed.
    never_called: ServerSet,
    has_shared_counter: bool,
}

impl<'a> Majorities<'a> {
    pub(super) fn of(facts: &'a Facts<'a>) -> Majorities<'a> {
        let earliest_effect = |event: &Event, call: &Call| match call.handled() {
            Some(_) => event.time.saturating_sub(facts.test.blur),
            None => call.sent,
        };
        let mut by_time = stored_on_majority(facts, earliest_effect);
        // A wrong `leaderCommit` is a fault of its request, and not of the applies that follow it.
        for (_, call) in facts.test.calls() {
            by_time.add(call.sent.saturating_add(1), declared_commit(&call.request));
        }
        Majorities {
            facts,
            by_time,
            by_line: stored_on_majority(facts, |event, _| event.line as u64),
            complete_until: complete_until(facts),
            never_called: never_called(facts),
            has_shared_counter: facts.has_shared_counter(),
        }
    }

    /// Returns whether `index` may be on a majority at `time`.
    pub(super) fn may_have(&self, index: u64, time: u64) -> bool {
        self.facts.members.majority() <= 1 || index <= self.by_time.known_at(time).0
    }

    /// Returns why a majority may have `index` when `server` applies it in `event`, although the recorded calls and
    /// their times show none. Returns `None` if the trace rules that out.
    pub(super) fn hidden_explanation(
        &self,
        server: ServerId,
        index: u64,
        event: &Event,
    ) -> Option<SkipReason> {
        if !self.facts.is_numbered {
            return Some(SkipReason::Unnumbered);
        }
        if let Some(reason) = self.facts.hidden_call(0, event.time) {
            return Some(reason);
        }
        // Some implementations send the rest of the log together with a snapshot.
        if self.facts.sends_snapshots {
            return Some(SkipReason::Snapshot);
        }
        if event.time >= self.complete_until || self.never_called.iter().any(|other| other != server) {
            return Some(SkipReason::UncertainState);
        }
        let has_earlier_lines = index <= self.by_line.known_at(event.line as u64).0;
        (has_earlier_lines || !self.has_shared_counter).then_some(SkipReason::SeveralClocks)
    }
}

/// Returns the highest index that a leader and enough followers may have stored, as a function of the `position` of
/// calls, which is a time or a line number.
fn stored_on_majority(facts: &Facts<'_>, position: impl Fn(&Event, &Call) -> u64) -> KnownCommit {
    let mut copies = Vec::new();
    for (event_index, call, message) in facts.test.messages() {
        if let Some(index) = possibly_stored(facts, call) {
            copies.push((position(&facts.test.events[event_index], call), message.term, message.to, index));
        }
    }
    copies.sort_unstable();
    let needed_followers = facts.members.majority().saturating_sub(1);
    let mut terms: BTreeMap<Term, BTreeMap<ServerId, Index>> = BTreeMap::new();
    let mut bound = KnownCommit::default();
    for (position, term, follower, index) in copies {
        let followers = terms.entry(term).or_default();
        let stored = followers.entry(follower).or_default();
        *stored = index.max(*stored);
        let mut indexes = Vec::from_iter(followers.values().copied());
        indexes.sort_unstable();
        if let Some(index) = indexes.iter().nth_back(needed_followers.saturating_sub(1)) {
            bound.add(position, *index);
        }
    }
    bound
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

/// Returns the time before which a missing call leaves a gap in the call numbers: that of the last numbered call.
///
/// A term without a recorded election may have a leader whose calls are not counted, so only the terms before it
/// are considered.
fn complete_until(facts: &Facts<'_>) -> u64 {
    let mut unrecorded = facts.elections.iter().map(|(_, term)| *term).min().unwrap_or_default().max(Term(1));
    while facts.has_election(unrecorded) && unrecorded.0 < u64::MAX {
        unrecorded.0 += 1;
    }
    let calls =
        facts.test.messages().filter(|(_, call, message)| call.number.is_some() && message.term < unrecorded);
    calls.map(|(_, call, _)| call.sent).max().unwrap_or(0)
}

fn never_called(facts: &Facts<'_>) -> ServerSet {
    let mut members = facts.members;
    for (_, call) in facts.test.calls() {
        let receiver = match call.request {
            Request::Other { to, .. } => to,
            _ => call.parties().map(|(_, to, _)| to),
        };
        if let Some(receiver) = receiver {
            members.remove(receiver);
        }
    }
    members
}
