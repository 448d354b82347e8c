//! A Raft server: its state (Figure 2, State) and the methods that its host (the program that runs it) calls.

use super::client_refusal::Refusal;
use super::command::Command;
use super::decision::{Decision, Ignored};
use super::durable::{Durable, DurableId};
use super::entry::Payload;
use super::ids::{EntryId, Index, ServerId, ServerSet, Term};
use super::message::{Body, Message};
use super::options::Options;
use super::output::{Apply, Output, Timer, TimerReason};
use super::persistent::PersistentState;
use super::role::{Follower, Role};
use super::rules::{Gate, Gated, Rules};
use std::iter;

/// One Raft server: an object with methods, meant to be used as a module in a larger service.
///
/// A server does no I/O and has no clock: each call appends its effects to an [`Output`] for the host to
/// perform. The same state and the same calls give the same outputs. A clone is cheap and independent.
///
/// This example is a host for three servers, with an instant network and disk, and a clock that counts
/// milliseconds:
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; }
/// use raftglass::raft::*;
/// use std::collections::BTreeMap;
///
/// let members = ServerSet::up_to(3);
/// let options = Options::default();
/// let rules = Rules::default();
/// let start = |id| {
///     let disk = Durable::default();
///     let mut output = Output::default();
///     (Raft::start(id, members, options, rules, &disk, &mut output), disk, output)
/// };
/// let mut servers: Vec<_> = members.iter().map(start).collect();
/// let mut network = Vec::<Message>::new();
/// let mut deadlines = BTreeMap::new();
/// let mut applied = Vec::new();
///
/// for now in 0..1000 {
///     for (raft, disk, output) in &mut servers {
///         // Pass in the events: messages, expired timers and commands.
///         let id = raft.id();
///         for message in network.extract_if(.., |message| message.to == id) {
///             raft.receive(message, output);
///         }
///         for timer in [Timer::Election, Timer::Heartbeat] {
///             if deadlines.get(&(id, timer)) == Some(&now) {
///                 raft.timeout(timer, output);
///             }
///         }
///         if now == 500 && raft.is_leader() {
///             raft.propose("set x 5".as_bytes(), output)?;
///         }
///
///         // Perform the effects. A real host chooses each election timeout at random.
///         output.complete_writes(disk);
///         raft.written(disk, output);
///         output.release(disk, |message| network.push(message));
///         applied.extend(output.applies.drain(..).map(|apply| apply.entry));
///         let duration = |timer| if timer == Timer::Election { 150 * u32::from(id.number()) } else { 50 };
///         for change in output.timers.drain(..) {
///             match change {
///                 TimerChange::Armed { timer, .. } => deadlines.insert((id, timer), now + duration(timer)),
///                 TimerChange::Stopped { timer } => deadlines.remove(&(id, timer)),
///             };
///         }
///     }
/// }
/// assert_eq!(applied, vec![Entry::command(Term(1), *b"set x 5"); 3]);
/// # Ok::<(), Refusal>(())
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Raft {
    pub(super) id: ServerId,
    pub(super) members: ServerSet,
    pub(super) options: Options,
    pub(super) rules: Rules,
    /// See [`Raft::enable_slow_start`].
    pub(super) starts_slowly: bool,
    /// "Persistent state on all servers" (Figure 2, State), as it is in memory. May be ahead of the disk.
    pub(super) persistent: PersistentState,
    /// The first index at which the log differs from the last write; `None` if nothing has changed since.
    pub(super) changed_from: Option<Index>,
    /// The term, vote and last entry that are on disk.
    pub(super) durable: DurableId,
    /// commitIndex: "index of highest log entry known to be committed (initialized to 0, increases monotonically)"
    /// (Figure 2, State).
    pub(super) commit_index: Index,
    /// lastApplied: "index of highest log entry applied to state machine (initialized to 0, increases monotonically)"
    /// (Figure 2, State).
    pub(super) last_applied: Index,
    /// The index acknowledged in the reply to the leader's last heartbeat, to detect that this reply still
    /// waits for the disk. Only used with [`Options::check_quorum`].
    pub(super) last_heartbeat_ack: Index,
    pub(super) role: Role,
}

impl Raft {
    /// Starts a server from its durable state: an empty [`Durable`] the first time, or the recovered state
    /// after a crash. The server starts as a follower (§5.2) with a commitIndex of 0 (Figure 2, "Volatile
    /// state").
    ///
    /// `members` lists all servers of the cluster, including `id`. A server that is not a member can follow a
    /// leader, but never starts an election.
    #[must_use]
    pub fn start(
        id: ServerId,
        members: ServerSet,
        options: Options,
        rules: Rules,
        durable: &Durable,
        output: &mut Output,
    ) -> Raft {
        output.arm(Timer::Election, TimerReason::Started);
        Raft {
            id,
            members,
            options,
            rules,
            starts_slowly: false,
            persistent: durable.into(),
            changed_from: None,
            durable: durable.id(),
            commit_index: Index::ZERO,
            last_applied: Index::ZERO,
            last_heartbeat_ack: Index::ZERO,
            role: Role::follower(),
        }
    }

