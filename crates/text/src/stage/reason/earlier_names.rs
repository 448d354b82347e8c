//! Released texts that nothing shows.

use crate::Label;
use raftglass_raft::{Index, ServerId, Term};

pub const SKIPPED: Label = label!("but this rule is off");
pub const REQUIRED: Label = label!("Figure 2 requires:");

pub const CANDIDATE: Label = label!("candidate");
pub const VOTER: Label = label!("voter");
pub const EMPTY: Label = label!("empty");
pub const LAST_ENTRIES: Label = label!("last entries");
pub const SAME_TERM: Label = label!("last entries: same term");
pub const BOTH_EMPTY: Label = label!("both logs are empty");
pub const OLDER_TERM: Label = label!("older: no vote");
pub const NEWER_TERM: Label = label!("newer: vote");
pub const SHORTER: Label = label!("shorter log: no vote");
pub const LONGER: Label = label!("longer log: vote");
pub const SAME_LOG: Label = label!("same log: vote");
pub const NO_SECOND_VOTE: Label = label!("no second vote");

pub fn term(term: Term) -> String {
    t!("term {term}", term)
}

pub fn lengths(one: Index, sign: &str, other: Index) -> String {
    t!("length {one} {sign} {other}", one, sign, other)
}

pub fn vote_given(voted_for: ServerId, term: Term) -> String {
    t!("voted for {voted_for} in term {term}", voted_for, term)
}

pub const STEP_BACK: Label = label!("reject, try earlier");
pub const COPY_REST: Label = label!("copy the rest");
pub const COPY_ALL: Label = label!("copy all entries");
pub const AT_START: Label = label!("back at the start");
pub const DELETE_CONFLICTS: Label = label!("delete what conflicts");
pub const ACCEPT: Label = label!("accept");
pub const KEEP: Label = label!("no conflict: keep");
pub const NOT_COMPARED: Label = label!("not compared with the leader's");

pub fn no_entry(index: Index) -> String {
    t!("no entry {index}", index)
}

pub fn agree_up_to(index: Index) -> String {
    t!("logs agree up to {index}", index)
}

pub const ITSELF: Label = label!("itself");
pub const REPLIED: Label = label!("replied");
pub const SAVING: Label = label!("saving");
pub const REPLY_IN_FLIGHT: Label = label!("reply on its way");
pub const COMMITTED: Label = label!("committed");
pub const NOT_COMMITTED: Label = label!("not committed");
pub const NEVER_HAD_IT: Label = label!("counted without the entry");
pub const STILL_LEADER: Label = label!("read: still the leader?");
pub const ANSWER: Label = label!("answer");
pub const AWAITS_OWN_COMMIT: Label = label!("needs a commit in its term");
pub const HEARD_FROM: Label = label!("servers that replied");
pub const VOTES: Label = label!("votes");
pub const NOT_ELECTED: Label = label!("not elected");

pub fn count(count: usize, all: usize) -> String {
    t!("{servers} of {all}", servers = count, all)
}

pub fn needs(count: usize, majority: usize) -> String {
    t!("{count} counted, needs {majority}", count, majority)
}

pub fn majority_but(count: &str) -> String {
    t!("{count}, but", count)
}

pub fn needs_own_term(current: Term) -> String {
    t!("needs an entry of term {current}", current)
}

pub fn not_own_term(term: Term, current: Term) -> String {
    t!("term {term} ≠ leader's term {current}", term, current)
}

pub const STEPS_DOWN: Label = label!("leader steps down");
pub const ADOPTS: Label = label!("adopt the higher term");
pub const REJECTS: Label = label!("reject the older term");

pub fn terms(own: Term, sign: &str, sender: ServerId, theirs: Term) -> String {
    t!("term {own} {sign} {sender}'s term {theirs}", own, sign, sender, theirs)
}

pub const NOT_SAVED: Label = label!("not saved");
pub const VOTE_NOT_SAVED: Label = label!("vote not saved");
pub const TERM_NOT_SAVED: Label = label!("term not saved");
pub const WAITS_FOR_DISK: Label = label!("wait for the disk");
pub const SAVE_FIRST: Label = label!("save it first");
pub const FROM_DISK: Label = label!("back from disk");
pub const FROM_NOTHING: Label = label!("starts from nothing");
pub const VOLATILE: Label = label!("commitIndex, values");
