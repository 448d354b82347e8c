//! Checks that servers save before they reply, from the times of their saves alone: "Updated on stable storage
//! before responding to RPCs" (Figure 2, State).

use super::disks::Disks;
use crate::facts::Facts;
use crate::model::{
    Check, Coverage, Event, EventKind, Fault, MAX_FIRST_REQUEST_DELAY, SkipReason, Test, earliest_times,
};
use raftglass_raft::{Body, EntryId, Index, Message, ServerId, Term};
use std::collections::BTreeMap;

/// Finds granted votes and accepted new entries with no save event (write of persistent state) between the
/// start and the end of the handler. Returns each fault with its event index.
///
/// For a vote, the interval begins at the candidate's first request of the term. Entries are not checked if an
/// earlier request delivered them, or if the reply acknowledges only a part of them. If a missing call may have
/// delivered the vote request or the entries, any save since that call leaves the reply unchecked.
pub(crate) fn check(facts: &Facts<'_>, disks: &Disks<'_>, coverage: &mut Coverage) -> Vec<(usize, Fault)> {
    let test = facts.test;
    // A handler's line is written when it ends, so its save may have come before the first line.
    let trace_start = test.events.first().map_or(0, Event::end);
    let evidence = log_evidence(facts);
    let entries = evidence.values().flat_map(|evidence| new_entries(evidence));
    let acknowledged = sole_votes(facts).into_values().flatten().chain(entries);
    let first_requests = first_requests(facts);
    let unsaved = acknowledged.filter_map(|event_index| {
        let event = test.events.get(event_index).filter(|event| event.time >= trace_start)?;
        let (call, Message { from, to, term, .. }) = event.message()?;
        let (end, _) = call.handled().filter(|(_, reply)| reply.agreed && !call.is_partly_acknowledged())?;
        // The reply of a server that is stopped mid-handler is never delivered.
        let disk = disks.of(*to).filter(|disk| disk.is_up(event.time, end))?;
        let entry = call.last_entry();
        let start = if entry.is_some() { event.time } else { *first_requests.get(&call.parties()?)? };
        if disk.saves_between(start, end) {
            return None;
        }
        let since =
            entry.map_or(facts.before_term(*from, *term), |entry| facts.before_entries_of(entry.term));
        let start = facts.first_gap_since(since).map_or(start, |gap| gap.min(start));
        let reason = facts.hidden_call(since, end).filter(|reason| {
            let is_recorded = start >= trace_start && disk.is_up(start, end);
            *reason != SkipReason::MissingCall || !is_recorded || disk.saves_between(start, end)
        });
        if let Some(reason) = reason.or(disks.has_torn_line(start, end).then_some(SkipReason::TornLine)) {
            // With recorded states, `saved_state::check` covers this reply, or reports why it does not.
            if test.saved.is_empty() {
                coverage.limit(Check::Persistence, reason, Some(event.line));
            }
            return None;
        }
        Some((event_index, Fault::NotSaved { server: *to, asked_by: *from, term: *term, entry }))
    });
    unsaved.collect()
}

/// Returns the time of the first delivered request, in microseconds, for each sender, receiver and term.
fn first_requests(facts: &Facts<'_>) -> BTreeMap<(ServerId, ServerId, Term), u64> {
    earliest_times(facts.test.calls().filter_map(|(event, call)| {
        call.parties().zip(call.handled().map(|_| event.time).or(facts.unrecorded_delivery(call)))
    }))
}

/// Returns whether the implementation has persistence: some server saves a recorded state, or saves while it
/// handles a request or starts an election. Any other save may come from a server of an earlier run.
pub(crate) fn persists(test: &Test, disks: &Disks<'_>) -> bool {
    let saves_between =
        |server, start, end| disks.of(server).is_some_and(|disk| disk.saves_between(start, end));
    let saves_for_call = |event: &Event| {
        event.message().is_some_and(|(call, message)| {
            let before = call.sent.saturating_sub(MAX_FIRST_REQUEST_DELAY);
            let after = call.sent.saturating_add(MAX_FIRST_REQUEST_DELAY);
            call.handled().is_some_and(|(end, _)| saves_between(message.to, event.time, end))
                || matches!(message.body, Body::RequestVote { .. })
                    && saves_between(message.from, before, after)
        })
    };
    let mut saves =
        test.saved.iter().filter(|(event, _)| matches!(test.events[*event].what, EventKind::Save(_)));
    saves.any(|(_, state)| state.as_ref().is_some_and(|state| !state.is_empty()))
        || test.events.iter().any(saves_for_call)
}

/// Returns the event index of the vote that each server granted in each term, or `None` if it granted more
/// than one. A repeated vote needs no save, so such terms are not checked.
fn sole_votes(facts: &Facts<'_>) -> BTreeMap<(ServerId, Term), Option<usize>> {
    let mut votes = BTreeMap::new();
    for (event_index, event) in facts.test.events.iter().enumerate() {
        if let Some((call, Message { to, term, body: Body::RequestVote { .. }, .. })) = event.message()
            && call.is_accepted()
            // A candidate has already saved its own vote, so a second vote is not a persistence fault.
            && !facts.elections.contains(&(*to, *term))
        {
            votes.entry((*to, *term)).and_modify(|first| *first = None).or_insert(Some(event_index));
        }
    }
    votes
}

/// Evidence that a server may hold a log entry: start and end of the RPC at that server in microseconds, the
/// entry, and the event index if the server received a non-empty AppendEntries.
type LogEvidence = (u64, u64, EntryId, Option<usize>);

/// Returns, for each server, the last entry of every AppendEntries and snapshot that it sent or received (even
/// if rejected), sorted by start time.
fn log_evidence(facts: &Facts<'_>) -> BTreeMap<ServerId, Vec<LogEvidence>> {
    let mut evidence: BTreeMap<_, Vec<LogEvidence>> = BTreeMap::new();
    for (event_index, event) in facts.test.events.iter().enumerate() {
        let EventKind::Call(call) = &event.what else { continue };
        let Some(((from, to, _), last)) = call.parties().zip(call.last_entry()) else { continue };
        let has_entries = call.has_entries();
        evidence.entry(from).or_default().push((call.sent, call.sent, last, None));
        if let Some((end, _)) = call.handled() {
            evidence.entry(to).or_default().push((event.time, end, last, has_entries.then_some(event_index)));
        } else if let Some(time) = facts.unrecorded_delivery(call) {
            evidence.entry(to).or_default().push((time, time, last, None));
        }
    }
    evidence.values_mut().for_each(|all| all.sort_unstable());
    evidence
}

/// Returns the event indexes of the requests with entries that the server cannot have had: their last index,
/// or their last term, exceeds that of all other evidence that starts before the handler ends.
fn new_entries(evidence: &[LogEvidence]) -> Vec<usize> {
    let (mut max_index, mut max_term) = (Index::ZERO, Term::ZERO);
    let mut new = Vec::new();
    for ((_, end, last, event_index), after) in evidence.iter().zip(1..) {
        let overlapping =
            evidence.get(after..).unwrap_or_default().iter().take_while(|(start, ..)| start <= end);
        let overlapping = || overlapping.clone().map(|(_, _, other, _)| other);
        let is_new = last.index > max_index && overlapping().all(|other| last.index > other.index)
            || last.term > max_term && overlapping().all(|other| last.term > other.term);
        new.extend(event_index.filter(|_| is_new));
        (max_index, max_term) = (max_index.max(last.index), max_term.max(last.term));
    }
    new
}
