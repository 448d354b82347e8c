//! The outgoing connection to a peer. After the handshake, data flows only to the peer. Messages that cannot
//! be sent now are dropped, and the algorithm resends them.

use super::admission_terms::AdmissionTerms;
use super::announcement::Announcement;
use super::frames::{append_frame, read_line};
use super::identity::{Handshake, Identity, MAX_HANDSHAKE_BYTES, WELCOME};
use super::server_log::{Journal, Level};
use super::wrapped_stream::{Stream, Wrapper};
use crate::node::Packet;
use crate::runtime::time::instant_now;
use raftglass_raft::ServerId;
use std::io::{self, BufReader, ErrorKind, Write as _};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

/// Maximum number of messages queued for a peer. A full window of small commands takes 1,024 messages.
const QUEUE_CAPACITY: usize = 2048;

/// Idle time after which a keep-alive frame is sent.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(1);

/// Time without traffic from a peer after which its connection is reopened. TCP alone takes minutes to detect
/// a silently dropped connection.
const PEER_TIMEOUT: Duration = Duration::from_secs(5);

/// Timeout for connecting to a peer, and for each read or write.
const IO_TIMEOUT: Duration = Duration::from_secs(1);

/// Delay before reconnecting after a failure.
const RECONNECT_DELAY: Duration = Duration::from_millis(100);

/// Size in bytes up to which queued frames are combined into one write.
const BATCH_BYTES: usize = 64 * 1024;

/// Handle to the thread that sends packets to one peer.
pub(super) struct Link {
    queue: SyncSender<Packet>,
}

impl Link {
    /// Starts the thread that maintains the connection to `peer`.
    pub(super) fn start(
        identity: Arc<Identity>,
        admission_terms: Arc<AdmissionTerms>,
        peer: ServerId,
        address: String,
        last_contact: Arc<LastContact>,
        journal: Journal,
        wrapper: Option<Wrapper>,
    ) -> io::Result<Link> {
        let (queue, receiver) = sync_channel(QUEUE_CAPACITY);
        let (last_error, last_sent) = (String::new(), instant_now());
        let sender = SenderThread {
            identity,
            admission_terms,
            peer,
            address,
            receiver,
            last_contact,
            journal,
            wrapper,
            last_error,
            last_sent,
            stream: None,
        };
        thread::Builder::new().name(format!("to {peer}")).spawn(move || sender.run())?;
        Ok(Link { queue })
    }

    /// Queues a packet, or drops it if the queue is full.
    pub(super) fn send(&self, packet: Packet) {
        let _ = self.queue.try_send(packet);
    }
}

/// The times of the last frame and of the last handshake received from a peer.
pub(super) struct LastContact(Mutex<(Instant, Instant)>);

impl LastContact {
    /// Records that a frame was received from the peer.
    pub(super) fn record_frame(&self) {
        self.times().0 = instant_now();
    }

    /// Records that the peer has opened a connection.
    pub(super) fn record_handshake(&self) {
        *self.times() = (instant_now(), instant_now());
    }

    /// Returns the time since the peer's last frame or handshake.
    pub(super) fn silence(&self) -> Duration {
        instant_now().saturating_duration_since(self.times().0)
    }

    /// Returns whether an outgoing connection opened at `since` may be dead, because the peer has been silent
    /// for too long or has itself had to reconnect.
    fn may_be_disconnected(&self, since: Instant) -> bool {
        let (last_frame, last_handshake) = *self.times();
        instant_now() > last_frame.max(since) + PEER_TIMEOUT || last_handshake > since + PEER_TIMEOUT
    }

    fn times(&self) -> MutexGuard<'_, (Instant, Instant)> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Default for LastContact {
    fn default() -> LastContact {
        LastContact(Mutex::new((instant_now(), instant_now())))
    }
}

/// An outgoing connection, with the handshake sent on it and the time at which it was established.
struct Connection {
    stream: Stream,
    handshake: Handshake,
    since: Instant,
}

struct SenderThread {
    identity: Arc<Identity>,
    admission_terms: Arc<AdmissionTerms>,
    peer: ServerId,
    address: String,
    receiver: Receiver<Packet>,
    last_contact: Arc<LastContact>,
    journal: Journal,
    wrapper: Option<Wrapper>,
    /// The last logged connection error, kept to avoid logging it repeatedly.
    last_error: String,
    /// Time of the last successful send.
    last_sent: Instant,
    stream: Option<Connection>,
}

impl SenderThread {
    fn run(mut self) {
        loop {
            let first = match self.receiver.recv_timeout(KEEP_ALIVE_INTERVAL) {
                Ok(message) => Some(message),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => return,
            };
            if self.send_batch(first).is_err() {
                self.stream = None;
                self.discard_for(RECONNECT_DELAY);
            }
        }
    }

