//! A service that knows nothing of Raft: commands in, answers out.

use super::host::Service;
use super::request_tag::{ClientId, RequestTag};
use super::sessions::{Requests, Stale};
use raftglass_raft::{Apply, Index, Payload};

/// The state machine of the paper (Figure 1). It must be a function of the commands alone: no time, no chance, no files. What
/// needs the time has it in a command: a lock expires when one says how late it is.
///
/// Every start runs all commands again from the first one. A version that does something else with an old command gives another
/// state than the servers have that run the version before: give a command that does something new another name.
pub trait StateMachine {
    /// What a client is told of its command.
    type Answer: Clone;

    /// Does a command. The server is silent meanwhile: it should take less than the time between two heartbeats, and one that takes as
    /// long as an election timeout costs a leader its office.
    ///
    /// A server over TCP, `node::tcp`, tells the client of a panic and goes on with the state as it is then: the same on all servers,
    /// since each of them panics there. If the state machine keeps its state itself, the server ends instead.
    fn run(&mut self, command: &[u8]) -> Self::Answer;

    /// Does the command that stands at this index of the log: for a state machine that keeps its state itself, and has to store the
    /// index with what the command changes. See [`Node::resume`](super::Node::resume).
    fn run_at(&mut self, index: Index, command: &[u8]) -> Self::Answer {
        let _ = index;
        self.run(command)
    }

    /// What was answered to a command that was done before this start, if the state machine has kept that. Without it a client that
    /// has not heard the answer is told that the outcome is unknown; the command is not done again.
    fn recall(&self, index: Index, command: &[u8]) -> Option<Self::Answer> {
        let _ = (index, command);
        None
    }

    /// Why a command cannot be one, whatever the state is. A server over TCP, `node::tcp`, asks before the command is in the log, and
    /// never does one that is refused. What depends on the state is for [`run`](StateMachine::run) to answer.
    ///
    /// # Errors
    /// What the client is told.
    fn check(command: &[u8]) -> Result<(), String>
    where
        Self: Sized,
    {
        let _ = command;
        Ok(())
    }

    /// Answers a question without a change, so that it costs no entry of the log; `None` if there are no questions.
    fn read(&self, question: &[u8]) -> Option<Self::Answer> {
        let _ = question;
        None
    }
}

/// What a client proposes that has no name yet.
pub const REGISTER: &[u8] = b"register";

/// Makes a [`Service`] of a [`StateMachine`]: it is given each command once, however often a client sends it (§8), and nothing
/// that is none.
///
/// A client asks for its name first, with [`REGISTER`] as its command: no two have the same. Then it puts a
/// [`RequestTag`] before each command, with numbers from 1 on, and sends the same bytes again until it has an answer.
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
/// let Outcome::Registered(client) = apply(1, REGISTER) else { panic!("it has no name") };
/// let request = RequestTag { client, serial: 1 }.tag(b"add one");
/// assert_eq!(apply(2, &request), Outcome::Done(1));
/// assert_eq!(apply(3, &request), Outcome::Done(1));
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replicated<M: StateMachine> {
    machine: M,
    requests: Requests<Outcome<M::Answer>>,
}

/// What became of a committed entry.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Outcome<A> {
    /// The command was done, now or when it came first.
    Done(A),
    /// The client has this name from now on.
    Registered(ClientId),
    /// The client has gone on to a newer request since, so this one was done long ago or never will be.
    Stale(Stale),
    /// The command does not say who sends it, or names a client that the cluster does not know. It was not done.
    Unknown,
    /// A new leader's no-op (§8), for which no client waits.
    Noop,
}

impl<M: StateMachine> Replicated<M> {
    /// Replicates a state machine that has done nothing yet, or keeps its state itself: see [`Node::resume`](super::Node::resume).
    pub fn new(machine: M) -> Replicated<M> {
        Replicated { machine, requests: Requests::default() }
    }

    /// The state machine, to read from.
    pub fn machine(&self) -> &M {
        &self.machine
    }

    fn run(&mut self, index: Index, command: &[u8]) -> Option<Outcome<M::Answer>> {
        let (request, command) = RequestTag::split(command)?;
        let machine = &mut self.machine;
        let is_known = self.requests.knows(request.client);
        let outcome = || self.requests.once(request, || Outcome::Done(machine.run_at(index, command)));
        is_known.then(outcome).map(|done| done.unwrap_or_else(Outcome::Stale))
    }

    fn recall_request(&mut self, index: Index, command: &[u8]) -> Option<()> {
        let (request, command) = RequestTag::split(command)?;
        if self.requests.knows(request.client) {
            match self.machine.recall(index, command) {
                Some(answer) => _ = self.requests.once(request, || Outcome::Done(answer)),
                None => self.requests.recall(request),
            }
        }
        Some(())
    }
}

/// The name of the client that asks for one with the command at this index: no other entry has that.
fn registered(index: Index) -> (ClientId, RequestTag) {
    let client = ClientId(index.0);
    (client, RequestTag { client, serial: 0 })
}

impl<M: StateMachine> Service for Replicated<M> {
    type Answer = Outcome<M::Answer>;

    fn apply(&mut self, apply: &Apply) -> Outcome<M::Answer> {
        match &apply.entry.payload {
            Payload::Noop => Outcome::Noop,
            Payload::Command(command) if **command == *REGISTER => {
                let (client, name) = registered(apply.index);
                self.requests.once(name, || Outcome::Registered(client)).unwrap_or_else(Outcome::Stale)
            }
            Payload::Command(command) => self.run(apply.index, command).unwrap_or(Outcome::Unknown),
        }
    }

    fn recall(&mut self, apply: &Apply) {
        match &apply.entry.payload {
            Payload::Noop => {}
            Payload::Command(command) if **command == *REGISTER => {
                self.requests.recall(registered(apply.index).1);
            }
            Payload::Command(command) => _ = self.recall_request(apply.index, command),
        }
    }
}
