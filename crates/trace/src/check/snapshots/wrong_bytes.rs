//! Checks that the bytes of an applied snapshot are those of its index.

use crate::model::{EventKind, Fault, Request, SnapshotFault, Test};
use std::collections::BTreeMap;

/// Finds applied snapshots whose bytes were taken at another index, or are missing. Returns each fault with its
/// event index: that of the InstallSnapshot, if the server received the snapshot in this form.
///
/// A request alone proves nothing, because its index may count no-ops and its bytes may be a chunk.
pub(crate) fn check(test: &Test) -> Vec<(usize, Fault)> {
    let mut received = BTreeMap::new();
    for (event_index, details) in &test.details {
        if let Some(call) = test.call(*event_index).filter(|call| call.handled().is_some())
            && let Request::Snapshot { from, to, last, .. } = call.request
        {
            received.entry((to, last.index.0, details.snapshot_index())).or_insert((*event_index, from));
        }
    }
    let faults = test.details.iter().filter_map(|(event_index, details)| {
        let EventKind::ApplySnapshot { server, index } = test.events[*event_index].what else { return None };
        // A service may ignore an empty snapshot.
        let taken_at = details.snapshot_index().filter(|taken_at| *taken_at != index && !test.has_service)?;
        let request = received.get(&(server, index, Some(taken_at))).copied();
        let (event_index, server) = request.unwrap_or((*event_index, server));
        let mistake = SnapshotFault::WrongBytes { index, taken_at, is_sent: request.is_some() };
        Some((event_index, Fault::Snapshot { server, mistake }))
    });
    faults.collect()
}
