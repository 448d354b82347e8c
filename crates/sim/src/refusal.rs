//! A vote that is refused: a candidate has nothing to decide then, but for those who watch it is news.

use super::happening::HappeningKind;
use raftglass_raft::{Body, Decision, Follower, Ignored, Raft, Role};

/// Whether a message refuses a vote, or the promise of one.
#[must_use]
pub fn refuses_vote(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVoteReply { vote_granted: false } | Body::PreVoteReply { vote_granted: false }
    )
}

/// What there is to tell of a server that has ignored the refusal of a vote; `None` if it decided something else, or wants
/// no votes.
#[must_use]
pub fn vote_refused(candidate: &Raft, decision: &Decision) -> Option<HappeningKind> {
    let Decision::Ignore { from: voter, because: Ignored::NothingNew } = *decision else { return None };
    let (votes, pre_vote) = match candidate.role() {
        Role::Candidate(candidate) => (candidate.votes(), false),
        Role::Follower(Follower { pre_votes: Some(votes), .. }) => (*votes, true),
        _ => return None,
    };
    let (candidate, majority) = (candidate.id(), candidate.members().majority());
    Some(HappeningKind::VoteRefused { candidate, voter, votes, majority, pre_vote })
}