    /// Handles an incoming message: "Respond to RPCs from candidates and leaders" (Figure 2, Followers).
    ///
    /// A newer term is adopted first (§5.1). Each kind of message then has its own handler, with the paper's
    /// steps in the paper's order.
    ///
    /// Messages that no correct member could have sent are ignored: those from a non-member, with indexes
    /// beyond the log, with decreasing terms, or contradicting committed entries. A term that is far ahead is
    /// adopted like any other, because a server that was partitioned for a long time receives such terms. No
    /// server starts an election in the maximum term, 2⁶⁴ − 1.
    pub fn receive(&mut self, message: Message, output: &mut Output) {
        let Message { from, to, term, body } = message;
        if to != self.id || from == self.id || !self.members.contains(from) {
            return self.ignore(from, Ignored::NotForMe, output);
        }
        if matches!(body, Body::PreVote { .. }) && self.leader().is_some() {
            return self.ignore(from, Ignored::HasLeader, output);
        }
        if term > self.term() && self.rules.adopt_higher_term {
            self.adopt_term(term, from, output);
        }
        match body {
            // The reply belongs to a request of an earlier term (§5.1).
            reply if term < self.term() && !reply.kind().is_request() && self.rules.ignore_old_replies => {
                self.refuse_stale_term(from, term, None, output);
            }
            Body::RequestVote { last_log } => self.handle_request_vote(from, term, last_log, output),
            Body::RequestVoteReply { vote_granted } => self.handle_vote_reply(from, vote_granted, output),
            Body::AppendEntries { prev_log, entries, leader_commit } => {
                self.handle_append_entries(from, term, prev_log, &entries, leader_commit, output);
            }
            Body::AppendEntriesReply(reply) => self.handle_append_reply(from, reply, output),
            Body::PreVote { last_log } => self.handle_pre_vote(from, term, last_log, output),
            Body::PreVoteReply { vote_granted } => self.handle_pre_vote_reply(from, vote_granted, output),
            Body::TimeoutNow => self.handle_timeout_now(from, term, output),
            Body::ConfirmTerm { read } => self.handle_confirm_term(from, term, read, output),
            Body::ConfirmTermReply { read } => self.handle_confirm_term_reply(from, read, output),
        }
        if !self.rules.rearm_only_as_stated && !matches!(self.role, Role::Leader(_)) {
            output.arm(Timer::Election, TimerReason::AnyMessage);
        }
        self.persist_changes(output);
    }

    /// Handles a timer that has fired. This is valid at any moment, even if the timer was not running.
    ///
    /// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote
    /// to candidate: convert to candidate" (Figure 2, Followers). "If election timeout elapses: start new
    /// election" (Figure 2, Candidates). A leader sends heartbeats when its heartbeat timer fires (Figure 2,
    /// Leaders).
    pub fn timeout(&mut self, timer: Timer, output: &mut Output) {
        match (timer, &self.role) {
            (Timer::Election, _) if !self.members.contains(self.id) => {
                self.ignore(self.id, Ignored::TimerNotRunning, output);
            }
            (Timer::Election, Role::Follower(_) | Role::Candidate(_)) if self.options.pre_vote => {
                self.start_pre_vote(output);
            }
            (Timer::Election, Role::Follower(_) | Role::Candidate(_)) => self.start_election(None, output),
            (Timer::Election, Role::Leader(_)) => self.leader_election_timeout(output),
            (Timer::Heartbeat, Role::Leader(_)) => self.broadcast_heartbeat(output),
            (Timer::Heartbeat, _) => self.ignore(self.id, Ignored::TimerNotRunning, output),
        }
        self.persist_changes(output);
    }

    /// Appends a command to the leader's log: "If command received from client: append entry to local log,
    /// respond after entry applied to state machine" (Figure 2, Leaders).
    ///
    /// Returns the new entry's index and term. The command is committed when an entry with that index and
    /// term is applied, and lost when a different entry is applied at that index (§5.3).
    ///
    /// # Errors
    /// Returns a [`Refusal`] and changes nothing if this server is not the leader, is transferring its
    /// leadership, or has reached [`Options::max_uncommitted_entries`].
    pub fn propose(&mut self, command: impl Into<Command>, output: &mut Output) -> Result<EntryId, Refusal> {
        self.propose_all(iter::once(command), output)
    }

