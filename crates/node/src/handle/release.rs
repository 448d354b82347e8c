//! Lets a start wait for an earlier server in this process to release its disk and network.
//!
//! A server reports that it has stopped before it releases them, because its disk may hang. A program that
//! restarts a server as soon as its status is `Stopped` must still find a healthy disk free.

use crate::runtime::lock;
use raftglass_raft::ServerId;
use std::sync::{Condvar, Mutex};
use std::time::Duration;

/// The longest wait. The earlier server may hang, or may belong to another cluster.
const MAX_WAIT: Duration = Duration::from_secs(1);

static RELEASING: Mutex<Vec<ServerId>> = Mutex::new(Vec::new());
static RELEASED: Condvar = Condvar::new();

/// Marks a stopped server as still holding its disk and network, until this is dropped.
pub(super) struct Releasing(ServerId);

impl Releasing {
    pub(super) fn new(id: ServerId) -> Releasing {
        lock(&RELEASING).push(id);
        Releasing(id)
    }
}

impl Drop for Releasing {
    fn drop(&mut self) {
        let mut releasing = lock(&RELEASING);
        if let Some(position) = releasing.iter().position(|id| *id == self.0) {
            releasing.swap_remove(position);
        }
        RELEASED.notify_all();
    }
}

/// Waits briefly while a stopped server with this ID still holds its disk and network.
pub(crate) fn await_release(id: ServerId) {
    drop(RELEASED.wait_timeout_while(lock(&RELEASING), MAX_WAIT, |releasing| releasing.contains(&id)));
}
