//! Passes the requests of a server's handles to its node, and the replies back. Runs in the event loop's thread.
//!
//! All handles of a server are one client of the [`Replicated`](crate::node::Replicated) service. That client may
//! have many commands in flight, because it proposes each serial number once, in increasing order.

use super::pending::Promise;
use super::shared::{Read, Request, Shared, Shutdown};
use super::{Error, RETRY_DELAY, StateMachine, Status};
use crate::node::{Clock, Disk, Node, Outcome, REGISTER, Reply, RequestTag, Service, Transport};
use crate::runtime::{MAX_SLEEP, READ_TIME_BUDGET};
use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::sync::Arc;
use std::time::Duration;

/// Identifies a request of the driver while the node has it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Ticket(u64);

/// The node's reply to a request, or `None` after a timeout. An applied entry has the answer `A`, or the reason
/// why it has none.
pub(crate) type TicketReply<A> = (Ticket, Option<Reply<Result<A, String>>>);

/// Requests in the order of their arrival, each with its arrival time.
type Queue<T> = VecDeque<(Duration, T)>;

/// A request that the node has accepted.
enum InFlight<M: StateMachine> {
    Registration,
    Command(Promise<M::Answer>),
    Reads(Queue<Read<M>>),
}

enum Session {
    Unregistered,
    Registering,
    /// Contains the tag of the last command.
    Open(RequestTag),
}

pub(crate) struct Driver<M: StateMachine> {
    shared: Arc<Shared<M>>,
    now: fn() -> Duration,
    session: Session,
    /// Commands that the node cannot accept yet.
    commands: Queue<(Vec<u8>, Promise<M::Answer>)>,
    /// Time of the last answer to a command. Queued commands do not time out while their queue moves.
    last_answer: Duration,
    /// Reads that wait for a leader.
    reads: Queue<Read<M>>,
    retry_reads_at: Duration,
    confirmed_reads: Queue<Read<M>>,
    in_flight: BTreeMap<Ticket, InFlight<M>>,
    last_ticket: Ticket,
}

impl<M: StateMachine> Driver<M> {
    pub(super) fn new(shared: Arc<Shared<M>>, now: fn() -> Duration) -> Driver<M> {
        Driver {
            shared,
            now,
            session: Session::Unregistered,
            commands: Queue::new(),
            last_answer: Duration::ZERO,
            reads: Queue::new(),
            retry_reads_at: Duration::ZERO,
            confirmed_reads: Queue::new(),
            in_flight: BTreeMap::new(),
            last_ticket: Ticket(0),
        }
    }

    /// Queues the handles' new requests, and fails those that have timed out. Returns a request to stop, if any.
    pub(crate) fn poll(&mut self) -> Option<Shutdown> {
        let (now, timeout) = ((self.now)(), self.shared.request_timeout);
        let expired =
            self.commands.partition_point(|(arrived, _)| now - self.last_answer.max(*arrived) > timeout);
        self.commands.drain(..expired).for_each(|(_, (_, reply))| reply.send(Err(Error::Unavailable)));
        let expired = self.reads.partition_point(|(arrived, _)| now - *arrived > timeout);
        self.reads.drain(..expired).for_each(|(_, read)| read(Err(Error::Unavailable)));

        let (requests, shutdown) = self.shared.take();
        for request in requests {
            match request {
                Request::Command(command, reply) => self.commands.push_back((now, (command, reply))),
                Request::Read(read) => self.reads.push_back((now, read)),
            }
        }
        shutdown
    }

    /// Returns how long the event loop may wait for an event.
    pub(crate) fn max_sleep(&self) -> Duration {
        if !self.confirmed_reads.is_empty() {
            Duration::ZERO
        } else if self.commands.is_empty() && self.reads.is_empty() {
            MAX_SLEEP
        } else {
            RETRY_DELAY
        }
    }

