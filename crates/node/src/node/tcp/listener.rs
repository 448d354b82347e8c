//! Accepts connections from peers and clients, with limits and timeouts. A connection that violates the
//! protocol is closed.

use super::admission_terms::AdmissionTerms;
use super::announcement::{Announcement, REPLACEMENT_PREFIX, parse_replacement};
use super::event::{Event, PendingRequest};
use super::frames::{
    CLIENT_HANDSHAKE, CLUSTER_REQUEST, MAX_LINE_BYTES, STATUS_REQUEST, invalid_data, read_frame, read_line,
};
use super::identity::{Handshake, Identity, MAX_HANDSHAKE_BYTES, PEER_PREFIX, WELCOME};
use super::member_file::Member;
use super::membership_reply::{MembershipReply, NEWCOMER_PREFIX, PeerState};
use super::next_batch::BatchSender;
use super::peer_link::LastContact;
use super::reply::Reply;
use super::server_log::{self, Journal, Level};
use super::service::{ClientRequest, TextService};
use super::transport::MAX_COMMAND_BYTES;
use super::wrapped_stream::{Stream, Wrapper};
use crate::node::{Packet, TooLarge};
use crate::runtime::oneshot;
use crate::runtime::panics::catch_panic;
use crate::store::{StorageError, storage_error};
use raftglass_raft::{ServerId, Term};
use std::collections::BTreeMap;
use std::io::{self, BufRead as _, BufReader, ErrorKind};
use std::marker::PhantomData;
use std::mem;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::task::Poll;
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// Number of connections allowed beyond the client limit, so that peers can still connect.
pub(super) const RESERVED_CONNECTIONS: usize = 64;

/// Time allowed for a handshake, between two frames of a peer, and for a client to finish a line.
const READ_TIMEOUT: Duration = Duration::from_secs(5);

/// Multiple of `READ_TIMEOUT` for which a client may be idle while the server is well below its client limit.
const IDLE_TIMEOUT_FACTOR: u32 = 60;

/// Time a client may be idle between requests while the server is near its client limit.
const BUSY_IDLE_TIMEOUT: Duration = Duration::from_millis(500);

/// Time to wait for the reply to a request before closing the client's connection. The node's own request
/// timeout is a little shorter.
const REPLY_TIMEOUT: Duration = Duration::from_secs(40);

/// Accepts connections, and holds the state that their threads share.
pub(super) struct Acceptor<S> {
    pub(super) identity: Arc<Identity>,
    pub(super) member: Arc<Member>,
    pub(super) admission_terms: Arc<AdmissionTerms>,
    /// The setting [`generation`](super::Settings::generation).
    pub(super) generation: Option<u64>,
    pub(super) events: SyncSender<Event>,
    pub(super) commands: BatchSender<PendingRequest>,
    /// Time of the last contact with each peer.
    pub(super) last_contact: BTreeMap<ServerId, Arc<LastContact>>,
    /// Current number of connections from each peer.
    pub(super) peer_connections: BTreeMap<ServerId, AtomicUsize>,
    /// Current number of client connections.
    pub(super) clients: AtomicUsize,
    /// Maximum number of client connections.
    pub(super) max_clients: usize,
    pub(super) journal: Journal,
    pub(super) wrapper: Option<Wrapper>,
    /// Recently logged connection errors, used to suppress duplicates.
    pub(super) recent_errors: server_log::RecentLines,
    pub(super) service: PhantomData<fn() -> S>,
}