    /// Appends several commands, either all or none, with one write and as few messages as possible. Returns
    /// the index and term of the last entry; the others directly precede it.
    ///
    /// # Errors
    /// Returns a [`Refusal`] and changes nothing if this server is not the leader, is transferring its
    /// leadership, or would exceed [`Options::max_uncommitted_entries`]. Returns [`Refusal::NoCommands`] if
    /// `commands` is empty. A batch that exceeds the limit by itself is refused even by an idle leader.
    pub fn propose_all<C: Into<Command>>(
        &mut self,
        commands: impl ExactSizeIterator<Item = C>,
        output: &mut Output,
    ) -> Result<EntryId, Refusal> {
        self.check_can_propose(commands.len())?;
        if commands.len() == 0 {
            return Err(Refusal::NoCommands);
        }
        self.append_own(commands.map(|command| Payload::Command(command.into())), output);
        self.persist_changes(output);
        Ok(self.log().last())
    }

    /// Reports that a write has completed, with `durable` as the new state of the disk. Only from this call
    /// on does a leader count its own copy of the entries, or a candidate its own vote.
    pub fn written(&mut self, durable: &Durable, output: &mut Output) {
        self.durable = durable.id();
        match &mut self.role {
            Role::Follower(_) => {}
            Role::Candidate(_) => self.count_own_vote(output),
            Role::Leader(leader) => {
                // An older write may end with entries that have since been truncated; Log Matching detects
                // that.
                let last = self.durable.last;
                if self.persistent.log.contains(last) && leader.advance_durable(last.index) {
                    self.advance_commit(output);
                }
            }
        }
        self.persist_changes(output);
    }

    /// "If commitIndex > lastApplied: increment lastApplied, apply log\[lastApplied\] to state machine" (Figure 2,
    /// All Servers).
    pub(super) fn commit_to(&mut self, index: Index, output: &mut Output) {
        self.commit_index = index;
        while self.last_applied < index && output.has_apply_capacity() {
            let next = self.last_applied.next();
            let Some(entry) = self.log().get(next) else { return };
            output.applies.push(Apply { index: next, entry: entry.clone() });
            self.last_applied = next;
        }
    }

    /// Outputs the committed entries that were held back because `output.applies` had reached
    /// [`Output::max_applies`].
    pub fn apply_more(&mut self, output: &mut Output) {
        self.commit_to(self.commit_index, output);
    }

    /// Skips the entries up to `applied`, which the service applied before this server was started. Call it
    /// directly after [`start`](Raft::start).
    ///
    /// Applied entries count as committed. If the log on this disk lacks the last of them, the leader sends
    /// them again.
    pub fn resume(&mut self, applied: Index) {
        self.last_applied = self.last_applied.max(applied);
        self.commit_index = self.commit_index.max(applied.min(self.log().last_index()));
    }

    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (Figure
    /// 2, All Servers). It does not touch a running election timer.
    fn adopt_term(&mut self, term: Term, sender: ServerId, output: &mut Output) {
        let from = self.term();
        output.explain(|| Decision::AdoptTerm { from, to: term, shown_by: sender });
        self.enter_term(term);
        self.become_follower(None, output);
    }

    /// Becomes a follower of `leader`, which may be unknown (§5.1, §5.2). Starts the election timer if the
    /// server was the leader; in the other roles it is already running.
    pub(super) fn become_follower(&mut self, leader: Option<ServerId>, output: &mut Output) {
        if let Role::Leader(stepping_down) = &mut self.role {
            stepping_down.abandon_reads(output);
            output.stop(Timer::Heartbeat);
            output.arm(Timer::Election, TimerReason::SteppedDown);
        }
        self.last_heartbeat_ack = Index::ZERO;
        self.role = Role::Follower(Follower { leader, pre_votes: None });
    }

    /// Rejects a message whose term, `theirs`, is older than this server's (§5.1). Sends `reply`, if any,
    /// which carries the newer term.
    pub(super) fn refuse_stale_term(
        &self,
        from: ServerId,
        theirs: Term,
        reply: Option<Body>,
        output: &mut Output,
    ) {
        let mine = self.term();
        output.explain(|| Decision::RefuseStaleTerm { from, theirs, mine });
        if let Some(reply) = reply {
            self.send(from, reply, output);
        }
    }

    /// Sends a message in this server's term, once that term is durable.
    pub(super) fn send(&self, to: ServerId, body: Body, output: &mut Output) {
        self.send_gated(to, self.rules.term_gate(self.term()), body, output);
    }

    /// Sends a message in this server's term, once the state that `gate` requires is durable.
    pub(super) fn send_gated(&self, to: ServerId, gate: Gate, body: Body, output: &mut Output) {
        let message = Message { from: self.id, to, term: self.term(), body };
        output.messages.push(Gated::new(gate, message));
    }

    pub(super) fn ignore(&self, from: ServerId, because: Ignored, output: &mut Output) {
        output.explain(|| Decision::Ignore { from, because });
    }

    /// Returns all members except this server.
    pub(super) fn peers(&self) -> impl Iterator<Item = ServerId> + use<> {
        let me = self.id;
        self.members.iter().filter(move |server| *server != me)
    }
}
