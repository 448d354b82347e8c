//! Reconstructs the leaders' logs from their requests.

use crate::model::Test;
use raftglass_raft::{Body, Entries, Entry, EntryId, Log, Message, ServerId, Term};
use std::collections::BTreeMap;

/// Maximum number of unrecorded entries that are filled in when a log is reconstructed.
const MAX_HIDDEN_ENTRIES: u64 = 1_000;
/// Maximum number of leaders' logs that are searched for an entry.
pub(crate) const MAX_LEADERS_SEARCHED: usize = 64;

/// Reconstructs each leader's log from its AppendEntries requests, delivered or not.
///
/// The prefix before a request's entries comes from `reconstruct_log`, or else from padding the log built so
/// far. If both fail, the request is skipped. Entries that the leader has sent are never discarded.
pub(crate) fn leader_logs(test: &Test) -> BTreeMap<(Term, ServerId), Log> {
    let mut sent: Vec<(Term, ServerId, EntryId, &Entries)> = test
        .messages()
        .filter_map(|(.., Message { from, term, body, .. })| match body {
            Body::AppendEntries { prev_log, entries, .. } => Some((*term, *from, *prev_log, entries)),
            _ => None,
        })
        .collect();
    // A leader only appends, so its requests are slices of one log and can be merged in index order.
    sent.sort_by_key(|(term, leader, prev_log, _)| (*term, *leader, prev_log.index));
    let mut logs: BTreeMap<(Term, ServerId), Log> = BTreeMap::new();
    for (term, leader, prev_log, entries) in sent {
        let log: Option<Log> = match logs.remove(&(term, leader)) {
            None => reconstruct_log(&logs, prev_log),
            Some(own) if own.last_index() >= prev_log.index => Some(own),
            Some(own) => reconstruct_log(&logs, prev_log)
                .filter(|log| starts_with(log, &own))
                .or_else(|| padded(own.clone(), prev_log))
                .or(Some(own)),
        };
        let Some(mut log) = log else { continue };
        if let Some(known) = log.last_index().0.checked_sub(prev_log.index.0) {
            entries.iter().skip(known as usize).for_each(|entry| _ = log.append(entry.clone()));
        }
        logs.insert((term, leader), log);
    }
    logs
}

/// Returns the log that ends with `last`, as a prefix of a leader's log that contains it.
///
/// If none does, the latest leader's log of a term up to `last.term` is cut before `last.index` and
/// `padded`. The padding is a guess.
pub(crate) fn reconstruct_log(logs: &BTreeMap<(Term, ServerId), Log>, last: EntryId) -> Option<Log> {
    if last == EntryId::default() {
        return Some(Log::default());
    }
    // Search the leader of the entry's term, then later leaders that may have inherited the entry.
    let known = logs
        .range((last.term, ServerId::new(1)?)..)
        .take(MAX_LEADERS_SEARCHED)
        .find(|(_, log)| log.contains(last));
    if let Some((_, log)) = known {
        let mut log = log.clone();
        log.truncate_from(last.index.next());
        return Some(log);
    }
    // A former leader may hold entries that it never sent.
    let before = logs.range(..=(last.term, ServerId::new(ServerId::MAX)?)).next_back();
    let mut log = before.map(|(_, log)| log.clone()).unwrap_or_default();
    log.truncate_from(last.index);
    padded(log, last)
}

/// Returns whether `log` has the terms of `prefix` at all of its indexes. The last one does not suffice,
/// because Log Matching does not hold for `padded` logs.
fn starts_with(log: &Log, prefix: &Log) -> bool {
    let mut beginning = log.clone();
    beginning.truncate_from(prefix.last_index().next());
    beginning.has_same_terms(prefix)
}

/// Returns `log`, which must not be longer, padded with no-ops of `last.term` until it ends with `last`.
/// Returns `None` if the padding would exceed `MAX_HIDDEN_ENTRIES` or make terms decrease.
fn padded(mut log: Log, last: EntryId) -> Option<Log> {
    if last.index.0 - log.last_index().0 > MAX_HIDDEN_ENTRIES || log.last().term > last.term {
        return None;
    }
    while log.last_index() < last.index {
        log.append(Entry::noop(last.term));
    }
    Some(log)
}
