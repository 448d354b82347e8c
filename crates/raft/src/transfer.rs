//! Leadership transfer (Ongaro's thesis, §3.10): the leader stops accepting commands, brings the transferee's
//! log up to date, and asks it to start an election immediately. If this takes longer than an election
//! timeout, the leader aborts the transfer and accepts commands again.

use super::client_refusal::Refusal;
use super::decision::{Decision, Ignored};
use super::ids::{ServerId, Term};
use super::message::Body;
use super::output::{Output, Timer, TimerReason};
use super::role::{Progress, Role};
use super::server::Raft;

impl Raft {
    /// Transfers leadership to `to` as soon as that server's log is up to date. Until then, and for at most
    /// one election timeout, this server refuses commands. Repeating the call for the same server does not
    /// extend that time.
    ///
    /// ```
    /// # mod raftglass { pub use raftglass_raft as raft; }
    /// use raftglass::raft::*;
    ///
    /// let [s1, s2] = [1, 2].map(|number| ServerId::new(number).unwrap());
    /// let mut disk = Durable::default();
    /// let mut output = Output::default();
    /// let mut raft = Raft::start(s1, ServerSet::up_to(3), Options::default(), Rules::default(), &disk, &mut output);
    /// # raft.timeout(Timer::Election, &mut output);
    /// # disk.complete(&output.writes.remove(0));
    /// # raft.written(&disk, &mut output);
    /// let granted = Body::RequestVoteReply { vote_granted: true };
    /// raft.receive(Message { from: s2, to: s1, term: Term(1), body: granted }, &mut output);
    ///
    /// // The leader refuses commands, and sends TimeoutNow once S2's log is known to be up to date.
    /// raft.transfer_leadership(s2, &mut output)?;
    /// # output.messages.clear();
    /// assert_eq!(raft.propose(b"x".as_slice(), &mut output), Err(Refusal::HandingOver { to: s2 }));
    /// let matched = Body::AppendEntriesReply(AppendReply::Matched { match_index: Index(0) });
    /// raft.receive(Message { from: s2, to: s1, term: Term(1), body: matched }, &mut output);
    /// assert_eq!(output.messages.last().map(|gated| &gated.message().body), Some(&Body::TimeoutNow));
    /// # Ok::<(), Refusal>(())
    /// ```
    ///
    /// # Errors
    /// Returns a [`Refusal`] and changes nothing if this server is not the leader or `to` is not another
    /// member.
    pub fn transfer_leadership(&mut self, to: ServerId, output: &mut Output) -> Result<(), Refusal> {
        let refusal = Refusal::NotLeader { leader: self.leader() };
        let Role::Leader(leader) = &mut self.role else { return Err(refusal) };
        if to == self.id || leader.progress(to).is_none() {
            return Err(Refusal::NotAPeer { server: to });
        }
        let before = leader.set_transferee(Some(to));
        output.explain(|| Decision::HandOver { to });
        if before != Some(to) {
            output.arm(Timer::Election, TimerReason::HandsOver);
        }
        self.send_timeout_now_if_ready(to, output);
        Ok(())
    }

    /// Cancels a leadership transfer, so that this server accepts commands again. Returns whether one was in
    /// progress. A successor that has already been sent TimeoutNow still starts its election.
    pub fn cancel_transfer(&mut self, output: &mut Output) -> bool {
        let cancelled = self.abort_transfer(output);
        if cancelled && !self.options.check_quorum {
            output.stop(Timer::Election);
        }
        cancelled
    }

    /// Sends TimeoutNow if `follower` is the target of a leadership transfer and its log is up to date.
    /// Called after each of its replies, because the message may be lost. A late duplicate has an older term
    /// and is rejected.
    pub(super) fn send_timeout_now_if_ready(&mut self, follower: ServerId, output: &mut Output) {
        let Role::Leader(leader) = &self.role else { return };
        if leader.transferee() != Some(follower) {
            return;
        }
        let matched = leader.progress(follower).map(Progress::match_index);
        if matched == Some(self.log().last_index()) {
            self.send(follower, Body::TimeoutNow, output);
        }
    }

    /// Starts an election as if the election timer had fired (thesis §3.10). Skips the pre-vote, which the
    /// other servers would not grant because they have a current leader.
    pub(super) fn handle_timeout_now(&mut self, leader: ServerId, term: Term, output: &mut Output) {
        match self.role {
            _ if term < self.term() => self.refuse_stale_term(leader, term, None, output),
            Role::Follower(_) if self.members.contains(self.id) => self.start_election(Some(leader), output),
            _ => self.ignore(leader, Ignored::NotMyRole, output),
        }
    }

    /// Aborts the leadership transfer in progress, if any. Returns whether there was one.
    pub(super) fn abort_transfer(&mut self, output: &mut Output) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(to) = leader.set_transferee(None) else { return false };
        output.explain(|| Decision::KeepLeadership { to });
        true
    }
}
