//! Released texts that nothing shows. The modules that had them re-export them, to keep their paths.

use crate::common::why::why_ends_in;
use crate::learn::challenges::ChallengeCard;
use crate::{Label, Numbering};
use raftglass_raft::{EntryId, ServerId, Term};

/// Notice after a page reload that all running servers have restarted from their saved disks.
pub const RESUMED: Label = label!(
    "Welcome back. All running servers restarted from their disks, as saved in this browser. They lost their memory, including commitIndex, and have to learn again what is committed."
);
pub const SAVE_KEY: Label = label!("Save the key");
pub const DISK_FAULTS: Label = label!("Disk faults");
pub const HEAL_SHORT: Label = label!("Heal");
pub const PARTITION_ABOUT: Label = label!(
    "Draw a line between servers, or drag a server into another group. Hold Shift to draw a line at any \
     time"
);
pub const DRAW: Label = label!("Draw a line");
/// The end of the instruction for partitioning the network, which begins with “Draw a line”.
pub const DRAW_NOW: Label = label!("between servers, or drag a server into another group.");
pub const POSSIBLE_CAUSE: Label = label!("This line may break it.");
pub const LEGEND_TIMER: Label = label!("timer");
pub const LEGEND_TERM: Label = label!("term");
pub const LEGEND_DISK: Label = label!("disk");
pub const LEGEND_IN_MEMORY: Label = label!("in memory");
pub const NO_LEADER: Label = label!("No leader");
/// The timeline's status while the end of the run is shown, rather than its past.
pub const LIVE: Label = label!("Now");
pub const ONLY_CHANCE: Label = label!(
    "Nothing in the trace is wrong up to here. The runs differ by chance, because the trace does not show everything, \
     such as the order of messages."
);

/// Formats a server's role, followed by the status words `more` unless they are empty.
pub fn role_and(role: Label, more: &str) -> String {
    if more.is_empty() { role.to_string() } else { format!("{role} · {more}") }
}

/// Returns the text shown instead of an entry's term if the log is too short. `last` is the log's last entry.
pub fn why_ends(last: EntryId) -> String {
    why_ends_in(Numbering::PAPER, last)
}

pub fn next_challenge(card: &ChallengeCard) -> String {
    t!("Next challenge: {title}", title = card.title)
}

pub fn optional_topic(title: Label) -> String {
    t!("Optional: {title}", title)
}

/// Returns the header's status for a term with a leader.
pub fn leads(leader: ServerId, term: Term) -> String {
    t!("{leader} leads term {term}", leader, term)
}

/// Returns the header's status during an election.
pub fn election(term: Term) -> String {
    t!("Election in term {term}", term)
}

/// Returns the header's status if the latest term has no leader, but an earlier one still has.
pub fn no_leader_in(term: Term) -> String {
    t!("No leader in term {term}", term)
}
