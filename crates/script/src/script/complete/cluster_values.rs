//! The cluster state from which autocompletion takes its example values.

use crate::script::syntax::message::MessageName;
use raftglass_raft::Role;
use raftglass_sim::{Setup, World};
use std::collections::BTreeSet;

/// Values from a simulated cluster that autocompletion can suggest.
#[derive(Clone, PartialEq, Debug)]
pub struct CompletionContext {
    /// The cluster's setup.
    pub setup: Setup,
    /// Descriptions of the messages in flight, such as `AppendEntries S1 S3 term=4 prev=2`, in the order in
    /// which they were sent.
    pub messages: Vec<String>,
    /// Numbers to suggest: 1 to 3, and the term, last log index and commitIndex of each running server.
    pub numbers: BTreeSet<u64>,
    /// Keys in the key-value stores of the leaders.
    pub keys: BTreeSet<String>,
}

/// Maximum number of suggested messages, and of suggested keys per leader.
const MAX_SUGGESTIONS: usize = 40;

impl CompletionContext {
    /// Collects the values to suggest from the current state of `world`.
    #[must_use]
    pub fn of(world: &World) -> CompletionContext {
        let mut numbers = BTreeSet::from([1, 2, 3]);
        let mut keys = BTreeSet::new();
        for server in world.servers() {
            let Some(raft) = server.raft() else { continue };
            numbers.extend([raft.term().0, raft.log().last_index().0, raft.commit_index().0]);
            if let (Role::Leader(_), Some(store)) = (raft.role(), server.kv()) {
                keys.extend(store.pairs().take(MAX_SUGGESTIONS).map(|(key, _)| key.to_owned()));
            }
        }
        let flights = world.in_flight().take(MAX_SUGGESTIONS);
        CompletionContext {
            setup: world.setup().clone(),
            messages: flights.map(|flight| MessageName::of(world, flight).to_string()).collect(),
            numbers,
            keys,
        }
    }
}
