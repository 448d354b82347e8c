//! Runs a search in web workers, one for each processor, or in time slices on the main thread if workers fail.
//!
//! A worker runs the page's own program, which finds no page there and calls [`serve`]. `www/search.js` loads it. The
//! worker's name says what to load and what to search.

use crate::page::browser::pause;
use crate::page::browser::worker::{self, Worker};
use crate::page::dom::clock::clock;
use raftglass_script::search::{Goal, SearchProgress, SearchRequest};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::window;

/// A time slice on the main thread, in milliseconds.
const SLICE: f64 = 10.0;

type Listener = Rc<dyn Fn(SearchProgress)>;

/// The worker pool of one search; empty while idle.
#[derive(Default)]
pub struct Workers {
    jobs: Vec<Job>,
    /// Counts searches, so that late reports of an earlier one are ignored.
    generation: u32,
}

impl Workers {
    /// Replaces the running search. `listener` gets the generation, the worker's index and its report.
    pub fn start(&mut self, goal: &Goal, runs: u64, listener: impl Fn(u32, usize, SearchProgress) + 'static) {
        self.stop();
        let processors = window().map_or(1.0, |window| window.navigator().hardware_concurrency());
        let (generation, count) = (self.generation, processors.clamp(1.0, 16.0) as u64);
        let listener = Rc::new(listener);
        let start = |index| {
            let listener = listener.clone();
            let listener: Listener = Rc::new(move |report| listener(generation, index as usize, report));
            Job::start(SearchRequest { goal: goal.clone(), share: (index, count), runs }, &listener)
        };
        self.jobs = (0..count).map(start).collect();
    }

    pub fn is_running(&self, generation: u32) -> bool {
        generation == self.generation && !self.jobs.is_empty()
    }

    pub fn count(&self) -> usize {
        self.jobs.len()
    }

    pub fn stop(&mut self) {
        self.jobs.clear();
        self.generation += 1;
    }
}

/// One worker's share of a search. Dropping it cancels the work.
struct Job {
    _worker: Option<Worker>,
    /// Whether the fallback on the main thread runs.
    in_page: Rc<Cell<bool>>,
}

impl Job {
    fn start(order: SearchRequest, listener: &Listener) -> Job {
        let in_page = Rc::new(Cell::new(false));
        let (on_report, fallback) = (listener.clone(), (order.clone(), listener.clone(), in_page.clone()));
        let on_message = move |message: JsValue| {
            if let Some(report) = message.as_string().and_then(|text| SearchProgress::parse(&text)) {
                on_report(report);
            }
        };
        let on_error = move || search_in_page(fallback.0, fallback.1, fallback.2);
        let worker = Worker::start("search.js", &order.to_string(), on_message, on_error);
        if worker.is_none() {
            search_in_page(order, listener.clone(), in_page.clone());
        }
        Job { _worker: worker, in_page }
    }
}

impl Drop for Job {
    fn drop(&mut self) {
        self.in_page.set(false);
    }
}

/// Searches in time slices on the main thread, until `in_page` is set to false.
fn search_in_page(order: SearchRequest, listener: Listener, in_page: Rc<Cell<bool>>) {
    in_page.set(true);
    let Ok(mut work) = order.begin() else { return };
    spawn_local(async move {
        while in_page.get() {
            let end = clock() + SLICE;
            while clock() < end {
                let Some(report) = work.advance() else { continue };
                let finished = report.is_final();
                listener(report);
                if finished {
                    return;
                }
            }
            pause().await;
        }
    });
}

/// The entry point in a worker: searches, and posts reports to the page.
pub fn serve() {
    let order = worker::order().and_then(|order| SearchRequest::parse(&order));
    if let Some(work) = order.and_then(|order: SearchRequest| order.begin().ok()) {
        work.finish(|report| worker::tell_page(&report.to_string().into()));
    }
}
