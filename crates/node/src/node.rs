//! The host as a library: the loop that every service around a [`Raft`] needs.
//!
//! A [`Node`] makes durable what the algorithm writes, sends each message as soon as the disk bears it out, fires the timers,
//! hands committed commands to the [`Service`], and tells each client what became of its command. It has no thread, no
//! clock and no socket of its own: those are the host's, as [`Transport`], [`Disk`] and [`Clock`].
//!
//! A host takes in whatever has happened ([`receive`](Node::receive), [`propose`](Node::propose), [`read`](Node::read),
//! [`written`](Node::written)) and then gives the node a [`turn`](Node::turn). All that was taken in before one turn costs
//! one write, and a turn never takes long: what there is to apply after a start is applied in pieces, with heartbeats
//! between them. `examples/counter.rs` is a replicated counter.
//!
//! A node keeps its service right with any [`Options`]; [`Options::for_service`] makes it available sooner. With the default ones
//! a leader commits what it has inherited when the first command or read comes.

mod applying;
mod clients;
mod effects;
mod elapsed;
mod host;
mod manual;
mod no_answer;
mod packet;
mod reads;
mod request_tag;
mod sessions;
mod state_machine;
#[cfg(all(feature = "tcp", not(target_arch = "wasm32")))]
pub mod tcp;
mod timers;
mod uncommitted;

pub use clients::{Replies, Reply};
#[doc(hidden)]
pub use effects::{Effects, carry_out};
pub use host::{Clock, Disk, Service, Transport, Written};
pub use manual::ManualHost;
pub use no_answer::NoAnswer;
pub use packet::{FollowerRead, FollowerReadBody, Packet};
pub use request_tag::{BadTag, ClientId, RequestTag, TagPart};
pub use sessions::{SessionTable, Sessions, Stale};
pub use state_machine::{Outcome, REGISTER, Replicated, StateMachine};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{FollowerRead as ReadIndex, FollowerReadBody as ReadIndexBody};

use crate::store::StorageError;
use clients::Clients;
use elapsed::Elapsed;
use raftglass_raft::{
    Apply, Body, Command, Decision, Durable, EntryId, Gated, Index, Message, Options, Output, Passage, Raft,
    ReadOutcome, Refusal, Rules, ServerId, ServerSet, Term, Timer, TimerChange, TimerReason, Write,
};
use std::collections::BTreeMap;
use std::fmt;
use std::mem;
use std::time::Duration;
use uncommitted::Uncommitted;

/// The most bytes of commands that a leader takes while none is committed; one more command always fits.
pub const MAX_UNCOMMITTED_BYTES: usize = 16 << 20;

/// Who leads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Leadership {
    /// The leader, if this server knows of one.
    pub leader: Option<ServerId>,
    /// The term of this server.
    pub term: Term,
}

/// A command that is larger than the host can send: no other server would ever get it, or anything after it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TooLarge {
    /// How many bytes it has.
    pub bytes: usize,
    /// How many it may have.
    pub most: usize,
}

impl fmt::Display for TooLarge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "command too large: {} bytes (limit {})", self.bytes, self.most)
    }
}

impl std::error::Error for TooLarge {}

/// A server: the algorithm, a service, and the host around them. `C` is whatever names a client that waits.
pub struct Node<H, S: Service, C> {
    raft: Raft,
    host: H,
    service: S,
    /// What the algorithm has asked for.
    output: Output,
    /// What the disk holds, as far as is known.
    durable: Durable,
    /// Whether the algorithm does not know of all of that yet.
    untold: bool,
    /// Messages that wait for the disk, each with the request that it answers.
    waiting: Vec<(Gated, Option<Request>)>,
    /// How late it is. All times below are by this.
    elapsed: Elapsed,
    /// When each timer fires that runs.
    timers: BTreeMap<Timer, Duration>,
    /// When the election timer was last started: a follower has heard from its leader then.
    election_timer_started: Duration,
    clients: Clients<C, S::Answer>,
    uncommitted: Uncommitted,
    /// How much was committed when this server sent its last heartbeat.
    shown_commit: Index,
    /// Whom the host knows as the leader.
    told_leader: Option<ServerId>,
    /// What the disk has failed with.
    failed: Option<StorageError>,
    /// The service had applied all up to here before the start.
    resumed: Index,
    /// It abstains until its log has an entry of this term.
    abstains: Option<Term>,
}

