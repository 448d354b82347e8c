//! Whoever connects: peers, clients, strangers. Nobody is believed, waited for without end, or let in without
//! number; a connection that says what it should not is closed.

use super::event::{Asker, Event};
use super::frames::{CLIENT, CLUSTER, LONGEST_LINE, STATUS, invalid, read_frame, read_line};
use super::identity::{Greeting, Identity, LONGEST_GREETING, PEER, WELCOME};
use super::journal::{self, Journal, Level};
use super::link::LastContact;
use super::member::Member;
use super::newcomer::{self, MembershipReply, NEWCOMER};
use super::panics::caught;
use super::reply::Reply;
use super::service::{ClientRequest, TextService};
use super::stream::{Stream, Wrapper};
use raftglass_raft::ServerId;
use std::collections::BTreeMap;
use std::io::{self, BufRead as _, BufReader, ErrorKind};
use std::marker::PhantomData;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// The connections that are not clients': peers always find room.
const OTHERS: usize = 64;

/// How long a newcomer may take to say who he is, a peer may be silent, and a client may take to say a line.
const SILENCE: Duration = Duration::from_secs(5);

/// How many times as long a client may think while there is no crowd.
const THOUGHTS: u32 = 60;

/// How long it may think between two lines in a crowd.
const HURRY: Duration = Duration::from_millis(500);

/// How long a client waits for what may never be decided, before it is let go. The node gives it up a little earlier.
const UNDECIDED: Duration = Duration::from_secs(40);

/// Accepts connections, and holds what each of them needs.
pub(super) struct Acceptor<S> {
    pub(super) me: Arc<Identity>,
    pub(super) member: Arc<Member>,
    pub(super) events: SyncSender<Event>,
    /// When each peer was heard last.
    pub(super) heard: BTreeMap<ServerId, Arc<LastContact>>,
    pub(super) clients: AtomicUsize,
    /// How many there may be.
    pub(super) most_clients: usize,
    pub(super) journal: Journal,
    pub(super) wrapper: Option<Wrapper>,
    /// Whom it has turned away, and why.
    pub(super) refused: journal::RecentLines,
    pub(super) service: PhantomData<fn() -> S>,
}

