//! Judges votes by themselves, where it is not clear what the other RPCs of a program say.

use super::event::{EventKind, Reply, Request, Test};
use super::verdict::Fault;
use raftglass_raft::{Body, Decision, Message, ServerId, ServerSet, Term, VoteRefusal};
use std::collections::BTreeMap;

/// Second votes of a server in a term: nothing that comes between them makes one right. Where nobody tells when servers start, they
/// may be new ones.
pub(super) fn second(test: &Test) -> Vec<(usize, Fault)> {
    let mut votes: BTreeMap<(ServerId, Term), ServerId> = BTreeMap::new();
    let mut faults = Vec::new();
    if !test.events.iter().any(|event| matches!(event.what, EventKind::Start(_))) {
        return faults;
    }
    let mut stopped = ServerSet::EMPTY;
    for (number, event) in test.events.iter().enumerate() {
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
        // Nobody hears a server that is stopped, and its disk may not have the vote.
        if stopped.contains(*to) || call.handled().is_none_or(|(_, reply)| !reply.agreed) {
            continue;
        }
        let voted_for = *votes.entry((*to, *term)).or_insert(*from);
        if voted_for != *from {
            let because = VoteRefusal::AlreadyVoted { voted_for, term: *term };
            faults.push((
                number,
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
