//! The way to a peer: a connection on which only this server speaks, but for the first answer. What cannot be sent now is
//! dropped; the core finds out and sends it again.

use super::frames::{add_frame, read_line};
use super::identity::{Greeting, Identity, LONGEST_GREETING, WELCOME};
use super::journal::{Journal, Level};
use super::stream::{Stream, Wrapper};
use super::time::moment;
use crate::node::Packet;
use raftglass_raft::ServerId;
use std::io::{self, BufReader, ErrorKind, Write as _};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

/// The most messages that wait for a slow peer.
const QUEUE: usize = 512;

/// How long a connection may be silent before it says that it is there.
const KEEP_ALIVE: Duration = Duration::from_secs(1);

/// How long a peer may be silent before its connection is made again: a network that has lost it says nothing, and TCP takes
/// minutes to find out.
const SILENCE: Duration = Duration::from_secs(5);

/// How long a peer may take to connect, or to take in what it is sent.
const PATIENCE: Duration = Duration::from_secs(1);

/// How long to wait after a failure to connect.
const PAUSE: Duration = Duration::from_millis(100);

/// Bytes that are sent in one piece if they are waiting.
const PIECE: usize = 64 * 1024;

/// The near end of the way.
pub(super) struct Link {
    queue: SyncSender<Packet>,
}

impl Link {
    /// Starts the thread that keeps a connection to the peer.
    pub(super) fn start(
        me: Arc<Identity>,
        peer: ServerId,
        address: String,
        heard: Arc<LastContact>,
        journal: Journal,
        wrapper: Option<Wrapper>,
    ) -> io::Result<Link> {
        let (queue, waiting) = sync_channel(QUEUE);
        let (refusal, reached) = (String::new(), moment());
        let far = SenderThread {
            me,
            peer,
            address,
            waiting,
            heard,
            journal,
            wrapper,
            refusal,
            reached,
            stream: None,
        };
        thread::Builder::new().name(format!("to {peer}")).spawn(move || far.run())?;
        Ok(Link { queue })
    }

    /// Sends a message, or drops it if too many wait.
    pub(super) fn send(&self, packet: Packet) {
        let _ = self.queue.try_send(packet);
    }
}

/// When a peer was heard last, on the connection on which it speaks, and when it has made that.
pub(super) struct LastContact(Mutex<(Instant, Instant)>);

impl LastContact {
    /// It has said something.
    pub(super) fn word(&self) {
        self.times().0 = moment();
    }

    /// It has made a connection.
    pub(super) fn greeting(&self) {
        *self.times() = (moment(), moment());
    }

    /// Whether a connection to it may be dead that is there since then: it is silent, or has had to connect anew itself.
    fn may_have_lost(&self, since: Instant) -> bool {
        let (word, greeting) = *self.times();
        moment() > word.max(since) + SILENCE || greeting > since + SILENCE
    }

    fn times(&self) -> MutexGuard<'_, (Instant, Instant)> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Default for LastContact {
    fn default() -> LastContact {
        LastContact(Mutex::new((moment(), moment())))
    }
}

/// A connection, what was said on it first, and the moment from which on it is there.
struct Connection {
    stream: Stream,
    greeting: Greeting,
    since: Instant,
}

struct SenderThread {
    me: Arc<Identity>,
    peer: ServerId,
    address: String,
    waiting: Receiver<Packet>,
    heard: Arc<LastContact>,
    journal: Journal,
    wrapper: Option<Wrapper>,
    /// Why the peer was not reached, or has refused the last greeting: the journal says it once.
    refusal: String,
    /// When the peer was reached last.
    reached: Instant,
    stream: Option<Connection>,
}

impl SenderThread {
    fn run(mut self) {
        loop {
            let first = match self.waiting.recv_timeout(KEEP_ALIVE) {
                Ok(message) => Some(message),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => return,
            };
            if self.carry(first).is_err() {
                self.stream = None;
                self.drop_for(PAUSE);
            }
        }
    }

