//! Detects double votes. This is the fallback for tests in which some RPC cannot be parsed.

use super::event::{EventKind, Reply, Request, Test};
use super::verdict::Fault;
use raftglass_raft::{Body, Decision, Message, ServerId, ServerSet, Term, VoteRefusal};
use std::collections::BTreeMap;

/// Finds votes granted to a second candidate in one term. Returns each fault with its index in `test.events`.
///
/// Reports nothing if the test has no start events, because the votes may then come from different clusters.
pub(super) fn check(test: &Test) -> Vec<(usize, Fault)> {
    let mut votes: BTreeMap<(ServerId, Term), ServerId> = BTreeMap::new();
    let mut faults = Vec::new();
    if !test.events.iter().any(|event| matches!(event.what, EventKind::Start(_))) {
        return faults;
    }
    let mut stopped = ServerSet::EMPTY;
    for (event_index, event) in test.events.iter().enumerate() {
        let call = match &event.what {
            EventKind::Start(server) => {
                stopped.remove(*server);
                continue;
            }
            EventKind::Crash(server) => {
                stopped.insert(*server);
                continue;
            }
            EventKind::Call(call) if test.end.is_none_or(|end| event.time < end) => call,
            _ => continue,
        };
        let Request::Message(Message { from, to, term, body: Body::RequestVote { .. } }) = &call.request
        else {
            continue;
        };
        // A stopped server's reply is not delivered, and its vote may not be durable.
        if stopped.contains(*to) || call.handled().is_none_or(|(_, reply)| !reply.agreed) {
            continue;
        }
        let voted_for = *votes.entry((*to, *term)).or_insert(*from);
        if voted_for != *from {
            let because = VoteRefusal::AlreadyVoted { voted_for, term: *term };
            faults.push((
                event_index,
                Fault::Answer {
                    server: *to,
                    asked_by: *from,
                    vote: true,
                    term: *term,
                    said: Reply { term: *term, agreed: true },
                    right: Reply { term: *term, agreed: false },
                    why: Some(Decision::RefuseVote { candidate: *from, because }),
                },
            ));
        }
    }
    faults
}
