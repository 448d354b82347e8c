//! Checks the commands that servers apply to their state machines.

use super::apply_order::own_events;
use super::known_commit::{KnownCommit, declared_commit};
use super::majorities::Majorities;
use crate::facts::Facts;
use crate::model::{Check, Coverage, EventKind, Fault, Request, SkipReason, Test};
use raftglass_raft::{Body, Command, Index, Message, Payload, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};

/// Finds applies whose command differs from the first one applied at that index, by any server. Returns each
/// fault with its index in `test.events`.
///
/// "If a server has applied a log entry at a given index to its state machine, no other server will ever
/// apply a different log entry for the same index" (Figure 3, State Machine Safety).
pub(crate) fn conflicting_commands(test: &Test) -> Vec<(usize, Fault)> {
    let mut applied: BTreeMap<u64, (ServerId, &Command)> = BTreeMap::new();
    let mut faults = Vec::new();
    for (event_index, event) in test.events.iter().enumerate() {
        let EventKind::Apply { server, index, command } = &event.what else { continue };
        let (other, before) = *applied.entry(*index).or_insert((*server, command));
        if before != command {
            let (server, index, command, before) = (*server, *index, command.clone(), before.clone());
            faults.push((event_index, Fault::OtherCommand { server, index, command, other, before }));
        }
    }
    faults
}

/// Finds servers that apply an index above the highest commit index that they can know. Returns each fault
/// with its index in `test.events`.
///
/// A server counts as a follower from when it accepts an AppendEntries until it sends one. Any other server, such
/// as a leader, is at fault only if no majority can have stored the entry.
pub(crate) fn premature_applies(
    facts: &Facts<'_>,
    known_commit: &BTreeMap<ServerId, KnownCommit>,
    coverage: &mut Coverage,
) -> Vec<(usize, Fault)> {
    let test = facts.test;
    let handled = test.calls().filter(|(_, call)| call.handled().is_some());
    let last_call: BTreeMap<ServerId, u64> =
        handled.filter_map(|(event, call)| Some((call.parties()?.1, event.time))).collect();
    let majorities = Majorities::of(facts);
    // Outside the test, calls may have no lines.
    let during_test = own_events(facts).filter(|(_, event)| test.end.is_none_or(|end| event.time < end));
    let during_test: BTreeSet<usize> = during_test.map(|(event_index, _)| event_index).collect();
    // The leader of each follower, with its term.
    let mut leaders: BTreeMap<ServerId, (ServerId, Term)> = BTreeMap::new();
    let mut faults = Vec::new();
    for (event_index, event) in test.events.iter().enumerate() {
        match &event.what {
            EventKind::Call(call) => {
                if let Request::Message(Message { from, to, term, body: Body::AppendEntries { .. } }) =
                    &call.request
                {
                    leaders.remove(from);
                    if call.is_accepted() {
                        leaders.insert(*to, (*from, *term));
                    }
                }
            }
            // The apply index may count only commands and skip no-ops, but it never exceeds the log index.
            EventKind::Apply { server, index, .. } if !test.details_of(event_index).is_replaced => {
                let Some(known) = known_commit.get(server) else { continue };
                let known = known.known_at(event.time);
                if *index <= known.0 {
                    continue;
                }
                let reason = if let Some(leader) = leaders.get(server) {
                    // The handler that committed the entry may not have written its line yet, so require a later
                    // call at this server.
                    let has_later_call = last_call.get(server).is_some_and(|last| *last > event.time);
                    (facts.hidden_commit(*leader, Index(*index), event.time))
                        .or((!facts.is_numbered).then_some(SkipReason::Unnumbered))
                        .or(facts.sends_snapshots.then_some(SkipReason::Snapshot))
                        .or((!has_later_call).then_some(SkipReason::UncertainState))
                } else if during_test.contains(&event_index)
                    && !majorities.may_have(*server, *index, event.time)
                {
                    majorities.hidden_explanation(*server, *index, event)
                } else {
                    continue;
                };
                match reason {
                    Some(reason) => coverage.limit(Check::Applies, reason, Some(event.line)),
                    None => faults
                        .push((event_index, Fault::AppliedEarly { server: *server, index: *index, known })),
                }
            }
            _ => {}
        }
    }
    faults
}

/// Returns whether a leader declares a command committed, but the test records no apply.
pub(crate) fn are_unrecorded(facts: &Facts<'_>) -> bool {
    let entries = facts.last_leader_log().into_iter().flat_map(|log| log.iter_from(Index(1)));
    let shows_entries = facts.starts_fresh && facts.test.told.is_empty();
    let no_ops = entries.take_while(|(_, entry)| shows_entries && entry.payload == Payload::Noop).count();
    !facts.test.events.iter().any(|event| matches!(event.what, EventKind::Apply { .. }))
        && facts.test.calls().any(|(_, call)| declared_commit(&call.request) > Index::ZERO.plus(no_ops))
}
