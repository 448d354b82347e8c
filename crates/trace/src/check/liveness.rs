//! Detects a livelock in which a candidate keeps losing while the server that refuses it never starts an
//! election.

use crate::infer_rpcs::rpc_kinds::is_unparsed_call;
use crate::model::{Call, Check, Coverage, Event, EventKind, Fault, Reply, Request, SkipReason, Test};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};

/// Number of refused elections that counts as a fault. A server with a working election timer is assumed to
/// time out before another server has timed out this often.
const MAX_REFUSED_ELECTIONS: usize = 6;

/// Vote refusals since the last sign of a leader.
#[derive(Default)]
struct LeaderlessPeriod {
    /// Event index of the last AppendEntries that was accepted or answered in its own term; 0 if there was
    /// none.
    since: usize,
    /// Refusals by (voter, candidate). A voter's records are dropped when it requests or grants a vote,
    /// starts or crashes.
    refused: BTreeMap<(ServerId, ServerId), Refusals>,
}

/// Consecutive refusals by one voter of one candidate. Overlapping handlers count once, since the requests
/// queued at a busy server.
#[derive(Default)]
struct Refusals {
    /// Terms of the counted refusals.
    terms: BTreeSet<Term>,
    /// End of the handler of the last counted refusal, in microseconds.
    until: u64,
}

/// Returns the first `Fault::NobodyLeads` before the end of the test, with the index of the last event that
/// shows a leader.
///
/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to
/// candidate: convert to candidate" (Figure 2, Followers), so a refused vote must not reset the election
/// timer.
pub(crate) fn check(test: &Test, coverage: &mut Coverage) -> Option<(usize, Fault)> {
    let mut period = LeaderlessPeriod::default();
    let after_test_end = |event: &Event| test.end.is_some_and(|end| event.time >= end);
    for (event_index, event) in test.events.iter().enumerate().filter(|(_, event)| !after_test_end(event)) {
        match &event.what {
            EventKind::Call(call) => {
                if let Some(fault) = period.observe(event_index, event.time, call) {
                    let times = test.events[period.since].time..=event.time;
                    // A request that has no reply or is not understood may have reset the timer, or be
                    // the server's own election.
                    let is_open = test
                        .calls()
                        .any(|(_, call)| call.unanswered_at().is_some_and(|time| times.contains(&time)));
                    let is_open =
                        is_open || test.events[period.since..event_index].iter().any(is_unparsed_call);
                    if is_open {
                        coverage.limit(Check::Liveness, SkipReason::UncertainState, Some(event.line));
                    }
                    return (!is_open).then_some((period.since, fault));
                }
            }
            EventKind::Start(server) | EventKind::Crash(server) => {
                period.refused.retain(|(voter, _), _| voter != server)
            }
            _ => {}
        }
    }
    None
}

impl LeaderlessPeriod {
    /// Records a call whose handler starts at `start`, in microseconds. Returns a fault once a voter has
    /// refused one candidate in `MAX_REFUSED_ELECTIONS` terms. Only refusals in the request's own term count.
    fn observe(&mut self, event_index: usize, start: u64, call: &Call) -> Option<Fault> {
        if let Request::Other { from, .. } = &call.request {
            // This may be a pre-vote, which shows that the sender's election timer works.
            self.refused.retain(|(voter, _), _| from.is_some_and(|from| from != *voter));
        }
        let Request::Message(Message { from, to, term, body }) = &call.request else { return None };
        let (end, reply) = call.handled().unzip();
        match (body, reply) {
            (Body::AppendEntries { .. }, Some(reply)) if reply.agreed || reply.term == *term => {
                *self = LeaderlessPeriod { since: event_index, ..LeaderlessPeriod::default() };
            }
            (Body::RequestVote { .. }, reply) => {
                // The sender's election timer evidently works.
                self.refused.retain(|(voter, _), _| voter != from);
                match reply {
                    Some(Reply { agreed: true, .. }) => self.refused.retain(|(voter, _), _| voter != to),
                    Some(Reply { term: reply_term, .. }) if reply_term == *term => {
                        let refusals = self.refused.entry((*to, *from)).or_default();
                        if start >= refusals.until {
                            refusals.terms.insert(*term);
                            refusals.until = end.unwrap_or(start);
                        }
                        let elections = refusals.terms.len();
                        return (elections >= MAX_REFUSED_ELECTIONS).then_some(Fault::NobodyLeads {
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
