//! What a server does, for whoever writes it down.

use crate::node::Leadership;
use raftglass_raft::{Apply, Message};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// Something that a server has done. `trace::write` makes lines of it that `raftglass check` reads.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum NodeEvent<'a> {
    /// It answers another server.
    Answered {
        /// What was asked.
        request: &'a Message,
        /// When that came, by [`now`](super::now).
        came: Duration,
        /// The answer.
        reply: &'a Message,
    },
    /// It applies an entry.
    Applied(&'a Apply),
    /// It learns who leads, or that nobody does.
    Leadership(Leadership),
}

/// Who sees that.
#[derive(Clone)]
pub(super) struct Watcher(pub(super) Arc<dyn Fn(NodeEvent<'_>) + Send + Sync>);

impl fmt::Debug for Watcher {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Watcher")
    }
}
