//! A state machine interface that hides Raft, and its adapter to `Service` with client sessions.

use super::host::Service;
use super::request_tag::{ClientId, RequestTag};
use super::sessions::{Requests, Stale};
use raftglass_raft::{Apply, Index, Payload};

/// A replicated state machine (Figure 1). It must be deterministic: its state and answers may depend only on
/// the commands, not on clocks, randomness or files. If it needs the time, for example to expire a lock, pass
/// the time in a command.
///
/// Every start replays all commands from the first one. A new version must therefore not change the meaning
/// of an existing command, or its state will diverge from that of servers running the old version. Add a new
/// command instead.
pub trait StateMachine {
    /// The result of a command or query, which is returned to the client. Over TCP, it must implement `Display`.
    type Answer: Clone;

    /// Executes a committed command. This call blocks the event loop, so it should take less than the
    /// heartbeat interval. If it takes as long as an election timeout, a leader loses its leadership.
    ///
    /// A panic stops the server, because its state may now differ from the others'. The command stays in the log, and
    /// runs again at each start. So answer a bad command with an error, or refuse it in [`check`](StateMachine::check).
    fn run(&mut self, command: &[u8]) -> Self::Answer;

    /// Executes the committed command at log index `index`. The default calls [`run`](StateMachine::run).
    /// Override it in a state machine that persists its own state, and store the index atomically with the
    /// command's changes. See [`Node::resume`](super::Node::resume).
    ///
    /// `Handle::start` does not resume: it replays the whole log, so skip the indexes that you have stored.
    fn run_at(&mut self, index: Index, command: &[u8]) -> Self::Answer {
        let _ = index;
        self.run(command)
    }

    /// Returns the stored answer to a command that was executed before this start, if the state machine has
    /// kept it. With `None`, the default, a client that retries the command gets an unknown outcome. The
    /// command is never executed again.
    fn recall(&self, index: Index, command: &[u8]) -> Option<Self::Answer> {
        let _ = (index, command);
        None
    }

    /// Validates a command independently of the state. A handle and the TCP server call this before they
    /// propose the command, so a rejected command never enters the log. Checks that depend on the state
    /// belong in [`run`](StateMachine::run).
    ///
    /// # Errors
    /// Returns the message for the client if the command is invalid.
    fn check(command: &[u8]) -> Result<(), String>
    where
        Self: Sized,
    {
        let _ = command;
        Ok(())
    }

    /// Answers a read-only query, which needs no log entry. Returns `None`, the default, if the state machine
    /// does not support queries. TCP clients and the simulator need this; a handle reads with a closure.
    fn read(&self, query: &[u8]) -> Option<Self::Answer> {
        let _ = query;
        None
    }
}

/// The command that a new client proposes to obtain its [`ClientId`].
pub const REGISTER: &[u8] = b"register";

/// Adapts a [`StateMachine`] to a [`Service`] with client sessions. The state machine receives each command
/// once, however often a client sends it (§8), and never receives no-ops or registrations.
///
/// A client first proposes [`REGISTER`] to obtain a unique ID. It then prefixes each command with a
/// [`RequestTag`], with serial numbers starting at 1, and resends the same bytes until it gets an answer. A
/// command without a tag is not executed. A handle and the TCP client do all this for you.
///
/// ```
/// # mod raftglass { pub use raftglass_node::node; pub use raftglass_raft as raft; }
/// use raftglass::node::{Outcome, REGISTER, Replicated, RequestTag, Service, StateMachine};
/// use raftglass::raft::{Apply, Entry, Index, Term};
///
/// struct Counter(u64);
/// impl StateMachine for Counter {
///     type Answer = u64;
///     fn run(&mut self, _: &[u8]) -> u64 {
///         self.0 += 1;
///         self.0
///     }
/// }
///
/// let mut counter = Replicated::new(Counter(0));
/// let mut apply = |index, command: &[u8]| {
///     counter.apply(&Apply { index: Index(index), entry: Entry::command(Term(1), command) })
/// };
/// let Outcome::Registered(client) = apply(1, REGISTER) else { panic!("not registered") };
/// let request = RequestTag { client, serial: 1 }.tag(b"add one");
/// assert_eq!(apply(2, &request), Outcome::Done(1));
/// assert_eq!(apply(3, &request), Outcome::Done(1));
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replicated<M: StateMachine> {
    machine: M,
    requests: Requests<Outcome<M::Answer>>,
}

/// The result of applying a committed entry to a [`Replicated`] service.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Outcome<A> {
    /// The command was executed with this answer, either now or when it was first committed.
    Done(A),
    /// A new client was registered with this ID.
    Registered(ClientId),
    /// The client has since sent a newer request, so this one was either executed earlier or never will be.
    Stale(Stale),
    /// The command was not executed because it has no request tag or its client is not registered.
    Unknown,
    /// The entry is a new leader's no-op (§8), which has no client.
    Noop,
}

impl<M: StateMachine> Replicated<M> {
    /// Wraps a state machine that has executed nothing yet, or that persists its own state (see
    /// [`Node::resume`](super::Node::resume)).
    pub fn new(machine: M) -> Replicated<M> {
        Replicated { machine, requests: Requests::default() }
    }

    /// Returns the state machine.
    pub fn machine(&self) -> &M {
        &self.machine
    }

    fn run(&mut self, index: Index, command: &[u8]) -> Option<Outcome<M::Answer>> {
        let (request, command) = RequestTag::split(command)?;
        let machine = &mut self.machine;
        let is_known = self.requests.contains_client(request.client);
        let outcome = || self.requests.once(request, || Outcome::Done(machine.run_at(index, command)));
        is_known.then(outcome).map(|done| done.unwrap_or_else(Outcome::Stale))
    }

    fn recall_request(&mut self, index: Index, command: &[u8]) -> Option<()> {
        let (request, command) = RequestTag::split(command)?;
        if self.requests.contains_client(request.client) {
            match self.machine.recall(index, command) {
                Some(answer) => _ = self.requests.once(request, || Outcome::Done(answer)),
                None => self.requests.recall(request),
            }
        }
        Some(())
    }
}

/// Returns the client ID and the request tag for a registration at `index`. The ID is the log index, which
/// makes it unique.
fn registration(index: Index) -> (ClientId, RequestTag) {
    let client = ClientId(index.0);
    (client, RequestTag { client, serial: 0 })
}

impl<M: StateMachine> Service for Replicated<M> {
    type Answer = Outcome<M::Answer>;

    fn apply(&mut self, apply: &Apply) -> Outcome<M::Answer> {
        match &apply.entry.payload {
            Payload::Noop => Outcome::Noop,
            Payload::Command(command) if **command == *REGISTER => {
                let (client, tag) = registration(apply.index);
                self.requests.once(tag, || Outcome::Registered(client)).unwrap_or_else(Outcome::Stale)
            }
            Payload::Command(command) => self.run(apply.index, command).unwrap_or(Outcome::Unknown),
        }
    }

    fn recall(&mut self, apply: &Apply) {
        match &apply.entry.payload {
            Payload::Noop => {}
            Payload::Command(command) if **command == *REGISTER => {
                self.requests.recall(registration(apply.index).1);
            }
            Payload::Command(command) => _ = self.recall_request(apply.index, command),
        }
    }
}
