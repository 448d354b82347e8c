//! Judges what is on disk when a server answers: "Updated on stable storage before responding to RPCs" (Figure 2, State).

use super::event::{Call, Event, EventKind, Request, Test, last_of};
use super::facts::Facts;
use super::verdict::Fault;
use raftglass_raft::{Body, EntryId, Index, Message, ServerId, Term};
use std::collections::BTreeMap;
use std::iter;
use std::ops::Range;

/// Votes and entries that are acknowledged though the server has saved nothing since they came. It is told only where servers
/// save at all, and where no line is missing that could have shown it.
pub(super) fn judge(facts: &Facts<'_>) -> Vec<(usize, Fault)> {
    let test = facts.test;
    let runs = runs(test);
    let run_at = |server: ServerId, time: u64| {
        let runs = runs.get(&server)?;
        runs.iter().find(|run| run.contains(&time))
    };
    let mut saves: BTreeMap<ServerId, Vec<u64>> = BTreeMap::new();
    for event in &test.events {
        // The tester saves, too, when it stops a server: that is none of the program's.
        if let EventKind::Save(server) = event.what
            && run_at(server, event.time).is_some()
        {
            saves.entry(server).or_default().push(event.time);
        }
    }
    if saves.is_empty() || test.torn > 0 || !facts.knows_gaps || facts.whole_until != u64::MAX {
        return Vec::new();
    }
    saves.values_mut().for_each(|times| times.sort_unstable());
    let held = held(facts);
    let entries = held.values().flat_map(|held| new_entries(held));
    let acknowledged = first_votes(facts).into_values().flatten().chain(entries);
    let unsaved = acknowledged.filter_map(|number| {
        let event = test.events.get(number)?;
        let (call, message) = message(event)?;
        let (end, _) = call.handled().filter(|(_, reply)| reply.agreed)?;
        // Nobody hears what a server says that is stopped meanwhile.
        run_at(message.to, event.time).filter(|run| run.contains(&end))?;
        let times = saves.get(&message.to).map(Vec::as_slice).unwrap_or_default();
        let next = times.get(times.partition_point(|time| *time < event.time));
        if next.is_some_and(|time| *time <= end) {
            return None;
        }
        let entry = match &message.body {
            Body::AppendEntries { prev_log, entries, .. } => Some(last_of(*prev_log, entries)),
            _ => None,
        };
        let Message { from, to, term, .. } = message;
        Some((number, Fault::NotSaved { server: *to, asked_by: *from, term: *term, entry }))
    });
    unsaved.collect()
}

/// From when until when each server runs, at most until the end of the test.
fn runs(test: &Test) -> BTreeMap<ServerId, Vec<Range<u64>>> {
    let over = test.end.unwrap_or(u64::MAX);
    let mut runs: BTreeMap<ServerId, Vec<Range<u64>>> =
        test.members().iter().map(|server| (server, iter::once(0..over).collect())).collect();
    for event in &test.events {
        let (EventKind::Start(server) | EventKind::Crash(server)) = event.what else { continue };
        let runs = runs.entry(server).or_default();
        if let Some(run) = runs.last_mut() {
            run.end = event.time.min(run.end);
        }
        if matches!(event.what, EventKind::Start(_)) {
            runs.push(event.time..over);
        }
    }
    runs
}

fn message(event: &Event) -> Option<(&Call, &Message)> {
    let EventKind::Call(call) = &event.what else { return None };
    if let Request::Message(message) = &call.request { Some((call, message)) } else { None }
}

/// The request in which each server gave its vote in each term; none where it gave it again, which changes nothing.
fn first_votes(facts: &Facts<'_>) -> BTreeMap<(ServerId, Term), Option<usize>> {
    let mut votes = BTreeMap::new();
    for (number, event) in facts.test.events.iter().enumerate() {
        if let Some((call, Message { to, term, body: Body::RequestVote { .. }, .. })) = message(event)
            && call.handled().is_some_and(|(_, reply)| reply.agreed)
            // A candidate has saved a vote already: what is wrong with its second one is not the disk.
            && !facts.elections.contains(&(*to, *term))
        {
            votes.entry((*to, *term)).and_modify(|first| *first = None).or_insert(Some(number));
        }
    }
    votes
}

/// What a server was sent or has sent: since when, until when, how its log ends with it, and the event if it brings entries.
type Held = (u64, u64, EntryId, Option<usize>);

/// What each server has been sent, and has sent, in the order in which that began.
fn held(facts: &Facts<'_>) -> BTreeMap<ServerId, Vec<Held>> {
    let mut held: BTreeMap<_, Vec<Held>> = BTreeMap::new();
    for (number, event) in facts.test.events.iter().enumerate() {
        let EventKind::Call(call) = &event.what else { continue };
        let (from, to, last, brings) = match &call.request {
            Request::Message(Message {
                from,
                to,
                body: Body::AppendEntries { prev_log, entries, .. },
                ..
            }) => (*from, *to, last_of(*prev_log, entries), !entries.is_empty()),
            Request::Snapshot { from, to, last, .. } => (*from, *to, *last, false),
            _ => continue,
        };
        held.entry(from).or_default().push((call.sent, call.sent, last, None));
        if let Some((end, _)) = call.handled() {
            held.entry(to).or_default().push((event.time, end, last, brings.then_some(number)));
        }
    }
    held.values_mut().for_each(|all| all.sort_unstable());
    held
}

/// The events that bring a server what it cannot have had: its log becomes longer, or of a later term, than by all else that came
/// before the answer.
fn new_entries(held: &[Held]) -> Vec<usize> {
    let (mut longest, mut latest) = (Index::ZERO, Term::ZERO);
    let mut new = Vec::new();
    for ((_, end, last, number), after) in held.iter().zip(1..) {
        let meanwhile = held.get(after..).unwrap_or_default().iter().take_while(|(begins, ..)| begins <= end);
        let meanwhile = || meanwhile.clone().map(|(_, _, other, _)| other);
        let is_new = last.index > longest && meanwhile().all(|other| last.index > other.index)
            || last.term > latest && meanwhile().all(|other| last.term > other.term);
        new.extend(number.filter(|_| is_new));
        (longest, latest) = (longest.max(last.index), latest.max(last.term));
    }
    new
}
