//! Names and tooltips of the timeline's marks, the symbols for notable events.

use crate::Label;
use crate::common::units::{grouped, seconds};
use raftglass_raft::{Index, ServerId, Term};
use raftglass_sim::Micros;

/// The kind of a mark (an event's symbol) on the timeline, in order of priority: if only one fits, the first
/// kind wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TimelineKind {
    Violation,
    Crash,
    Election,
    /// A branch (an alternative history of the run) forks off or begins.
    Branch,
    Restart,
    /// An action of the user or a script, such as cutting a link.
    Action,
    Commit,
}

impl TimelineKind {
    /// All kinds of timeline marks, in order of priority.
    pub const ALL: [TimelineKind; 7] = [
        TimelineKind::Violation,
        TimelineKind::Crash,
        TimelineKind::Election,
        TimelineKind::Branch,
        TimelineKind::Restart,
        TimelineKind::Action,
        TimelineKind::Commit,
    ];
}

pub fn mark_kind(kind: TimelineKind) -> &'static str {
    match kind {
        TimelineKind::Violation => t!("violation"),
        TimelineKind::Crash => t!("crash"),
        TimelineKind::Election => t!("election"),
        TimelineKind::Branch => t!("branch"),
        TimelineKind::Restart => t!("restart"),
        TimelineKind::Action => t!("action"),
        TimelineKind::Commit => t!("commit"),
    }
}

/// Returns the plural name of a kind of timeline event, such as “Crashes”, as a heading.
pub fn mark_kinds(kind: TimelineKind) -> &'static str {
    match kind {
        TimelineKind::Violation => t!("Violations"),
        TimelineKind::Crash => t!("Crashes"),
        TimelineKind::Election => t!("Elections"),
        TimelineKind::Branch => t!("Branches"),
        TimelineKind::Restart => t!("Restarts"),
        TimelineKind::Action => t!("Actions"),
        TimelineKind::Commit => t!("Commits"),
    }
}

pub const MARK_BEFORE: Label = label!("‹");
pub const MARK_AFTER: Label = label!("›");

/// Returns the label of the button that seeks to the next or previous timeline event of a kind.
pub fn go_to(kind: TimelineKind, forward: bool) -> String {
    let kind = mark_kind(kind);
    if forward { t!("Next {kind}", kind) } else { t!("Previous {kind}", kind) }
}

/// Returns the notice that the timeline has no further event of `kind` (`None`: of any kind) in this
/// direction.
pub fn no_more(kind: Option<TimelineKind>, forward: bool) -> String {
    let kind = kind.map_or(t!("marker"), mark_kind);
    if forward {
        t!("There is no {kind} after this point.", kind)
    } else {
        t!("There is no {kind} before this point.", kind)
    }
}

/// Returns the tooltip of a timeline symbol that represents `count` events, the first of which is described
/// by `first`.
pub fn mark(first: &str, at: Micros, count: u32) -> String {
    let more = if count > 1 {
        t!(", and {others} more here", others = grouped(u64::from(count) - 1))
    } else {
        String::new()
    };
    format!("{}: {first}{more}", seconds(at.0))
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

/// Describes a safety violation by `server`, for its symbol on the timeline.
pub fn broken(server: ServerId) -> String {
    t!("{server} violates a safety property", server)
}

pub const BRANCH_LEAVES: Label = label!("a branch begins");
