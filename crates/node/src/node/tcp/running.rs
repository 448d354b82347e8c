//! The loop: what happens goes into the node, which asks the host for the rest.

use super::door::Listening;
use super::event::{Asker, Event};
use super::failure::Failure;
use super::host::Host;
use super::identity::{ClusterName, Identity};
use super::journal::Level;
use super::member::{self, Member, MemberFile};
use super::memory;
use super::named::{Applied, NamedService};
use super::panics::caught;
use super::reply::Reply;
use super::service::TextService;
use super::settings::Settings;
use super::time::now;
use super::watch::{NodeEvent, Watcher};
use crate::node::{self, Node};
use raftglass_raft::{Role, ServerId, ServerSet, Term};
use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::Duration;

/// The most events that go into the node before its turn: together they cost one write.
const BATCH: usize = 128;

/// The longest sleep.
const IDLE: Duration = Duration::from_secs(1);

/// How long a turn may go on answering questions: well below any heartbeat.
const ANSWERING: Duration = Duration::from_millis(10);

/// A server that takes part in its cluster.
pub(super) struct Running<S: TextService> {
    // Dropped first: other threads stop waiting for room in it.
    events: Receiver<Event>,
    node: Node<Host, NamedService<S>, Asker>,
    _listening: Listening,
    settings: Settings,
    identity: Arc<Identity>,
    member: Arc<Member>,
    /// Clients whose questions may be answered now.
    readers: VecDeque<Asker>,
    /// The term in which this server has asked for a name for the cluster.
    named_in: Term,
    /// Followers that lack what they have acknowledged to this leader.
    forgetful: ServerSet,
    /// When it ends at the latest, once it was asked to.
    stops: Option<Duration>,
    /// Whether the journal has said that the log is large.
    has_warned: bool,
}

impl<S: TextService> Running<S> {
    pub(super) fn new(
        node: Node<Host, NamedService<S>, Asker>,
        events: Receiver<Event>,
        _listening: Listening,
        settings: Settings,
        identity: Arc<Identity>,
        member: Arc<Member>,
    ) -> Running<S> {
        let (readers, named_in, forgetful) = (VecDeque::new(), Term::ZERO, ServerSet::EMPTY);
        let (stops, has_warned) = (None, false);
        Running {
            events,
            node,
            _listening,
            settings,
            identity,
            member,
            readers,
            named_in,
            forgetful,
            stops,
            has_warned,
        }
    }

    /// Runs until something fails.
    pub(super) fn run(mut self) -> Failure {
        loop {
            if let Err(failure) = self.turn().and_then(|()| self.wait()) {
                return failure;
            }
        }
    }

    /// Takes in what has happened, or happens first.
    fn wait(&mut self) -> Result<(), Failure> {
        let idle = if self.readers.is_empty() { IDLE } else { Duration::ZERO };
        let sleep = self.node.sleep().unwrap_or(idle).min(idle);
        let mut next = match self.events.recv_timeout(sleep) {
            Ok(event) => Some(event),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => return Err(Failure::Alone),
        };
        let mut taken = 0;
        while let Some(event) = next {
            self.take_in(event)?;
            taken += 1;
            next = if taken < BATCH { self.events.try_recv().ok() } else { None };
        }
        Ok(())
    }

    fn turn(&mut self) -> Result<(), Failure> {
        let replies = self.node.turn().map_err(|error| Failure::Disk(self.settings.data.clone(), error))?;
        for (client, reply) in replies {
            self.reply(client, reply);
        }
        let NamedService { service, ended, .. } = self.node.service();
        if let Some(failure) = ended.clone().or_else(|| service.failure()) {
            return Err(Failure::Service(failure));
        }
        self.answer_readers();
        if let Some(news) = self.node.new_leadership() {
            let (me, term) = (self.settings.id, news.term);
            if let Some(Watcher(see)) = &self.settings.watcher {
                see(NodeEvent::Leadership(news));
            }
            match news.leader {
                Some(leader) if leader == me => {
                    self.log(Level::Info, format_args!("became leader in term {term}"))
                }
                Some(leader) => self.log(Level::Info, format_args!("{leader} is leader in term {term}")),
                None => self.log(Level::Info, format_args!("no leader in term {term}")),
            }
        }
        self.look_for_lost_disks();
        self.look_at_log();
        if !self.node.abstains() && self.member.standing().abstains.is_some() {
            self.change_member(|standing| standing.abstains = None)?;
            self.log(Level::Info, "caught up after replacement; voting again");
        }
        if self.stops.is_some_and(|latest| now() > latest || self.is_led_by_another()) {
            return Err(Failure::Stopped);
        }
        self.name_cluster()
    }

    /// Ends at once, or, as the leader, when another one leads.
    fn stop(&mut self) -> Result<(), Failure> {
        let Role::Leader(leader) = self.node.raft().role() else { return Err(Failure::Stopped) };
        let stored = |peer: &ServerId| leader.progress(*peer).map(|progress| progress.match_index());
        let Some(next) = self.settings.peers.keys().copied().max_by_key(stored) else {
            return Err(Failure::Stopped);
        };
        // A transfer that is under way already will do.
        let _ = self.node.transfer_leadership(next);
        self.stops = Some(now() + *self.settings.election_timeout.end());
        Ok(())
    }

    fn is_led_by_another(&self) -> bool {
        self.node.raft().leader().is_some_and(|leader| leader != self.settings.id)
    }

