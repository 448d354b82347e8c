//! Finds the crashes that have no line, from the instance numbers of the lines around them.

use super::Facts;
use crate::model::{EventKind, Test};
use raftglass_raft::ServerId;
use std::collections::BTreeMap;

/// Returns each period in which a server crashed or restarted although no line says so. The key is the server and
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
            if crash.is_none() || !matches!(event.what, EventKind::Start(_)) {
                periods.insert((server, event.time), crash.unwrap_or(since));
            }
            *known = (instance, event.time, None);
        }
    }
    periods
}

impl Facts<'_> {
    /// Returns whether `server` may have crashed by `time`, in microseconds, and its successor has no earlier line.
    pub(crate) fn may_have_crashed(&self, server: ServerId, time: u64) -> bool {
        let mut periods = self.unrecorded_crashes.range((server, time)..=(server, u64::MAX));
        periods.next().is_some_and(|(_, since)| *since <= time)
    }
}
