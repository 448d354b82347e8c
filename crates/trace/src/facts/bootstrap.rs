//! Detects logs that begin with entries which no leader has sent, such as a library's first configuration.

use super::has_all_starts;
use super::log_reconstruction::reconstruct_log;
use crate::model::{EventKind, Test};
use raftglass_raft::{Body, Index, Log, ServerSet, Term};
use std::collections::BTreeMap;

/// Returns the log of the first candidate, if all servers started with empty disks and that log has entries of an
/// earlier term.
pub(super) fn bootstrap_log(test: &Test, members: ServerSet) -> Option<Log> {
    let mut is_empty = BTreeMap::new();
    for (event_index, event) in test.events.iter().enumerate() {
        if let EventKind::Start(server) = event.what {
            is_empty
                .entry(server)
                .or_insert(test.saved_state(event_index).is_ok_and(|state| state.is_empty()));
        }
    }
    let (_, call, message) = test.messages().min_by_key(|(_, call, _)| call.sent)?;
    let Body::RequestVote { last_log } = message.body else { return None };
    let is_bootstrap = last_log.index > Index::ZERO
        && (Term(1)..message.term).contains(&last_log.term)
        && call.number.is_some()
        && test.gaps.first().is_none_or(|gap| *gap > call.sent)
        && is_empty.values().all(|is_empty| *is_empty)
        && has_all_starts(test, members);
    reconstruct_log(&BTreeMap::new(), last_log).filter(|_| is_bootstrap)
}
