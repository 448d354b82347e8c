//! The kinds of mistakes with snapshots (§7).

use super::verdict::FaultPlace;
use raftglass_raft::Index;

/// A mistake with a snapshot. Indexes of type `u64` are as written in applies, and 0 means no snapshot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SnapshotFault {
    /// The snapshot and the log on the disk together end before an index that the server has applied or saved.
    Unsaved {
        /// The last index of the saved snapshot.
        snapshot: u64,
        /// An upper bound on the number of saved entries.
        entries: u64,
        /// Line number of that save, or of the server's start.
        disk_line: usize,
        /// The index that the disk lacks.
        needed: u64,
        /// Line number of the event that shows `needed`. If it is after `disk_line`, it applies a snapshot.
        needed_line: usize,
    },
    /// The first command after a restart does not follow the saved snapshot.
    SkippedAfterRestart {
        /// The applied index.
        index: u64,
        /// The index of a command that the server skipped.
        skipped: u64,
        /// The last index of the saved snapshot.
        snapshot: u64,
        /// Line number of the restart.
        restart_line: usize,
    },
    /// A snapshot is sent or applied with the bytes of another index.
    WrongBytes {
        /// The index that the server names.
        index: u64,
        /// The index at which the bytes were taken.
        taken_at: u64,
        /// Whether the event is an InstallSnapshot of the server, as opposed to an apply.
        is_sent: bool,
    },
    /// A follower has applied a snapshot, but keeps rejecting the requests that follow its last entry.
    NotInstalled {
        /// The last index of the snapshot, which is the `prevLogIndex` of the requests.
        index: Index,
        /// Line number of the apply.
        apply_line: usize,
        /// The number of rejections.
        rejections: usize,
    },
}

impl SnapshotFault {
    pub(crate) fn place(self) -> FaultPlace {
        match self {
            SnapshotFault::WrongBytes { is_sent: true, .. } => FaultPlace::Request,
            SnapshotFault::NotInstalled { .. } => FaultPlace::Reply,
            _ => FaultPlace::Apply,
        }
    }
}
