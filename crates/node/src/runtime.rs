//! Threads, files and real time, shared by the handle's event loop and the TCP server's.

pub(crate) mod atomic_file;
pub(crate) mod disk_thread;
pub(crate) mod divergence_file;
pub(crate) mod host;
pub(crate) mod oneshot;
pub(crate) mod open_directory;
pub(crate) mod panics;
pub(crate) mod time;

use raftglass_raft::ServerSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// Maximum number of events handled in one iteration of an event loop. They are batched into one disk write.
pub(crate) const MAX_EVENTS_PER_TURN: usize = 128;

/// Maximum time for which an event loop waits for an event.
pub(crate) const MAX_SLEEP: Duration = Duration::from_secs(1);

/// Time budget for answering reads in one iteration of an event loop, well below any heartbeat interval.
pub(crate) const READ_TIME_BUDGET: Duration = Duration::from_millis(10);

/// Locks a mutex whose data stays valid if another thread panics.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Formats a set of servers as `S1 S2 S3`.
pub(crate) fn format_servers(servers: ServerSet) -> String {
    servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ")
}
