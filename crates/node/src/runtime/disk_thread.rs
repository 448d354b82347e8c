//! Writes to the disk in a separate thread, so that heartbeats continue during a flush.

use super::lock;
use crate::node::merge_writes;
use crate::store::StorageError;
use raftglass_raft::{Durable, Write};
use std::io;
use std::iter;
use std::mem;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread::{self, JoinHandle};

/// Handle to the disk thread. Dropping it stops the thread and releases the disk.
pub(crate) struct DiskThread {
    queue: Arc<Queue>,
    thread: Option<JoinHandle<()>>,
}

/// The queue of pending writes. They are merged, so it holds at most one write however long the disk stalls.
/// `None` signals shutdown.
struct Queue {
    pending: Mutex<Option<Vec<Write>>>,
    changed: Condvar,
}

impl DiskThread {
    /// Starts the thread. It makes each write durable with `save`, and passes the new state to `report`. The
    /// first error ends it.
    pub(crate) fn start(
        mut save: impl FnMut(&Write) -> Result<(), StorageError> + Send + 'static,
        report: impl Fn(Result<Durable, StorageError>) + Send + 'static,
    ) -> io::Result<DiskThread> {
        let queue = Arc::new(Queue { pending: Mutex::new(Some(Vec::new())), changed: Condvar::new() });
        let thread_queue = queue.clone();
        let write_all = move || {
            for write in iter::from_fn(|| thread_queue.next()).flatten() {
                if let Err(error) = save(&write) {
                    return report(Err(error));
                }
                report(Ok(Durable::recovered(write.term, write.vote, write.log)));
            }
        };
        let thread = thread::Builder::new().name("disk".into()).spawn(write_all)?;
        Ok(DiskThread { queue, thread: Some(thread) })
    }

    /// Queues a write, merging it with any pending one.
    pub(crate) fn write(&self, write: Write) {
        let mut guard = lock(&self.queue.pending);
        let Some(pending) = &mut *guard else { return };
        let is_first = pending.is_empty();
        pending.push(write);
        merge_writes(pending);
        drop(guard);
        if is_first {
            self.queue.changed.notify_one();
        }
    }
}

impl Drop for DiskThread {
    fn drop(&mut self) {
        *lock(&self.queue.pending) = None;
        self.queue.changed.notify_one();
        // If the thread panicked, the panic has already been printed.
        let _ = self.thread.take().map(JoinHandle::join);
    }
}

impl Queue {
    /// Blocks until writes are pending and takes them. Returns `None` on shutdown.
    fn next(&self) -> Option<Vec<Write>> {
        let is_empty = |pending: &mut Option<Vec<Write>>| pending.as_ref().is_some_and(Vec::is_empty);
        let pending = self.changed.wait_while(lock(&self.pending), is_empty);
        pending.unwrap_or_else(PoisonError::into_inner).as_mut().map(mem::take)
    }
}