    /// Sends `first`, or a keep-alive frame if it is `None`, followed by a batch of queued packets.
    /// Reconnects if necessary, and fails if connecting or writing does.
    fn send_batch(&mut self, first: Option<Packet>) -> io::Result<()> {
        let mut bytes = Vec::new();
        append_frame(first.as_ref(), &mut bytes);
        while bytes.len() < BATCH_BYTES
            && let Ok(message) = self.receiver.try_recv()
        {
            append_frame(Some(&message), &mut bytes);
        }
        let handshake = self.identity.handshake(self.peer);
        let is_usable = |existing: &Connection| {
            existing.handshake == handshake
                && !self.last_contact.may_be_disconnected(existing.since)
                && !existing.stream.is_closed()
        };
        let mut connection = match self.stream.take().filter(is_usable) {
            Some(existing) => existing,
            None => self.connect(handshake)?,
        };
        connection.stream.write_all(&bytes)?;
        connection.stream.flush()?;
        self.last_sent = instant_now();
        self.stream = Some(connection);
        Ok(())
    }

    /// Connects to the peer and performs the handshake. Logs the reason if the peer rejects it.
    fn connect(&mut self, handshake: Handshake) -> io::Result<Connection> {
        let stream = Stream::connect(&self.address, IO_TIMEOUT, self.wrapper.as_ref());
        let mut stream = stream.inspect_err(|error| self.log_unreachable(error))?;
        stream.write_all(handshake.line().as_bytes())?;
        stream.flush()?;
        let answer = read_line(&mut BufReader::new(&mut stream), MAX_HANDSHAKE_BYTES * 2)?;
        let reason = match answer.as_deref() {
            Some(WELCOME) => {
                self.last_error.clear();
                stream.write_all(&self.announcement())?;
                return Ok(Connection { stream, handshake, since: instant_now() });
            }
            Some(reason) => reason.to_owned(),
            None => "connection closed without a reply".to_owned(),
        };
        if reason != self.last_error {
            let (id, peer, address) = (self.identity.id, self.peer, &self.address);
            self.journal.log(
                Level::Warn,
                id,
                format_args!("handshake with {peer} at {address} failed: {reason}"),
            );
            self.last_error = reason;
        }
        Err(ErrorKind::ConnectionRefused.into())
    }

    /// Returns the first frame of a connection.
    fn announcement(&self) -> Vec<u8> {
        let [sender, receiver] = [self.identity.id, self.peer].map(|server| self.admission_terms.of(server));
        let packet = Announcement { sender, receiver }.to_packet(self.identity.id, self.peer);
        let mut bytes = Vec::new();
        append_frame(Some(&packet), &mut bytes);
        bytes
    }

    /// Logs a connection failure once the peer has been unreachable for `PEER_TIMEOUT`. A shorter outage is
    /// probably a restart, while a longer one may mean a wrong address.
    fn log_unreachable(&mut self, error: &io::Error) {
        if self.last_error.is_empty() && instant_now() > self.last_sent + PEER_TIMEOUT {
            let (id, peer, address) = (self.identity.id, self.peer, &self.address);
            self.journal.log(Level::Warn, id, format_args!("cannot connect to {peer} at {address}: {error}"));
            self.last_error = error.to_string();
        }
    }

    /// Discards all queued and incoming packets for `delay`. They would be outdated by the time the peer is
    /// reachable.
    fn discard_for(&self, delay: Duration) {
        let deadline = instant_now() + delay;
        while self.receiver.recv_timeout(deadline.saturating_duration_since(instant_now())).is_ok() {}
    }
}

#[cfg(test)]
mod tests {
    use super::super::frames::read_frame;
    use super::*;
    use raftglass_raft::{Body, EntryId, Message, ServerSet, Term};
    use std::net::TcpListener;

    /// A vote request sent on the old connection would be lost, and the election with it.
    #[test]
    fn the_first_message_to_a_peer_that_was_restarted_arrives() {
        let [me, peer] = [1, 2].map(|number| ServerId::new(number).unwrap());
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let identity = Arc::new(Identity::new(me, ServerSet::up_to(2), None));
        let journal = Journal::new(|_| {});
        let terms = Arc::new(AdmissionTerms::empty("never written".as_ref()));
        let link = Link::start(identity, terms, peer, address, Arc::default(), journal, None).unwrap();
        for term in 1..=3 {
            let body = Body::PreVote { last_log: EntryId::default() };
            let packet = Packet::Raft(Message { from: me, to: peer, term: Term(term), body });
            link.send(packet.clone());
            // The mock peer closes its connection after each message.
            let (mut stream, _) = listener.accept().unwrap();
            let mut reader = BufReader::new(stream.try_clone().unwrap());
            read_line(&mut reader, MAX_HANDSHAKE_BYTES).unwrap();
            writeln!(stream, "{WELCOME}").unwrap();
            assert!(read_frame(&mut reader).unwrap().as_ref().and_then(Announcement::from_packet).is_some());
            assert_eq!(read_frame(&mut reader).unwrap(), Some(packet));
        }
    }
}
