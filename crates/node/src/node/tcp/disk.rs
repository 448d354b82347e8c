//! Writes to the log file in a separate thread, so that heartbeats continue during a flush.

use super::event::Event;
use crate::node::merge_writes;
use crate::store::LogFile;
use raftglass_raft::{Durable, Write};
use std::io;
use std::mem;
use std::sync::mpsc::SyncSender;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};

/// Handle to the disk thread. Dropping it stops the thread and unlocks the data directory.
pub(super) struct Disk {
    queue: Arc<Queue>,
    thread: Option<JoinHandle<()>>,
}

/// The queue of pending writes. They are merged, so it holds at most one write however long the disk stalls.
/// `None` signals shutdown.
struct Queue {
    pending: Mutex<Option<Vec<Write>>>,
    changed: Condvar,
}

impl Disk {
    /// Starts the disk thread, which sends `Event::Durable` or `Event::DiskFailed` after each write.
    pub(super) fn start(file: LogFile, durable: Durable, events: SyncSender<Event>) -> io::Result<Disk> {
        let queue = Arc::new(Queue { pending: Mutex::new(Some(Vec::new())), changed: Condvar::new() });
        let thread_queue = queue.clone();
        let write_all = move || thread_queue.write_all(file, durable, &events);
        let thread = thread::Builder::new().name("disk".into()).spawn(write_all)?;
        Ok(Disk { queue, thread: Some(thread) })
    }

    /// Queues a write, merging it with any pending one.
    pub(super) fn write(&self, write: Write) {
        if let Some(pending) = &mut *self.queue.lock() {
            pending.push(write);
            merge_writes(pending);
        }
        self.queue.changed.notify_one();
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        *self.queue.lock() = None;
        self.queue.changed.notify_one();
        // If the thread panicked, the panic has already been printed.
        let _ = self.thread.take().map(JoinHandle::join);
    }
}

impl Queue {
    fn lock(&self) -> MutexGuard<'_, Option<Vec<Write>>> {
        self.pending.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Blocks until writes are pending and takes them. Returns `None` on shutdown.
    fn next(&self) -> Option<Vec<Write>> {
        let is_empty = |pending: &mut Option<Vec<Write>>| pending.as_ref().is_some_and(Vec::is_empty);
        let pending = self.changed.wait_while(self.lock(), is_empty);
        pending.unwrap_or_else(PoisonError::into_inner).as_mut().map(mem::take)
    }

    fn write_all(&self, mut file: LogFile, mut durable: Durable, events: &SyncSender<Event>) {
        while let Some(writes) = self.next() {
            for write in writes {
                let event = match file.write(&write) {
                    Ok(()) => {
                        durable.complete(&write);
                        Event::Durable(durable.clone())
                    }
                    Err(error) => Event::DiskFailed(error),
                };
                if events.send(event).is_err() {
                    return;
                }
            }
        }
    }
}