impl<S: TextService + 'static> Acceptor<S> {
    /// Starts the thread that lets connections in, until what this returns is dropped.
    pub(super) fn open(self, listener: TcpListener) -> io::Result<Listening> {
        let (address, is_over) = (listener.local_addr()?, Arc::new(AtomicBool::new(false)));
        let (door, ends) = (Arc::new(self), is_over.clone());
        let thread = thread::Builder::new().name("door".into()).spawn(move || {
            loop {
                let arrived = listener.accept();
                if ends.load(Ordering::Relaxed) {
                    return;
                }
                let arrived = arrived.and_then(|(stream, _)| Acceptor::let_in(&door, stream));
                if let Err(error) = arrived {
                    door.note_once(&format!("cannot accept a connection: {error}"));
                    thread::park_timeout(Duration::from_millis(100));
                }
            }
        })?;
        Ok(Listening { address, is_over, thread: Some(thread) })
    }

    /// A line that the journal has once, until the next peer is welcome.
    fn note_once(&self, line: &str) {
        if self.refused.is_new(line) {
            self.journal.log(Level::Warn, self.me.id, line);
        }
    }

    fn let_in(door: &Arc<Acceptor<S>>, stream: TcpStream) -> io::Result<()> {
        // Each connection holds one reference, the door itself another.
        if Arc::strong_count(door) > door.most_clients.saturating_add(OTHERS) {
            return Err(io::Error::other("too many connections"));
        }
        let door = door.clone();
        thread::Builder::new().name("connection".into()).spawn(move || {
            let from =
                stream.peer_addr().map_or_else(|_| String::new(), |from| format!(" from {}", from.ip()));
            if let Err(error) = door.serve(stream)
                && error.kind() == ErrorKind::InvalidData
            {
                door.note_once(&format!("closed a connection{from}: {error}"));
            }
        })?;
        Ok(())
    }

    fn serve(&self, stream: TcpStream) -> io::Result<()> {
        let mut stream = BufReader::new(Stream::accepted(stream, SILENCE, self.wrapper.as_ref())?);
        let Some(greeting) = read_line(&mut stream, LONGEST_GREETING)? else { return Ok(()) };
        if let Some(peer) = greeting.strip_prefix(PEER) {
            return self.hear(peer, stream);
        }
        if let Some(newcomer) = greeting.strip_prefix(NEWCOMER) {
            return self.inform(newcomer, stream.get_mut());
        }
        if greeting != CLIENT {
            return Err(invalid("invalid handshake"));
        }
        let (_seat, others) = Seat::take(&self.clients);
        if others < self.most_clients {
            return self.answer(stream);
        }
        // What it has said is taken first: a connection that is closed before loses the reply, too.
        stream.get_ref().wait_for(HURRY)?;
        read_line(&mut stream, LONGEST_LINE)?;
        stream.get_mut().say(Reply::Full(self.most_clients))
    }

    /// What a server of this cluster says first; anybody else is told why it is not let in.
    fn greeted(&self, greeting: &str, stream: &mut Stream) -> io::Result<Greeting> {
        let checked = match Greeting::parse(greeting) {
            Some(greeting) => self.me.check(&greeting).map(|()| greeting),
            None => {
                Err(format!("`{PEER}{greeting}` is no greeting of this version: run the same on all servers"))
            }
        };
        checked.or_else(|why| {
            stream.say(&why)?;
            Err(invalid(why))
        })
    }

    /// Tells a newcomer whether it was here before.
    fn inform(&self, greeting: &str, stream: &mut Stream) -> io::Result<()> {
        let greeting = self.greeted(greeting, stream)?;
        let (asked, term) = sync_channel(1);
        self.tell(Event::Term(asked))?;
        let term = term.recv_timeout(SILENCE).map_err(|_| ErrorKind::TimedOut)?;
        let known = term.map_or(MembershipReply::Newcomer, |term| MembershipReply::Member {
            term,
            met: self.member.met(),
        });
        stream.say(newcomer::answer(known, &self.me.greeting(greeting.from)))
    }

    /// Passes on what a peer sends.
    fn hear(&self, greeting: &str, mut stream: BufReader<Stream>) -> io::Result<()> {
        let greeting = self.greeted(greeting, stream.get_mut())?;
        let peer = greeting.from;
        let heard = self.heard.get(&peer).ok_or_else(|| invalid(format!("{peer} is not a peer")))?;
        let unnoted = |error| invalid(format!("cannot record {peer} in the member file: {error}"));
        self.member.meet(peer).map_err(unnoted)?;
        stream.get_mut().say(WELCOME)?;
        self.refused.forget();
        heard.greeting();
        loop {
            let frame = read_frame(&mut stream)?;
            heard.word();
            // The server may have learned since what its cluster is called.
            self.me.check(&greeting).map_err(invalid)?;
            let Some(packet) = frame else { continue };
            let (from, to) = (packet.from(), packet.to());
            if from != peer || to != self.me.id {
                return Err(invalid(format!("{peer} sent a message from {from} to {to}")));
            }
            // It takes nothing from anybody until the others have let it in.
            if self.member.standing().is_new {
                continue;
            }
            self.tell(Event::Packet(packet))?;
        }
    }

    /// Answers a client, one request after the other.
    fn answer(&self, mut stream: BufReader<Stream>) -> io::Result<()> {
        let mut has_asked = false;
        while self.is_awaited(&mut stream, has_asked)?
            && let Some(line) = read_line(&mut stream, LONGEST_LINE)?
        {
            has_asked = line != CLUSTER;
            let (connection, answer) = sync_channel(1);
            let asker = Asker { line, connection };
            let event = match self.asked(asker) {
                Ok(event) => event,
                Err(reply) => {
                    stream.get_mut().say(reply)?;
                    continue;
                }
            };
            self.tell(event)?;
            // Whether the command will be done is not known: the end of the connection says that.
            let Ok(answer) = answer.recv_timeout(UNDECIDED) else { return Ok(()) };
            stream.get_mut().say(answer)?;
        }
        Ok(())
    }

    /// What the server has to do for a client, or what it is told at once.
    fn asked(&self, asker: Asker) -> Result<Event, Reply> {
        if asker.line == STATUS {
            return Ok(Event::Status(asker));
        }
        if asker.line == CLUSTER {
            return Err(self.me.name().map_or(Reply::Redirect(None), |name| Reply::Done(name.to_string())));
        }
        if asker.line.contains('\0') {
            return Err(Reply::Bad("a line cannot contain a zero byte".into()));
        }
        match caught(|| S::asked(&asker.line)) {
            Ok(Ok(ClientRequest::Command(command))) => Ok(Event::Command(command, asker)),
            Ok(Ok(ClientRequest::Read)) => Ok(Event::Read(asker)),
            Ok(Err(why)) => Err(Reply::Bad(why)),
            Err(panic) => Err(Reply::Bad(panic.to_string())),
        }
    }

    /// Waits for a client to say something; `false` once it has been silent for too long.
    fn is_awaited(&self, stream: &mut BufReader<Stream>, has_asked: bool) -> io::Result<bool> {
        let is_crowded = || self.clients.load(Ordering::Relaxed) > self.most_clients / 7 * 6;
        let hurries = has_asked && is_crowded();
        stream.get_ref().wait_for(if hurries { HURRY } else { SILENCE })?;
        for _ in 0..THOUGHTS {
            match stream.fill_buf() {
                // The last one: the process was stopped for a moment.
                Err(error)
                    if matches!(
                        error.kind(),
                        ErrorKind::WouldBlock | ErrorKind::TimedOut | ErrorKind::Interrupted
                    ) => {}
                said => return said.map(|bytes| !bytes.is_empty()),
            }
            if is_crowded() {
                break;
            }
        }
        Ok(false)
    }

    /// Waits while the server has too much to do: its peers and clients then wait or drop.
    fn tell(&self, event: Event) -> io::Result<()> {
        self.events.send(event).map_err(|_| ErrorKind::BrokenPipe.into())
    }
}

/// An address at which a server listens. It is free again when this is dropped.
pub(super) struct Listening {
    pub(super) address: SocketAddr,
    is_over: Arc<AtomicBool>,
    thread: Option<JoinHandle<()>>,
}

impl Drop for Listening {
    fn drop(&mut self) {
        self.is_over.store(true, Ordering::Relaxed);
        let mut address = self.address;
        if address.ip().is_unspecified() {
            address.set_ip(if address.is_ipv4() {
                Ipv4Addr::LOCALHOST.into()
            } else {
                Ipv6Addr::LOCALHOST.into()
            });
        }
        // Its thread waits for a connection.
        if TcpStream::connect_timeout(&address, SILENCE).is_ok() {
            let _ = self.thread.take().map(JoinHandle::join);
        }
    }
}

/// A client's place, which is free again when this is dropped.
struct Seat<'a>(&'a AtomicUsize);

impl Seat<'_> {
    /// Takes one; with how many others there are.
    fn take(clients: &AtomicUsize) -> (Seat<'_>, usize) {
        let others = clients.fetch_add(1, Ordering::Relaxed);
        (Seat(clients), others)
    }
}

impl Drop for Seat<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}
