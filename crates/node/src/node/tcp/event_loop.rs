//! The TCP server's event loop, which feeds events to the node and delivers its replies.

use super::applied_check::AppliedCheck;
use super::event::{Event, PendingRequest};
use super::failure::Failure;
use super::handles::{self, Handles, Requester, TcpNode};
use super::identity::{ClusterName, Identity};
use super::listener::ListenerHandle;
use super::member_file::{Member, MemberFile};
use super::memory_usage;
use super::next_batch::NextBatch;
use super::observer::{NodeEvent, Watcher};
use super::peer_link::LastContact;
use super::reply::Reply;
use super::server_log::Level;
use super::service::TextService;
use super::service_adapter::Applied;
use super::settings::Settings;
use crate::handle::Wait;
use crate::handle::driver::TicketReply;
use crate::handle::shared::Shutdown;
use crate::node;
use crate::runtime::open_directory::OpenDirectory;
use crate::runtime::panics::catch_panic;
use crate::runtime::time::now;
use crate::runtime::{MAX_EVENTS_PER_TURN, READ_TIME_BUDGET, divergence_file};
use crate::store::member_format;
use raftglass_raft::{Role, ServerId, ServerSet, Term};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration;

/// The event loop of a TCP server that has joined its cluster.
pub(super) struct EventLoop<S: TextService> {
    // Dropped first, to unblock threads that are waiting for space in the queue.
    events: Receiver<Event>,
    /// Dropped before the node, whose disk may block, so that the clients learn of a stop at once.
    next_batch: NextBatch<PendingRequest>,
    node: TcpNode<S>,
    _listener: ListenerHandle,
    settings: Settings,
    directory: OpenDirectory,
    identity: Arc<Identity>,
    member: Arc<Member>,
    /// Time of the last contact with each peer.
    last_contact: BTreeMap<ServerId, Arc<LastContact>>,
    applied_check: AppliedCheck,
    /// Term of the last log entry that is known to be on disk.
    last_durable_term: Term,
    /// Linearizable reads that may now be answered from the service's state.
    ready_reads: VecDeque<PendingRequest>,
    /// The last term in which this server proposed a cluster name.
    name_proposed_in: Term,
    /// Followers that have lost entries which they had acknowledged to this leader.
    regressed_followers: ServerSet,
    /// Whether a handle or a `Stopper` has asked for a stop. The first request sets its deadline.
    is_stop_requested: bool,
    /// Whether the server stops once it has handed over its leadership and answered its handles.
    is_stopping: bool,
    /// Whether the warning that the Raft log is outgrowing the memory has been logged.
    warned_about_memory: bool,
}

impl<S: TextService> EventLoop<S> {
    pub(super) fn new(
        node: TcpNode<S>,
        (events, next_batch): (Receiver<Event>, NextBatch<PendingRequest>),
        _listener: ListenerHandle,
        settings: Settings,
        identity: Arc<Identity>,
        member: Arc<Member>,
        last_contact: BTreeMap<ServerId, Arc<LastContact>>,
    ) -> EventLoop<S> {
        let (ready_reads, name_proposed_in, regressed_followers) =
            (VecDeque::new(), Term::ZERO, ServerSet::EMPTY);
        EventLoop {
            last_contact,
            directory: OpenDirectory::new(&settings.data),
            applied_check: AppliedCheck::new(&settings),
            last_durable_term: node.raft().log().last().term,
            events,
            node,
            _listener,
            settings,
            identity,
            member,
            next_batch,
            ready_reads,
            name_proposed_in,
            regressed_followers,
            is_stop_requested: false,
            is_stopping: false,
            warned_about_memory: false,
        }
    }

    /// Runs until the server fails or is stopped, and returns the reason.
    pub(super) fn run(mut self, handles: &mut impl Handles<S>) -> Failure {
        loop {
            if let Err(mut failure) =
                self.turn(handles).and_then(|()| self.wait_for_events(handles.max_sleep()))
            {
                // The record comes first, because the program may exit as soon as it learns of the stop.
                if let Some(divergence) = self.node.divergence() {
                    let reason = divergence_file::record(&self.directory, divergence);
                    failure = Failure::Diverged(self.settings.data.clone(), reason);
                }
                handles.close(&failure);
                return failure;
            }
        }
    }

