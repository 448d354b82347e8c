//! A channel for one value, whose receiver can block or be awaited on any runtime.

use super::lock;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

struct Shared<T> {
    state: Mutex<State<T>>,
    closed: Condvar,
}

struct State<T> {
    value: Option<T>,
    is_closed: bool,
    waker: Option<Waker>,
}

pub(crate) struct Sender<T>(Arc<Shared<T>>);

/// Receives the value, or `None` if the sender was dropped without one.
pub(crate) struct Receiver<T>(Arc<Shared<T>>);

pub(crate) fn channel<T>() -> (Sender<T>, Receiver<T>) {
    let state = Mutex::new(State { value: None, is_closed: false, waker: None });
    let shared = Arc::new(Shared { state, closed: Condvar::new() });
    (Sender(shared.clone()), Receiver(shared))
}

impl<T> Sender<T> {
    pub(crate) fn send(self, value: T) {
        lock(&self.0.state).value = Some(value);
    }

    pub(crate) fn has_receiver(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        let mut state = lock(&self.0.state);
        state.is_closed = true;
        let waker = state.waker.take();
        drop(state);
        self.0.closed.notify_one();
        waker.into_iter().for_each(Waker::wake);
    }
}

impl<T> Receiver<T> {
    pub(crate) fn wait(self) -> Option<T> {
        let state = self.0.closed.wait_while(lock(&self.0.state), |state| !state.is_closed);
        state.unwrap_or_else(PoisonError::into_inner).value.take()
    }

    pub(crate) fn wait_timeout(&self, timeout: Duration) -> Poll<Option<T>> {
        let waited = self.0.closed.wait_timeout_while(lock(&self.0.state), timeout, |state| !state.is_closed);
        let (mut state, _) = waited.unwrap_or_else(PoisonError::into_inner);
        if state.is_closed { Poll::Ready(state.value.take()) } else { Poll::Pending }
    }

    pub(crate) fn poll(&self, context: &Context<'_>) -> Poll<Option<T>> {
        let mut state = lock(&self.0.state);
        if state.is_closed {
            return Poll::Ready(state.value.take());
        }
        state.waker = Some(context.waker().clone());
        Poll::Pending
    }
}
