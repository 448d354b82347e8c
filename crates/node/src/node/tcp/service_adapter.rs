//! Wraps the user's service to extract the cluster's name from the log and to catch panics.

use super::identity::ClusterName;
use super::memory_usage;
use super::observer::{NodeEvent, Watcher};
use super::panics::{Panicked, catch_panic};
use crate::node::Service;
use raftglass_raft::{Apply, Entry, Payload};

/// A service wrapper that tracks the cluster's name, the log's size and panics. The inner service receives
/// every entry, but sees one that names the cluster as a no-op.
pub(super) struct ServiceAdapter<S> {
    pub(super) service: S,
    /// The cluster's name, from the first log entry that assigns one.
    pub(super) name: Option<ClusterName>,
    pub(super) watcher: Option<Watcher>,
    /// Whether the service persists its own state. If so, a panic may come from its storage rather than the
    /// command, and other servers may execute the command successfully.
    pub(super) keeps_state: bool,
    /// The entry index and message of a panic in a service that persists its own state.
    pub(super) fatal_panic: Option<String>,
    /// Estimated memory in bytes needed at startup to load all entries seen so far.
    pub(super) log_bytes: u64,
}

/// The result of applying a log entry through a `ServiceAdapter`.
pub(super) enum Applied<A> {
    Answer(A),
    /// The entry was a command that names the cluster.
    Name,
    Panicked(Panicked),
    /// The server is stopping without having stored the entry's effects. The entry is committed, so other
    /// servers execute it, as does this one after a restart.
    Interrupted,
}

impl<S: Service> ServiceAdapter<S> {
    pub(super) fn new(service: S, watcher: Option<Watcher>, keeps_state: bool) -> ServiceAdapter<S> {
        ServiceAdapter { service, name: None, watcher, keeps_state, fatal_panic: None, log_bytes: 0 }
    }

    /// Adds the entry's memory cost to `self.log_bytes`. If the entry assigns the cluster's name, records the
    /// name and returns a no-op to apply in its place. Otherwise returns `None`.
    fn intercept(&mut self, apply: &Apply) -> Option<Apply> {
        self.log_bytes += memory_usage::entry_bytes(&apply.entry);
        let Payload::Command(command) = &apply.entry.payload else { return None };
        self.name.get_or_insert(ClusterName::from_command(command)?);
        Some(Apply { index: apply.index, entry: Entry::noop(apply.entry.term) })
    }
}

impl<S: Service> Service for ServiceAdapter<S> {
    type Answer = Applied<S::Answer>;

    fn apply(&mut self, apply: &Apply) -> Applied<S::Answer> {
        if let Some(Watcher(callback)) = &self.watcher {
            callback(NodeEvent::Applied(apply));
        }
        let noop = self.intercept(apply);
        // After a panic, the service's state may differ from what it has stored.
        if self.fatal_panic.is_some() {
            return Applied::Interrupted;
        }
        match catch_panic(|| self.service.apply(noop.as_ref().unwrap_or(apply))) {
            Ok(_) if noop.is_some() => Applied::Name,
            Ok(answer) => Applied::Answer(answer),
            Err(panic) if self.keeps_state => {
                self.fatal_panic = Some(format!("entry {}: {panic}", apply.index));
                Applied::Interrupted
            }
            Err(panic) => Applied::Panicked(panic),
        }
    }

    fn recall(&mut self, apply: &Apply) {
        let noop = self.intercept(apply);
        self.service.recall(noop.as_ref().unwrap_or(apply));
    }
}
