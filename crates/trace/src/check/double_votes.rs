//! Detects votes that are wrong whatever the logs contain. This is the fallback for tests in which some RPC cannot be parsed.

use crate::model::{Earlier, EventKind, Fault, Reply, Request, Test};
use raftglass_raft::{Body, Decision, Message, ServerId, ServerSet, Term, VoteRefusal};
use std::collections::BTreeMap;

/// Finds votes granted to a second candidate in one term, or in a term that the server has left. Returns each fault with its index in `test.events`.
///
/// Reports nothing if the test has no start events, because the votes may then come from different clusters.
pub(crate) fn check(test: &Test) -> Vec<(usize, Fault)> {
    let mut votes: BTreeMap<(ServerId, Term), (ServerId, usize)> = BTreeMap::new();
    // For each server, the highest term of a reply since its start, and the time of that reply.
    let mut reached: BTreeMap<ServerId, (Term, u64)> = BTreeMap::new();
    let mut faults = Vec::new();
    if !test.has_starts() {
        return faults;
    }
    let mut stopped = ServerSet::EMPTY;
    for (event_index, event) in test.events.iter().enumerate() {
        let call = match &event.what {
            EventKind::Start(server) => {
                stopped.remove(*server);
                reached.remove(server);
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
        let Some((end, reply)) = call.handled().filter(|_| !stopped.contains(*to)) else { continue };
        let (mine, since) = reached.get(to).copied().unwrap_or_default();
        if reply.term == *term && *term > mine {
            reached.insert(*to, (*term, end));
        }
        if !reply.agreed {
            continue;
        }
        let (voted_for, line) = *votes.entry((*to, *term)).or_insert((*from, event.line));
        let (right_term, why) = if voted_for != *from {
            let because = VoteRefusal::AlreadyVoted { voted_for, term: *term };
            (*term, Decision::RefuseVote { candidate: *from, because })
        } else if reply.term == *term && *term < mine && since.saturating_add(test.blur) < event.time {
            (mine, Decision::RefuseStaleTerm { from: *from, theirs: *term, mine })
        } else {
            continue;
        };
        faults.push((
            event_index,
            Fault::Answer {
                server: *to,
                asked_by: *from,
                vote: true,
                term: *term,
                said: Reply { term: *term, agreed: true },
                right: Reply { term: right_term, agreed: false },
                why: Some(why),
                earlier: (voted_for != *from).then_some(Earlier { line, ..Earlier::default() }),
            },
        ));
    }
    faults
}
