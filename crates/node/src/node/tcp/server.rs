//! Server startup: recovers the data directory, binds the address and spawns the threads.

use super::admission_terms::{self, AdmissionTerms};
use super::data_directory::recover;
use super::empty_server_join::Newcomer;
use super::event::{Event, PendingRequest};
use super::event_loop::EventLoop;
use super::failure::Failure;
use super::handles::{Handles, NoHandles, stop_result};
use super::identity::{ClusterName, Identity};
use super::listener::{Acceptor, ListenerHandle};
use super::member_file::{Admission, Member, MemberFile};
use super::next_batch::NextBatch;
use super::open_files;
use super::peer_link::{LastContact, Link};
use super::reply::Reply;
use super::server_log::{Level, RecentLines};
use super::service::TextService;
use super::service_adapter::ServiceAdapter;
use super::settings::Settings;
use super::stopper::Stopper;
use super::transport::{MAX_COMMAND_BYTES, TcpTransport};
use crate::handle::release::await_release;
use crate::handle::shared::Shared;
use crate::handle::{Config, Handle, Status, Wait};
use crate::node::{Node, Replicated, StateMachine, takeover};
use crate::runtime::disk_thread::DiskThread;
use crate::runtime::host::{Host, HostDisk};
use crate::runtime::time::now;
use crate::store::LogFile;
use raftglass_raft::{Durable, Log, Options, ServerId, Term, Write};
use std::collections::BTreeMap;
use std::fmt;
use std::io;
use std::marker::PhantomData;
use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;

/// Capacity of the event loop's queue.
const EVENT_QUEUE_CAPACITY: usize = 1024;

/// Maximum size of a handle's command in bytes. With its tag, it fits in a frame.
const MAX_HANDLE_COMMAND_BYTES: usize = 250 * 1024;

/// A TCP server that runs one replica of a service.
///
/// ```no_run
/// # mod raftglass { pub use raftglass_node::node; pub use raftglass_raft as raft; }
/// use raftglass::node::tcp::{Server, Settings};
/// use raftglass::node::{Replicated, StateMachine};
/// use raftglass::raft::ServerId;
///
/// struct Counter(u64);
/// impl StateMachine for Counter {
///     type Answer = String;
///     fn run(&mut self, _: &[u8]) -> String {
///         self.0 += 1;
///         self.0.to_string()
///     }
/// }
///
/// let [s1, s2, s3] = [1, 2, 3].map(|number| ServerId::new(number).unwrap());
/// let peers = [(s2, "10.0.0.2:4000".into()), (s3, "10.0.0.3:4000".into())];
/// let settings = Settings::new(s1, "10.0.0.1:4000", peers, "/var/lib/counter");
/// if std::env::args().any(|argument| argument == "create") {
///     return settings.create_directory(); // The operator runs this once.
/// }
/// let server = Server::start(settings, Replicated::new(Counter(0)))?;
/// let failure = server.run();
/// # Ok::<(), raftglass::node::tcp::Failure>(())
/// ```
pub struct Server<S: TextService> {
    settings: Settings,
    service: S,
    file: LogFile,
    durable: Durable,
    member: Arc<Member>,
    admission_terms: Arc<AdmissionTerms>,
    identity: Arc<Identity>,
    /// Time of the last contact with each peer.
    last_contact: BTreeMap<ServerId, Arc<LastContact>>,
    events: SyncSender<Event>,
    event_receiver: Receiver<Event>,
    next_batch: NextBatch<PendingRequest>,
    listener_handle: ListenerHandle,
}

impl<S: TextService> fmt::Debug for Server<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server").field("settings", &self.settings).finish_non_exhaustive()
    }
}

