//! Checks that a leader's requests are consistent with its own log: the position of the entries sent, and the
//! term at each index.

use crate::model::{Call, Check, Coverage, Fault, Misplaced, SkipReason, Test, last_entry_id};
use raftglass_raft::{Body, EntryId, Index, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};
use std::iter;

/// Finds AppendEntries whose entries do not follow `prevLogIndex`, or that change the term of an entry.
/// Returns each fault with its index in `test.events`.
pub(crate) fn check(test: &Test, coverage: &mut Coverage) -> Vec<(usize, Fault)> {
    let mut faults = misplaced_entries(test);
    // In traces with recorded start states (etcd), the terms of entries are inferred and so prove nothing.
    if test.told.is_empty() {
        faults.extend(changed_terms(test));
    } else {
        coverage.limit(Check::Logs, SkipReason::NoEntries, None);
        coverage.limit(Check::Elections, SkipReason::NoEntries, None);
    }
    faults
}

/// Finds AppendEntries whose entries do not follow `prevLogIndex`.
///
/// "prevLogIndex: index of log entry immediately preceding new ones" (Figure 2, AppendEntries RPC), and the
/// first index is 1. A negative `prevLogIndex` is a fault only if it is not the implementation's convention,
/// and the request either carries the placeholder entry or is rejected in its own term.
fn misplaced_entries(test: &Test) -> Vec<(usize, Fault)> {
    let misplaced_requests = || {
        test.messages()
            .filter_map(|(event_index, call, message)| Some((event_index, call, message, call.misplaced?)))
    };
    let is_convention = is_minus_1_convention(test);
    let fault = |(event_index, call, message, Misplaced { prev, first }): (usize, &Call, &Message, _)| {
        let is_refused = call.handled().is_some_and(|(_, reply)| !reply.agreed && reply.term == message.term);
        let is_wrong = prev >= 0 || !is_convention && (first.is_some() || is_refused);
        let fault = Fault::Misplaced { server: message.from, follower: message.to, prev, first };
        is_wrong.then_some((event_index, fault))
    };
    misplaced_requests().filter_map(fault).collect()
}

/// Returns whether a negative `prevLogIndex` is a convention of the implementation: some replicate the
/// placeholder before the first entry, and some use -1 in heartbeats to skip the consistency check.
///
/// This is inferred if a follower accepts such a request. It is also inferred if there are at least two
/// heartbeats, all of them have it, and the test passed or some AppendEntries was accepted.
fn is_minus_1_convention(test: &Test) -> bool {
    let (mut heartbeats, mut others, mut works) = (0, 0, test.failed == Some(false));
    for (_, call, message) in test.messages() {
        let Body::AppendEntries { entries, .. } = &message.body else { continue };
        let is_minus_1 = call.misplaced.is_some_and(|misplaced| misplaced.prev < 0);
        let is_accepted = call.is_accepted();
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

/// Finds leaders that, within one term, report two different terms for the same index.
///
/// "Leader Append-Only: a leader never overwrites or deletes entries in its log" (Figure 3).
fn changed_terms(test: &Test) -> Vec<(usize, Fault)> {
    let mut terms: BTreeMap<(ServerId, Term, Index), (Term, usize)> = BTreeMap::new();
    // Last entries of the AppendEntries that each server has sent or accepted.
    let mut ends: BTreeSet<(ServerId, EntryId)> = BTreeSet::new();
    let mut faults = Vec::new();
    for (event_index, call, Message { from, to, term, body }) in test.messages() {
        let (prev_log, entries) = match body {
            // Some implementations count indexes differently in RequestVote, so trust `last_log` only if the
            // server is known to have had that entry.
            Body::RequestVote { last_log } if ends.contains(&(*from, *last_log)) => {
                terms.entry((*from, *term, last_log.index)).or_insert((last_log.term, event_index));
                continue;
            }
            Body::AppendEntries { prev_log, entries, .. } => (prev_log, entries),
            _ => continue,
        };
        let last = last_entry_id(*prev_log, entries);
        ends.insert((*from, last));
        if call.is_accepted() {
            ends.insert((*to, last));
        }
        let sent = iter::once(prev_log.term).chain(entries.iter().map(|entry| entry.term));
        // Some implementations leave the term at 0 for an entry that is in a snapshot.
        let sent =
            sent.zip(prev_log.index.0..).filter(|(claimed, index)| *index > 0 && *claimed > Term::ZERO);
        let changed = sent.map(|(claimed, index)| (claimed, Index(index))).find_map(|(claimed, index)| {
            let (before, earlier) = *terms.entry((*from, *term, index)).or_insert((claimed, event_index));
            let earlier_line = test.events[earlier].line;
            (before != claimed).then_some(Fault::ChangedTerm {
                server: *from,
                index,
                before,
                says: claimed,
                earlier_line,
            })
        });
        faults.extend(changed.map(|fault| (event_index, fault)));
    }
    faults
}