impl<S: TextService + 'static> Acceptor<S> {
    /// Starts the thread that accepts connections. The thread stops when the returned handle is dropped.
    pub(super) fn start(self, listener: TcpListener) -> io::Result<ListenerHandle> {
        let (address, shutdown) = (listener.local_addr()?, Arc::new(AtomicBool::new(false)));
        let (acceptor, thread_shutdown) = (Arc::new(self), shutdown.clone());
        let thread = thread::Builder::new().name("listener".into()).spawn(move || {
            loop {
                let accepted = listener.accept();
                if thread_shutdown.load(Ordering::Relaxed) {
                    return;
                }
                let accepted = accepted.and_then(|(stream, _)| Acceptor::accept(&acceptor, stream));
                if let Err(error) = accepted {
                    acceptor.warn_once(&format!("cannot accept a connection: {error}"));
                    thread::park_timeout(Duration::from_millis(100));
                }
            }
        })?;
        Ok(ListenerHandle { address, shutdown, thread: Some(thread) })
    }

    /// Logs a warning, unless the same line was logged since a peer was last accepted.
    fn warn_once(&self, line: &str) {
        if self.recent_errors.is_new(line) {
            self.journal.log(Level::Warn, self.identity.id, line);
        }
    }

    /// Spawns a thread to serve a new connection, or returns an error if there are too many connections.
    fn accept(acceptor: &Arc<Acceptor<S>>, stream: TcpStream) -> io::Result<()> {
        // Each connection holds one reference, and the listener thread holds another.
        if Arc::strong_count(acceptor) > acceptor.max_clients.saturating_add(RESERVED_CONNECTIONS) {
            return Err(io::Error::other("too many connections"));
        }
        let acceptor = acceptor.clone();
        thread::Builder::new().name("connection".into()).spawn(move || {
            let from =
                stream.peer_addr().map_or_else(|_| String::new(), |from| format!(" from {}", from.ip()));
            if let Err(error) = acceptor.serve(stream)
                && error.kind() == ErrorKind::InvalidData
            {
                acceptor.warn_once(&format!("closed a connection{from}: {error}"));
            }
        })?;
        Ok(())
    }

    fn serve(&self, stream: TcpStream) -> io::Result<()> {
        let mut stream = BufReader::new(Stream::accepted(stream, READ_TIMEOUT, self.wrapper.as_ref())?);
        let Some(handshake) = read_line(&mut stream, MAX_HANDSHAKE_BYTES)? else { return Ok(()) };
        if let Some(peer) = handshake.strip_prefix(PEER_PREFIX) {
            return self.serve_peer(peer, stream);
        }
        if let Some(newcomer) = handshake.strip_prefix(NEWCOMER_PREFIX) {
            return self.serve_newcomer(newcomer, stream.get_mut());
        }
        if let Some((term, peer)) = handshake.strip_prefix(REPLACEMENT_PREFIX).and_then(parse_replacement) {
            return self.serve_replacement(term, peer, stream.get_mut());
        }
        if handshake != CLIENT_HANDSHAKE {
            return Err(invalid_data("invalid handshake"));
        }
        let (_slot, others) = ConnectionSlot::acquire(&self.clients);
        if others < self.max_clients {
            return self.serve_client(stream);
        }
        // Read the request first: closing a socket with unread data would also discard the reply.
        stream.get_mut().set_read_timeout(BUSY_IDLE_TIMEOUT)?;
        read_line(&mut stream, MAX_LINE_BYTES)?;
        stream.get_mut().write_line(Reply::Full(self.max_clients))
    }

    /// Parses and validates a server's handshake. On failure, sends the reason to the other side and returns
    /// an error.
    fn check_handshake(&self, handshake: &str, stream: &mut Stream) -> io::Result<Handshake> {
        let checked = match Handshake::parse(handshake) {
            Some(handshake) => self.identity.check(&handshake).map(|()| handshake),
            None => Err(format!(
                "`{PEER_PREFIX}{handshake}` is no greeting of this version: run the same on all servers"
            )),
        };
        checked.or_else(|reason| {
            stream.write_line(&reason)?;
            Err(invalid_data(reason))
        })
    }

    /// Replies to a server that has an empty data directory and asks to join. The reply holds this server's
    /// term and the peers from which it has ever accepted a connection, which shows the asker whether it has
    /// run before.
    fn serve_newcomer(&self, handshake: &str, stream: &mut Stream) -> io::Result<()> {
        let handshake = self.check_handshake(handshake, stream)?;
        let (term_sender, term) = sync_channel(1);
        self.send_event(Event::TermRequest(term_sender))?;
        let term = term.recv_timeout(READ_TIMEOUT).map_err(|_| ErrorKind::TimedOut)?;
        let file = self.member.state().clone();
        let is_connected = self.peer_connections[&handshake.from].load(Ordering::Relaxed) > 0;
        let reply = match term {
            Some(term) => {
                // An earlier replacement may have announced itself, and never have sent a packet.
                let (earlier, mut met) = (self.admission_terms.of(handshake.from), self.member.met());
                if earlier > Term::ZERO {
                    met.insert(handshake.from);
                }
                let is_catching_up = file.abstain_until.is_some();
                let state = PeerState::Member { term: term.max(earlier), met, is_catching_up };
                let admitted = Some(self.admission_terms.of(self.identity.id));
                MembershipReply { state, generation: file.generation, admitted, is_connected }
            }
            None => {
                let state =
                    PeerState::Newcomer { replace: file.is_replacement, has_run: file.known_to.is_some() };
                MembershipReply { state, generation: self.generation, admitted: None, is_connected }
            }
        };
        stream.write_line(reply.format(&self.identity.handshake(handshake.from)))
    }

    /// Stores the term in which a peer is about to join as a replacement, and confirms that.
    fn serve_replacement(&self, term: Term, handshake: &str, stream: &mut Stream) -> io::Result<()> {
        let handshake = self.check_handshake(handshake, stream)?;
        if self.member.state().is_new {
            return stream.write_line(format_args!("{} has not joined the cluster", self.identity.id));
        }
        self.accept_admission_term(handshake.from, term, stream)?;
        stream.write_line(WELCOME)
    }

    /// Durably records the admission term of `peer`. Fails if its directory has been replaced by a later one.
    fn accept_admission_term(&self, peer: ServerId, term: Term, stream: &mut Stream) -> io::Result<()> {
        let highest = self.admission_terms.raise(peer, term);
        let highest = highest.map_err(|error| self.report_unrecorded(peer, &error, stream))?;
        if term < highest {
            return Err(invalid_data(format!(
                "{peer} runs on a directory that has been replaced. Stop it, and start it with the directory that replaced it"
            )));
        }
        Ok(())
    }

    /// Fails if the directory at either end of a connection from `peer` has been replaced. If it is this server's, also
    /// stops the server.
    fn check_announcement(&self, peer: ServerId, terms: Announcement, stream: &mut Stream) -> io::Result<()> {
        self.accept_admission_term(peer, terms.sender, stream)?;
        if self.admission_terms.of(self.identity.id) < terms.receiver {
            self.send_event(Event::Replaced(peer))?;
            return Err(ErrorKind::ConnectionAborted.into());
        }
        Ok(())
    }

    /// Completes a peer's handshake and forwards its packets to the event loop.
    fn serve_peer(&self, handshake: &str, mut stream: BufReader<Stream>) -> io::Result<()> {
        let handshake = self.check_handshake(handshake, stream.get_mut())?;
        let peer = handshake.from;
        let last_contact =
            self.last_contact.get(&peer).ok_or_else(|| invalid_data(format!("{peer} is not a peer")))?;
        if let Err(error) = self.member.record_met(peer) {
            return Err(self.report_unrecorded(peer, &error, stream.get_mut()));
        }
        let (_slot, _) = ConnectionSlot::acquire(&self.peer_connections[&peer]);
        stream.get_mut().write_line(WELCOME)?;
        last_contact.record_handshake();
        let (mut announcement, mut is_first_frame) = (None, true);
        loop {
            let mut frame = self.read_packet(peer, &mut stream)?;
            if let Some(terms) = frame.as_ref().and_then(Announcement::from_packet) {
                (announcement, frame) = (Some(terms), None);
            }
            last_contact.record_frame();
            // A new server ignores all frames until its peers have admitted it.
            if self.member.state().is_new {
                continue;
            }
            // Since the last frame, this server may have learned its cluster's name, or of a replacement of the peer.
            self.identity.adopt(handshake.cluster);
            self.identity.check(&handshake).map_err(invalid_data)?;
            if let Some(terms) = announcement {
                self.check_announcement(peer, terms, stream.get_mut())?;
            }
            if mem::take(&mut is_first_frame) {
                self.recent_errors.clear();
            }
            if let Some(packet) = frame {
                self.send_event(Event::Packet(packet))?;
            }
        }
    }

    /// Reads a frame, and checks that its packet, if any, is from `peer` to this server.
    fn read_packet(&self, peer: ServerId, stream: &mut BufReader<Stream>) -> io::Result<Option<Packet>> {
        let Some(packet) = read_frame(stream)? else { return Ok(None) };
        let (from, to) = (packet.from(), packet.to());
        if from != peer || to != self.identity.id {
            return Err(invalid_data(format!("{peer} sent a message from {from} to {to}")));
        }
        Ok(Some(packet))
    }

    /// Sends `peer` the reason why it could not be recorded, and returns that reason. A full disk also stops the
    /// server, as it does at any other write. Other errors, such as a lack of file descriptors, may pass.
    fn report_unrecorded(&self, peer: ServerId, error: &io::Error, stream: &mut Stream) -> io::Error {
        let reason = format!("{} cannot record {peer} in its data directory: {error}", self.identity.id);
        let _ = stream.write_line(&reason);
        if storage_error("", error) == StorageError::Full {
            let _ = self.send_event(Event::DiskFailed(StorageError::Full));
        }
        invalid_data(reason)
    }

    /// Serves a client's requests, one at a time.
    fn serve_client(&self, mut stream: BufReader<Stream>) -> io::Result<()> {
        let mut has_asked = false;
        while self.wait_for_request(&mut stream, has_asked)?
            && let Some(line) = read_line(&mut stream, MAX_LINE_BYTES)?
        {
            has_asked = line != CLUSTER_REQUEST;
            let (reply_sender, reply_receiver) = oneshot::channel();
            self.dispatch(PendingRequest { line, reply_sender })?;
            // The outcome of the command is unknown. Closing the connection signals that to the client.
            let Poll::Ready(Some(reply)) = reply_receiver.wait_timeout(REPLY_TIMEOUT) else { return Ok(()) };
            stream.get_mut().write_line(reply)?;
        }
        Ok(())
    }

    /// Passes a client's request to the event loop, or replies to it at once.
    fn dispatch(&self, request: PendingRequest) -> io::Result<()> {
        if request.line == STATUS_REQUEST {
            return self.send_event(Event::Status(request));
        }
        if request.line == CLUSTER_REQUEST {
            let name = self.identity.name();
            request.send_reply(name.map_or(Reply::Redirect(None), |name| Reply::Done(name.to_string())));
            return Ok(());
        }
        match Self::parse_request(&request.line) {
            Ok(ClientRequest::Command(command)) => {
                if self.commands.push(command, request) {
                    self.send_event(Event::Wake)?;
                }
            }
            Ok(ClientRequest::Read) => self.send_event(Event::Read(request))?,
            Err(reason) => request.send_reply(Reply::Bad(reason)),
        }
        Ok(())
    }

    /// Parses a request for the service, or returns the reason why it is invalid.
    fn parse_request(line: &str) -> Result<ClientRequest, String> {
        if line.contains('\0') {
            return Err("a line cannot contain a zero byte".into());
        }
        match catch_panic(|| S::parse_request(line)).map_err(|panic| panic.to_string())?? {
            ClientRequest::Command(command) if command.len() > MAX_COMMAND_BYTES => {
                Err(TooLarge { bytes: command.len(), most: MAX_COMMAND_BYTES }.to_string())
            }
            request => Ok(request),
        }
    }

    /// Waits for a client's next request. Returns `false` if the client closes the connection or is idle for
    /// too long. `has_asked` is whether the client has already made a request, in which case it gets a
    /// shorter timeout near the client limit.
    fn wait_for_request(&self, stream: &mut BufReader<Stream>, has_asked: bool) -> io::Result<bool> {
        let is_near_limit = || self.clients.load(Ordering::Relaxed) > self.max_clients / 7 * 6;
        let use_short_timeout = has_asked && is_near_limit();
        stream.get_mut().set_read_timeout(if use_short_timeout {
            BUSY_IDLE_TIMEOUT
        } else {
            READ_TIMEOUT
        })?;
        for _ in 0..IDLE_TIMEOUT_FACTOR {
            match stream.fill_buf() {
                Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut) => {}
                result => return result.map(|bytes| !bytes.is_empty()),
            }
            if is_near_limit() {
                break;
            }
        }
        Ok(false)
    }

    /// Sends an event to the event loop. Blocks while the queue is full, which applies backpressure to peers
    /// and clients.
    fn send_event(&self, event: Event) -> io::Result<()> {
        self.events.send(event).map_err(|_| ErrorKind::BrokenPipe.into())
    }
}

