//! The disk, in a thread of its own: heartbeats go on while it works.

use super::event::Event;
use crate::node::merge;
use crate::store::LogFile;
use raftglass_raft::{Durable, Write};
use std::io;
use std::mem;
use std::sync::mpsc::SyncSender;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};

/// Where writes are handed over. When this is dropped, the thread ends and the directory is free.
pub(super) struct Disk {
    queue: Arc<Queue>,
    thread: Option<JoinHandle<()>>,
}

/// The writes that wait: one, however long the disk hangs. `None` once there are no more to come.
struct Queue {
    waiting: Mutex<Option<Vec<Write>>>,
    changed: Condvar,
}

impl Disk {
    /// Starts the thread. It reports whatever has become durable, or why nothing does any more.
    pub(super) fn start(file: LogFile, durable: Durable, events: SyncSender<Event>) -> io::Result<Disk> {
        let queue = Arc::new(Queue { waiting: Mutex::new(Some(Vec::new())), changed: Condvar::new() });
        let far = queue.clone();
        let write_all = move || far.write_all(file, durable, &events);
        let thread = thread::Builder::new().name("disk".into()).spawn(write_all)?;
        Ok(Disk { queue, thread: Some(thread) })
    }

    /// Asks for a write.
    pub(super) fn write(&self, write: Write) {
        if let Some(waiting) = &mut *self.queue.lock() {
            waiting.push(write);
            merge(waiting);
        }
        self.queue.changed.notify_one();
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        *self.queue.lock() = None;
        self.queue.changed.notify_one();
        // One that has panicked has told so.
        let _ = self.thread.take().map(JoinHandle::join);
    }
}

impl Queue {
    fn lock(&self) -> MutexGuard<'_, Option<Vec<Write>>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits for writes; `None` at the end.
    fn next(&self) -> Option<Vec<Write>> {
        let is_empty = |waiting: &mut Option<Vec<Write>>| waiting.as_ref().is_some_and(Vec::is_empty);
        let waiting = self.changed.wait_while(self.lock(), is_empty);
        waiting.unwrap_or_else(PoisonError::into_inner).as_mut().map(mem::take)
    }

    fn write_all(&self, mut file: LogFile, mut durable: Durable, events: &SyncSender<Event>) {
        while let Some(writes) = self.next() {
            for write in writes {
                let report = match file.write(&write) {
                    Ok(()) => {
                        durable.complete(&write);
                        Event::Durable(durable.clone())
                    }
                    Err(error) => Event::DiskFailed(error),
                };
                if events.send(report).is_err() {
                    return;
                }
            }
        }
    }
}
