//! Checks the commands that servers apply to their state machines.

use super::check_leaders::KnownCommit;
use super::event::{EventKind, Test};
use super::verdict::Fault;
use raftglass_raft::{Body, Command, Message, ServerId};
use std::collections::BTreeMap;

/// Finds applies whose command differs from the first one applied at that index, by any server. Returns each
/// fault with its index in `test.events`.
///
/// "If a server has applied a log entry at a given index to its state machine, no other server will ever
/// apply a different log entry for the same index" (Figure 3, State Machine Safety).
pub(super) fn conflicting_commands(test: &Test) -> Vec<(usize, Fault)> {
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

/// Finds followers that apply an index above the highest commit index that they can have learned. Returns
/// each fault with its index in `test.events`.
///
/// A server counts as a follower from when it accepts an AppendEntries until it sends one. A leader that
/// applies too early is detected through `leaderCommit` in its next request. Valid only if no call is missing
/// and there are no snapshots.
pub(super) fn premature_applies(
    test: &Test,
    known_commit: &BTreeMap<ServerId, KnownCommit>,
) -> Vec<(usize, Fault)> {
    let handled = test.calls().filter(|(_, call)| call.handled().is_some());
    let last_call: BTreeMap<ServerId, u64> =
        handled.filter_map(|(event, call)| Some((call.parties()?.1, event.time))).collect();
    let mut is_leader = BTreeMap::new();
    let mut faults = Vec::new();
    for (event_index, event) in test.events.iter().enumerate() {
        match &event.what {
            EventKind::Call(call) => {
                if let super::event::Request::Message(Message {
                    from,
                    to,
                    body: Body::AppendEntries { .. },
                    ..
                }) = &call.request
                {
                    is_leader.insert(*from, true);
                    if call.handled().is_some_and(|(_, reply)| reply.agreed) {
                        is_leader.insert(*to, false);
                    }
                }
            }
            // The apply index may count only commands and skip no-ops, but it never exceeds the log index.
            EventKind::Apply { server, index, .. } if is_leader.get(server) == Some(&false) => {
                let Some(known) =
                    known_commit.get(server).map(|known_commit| known_commit.known_at(event.time))
                else {
                    continue;
                };
                // The handler that committed the entry may not have written its line yet, so require a later
                // call at this server.
                let has_later_call = last_call.get(server).is_some_and(|last| *last > event.time);
                if *index > known.0 && has_later_call {
                    faults.push((event_index, Fault::AppliedEarly { server: *server, index: *index, known }));
                }
            }
            _ => {}
        }
    }
    faults
}
