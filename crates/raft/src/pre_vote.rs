//! The pre-vote extension ([`Options::pre_vote`](super::Options::pre_vote); Ongaro's thesis, §9.6).
//!
//! A server whose election timer fires remains a follower in its term, and asks its peers whether they would
//! vote for it. It starts an election only if a majority would. A server that cannot win, because it is
//! partitioned or its log is outdated, therefore never increases its term and never disrupts a working
//! leader.

use super::decision::{Decision, Ignored, VoteRefusal};
use super::ids::{EntryId, ServerId, ServerSet, Term};
use super::message::Body;
use super::output::{Output, Timer, TimerReason};
use super::role::Role;
use super::server::Raft;

impl Raft {
    /// Starts a pre-vote round after an election timeout, and counts the server's own pre-vote (thesis §9.6).
    pub(super) fn start_pre_vote(&mut self, output: &mut Output) {
        let term = self.term();
        output.explain(|| Decision::AskBeforeCampaign { term, majority: self.members.majority() });
        self.become_follower(None, output);
        if let Role::Follower(follower) = &mut self.role {
            follower.pre_votes = Some(ServerSet::EMPTY);
        }
        output.arm(Timer::Election, TimerReason::AskedForPreVotes);
        let body = Body::PreVote { last_log: self.log().last() };
        for peer in self.peers() {
            self.send(peer, body.clone(), output);
        }
        self.count_pre_vote(self.id, output);
    }

    /// Replies whether this server would vote in the next term for `candidate`, whose log ends with `theirs`.
    /// `Raft::receive` has already dropped the request if there is a current leader. Neither the vote nor the
    /// election timer changes.
    pub(super) fn handle_pre_vote(
        &mut self,
        candidate: ServerId,
        term: Term,
        theirs: EntryId,
        output: &mut Output,
    ) {
        if term < self.term() {
            let reply = Body::PreVoteReply { vote_granted: false };
            return self.refuse_stale_term(candidate, term, Some(reply), output);
        }
        let mine = self.log().last();
        let vote_granted = self.is_up_to_date(theirs);
        output.explain(|| {
            let because = VoteRefusal::NewerLog { mine, theirs };
            if vote_granted {
                Decision::GrantPreVote { candidate, mine, theirs }
            } else {
                Decision::RefuseVote { candidate, because }
            }
        });
        self.send(candidate, Body::PreVoteReply { vote_granted }, output);
    }

    /// Makes a follower forget its leader, so that it answers pre-vote requests before its own election timer
    /// fires. The host calls this when the leader has sent nothing for the minimum election timeout (thesis
    /// §9.6).
    pub fn forget_leader(&mut self) {
        if let Role::Follower(follower) = &mut self.role {
            follower.leader = None;
        }
    }

    /// Handles a reply to a pre-vote request.
    pub(super) fn handle_pre_vote_reply(&mut self, voter: ServerId, vote_granted: bool, output: &mut Output) {
        if vote_granted {
            self.count_pre_vote(voter, output);
        } else {
            self.ignore(voter, Ignored::NothingNew, output);
        }
    }

    /// Counts a pre-vote, and starts an election (§5.2) on reaching a majority. Pre-votes do not bind the
    /// voters.
    fn count_pre_vote(&mut self, voter: ServerId, output: &mut Output) {
        let majority = self.members.majority();
        let Role::Follower(follower) = &mut self.role else {
            return self.ignore(voter, Ignored::NotMyRole, output);
        };
        let Some(votes) = &mut follower.pre_votes else {
            return self.ignore(voter, Ignored::NothingNew, output);
        };
        votes.insert(voter);
        if votes.len() >= majority {
            self.start_election(None, output);
        }
    }

    /// Ends the follower's pre-vote round, if any. Called after it has voted for another candidate.
    pub(super) fn cancel_pre_vote(&mut self) {
        if let Role::Follower(follower) = &mut self.role {
            follower.pre_votes = None;
        }
    }
}
