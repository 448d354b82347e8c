//! How much a happening matters to somebody who watches.

use super::happening::HappeningKind;
use super::network::LossReason;
use raftglass_raft::Decision;

/// How much a happening matters to somebody who watches.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// Happens all the time: heartbeats, messages that come and go.
    Routine,
    /// A step of something larger.
    Step,
    /// Something has changed for good.
    News,
    /// The cluster has changed: a leader, a crash.
    Headline,
}

/// How much a happening matters.
#[must_use]
pub fn weight(what: &HappeningKind) -> Weight {
    match what {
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
