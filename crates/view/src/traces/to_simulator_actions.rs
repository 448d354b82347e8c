//! Converts the client commands, faults and timeouts of a trace into actions for the simulated cluster.

use super::event_conversion::{Converter, Step, page_id, steps};
use raftglass_raft::{Body, Decision, Index, Message, Payload, ServerId, ServerSet, Term};
use raftglass_sim::{Action, Micros, Notification, NotificationKind};
use raftglass_trace::{Event, Request, Test};
use std::collections::BTreeMap;

/// Duration for which a link is cut to lose a vote request or its reply, in microseconds.
const VOTE_CUT_MICROS: u64 = 10_000;
/// Client commands from a trace are truncated to this many characters for the replay.
const MAX_COMMAND_CHARS: usize = 60;

/// Returns whether the leaders in a traced test append no-op entries.
#[must_use]
pub fn has_noops(test: &Test) -> bool {
    test.calls().any(|(_, call)| match &call.request {
        Request::Message(Message { body: Body::AppendEntries { entries, .. }, .. }) => {
            entries.iter().any(|entry| entry.payload == Payload::Noop)
        }
        _ => false,
    })
}

/// Returns the simulator actions that reproduce a traced test, each with its time in the trace in
/// microseconds, sorted by time.
#[must_use]
pub fn actions(test: &Test, members: &[ServerId]) -> Vec<(u64, Action)> {
    let elections = elections(test, members);
    let mut converter = Converter::new(members);
    let mut proposed: BTreeMap<(ServerId, Term), Index> = BTreeMap::new();
    let mut actions = Vec::new();
    for (time, event, step) in steps(test, &test.replies_heard(), 0..test.events.len()) {
        for Notification { what, .. } in converter.convert(test, event, step, Micros(time)) {
            if let NotificationKind::Decided { server, decision: Decision::Campaign { term, .. } } = what {
                let election = elections.get(&(server, term)).copied().unwrap_or_default();
                for (from, to) in election.lossy_links(server, members) {
                    actions.push((time, Action::Cut { from, to }));
                    actions.push((time.saturating_add(VOTE_CUT_MICROS), Action::Heal { from, to }));
                }
            }
            actions.extend(to_action(&what).map(|action| (time, action)));
        }
        if step == Step::RequestSent
            && let Some(call) = test.events.get(event).and_then(Event::call)
            && let Request::Message(message) = &call.request
            && let Some(server) = page_id(members, message.from)
        {
            let last = proposed.entry((server, message.term)).or_default();
            let commands = new_commands(message, last).into_iter();
            actions.extend(commands.map(|command| (time, Action::Propose { server, command })));
        }
    }
    actions.sort_by_key(|(time, _)| *time);
    actions
}

/// The voters that received a candidate's request, and those whose reply reached the candidate.
#[derive(Clone, Copy, Default)]
struct Election {
    reached: ServerSet,
    replied: ServerSet,
}

impl Election {
    /// Returns the links that lost a request or a reply, each as sender and receiver.
    fn lossy_links(self, candidate: ServerId, members: &[ServerId]) -> Vec<(ServerId, ServerId)> {
        let voters = members.iter().filter_map(|member| page_id(members, *member));
        let lost = voters.filter(|voter| *voter != candidate && !self.replied.contains(*voter));
        lost.map(|voter| if self.reached.contains(voter) { (voter, candidate) } else { (candidate, voter) })
            .collect()
    }
}

/// Returns the elections of a test, keyed by candidate and term.
fn elections(test: &Test, members: &[ServerId]) -> BTreeMap<(ServerId, Term), Election> {
    let replies = test.replies_heard();
    let mut elections = BTreeMap::<_, Election>::new();
    for (number, event) in test.events.iter().enumerate() {
        if let Some(call) = event.call().filter(|call| call.handled().is_some())
            && let Request::Message(Message { from, to, term, body: Body::RequestVote { .. } }) = call.request
            && let Some((candidate, voter)) = page_id(members, from).zip(page_id(members, to))
        {
            let election = elections.entry((candidate, term)).or_default();
            election.reached.insert(voter);
            if replies.contains_key(&number) {
                election.replied.insert(voter);
            }
        }
    }
    elections
}

fn to_action(kind: &NotificationKind) -> Option<Action> {
    Some(match *kind {
        NotificationKind::Decided { server, decision: Decision::Campaign { .. } } => {
            Action::Timeout { server }
        }
        NotificationKind::Crashed { server } => Action::Crash { server },
        NotificationKind::Started { server, incarnation: 2.., .. } => Action::Restart { server },
        NotificationKind::Disconnected { server } => Action::Disconnect { server },
        NotificationKind::Connected { server } => Action::Connect { server },
        _ => return None,
    })
}

/// Returns the commands of the leader's own term that `message` carries beyond the index `last`, and advances
/// `last`. These are the newly proposed commands.
fn new_commands(message: &Message, last: &mut Index) -> Vec<String> {
    let Body::AppendEntries { prev_log, entries, .. } = &message.body else { return Vec::new() };
    let mut commands = Vec::new();
    for (entry, offset) in entries.iter().zip(1..) {
        let index = prev_log.index.plus(offset);
        if entry.term == message.term && index > *last {
            *last = index;
            if let Payload::Command(command) = &entry.payload {
                commands.push(String::from_utf8_lossy(command).chars().take(MAX_COMMAND_CHARS).collect());
            }
        }
    }
    commands
}
