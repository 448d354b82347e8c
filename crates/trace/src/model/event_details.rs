//! Optional facts about an event: the process that caused it, and the snapshot that it involves.

use super::{Event, EventKind};
use raftglass_raft::ServerId;

/// The instance and the snapshot that the line of an event names.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct EventDetails {
    /// Identifies one process of the server, from a start to the next.
    pub(crate) instance: Option<u64>,
    /// Whether the server had been restarted before the event, so that an earlier process caused it.
    pub(crate) is_replaced: bool,
    /// The snapshot that is sent or applied, or that is on the disk after a save or at a start.
    pub(crate) snapshot: Option<Snapshot>,
}

/// The contents of a snapshot, as far as its hash reveals them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Snapshot {
    /// The service took these bytes at this index, as it is written in applies. 0 means no bytes.
    UpTo(u64),
    /// There are bytes, but their index is not known.
    Unknown,
}

impl EventDetails {
    /// Returns the last index that the snapshot covers, if it is known.
    pub(crate) fn snapshot_index(self) -> Option<u64> {
        if let Snapshot::UpTo(index) = self.snapshot? { Some(index) } else { None }
    }
}

impl Event {
    /// Returns the server whose process causes the event, and to which [`EventDetails::instance`] refers.
    pub(crate) fn process(&self) -> Option<ServerId> {
        match &self.what {
            EventKind::Call(call) => call.handled().and(call.parties()).map(|(_, to, _)| to),
            EventKind::Start(server)
            | EventKind::Save(server)
            | EventKind::Apply { server, .. }
            | EventKind::ApplySnapshot { server, .. } => Some(*server),
            _ => None,
        }
    }
}
