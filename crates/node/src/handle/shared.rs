//! The state through which handles and their server's thread communicate.
//!
//! It holds all open requests, so that a handle can end them while that thread is blocked.

use super::pending::Promise;
use super::queue::{Queued, Ticket};
use super::release::Releasing;
use super::requests::{Load, Read, Requests};
use super::{Config, Error, Pending, ServerRole, StateMachine, Status};
use crate::runtime::lock;
use raftglass_raft::Command;
use std::mem;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

/// A request to stop a server.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shutdown {
    Graceful,
    Immediate,
}

pub(crate) struct Shared<M: StateMachine> {
    pub(super) config: Config,
    pub(super) clock: fn() -> Duration,
    /// Wakes the event loop, without blocking.
    wake: Box<dyn Fn() + Send + Sync>,
    state: Mutex<State<M>>,
}

pub(super) struct State<M: StateMachine> {
    pub(super) status: Status,
    pub(super) requests: Requests<M>,
    /// Whether the event loop has looked for requests since it was last woken.
    pub(super) needs_wake: bool,
    /// The error for all further requests, once the server has stopped.
    pub(super) closed: Option<Error>,
    last_ticket: Ticket,
    releasing: Option<Releasing>,
    /// The server's result, once it has released its disk and network.
    exit: Option<Result<(), Error>>,
    awaiting_exit: Vec<Promise<()>>,
    /// Callers that wait for a change of the term, role or leader in `status`.
    awaiting_change: Vec<Promise<Status>>,
}

impl<M: StateMachine> State<M> {
    fn next_ticket(&mut self) -> Ticket {
        self.last_ticket.0 += 1;
        self.last_ticket
    }

    fn request_stop(&mut self) {
        self.requests.last_before_stop.get_or_insert(self.last_ticket);
    }

    /// Returns whether a graceful stop has been requested, and has not ended.
    pub(super) fn is_stopping(&self) -> bool {
        self.requests.last_before_stop.is_some()
    }

    /// Sets the status, and returns the callers that have waited for this change.
    pub(super) fn set_status(&mut self, status: Status) -> Vec<Promise<Status>> {
        let earlier = mem::replace(&mut self.status, status);
        if status.has_same_leadership(&earlier) { Vec::new() } else { mem::take(&mut self.awaiting_change) }
    }
}

/// Adds a promise to those that wait for an event, and removes the abandoned ones before the list grows. A `select!`
/// in a loop abandons one in each iteration.
#[must_use = "dropping the abandoned promises runs their wakers, so unlock the state first"]
fn add_waiting<T>(waiting: &mut Vec<Promise<T>>, promise: Promise<T>) -> Vec<Promise<T>> {
    let mut abandoned = Vec::new();
    if waiting.len() == waiting.capacity() {
        abandoned.extend(waiting.extract_if(.., |promise| !promise.has_receiver()));
        waiting.reserve(waiting.len());
    }
    waiting.push(promise);
    abandoned
}

