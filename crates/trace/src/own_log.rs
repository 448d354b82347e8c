//! Judges what leaders say of their own logs: which entry comes before those that they send, and of which term each entry is.

use super::event::{Call, Misplaced, Request, Test, last_of};
use super::verdict::Fault;
use raftglass_raft::{Body, EntryId, Index, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};
use std::iter;

/// What is wrong with the requests of leaders, by the numbers of their events.
pub(super) fn judge(test: &Test) -> Vec<(usize, Fault)> {
    let mut faults = misplaced(test);
    // Terms that are not in the trace itself prove nothing.
    if test.told.is_empty() {
        faults.extend(changed_terms(test));
    }
    faults
}

fn messages(test: &Test) -> impl Iterator<Item = (usize, &Call, &Message)> {
    test.events.iter().enumerate().filter_map(|(number, event)| {
        let call = event.call()?;
        if let Request::Message(message) = &call.request { Some((number, call, message)) } else { None }
    })
}

/// "prevLogIndex: index of log entry immediately preceding new ones" (Figure 2, AppendEntries RPC), of which the first is at 1.
fn misplaced(test: &Test) -> Vec<(usize, Fault)> {
    let wrong = || {
        messages(test).filter_map(|(number, call, message)| Some((number, call, message, call.misplaced?)))
    };
    let is_usual = is_minus_1_usual(test);
    let fault = |(number, call, message, Misplaced { prev, first }): (usize, &Call, &Message, _)| {
        let is_refused = call.handled().is_some_and(|(_, reply)| !reply.agreed && reply.term == message.term);
        let is_wrong = prev >= 0 || !is_usual && (first.is_some() || is_refused);
        let fault = Fault::Misplaced { server: message.from, follower: message.to, prev, first };
        is_wrong.then_some((number, fault))
    };
    wrong().filter_map(fault).collect()
}

/// Whether -1 is no mistake: some send what stands before the first entry, too, and some heartbeats say so that there is nothing to
/// compare. Then followers accept it, or all heartbeats have it and the program works all the same.
fn is_minus_1_usual(test: &Test) -> bool {
    let (mut heartbeats, mut others, mut works) = (0, 0, test.failed == Some(false));
    for (_, call, message) in messages(test) {
        let Body::AppendEntries { entries, .. } = &message.body else { continue };
        let is_minus_1 = call.misplaced.is_some_and(|misplaced| misplaced.prev < 0);
        let is_accepted = call.handled().is_some_and(|(_, reply)| reply.agreed);
        if is_minus_1 && is_accepted {
            return true;
        }
        works |= is_accepted;
        if entries.is_empty() {
            *(if is_minus_1 { &mut heartbeats } else { &mut others }) += 1;
        }
    }
    works && heartbeats > 1 && others == 0
}

/// "Leader Append-Only: a leader never overwrites or deletes entries in its log" (Figure 3).
fn changed_terms(test: &Test) -> Vec<(usize, Fault)> {
    let mut terms: BTreeMap<(ServerId, Term, Index), Term> = BTreeMap::new();
    // With which entries each server's log has ended.
    let mut ends: BTreeSet<(ServerId, EntryId)> = BTreeSet::new();
    let mut faults = Vec::new();
    for (number, call, Message { from, to, term, body }) in messages(test) {
        let (prev_log, entries) = match body {
            // Some candidates count otherwise than leaders: only an entry that is there has the index that they say.
            Body::RequestVote { last_log } if ends.contains(&(*from, *last_log)) => {
                terms.entry((*from, *term, last_log.index)).or_insert(last_log.term);
                continue;
            }
            Body::AppendEntries { prev_log, entries, .. } => (prev_log, entries),
            _ => continue,
        };
        let last = last_of(*prev_log, entries);
        ends.insert((*from, last));
        if call.handled().is_some_and(|(_, reply)| reply.agreed) {
            ends.insert((*to, last));
        }
        let sent = iter::once(prev_log.term).chain(entries.iter().map(|entry| entry.term));
        // Some do not fill in the term of an entry that is in a snapshot.
        let sent = sent.zip(prev_log.index.0..).filter(|(says, index)| *index > 0 && *says > Term::ZERO);
        let changed = sent.map(|(says, index)| (says, Index(index))).find_map(|(says, index)| {
            let before = *terms.entry((*from, *term, index)).or_insert(says);
            (before != says).then_some(Fault::ChangedTerm { server: *from, index, before, says })
        });
        faults.extend(changed.map(|fault| (number, fault)));
    }
    faults
}
