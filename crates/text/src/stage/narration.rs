//! Navigation hints: titles of search results, the header's election status, and the buttons for the next
//! event and its reason.

use crate::Label;
use raftglass_raft::{ServerId, Term};

/// Returns the title of a lesson in the search results.
pub fn lesson(title: &Label) -> String {
    t!("Lesson: {title}", title)
}

/// Returns the title of a challenge in the search results.
pub fn challenge(title: &Label) -> String {
    t!("Challenge: {title}", title)
}

pub const SETTINGS: Label = label!("Settings: latency, loss, election timeout, heartbeat, disk");

pub fn split_vote(majority: usize, servers: usize) -> String {
    t!("Split vote: no candidate has {majority} of {servers} votes", majority, servers)
}

pub fn no_majority(running: usize, servers: usize) -> String {
    t!("No majority: {running} of {servers} servers are running", running, servers)
}

pub fn two_leaders((new, term): (ServerId, Term), (old, before): (ServerId, Term)) -> String {
    if term == before {
        t!("Two leaders in term {term}: {old} and {new}. Election Safety is violated", term, old, new)
    } else {
        t!("Two leaders: {new} in term {term}, {old} still in term {before}", new, term, old, before)
    }
}

pub const STEP_ON: Label = label!("Step to the next important event");
pub const ASK_WHY: Label = label!("Why?");
pub const KEY_EVENT: Label = label!("step one event forward or back");
