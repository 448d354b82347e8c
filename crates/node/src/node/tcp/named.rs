//! A service whose log also says what the cluster is called, and that may panic.

use super::identity::ClusterName;
use super::memory;
use super::panics::{Panicked, caught};
use super::watch::{NodeEvent, Watcher};
use crate::node::Service;
use raftglass_raft::{Apply, Entry, Payload};

/// The service behind it gets every entry; one that names the cluster looks like a no-op to it.
pub(super) struct NamedService<S> {
    pub(super) service: S,
    /// The first name counts.
    pub(super) name: Option<ClusterName>,
    pub(super) watcher: Option<Watcher>,
    /// Whether the service keeps its state itself. Then a panic need not come from the command, and another server may have done it.
    pub(super) keeps_state: bool,
    /// Where such a service has panicked, and with what.
    pub(super) ended: Option<String>,
    /// How much memory a start takes for all entries so far.
    pub(super) log_bytes: u64,
}

/// What came of an entry.
pub(super) enum Applied<A> {
    Answer(A),
    /// It has named the cluster.
    Name,
    Panicked(Panicked),
    /// The server ends without having stored it. It is committed: others execute it, and so does this one after a restart.
    Interrupted,
}

impl<S: Service> NamedService<S> {
    pub(super) fn new(service: S, watcher: Option<Watcher>, keeps_state: bool) -> NamedService<S> {
        NamedService { service, name: None, watcher, keeps_state, ended: None, log_bytes: 0 }
    }

    /// What the service is given of an entry.
    fn without_name(&mut self, apply: &Apply) -> Option<Apply> {
        self.log_bytes += memory::of_entry(&apply.entry);
        let Payload::Command(command) = &apply.entry.payload else { return None };
        self.name.get_or_insert(ClusterName::of_command(command)?);
        Some(Apply { index: apply.index, entry: Entry::noop(apply.entry.term) })
    }
}

impl<S: Service> Service for NamedService<S> {
    type Answer = Applied<S::Answer>;

    fn apply(&mut self, apply: &Apply) -> Applied<S::Answer> {
        if let Some(Watcher(see)) = &self.watcher {
            see(NodeEvent::Applied(apply));
        }
        let noop = self.without_name(apply);
        // It is in a state that it may not have stored.
        if self.ended.is_some() {
            return Applied::Interrupted;
        }
        match caught(|| self.service.apply(noop.as_ref().unwrap_or(apply))) {
            Ok(_) if noop.is_some() => Applied::Name,
            Ok(answer) => Applied::Answer(answer),
            Err(panic) if self.keeps_state => {
                self.ended = Some(format!("entry {}: {panic}", apply.index));
                Applied::Interrupted
            }
            Err(panic) => Applied::Panicked(panic),
        }
    }

    fn recall(&mut self, apply: &Apply) {
        let noop = self.without_name(apply);
        self.service.recall(noop.as_ref().unwrap_or(apply));
    }
}
