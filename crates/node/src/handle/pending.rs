//! The result of a request that is in progress.

use super::Error;
use crate::runtime::oneshot;
use std::cell::Cell;
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

thread_local! {
    /// Whether this thread runs a server's event loop.
    pub(super) static IS_SERVER_THREAD: Cell<bool> = const { Cell::new(false) };
}

/// The sending half of a [`Pending`].
pub(super) type Promise<T> = oneshot::Sender<Result<T, Error>>;

/// The result of a request that has been submitted. Call [`wait`](Pending::wait), or `.await` it on any async
/// runtime. Dropping it does not cancel the request.
#[must_use = "call `.wait()` or `.await` to learn whether the request succeeded"]
pub struct Pending<T>(oneshot::Receiver<Result<T, Error>>);

impl<T> Pending<T> {
    pub(super) fn new() -> (Promise<T>, Pending<T>) {
        let (sender, receiver) = oneshot::channel();
        (sender, Pending(receiver))
    }

    /// Blocks the current thread until the request completes.
    ///
    /// # Errors
    /// Returns the request's [`Error`].
    ///
    /// # Panics
    /// Panics if it is called by a state machine or a read's closure, where it would block the server.
    pub fn wait(self) -> Result<T, Error> {
        assert_may_block();
        self.0.wait().unwrap_or_else(abandoned)
    }

    /// Blocks the current thread until the request completes, for at most `timeout`, and returns its result.
    ///
    /// ```
    /// # mod raftglass { pub use raftglass_node::handle; }
    /// # use raftglass::handle::{Config, Handle, LocalNetwork, MemoryDisk, commit_channel};
    /// # let (machine, _) = commit_channel();
    /// # let server = Handle::start(Config::new(1, 1..=3), LocalNetwork::new(), MemoryDisk::new(), machine)?;
    /// match server.propose("set x 5").wait_timeout(std::time::Duration::from_millis(10)) {
    ///     Ok(result) => println!("the answer is {}", result?),
    ///     Err(_pending) => println!("no answer yet: the command may still be executed"),
    /// }
    /// # Ok::<(), raftglass::handle::Error>(())
    /// ```
    ///
    /// # Errors
    /// Returns `self` after the timeout. The request goes on, and you can wait for it again.
    ///
    /// # Panics
    /// Panics where [`wait`](Pending::wait) does.
    pub fn wait_timeout(self, timeout: Duration) -> Result<Result<T, Error>, Pending<T>> {
        assert_may_block();
        match self.0.wait_timeout(timeout) {
            Poll::Ready(result) => Ok(result.unwrap_or_else(abandoned)),
            Poll::Pending => Err(self),
        }
    }
}

fn assert_may_block() {
    assert!(!IS_SERVER_THREAD.get(), "`wait` would block the server: call it outside of `run` and `read`");
}

/// Returns the result of a request that the server dropped.
fn abandoned<T>() -> Result<T, Error> {
    Err(Error::OutcomeUnknown("the server stopped".into()))
}

impl<T> Future for Pending<T> {
    type Output = Result<T, Error>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        self.0.poll(context).map(|result| result.unwrap_or_else(abandoned))
    }
}

impl<T> fmt::Debug for Pending<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Pending")
    }
}
