//! Detects tests in which no entry was ever replicated. This is not a fault, but may explain a failure.

use crate::infer_rpcs::rpc_kinds::is_unparsed_call;
use crate::model::Test;
use raftglass_raft::EntryId;

impl Test {
    /// Returns whether a follower accepted an AppendEntries but no request shows any log entry. Returns
    /// `false` for an election-only test, or if a handled call could not be parsed.
    #[must_use]
    pub fn lacks_entries(&self) -> bool {
        let has_leader = self.calls().any(|(_, call)| call.prev_log().is_some() && call.is_accepted());
        let has_entry = self.calls().any(|(_, call)| {
            call.has_entries() || call.log_position().or(call.last_entry()) > Some(EntryId::default())
        });
        has_leader && !has_entry && !self.events.iter().any(is_unparsed_call) && !is_election_test(&self.name)
    }
}

/// Returns whether `name` denotes an election-only test: it contains "election", or belongs to part A of the
/// lab, as in "Test (3A): initial election".
fn is_election_test(name: &str) -> bool {
    name.to_ascii_lowercase().contains("election") || name.contains("A)")
}
