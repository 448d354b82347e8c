//! Leadership transfer (Ongaro's thesis, §3.10): the leader takes no more commands, brings the transferee's log up to
//! date, and tells it to start an election at once. If that takes longer than an election timeout, the transfer ends and
//! the leader takes commands again.

use super::decision::{Decision, Ignored};
use super::ids::{ServerId, Term};
use super::message::Body;
use super::output::{Output, Timer, TimerReason};
use super::refusal::Refusal;
use super::role::{Progress, Role};
use super::server::Raft;

impl Raft {
    /// Hands leadership over to another server, as soon as its log is complete. Until then, at most for an election
    /// timeout, this server takes no commands; asking for the same server again does not begin that time anew.
    ///
    /// ```
    /// # mod raftglass { pub use raftglass_raft as raft; }
    /// use raftglass::raft::*;
    ///
    /// let [s1, s2] = [1, 2].map(|number| ServerId::new(number).unwrap());
    /// let (mut disk, mut output) = (Durable::default(), Output::default());
    /// let mut raft = Raft::start(s1, ServerSet::up_to(3), Options::default(), Rules::default(), &disk, &mut output);
    /// # raft.timeout(Timer::Election, &mut output);
    /// # disk.complete(&output.writes.remove(0));
    /// # raft.written(&disk, &mut output);
    /// let granted = Body::RequestVoteReply { vote_granted: true };
    /// raft.receive(Message { from: s2, to: s1, term: Term(1), body: granted }, &mut output);
    ///
    /// // The leader takes no more commands, and S2, whose log is complete, is told to start an election.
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
    /// [`Refusal`] when this server is not the leader, or `to` is not another member; nothing has changed then.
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
        self.tell_transferee(to, output);
        Ok(())
    }

    /// Takes a transfer back: this server takes commands again. `false` if there is none. A transferee that was told to
    /// start an election by then does so.
    pub fn cancel_transfer(&mut self, output: &mut Output) -> bool {
        let cancelled = self.give_up_transfer(output);
        if cancelled && !self.options.check_quorum {
            output.stop(Timer::Election);
        }
        cancelled
    }

    /// Tells the transferee to start an election if this is it and its log is complete; again with each of its replies,
    /// since a message may be lost. One that comes late is of an older term.
    pub(super) fn tell_transferee(&mut self, follower: ServerId, output: &mut Output) {
        let Role::Leader(leader) = &self.role else { return };
        if leader.transferee() != Some(follower) {
            return;
        }
        let matched = leader.progress(follower).map(Progress::match_index);
        if matched == Some(self.log().last_index()) {
            self.send(follower, Body::TimeoutNow, output);
        }
    }

    /// As if its election timer had fired (thesis §3.10), and without asking before: the others hear from the leader
    /// until now, and would say no.
    pub(super) fn handle_timeout_now(&mut self, leader: ServerId, term: Term, output: &mut Output) {
        match self.role {
            _ if term < self.term() => self.refuse_stale_term(leader, term, None, output),
            Role::Follower(_) if self.members.contains(self.id) => self.start_election(Some(leader), output),
            _ => self.ignore(leader, Ignored::NotMyRole, output),
        }
    }

    /// The transferee has not taken over in time: this server goes on. `false` if there is none.
    pub(super) fn give_up_transfer(&mut self, output: &mut Output) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(to) = leader.set_transferee(None) else { return false };
        output.explain(|| Decision::KeepLeadership { to });
        true
    }
}
