//! Checks that servers persist their state before replying: "Updated on stable storage before responding to
//! RPCs" (Figure 2, State).

use super::event::{Call, Event, EventKind, Request, Test, last_entry_id};
use super::facts::{Facts, MAX_FIRST_REQUEST_DELAY};
use super::verdict::Fault;
use raftglass_raft::{Body, EntryId, Index, Message, ServerId, Term};
use std::collections::BTreeMap;
use std::iter;
use std::ops::Range;

/// Finds granted votes and accepted new entries with no save event (write of persistent state) between the
/// start and the end of the handler. Returns each fault with its event index.
///
/// For a vote, the interval begins at the candidate's first request of the term. Entries are not checked if an
/// earlier request delivered them, or if the reply acknowledges only a part of them.
///
/// Any save in that interval counts, since its contents are not recorded. Nothing is reported unless the
/// implementation `persists` at all, and the trace is known to have no malformed or missing line.
pub(super) fn check(facts: &Facts<'_>) -> Vec<(usize, Fault)> {
    let test = facts.test;
    let uptimes: Vec<_> =
        uptimes(test).into_iter().map(|(server, uptimes)| (server, by_time(uptimes))).collect();
    let uptime_at = |server: ServerId, time: u64| {
        let (_, uptimes) = uptimes.iter().find(|(other, _)| *other == server)?;
        uptimes.range(..=time).next_back()?.1.clone()
    };
    let mut saves = Saves::new();
    for event in &test.events {
        // The tester also saves when it stops a server. Ignore saves made while the server is down.
        if let EventKind::Save(server) = event.what
            && uptime_at(server, event.time).is_some()
        {
            saves.entry(server).or_default().push(event.time);
        }
    }
    saves.values_mut().for_each(|times| times.sort_unstable());
    if !persists(test, &saves) || test.torn > 0 || !facts.knows_gaps || facts.complete_until != u64::MAX {
        return Vec::new();
    }
    // A handler's line is written when it ends, so its save may have come before the first line.
    let written = |event: &Event| event.call().and_then(Call::handled).map_or(event.time, |(end, _)| end);
    let trace_start = test.events.first().map_or(0, written);
    let evidence = log_evidence(facts);
    let entries = evidence.values().flat_map(|evidence| new_entries(evidence));
    let acknowledged = sole_votes(facts).into_values().flatten().chain(entries);
    let first_requests = first_requests(test);
    let unsaved = acknowledged.filter_map(|event_index| {
        let event = test.events.get(event_index).filter(|event| event.time >= trace_start)?;
        let (call, message) = message(event)?;
        let (end, _) = call.handled().filter(|(_, reply)| reply.agreed && !call.is_partly_acknowledged())?;
        // The reply of a server that is stopped mid-handler is never delivered.
        uptime_at(message.to, event.time).filter(|uptime| uptime.contains(&end))?;
        let entry = call.last_entry();
        let start = if entry.is_some() { event.time } else { *first_requests.get(&call.parties()?)? };
        if saves_between(&saves, message.to, start, end) {
            return None;
        }
        let Message { from, to, term, .. } = message;
        Some((event_index, Fault::NotSaved { server: *to, asked_by: *from, term: *term, entry }))
    });
    unsaved.collect()
}

/// Returns the time of the first delivered request, in microseconds, for each sender, receiver and term.
fn first_requests(test: &Test) -> BTreeMap<(ServerId, ServerId, Term), u64> {
    let mut first = BTreeMap::new();
    for (event, call) in test.calls() {
        let delivered = call.handled().map(|_| event.time).or(call.unanswered_at());
        if let Some((parties, time)) = call.parties().zip(delivered) {
            let known = first.entry(parties).or_insert(time);
            *known = time.min(*known);
        }
    }
    first
}

/// Sorted times of each server's saves, in microseconds.
type Saves = BTreeMap<ServerId, Vec<u64>>;

fn saves_between(saves: &Saves, server: ServerId, start: u64, end: u64) -> bool {
    let times = saves.get(&server).map(Vec::as_slice).unwrap_or_default();
    times.get(times.partition_point(|time| *time < start)).is_some_and(|time| *time <= end)
}

