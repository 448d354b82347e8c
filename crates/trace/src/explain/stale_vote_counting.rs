//! Finds the stale vote that probably made a candidate act as leader without a majority.

use crate::model::{Call, EventKind, Fault, Judgement, Request, Test};
use raftglass_raft::{Body, Message, ServerId, Term};

/// A granted vote that reached its candidate after the candidate had started an election in a later term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OldVote {
    /// Index of the event in which the vote was granted.
    pub event: usize,
    /// The server that granted the vote.
    pub voter: ServerId,
    /// The candidate that received the vote.
    pub candidate: ServerId,
    /// The term for which the vote was granted.
    pub term: Term,
    /// The candidate's term when the vote arrived.
    pub current: Term,
    /// Delay between the end of the handler and the arrival, in microseconds.
    pub late: u64,
}

/// Returns the last vote of an earlier term that arrived between the start of a server's election and its
/// acting as leader. Returns `None` if there is none, or if the first fault is not [`Fault::NotElected`].
#[must_use]
pub fn old_vote(test: &Test, judgement: &Judgement) -> Option<OldVote> {
    let (fault_event, Fault::NotElected { server: candidate, term: current, .. }) = judgement.fault()? else {
        return None;
    };
    let (candidate, current, fault_time) = (*candidate, *current, test.events.get(fault_event)?.time);
    let is_vote_request = |call: &Call, election_term: Term| match &call.request {
        Request::Message(Message { from, term, body: Body::RequestVote { .. }, .. }) => {
            *from == candidate && *term == election_term
        }
        _ => false,
    };
    let election_start =
        test.calls().filter(|(_, call)| is_vote_request(call, current)).map(|(_, call)| call.sent).min()?;
    let old = |(event, arrival): (usize, u64)| {
        let EventKind::Call(call) = &test.events.get(event)?.what else { return None };
        let ((_, voter, term), (end, reply)) = (call.parties()?, call.handled()?);
        let counted = term < current
            && is_vote_request(call, term)
            && reply.agreed
            && (election_start..=fault_time).contains(&arrival);
        let late = arrival.saturating_sub(end);
        counted.then_some((arrival, OldVote { event, voter, candidate, term, current, late }))
    };
    let votes = test.replies_heard().into_iter().filter_map(old);
    votes.max_by_key(|(arrival, _)| *arrival).map(|(_, vote)| vote)
}
