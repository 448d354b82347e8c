//! Detection of denied votes, which the Raft core ignores but observers show.

use super::notification::NotificationKind;
use raftglass_raft::{Body, Decision, Follower, Ignored, Raft, Role};

/// Returns whether a message denies a vote or a pre-vote.
#[must_use]
pub fn refuses_vote(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVoteReply { vote_granted: false } | Body::PreVoteReply { vote_granted: false }
    )
}

/// Converts a server's decision to ignore a denied vote or pre-vote into [`NotificationKind::VoteRefused`].
/// Call it only for a message that [`refuses_vote`] accepts. Returns `None` for any other decision, or if the
/// server is not collecting votes.
#[must_use]
pub fn vote_refused(candidate: &Raft, decision: &Decision) -> Option<NotificationKind> {
    let Decision::Ignore { from: voter, because: Ignored::NothingNew } = *decision else { return None };
    let (votes, pre_vote) = match candidate.role() {
        Role::Candidate(candidate) => (candidate.votes(), false),
        Role::Follower(Follower { pre_votes: Some(votes), .. }) => (*votes, true),
        _ => return None,
    };
    let (candidate, majority) = (candidate.id(), candidate.members().majority());
    Some(NotificationKind::VoteRefused { candidate, voter, votes, majority, pre_vote })
}
