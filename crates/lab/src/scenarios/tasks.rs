//! A deterministic single-threaded executor that runs a scenario and its spawned tasks on virtual time.

use super::harness::Lab;
use crate::model::failure::{Failure, Verdict};
use crate::network::cluster::TaskId;
use std::cell::{Cell, RefCell};
use std::future::{Future, poll_fn};
use std::mem;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

type Task<T = ()> = Pin<Box<dyn Future<Output = T>>>;

/// The bookkeeping of the executor that runs a test's async tasks. Time and wake-ups are in the cluster's
/// event queue.
#[derive(Default)]
pub(super) struct Tasks {
    running: Cell<TaskId>,
    last_id: Cell<TaskId>,
    spawned: RefCell<Vec<(TaskId, Task)>>,
}

/// A handle to the result of a task spawned with `Lab::spawn`.
pub struct Handle<T>(Rc<RefCell<Option<T>>>);

impl<T> Handle<T> {
    /// Waits for the task to finish and returns its result. Only the scenario itself may call this, because
    /// no other task is woken when a task ends.
    pub async fn join(self) -> T {
        poll_fn(|_| self.0.borrow_mut().take().map_or(Poll::Pending, Poll::Ready)).await
    }
}

impl Tasks {
    /// Returns the ID of the running task.
    pub(super) fn running(&self) -> TaskId {
        self.running.get()
    }

    /// Spawns a task. It starts once the running task yields.
    pub(super) fn spawn<T: 'static>(&self, task: impl Future<Output = T> + 'static) -> Handle<T> {
        let result = Rc::new(RefCell::new(None));
        let slot = Rc::clone(&result);
        let id = self.last_id.get() + 1;
        self.last_id.set(id);
        let task = async move { *slot.borrow_mut() = Some(task.await) };
        self.spawned.borrow_mut().push((id, Box::pin(task)));
        Handle(result)
    }
}

/// Runs a scenario to completion, advancing virtual time. Tasks that are unfinished at its end are dropped.
///
/// # Errors
/// Returns the scenario's failure, or `Failure::TooLong` if it waits while no event is scheduled.
pub(super) fn run<T>(lab: &Lab, scenario: impl Future<Output = Verdict<T>>) -> Verdict<T> {
    let mut scenario = Box::pin(scenario);
    let mut others: Vec<Option<Task>> = Vec::new();
    let mut ready = vec![0];
    loop {
        for task in mem::take(&mut ready) {
            match poll(lab, task, scenario.as_mut(), &mut others) {
                Some(result) => {
                    // Drop unstarted tasks: they hold a clone of the lab, which would keep the servers alive.
                    lab.tasks().spawned.take();
                    return result;
                }
                None => ready.extend(start_spawned(lab, &mut others)),
            }
        }
        if ready.is_empty() {
            // No task is ready, so advance the clock.
            ready.push(lab.cluster_mut().next_task().ok_or(Failure::TooLong)?);
        }
    }
}

/// Polls a task, and then the main test scenario if that task has finished. Returns the scenario's result
/// once it is complete, otherwise `None`.
fn poll<T>(
    lab: &Lab,
    task: TaskId,
    scenario: Pin<&mut impl Future<Output = T>>,
    others: &mut [Option<Task>],
) -> Option<T> {
    let mut context = Context::from_waker(Waker::noop());
    lab.tasks().running.set(task);
    if let Some(slot) = task.checked_sub(1).and_then(|index| others.get_mut(index)) {
        let finished = slot.as_mut().is_some_and(|future| future.as_mut().poll(&mut context).is_ready());
        if !finished {
            return None;
        }
        *slot = None;
        lab.tasks().running.set(0);
    }
    match scenario.poll(&mut context) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}

fn start_spawned(lab: &Lab, others: &mut Vec<Option<Task>>) -> Vec<TaskId> {
    let spawned = mem::take(&mut *lab.tasks().spawned.borrow_mut());
    let ids = spawned.iter().map(|(id, _)| *id).collect();
    others.extend(spawned.into_iter().map(|(_, task)| Some(task)));
    ids
}
