//! Finds the facts in a test's last seconds that bear on the tester's failure message.

use super::snapshot_facts;
use crate::model::{EventKind, Hint, Test};
use raftglass_raft::ServerId;
use std::collections::{BTreeMap, BTreeSet};

/// Time without progress that is worth a mention, in microseconds. It is also the maximum age of a fact.
const MIN_STALL: u64 = 1_000_000;

/// Returns a fact for the first failure message, if its words show what the tester has missed.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    let message = test.failure_messages.first().filter(|message| !message.is_panic)?;
    let end = message.time.min(test.last_time());
    if message.text.contains("apply") {
        let restart = crashed_process_applies(test, end).or_else(|| applies_before_snapshot(test, end));
        restart.or_else(|| snapshot_facts::overtaken(test))
    } else if message.text.contains("snapshot") {
        snapshot_facts::unknown_bytes(test)
    } else if message.text.contains("agreement") {
        snapshot_facts::repeated(test).or_else(|| no_leader(test, end)).or_else(|| behind(test, end))
    } else {
        no_leader(test, end).filter(|_| message.text.contains("leader"))
    }
}

fn crashed_process_applies(test: &Test, end: u64) -> Option<Hint> {
    let replaced = test.details.iter().rev().filter(|(_, details)| details.is_replaced);
    replaced.map(|(event_index, _)| &test.events[*event_index]).find_map(|event| match event.what {
        EventKind::Apply { server, .. } | EventKind::ApplySnapshot { server, .. } => {
            let is_recent = end.checked_sub(event.time).is_some_and(|age| age < MIN_STALL);
            is_recent.then_some(Hint::CrashedProcessApplies { server, line: event.line })
        }
        _ => None,
    })
}

fn applies_before_snapshot(test: &Test, end: u64) -> Option<Hint> {
    // The snapshot and the line of each server's latest start.
    let mut starts = BTreeMap::new();
    let mut hint = None;
    for (event_index, event) in test.events.iter().enumerate() {
        match event.what {
            EventKind::Start(server) => {
                starts
                    .insert(server, (test.details_of(event_index).snapshot_index().unwrap_or(0), event.line));
            }
            EventKind::Apply { server, index, .. } if end.saturating_sub(event.time) < MIN_STALL => {
                if let Some((snapshot, start)) =
                    starts.remove(&server).filter(|(last, _)| (1..=*last).contains(&index))
                {
                    hint = Some(Hint::AppliesBeforeSnapshot {
                        server,
                        index,
                        snapshot,
                        lines: (start, event.line),
                    });
                }
            }
            _ => {}
        }
    }
    hint
}

fn no_leader(test: &Test, end: u64) -> Option<Hint> {
    let calls = || test.calls().map(|(_, call)| call).filter(|call| call.sent <= end);
    // A call that is missing or not understood may be an AppendEntries.
    if !test.gaps.is_empty() || calls().all(|call| call.number.is_none()) {
        return None;
    }
    let last_append = calls().filter(|call| call.last_entry().is_some()).map(|call| call.sent).max();
    let since = last_append.or(test.events.first().map(|event| event.time))?;
    let terms: BTreeSet<_> =
        calls().filter(|call| call.sent > since).filter_map(|call| Some(call.parties()?.2)).collect();
    let duration = end.checked_sub(since).filter(|duration| *duration >= MIN_STALL)?;
    Some(Hint::NoLeader { duration, elections: terms.len() })
}

fn behind(test: &Test, end: u64) -> Option<Hint> {
    let since = end.checked_sub(MIN_STALL)?;
    // The last index that each server has applied, with the time of that apply or of its start.
    let mut applied: BTreeMap<ServerId, (u64, u64)> = BTreeMap::new();
    let (mut highest, mut reached) = (0, BTreeMap::new());
    for (event_index, event) in test.events.iter().enumerate().filter(|(_, event)| event.time <= end) {
        match &event.what {
            _ if test.details_of(event_index).is_replaced => {}
            EventKind::Start(server) => _ = applied.insert(*server, (0, event.time)),
            EventKind::Crash(server) | EventKind::Disconnect(server) => _ = reached.remove(server),
            EventKind::Apply { server, index, .. } | EventKind::ApplySnapshot { server, index } => {
                applied.insert(*server, (*index, event.time));
                highest = if event.time <= since { highest.max(*index) } else { highest };
            }
            EventKind::Call(call) if event.time > since && call.last_entry().is_some() => {
                reached.extend(call.handled().and(call.parties()).map(|(_, to, _)| (to, event.line)));
            }
            _ => {}
        }
    }
    reached.into_iter().find_map(|(server, line)| {
        let (applied, time) = *applied.get(&server)?;
        (applied < highest && time <= since).then_some(Hint::Behind { server, applied, highest, line })
    })
}
