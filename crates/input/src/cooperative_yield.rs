//! Cooperative yielding during long computations, so that a web page stays responsive.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

/// An async callback that is awaited after each unit of work, with the progress as `(done, total)`. The work
/// resumes when it returns.
pub trait Pause: AsyncFnMut(usize, usize) {}

impl<P: AsyncFnMut(usize, usize)> Pause for P {}

/// Runs a future to completion by polling it in a loop. Intended for futures that never suspend.
pub fn block_on<T>(future: impl Future<Output = T>) -> T {
    let mut future = pin!(future);
    loop {
        if let Poll::Ready(done) = future.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return done;
        }
    }
}
