//! Judges what services are given.

use super::event::{EventKind, Test};
use super::requests::Learned;
use super::verdict::Fault;
use raftglass_raft::{Body, Command, Message, ServerId};
use std::collections::BTreeMap;

/// "If a server has applied a log entry at a given index to its state machine, no other server will ever apply a different log
/// entry for the same index" (Figure 3, State Machine Safety).
pub(super) fn other_commands(test: &Test) -> Vec<(usize, Fault)> {
    let mut applied: BTreeMap<u64, (ServerId, &Command)> = BTreeMap::new();
    let mut faults = Vec::new();
    for (number, event) in test.events.iter().enumerate() {
        let EventKind::Apply { server, index, command } = &event.what else { continue };
        let (other, before) = *applied.entry(*index).or_insert((*server, command));
        if before != command {
            let (server, index, command, before) = (*server, *index, command.clone(), before.clone());
            faults.push((number, Fault::OtherCommand { server, index, command, other, before }));
        }
    }
    faults
}

/// Followers that apply more than a leader has told them. A leader that does tells so itself, in its next request.
pub(super) fn early(test: &Test, learned: &BTreeMap<ServerId, Learned>) -> Vec<(usize, Fault)> {
    let handled = test.calls().filter(|(_, call)| call.handled().is_some());
    let last_call: BTreeMap<ServerId, u64> =
        handled.filter_map(|(event, call)| Some((call.parties()?.1, event.time))).collect();
    let mut leads = BTreeMap::new();
    let mut faults = Vec::new();
    for (number, event) in test.events.iter().enumerate() {
        match &event.what {
            EventKind::Call(call) => {
                if let super::event::Request::Message(Message {
                    from,
                    to,
                    body: Body::AppendEntries { .. },
                    ..
                }) = &call.request
                {
                    leads.insert(*from, true);
                    if call.handled().is_some_and(|(_, reply)| reply.agreed) {
                        leads.insert(*to, false);
                    }
                }
            }
            // Commands may be counted apart from entries, but there are never more of them.
            EventKind::Apply { server, index, .. } if leads.get(server) == Some(&false) => {
                let Some(known) = learned.get(server).map(|learned| learned.known_at(event.time)) else {
                    continue;
                };
                // The handler that has told it may still run, and its line be the last.
                let goes_on = last_call.get(server).is_some_and(|last| *last > event.time);
                if *index > known.0 && goes_on {
                    faults.push((number, Fault::AppliedEarly { server: *server, index: *index, known }));
                }
            }
            _ => {}
        }
    }
    faults
}
