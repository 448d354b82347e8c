//! A channel for one value, whose receiver can block or be awaited on any runtime.

use super::lock;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

struct Shared<T> {
    state: Mutex<State<T>>,
    closed: Condvar,
}

struct State<T> {
    value: Option<T>,
    is_closed: bool,
    /// Whether the receiver has blocked. A notification is a system call, so it is sent only then.
    has_blocked: bool,
    waker: Option<Waker>,
}

/// Sends the value. The channel is `None` once it is closed.
pub(crate) struct Sender<T>(Option<Arc<Shared<T>>>);

/// Receives the value, or `None` if the sender was dropped without one.
pub(crate) struct Receiver<T>(Arc<Shared<T>>);

pub(crate) fn channel<T>() -> (Sender<T>, Receiver<T>) {
    let state = Mutex::new(State { value: None, is_closed: false, has_blocked: false, waker: None });
    let shared = Arc::new(Shared { state, closed: Condvar::new() });
    (Sender(Some(shared.clone())), Receiver(shared))
}

impl<T> Sender<T> {
    pub(crate) fn send(mut self, value: T) {
        self.close(Some(value));
    }

    pub(crate) fn has_receiver(&self) -> bool {
        self.0.as_ref().is_some_and(|shared| Arc::strong_count(shared) > 1)
    }

    fn close(&mut self, value: Option<T>) {
        let Some(shared) = self.0.take() else { return };
        let mut state = lock(&shared.state);
        state.value = value;
        state.is_closed = true;
        let has_blocked = state.has_blocked;
        let waker = state.waker.take();
        drop(state);
        if has_blocked {
            shared.closed.notify_one();
        }
        // This lets the receiver free the channel, in the thread that has allocated it.
        drop(shared);
        if let Some(waker) = waker {
            waker.wake();
        }
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        self.close(None);
    }
}

impl<T> Receiver<T> {
    pub(crate) fn wait(self) -> Option<T> {
        let state = self.0.closed.wait_while(self.prepare_to_block(), |state| !state.is_closed);
        state.unwrap_or_else(PoisonError::into_inner).value.take()
    }

    pub(crate) fn wait_timeout(&self, timeout: Duration) -> Poll<Option<T>> {
        let waited =
            self.0.closed.wait_timeout_while(self.prepare_to_block(), timeout, |state| !state.is_closed);
        let (mut state, _) = waited.unwrap_or_else(PoisonError::into_inner);
        if state.is_closed { Poll::Ready(state.value.take()) } else { Poll::Pending }
    }

    fn prepare_to_block(&self) -> MutexGuard<'_, State<T>> {
        let mut state = lock(&self.0.state);
        state.has_blocked = true;
        state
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
