//! Leader election (§5.2, §5.4.1).

use super::decision::{Decision, Ignored, VoteRefusal};
use super::entry::Payload;
use super::ids::{EntryId, ServerId, Term};
use super::message::Body;
use super::output::{Output, Timer, TimerReason};
use super::role::{Candidate, Leader, Role};
use super::rules::UpToDate;
use super::server::Raft;
use std::iter;

impl Raft {
    /// "On conversion to candidate, start election: increment currentTerm, vote for self, reset election timer, send
    /// RequestVote RPCs to all other servers" (Figure 2, Candidates). A candidate whose timer fires does the same, and
    /// so does the server to which a leader transfers its leadership. `requested_by` is that leader, or
    /// `None` after a timeout.
    pub(super) fn start_election(&mut self, requested_by: Option<ServerId>, output: &mut Output) {
        let term = self.term().next();
        if term == self.term() {
            // Only an invalid message can lead to the maximum term. Stop here rather than vote twice in it.
            return self.ignore(self.id, Ignored::Impossible, output);
        }
        output.explain(|| Decision::Campaign {
            term,
            majority: self.members.majority(),
            told_by: requested_by,
        });
        self.enter_term(term);
        self.vote(self.id);
        self.role = Role::Candidate(Candidate::new(self.members));
        output.arm(Timer::Election, TimerReason::StartedElection);
        let body = Body::RequestVote { last_log: self.log().last() };
        for peer in self.peers() {
            self.send_gated(peer, self.rules.vote_gate(term, self.id), body.clone(), output);
        }
    }

    /// Handles a RequestVote RPC, following the steps of its "Receiver implementation" (Figure 2). `theirs`
    /// is the candidate's last log entry.
    pub(super) fn handle_request_vote(
        &mut self,
        candidate: ServerId,
        term: Term,
        theirs: EntryId,
        output: &mut Output,
    ) {
        // Step 1: "Reply false if term < currentTerm" (§5.1).
        if term < self.term() {
            let reply = Body::RequestVoteReply { vote_granted: false };
            return self.refuse_stale_term(candidate, term, Some(reply), output);
        }

        // Step 2: "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log,
        // grant vote" (§5.2, §5.4).
        let term = self.term();
        let voted_for = self.voted_for();
        let mine = self.log().last();
        let because = match voted_for {
            Some(voted_for) if voted_for != candidate => VoteRefusal::AlreadyVoted { voted_for, term },
            _ if !self.is_up_to_date(theirs) => VoteRefusal::NewerLog { mine, theirs },
            _ => {
                output.explain(|| Decision::GrantVote { candidate, term, mine, theirs, voted_for });
                self.vote(candidate);
                self.cancel_pre_vote();
                output.arm(Timer::Election, TimerReason::GrantedVote);
                let gate = self.rules.vote_gate(term, candidate);
                return self.send_gated(
                    candidate,
                    gate,
                    Body::RequestVoteReply { vote_granted: true },
                    output,
                );
            }
        };
        output.explain(|| Decision::RefuseVote { candidate, because });
        self.send(candidate, Body::RequestVoteReply { vote_granted: false }, output);
    }

    /// Returns whether a candidate's log, which ends with the given entry, "is at least as up-to-date as
    /// receiver's log" (Figure 2, RequestVote RPC, step 2).
    #[doc(hidden)]
    #[must_use]
    pub fn is_up_to_date(&self, candidate: EntryId) -> bool {
        let mine = self.log().last();
        match self.rules.up_to_date {
            // "If the logs have last entries with different terms, then the log with the later term is more up-to-date.
            // If the logs end with the same term, then whichever log is longer is more up-to-date" (§5.4.1).
            UpToDate::LastTermThenLength => {
                candidate.term > mine.term || candidate.term == mine.term && candidate.index >= mine.index
            }
            UpToDate::LengthOnly => candidate.index >= mine.index,
            UpToDate::Unchecked => true,
        }
    }

    /// Handles a reply to RequestVote (§5.2). Only a candidate counts votes, and it counts each voter once.
    pub(super) fn handle_vote_reply(&mut self, voter: ServerId, vote_granted: bool, output: &mut Output) {
        match &mut self.role {
            Role::Candidate(candidate) if vote_granted => {
                if candidate.count(voter) {
                    self.vote_counted(voter, output);
                } else {
                    self.ignore(voter, Ignored::NothingNew, output);
                }
            }
            Role::Candidate(_) => self.ignore(voter, Ignored::NothingNew, output),
            Role::Follower(_) | Role::Leader(_) => self.ignore(voter, Ignored::NotMyRole, output),
        }
    }

    /// Counts the candidate's vote for itself once that vote is durable.
    pub(super) fn count_own_vote(&mut self, output: &mut Output) {
        let me = self.id;
        let term = self.term();
        let durable = self.durable.term == term && self.durable.vote == Some(me);
        if let Role::Candidate(candidate) = &mut self.role
            && durable
            && candidate.count(me)
        {
            self.vote_counted(me, output);
        }
    }

    /// "If votes received from majority of servers: become leader" (Figure 2, Candidates).
    fn vote_counted(&mut self, voter: ServerId, output: &mut Output) {
        let Role::Candidate(candidate) = &self.role else { return };
        let votes = candidate.votes();
        let majority = self.members.majority();
        output.explain(|| Decision::CountVote { voter, votes, majority });
        if let Some(leader) = candidate.win(self.log().last_index(), self.durable_entry()) {
            let term = self.term();
            output.explain(|| Decision::BecomeLeader { term, votes });
            self.become_leader(leader, output);
        }
    }

    /// "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server" (Figure 2, Leaders).
    /// If a no-op is configured, these RPCs carry it (§8).
    fn become_leader(&mut self, leader: Leader, output: &mut Output) {
        self.role = Role::Leader(leader);
        if self.options.check_quorum {
            output.arm(Timer::Election, TimerReason::BecameLeader);
        } else {
            output.stop(Timer::Election);
        }
        output.arm(Timer::Heartbeat, TimerReason::BecameLeader);
        if self.options.noop_on_election {
            self.append_own(iter::once(Payload::Noop), output);
        } else {
            self.send_heartbeats(output);
        }
    }
}
