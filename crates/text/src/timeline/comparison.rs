//! The comparison of two branches side by side.

use super::AT_DIFFERENCE;
use crate::Label;
use crate::common::units::{milliseconds, seconds};
use raftglass_raft::{EntryId, Index, ServerId, Term};
use raftglass_sim::Micros;

pub fn same_until(at: Micros) -> String {
    t!("Identical up to {at}.", at = seconds(at.0))
}

/// Describes a branch's first action after it diverges from the other one, with its time if that is later.
/// `None` means that it has no further action.
pub fn then_in(branch: &str, first_action: Option<(String, Option<Micros>)>) -> String {
    match first_action {
        Some((action, None)) => t!("Then in {branch}: {action}.", branch, action),
        Some((action, Some(at))) => {
            t!("Then in {branch}: {action}, at {at}.", branch, action, at = seconds(at.0))
        }
        None => t!("Then in {branch}: no action.", branch),
    }
}

/// Appends to `first`, the description of one difference between two branches, that `more` other servers
/// differ.
pub fn differs(first: &str, more: usize) -> String {
    match more {
        0 => first.to_string(),
        1 => t!("{first} One more server differs.", first),
        more => t!("{first} {more} more servers differ.", first, more),
    }
}

/// States that a server's `field` differs between two branches.
pub fn value_differs(server: ServerId, field: &str, one: &str, other: &str) -> String {
    t!("{server}: {what} is {one} on the left and {other} on the right.", server, what = field, one, other)
}

/// States that a server's role differs between two branches.
pub fn role_differs(server: ServerId, one: Label, other: Label) -> String {
    t!("{server} is {one} on the left and {other} on the right.", server, one, other)
}

/// States that a server is running in only one of two compared branches: the left one if `left` is set.
pub fn runs_on_one_side(server: ServerId, left: bool) -> String {
    if left {
        t!("{server} runs on the left and is stopped on the right.", server)
    } else {
        t!("{server} runs on the right and is stopped on the left.", server)
    }
}

pub fn log_differs(server: ServerId, from: Index) -> String {
    t!("{server}: the logs differ from index {from} on.", server, from)
}

pub fn disk_differs(server: ServerId) -> String {
    t!("{server}: its disks differ.", server)
}

pub fn service_differs(server: ServerId) -> String {
    t!("{server}: its key-value states differ.", server)
}

/// States that a server's state about its peers, such as the votes it has received, differs between two
/// branches.
pub fn standing_differs(server: ServerId) -> String {
    t!("{server}: what it knows about the other servers differs.", server)
}

pub const SERVERS_ALIKE: Label = label!("All servers are identical here.");

pub fn term(term: Term) -> String {
    t!("term {term}", term)
}

pub fn commit(index: Index) -> String {
    t!("commit {index}", index)
}

/// Formats a log entry as `index:term`.
pub fn entry(entry: EntryId) -> String {
    format!("{}:{}", entry.index, entry.term)
}

/// Formats how long after their first difference two branches are compared.
pub fn later_by(time: Micros) -> String {
    if time == Micros::ZERO { AT_DIFFERENCE.to_string() } else { milliseconds(time.0) }
}
