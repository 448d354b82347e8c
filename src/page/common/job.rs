//! Runs a long computation in time slices, so that the page stays responsive.

use super::dom::clock::now_ms;
use super::widgets::loading::progress_bar;
use js_sys::Promise;
use raftglass_text::Label;
use std::cell::{Cell, RefCell};
use std::future::poll_fn;
use std::mem;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use wasm_bindgen::{JsValue, UnwrapThrowExt as _};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::MessageChannel;
use yew::{Callback, Html};

/// Default time for which a job works before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 30.0;
/// The same for [`Job::start`]: less than the 16 ms that yew allows a message handler.
const SHORT_SLICE_MS: f64 = 10.0;

/// A computation that can be interrupted between slices. Dropping it cancels it.
pub struct Job<T> {
    work: Pin<Box<dyn Future<Output = T>>>,
    progress: Progress,
    slice_ms: f64,
}

/// The state that a job shares with its work.
#[derive(Clone, Default)]
pub struct Progress {
    /// The finished and the total units of work.
    units: Rc<Cell<(usize, usize)>>,
    /// The end of the current slice, as [`now_ms`] measures it.
    deadline: Rc<Cell<f64>>,
}

impl Progress {
    /// Records the progress, and ends the slice if its time is over.
    pub async fn pause(&self, done: usize, total: usize) {
        self.units.set((done, total));
        let mut is_due = now_ms() >= self.deadline.get();
        poll_fn(|_| if mem::take(&mut is_due) { Poll::Pending } else { Poll::Ready(()) }).await;
    }
}

impl<T: 'static> Job<T> {
    /// Creates a job. `work` must await nothing but [`Progress::pause`].
    pub fn new<F: Future<Output = T> + 'static>(work: impl FnOnce(Progress) -> F) -> Job<T> {
        let progress = Progress::default();
        Job { work: Box::pin(work(progress.clone())), progress, slice_ms: SLICE_MS }
    }

    pub fn with_slice_ms(self, slice_ms: f64) -> Job<T> {
        Job { slice_ms, ..self }
    }

    /// Works for one slice. Returns the result once it is ready, after which the job must be dropped.
    fn run_slice(&mut self) -> Option<T> {
        self.progress.deadline.set(now_ms() + self.slice_ms);
        match self.work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(result) => Some(result),
            Poll::Pending => None,
        }
    }

    /// Runs all slices. Before each, `proceed` gets the finished units of work, and can cancel with `false`.
    pub async fn run(mut self, proceed: impl Fn(usize) -> bool) -> Option<T> {
        // A hidden tab delays timers by up to a minute, but not messages.
        let channel = MessageChannel::new().unwrap_throw();
        let result = loop {
            if !proceed(self.progress.units.get().0) {
                break None;
            }
            if let Some(result) = self.run_slice() {
                break Some(result);
            }
            let arrival = Promise::new(&mut |resolve, _| channel.port1().set_onmessage(Some(&resolve)));
            channel.port2().post_message(&JsValue::NULL).unwrap_throw();
            _ = JsFuture::from(arrival).await;
        };
        channel.port1().close();
        result
    }

    /// Runs all slices, unless the future is dropped.
    pub async fn finish(self) -> T {
        self.run(|_| true).await.unwrap_throw()
    }

    /// Runs the job in the background, and calls `notify` for each slice and for the result. A message handler must
    /// not run the slices itself: yew waits for a timer after 16 ms of work.
    pub fn spawn(self, notify: Callback<()>) -> RunningJob<T> {
        let running = RunningJob { progress: self.progress.clone(), result: Rc::default() };
        let owner = Rc::downgrade(&running.result);
        spawn_local(async move {
            let proceed = |_| owner.upgrade().inspect(|_| notify.emit(())).is_some();
            if let (Some(result), Some(slot)) = (self.run(proceed).await, owner.upgrade()) {
                slot.replace(Some(result));
                notify.emit(());
            }
        });
        running
    }

    /// Like [`spawn`](Job::spawn), but runs the first slice at once, so that short work never renders a progress bar.
    /// If that slice finishes the job, `notify` is not called.
    pub fn start(self, notify: Callback<()>) -> RunningJob<T> {
        let mut job = self.with_slice_ms(SHORT_SLICE_MS);
        match job.run_slice() {
            None => job.spawn(notify),
            result => RunningJob { progress: job.progress, result: Rc::new(RefCell::new(result)) },
        }
    }
}

/// A [`Job`] in the background. Dropping it cancels the job.
pub struct RunningJob<T> {
    progress: Progress,
    result: Rc<RefCell<Option<T>>>,
}

impl<T> RunningJob<T> {
    /// Removes the result, if it is ready.
    pub fn take_result(&self) -> Option<T> {
        self.result.take()
    }

    pub fn cloned_result(&self) -> Option<T>
    where
        T: Clone,
    {
        self.result.borrow().clone()
    }

    pub fn view(&self, label: Label) -> Html {
        let (done, total) = self.progress.units.get();
        progress_bar(label, (done as u64, total as u64))
    }
}
