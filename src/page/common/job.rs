//! Runs a long computation in time slices, so that the page stays responsive.

use super::dom::clock::now_ms;
use super::widgets::loading::progress_bar;
use raftglass_text::Label;
use std::cell::Cell;
use std::future::poll_fn;
use std::mem;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use yew::Html;

/// Time for which a job works before it yields to the browser, in milliseconds.
pub const SLICE_MS: f64 = 30.0;

/// The same in a hidden tab, whose timers fire only once a second.
const HIDDEN_SLICE_MS: f64 = 1_000.0;

/// A computation that its owner continues slice by slice. Dropping it cancels it.
pub struct Job<T> {
    work: Pin<Box<dyn Future<Output = T>>>,
    progress: Progress,
}

/// The finished and the total units of a job's work.
#[derive(Clone, Default)]
pub struct Progress(Rc<Cell<(usize, usize)>>);

impl Progress {
    /// Records the progress, and lets the slice end here.
    pub async fn pause(&self, done: usize, total: usize) {
        self.0.set((done, total));
        let mut has_paused = false;
        poll_fn(|_| if mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending }).await;
    }
}

impl<T> Job<T> {
    /// Creates a job. `work` must await nothing but [`Progress::pause`].
    pub fn new<F: Future<Output = T> + 'static>(work: impl FnOnce(Progress) -> F) -> Job<T> {
        let progress = Progress::default();
        Job { work: Box::pin(work(progress.clone())), progress }
    }

    /// Works for one slice. Returns the result once it is ready, after which the job must be dropped.
    pub fn run_slice(&mut self) -> Option<T> {
        let is_hidden =
            web_sys::window().and_then(|window| window.document()).is_some_and(|page| page.hidden());
        let deadline = now_ms() + if is_hidden { HIDDEN_SLICE_MS } else { SLICE_MS };
        while now_ms() < deadline {
            if let Poll::Ready(result) = self.work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
                return Some(result);
            }
        }
        None
    }

    pub fn view(&self, label: Label) -> Html {
        let (done, total) = self.progress.0.get();
        progress_bar(label, (done as u64, total as u64))
    }
}
