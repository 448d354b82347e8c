//! Finds the facts about snapshots that bear on the tester's failure message.

use crate::model::{EventKind, Hint, Request, Test};
use raftglass_raft::{EntryId, ServerId, Term};
use std::collections::BTreeMap;

/// Number of deliveries of one snapshot that is worth a mention.
const MIN_REPETITIONS: usize = 10;

/// The sender, the term and the last entry of an InstallSnapshot.
type Snapshot = (ServerId, Term, EntryId);

/// Finds the last apply that skips commands while a received snapshot with them has not been applied.
pub(crate) fn overtaken(test: &Test) -> Option<Hint> {
    // For each server: the last applied index, and the last index of its latest snapshot with the line.
    let (mut applied, mut received, mut hint) = (BTreeMap::new(), BTreeMap::new(), None);
    for (event_index, event) in test.events.iter().enumerate() {
        match event.what {
            EventKind::Start(server) => _ = applied.remove(&server),
            EventKind::Call(ref call) if call.is_delivered_snapshot() => {
                if let Request::Snapshot { to, last, .. } = call.request {
                    received.insert(to, (last.index.0, event.line));
                }
            }
            // Earlier hooks may not record the applies of snapshots.
            _ if test.details_of(event_index).instance.is_none()
                || test.details_of(event_index).is_replaced => {}
            EventKind::ApplySnapshot { server, index } => _ = applied.insert(server, index),
            EventKind::Apply { server, index, .. } => {
                if let Some((previous, &(last, line))) =
                    applied.insert(server, index).zip(received.get(&server))
                    && previous < last
                    && last.checked_add(1) == Some(index)
                {
                    hint = Some(Hint::SnapshotOvertaken { server, lines: (line, event.line) });
                }
            }
            _ => {}
        }
    }
    hint
}

/// Checks whether the last applied snapshot has a hash that no `snapshot` line has, although other hashes do.
pub(crate) fn unknown_bytes(test: &Test) -> Option<Hint> {
    let knows_hashes = test.details.iter().any(|(_, details)| details.snapshot_index() > Some(0));
    test.details.iter().rev().find_map(|(event_index, details)| {
        let event = &test.events[*event_index];
        let EventKind::ApplySnapshot { server, .. } = event.what else { return None };
        let is_unknown = knows_hashes && details.snapshot.is_some() && details.snapshot_index().is_none();
        Some(is_unknown.then_some(Hint::UnknownSnapshot { server, line: event.line }))
    })?
}

/// Finds a follower whose last requests are all the same snapshot.
pub(crate) fn repeated(test: &Test) -> Option<Hint> {
    // For each follower: its latest snapshot, the number of deliveries, and the line of the first.
    let mut streaks: BTreeMap<ServerId, (Snapshot, usize, usize)> = BTreeMap::new();
    for (event, call) in test.calls().filter(|(_, call)| call.handled().is_some()) {
        match call.request {
            Request::Snapshot { from, to, term, last } if call.is_delivered_snapshot() => {
                let streak = streaks.remove(&to).filter(|(key, ..)| *key == (from, term, last));
                let (count, line) = streak.map_or((0, event.line), |(_, count, line)| (count, line));
                streaks.insert(to, ((from, term, last), count + 1, line));
            }
            _ => _ = call.parties().map(|(_, to, _)| streaks.remove(&to)),
        }
    }
    streaks.into_iter().find_map(|(follower, ((leader, ..), count, line))| {
        (count >= MIN_REPETITIONS).then_some(Hint::RepeatedSnapshot { leader, follower, count, line })
    })
}
