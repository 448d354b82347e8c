//! Finds the crashes that have no line.

use super::Facts;
use crate::model::{EventKind, Test};
use raftglass_raft::ServerId;
use std::collections::BTreeMap;

/// Time before a server's last reply in which it may already have lost its disk, in microseconds.
const MAX_STOPPING_TIME: u64 = 1_000_000;

/// Returns each period in which a server restarted although only instance numbers show it. The key is the server and
/// the end of the period, and the value its start, in microseconds.
///
/// A crashed process may continue to write lines, so the period lasts from its first line to that of its successor.
pub(crate) fn unrecorded_crashes(test: &Test) -> BTreeMap<(ServerId, u64), u64> {
    // Each server's latest instance, the time of its first line, and that of its recorded crash.
    let mut latest: BTreeMap<ServerId, (u64, u64, Option<u64>)> = BTreeMap::new();
    let mut periods = BTreeMap::new();
    for (event_index, event) in test.events.iter().enumerate() {
        if let EventKind::Crash(server) = event.what {
            latest.entry(server).and_modify(|(.., crash)| _ = crash.get_or_insert(event.time));
        }
        let Some((server, instance)) = event.process().zip(test.details_of(event_index).instance) else {
            continue;
        };
        let known = latest.entry(server).or_insert((instance, event.time, None));
        let (previous, since, crash) = *known;
        if instance > previous {
            if !matches!(event.what, EventKind::Start(_)) {
                periods.insert((server, event.time), crash.unwrap_or(since));
            }
            *known = (instance, event.time, None);
        }
    }
    periods
}

/// Returns the periods before a `start` without a `crash` in which a server's changes may not have been saved, in
/// the form of `unrecorded_crashes`.
pub(crate) fn stopping_periods(test: &Test) -> BTreeMap<(ServerId, u64), u64> {
    // The time of each server's last reply or start, or `None` after a recorded crash.
    let mut last_seen = BTreeMap::new();
    let mut periods = BTreeMap::new();
    for event in &test.events {
        match (&event.what, event.process()) {
            (EventKind::Crash(server), _) => _ = last_seen.insert(*server, None),
            (EventKind::Start(server), _) => {
                if let Some(Some(time)) = last_seen.insert(*server, Some(event.time)) {
                    periods.insert((*server, event.time), time.saturating_sub(MAX_STOPPING_TIME));
                }
            }
            (EventKind::Call(_), Some(server)) if last_seen.get(&server) != Some(&None) => {
                last_seen.insert(server, Some(event.time));
            }
            _ => {}
        }
    }
    periods
}

impl Facts<'_> {
    /// Returns whether `time`, in microseconds, is in one of the `stopping_periods` of `server`.
    pub(crate) fn may_be_stopping(&self, server: ServerId, time: u64) -> bool {
        let mut periods = self.stopping_periods.range((server, time)..=(server, u64::MAX));
        periods.next().is_some_and(|(_, since)| *since <= time)
    }

    /// Returns whether `server` may have crashed by `time`, in microseconds, and its successor has no earlier line.
    pub(crate) fn may_have_crashed(&self, server: ServerId, time: u64) -> bool {
        let mut periods = self.unrecorded_crashes.range((server, time)..=(server, u64::MAX));
        periods.next().is_some_and(|(_, since)| *since <= time)
    }
}