impl<M: StateMachine> Shared<M> {
    pub(crate) fn new(
        status: Status,
        config: Config,
        clock: fn() -> Duration,
        wake: impl Fn() + Send + Sync + 'static,
    ) -> Shared<M> {
        let state = State {
            status,
            requests: Requests::default(),
            needs_wake: true,
            closed: None,
            last_ticket: Ticket(0),
            releasing: None,
            exit: None,
            awaiting_exit: Vec::new(),
            awaiting_change: Vec::new(),
        };
        Shared { config, clock, wake: Box::new(wake), state: Mutex::new(state) }
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, State<M>> {
        lock(&self.state)
    }

    /// Queues a command and returns its ticket, or refuses it.
    pub(super) fn submit_command(&self, command: Command, promise: Promise<M::Answer>) -> Option<Ticket> {
        let mut state = self.lock();
        let ticket = state.next_ticket();
        let bytes = command.len();
        let queued = Queued::new(ticket, (command, promise), bytes, self.arrival());
        // Under a lasting overload, small commands would take each free byte before a large one fits.
        let needed_bytes = if state.requests.load == Load::Overloaded { 1 } else { queued.bytes };
        if let Some(error) = self.refusal(&state, state.requests.commands.bytes(), needed_bytes) {
            state.requests.load = state.requests.load.max(Load::Full);
            drop(state);
            let (_, promise) = queued.request;
            promise.send(Err(error));
            return None;
        }
        if state.requests.commands.is_empty() {
            state.requests.load = Load::Normal;
        }
        state.requests.commands.push(queued);
        self.unlock_and_wake(state);
        Some(ticket)
    }

    /// Queues a read, or refuses it.
    pub(super) fn submit_read(&self, read: Read<M>) {
        let mut state = self.lock();
        let bytes = size_of_val(&*read);
        let queued = Queued::new(state.next_ticket(), read, bytes, self.arrival());
        if let Some(error) = self.refusal(&state, state.requests.read_bytes(), queued.bytes) {
            drop(state);
            return (queued.request)(Err(error));
        }
        state.requests.reads.push(queued);
        self.unlock_and_wake(state);
    }

    /// Returns the time, if requests have a time limit. Otherwise the server's thread reads the clock once for many.
    fn arrival(&self) -> Option<Duration> {
        self.config.max_queue_time.map(|_| (self.clock)())
    }

    /// Returns the reason why a request of `bytes` cannot join a queue of `queued_bytes`, if there is one.
    fn refusal(&self, state: &State<M>, queued_bytes: usize, bytes: usize) -> Option<Error> {
        if state.closed.is_some() {
            return state.closed.clone();
        }
        let limit = self.config.max_queued_bytes?;
        if queued_bytes > 0 && queued_bytes + bytes > limit { Some(Error::Overloaded) } else { None }
    }

    fn unlock_and_wake(&self, mut state: MutexGuard<'_, State<M>>) {
        let needs_wake = mem::take(&mut state.needs_wake);
        drop(state);
        if needs_wake {
            (self.wake)();
        }
    }

    /// Removes a command from the queue, so that it is never executed. Returns `false` if it has left the queue.
    pub(super) fn withdraw(&self, ticket: Ticket) -> bool {
        let command = self.lock().requests.commands.remove(ticket);
        command.is_some()
    }

    pub(super) fn shut_down(&self, shutdown: Shutdown) -> Pending<()> {
        match shutdown {
            Shutdown::Graceful => self.lock().request_stop(),
            Shutdown::Immediate => self.close(&Error::Stopped),
        }
        (self.wake)();
        self.stopped()
    }

    pub(super) fn stopped(&self) -> Pending<()> {
        let (promise, pending) = Pending::new();
        let mut state = self.lock();
        if let Some(exit) = &state.exit {
            promise.send(exit.clone());
        } else {
            let abandoned = add_waiting(&mut state.awaiting_exit, promise);
            drop(state);
            drop(abandoned);
        }
        pending
    }

    pub(super) fn changed(&self, seen: Status) -> Pending<Status> {
        let (promise, pending) = Pending::new();
        let mut state = self.lock();
        if !state.status.has_same_leadership(&seen) {
            promise.send(Ok(state.status));
        } else if let Some(error) = &state.closed {
            promise.send(Err(error.clone()));
        } else {
            let abandoned = add_waiting(&mut state.awaiting_change, promise);
            drop(state);
            drop(abandoned);
        }
        pending
    }

    /// Reports that the server has stopped, and fails all open and later requests. Only the first call counts.
    pub(super) fn close(&self, error: &Error) {
        let mut state = self.lock();
        if state.closed.is_some() {
            return;
        }
        state.closed = Some(error.clone());
        let status = Status { role: ServerRole::Stopped, leader: None, waits_for: None, ..state.status };
        let awaiting_change = state.set_status(status);
        state.releasing = Some(Releasing::new(state.status.id));
        let requests = mem::take(&mut state.requests);
        drop(state);
        requests.fail(error);
        for promise in awaiting_change {
            promise.send(Ok(status));
        }
    }

    /// Reports that the stopped server has released its disk and network.
    pub(super) fn set_exit(&self, exit: &Result<(), Error>) {
        let mut state = self.lock();
        state.releasing = None;
        state.exit = Some(exit.clone());
        let awaiting_exit = mem::take(&mut state.awaiting_exit);
        drop(state);
        for promise in awaiting_exit {
            promise.send(exit.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::handle::CommitSender;
    use crate::runtime::time::now;
    use raftglass_raft::{Durable, ServerId};
    use std::pin::pin;
    use std::sync::Arc;
    use std::task::{Context, Wake, Waker};

    struct NeedsLock(Arc<Shared<CommitSender>>);

    impl Wake for NeedsLock {
        fn wake(self: Arc<Self>) {
            assert!(self.0.state.try_lock().is_ok(), "a waker that uses the handle would deadlock");
        }
    }

    #[test]
    fn abandoned_wakers_are_removed_outside_of_the_lock() {
        let status = Status::recovered(ServerId::new(1).unwrap(), &Durable::default());
        let shared = Arc::new(Shared::new(status, Config::new(1, [1]), now, || {}));
        let waker = Waker::from(Arc::new(NeedsLock(shared.clone())));
        let mut context = Context::from_waker(&waker);
        for _ in 0..100 {
            assert!(pin!(shared.stopped()).poll(&mut context).is_pending());
            assert!(pin!(shared.changed(status)).poll(&mut context).is_pending());
        }
        let state = shared.lock();
        assert!(state.awaiting_exit.len() + state.awaiting_change.len() < 20);
    }
}
