//! Detects servers that fall into groups without any call between them.
//!
//! They may be separate clusters that write to one file. Judged as one, each would seem to elect leaders without a
//! majority.

use crate::model::{Call, Request, Test, Unread};
use raftglass_raft::{ServerId, ServerSet};

/// The sets of servers that calls connect, directly or through other servers. Each has at least two.
pub(crate) struct ConnectedServers(Vec<ServerSet>);

impl ConnectedServers {
    /// Follows the calls of all `tests`, including lost ones. One phase of a test may be partitioned throughout.
    pub(crate) fn of(tests: &[Test]) -> ConnectedServers {
        let mut sets: Vec<ServerSet> = Vec::new();
        for test in tests {
            let members = test.members();
            for (from, to) in test.calls().filter_map(|(_, call)| ends_of(call)) {
                // One client may use several clusters.
                let is_between_members = from != to && members.contains(from) && members.contains(to);
                if !is_between_members || sets.iter().any(|set| set.contains(from) && set.contains(to)) {
                    continue;
                }
                let touched = sets.extract_if(.., |set| set.contains(from) || set.contains(to));
                let joined = touched.flat_map(ServerSet::iter).chain([from, to]).collect();
                sets.push(joined);
            }
        }
        ConnectedServers(sets)
    }

    /// Returns the reason not to judge `test`, if it has calls within two of the sets.
    pub(crate) fn separate_in(&self, test: &Test) -> Option<Unread> {
        let parties = test.calls().filter_map(|(_, call)| call.parties());
        let mut sets = parties.filter_map(|(from, ..)| self.0.iter().find(|set| set.contains(from)));
        let first = sets.next()?;
        Some(Unread::SeparateServers(*first, *sets.find(|set| *set != first)?))
    }
}

/// Returns the sender and the receiver of a call, even if its arguments are not understood.
fn ends_of(call: &Call) -> Option<(ServerId, ServerId)> {
    match call.request {
        Request::Other { from, to, .. } => from.zip(to),
        _ => call.parties().map(|(from, to, _)| (from, to)),
    }
}