    /// A follower that is to be sent again what it had acknowledged was started with another disk than it had. The cluster gets over
    /// that only while the others keep what it has lost.
    fn look_for_lost_disks(&mut self) {
        let Role::Leader(leader) = self.node.raft().role() else { return };
        let has_lost = |peer: &ServerId| {
            leader.progress(*peer).is_some_and(|progress| progress.next_index() <= progress.match_index())
        };
        let forgetful: ServerSet = self.settings.peers.keys().copied().filter(has_lost).collect();
        for peer in forgetful.iter().filter(|peer| !self.forgetful.contains(*peer)) {
            self.log(Level::Error, format_args!(
                "{peer} has lost entries that it had acknowledged: was its directory emptied, or replaced by an older copy? Keep all \
                 other servers running until its `status` shows the same `applied` as theirs"
            ));
        }
        self.forgetful = forgetful;
    }

    /// Says once, while there is time, that the log will outgrow the memory.
    fn look_at_log(&mut self) {
        let (log, memory) = (self.node.service().log_bytes, self.settings.memory);
        if let Some(memory) = memory.filter(|memory| !self.has_warned && log > memory / 2) {
            self.has_warned = true;
            self.log(Level::Warn, format_args!(
                "loading the log at startup needs {}, more than half of the memory ({}). The log is never compacted: move to a new log soon",
                memory::shown(log),
                memory::shown(memory)
            ));
        }
    }

    fn change_member(&self, change: impl FnOnce(&mut MemberFile)) -> Result<(), Failure> {
        self.member.change(change).map_err(|error| self.member.failure(&error))
    }

    fn log(&self, level: Level, line: impl std::fmt::Display) {
        self.settings.journal.log(level, self.settings.id, line);
    }

    fn take_in(&mut self, event: Event) -> Result<(), Failure> {
        match event {
            Event::Packet(packet) => self.node.receive(packet),
            Event::Command(command, client) => match self.node.check(&command) {
                Ok(()) => _ = self.node.propose(command, client),
                Err(too_large) => client.tell(Reply::Bad(too_large.to_string())),
            },
            Event::Read(client) => self.node.read(client),
            Event::Status(client) => client.tell(Reply::Done(self.status())),
            Event::Term(newcomer) => _ = newcomer.try_send(Some(self.node.raft().term())),
            Event::Begins(_) => {}
            Event::Durable(durable) => self.node.written(durable),
            Event::DiskFailed(error) => return Err(Failure::Disk(self.settings.data.clone(), error)),
            Event::Stop => return self.stop(),
        }
        Ok(())
    }

    /// Tells a client what became of its request. A question is answered later.
    fn reply(&mut self, client: Asker, reply: node::Reply<Applied<S::Answer>>) {
        let reply = match reply {
            node::Reply::Read => return self.readers.push_back(client),
            // Its connection is closed, so it asks another server for the outcome.
            node::Reply::Done(Applied::Interrupted) => return,
            node::Reply::Done(Applied::Answer(answer)) => match caught(|| S::told(answer)) {
                Ok(answer) => answer.map_or(Reply::Redirect(None), Reply::Done),
                Err(panic) => Reply::Bad(panic.to_string()),
            },
            node::Reply::Done(Applied::Name) => Reply::Redirect(None),
            node::Reply::Done(Applied::Panicked(panic)) => Reply::Bad(panic.to_string()),
            node::Reply::Redirect(leader) => Reply::Redirect(leader),
            node::Reply::Busy => Reply::Busy,
        };
        client.tell(reply);
    }

    /// Answers questions, but not for long: a leader has to be heard.
    fn answer_readers(&mut self) {
        let began = now();
        while let Some(reader) = self.readers.pop_front() {
            let answer = caught(|| self.node.service().service.read(&reader.line));
            reader.tell(answer.map_or_else(|panic| Reply::Bad(panic.to_string()), Reply::Done));
            if now() > began + ANSWERING {
                return;
            }
        }
    }

    /// Keeps the cluster's name once the log has given one. A leader that has applied all that came before it, and finds none,
    /// gives it one: the first leader of a new cluster, or of one whose servers ran an earlier version.
    fn name_cluster(&mut self) -> Result<(), Failure> {
        let raft = self.node.raft();
        let (known, term) = (self.identity.name(), raft.term());
        let leads = matches!(raft.role(), Role::Leader(_));
        let has_applied_own = raft.log().term_at(raft.last_applied()) == Some(term);
        match self.node.service().name {
            Some(name) if known == Some(name) => {}
            Some(name) if known.is_none() => {
                self.change_member(|standing| standing.cluster = Some(name))?;
                self.identity.set_name(name);
            }
            Some(name) => {
                let said = known.map_or_else(String::new, |known| known.to_string());
                let why = format!(
                    "it belongs to cluster {said}, but the log to cluster {name}. One of the two files is from another server: \
                     restore the original"
                );
                return Err(Failure::Member(self.settings.data.join(member::FILE), why));
            }
            None if leads && has_applied_own && self.named_in != term => {
                self.named_in = term;
                let nobody = Asker { line: String::new(), connection: sync_channel(1).0 };
                self.node.propose(known.unwrap_or_else(ClusterName::draw).command(), nobody);
            }
            None => {}
        }
        Ok(())
    }

    /// `S1 leader term 4 applied 17`, what the service says of itself, and how much memory a start takes for the log.
    fn status(&self) -> String {
        let raft = self.node.raft();
        let role = match raft.role() {
            Role::Follower(_) => "follower",
            Role::Candidate(_) => "candidate",
            Role::Leader(_) => "leader",
        };
        let (id, term, applied) = (raft.id(), raft.term(), raft.last_applied());
        let service = caught(|| self.node.service().service.status());
        let service = service.unwrap_or_else(|panic| panic.to_string());
        let log = memory::shown(self.node.service().log_bytes);
        let words = [&format!("{id} {role} term {term} applied {applied}"), &*service, &format!("log {log}")];
        words.into_iter().filter(|words| !words.is_empty()).collect::<Vec<_>>().join(" ")
    }
}
