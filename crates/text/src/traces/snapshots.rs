//! Describes mistakes with snapshots.

use crate::{Label, Numbering, Sentence};
use raftglass_raft::ServerId;
use raftglass_trace::SnapshotFault;

/// Describes what `server` did, and what it should do.
pub(super) fn describe(numbering: Numbering, server: ServerId, mistake: SnapshotFault) -> Sentence {
    let sentence = match mistake {
        SnapshotFault::Unsaved { snapshot, entries, disk_line, needed, needed_line } => {
            let snapshot = saved_snapshot(snapshot);
            match needed_line > disk_line {
                true => t!(
                    "{server} applies a snapshot up to index {needed}, but does not save it. In line {disk_line}, its disk \
                     has {snapshot} and a log of length {entries}. Save the new snapshot together with the trimmed log.",
                    server,
                    needed,
                    disk_line,
                    snapshot,
                    entries
                ),
                false => t!(
                    "{server} saves a log of length {entries} with {snapshot}, although it had reached index {needed} in \
                     line {needed_line}. A restart would lose the entries in between. Every save of a trimmed log needs \
                     the latest snapshot.",
                    server,
                    entries,
                    snapshot,
                    needed,
                    needed_line
                ),
            }
        }
        SnapshotFault::SkippedAfterRestart { index, skipped, snapshot, restart_line } => {
            let sentence = t!(
                "{server} applies index {index} first after its restart in line {restart_line}, and so skips the command \
                 at index {skipped}. Its disk had {snapshot}, and lastApplied must restart from there.",
                server,
                index,
                restart_line,
                skipped,
                snapshot = saved_snapshot(snapshot)
            );
            return Sentence::new(if snapshot == 0 { t!("Figure 2") } else { "§7" }, sentence);
        }
        SnapshotFault::WrongBytes { index, taken_at, is_sent } => {
            let action = match is_sent {
                true => t!("{server} sends a snapshot up to index {index}.", server, index),
                false => t!("{server} applies a snapshot up to index {index}.", server, index),
            };
            match taken_at {
                0 => t!("{action} But it is empty.", action),
                _ => t!(
                    "{action} But its bytes are those of the snapshot at index {taken_at}.",
                    action,
                    taken_at
                ),
            }
        }
        SnapshotFault::NotInstalled { index, apply_line, rejections } => t!(
            "{server} rejects prevLogIndex {index}, although it applied a snapshot up to that entry in line \
             {apply_line}. It does so {rejections} times. A snapshot must also replace the log, and its last index and \
             term must pass the consistency check.",
            server,
            index = numbering.index(index),
            apply_line,
            rejections
        ),
    };
    Sentence::new("§7", sentence)
}

fn saved_snapshot(index: u64) -> String {
    if index == 0 { t!("no snapshot").to_owned() } else { t!("a snapshot up to index {index}", index) }
}

/// Returns the part of a program that is responsible for `mistake`.
pub(super) fn place_in_code(mistake: SnapshotFault) -> Label {
    match mistake {
        SnapshotFault::Unsaved { disk_line, needed_line, .. } if needed_line <= disk_line => {
            label!("where your server saves its state")
        }
        SnapshotFault::SkippedAfterRestart { .. } => {
            label!("where your server restores its log after a restart")
        }
        SnapshotFault::WrongBytes { is_sent: true, .. } => label!("where your leader sends InstallSnapshot"),
        SnapshotFault::WrongBytes { .. } => label!("where your server applies entries"),
        _ => label!("in your InstallSnapshot handler"),
    }
}
