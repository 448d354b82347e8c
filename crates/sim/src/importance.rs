//! Classification of happenings (notifications about a run) by their importance to an observer.

use super::happening::{Happening, HappeningKind};
use super::network::LossReason;
use raftglass_raft::Decision;

/// Importance of a happening (a notification about a run) to an observer, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// Constant background activity, such as heartbeats and message deliveries.
    Routine,
    /// An intermediate protocol step, such as a granted vote, or a minor fault, such as a randomly lost
    /// message.
    Step,
    /// A significant change, such as a new election, a proposal, a commit or a log truncation.
    News,
    /// A major change to the cluster, such as a new leader, a crash or a partition.
    Headline,
}

impl Happening {
    /// Returns whether the notification is more than routine activity such as heartbeats
    /// ([`Weight::Routine`]).
    #[must_use]
    pub fn is_notable(&self) -> bool {
        weight(&self.what) > Weight::Routine
    }
}

/// Returns the importance of a happening (a notification about a run) to an observer, from routine to major.
#[must_use]
pub fn weight(kind: &HappeningKind) -> Weight {
    match kind {
        HappeningKind::Decided { decision, .. } => weight_of_decision(decision),
        HappeningKind::Lost { why: LossReason::Dropped, .. } | HappeningKind::Proposed { .. } => Weight::News,
        HappeningKind::Lost { why: LossReason::Chance, .. }
        | HappeningKind::Withheld { .. }
        | HappeningKind::Torn { .. }
        | HappeningKind::DiskChanged { .. } => Weight::Step,
        HappeningKind::Started { incarnation: 1, .. } => Weight::Routine,
        HappeningKind::Crashed { .. }
        | HappeningKind::DiskFull { .. }
        | HappeningKind::DiskFailed { .. }
        | HappeningKind::Done(_)
        | HappeningKind::RefusedToStart { .. }
        | HappeningKind::Started { .. }
        | HappeningKind::Disconnected { .. }
        | HappeningKind::Connected { .. }
        | HappeningKind::Reloaded => Weight::Headline,
        _ => Weight::Routine,
    }
}

fn weight_of_decision(decision: &Decision) -> Weight {
    match decision {
        Decision::BecomeLeader { .. } => Weight::Headline,
        Decision::Campaign { .. }
        | Decision::Commit { .. }
        | Decision::Truncate { .. }
        | Decision::WaitForOwnTerm { .. } => Weight::News,
        Decision::AcceptEntries { new_entries: 0, .. } | Decision::Ignore { .. } => Weight::Routine,
        _ => Weight::Step,
    }
}
