//! Finds elections that nobody can win, because the server that could is kept quiet.

use super::event::{Call, Event, EventKind, Reply, Request, Test};
use super::verdict::Fault;
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};

/// A server whose election timer runs stands itself before another has stood so many times.
const MOST_ELECTIONS: usize = 6;

/// Since a leader was last heard: who has refused whom with a better log.
#[derive(Default)]
struct Vacancy {
    /// The last event that shows a leader.
    since: usize,
    refused: BTreeMap<(ServerId, ServerId), Refusals>,
}

/// The refusals of one server to another, one after the other: requests that wait together for a busy server are one.
#[derive(Default)]
struct Refusals {
    terms: BTreeSet<Term>,
    /// When the last one was given.
    until: u64,
}

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to candidate: convert
/// to candidate" (Figure 2, Followers): a vote that is refused keeps nobody quiet. The event is the last one that shows a leader.
pub(super) fn judge(test: &Test) -> Option<(usize, Fault)> {
    let mut vacancy = Vacancy::default();
    let is_over = |event: &Event| test.end.is_some_and(|end| event.time >= end);
    for (number, event) in test.events.iter().enumerate().filter(|(_, event)| !is_over(event)) {
        match &event.what {
            EventKind::Call(call) => {
                if let Some(fault) = vacancy.follow(number, event.time, call) {
                    return Some((vacancy.since, fault));
                }
            }
            EventKind::Start(server) | EventKind::Crash(server) => {
                vacancy.refused.retain(|(quiet, _), _| quiet != server)
            }
            _ => {}
        }
    }
    None
}

impl Vacancy {
    fn follow(&mut self, number: usize, begins: u64, call: &Call) -> Option<Fault> {
        let Request::Message(Message { from, to, term, body }) = &call.request else { return None };
        let (end, reply) = call.handled().unzip();
        match (body, reply) {
            (Body::AppendEntries { .. }, Some(reply)) if reply.agreed || reply.term == *term => {
                *self = Vacancy { since: number, ..Vacancy::default() };
            }
            (Body::RequestVote { .. }, reply) => {
                // Who stands is not quiet.
                self.refused.retain(|(quiet, _), _| quiet != from);
                match reply {
                    Some(Reply { agreed: true, .. }) => self.refused.retain(|(quiet, _), _| quiet != to),
                    Some(Reply { term: said, .. }) if said == *term => {
                        let refusals = self.refused.entry((*to, *from)).or_default();
                        if begins >= refusals.until {
                            refusals.terms.insert(*term);
                            refusals.until = end.unwrap_or(begins);
                        }
                        let elections = refusals.terms.len();
                        return (elections >= MOST_ELECTIONS).then_some(Fault::NobodyLeads {
                            candidate: *from,
                            quiet: *to,
                            elections,
                        });
                    }
                    _ => {}
                }
            }
            _ => {}
        }
        None
    }
}