impl<S: TextService + 'static> Server<S> {
    /// Recovers the server's state from its data directory, then starts listening. Requests are served once
    /// [`run`](Server::run) or [`spawn`](Server::spawn) is called.
    /// `service` must have applied nothing yet, unless [`Settings::applied`]
    /// is set.
    ///
    /// # Errors
    /// Returns [`Failure::NoDisk`] if the data directory is missing or empty: a start never
    /// [creates](Settings::create_directory) it. Also fails if it cannot be used, the address cannot be bound, a
    /// thread cannot be spawned, or [`Settings::applied`] is set without [`Settings::generation`].
    pub fn start(mut settings: Settings, service: S) -> Result<Server<S>, Failure> {
        if settings.applied.is_some() && settings.generation.is_none() {
            return Err(Failure::NoGeneration);
        }
        // Allow the same address list, including this server, to be passed to every server.
        settings.peers.remove(&settings.id);
        await_release(settings.id);
        let (file, durable, member) = recover(&settings)?;
        // A cluster gets its name with its first leader, so a directory with a name is past its takeover.
        if member.state().cluster.is_none() {
            check_takeover(&settings, &service, durable.log())
                .map_err(|reason| Failure::IncompatibleLog(settings.data.clone(), reason))?;
        }
        let listen_error = |error| Failure::Listen(settings.listen.clone(), error);
        let listener = TcpListener::bind(&settings.listen).map_err(listen_error)?;
        let admission_terms = Arc::new(AdmissionTerms::open(&settings, &member.state(), durable.log())?);
        let (events, event_receiver) = sync_channel(EVENT_QUEUE_CAPACITY);
        let next_batch = NextBatch::new();
        let name = member.state().cluster;
        let (member, identity) =
            (Arc::new(member), Arc::new(Identity::new(settings.id, settings.members(), name)));
        let last_contact: BTreeMap<_, Arc<LastContact>> =
            settings.peers.keys().map(|peer| (*peer, Arc::default())).collect();
        let acceptor = Acceptor {
            identity: identity.clone(),
            member: member.clone(),
            admission_terms: admission_terms.clone(),
            generation: settings.generation,
            events: events.clone(),
            commands: next_batch.sender(),
            last_contact: last_contact.clone(),
            peer_connections: settings.peers.keys().map(|peer| (*peer, AtomicUsize::new(0))).collect(),
            clients: AtomicUsize::new(0),
            max_clients: open_files::max_clients(&settings),
            journal: settings.journal.clone(),
            wrapper: settings.wrapper.clone(),
            recent_errors: RecentLines::default(),
            service: PhantomData::<fn() -> S>,
        };
        let listener_handle = acceptor.start(listener).map_err(Failure::Thread)?;
        Ok(Server {
            settings,
            service,
            file,
            durable,
            member,
            admission_terms,
            identity,
            last_contact,
            events,
            event_receiver,
            next_batch,
            listener_handle,
        })
    }

    /// Returns the address on which the server listens.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.listener_handle.address
    }

    /// Returns a handle that stops the server from another thread.
    #[must_use]
    pub fn stopper(&self) -> Stopper {
        Stopper(self.events.clone())
    }

    /// Runs the server until it fails or is [stopped](Server::stopper), and returns the reason. The data
    /// directory and the address are released on return.
    pub fn run(self) -> Failure {
        self.run_with(&mut NoHandles)
    }

    fn run_with(mut self, handles: &mut impl Handles<S>) -> Failure {
        let joined = self.join_cluster(handles).and_then(|()| self.record_generation());
        match joined.and_then(|()| self.into_event_loop()) {
            Ok(event_loop) => event_loop.run(handles),
            Err(failure) => failure,
        }
    }

    /// Waits until the peers allow this server to join, if its data directory is new. For a replaced disk,
    /// also persists the term in which the server resumes.
    fn join_cluster(&mut self, handles: &mut impl Handles<S>) -> Result<(), Failure> {
        if self.member.state().is_new {
            let admission = self.await_admission(handles)?;
            self.record_admission(&admission)?;
            let status = if admission.abstain_until.is_some() {
                "replaces the lost data"
            } else {
                "has no Raft state; starting as a new server"
            };
            let (id, data) = (self.settings.id, self.settings.data.display());
            self.settings.journal.log(Level::Info, id, format_args!("{data} {status}"));
        }
        let abstain_until = self.member.state().abstain_until;
        if abstain_until.is_some() {
            self.settings.journal.log(Level::Info, self.settings.id, Wait::CatchUp);
        }
        if let Some(term) = abstain_until.filter(|term| self.durable.term() < *term) {
            let write = Write {
                term,
                vote: None,
                log: self.durable.log().clone(),
                changed_from: self.durable.log().last_index().next(),
            };
            self.file.write(&write).map_err(|error| Failure::Disk(self.settings.data.clone(), error))?;
            self.durable.complete(&write);
        }
        Ok(())
    }

    /// Makes this server a member. The `member` file comes last: after a crash before it, the admission is repeated.
    fn record_admission(&self, admission: &Admission) -> Result<(), Failure> {
        let mut terms = admission.peer_terms.clone();
        // A replacement that no peer has met joins as a new server, but still supersedes the old directory.
        let first = if self.member.state().is_replacement { Term(1) } else { Term::ZERO };
        terms.insert(self.settings.id, admission.abstain_until.unwrap_or(first));
        self.admission_terms
            .set(terms)
            .map_err(|error| admission_terms::write_failure(&self.settings.data, &error))?;
        self.identity.adopt(admission.cluster);
        self.member.admit(admission).map_err(|error| self.member.failure(&error))
    }

    /// Returns what this server waits for at its start, before it is a full member.
    fn membership(&self) -> Option<Wait> {
        let state = self.member.state();
        if state.is_new {
            return Some(Wait::Admission(self.settings.peers.keys().copied().collect()));
        }
        state.abstain_until.map(|_| Wait::CatchUp)
    }

    /// Records [`Settings::generation`], if it is set, for a log that began without one.
    fn record_generation(&self) -> Result<(), Failure> {
        let generation = self.settings.generation;
        if generation.is_none() || self.member.state().generation.is_some() {
            return Ok(());
        }
        self.member.update(|state| state.generation = generation).map_err(|error| self.member.failure(&error))
    }

    /// Blocks while a thread asks the peers whether this server, whose data directory is new, may join.
    /// Clients are redirected meanwhile.
    fn await_admission(&self, handles: &mut impl Handles<S>) -> Result<Admission, Failure> {
        let waiter = Arc::new(());
        let MemberFile { known_to, is_replacement, .. } = *self.member.state();
        let mut wait = Wait::Admission(self.settings.peers.keys().copied().collect());
        let newcomer = Newcomer {
            settings: self.settings.clone(),
            member: self.member.clone(),
            known_to,
            is_replacement,
            events: self.events.clone(),
            waiter: Arc::downgrade(&waiter),
        };
        let ask = move || newcomer.request_admission();
        thread::Builder::new().name("admission".into()).spawn(ask).map_err(Failure::Thread)?;
        while handles.poll().is_none() {
            let Ok(event) = self.event_receiver.recv_timeout(handles.max_sleep()) else { continue };
            match event {
                Event::Admission(result) => return result,
                Event::KnownTo(peer) => {
                    let recorded = self.member.update(|state| state.known_to = Some(peer));
                    recorded.map_err(|error| self.member.failure(&error))?;
                }
                Event::Awaited(peers) => {
                    wait = Wait::Admission(peers);
                    handles.set_membership(Some(wait));
                }
                Event::TermRequest(newcomer) => _ = newcomer.try_send(None),
                Event::Status(client) => {
                    client.send_reply(Reply::Done(format!(
                        "{} newcomer term 0 applied 0 {wait}",
                        self.settings.id
                    )));
                }
                Event::Read(client) => client.send_reply(Reply::Redirect(None)),
                Event::Wake => {
                    for (_, client) in self.next_batch.take() {
                        client.send_reply(Reply::Redirect(None));
                    }
                }
                Event::Stop => return Err(Failure::Stopped),
                Event::Packet(_) | Event::Durable(_) | Event::DiskFailed(_) | Event::Replaced(_) => {}
            }
        }
        Err(Failure::Stopped)
    }

    /// Starts the disk thread and the peer threads, and creates the event loop.
    fn into_event_loop(self) -> Result<EventLoop<S>, Failure> {
        let Server {
            settings,
            service,
            mut file,
            durable,
            member,
            admission_terms,
            identity,
            last_contact,
            events,
            event_receiver,
            next_batch,
            listener_handle,
        } = self;
        let report = move |result: Result<_, _>| {
            _ = events.send(result.map_or_else(Event::DiskFailed, Event::Durable))
        };
        let disk = DiskThread::start(move |write| file.write(write), report).map_err(Failure::Thread)?;
        let links = settings.peers.iter().map(|(peer, address)| {
            let (identity, last_contact, journal) =
                (identity.clone(), last_contact[peer].clone(), settings.journal.clone());
            Ok((
                *peer,
                Link::start(
                    identity,
                    admission_terms.clone(),
                    *peer,
                    address.clone(),
                    last_contact,
                    journal,
                    settings.wrapper.clone(),
                )?,
            ))
        });
        let links = links.collect::<io::Result<_>>().map_err(Failure::Thread)?;
        let host = Host {
            transport: TcpTransport { links, watcher: settings.watcher.clone() },
            disk: HostDisk::Thread(disk),
            election_timeout: settings.election_timeout.clone(),
            heartbeat: settings.heartbeat_interval(),
        };
        let (members, options) = (settings.members(), Options::for_service());
        let service = ServiceAdapter::new(service, &settings);
        let mut node = Node::start(settings.id, members, options, durable, host, service);
        node.await_committed_commands();
        node.resume(settings.applied.unwrap_or_default());
        // In a cluster of two, abstaining is unnecessary: the other server has all committed entries.
        if let Some(term) = member.state().abstain_until.filter(|_| settings.peers.len() > 1) {
            node.abstain(term);
        }
        Ok(EventLoop::new(
            node,
            (event_receiver, next_batch),
            listener_handle,
            settings,
            identity,
            member,
            last_contact,
        ))
    }
}