/// Returns whether the implementation has persistence: some server saves while it handles a request, or when
/// it starts an election. Any other save may come from a server of an earlier run that is still running.
fn persists(test: &Test, saves: &Saves) -> bool {
    test.events.iter().filter_map(|event| Some((event.time, message(event)?))).any(
        |(start, (call, message))| {
            let before = call.sent.saturating_sub(MAX_FIRST_REQUEST_DELAY);
            let after = call.sent.saturating_add(MAX_FIRST_REQUEST_DELAY);
            call.handled().is_some_and(|(end, _)| saves_between(saves, message.to, start, end))
                || matches!(message.body, Body::RequestVote { .. })
                    && saves_between(saves, message.from, before, after)
        },
    )
}

/// Returns the intervals, in microseconds, in which each server is up, cut off at the end of the test. Every
/// server counts as up from time 0 until its first start or crash.
fn uptimes(test: &Test) -> BTreeMap<ServerId, Vec<Range<u64>>> {
    let test_end = test.end.unwrap_or(u64::MAX);
    let mut uptimes: BTreeMap<ServerId, Vec<Range<u64>>> =
        test.members().iter().map(|server| (server, iter::once(0..test_end).collect())).collect();
    for event in &test.events {
        let (EventKind::Start(server) | EventKind::Crash(server)) = event.what else { continue };
        let uptimes = uptimes.entry(server).or_default();
        if let Some(uptime) = uptimes.last_mut() {
            uptime.end = event.time.min(uptime.end);
        }
        if matches!(event.what, EventKind::Start(_)) {
            uptimes.push(event.time..test_end);
        }
    }
    uptimes
}

/// Returns a step function: from each key to the next, the first of `intervals` that contains those times.
/// Intervals overlap if the lines of a trace are not in time order.
fn by_time(intervals: Vec<Range<u64>>) -> BTreeMap<u64, Option<Range<u64>>> {
    let mut steps: BTreeMap<u64, Option<Range<u64>>> = BTreeMap::new();
    for interval in intervals.into_iter().rev().filter(|interval| !interval.is_empty()) {
        let after = steps.range(..=interval.end).next_back().and_then(|(_, other)| other.clone());
        while let Some((&covered, _)) = steps.range(interval.clone()).next() {
            steps.remove(&covered);
        }
        steps.insert(interval.end, after);
        steps.insert(interval.start, Some(interval));
    }
    steps
}

fn message(event: &Event) -> Option<(&Call, &Message)> {
    let EventKind::Call(call) = &event.what else { return None };
    if let Request::Message(message) = &call.request { Some((call, message)) } else { None }
}

/// Returns the event index of the vote that each server granted in each term, or `None` if it granted more
/// than one. A repeated vote needs no save, so such terms are not checked.
fn sole_votes(facts: &Facts<'_>) -> BTreeMap<(ServerId, Term), Option<usize>> {
    let mut votes = BTreeMap::new();
    for (event_index, event) in facts.test.events.iter().enumerate() {
        if let Some((call, Message { to, term, body: Body::RequestVote { .. }, .. })) = message(event)
            && call.handled().is_some_and(|(_, reply)| reply.agreed)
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
        let (from, to, last, has_entries) = match &call.request {
            Request::Message(Message {
                from,
                to,
                body: Body::AppendEntries { prev_log, entries, .. },
                ..
            }) => (*from, *to, last_entry_id(*prev_log, entries), !entries.is_empty()),
            Request::Snapshot { from, to, last, .. } => (*from, *to, *last, false),
            _ => continue,
        };
        evidence.entry(from).or_default().push((call.sent, call.sent, last, None));
        if let Some((end, _)) = call.handled() {
            evidence.entry(to).or_default().push((event.time, end, last, has_entries.then_some(event_index)));
        } else if let Some(time) = call.unanswered_at() {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn step_function_finds_the_first_interval_that_contains_a_time() {
        let intervals = vec![5..8, 2..2, 0..6, 12..14, 7..20, 13..15, 25..26];
        let steps = by_time(intervals.clone());
        for time in 0..30 {
            let found = steps.range(..=time).next_back().and_then(|(_, interval)| interval.as_ref());
            assert_eq!(found, intervals.iter().find(|interval| interval.contains(&time)), "{time}");
        }
    }
}
