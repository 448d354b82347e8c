//! The marks on the timeline.

use crate::Label;
use crate::units::{grouped, seconds};
use raftglass_raft::{Index, ServerId, Term};
use raftglass_sim::Micros;

/// By priority: where there is room for one mark only, the first kind wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Kind {
    Violation,
    Crash,
    Election,
    /// A branch forks off here, or begins.
    Branch,
    Restart,
    /// A user, or a script, did something.
    Action,
    Commit,
}

impl Kind {
    /// By priority.
    pub const ALL: [Kind; 7] = [
        Kind::Violation,
        Kind::Crash,
        Kind::Election,
        Kind::Branch,
        Kind::Restart,
        Kind::Action,
        Kind::Commit,
    ];
}

pub fn mark_kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Violation => t!("violation"),
        Kind::Crash => t!("crash"),
        Kind::Election => t!("election"),
        Kind::Branch => t!("branch"),
        Kind::Restart => t!("restart"),
        Kind::Action => t!("action"),
        Kind::Commit => t!("commit"),
    }
}

/// The plural, as a heading.
pub fn mark_kinds(kind: Kind) -> &'static str {
    match kind {
        Kind::Violation => t!("Violations"),
        Kind::Crash => t!("Crashes"),
        Kind::Election => t!("Elections"),
        Kind::Branch => t!("Branches"),
        Kind::Restart => t!("Restarts"),
        Kind::Action => t!("Actions"),
        Kind::Commit => t!("Commits"),
    }
}

pub const MARK_BEFORE: Label = label!("‹");
pub const MARK_AFTER: Label = label!("›");

pub fn go_to(kind: Kind, onward: bool) -> String {
    let kind = mark_kind(kind);
    if onward { t!("Next {kind}", kind) } else { t!("Previous {kind}", kind) }
}

pub fn no_more(kind: Option<Kind>, onward: bool) -> String {
    let kind = kind.map_or(t!("mark"), mark_kind);
    if onward {
        t!("There is no {kind} after this point.", kind)
    } else {
        t!("There is no {kind} before this point.", kind)
    }
}

/// The tooltip of a mark that stands for `count` events, of which `what` is the first.
pub fn mark(what: &str, at: Micros, count: u32) -> String {
    let more = if count > 1 {
        t!(", and {others} more here", others = grouped(u64::from(count) - 1))
    } else {
        String::new()
    };
    format!("{}: {what}{more}", seconds(at.0))
}

pub fn elected(leader: ServerId, term: Term) -> String {
    t!("{leader} becomes leader of term {term}", leader, term)
}

pub fn stopped(server: ServerId) -> String {
    t!("{server} stops", server)
}

pub fn restarted(server: ServerId) -> String {
    t!("{server} restarts from its disk", server)
}

pub fn committed_up_to(index: Index) -> String {
    t!("index {index} is committed", index)
}

pub fn broken(server: ServerId) -> String {
    t!("{server} violates a safety property", server)
}

pub const BRANCH_LEAVES: Label = label!("a branch begins");