impl<M: StateMachine<Answer: fmt::Display + Send> + Send + 'static> Server<Replicated<M>> {
    /// Runs the server in a new thread, and returns its [`Handle`]. The server still serves TCP clients, until it
    /// is stopped or the last clone of the handle is dropped.
    ///
    /// The handle's commands may be any bytes, up to 250 KiB. Its requests time out after 30 seconds.
    ///
    /// # Errors
    /// Returns [`Failure::Thread`] if the thread cannot be spawned. [`Handle::stopped`] reports later failures.
    pub fn spawn(self) -> Result<Handle<M>, Failure> {
        let (mut status, events) = (Status::recovered(self.settings.id, &self.durable), self.events.clone());
        status.waits_for = self.membership().or(status.waits_for);
        let wake = move || _ = events.try_send(Event::Wake);
        let shared = Shared::new(status, handle_config(&self.settings), now, wake);
        Handle::spawn(shared, |driver| stop_result(&self.run_with(driver))).map_err(Failure::Thread)
    }
}

/// Returns the timeouts and limits of a server's handle.
fn handle_config(settings: &Settings) -> Config {
    let mut config = Config::new(settings.id.number(), settings.members().iter().map(ServerId::number));
    config.election_timeout = settings.election_timeout.clone();
    config.heartbeat = settings.heartbeat_interval();
    config.max_command_bytes = MAX_HANDLE_COMMAND_BYTES;
    config.max_queued_bytes = settings.max_queued_bytes;
    config.max_queue_time = settings.max_queue_time;
    config
}

/// Checks that this server would execute and could replicate a log that it may not have written.
fn check_takeover(settings: &Settings, service: &impl TextService, log: &Log) -> Result<(), String> {
    if service.requires_registration() {
        let applied = settings.applied.unwrap_or_default();
        let needs_to_run =
            |index, command: &[u8]| index > applied && ClusterName::from_command(command).is_none();
        takeover::check_sessions(log, needs_to_run)?;
    }
    if settings.peers.is_empty() {
        return Ok(());
    }
    takeover::check_sizes(log, MAX_COMMAND_BYTES)
}
