//! Long work in pieces, so that a page can do other things between two of them.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

/// What is asked after each piece: it is told how many of how many are done, and the work goes on when it has returned.
pub trait Pause: AsyncFnMut(usize, usize) {}

impl<P: AsyncFnMut(usize, usize)> Pause for P {}

/// Does work at once that pauses nowhere.
pub(super) fn at_once<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Poll::Ready(done) = work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return done;
        }
    }
}