impl<H, S: Service, C> fmt::Debug for Node<H, S, C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Not the log, which may have millions of entries.
        let (id, term, leader) = (self.raft.id(), self.raft.term(), self.raft.leader());
        let mut node = f.debug_struct("Node");
        node.field("id", &id).field("term", &term).field("leader", &leader).finish_non_exhaustive()
    }
}

/// Several writes as one: the state that the last one reaches, and all that differs from before the first. A gate asks what the
/// disk holds, not which write has put it there, and so none has to be written by itself.
#[doc(hidden)]
pub fn merge(writes: &mut Vec<Write>) {
    let Some(changed_from) = writes.iter().map(|write| write.changed_from).min() else { return };
    writes.drain(..writes.len() - 1);
    writes[0].changed_from = changed_from;
}

/// A request of another server, and when it came.
struct Request {
    message: Message,
    at: Duration,
}

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    /// A server with what its disk holds, which was [recovered](crate::store::recover) before. Options for a service are
    /// [`Options::for_service`].
    pub fn start(
        id: ServerId,
        members: ServerSet,
        options: Options,
        durable: Durable,
        mut host: H,
        service: S,
    ) -> Node<H, S, C> {
        let mut output = Output::default();
        let raft = Raft::start(id, members, options, Rules::default(), &durable, &mut output);
        output.max_applies = 1;
        let failed = host.check_start(&durable).err();
        let (clients, elapsed) = (Clients::new(host.random()), Elapsed::since(host.now()));
        let mut node = Node {
            raft,
            host,
            service,
            output,
            durable,
            untold: false,
            waiting: Vec::new(),
            elapsed,
            timers: BTreeMap::new(),
            election_timer_started: Duration::ZERO,
            clients,
            uncommitted: Uncommitted::default(),
            shown_commit: Index::ZERO,
            told_leader: None,
            failed,
            resumed: Index::ZERO,
            abstains: None,
        };
        node.set_timers();
        node
    }

    /// The service keeps its state itself and has applied all up to this index already, so it only [recalls](Service::recall) that, and
    /// is given what comes after. To be called right after [`start`](Node::start).
    ///
    /// A service must store this index together with what the entry has changed, or it would do that twice.
    pub fn resume(&mut self, applied: Index) {
        self.resumed = applied;
    }

    /// The server's disk was lost and replaced: it takes no part in elections until its log has an entry of this term or a later one,
    /// and with it all that the cluster has committed. To be called right after [`start`](Node::start), after each restart until
    /// [`abstains`](Node::abstains) says that this is over.
    ///
    /// The term must be later than that of every other server, and the disk must say it before the server starts. Then nobody who leads
    /// from then on has counted on what was lost.
    pub fn abstain(&mut self, until: Term) {
        self.abstains = Some(until);
    }

    /// Whether it still takes no part in elections: see [`abstain`](Node::abstain).
    pub fn abstains(&self) -> bool {
        self.abstains.is_some()
    }

    /// How long clients wait for an answer; 30 seconds without this call. See [`unanswered`](Node::unanswered).
    pub fn answer_within(&mut self, patience: Duration) {
        self.clients.patience = patience;
    }

    /// The algorithm's state.
    pub fn raft(&self) -> &Raft {
        &self.raft
    }

    /// The service, to answer a [read](Reply::Read) from.
    pub fn service(&self) -> &S {
        &self.service
    }

    /// The host.
    pub fn host(&mut self) -> &mut H {
        &mut self.host
    }

    /// Keeps from now on why the algorithm does what it does, for [`decisions`](Node::decisions).
    pub fn explain(&mut self) {
        self.output.decisions.get_or_insert_default();
    }

    /// Why the algorithm has done what it did since the last time, if it was told to [`explain`](Node::explain).
    pub fn decisions(&mut self) -> Vec<Decision> {
        self.output.decisions.as_mut().map(mem::take).unwrap_or_default()
    }

    /// Another node has sent something.
    pub fn receive(&mut self, packet: Packet) {
        let message = match packet {
            Packet::Raft(message) => message,
            Packet::ReadIndex(message) => return self.receive_follower_read(message),
        };
        let is_election =
            matches!(message.body, Body::PreVote { .. } | Body::RequestVote { .. } | Body::TimeoutNow);
        if is_election && self.abstains() {
            return;
        }
        if matches!(message.body, Body::PreVote { .. }) {
            self.doubt_leader();
        }
        let request = Request { message: message.clone(), at: self.host.now() };
        let is_heartbeat = message.is_heartbeat();
        self.keep_messages(None);
        self.raft.receive(message, &mut self.output);
        self.keep_messages(Some(request));
        if is_heartbeat {
            self.ask_again();
        }
    }

    /// A client wants a command to be done. It is told that the server is [busy](Reply::Busy) where more than
    /// [`MAX_UNCOMMITTED_BYTES`] are not committed yet, or more commands than [`Options::max_uncommitted_entries`]. One that the
    /// host [cannot send](Transport::largest_command) is not taken, wherever it is asked for: [`check`](Node::check) says so
    /// before.
    ///
    /// Returns where the command will be in the log unless another leader replaces it, if this server leads.
    pub fn propose(&mut self, command: impl Into<Command>, client: C) -> Option<EntryId> {
        self.propose_all([(command, client)])
    }

    /// Several clients want a command each. All are taken or none, in their order: see [`propose`](Node::propose).
    ///
    /// Returns where the last will be in the log; the others stand right before it.
    pub fn propose_all<K: Into<Command>>(
        &mut self,
        commands: impl IntoIterator<Item = (K, C)>,
    ) -> Option<EntryId> {
        let (commands, clients): (Vec<Command>, Vec<C>) =
            commands.into_iter().map(|(command, client)| (command.into(), client)).unzip();
        if commands.iter().any(|command| self.check(command).is_err()) {
            clients.into_iter().for_each(|client| self.clients.tell(client, Reply::Redirect(None)));
            return None;
        }
        let is_leader = self.raft.leader() == Some(self.raft.id());
        if is_leader && self.uncommitted.bytes(&self.raft) > MAX_UNCOMMITTED_BYTES {
            clients.into_iter().for_each(|client| self.clients.tell(client, Reply::Busy));
            return None;
        }
        let sizes: Vec<usize> = commands.iter().map(|command| command.len()).collect();
        match self.raft.propose_all(commands.into_iter(), &mut self.output) {
            Ok(last) => {
                let first = last.index.0 + 1 - sizes.len() as u64;
                for (index, (bytes, client)) in (first..).zip(sizes.into_iter().zip(clients)) {
                    let id = EntryId { index: Index(index), ..last };
                    self.uncommitted.push(id, bytes);
                    self.clients.await_entry(id, client);
                }
                Some(last)
            }
            Err(refusal) => {
                clients.into_iter().for_each(|client| self.refuse(&refusal, client));
                None
            }
        }
    }

    /// Whether the host can send this command to the other servers.
    ///
    /// # Errors
    /// [`TooLarge`].
    pub fn check(&self, command: &[u8]) -> Result<(), TooLarge> {
        let (bytes, most) = (command.len(), self.host.largest_command());
        if bytes > most { Err(TooLarge { bytes, most }) } else { Ok(()) }
    }

    /// Hands leadership over to another server, such as before this one is stopped: see [`Raft::transfer_leadership`].
    ///
    /// # Errors
    /// [`Refusal`]; nothing has changed then.
    pub fn transfer_leadership(&mut self, to: ServerId) -> Result<(), Refusal> {
        self.raft.transfer_leadership(to, &mut self.output)
    }

    /// Takes the transfer back: see [`Raft::cancel_transfer`]. `false` if there is none.
    pub fn cancel_transfer(&mut self) -> bool {
        self.raft.cancel_transfer(&mut self.output)
    }

    /// The disk holds this now, of which it had said that it would take until [later](Written::Later).
    pub fn written(&mut self, durable: Durable) {
        self.durable = durable;
        self.raft.written(&self.durable, &mut self.output);
    }

    /// How long the host may sleep if nothing happens.
    pub fn sleep(&mut self) -> Option<Duration> {
        if !self.output.writes.is_empty() || self.has_more_to_apply() {
            return Some(Duration::ZERO);
        }
        let next = *self.timers.values().min()?;
        Some(next.saturating_sub(self.now()))
    }

    /// Fires the timers that are due, does what the algorithm asks for, and returns what there is to tell clients.
    ///
    /// # Errors
    /// Those of the disk. What it holds is unknown then, so this was the last turn: every later one fails with the same error.
    pub fn turn(&mut self) -> Result<Replies<C, S::Answer>, StorageError> {
        if let Some(error) = &self.failed {
            return Err(error.clone());
        }
        let now = self.now();
        self.clients.pass(now);
        // A timer that a message has just started anew does not fire, however late both are.
        self.set_timers();
        self.abstains = self.abstains.filter(|until| self.durable.log().last().term < *until);
        while let Some(timer) = self.due() {
            if timer == Timer::Heartbeat {
                self.shown_commit = self.raft.commit_index();
            }
            if timer == Timer::Election && self.abstains() {
                self.output.timers.push(TimerChange::Armed { timer, why: TimerReason::Started });
                continue;
            }
            self.raft.timeout(timer, &mut self.output);
        }
        if let Err(error) = self.carry_out() {
            self.failed = Some(error.clone());
            return Err(error);
        }
        self.apply_more();
        self.answer_reads();
        Ok(self.clients.take_replies())
    }

    /// Those who have waited for too long, up to the last turn: nobody knows whether their commands will be done. Who is not
    /// asked for here is dropped with the next turn.
    pub fn unanswered(&mut self) -> Vec<C> {
        self.clients.take_unanswered()
    }

    /// Who leads, if that has changed since the last call.
    pub fn new_leadership(&mut self) -> Option<Leadership> {
        let leader = self.raft.leader();
        let is_news = mem::replace(&mut self.told_leader, leader) != leader;
        is_news.then(|| Leadership { leader, term: self.raft.term() })
    }

    fn refuse(&mut self, refusal: &Refusal, client: C) {
        let reply = match refusal {
            Refusal::TooManyUncommitted { .. } => Reply::Busy,
            Refusal::HandingOver { to } => Reply::Redirect(Some(*to)),
            _ => Reply::Redirect(self.raft.leader()),
        };
        self.clients.tell(client, reply);
    }

    /// Hands the disk one write at most. What it makes durable at once may let the algorithm ask for more, and for another write
    /// in the next turn.
    fn carry_out(&mut self) -> Result<(), StorageError> {
        loop {
            merge(&mut self.output.writes);
            let mut output = mem::take(&mut self.output);
            carry_out(&mut output, self)?;
            self.output = output;
            if !mem::take(&mut self.untold) {
                return Ok(());
            }
            self.raft.written(&self.durable, &mut self.output);
            if !self.output.writes.is_empty() {
                return Ok(());
            }
        }
    }

    /// Takes the algorithm's messages, one of which may answer a request.
    fn keep_messages(&mut self, mut request: Option<Request>) {
        for gated in self.output.messages.drain(..) {
            let message = gated.message();
            let answers =
                |request: &mut Request| request.message.from == message.to && !message.kind().is_request();
            let request = request.take_if(answers);
            self.waiting.push((gated, request));
        }
    }
}

