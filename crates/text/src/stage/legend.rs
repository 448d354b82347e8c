//! The legend for the cluster view and the logs.

use crate::Label;
use raftglass_raft::Index;

pub const LEGEND_SERVERS: Label = label!("Servers");
pub const LEGEND_TIMER: Label = label!("timer");
pub const LEGEND_TERM: Label = label!("term");
pub const LEGEND_MESSAGES: Label = label!("Messages: filled = request, outlined = reply");
pub const LEGEND_VOTE_REQUEST: Label = label!("RequestVote");
pub const LEGEND_VOTE_GRANTED: Label = label!("vote granted");
pub const LEGEND_VOTE_REFUSED: Label = label!("vote refused");
pub const LEGEND_APPEND: Label = label!("AppendEntries");
pub const LEGEND_HEARTBEAT: Label = label!("heartbeat");
pub const LEGEND_HEARTBEAT_REPLY: Label = label!("reply to a heartbeat");
pub const LEGEND_DISK: Label = label!("disk");
pub const LEGEND_APPENDED: Label = label!("accepted");
pub const LEGEND_APPEND_REFUSED: Label = label!("rejected");
pub const LEGEND_LOG: Label = label!("Log entries, below the band of their term");
pub const LEGEND_COMMITTED: Label = label!("known to be committed");
pub const LEGEND_ON_DISK: Label = label!("on disk");
pub const LEGEND_IN_MEMORY: Label = label!("in memory");
pub const LEGEND_CONFLICTS: Label = label!("not the leader's entry");
pub const MARKS: Label = label!("Index markers");
pub const LEGEND_COMMIT: Label = label!("commitIndex");
pub const ABOUT_COMMIT: Label = label!("the server knows that entries are committed up to here");
pub const LEGEND_APPLIED: Label = label!("lastApplied");
pub const ABOUT_APPLIED: Label = label!("the server has executed the commands up to here");
pub const LEGEND_MATCH: Label = label!("matchIndex");
pub const ABOUT_MATCH: Label = label!("the leader knows that the server has the entries up to here");
pub const LEGEND_NEXT: Label = label!("nextIndex");
pub const ABOUT_NEXT: Label = label!("the leader sends the server entries from here on");

/// Returns the tooltip of a marker at a log entry, such as commitIndex.
pub fn mark_at(name: Label, index: Index, about: Label) -> String {
    t!("{name} {index}: {about}", name, index, about)
}
