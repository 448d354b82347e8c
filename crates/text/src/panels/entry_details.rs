//! Texts of the inspector for a log entry and its replication state.

use crate::Label;
use crate::common::units::{milliseconds, seconds};
use raftglass_raft::{Index, ServerId, ServerSet};

pub const JUMP: Label = label!("Go to index");
/// The placeholder of the field that scrolls the logs to an index.
pub const JUMP_HINT: Label = label!("index");
pub const ENTRY_HOLDERS: Label = label!("Servers that have it");
pub const ENTRY_NON_HOLDERS: Label = label!("Servers without it");
/// Shown in a log entry's details for a server that has a different entry at that index.
pub const HAS_ANOTHER: Label = label!("another entry");
/// Shown in a log entry's details for a server whose log ends before that index.
pub const HAS_NOTHING: Label = label!("no entry");
pub const KNOWS_COMMITTED: Label = label!("knows it is committed");
pub const CONFLICTS: Label = label!(
    "The leader has a different entry here, or none. This server deletes its entry when the leader sends another one for this index (§5.3)."
);
pub const ENTRY_BEFORE: Label = label!("Previous entry");
pub const NEXT_ENTRY: Label = label!("Next entry");

pub fn entry_heading(index: Index) -> String {
    t!("Entry {index}", index)
}

/// Returns “in `server`'s log”, the subtitle of an entry.
pub fn entry_of(server: ServerId) -> String {
    t!("in {server}'s log", server)
}

/// States on how many of `all` servers' disks a log entry is, and whether it is committed.
pub fn quorum(on_disk: ServerSet, all: usize, majority: usize, committed: bool) -> String {
    let count = on_disk.len();
    match (committed, count >= majority) {
        (true, _) => {
            t!("Committed. On {count} of {all} disks; a majority is {majority}.", count, all, majority)
        }
        (false, true) => {
            t!("On {count} of {all} disks, a majority, but not committed yet.", count, all)
        }
        (false, false) => {
            t!("On {count} of {all} disks; committing it requires {majority}.", count, all, majority)
        }
    }
}

/// States that a log entry can never be committed, because its log conflicts with the committed entry at `index`.
pub fn superseded(index: Index) -> String {
    t!("Can never commit: another entry is committed at index {index}.", index)
}

/// The short form of [`superseded`].
pub const NEVER_COMMITS: Label = label!("can never commit");

/// Returns the number of disks that hold an entry, such as `on 2 of 5 disks`.
pub fn quorum_in_short(count: usize, all: usize) -> String {
    t!("on {count} of {all} disks", count, all)
}

/// Label of the time at which a leader appended the entry.
pub const PROPOSED: Label = label!("Proposed");
/// Label of the time at which a commitIndex first covered the entry.
pub const FIRST_COMMITTED: Label = label!("Committed");
pub const NOT_PROPOSED: Label = label!("before this run began");
pub const NOT_COMMITTED: Label = label!("not yet");
pub const NEVER_COMMITTED: Label = label!("never");
/// Note for a log entry that is committed, although no running server's commitIndex covers it.
pub const FORGOTTEN: Label = label!(
    "No running server knows this now, because commitIndex is only in memory. They learn it again when the next leader commits an entry (Figure 2)."
);

/// Formats the time of a proposal or commit, given in microseconds. Displayed after a server's name.
pub fn at_moment(at: u64) -> String {
    t!("at {time}", time = seconds(at))
}

/// Formats the time from an entry's proposal to its commit, given in microseconds.
pub fn took(micros: u64) -> String {
    t!("after {time}", time = milliseconds(micros))
}
