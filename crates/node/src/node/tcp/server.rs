//! A server from its start on: its directory, its address, its threads.

use super::disk::Disk;
use super::door::{Acceptor, Listening};
use super::event::Event;
use super::failure::Failure;
use super::host::Host;
use super::identity::Identity;
use super::journal::{Level, RecentLines};
use super::link::{LastContact, Link};
use super::member::{self, Member};
use super::named::NamedService;
use super::newcomer;
use super::reply::Reply;
use super::running::Running;
use super::service::TextService;
use super::settings::Settings;
use super::stopper::Stopper;
use crate::node::Node;
use crate::store::LogFile;
use raftglass_raft::{Durable, Index, Log, Options, ServerId, Term, Write};
use std::collections::BTreeMap;
use std::fmt;
use std::io;
use std::marker::PhantomData;
use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;

/// The most events that wait for the server.
const QUEUE: usize = 1024;

/// A server: a service, replicated, that listens.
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
    identity: Arc<Identity>,
    /// When each peer was heard last.
    heard: BTreeMap<ServerId, Arc<LastContact>>,
    events: SyncSender<Event>,
    happened: Receiver<Event>,
    listening: Listening,
}

impl<S: TextService> fmt::Debug for Server<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server").field("settings", &self.settings).finish_non_exhaustive()
    }
}

