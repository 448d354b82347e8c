//! What a test shows that is not wrong, but may be why it has failed.

use super::event::{Request, Test};
use super::facts::is_unclear;
use raftglass_raft::{Body, EntryId, Message};

impl Test {
    /// Whether a leader was heard, but none has ever had an entry, though the test is not one of elections alone.
    #[must_use]
    pub fn lacks_entries(&self) -> bool {
        let is_heard = self.calls().any(|(_, call)| {
            matches!(&call.request, Request::Message(Message { body: Body::AppendEntries { .. }, .. }))
                && call.handled().is_some_and(|(_, reply)| reply.agreed)
        });
        let has_entry = self.calls().any(|(_, call)| match &call.request {
            Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) => {
                *prev_log != EntryId::default() || !entries.is_empty()
            }
            Request::Message(Message { body: Body::RequestVote { last_log }, .. }) => {
                *last_log != EntryId::default()
            }
            Request::Snapshot { last, .. } => *last != EntryId::default(),
            _ => false,
        });
        is_heard && !has_entry && !self.events.iter().any(is_unclear) && !is_of_elections(&self.name)
    }
}

/// Part A of the lab, as "Test (3A): initial election", and tests that are named after it elsewhere.
fn is_of_elections(name: &str) -> bool {
    name.to_ascii_lowercase().contains("election") || name.contains("A)")
}
