//! Checks that a snapshot takes effect in a follower's log, and not only in its service (Figure 13, step 7).

use crate::facts::Facts;
use crate::model::{EventKind, Fault, Request, SnapshotFault};
use raftglass_raft::{EntryId, ServerId};
use std::collections::BTreeMap;

/// Minimum number of rejections.
const MIN_REJECTIONS: usize = 3;
/// Minimum time from the apply to the last rejection, in microseconds. A service may confirm a snapshot late.
const MIN_DURATION: u64 = 500_000;

/// The latest snapshot that a follower has received.
struct Received {
    last: EntryId,
    /// Time in microseconds and line number of its first apply.
    applied: Option<(u64, usize)>,
    /// Event indexes of the rejections since then.
    rejections: Vec<usize>,
}

/// Finds followers that apply a snapshot and then keep rejecting the AppendEntries that follow its last entry.
/// Returns a fault for the first of these rejections, with its event index.
///
/// A follower that has a later snapshot may reject them, so it must have applied and received nothing later.
pub(crate) fn check(facts: &Facts<'_>) -> Vec<(usize, Fault)> {
    let test = facts.test;
    // The highest index that each server may have in a snapshot.
    let mut covered: BTreeMap<ServerId, u64> = BTreeMap::new();
    let mut followers: BTreeMap<ServerId, Received> = BTreeMap::new();
    let mut stuck = BTreeMap::new();
    for (event_index, event) in test.events.iter().enumerate() {
        let mut cover = |server, index: u64| {
            *covered.entry(server).and_modify(|it| *it = index.max(*it)).or_insert(index)
        };
        match &event.what {
            EventKind::Crash(server) | EventKind::Start(server) => _ = followers.remove(server),
            EventKind::Apply { server, index, .. } => _ = cover(*server, *index),
            EventKind::ApplySnapshot { server, index } => {
                cover(*server, *index);
                let own = followers.get_mut(server).filter(|_| !test.details_of(event_index).is_replaced);
                if let Some(received) = own.filter(|received| received.last.index.0 == *index) {
                    received.applied.get_or_insert((event.time, event.line));
                }
            }
            EventKind::Call(call) => {
                let Some((_, server, term)) = call.parties() else { continue };
                if let Request::Snapshot { last, .. } = call.request {
                    let is_latest =
                        cover(server, last.index.0) == last.index.0 && call.is_delivered_snapshot();
                    if is_latest && followers.get(&server).is_none_or(|received| received.last != last) {
                        followers.insert(server, Received { last, applied: None, rejections: Vec::new() });
                    }
                }
                let (Some(prev), Some((_, reply))) = (call.prev_log(), call.handled()) else { continue };
                let Some(received) = followers.get_mut(&server).filter(|it| prev >= it.last) else {
                    continue;
                };
                if reply.agreed || cover(server, 0) > received.last.index.0 {
                    followers.remove(&server);
                } else if let Some((since, apply_line)) =
                    received.applied.filter(|(since, _)| *since < event.time)
                    && (prev, reply.term) == (received.last, term)
                {
                    received.rejections.push(event_index);
                    let rejections = received.rejections.len();
                    if rejections >= MIN_REJECTIONS
                        && event.time - since >= MIN_DURATION
                        && test.torn == 0
                        && facts.hidden_call(since, event.time).is_none()
                    {
                        let mistake =
                            SnapshotFault::NotInstalled { index: prev.index, apply_line, rejections };
                        stuck.insert(received.rejections[0], Fault::Snapshot { server, mistake });
                    }
                }
            }
            _ => {}
        }
    }
    stuck.into_iter().collect()
}
