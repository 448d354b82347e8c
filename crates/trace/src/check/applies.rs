//! Checks the commands that servers apply to their state machines.

use super::known_commit::{KnownCommit, declared_commit};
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

/// Applies of one server since its latest start.
#[derive(Default)]
struct Applied {
    /// Highest applied index, with its line number.
    highest: (u64, usize),
    /// Index that the instance from before a restart would apply next. The tester only disconnects that
    /// instance, so its lines may continue. `None` if the server has not restarted.
    next_of_old_instance: Option<u64>,
    /// Time of the latest restart, in microseconds.
    restart_time: u64,
    is_running: bool,
}

/// Finds snapshots that end before an index that the same server has applied since its latest start. Returns
/// each fault with its index in `test.events`.
///
/// Such a snapshot moves the state machine backwards. After a restart, only a snapshot that a leader can have
/// sent counts, because the server may also apply the one from its disk.
pub(crate) fn old_snapshots(test: &Test) -> Vec<(usize, Fault)> {
    let received = received_snapshots(test);
    let receives_snapshot = |server: ServerId, from: u64, to: u64| {
        received.range((server, from)..).next().is_some_and(|first| *first <= (server, to))
    };
    let mut servers: BTreeMap<ServerId, Applied> = BTreeMap::new();
    let mut faults = Vec::new();
    for (event_index, event) in test.events.iter().enumerate() {
        let (server, index) = match event.what {
            EventKind::Start(server) => {
                let next_of_old_instance = servers.get(&server).map(|old| old.highest.0.saturating_add(1));
                let restart_time = event.time;
                let applied =
                    Applied { highest: (0, 0), next_of_old_instance, restart_time, is_running: true };
                servers.insert(server, applied);
                continue;
            }
            EventKind::Crash(server) => {
                servers.entry(server).and_modify(|applied| applied.is_running = false);
                continue;
            }
            EventKind::Apply { server, index, .. } | EventKind::ApplySnapshot { server, index } => {
                (server, index)
            }
            _ => continue,
        };
        // Without a start event, an unrecorded restart may explain any snapshot.
        let Some(state) = servers.get_mut(&server) else { continue };
        let (applied, earlier_line) = state.highest;
        let is_snapshot = matches!(event.what, EventKind::ApplySnapshot { .. });
        let continues_new_instance = applied > 0 && applied.checked_add(1) == Some(index);
        if !is_snapshot && state.next_of_old_instance == Some(index) && !continues_new_instance {
            state.next_of_old_instance = Some(index.saturating_add(1));
        } else if index > applied {
            state.highest = (index, event.line);
        } else if is_snapshot
            && index < applied
            && state.is_running
            && test.end.is_none_or(|end| event.time < end)
            && (state.next_of_old_instance.is_none()
                || receives_snapshot(server, state.restart_time, event.time))
        {
            faults.push((event_index, Fault::OldSnapshot { server, index, applied, earlier_line }));
            // Later faults of this server would only be consequences.
            state.is_running = false;
        }
    }
    faults
}

/// Returns the receiver of each handled InstallSnapshot, with the start of its handler in microseconds.
pub(crate) fn received_snapshots(test: &Test) -> BTreeSet<(ServerId, u64)> {
    let mut received = BTreeSet::new();
    for (event, call) in test.calls().filter(|(_, call)| call.handled().is_some()) {
        if let Request::Snapshot { to, .. } = call.request {
            received.insert((to, event.time));
        }
    }
    received
}

/// Finds followers that apply an index above the highest commit index that they can have learned. Returns
/// each fault with its index in `test.events`.
///
/// A server counts as a follower from when it accepts an AppendEntries until it sends one. A leader that
/// applies too early is detected through `leaderCommit` in its next request.
pub(crate) fn premature_applies(
    facts: &Facts<'_>,
    known_commit: &BTreeMap<ServerId, KnownCommit>,
    coverage: &mut Coverage,
) -> Vec<(usize, Fault)> {
    let test = facts.test;
    let handled = test.calls().filter(|(_, call)| call.handled().is_some());
    let last_call: BTreeMap<ServerId, u64> =
        handled.filter_map(|(event, call)| Some((call.parties()?.1, event.time))).collect();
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
            EventKind::Apply { server, index, .. } => {
                let Some((leader, known)) = leaders.get(server).zip(known_commit.get(server)) else {
                    continue;
                };
                let known = known.known_at(event.time);
                if *index <= known.0 {
                    continue;
                }
                // The handler that committed the entry may not have written its line yet, so require a later
                // call at this server.
                let has_later_call = last_call.get(server).is_some_and(|last| *last > event.time);
                let reason = (facts.hidden_commit(*leader, Index(*index), event.time))
                    .or((!facts.is_numbered).then_some(SkipReason::Unnumbered))
                    .or(facts.sends_snapshots.then_some(SkipReason::Snapshot))
                    .or((!has_later_call).then_some(SkipReason::UncertainState));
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