impl<H: Transport + Disk + Clock, S: Service, C> Effects for Node<H, S, C> {
    type Error = StorageError;

    fn change_timer(&mut self, change: TimerChange) {
        match change {
            TimerChange::Armed { timer, .. } => {
                let now = self.now();
                if timer == Timer::Election {
                    self.election_timer_started = now;
                }
                self.timers.insert(timer, now.saturating_add(self.host.timeout(timer)));
            }
            TimerChange::Stopped { timer } => {
                self.timers.remove(&timer);
            }
        }
    }

    fn write(&mut self, write: Write) -> Result<(), StorageError> {
        if self.host.write(&write)? == Written::Now {
            self.durable.complete(&write);
            self.untold = true;
        }
        Ok(())
    }

    /// "Updated on stable storage before responding to RPCs" (Figure 2): a gate gives its message away only for the disk
    /// that bears it out.
    fn send(&mut self, messages: impl Iterator<Item = Gated>) {
        self.waiting.extend(messages.map(|gated| (gated, None)));
        for (gated, request) in mem::take(&mut self.waiting) {
            match (gated.release(&self.durable), request) {
                (Ok(message), None) => self.host.send(Packet::Raft(message)),
                (Ok(reply), Some(request)) => self.host.reply(reply, &request.message, request.at),
                (Err((Passage::Never, _)), _) => {}
                (Err((_, gated)), request) => self.waiting.push((gated, request)),
            }
        }
    }

    fn apply(&mut self, apply: Apply) {
        if apply.index <= self.resumed {
            return self.service.recall(&apply);
        }
        let answer = self.service.apply(&apply);
        self.clients.applied(EntryId { index: apply.index, term: apply.entry.term }, answer);
    }

    fn answer_read(&mut self, read: ReadOutcome) {
        self.confirmed(&read);
    }
}
