//! The state through which handles and their server's thread communicate.

use super::pending::Promise;
use super::{Error, Pending, ServerRole, StateMachine, Status};
use crate::runtime::lock;
use std::mem;
use std::sync::Mutex;
use std::time::Duration;

/// Completes a read, with the state machine or an error.
pub(super) type Read<M> = Box<dyn FnOnce(Result<&M, Error>) + Send>;

pub(super) enum Request<M: StateMachine> {
    Command(Vec<u8>, Promise<M::Answer>),
    Read(Read<M>),
}

impl<M: StateMachine> Request<M> {
    pub(super) fn fail(self, error: Error) {
        match self {
            Request::Command(_, reply) => reply.send(Err(error)),
            Request::Read(read) => read(Err(error)),
        }
    }
}

/// A request to stop a server. The more urgent one is greater.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Shutdown {
    Graceful,
    Immediate,
}

pub(crate) struct Shared<M: StateMachine> {
    pub(super) max_command_bytes: usize,
    pub(super) request_timeout: Duration,
    /// Wakes the event loop, without blocking.
    wake: Box<dyn Fn() + Send + Sync>,
    state: Mutex<State<M>>,
}

struct State<M: StateMachine> {
    status: Status,
    requests: Vec<Request<M>>,
    shutdown: Option<Shutdown>,
    /// The server's result, once it has stopped.
    exit: Option<Result<(), Error>>,
    awaiting_exit: Vec<Promise<()>>,
}

impl<M: StateMachine> Shared<M> {
    pub(crate) fn new(
        status: Status,
        max_command_bytes: usize,
        request_timeout: Duration,
        wake: impl Fn() + Send + Sync + 'static,
    ) -> Shared<M> {
        let state =
            State { status, requests: Vec::new(), shutdown: None, exit: None, awaiting_exit: Vec::new() };
        Shared { max_command_bytes, request_timeout, wake: Box::new(wake), state: Mutex::new(state) }
    }

    pub(super) fn status(&self) -> Status {
        lock(&self.state).status
    }

    pub(super) fn set_status(&self, status: Status) {
        lock(&self.state).status = status;
    }

    pub(super) fn submit(&self, request: Request<M>) {
        let mut state = lock(&self.state);
        if let Some(exit) = state.exit.clone() {
            drop(state);
            return request.fail(exit.err().unwrap_or(Error::Stopped));
        }
        state.requests.push(request);
        if state.requests.len() == 1 {
            (self.wake)();
        }
    }

    pub(super) fn shut_down(&self, shutdown: Shutdown) -> Pending<()> {
        let mut state = lock(&self.state);
        state.shutdown = state.shutdown.max(Some(shutdown));
        drop(state);
        (self.wake)();
        self.stopped()
    }

    pub(super) fn stopped(&self) -> Pending<()> {
        let (mut state, (promise, pending)) = (lock(&self.state), Pending::new());
        // A `select!` in a loop drops one `Pending` in each iteration.
        state.awaiting_exit.retain(Promise::has_receiver);
        match &state.exit {
            Some(exit) => promise.send(exit.clone()),
            None => state.awaiting_exit.push(promise),
        }
        pending
    }

    /// Takes everything that the handles have submitted since the last call.
    pub(super) fn take(&self) -> (Vec<Request<M>>, Option<Shutdown>) {
        let mut state = lock(&self.state);
        (mem::take(&mut state.requests), state.shutdown.take())
    }

    /// Records that the server has stopped. Later requests fail at once.
    pub(super) fn set_exit(&self, exit: &Result<(), Error>) {
        let mut state = lock(&self.state);
        state.status = Status { role: ServerRole::Stopped, leader: None, ..state.status };
        state.exit = Some(exit.clone());
        let awaiting_exit = mem::take(&mut state.awaiting_exit);
        drop(state);
        awaiting_exit.into_iter().for_each(|promise| promise.send(exit.clone()));
    }
}