    /// Waits for an event or the next timer, then handles up to `MAX_EVENTS_PER_TURN` events.
    fn wait_for_events(&mut self, max_sleep: Duration) -> Result<(), Failure> {
        // The last turn may have ended the leadership for which the batch has waited.
        self.next_batch.propose_if_due(&mut self.node);
        let max_sleep = if self.ready_reads.is_empty() { max_sleep } else { Duration::ZERO };
        let sleep = self.node.sleep_duration().unwrap_or(max_sleep).min(max_sleep);
        let mut next = match self.events.recv_timeout(sleep) {
            Ok(event) => Some(event),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => return Err(Failure::Alone),
        };
        let mut handled = 0;
        while let Some(event) = next {
            self.handle_event(event)?;
            handled += 1;
            next = if handled < MAX_EVENTS_PER_TURN { self.events.try_recv().ok() } else { None };
        }
        self.next_batch.propose_if_due(&mut self.node);
        Ok(())
    }

    fn turn(&mut self, handles: &mut impl Handles<S>) -> Result<(), Failure> {
        let start = now();
        let replies = self.node.turn().map_err(|error| Failure::Disk(self.settings.data.clone(), error))?;
        let turn_time = now() - start;
        let mut handle_replies = Vec::new();
        for (requester, reply) in replies {
            match requester {
                Requester::Client(client) => self.reply(client, reply),
                Requester::Handle(ticket) => handle_replies.push((ticket, Some(handles::for_driver(reply)))),
            }
        }
        if let Some(failure) = self.node.service().failure() {
            return Err(Failure::Service(failure));
        }
        self.check_applied()?;
        self.answer_reads();
        if let Some(leadership) = self.node.new_leadership() {
            let (me, term) = (self.settings.id, leadership.term);
            if let Some(Watcher(callback)) = &self.settings.watcher {
                callback(NodeEvent::Leadership(leadership));
            }
            match leadership.leader {
                Some(leader) if leader == me => {
                    self.log(Level::Info, format_args!("became leader in term {term}"))
                }
                Some(leader) => self.log(Level::Info, format_args!("{leader} is leader in term {term}")),
                None => self.log(Level::Info, format_args!("no leader in term {term}")),
            }
        }
        self.detect_lost_disks();
        self.check_log_size();
        let has_caught_up =
            self.member.state().abstain_until.is_some_and(|term| self.last_durable_term >= term);
        if has_caught_up {
            self.update_member_file(|state| state.abstain_until = None)?;
            self.log(Level::Info, "caught up after replacement; voting again");
        }
        self.ensure_cluster_name()?;
        self.serve_handles(handles, handle_replies, turn_time)?;
        if self.is_stopping && !self.node.is_handing_over() && !handles.delays_stop() {
            return Err(Failure::Stopped);
        }
        Ok(())
    }

    /// Completes the handles' requests with `replies`, and takes their new ones.
    fn serve_handles(
        &mut self,
        handles: &mut impl Handles<S>,
        mut replies: Vec<TicketReply<S::Answer>>,
        turn_time: Duration,
    ) -> Result<(), Failure> {
        for requester in self.node.unanswered() {
            if let Requester::Handle(ticket) = requester {
                replies.push((ticket, None));
            }
        }
        handles.set_membership(self.membership());
        handles.complete(&self.node, replies, turn_time);
        match handles.poll() {
            Some(Shutdown::Immediate) => return Err(Failure::Stopped),
            Some(Shutdown::Graceful) => self.is_stop_requested = true,
            None => {}
        }
        if self.is_stop_requested
            && let Some(timeout) = handles.advance_stop(self.node.raft().is_leader())
        {
            self.stop(timeout);
        }
        // Until the log reaches `Settings::applied`, the service's state may be from another log.
        if self.applied_check.unverified(self.node.raft().last_applied()).is_none() {
            handles.submit(&mut self.node);
        }
        Ok(())
    }

    /// Returns the wait of a replaced server that has not caught up.
    fn membership(&self) -> Option<Wait> {
        self.member.state().abstain_until.map(|_| Wait::CatchUp)
    }

