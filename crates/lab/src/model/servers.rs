//! The interface that a Raft implements to be tested by the lab.

use super::failure::Verdict;
use super::milestone::Milestone;
use raftglass_raft::{Command, Index, ServerId, Term};
use raftglass_sim::Micros;
use std::fmt;
use std::rc::Rc;

/// The set of Raft servers under test. The lab supplies the time and carries every message.
pub trait Servers {
    /// Handles an event at `server`, and writes its output (timers, messages and applied entries) to
    /// `actions`.
    ///
    /// # Errors
    /// Returns a failure if the server cannot continue. This ends the test.
    fn handle(&mut self, server: ServerId, now: Micros, event: Event<'_>, actions: &mut Actions) -> Verdict;

    /// Stops a server. Only its disk is kept for the next [`Event::Start`].
    fn stop(&mut self, server: ServerId);

    /// Returns whether a server's log contains `command` at `index`. Used to check Leader Completeness; the
    /// default returns `true`, which skips that check.
    fn has(&self, _server: ServerId, _index: Index, _command: &[u8]) -> bool {
        true
    }

    /// Returns whether a server's disk has `command` as a plain string. The `safety` part aims its faults by it.
    /// Default: `false`, so that it aims by [`Actions::saved`] alone.
    fn has_saved(&self, _server: ServerId, _command: &str) -> bool {
        false
    }

    /// Returns the events so far that decide who holds `command`, in order. They explain harm. Default: none.
    fn history(&self, _command: &str) -> Vec<Milestone> {
        Vec::new()
    }

    /// Returns the texts of the latest call to `handle`, even if it failed, for the steps of a trace. Returns
    /// `None` if the server was not given the event. Default: `None`, so that the trace has no steps.
    fn take_exchange(&mut self) -> Option<Exchange> {
        None
    }
}

/// An event as a server read it, with the server's answer and prints.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Exchange {
    /// The event, as a line of JSON.
    pub given: String,
    /// The answer, which may be invalid. Empty if there was none.
    pub answer: String,
    /// The server's other output while it handled the event.
    pub printed: String,
    /// The term in the answer, if it is valid and has one.
    pub term: Option<Term>,
    /// Whether the server leads, if the answer is valid and says so.
    pub leader: Option<bool>,
    /// The duration of a new timer. `Some(None)` if no timer runs any more, and `None` if it is unchanged.
    pub timer: Option<Option<Micros>>,
}

/// An input to a server under test.
#[derive(Clone, Debug)]
pub enum Event<'a> {
    /// The server starts, from its disk if it has run before.
    Start,
    /// The timer with this ID, requested in `Actions::wake`, has expired.
    Timer(u64),
    /// A request from another server has arrived.
    Request(&'a Call),
    /// The reply to one of this server's requests has arrived. Holds the original request and the encoded
    /// reply.
    Reply(&'a Call, &'a [u8]),
    /// A client proposes a command.
    Command(&'a str),
}

/// A server's output in response to an event: timers to start, messages to send, applied entries, and its
/// term and role.
#[derive(Clone, Debug, Default)]
pub struct Actions {
    /// Timers to start, each with its delay and an ID of the server's choice.
    pub wake: Vec<(Micros, u64)>,
    /// RPC requests to send, each as its recipient and the encoded message.
    pub requests: Vec<(ServerId, Vec<u8>)>,
    /// Replies to send, each as the request that it answers (the current or an earlier one) and the encoded
    /// message.
    pub replies: Vec<(Call, Vec<u8>)>,
    /// Whether the server wrote to its disk, before any of the other actions.
    pub saved: bool,
    /// Entries applied to the state machine, in order.
    pub applied: Vec<Applied>,
    /// Log index of the proposed command, if the server is leader and accepted it.
    pub taken: Option<Index>,
    /// The server's current term. Keeps its value between events.
    pub term: Term,
    /// Whether the server is in the leader state. Keeps its value between events.
    pub leads: bool,
}

/// A log entry that a server applies to its state machine.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Applied {
    /// The entry's log index, starting at 1.
    pub index: Index,
    /// The entry's command, or `None` for a no-op.
    pub command: Option<Command>,
}

/// An RPC request from one server to another. Clones refer to the same request.
#[derive(Clone)]
pub struct Call(pub(crate) Rc<PendingCall>);

pub(crate) struct PendingCall {
    pub(crate) from: ServerId,
    pub(crate) to: ServerId,
    pub(crate) message: Vec<u8>,
    /// Sequence number in sending order, starting at 1.
    pub(crate) number: u64,
    /// Send time in microseconds, as a timestamp of the event log, or 0 if the run is not recorded.
    pub(crate) sent: u64,
    /// The sender's count of starts and stops at send time. A reply is sent only if neither server has
    /// stopped since.
    pub(crate) from_incarnation: u32,
    /// The recipient's count of starts and stops at send time.
    pub(crate) to_incarnation: u32,
}

impl Call {
    /// Returns the sender of the request.
    #[must_use]
    pub fn from(&self) -> ServerId {
        self.0.from
    }

    /// Returns the recipient of the request.
    #[must_use]
    pub fn to(&self) -> ServerId {
        self.0.to
    }

    /// Returns the encoded request.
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
    /// Clears everything except `term` and `leads`.
    pub(crate) fn clear(&mut self) {
        self.wake.clear();
        self.requests.clear();
        self.replies.clear();
        self.saved = false;
        self.applied.clear();
        self.taken = None;
    }
}