    /// Sends this message and those that wait behind it.
    fn carry(&mut self, first: Option<Packet>) -> io::Result<()> {
        let mut bytes = Vec::new();
        add_frame(first.as_ref(), &mut bytes);
        while bytes.len() < PIECE
            && let Ok(message) = self.waiting.try_recv()
        {
            add_frame(Some(&message), &mut bytes);
        }
        let greeting = self.me.greeting(self.peer);
        let is_good = |known: &Connection| {
            known.greeting == greeting && !self.heard.may_have_lost(known.since) && !known.stream.is_closed()
        };
        let mut connection = match self.stream.take().filter(is_good) {
            Some(known) => known,
            None => self.connect(greeting)?,
        };
        connection.stream.write_all(&bytes)?;
        connection.stream.flush()?;
        self.reached = moment();
        self.stream = Some(connection);
        Ok(())
    }

    /// Connects, and goes on only if the other side takes this server for one of its cluster.
    fn connect(&mut self, greeting: Greeting) -> io::Result<Connection> {
        let stream = Stream::connect(&self.address, PATIENCE, self.wrapper.as_ref());
        let mut stream = stream.inspect_err(|error| self.miss(error))?;
        stream.write_all(greeting.line().as_bytes())?;
        stream.flush()?;
        let answer = read_line(&mut BufReader::new(&mut stream), LONGEST_GREETING * 2)?;
        let refusal = match answer.as_deref() {
            Some(WELCOME) => {
                self.refusal.clear();
                return Ok(Connection { stream, greeting, since: moment() });
            }
            Some(refusal) => refusal.to_owned(),
            None => "connection closed without a reply; the peer may run an older version".to_owned(),
        };
        if refusal != self.refusal {
            let (me, peer, address) = (self.me.id, self.peer, &self.address);
            self.journal.log(
                Level::Warn,
                me,
                format_args!("handshake with {peer} at {address} failed: {refusal}"),
            );
            self.refusal = refusal;
        }
        Err(ErrorKind::ConnectionRefused.into())
    }

    /// A server that starts or is started again is there soon. One that is not may have another address.
    fn miss(&mut self, why: &io::Error) {
        if self.refusal.is_empty() && moment() > self.reached + SILENCE {
            let (me, peer, address) = (self.me.id, self.peer, &self.address);
            self.journal.log(Level::Warn, me, format_args!("cannot connect to {peer} at {address}: {why}"));
            self.refusal = why.to_string();
        }
    }

    /// Nobody is there: what was to be sent meanwhile is of no use later.
    fn drop_for(&self, pause: Duration) {
        let until = moment() + pause;
        while self.waiting.recv_timeout(until.saturating_duration_since(moment())).is_ok() {}
    }
}

#[cfg(test)]
mod tests {
    use super::super::frames::read_frame;
    use super::*;
    use raftglass_raft::{Body, EntryId, Message, ServerSet, Term};
    use std::net::TcpListener;

    /// A vote that is asked for on the old connection would be lost, and with it the election.
    #[test]
    fn the_first_message_to_a_peer_that_was_restarted_arrives() {
        let [me, peer] = [1, 2].map(|number| ServerId::new(number).unwrap());
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let identity = Arc::new(Identity::new(me, ServerSet::up_to(2), None));
        let journal = Journal::new(|_| {});
        let link = Link::start(identity, peer, address, Arc::default(), journal, None).unwrap();
        for term in 1..=3 {
            let body = Body::PreVote { last_log: EntryId::default() };
            let packet = Packet::Raft(Message { from: me, to: peer, term: Term(term), body });
            link.send(packet.clone());
            // The peer lives for one message.
            let (mut stream, _) = listener.accept().unwrap();
            let mut reader = BufReader::new(stream.try_clone().unwrap());
            read_line(&mut reader, LONGEST_GREETING).unwrap();
            writeln!(stream, "{WELCOME}").unwrap();
            assert_eq!(read_frame(&mut reader).unwrap(), Some(packet));
        }
    }
}
