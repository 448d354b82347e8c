//! The workers that run tests. They are started ahead of time, and take their jobs from a queue.

use super::testing::{Job, Report};
use crate::page::common::browser::worker::Worker;
use web_sys::window;
use yew::Callback;

const WORKER_SCRIPT: &str = "write/worker.js";
/// Maximum number of workers. More would only wait for the longest tests.
const MAX_WORKERS: f64 = 4.0;

/// The ID of a worker, which is never reused.
pub type WorkerId = u32;

pub struct WorkerPool {
    slots: Vec<Slot>,
    /// The waiting jobs, the next one first.
    pub queue: Vec<Job>,
    last_id: WorkerId,
    on_report: Callback<(WorkerId, Report)>,
}

struct Slot {
    id: WorkerId,
    worker: Worker,
    is_ready: bool,
    job: Option<Job>,
}

impl WorkerPool {
    /// Creates a pool without workers. Their reports go to `on_report`, which must pass them to
    /// [`receive`](Self::receive).
    pub fn new(on_report: Callback<(WorkerId, Report)>) -> WorkerPool {
        WorkerPool { slots: Vec::new(), queue: Vec::new(), last_id: 0, on_report }
    }

    /// Starts the missing workers. Returns `false` if the browser does not allow workers.
    pub fn start_workers(&mut self) -> bool {
        let processors = window().map_or(1.0, |window| window.navigator().hardware_concurrency());
        while self.slots.len() < processors.clamp(1.0, MAX_WORKERS) as usize {
            self.last_id += 1;
            let (id, on_report, on_error) = (self.last_id, self.on_report.clone(), self.on_report.clone());
            let on_message = move |message| on_report.emit((id, Report::read(&message)));
            let on_error = move || on_error.emit((id, Report::NotLoaded));
            let Some(worker) = Worker::start(WORKER_SCRIPT, "", on_message, on_error) else { return false };
            self.slots.push(Slot { id, worker, is_ready: false, job: None });
        }
        true
    }

    /// Returns whether no worker is still loading.
    pub fn is_ready(&self) -> bool {
        self.slots.iter().all(|slot| slot.is_ready)
    }

    /// Gives waiting jobs to idle workers.
    pub fn dispatch(&mut self) {
        for slot in &mut self.slots {
            if slot.is_ready && slot.job.is_none() && !self.queue.is_empty() {
                let job = self.queue.remove(0);
                slot.worker.post(&job.to_string());
                slot.job = Some(job);
            }
        }
    }

    /// Drops all jobs, and terminates the workers that are running one.
    pub fn cancel(&mut self) {
        self.queue.clear();
        self.slots.retain(|slot| slot.job.is_none());
    }

    /// Updates the state of a worker after its report. Returns the job that the report is about. For a worker
    /// that failed to load, this is a waiting job if no other worker can run it.
    pub fn receive(&mut self, id: WorkerId, report: &Report) -> Option<Job> {
        let position = self.slots.iter().position(|slot| slot.id == id)?;
        let slot = &mut self.slots[position];
        slot.is_ready = true;
        match report {
            Report::Ready => None,
            Report::Progress(_) => slot.job.clone(),
            Report::Done(..) => slot.job.take(),
            Report::NotLoaded => {
                let job = self.slots.remove(position).job;
                job.or_else(|| self.queue.first().filter(|_| self.slots.is_empty()).cloned())
            }
        }
    }
}
