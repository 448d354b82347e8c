//! Checks that no snapshot moves a state machine backwards.

use crate::check::apply_order::names_instances;
use crate::model::{Check, Coverage, EventDetails, EventKind, Fault, Request, SkipReason, Test};
use raftglass_raft::ServerId;
use std::collections::{BTreeMap, BTreeSet};

/// Applies of one server since its latest start.
#[derive(Default)]
struct Applied {
    /// Highest applied index, with its line number.
    highest: (u64, usize),
    /// Index that the instance from before a restart would apply next. The tester only disconnects that
    /// instance, so its lines may continue. `None` if the server has not restarted, or lines name their instance.
    next_of_old_instance: Option<u64>,
    /// Time of the latest restart, in microseconds.
    restart_time: u64,
    is_running: bool,
    /// The instance that the latest start names.
    instance: Option<u64>,
}

/// Finds snapshots that end before an index that the same server has applied since its latest start. Returns
/// each fault with its index in `test.events`.
///
/// After a restart, a snapshot that no leader has sent counts only if the lines name their instance: the applies
/// before it may be from the crashed process. A service may refuse a snapshot, so its tests are not checked.
pub(crate) fn check(test: &Test, coverage: &mut Coverage) -> Vec<(usize, Fault)> {
    let received = received_snapshots(test);
    let receives_snapshot = |server: ServerId, from: u64, to: u64| {
        received.range((server, from)..).next().is_some_and(|first| *first <= (server, to))
    };
    let mut servers: BTreeMap<ServerId, Applied> = BTreeMap::new();
    let mut faults = Vec::new();
    let names_instances = names_instances(test);
    for (event_index, event) in test.events.iter().enumerate() {
        let EventDetails { instance, is_replaced, .. } = test.details_of(event_index);
        let (server, index) = match event.what {
            _ if is_replaced => continue,
            EventKind::Start(server) => {
                let old = servers.get(&server).filter(|_| !names_instances);
                let next_of_old_instance = old.map(|old| old.highest.0.saturating_add(1));
                let restart_time = event.time;
                let applied = Applied {
                    highest: (0, 0),
                    next_of_old_instance,
                    restart_time,
                    is_running: true,
                    instance,
                };
                servers.insert(server, applied);
                continue;
            }
            EventKind::Crash(server) => {
                servers.entry(server).and_modify(|applied| applied.is_running = false);
                continue;
            }
            EventKind::Apply { server, index, .. } | EventKind::ApplySnapshot { server, index } => {
                (server, index)
            }
            _ => continue,
        };
        // Without a start event, an unrecorded restart may explain any snapshot.
        let is_same_instance =
            |state: &&mut Applied| state.instance.zip(instance).is_none_or(|(a, b)| a == b);
        let Some(state) = servers.get_mut(&server).filter(is_same_instance) else { continue };
        let (applied, earlier_line) = state.highest;
        let is_snapshot = matches!(event.what, EventKind::ApplySnapshot { .. });
        let continues_new_instance = applied > 0 && applied.checked_add(1) == Some(index);
        if !is_snapshot && state.next_of_old_instance == Some(index) && !continues_new_instance {
            state.next_of_old_instance = Some(index.saturating_add(1));
        } else if index > applied {
            state.highest = (index, event.line);
        } else if is_snapshot
            && index < applied
            && state.is_running
            && test.end.is_none_or(|end| event.time < end)
            && (state.next_of_old_instance.is_none()
                || receives_snapshot(server, state.restart_time, event.time))
        {
            match test.has_service {
                true => coverage.limit(Check::Applies, SkipReason::Snapshot, Some(event.line)),
                false => {
                    faults.push((event_index, Fault::OldSnapshot { server, index, applied, earlier_line }))
                }
            }
            // Later faults of this server would only be consequences.
            state.is_running = false;
        }
    }
    faults
}

/// Returns the receiver of each handled InstallSnapshot, with the start of its handler in microseconds.
pub(crate) fn received_snapshots(test: &Test) -> BTreeSet<(ServerId, u64)> {
    let mut received = BTreeSet::new();
    for (event, call) in test.calls().filter(|(_, call)| call.handled().is_some()) {
        if let Request::Snapshot { to, .. } = call.request {
            received.insert((to, event.time));
        }
    }
    received
}
