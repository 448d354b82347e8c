//! Infers the meaning of refusals whose term is below the request's.
//!
//! Either the server kept its old term, or it filled in the reply before adopting the new one. Its later
//! messages show which.

use super::Facts;
use crate::model::{EventKind, Reply, Request, Test};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::BTreeMap;

impl Facts<'_> {
    /// Returns whether the reply's term is below the request's although the server has adopted the request's
    /// term; `None` if the test does not show that.
    ///
    /// This always holds for a positive reply with a lower term. For a refusal it holds if the implementation
    /// sets a refusal's term before it adopts the request's.
    pub(crate) fn is_term_filled_in_early(&self, message: &Message, observed: Reply) -> Option<bool> {
        match message.body {
            _ if observed.term >= message.term => Some(false),
            _ if observed.agreed => Some(true),
            Body::RequestVote { .. } => self.stale_term_in_vote_refusals,
            _ => self.stale_term_in_append_refusals,
        }
    }

    /// Returns whether the reply's term counts as filled in early. Without evidence, the mildest explanation is
    /// assumed: leader stickiness if it fits, and otherwise this one.
    pub(crate) fn term_filled_in_early(&self, message: &Message, observed: Reply) -> bool {
        let is_sticky = matches!(message.body, Body::RequestVote { .. })
            && self.may_ignore_candidate(message.to, observed.term);
        self.is_term_filled_in_early(message, observed).unwrap_or(!is_sticky && observed.term > Term::ZERO)
    }
}

/// An observation that may reveal whether a server adopted a request's term after refusing the request with
/// an older term.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum TermEvidence {
    /// The server crashed or started.
    Reset,
    /// The server sent a RequestVote in this term.
    RequestsVotes(Term),
    /// The server replied to a request: the request's term, then the reply's.
    Replies(Term, Term),
}

/// Returns whether the implementation adopts a request's term even though its refusal carries an older,
/// non-zero term. Considers RequestVote if `votes` is set, and AppendEntries if not.
///
/// All servers run the same code, so one confirmed case suffices, provided that no case contradicts it. A
/// positive reply with an older, non-zero term is such a case. Returns `None` if there is no evidence either way.
pub(crate) fn adopts_term_after_reply(test: &Test, votes: bool) -> Option<bool> {
    let mut refusals: Vec<(ServerId, u64, Term, Term)> = Vec::new();
    let mut observations: BTreeMap<ServerId, Vec<(u64, TermEvidence)>> = BTreeMap::new();
    let mut agrees_in_old_term = false;
    for event in &test.events {
        let (server, time, evidence) = match &event.what {
            EventKind::Start(server) | EventKind::Crash(server) => (*server, event.time, TermEvidence::Reset),
            EventKind::Call(call) => {
                let Request::Message(Message { from, to, term, body }) = &call.request else { continue };
                let is_vote = matches!(body, Body::RequestVote { .. });
                if let Some((end, Reply { term: reply_term, agreed })) = call.handled() {
                    // Term 0 means that the field was not filled in.
                    if reply_term > Term::ZERO {
                        observations
                            .entry(*to)
                            .or_default()
                            .push((event.time, TermEvidence::Replies(*term, reply_term)));
                    }
                    let is_old = (Term(1)..*term).contains(&reply_term);
                    agrees_in_old_term |= agreed && is_old;
                    if is_vote == votes && !agreed && is_old {
                        refusals.push((*to, end, *term, reply_term));
                    }
                }
                if !is_vote {
                    continue;
                }
                (*from, call.sent, TermEvidence::RequestsVotes(*term))
            }
            _ => continue,
        };
        observations.entry(server).or_default().push((time, evidence));
    }
    observations.values_mut().for_each(|observations| observations.sort_unstable());
    let adopted = refusals.into_iter().filter_map(|(server, end, term, reply_term)| {
        let observations = observations.get(&server)?;
        let after = observations.get(observations.partition_point(|(time, _)| *time < end)..)?;
        after.iter().find_map(|(_, evidence)| adopted_term(*evidence, term, reply_term))?
    });
    let adopted: Vec<bool> = adopted.collect();
    (agrees_in_old_term || !adopted.is_empty()).then(|| adopted.iter().all(|adopted| *adopted))
}

/// Interprets evidence that follows a refusal, with `reply_term`, of a request of `term`.
///
/// Returns `Some(Some(adopted))` if it shows whether the server adopted `term`, `Some(None)` if that can no
/// longer be determined, and `None` if later evidence may decide.
fn adopted_term(evidence: TermEvidence, term: Term, reply_term: Term) -> Option<Option<bool>> {
    match evidence {
        TermEvidence::Reset => Some(None),
        // The request may have been sent before the refusal.
        TermEvidence::RequestsVotes(election_term) if election_term <= reply_term => None,
        TermEvidence::RequestsVotes(election_term) if election_term <= term => Some(Some(false)),
        TermEvidence::RequestsVotes(election_term) => Some((election_term == term.next()).then_some(true)),
        TermEvidence::Replies(_, later_reply_term) if later_reply_term < term => Some(Some(false)),
        // If this request has the same term, the server may have adopted it only now.
        TermEvidence::Replies(request_term, later_reply_term) => {
            Some((later_reply_term == term && request_term != later_reply_term).then_some(true))
        }
    }
}
