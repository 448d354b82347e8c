//! Classification of notifications by their importance to an observer.

use super::client::ClientStep;
use super::network::LossReason;
use super::notification::{Notification, NotificationKind};
use raftglass_raft::Decision;

/// Importance of a notification to an observer, in ascending order.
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

impl Notification {
    /// Returns whether the notification is more than routine activity such as heartbeats
    /// ([`Weight::Routine`]).
    #[must_use]
    pub fn is_notable(&self) -> bool {
        weight(&self.what) > Weight::Routine
    }
}

/// Returns the importance of a notification to an observer, from routine to major.
#[must_use]
pub fn weight(kind: &NotificationKind) -> Weight {
    match kind {
        NotificationKind::Decided { decision, .. } => weight_of_decision(decision),
        NotificationKind::Lost { why: LossReason::Dropped, .. }
        | NotificationKind::Proposed { .. }
        | NotificationKind::Client { step: ClientStep::Taken { .. }, .. } => Weight::News,
        NotificationKind::Lost { why: LossReason::Chance, .. }
        | NotificationKind::Withheld { .. }
        | NotificationKind::Torn { .. }
        | NotificationKind::DiskChanged { .. } => Weight::Step,
        NotificationKind::Started { incarnation: 1, .. } => Weight::Routine,
        NotificationKind::Crashed { .. }
        | NotificationKind::DiskFull { .. }
        | NotificationKind::DiskFailed { .. }
        | NotificationKind::Done(_)
        | NotificationKind::RefusedToStart { .. }
        | NotificationKind::Started { .. }
        | NotificationKind::Disconnected { .. }
        | NotificationKind::Connected { .. }
        | NotificationKind::Reloaded => Weight::Headline,
        _ => Weight::Routine,
    }
}

fn weight_of_decision(decision: &Decision) -> Weight {
    match decision {
        Decision::BecomeLeader { .. } => Weight::Headline,
        Decision::Campaign { .. }
        | Decision::Commit { .. }
        | Decision::Truncate { .. }
        | Decision::ServeRead { .. }
        | Decision::WaitForOwnTerm { .. } => Weight::News,
        Decision::AcceptEntries { new_entries: 0, .. } | Decision::Ignore { .. } => Weight::Routine,
        _ => Weight::Step,
    }
}
