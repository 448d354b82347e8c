//! Wraps the user's service to extract the cluster's name from the log and to catch panics.

use super::identity::ClusterName;
use super::memory_usage;
use super::observer::{NodeEvent, Watcher};
use super::old_panics::{OldPanics, StopReason};
use super::server_log::{Journal, Level};
use super::service::{TextService, decision_after_panic};
use super::settings::Settings;
use crate::node::Service;
use crate::runtime::panics::catch_panic;
use raftglass_raft::{Apply, Entry, EntryId, Payload, ServerId};

/// A service wrapper that tracks the cluster's name, the log's size and panics. The inner service receives
/// every entry, but sees one that names the cluster as a no-op.
pub(super) struct ServiceAdapter<S> {
    pub(super) service: S,
    /// The cluster's name, from the first log entry that assigns one.
    pub(super) name: Option<ClusterName>,
    /// Estimated memory in bytes needed at startup to load all entries seen so far.
    pub(super) log_bytes: u64,
    id: ServerId,
    journal: Journal,
    watcher: Option<Watcher>,
    /// Whether the service persists its own state. If so, a panic may come from its storage rather than the
    /// command, and other servers may execute the command successfully.
    keeps_state: bool,
    old_panics: OldPanics,
    /// The entry index and message of a panic after which the server must stop.
    fatal_panic: Option<String>,
}

/// The result of applying a log entry through a `ServiceAdapter`.
pub(super) enum Applied<A> {
    Answer(A),
    /// The entry was a command that names the cluster.
    Name,
    /// The service panicked and the server continues. Contains the message for the client.
    Panicked(String),
    /// The server is stopping without having executed the entry. The entry is committed, so other servers
    /// execute it, as does this one after a restart.
    Interrupted,
}

impl<S: TextService> ServiceAdapter<S> {
    pub(super) fn new(service: S, settings: &Settings, old_panics: OldPanics) -> ServiceAdapter<S> {
        ServiceAdapter {
            service,
            name: None,
            log_bytes: 0,
            id: settings.id,
            journal: settings.journal.clone(),
            watcher: settings.watcher.clone(),
            keeps_state: settings.applied.is_some(),
            old_panics,
            fatal_panic: None,
        }
    }

    /// Returns the reason why the service cannot continue, if any.
    pub(super) fn failure(&self) -> Option<String> {
        self.fatal_panic.clone().or_else(|| self.service.failure())
    }

    /// Decides whether the server continues after a panic in `apply`. If so, returns the level at which to log
    /// the panic and a sentence to add.
    ///
    /// # Errors
    /// Returns advice for the operator if the server must stop.
    fn check_panic(&self, apply: &Apply) -> Result<(Level, &'static str), String> {
        const FIX: &str = "Fix the cause and restart the server";
        if self.keeps_state {
            return Err(FIX.into());
        }
        match decision_after_panic(&self.service, apply) {
            Some(true) => return Ok((Level::Error, "It stays in the log, and runs again at each start")),
            Some(false) => return Err(format!("`continues_after_panic` is false for this entry. {FIX}")),
            None => {}
        }
        match self.old_panics.check(EntryId { index: apply.index, term: apply.entry.term }) {
            Ok(()) => Ok((
                Level::Warn,
                "The server continues as version 0.2 did, but stops at a panic in a newer entry unless `continues_after_panic` is true",
            )),
            Err(StopReason::NoEvidence) => Err(format!(
                "{FIX}. If every server panics at the same point, the service's `continues_after_panic` may return true instead"
            )),
            Err(StopReason::ExecutedBy(peer)) => Err(format!(
                "{peer} has applied this entry, so do not set `continues_after_panic` unless it panicked there too. {FIX}"
            )),
            Err(StopReason::Disk(error)) => Err(format!(
                "Version 0.2 skipped this entry, but the server cannot record that: {error}. {FIX}"
            )),
        }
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
            Err(panic) => match self.check_panic(apply) {
                Ok((level, note)) => {
                    let message = panic.at_entry(apply.index);
                    self.journal.log(level, self.id, format_args!("{message}. {note}"));
                    Applied::Panicked(message)
                }
                Err(advice) => {
                    self.fatal_panic = Some(format!("cannot apply entry {}: {panic}. {advice}", apply.index));
                    Applied::Interrupted
                }
            },
        }
    }

    fn recall(&mut self, apply: &Apply) {
        let noop = self.intercept(apply);
        self.service.recall(noop.as_ref().unwrap_or(apply));
    }
}