    /// Publishes the node's status after a turn, and completes the requests that the turn has answered.
    pub(crate) fn complete<H: Transport + Disk + Clock, S: Service, C>(
        &mut self,
        node: &Node<H, S, C>,
        machine: &M,
        replies: impl IntoIterator<Item = TicketReply<Outcome<M::Answer>>>,
    ) {
        self.shared.set_status(Status::running(node.raft(), node.backlog()));
        let start = (self.now)();
        for (ticket, reply) in replies {
            let Some(request) = self.in_flight.remove(&ticket) else { continue };
            match (request, reply) {
                (InFlight::Registration, Some(Reply::Done(Ok(Outcome::Registered(client))))) => {
                    self.session = Session::Open(RequestTag { client, serial: 0 });
                }
                (InFlight::Registration, _) => self.session = Session::Unregistered,
                (InFlight::Command(promise), Some(Reply::Done(outcome))) => {
                    self.last_answer = start;
                    promise.send(answer(outcome));
                }
                (InFlight::Command(promise), Some(_)) => {
                    promise.send(Err(Error::NotLeader(node.raft().leader())))
                }
                (InFlight::Command(promise), None) => {
                    promise.send(Err(Error::OutcomeUnknown("timed out waiting for a majority".into())));
                }
                (InFlight::Reads(reads), Some(Reply::Read)) => self.confirmed_reads.extend(reads),
                (InFlight::Reads(reads), _) => {
                    self.reads.extend(reads);
                    self.reads.make_contiguous().sort_by_key(|(arrived, _)| *arrived);
                    self.retry_reads_at = start + RETRY_DELAY;
                }
            }
        }
        while let Some((_, read)) = self.confirmed_reads.pop_front() {
            read(Ok(machine));
            if (self.now)() > start + READ_TIME_BUDGET {
                break;
            }
        }
    }

    /// Passes as many queued requests to the node as it accepts.
    pub(crate) fn submit<H: Transport + Disk + Clock, S: Service, C: From<Ticket>>(
        &mut self,
        node: &mut Node<H, S, C>,
    ) {
        if !self.reads.is_empty() && node.raft().leader().is_some() && (self.now)() >= self.retry_reads_at {
            let reads = InFlight::Reads(mem::take(&mut self.reads));
            node.read(self.track(reads).into());
        }
        if let Some(leader) = node.other_leader() {
            self.commands
                .drain(..)
                .for_each(|(_, (_, reply))| reply.send(Err(Error::NotLeader(Some(leader)))));
        }
        if matches!(self.session, Session::Unregistered) && !self.commands.is_empty() && node.can_propose() {
            self.session = Session::Registering;
            node.propose(REGISTER, self.track(InFlight::Registration).into());
        }
        while let Session::Open(tag) = &mut self.session
            && node.can_propose()
            && let Some((_, (command, reply))) = self.commands.pop_front()
        {
            tag.serial += 1;
            node.propose(tag.tag(&command), self.track(InFlight::Command(reply)).into());
        }
    }

    fn track(&mut self, request: InFlight<M>) -> Ticket {
        self.last_ticket.0 += 1;
        self.in_flight.insert(self.last_ticket, request);
        self.last_ticket
    }

    /// Reports that the server has stopped, and fails all open requests.
    pub(super) fn finish(mut self, exit: Result<(), Error>) {
        self.shared.set_exit(&exit);
        self.poll();
        let reason = exit.as_ref().err().map_or_else(|| "the server stopped".into(), Error::to_string);
        for request in self.in_flight.into_values() {
            match request {
                InFlight::Registration => {}
                InFlight::Command(reply) => reply.send(Err(Error::OutcomeUnknown(reason.clone()))),
                InFlight::Reads(reads) => self.reads.extend(reads),
            }
        }
        let error = exit.err().unwrap_or(Error::Stopped);
        self.commands.into_iter().for_each(|(_, (_, reply))| reply.send(Err(error.clone())));
        self.reads.into_iter().chain(self.confirmed_reads).for_each(|(_, read)| read(Err(error.clone())));
    }
}

/// Returns the result of a command whose entry was applied.
fn answer<A>(outcome: Result<Outcome<A>, String>) -> Result<A, Error> {
    match outcome.map_err(Error::OutcomeUnknown)? {
        Outcome::Done(answer) => Ok(answer),
        _ => Err(Error::Rejected("another client has used this server's session".into())),
    }
}
