//! Linearizable reads without a log entry: ReadIndex (§8, "read-only operations"; Ongaro's thesis, §6.4).
//!
//! A leader may have been deposed without noticing. It therefore serves a read only after a majority has
//! confirmed its term since the read arrived. It must also have committed an entry of its own term, because
//! until then its commitIndex may be behind.

use super::client_refusal::Refusal;
use super::decision::{Decision, Ignored};
use super::entry::Payload;
use super::ids::{ServerId, Term};
use super::message::{AppendReply, Body, ReadId};
use super::output::{Output, ReadOutcome};
use super::role::Role;
use super::server::Raft;
use std::iter;

impl Raft {
    /// Starts a linearizable read. The read appears in [`Output::reads`] when the service may answer it from
    /// its state, which then includes every command acknowledged before this call. `read` must be greater
    /// than all earlier IDs.
    ///
    /// A read waits until the leader has committed an entry of its own term. With the default options, an idle
    /// leader has none, so call [`append_noop`](Raft::append_noop) too.
    ///
    /// ```
    /// # mod raftglass { pub use raftglass_raft as raft; }
    /// use raftglass::raft::*;
    ///
    /// let me = ServerId::new(1).ok_or("no such server")?;
    /// let mut disk = Durable::default();
    /// let mut output = Output::default();
    /// let options = Options { noop_on_election: true, ..Options::default() };
    /// let mut raft = Raft::start(me, ServerSet::up_to(1), options, Rules::default(), &disk, &mut output);
    /// raft.timeout(Timer::Election, &mut output);
    /// while !output.writes.is_empty() {
    ///     disk.complete(&output.writes.remove(0));
    ///     raft.written(&disk, &mut output);
    /// }
    ///
    /// // A single server needs no confirmation that it is still the leader.
    /// raft.read(ReadId(1), &mut output)?;
    /// assert_eq!(output.reads, [ReadOutcome { read: ReadId(1), index: Some(Index(1)) }]);
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Errors
    /// Returns a [`Refusal`] and changes nothing if this server is not the leader.
    pub fn read(&mut self, read: ReadId, output: &mut Output) -> Result<(), Refusal> {
        let refusal = Refusal::NotLeader { leader: self.leader() };
        let Role::Leader(leader) = &mut self.role else { return Err(refusal) };
        leader.await_read(read, self.id);
        self.request_read_confirmation(output);
        self.serve_reads(output);
        Ok(())
    }

    /// Appends a no-op if this server is the leader and has no entry of its own term yet. Reads are only
    /// served after such an entry commits, so call this before a read unless
    /// [`Options::noop_on_election`](super::Options::noop_on_election) is set.
    pub fn append_noop(&mut self, output: &mut Output) {
        if matches!(self.role, Role::Leader(_)) && self.log().last().term != self.term() {
            self.append_own(iter::once(Payload::Noop), output);
            self.persist_changes(output);
        }
    }

    /// Asks all followers to confirm the term for the newest pending read, which also covers earlier reads.
    /// Repeated with each heartbeat while a read is pending.
    pub(super) fn request_read_confirmation(&mut self, output: &mut Output) {
        let Role::Leader(leader) = &self.role else { return };
        let Some(read) = leader.newest_read() else { return };
        for peer in self.peers() {
            self.send(peer, Body::ConfirmTerm { read }, output);
        }
    }

    /// Confirms to the leader that this server is still in its term, or refuses if the term is stale.
    pub(super) fn handle_confirm_term(
        &mut self,
        leader: ServerId,
        term: Term,
        read: ReadId,
        output: &mut Output,
    ) {
        if term < self.term() {
            let reply = Body::AppendEntriesReply(AppendReply::StaleTerm);
            return self.refuse_stale_term(leader, term, Some(reply), output);
        }
        self.send(leader, Body::ConfirmTermReply { read }, output);
    }

    /// Records that a follower was still in this leader's term after `read` arrived (thesis §6.4).
    pub(super) fn handle_confirm_term_reply(&mut self, from: ServerId, read: ReadId, output: &mut Output) {
        self.record_contact(from);
        let Role::Leader(leader) = &mut self.role else {
            return self.ignore(from, Ignored::NotMyRole, output);
        };
        leader.confirm_reads(from, read);
        self.serve_reads(output);
    }

    /// Outputs the pending reads for which a majority has confirmed the leader's term. Their readIndex is
    /// commitIndex, which covers all commits of earlier leaders once it points to an entry of the current
    /// term; until then no read is served.
    pub(super) fn serve_reads(&mut self, output: &mut Output) {
        let index = self.commit_index;
        let term = self.term();
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.newest_read().is_none() || self.persistent.log.term_at(index) != Some(term) {
            return;
        }
        for (read, confirmed_by) in leader.take_confirmed() {
            output.explain(|| Decision::ServeRead { index, confirmed_by });
            output.reads.push(ReadOutcome { read, index: Some(index) });
        }
    }
}
