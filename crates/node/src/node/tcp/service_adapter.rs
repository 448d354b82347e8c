//! Wraps the user's service to extract the cluster's name from the log and to catch panics.

use super::identity::ClusterName;
use super::memory_usage;
use super::observer::{NodeEvent, Watcher};
use super::service::TextService;
use super::settings::Settings;
use crate::node::Service;
use crate::runtime::panics::catch_panic;
use raftglass_raft::{Apply, Entry, Payload};

/// A service wrapper that tracks the cluster's name, the log's size and panics. The inner service receives
/// every entry, but sees one that names the cluster as a no-op.
pub(super) struct ServiceAdapter<S> {
    pub(super) service: S,
    /// The cluster's name, from the first log entry that assigns one.
    pub(super) name: Option<ClusterName>,
    /// Estimated memory in bytes needed at startup to load all entries seen so far.
    pub(super) log_bytes: u64,
    watcher: Option<Watcher>,
    /// The entry index and message of a panic after which the server must stop.
    fatal_panic: Option<String>,
}

/// The result of applying a log entry through a `ServiceAdapter`.
pub(super) enum Applied<A> {
    Answer(A),
    /// The entry was a command that names the cluster.
    Name,
    /// The server is stopping without having executed the entry. The entry is committed, so other servers
    /// execute it, as does this one after a restart.
    Interrupted,
}

impl<S: TextService> ServiceAdapter<S> {
    pub(super) fn new(service: S, settings: &Settings) -> ServiceAdapter<S> {
        ServiceAdapter {
            service,
            name: None,
            log_bytes: 0,
            watcher: settings.watcher.clone(),
            fatal_panic: None,
        }
    }

    /// Returns the reason why the service cannot continue, if any.
    pub(super) fn failure(&self) -> Option<String> {
        self.fatal_panic.clone().or_else(|| self.service.failure())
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

impl<S: TextService> Service for ServiceAdapter<S> {
    type Answer = Applied<S::Answer>;

    fn apply(&mut self, apply: &Apply) -> Applied<S::Answer> {
        if let Some(Watcher(callback)) = &self.watcher {
            callback(NodeEvent::Applied(apply));
        }
        let noop = self.intercept(apply);
        // A service that stored a later index would never get the failed entry again.
        if self.failure().is_some() {
            return Applied::Interrupted;
        }
        let apply = noop.as_ref().unwrap_or(apply);
        match catch_panic(|| self.service.apply(apply)) {
            Ok(_) if noop.is_some() => Applied::Name,
            Ok(answer) => Applied::Answer(answer),
            Err(panic) => {
                self.fatal_panic = Some(panic.stop_reason(apply.index));
                Applied::Interrupted
            }
        }
    }

    fn recall(&mut self, apply: &Apply) {
        let noop = self.intercept(apply);
        self.service.recall(noop.as_ref().unwrap_or(apply));
    }
}