impl<S: TextService + 'static> Server<S> {
    /// Makes a server of what its disk holds, with a service that has applied nothing, and opens its address last: who can reach
    /// it finds it running as soon as it [runs](Server::run).
    ///
    /// # Errors
    /// [`Failure`].
    pub fn start(mut settings: Settings, service: S) -> Result<Server<S>, Failure> {
        // Who has one list for all servers may give each of them the whole.
        settings.peers.remove(&settings.id);
        let (file, durable, member) = recover(&settings)?;
        let listening = |error| Failure::Listen(settings.listen.clone(), error);
        let listener = TcpListener::bind(&settings.listen).map_err(listening)?;
        let (events, happened) = sync_channel(QUEUE);
        let name = member.standing().cluster;
        let (member, identity) =
            (Arc::new(member), Arc::new(Identity::new(settings.id, settings.members(), name)));
        let heard: BTreeMap<_, Arc<LastContact>> =
            settings.peers.keys().map(|peer| (*peer, Arc::default())).collect();
        let door = Acceptor {
            me: identity.clone(),
            member: member.clone(),
            events: events.clone(),
            heard: heard.clone(),
            clients: AtomicUsize::new(0),
            most_clients: settings.clients,
            journal: settings.journal.clone(),
            wrapper: settings.wrapper.clone(),
            refused: RecentLines::default(),
            service: PhantomData::<fn() -> S>,
        };
        let listening = door.open(listener).map_err(Failure::Thread)?;
        Ok(Server { settings, service, file, durable, member, identity, heard, events, happened, listening })
    }

    /// Where it listens.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.listening.address
    }

    /// What stops it from another thread.
    #[must_use]
    pub fn stopper(&self) -> Stopper {
        Stopper(self.events.clone())
    }

    /// Runs until something fails or it is [stopped](Server::stopper). Its directory and its address are free then.
    pub fn run(mut self) -> Failure {
        match self.begin().and_then(|()| self.into_running()) {
            Ok(running) => running.run(),
            Err(failure) => failure,
        }
    }

    /// Waits until the others have let this server in, if its disk is new.
    fn begin(&mut self) -> Result<(), Failure> {
        if self.member.standing().is_new {
            let term = self.ask_others()?;
            let applied = self.settings.applied.unwrap_or_default();
            // The service would skip as many entries of the new log.
            if term.is_none() && applied > Index::ZERO {
                return Err(Failure::NoLog(self.settings.data.clone(), applied));
            }
            self.member
                .let_in(term, self.identity.believed())
                .map_err(|error| self.member.failure(&error))?;
            let what = if term.is_some() {
                "replaces the lost data"
            } else {
                "has no Raft state; starting as a new server"
            };
            let (id, data) = (self.settings.id, self.settings.data.display());
            self.settings.journal.log(Level::Info, id, format_args!("{data} {what}"));
        }
        let behind = self.member.standing().abstains;
        if let Some(term) = behind.filter(|term| self.durable.term() < *term) {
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

    /// Behind which term this server begins with a replaced disk.
    fn ask_others(&self) -> Result<Option<Term>, Failure> {
        let waits = Arc::new(());
        let (me, settings) = (self.identity.clone(), self.settings.clone());
        let (events, waiting) = (self.events.clone(), Arc::downgrade(&waits));
        let ask = move || {
            if let Some(begins) = newcomer::ask(&me, &settings, &waiting) {
                let _ = events.send(Event::Begins(begins));
            }
        };
        thread::Builder::new().name("newcomer".into()).spawn(ask).map_err(Failure::Thread)?;
        for event in &self.happened {
            match event {
                Event::Begins(begins) => return begins,
                Event::Term(newcomer) => _ = newcomer.try_send(None),
                Event::Status(client) => {
                    client.tell(Reply::Done(format!("{} newcomer term 0 applied 0", self.settings.id)));
                }
                Event::Command(_, client) | Event::Read(client) => client.tell(Reply::Redirect(None)),
                Event::Stop => return Err(Failure::Stopped),
                Event::Packet(_) | Event::Durable(_) | Event::DiskFailed(_) => {}
            }
        }
        Err(Failure::Alone)
    }

    /// Starts the threads that write and send.
    fn into_running(self) -> Result<Running<S>, Failure> {
        let Server { settings, service, file, durable, member, identity, heard, events, happened, listening } =
            self;
        let disk = Disk::start(file, durable.clone(), events).map_err(Failure::Thread)?;
        let links = settings.peers.iter().map(|(peer, address)| {
            let (me, heard, journal) = (identity.clone(), heard[peer].clone(), settings.journal.clone());
            Ok((*peer, Link::start(me, *peer, address.clone(), heard, journal, settings.wrapper.clone())?))
        });
        let links = links.collect::<io::Result<_>>().map_err(Failure::Thread)?;
        let host = Host::new(&settings, links, disk);
        let (members, options) = (settings.members(), Options::for_service());
        let service = NamedService::new(service, settings.watcher.clone(), settings.applied.is_some());
        let mut node = Node::start(settings.id, members, options, durable, host, service);
        node.resume(settings.applied.unwrap_or_default());
        // Of two servers, the other has all that is committed.
        if let Some(term) = member.standing().abstains.filter(|_| settings.peers.len() > 1) {
            node.abstain(term);
        }
        Ok(Running::new(node, happened, listening, settings, identity, member))
    }
}

/// What the disk holds. A new one gets a first state before the server does anything: it is never taken for new again.
fn recover(settings: &Settings) -> Result<(LogFile, Durable, Member), Failure> {
    let Settings { id, data, .. } = settings;
    if settings.existing && !data.is_dir() {
        return Err(Failure::NoDisk(data.clone()));
    }
    // Before anything else is there, a start makes the lock.
    let is_left = data.join(member::FILE).exists() && !data.join("lock").exists();
    let mut file = LogFile::open(data).map_err(Failure::Directory)?;
    let ours = |file: &str| file.strip_suffix(".new").unwrap_or(file) == member::FILE;
    let foreign: Vec<&str> = file.foreign().iter().map(String::as_str).filter(|file| !ours(file)).collect();
    if !foreign.is_empty() {
        let line = format!("unknown files in {}: {}", data.display(), foreign.join(", "));
        settings.journal.log(Level::Warn, *id, line);
    }
    let durable =
        file.recover().map_err(|corruption| Failure::Corrupt(file.path_of(&corruption.cell), corruption))?;
    let new = file.is_new();
    if new && (settings.existing || is_left) {
        let _ = is_left.then(|| std::fs::remove_file(data.join("lock")));
        return Err(Failure::NoDisk(data.clone()));
    }
    // What has neither voted nor stored anything may still become another's.
    let unused = durable.term() == Term::ZERO && durable.log().last_index() == Index::ZERO;
    let member = Member::open(settings, new, unused)?;
    if let Some(owner) = file.owner().filter(|owner| owner != id && !unused) {
        return Err(Failure::Foreign(file.path_of("log"), owner));
    }
    file.set_owner(*id);
    if new {
        let first = Write { term: Term::ZERO, vote: None, log: Log::default(), changed_from: Index(1) };
        file.write(&first).map_err(|error| Failure::Disk(data.clone(), error))?;
    }
    Ok((file, durable, member))
}