    /// Fails if a confirmed read shows that [`Settings::applied`] is beyond the end of the log. Until a read
    /// has decided that, requests one from time to time.
    fn check_applied(&mut self) -> Result<(), Failure> {
        let raft = self.node.raft();
        let Some(applied) = self.applied_check.unverified(raft.last_applied()) else { return Ok(()) };
        if !self.ready_reads.is_empty() {
            // Otherwise a restart would succeed once the log has grown past the index.
            self.update_member_file(|state| state.refused_applied = Some(applied))?;
            return Err(Failure::AppliedBeyondLog(self.settings.data.clone(), applied));
        }
        if raft.leader().is_some() && self.applied_check.is_read_due(now()) {
            self.node.read(Requester::Client(PendingRequest::internal()));
        }
        Ok(())
    }

    /// Handles a stop request. A leader first hands over to a follower that has been in contact recently,
    /// within `timeout`.
    fn stop(&mut self, timeout: Duration) {
        if self.is_stopping {
            return;
        }
        self.next_batch.propose(&mut self.node);
        let max_silence = *self.settings.election_timeout.start();
        let peers = self.last_contact.iter().filter(|(_, contact)| contact.silence() < max_silence);
        self.node.hand_over(peers.map(|(peer, _)| *peer), timeout);
        self.is_stopping = true;
    }

    /// Logs an error for each follower that needs entries which it had already acknowledged. Such a follower
    /// was restarted with a different disk, and the cluster recovers only if the other servers still have
    /// those entries.
    fn detect_lost_disks(&mut self) {
        let Role::Leader(leader) = self.node.raft().role() else { return };
        let has_lost = |peer: &ServerId| {
            leader.progress(*peer).is_some_and(|progress| progress.next_index() <= progress.match_index())
        };
        let regressed_followers: ServerSet = self.settings.peers.keys().copied().filter(has_lost).collect();
        for peer in regressed_followers.iter().filter(|peer| !self.regressed_followers.contains(*peer)) {
            self.log(Level::Error, format_args!(
                "{peer} has lost entries that it had acknowledged: was its directory emptied, or replaced by an older copy? Keep all \
                 other servers running until its `status` shows the same `applied` as theirs"
            ));
        }
        self.regressed_followers = regressed_followers;
    }

    /// Logs a warning, once, when loading the log would need more than half of the available memory.
    fn check_log_size(&mut self) {
        let (log, memory) = (self.node.service().log_bytes, self.settings.memory);
        if let Some(memory) = memory.filter(|memory| !self.warned_about_memory && log > memory / 2) {
            self.warned_about_memory = true;
            self.log(Level::Warn, format_args!(
                "loading the log at startup needs {}, more than half of the memory ({}). The log is never compacted: move to a new log soon",
                memory_usage::format_megabytes(log),
                memory_usage::format_megabytes(memory)
            ));
        }
    }

    fn update_member_file(&self, change: impl FnOnce(&mut MemberFile)) -> Result<(), Failure> {
        self.member.update(change).map_err(|error| self.member.failure(&error))
    }

    fn log(&self, level: Level, line: impl std::fmt::Display) {
        self.settings.journal.log(level, self.settings.id, line);
    }

    fn handle_event(&mut self, event: Event) -> Result<(), Failure> {
        match event {
            Event::Packet(packet) => self.node.receive(packet),
            Event::Read(client) => self.node.read(Requester::Client(client)),
            Event::Status(client) => client.send_reply(Reply::Done(self.status())),
            Event::TermRequest(newcomer) => _ = newcomer.try_send(Some(self.node.raft().term())),
            Event::Admission(_) | Event::KnownTo(_) | Event::Awaited(_) | Event::Wake => {}
            Event::Replaced(peer) => return Err(Failure::Replaced(self.settings.data.clone(), peer)),
            Event::Durable(durable) => {
                self.last_durable_term = durable.log().last().term;
                self.node.written(durable);
            }
            Event::DiskFailed(error) => return Err(Failure::Disk(self.settings.data.clone(), error)),
            Event::Stop if self.is_stop_requested => {}
            Event::Stop => {
                self.is_stop_requested = true;
                self.stop(*self.settings.election_timeout.end());
            }
        }
        Ok(())
    }

