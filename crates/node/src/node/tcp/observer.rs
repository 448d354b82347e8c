//! Events that a server reports to an observer, for example to record a trace.

use crate::node::Leadership;
use raftglass_raft::{Apply, Message};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// An event passed to the callback set with [`Settings::watch`](super::Settings::watch). `trace::write`
/// formats events as trace lines for `raftglass check`.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum NodeEvent<'a> {
    /// The server replied to a request from another server.
    Answered {
        /// The request that was received.
        request: &'a Message,
        /// Arrival time of the request, as returned by [`now`](super::now).
        came: Duration,
        /// The reply that was sent.
        reply: &'a Message,
    },
    /// The server is applying a committed entry.
    Applied(&'a Apply),
    /// The known leader has changed, possibly to none.
    Leadership(Leadership),
}

/// A callback that receives each `NodeEvent`.
#[derive(Clone)]
pub(super) struct Watcher(pub(super) Arc<dyn Fn(NodeEvent<'_>) + Send + Sync>);

impl fmt::Debug for Watcher {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Watcher")
    }
}
