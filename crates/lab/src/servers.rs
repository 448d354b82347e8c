//! What a Raft has to be for the lab to test it.

use super::verdict::Verdict;
use raftglass_raft::{Command, Index, ServerId, Term};
use raftglass_sim::Micros;
use std::fmt;
use std::rc::Rc;

/// The servers that the lab tests, whatever they are made of. All time is the lab's, and every message passes through it.
pub trait Servers {
    /// Lets something happen to a server, and says what it does then.
    ///
    /// # Errors
    /// What is wrong with the server itself, if it cannot go on. The test ends with it.
    fn handle(&mut self, server: ServerId, now: Micros, event: Event<'_>, actions: &mut Actions) -> Verdict;

    /// Stops a server. Only its disk stays, for the next [`Event::Start`].
    fn stop(&mut self, server: ServerId);

    /// Whether a server's log has this command at this index, as far as that can be seen.
    fn has(&self, _server: ServerId, _index: Index, _command: &[u8]) -> bool {
        true
    }
}

/// What can happen to a server.
#[derive(Clone, Debug)]
pub enum Event<'a> {
    /// It starts, from its disk if it has run before.
    Start,
    /// A time is over for which it has asked, with the number that it gave it.
    Timer(u64),
    /// Another server asks it something.
    Request(&'a Call),
    /// Another server has answered its question.
    Reply(&'a Call, &'a [u8]),
    /// A client wants a command in the log.
    Command(&'a str),
}

/// What a server does in answer to an event.
#[derive(Clone, Debug, Default)]
pub struct Actions {
    /// When it wants to be woken, after how long, each with a number of its own.
    pub wake: Vec<(Micros, u64)>,
    /// Questions to other servers.
    pub requests: Vec<(ServerId, Vec<u8>)>,
    /// Its answers to theirs, also to earlier ones.
    pub replies: Vec<(Call, Vec<u8>)>,
    /// Whether it has written to its disk, before anything else here.
    pub saved: bool,
    /// What it gives to its service, in order.
    pub applied: Vec<Applied>,
    /// Where it has put the client's command, if it leads.
    pub taken: Option<Index>,
    /// The term in which it is now. It stays unless it is changed.
    pub term: Term,
    /// Whether it thinks that it leads. It stays, too.
    pub leads: bool,
}

/// An entry that a server gives to its service.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Applied {
    /// Where it stands in the log: the first entry is 1.
    pub index: Index,
    /// `None` for a no-op.
    pub command: Option<Command>,
}

/// A question from one server to another. Its clones are the same one.
#[derive(Clone)]
pub struct Call(pub(super) Rc<PendingCall>);

pub(super) struct PendingCall {
    pub(super) from: ServerId,
    pub(super) to: ServerId,
    pub(super) message: Vec<u8>,
    /// Counted in the order of sending, from 1 on.
    pub(super) number: u64,
    /// When, by the clock of the run's record.
    pub(super) sent: u64,
    /// The instances of both servers: a reply goes to the one that asked, and only as long as both can still talk.
    pub(super) from_incarnation: u32,
    pub(super) to_incarnation: u32,
}

impl Call {
    /// Who asks.
    #[must_use]
    pub fn from(&self) -> ServerId {
        self.0.from
    }

    /// Who is asked.
    #[must_use]
    pub fn to(&self) -> ServerId {
        self.0.to
    }

    /// What is asked.
    #[must_use]
    pub fn message(&self) -> &[u8] {
        &self.0.message
    }
}

impl fmt::Debug for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let message = String::from_utf8_lossy(self.message());
        write!(f, "{} to {}: {message}", self.from(), self.to())
    }
}

impl Actions {
    /// Forgets what was done, and keeps what stays.
    pub(super) fn clear(&mut self) {
        self.wake.clear();
        self.requests.clear();
        self.replies.clear();
        self.saved = false;
        self.applied.clear();
        self.taken = None;
    }
}