    /// Sends the node's reply to a client, or queues a confirmed read to be answered later.
    fn reply(&mut self, client: PendingRequest, reply: node::Reply<Applied<S::Answer>>) {
        let reply = match reply {
            node::Reply::Read => return self.ready_reads.push_back(client),
            // Dropping the request closes its connection, so the client retries at another server.
            node::Reply::Done(Applied::Interrupted) => return,
            node::Reply::Done(Applied::Answer(answer)) => self.format_answer(answer),
            node::Reply::Done(Applied::Name) => Reply::Redirect(None),
            node::Reply::Redirect(leader) => Reply::Redirect(leader),
            node::Reply::Busy => Reply::Busy,
            node::Reply::TooLarge(too_large) => Reply::Bad(too_large.to_string()),
        };
        client.send_reply(reply);
    }

    /// Returns the reply for the service's answer to a command, and logs the reason if it cannot be sent.
    fn format_answer(&self, answer: S::Answer) -> Reply {
        let line = catch_panic(|| S::format_reply(answer)).map_err(|panic| panic.to_string());
        line.and_then(|line| line.map_or(Ok(Reply::Redirect(None)), Reply::done)).unwrap_or_else(|reason| {
            self.log(Level::Error, format_args!("cannot answer an executed command: {reason}"));
            Reply::committed_without_answer(&format!("it was executed, but cannot be answered: {reason}"))
        })
    }

    /// Answers confirmed reads within `READ_TIME_BUDGET`, so that a leader's heartbeats are not delayed.
    fn answer_reads(&mut self) {
        let started = now();
        while let Some(reader) = self.ready_reads.pop_front() {
            if reader.is_internal() {
                continue;
            }
            let answer = catch_panic(|| self.node.service().service.read(&reader.line));
            let reply = answer.map_err(|panic| panic.to_string()).and_then(Reply::done);
            reader.send_reply(reply.unwrap_or_else(Reply::Bad));
            if now() > started + READ_TIME_BUDGET {
                return;
            }
        }
    }

    /// Persists the cluster's name once the log has assigned one. A leader that has applied all entries of
    /// earlier terms without finding a name proposes one. This happens in a new cluster, and after an upgrade
    /// from a version without cluster names.
    fn ensure_cluster_name(&mut self) -> Result<(), Failure> {
        let raft = self.node.raft();
        let (known, term) = (self.identity.name(), raft.term());
        let has_applied_own = raft.log().term_at(raft.last_applied()) == Some(term);
        match self.node.service().name {
            Some(name) if known == Some(name) => {}
            Some(name) if known.is_none() => {
                self.update_member_file(|state| state.cluster = Some(name))?;
                self.identity.set_name(name);
            }
            Some(name) => {
                let stored_name = known.map_or_else(String::new, |known| known.to_string());
                let reason = format!(
                    "it belongs to cluster {stored_name}, but the log to cluster {name}. One of the two files is from another server: \
                     restore the original"
                );
                return Err(Failure::Member(self.settings.data.join(member_format::FILE_NAME), reason));
            }
            None if raft.is_leader() && has_applied_own && self.name_proposed_in != term => {
                self.name_proposed_in = term;
                self.node.propose(
                    known.unwrap_or_else(ClusterName::random).command(),
                    Requester::Client(PendingRequest::internal()),
                );
            }
            None => {}
        }
        Ok(())
    }

    /// Returns the status line: ID, role, term and last applied index, such as `S1 leader term 4 applied 17`,
    /// followed by the service's status, the backlog if there is one, the memory needed to load the log, and
    /// `ready` or what the server waits for.
    fn status(&self) -> String {
        let raft = self.node.raft();
        let role = match raft.role() {
            Role::Follower(_) => "follower",
            Role::Candidate(_) => "candidate",
            Role::Leader(_) => "leader",
        };
        let (id, term, applied) = (raft.id(), raft.term(), raft.last_applied());
        let service = catch_panic(|| self.node.service().service.status());
        let service = service.unwrap_or_else(|panic| panic.to_string());
        let log = memory_usage::format_megabytes(self.node.service().log_bytes);
        let backlog = match self.node.backlog() {
            0 => String::new(),
            entries => format!("backlog {entries}"),
        };
        let wait = self.membership().or(Wait::for_backlog(self.node.backlog()));
        let readiness = wait.map_or_else(|| "ready".into(), |wait| wait.to_string());
        let words = [
            &format!("{id} {role} term {term} applied {applied}"),
            &*service,
            &backlog,
            &format!("log {log}"),
            &readiness,
        ];
        words.into_iter().filter(|words| !words.is_empty()).collect::<Vec<_>>().join(" ")
    }
}
