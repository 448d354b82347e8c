//! The vote of an earlier term that a candidate has counted.

use super::{Call, EventKind, Fault, Judgement, Request, Test};
use raftglass_raft::{Body, Message, ServerId, Term};

/// A vote that came when its candidate had moved on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OldVote {
    /// The event in which it was given.
    pub event: usize,
    /// Who gave it.
    pub voter: ServerId,
    /// Who counted it.
    pub candidate: ServerId,
    /// The term in which it counts.
    pub term: Term,
    /// The one in which its candidate was when it came.
    pub current: Term,
    /// How long it took, in microseconds.
    pub late: u64,
}

/// The last such vote before a server acts as the leader without a majority.
#[must_use]
pub fn old_vote(test: &Test, judgement: &Judgement) -> Option<OldVote> {
    let (wrong, Fault::NotElected { server: candidate, term: current, .. }) = judgement.fault()? else {
        return None;
    };
    let (candidate, current, acts) = (*candidate, *current, test.events.get(wrong)?.time);
    let asks = |call: &Call, of: Term| match &call.request {
        Request::Message(Message { from, term, body: Body::RequestVote { .. }, .. }) => {
            *from == candidate && *term == of
        }
        _ => false,
    };
    let stands = test.calls().filter(|(_, call)| asks(call, current)).map(|(_, call)| call.sent).min()?;
    let old = |(event, comes): (usize, u64)| {
        let EventKind::Call(call) = &test.events.get(event)?.what else { return None };
        let ((_, voter, term), (end, reply)) = (call.parties()?, call.handled()?);
        let counted = term < current && asks(call, term) && reply.agreed && (stands..=acts).contains(&comes);
        let late = comes.saturating_sub(end);
        counted.then_some((comes, OldVote { event, voter, candidate, term, current, late }))
    };
    let votes = test.replies_heard().into_iter().filter_map(old);
    votes.max_by_key(|(comes, _)| *comes).map(|(_, vote)| vote)
}
