//! Hints on where in a program to look for the cause of an error.

use super::contradictions::only_named_entry;
use super::snapshots;
use crate::Label;
use raftglass_raft::{Body, Message};
use raftglass_trace::{DependentStep, Event, Fault, FaultPlace, LossKind, Request};

/// Returns the part of a Raft implementation that is responsible for a fault, in the terms of Figure 2 and
/// the lab.
pub fn place_in_code(event: &Event, fault: &Fault) -> Label {
    let is_vote = event.call().is_some_and(|call| {
        matches!(&call.request, Request::Message(Message { body: Body::RequestVote { .. }, .. }))
    });
    match fault.loss().map(|loss| loss.kind) {
        Some(LossKind::Restart | LossKind::Overwrite) => {
            return label!("where your server restores its log after a restart");
        }
        Some(LossKind::AppendEntries) => return label!("in your AppendEntries handler"),
        Some(LossKind::Snapshot) => return label!("in your InstallSnapshot handler"),
        None => {}
    }
    match (fault, fault.place()) {
        _ if only_named_entry(fault).is_some() => label!("where your leader sends AppendEntries"),
        (Fault::NotElected { .. } | Fault::SecondLeader { .. }, _) => {
            label!("where your candidate counts votes")
        }
        (Fault::UnsavedState { step: DependentStep::Reply(_), .. }, _) => {
            label!("where your server adopts a new term")
        }
        (Fault::UnsavedState { step: DependentStep::Commit(_) | DependentStep::Apply(_), .. }, _) => {
            label!("where your leader appends an entry")
        }
        (Fault::LostTerm { .. }, _) => label!("where your server saves and restores its term"),
        (Fault::Snapshot { mistake, .. }, _) => snapshots::place_in_code(*mistake),
        (Fault::NotCommitted { .. }, _) => label!("where your leader advances commitIndex"),
        (Fault::AppliedEarly { .. }, _) => {
            label!("where your server advances commitIndex and applies entries")
        }
        (_, FaultPlace::Reply) if is_vote => label!("in your RequestVote handler"),
        (_, FaultPlace::Reply) => label!("in your AppendEntries handler"),
        (_, FaultPlace::Request) if is_vote => label!("where your server starts an election"),
        (_, FaultPlace::Request) => label!("where your leader sends AppendEntries"),
        (_, FaultPlace::Apply) => label!("where your server applies entries"),
        (_, FaultPlace::Liveness) => label!("where your server resets its election timer"),
    }
}