/// Handle to the listener thread. Dropping it stops the thread and releases the address.
pub(super) struct ListenerHandle {
    pub(super) address: SocketAddr,
    shutdown: Arc<AtomicBool>,
    thread: Option<JoinHandle<()>>,
}

impl Drop for ListenerHandle {
    fn drop(&mut self) {
        self.shutdown.store(true, Ordering::Relaxed);
        let mut address = self.address;
        if address.ip().is_unspecified() {
            address.set_ip(if address.is_ipv4() {
                Ipv4Addr::LOCALHOST.into()
            } else {
                Ipv6Addr::LOCALHOST.into()
            });
        }
        // Wake the thread, which is blocked in `accept`.
        if TcpStream::connect_timeout(&address, READ_TIMEOUT).is_ok() {
            let _ = self.thread.take().map(JoinHandle::join);
        }
    }
}

/// A guard that counts one connection until it is dropped.
struct ConnectionSlot<'a>(&'a AtomicUsize);

impl ConnectionSlot<'_> {
    /// Increments `count`. Returns the guard and the previous count.
    fn acquire(count: &AtomicUsize) -> (ConnectionSlot<'_>, usize) {
        let others = count.fetch_add(1, Ordering::Relaxed);
        (ConnectionSlot(count), others)
    }
}

impl Drop for ConnectionSlot<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}
