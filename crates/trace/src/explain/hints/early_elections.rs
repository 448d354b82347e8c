//! Detects followers whose election timer is not reset by AppendEntries.

use crate::infer_rpcs::rpc_kinds::is_unparsed_call;
use crate::model::{EventKind, Hint, Test};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::BTreeMap;

/// Time after an accepted AppendEntries within which an election is early, in microseconds. The paper's
/// shortest recommended election timeout is 150 ms.
const EARLY: u64 = 100_000;
/// Minimum number of early elections for a hint. A single one can be a race between the timer and the handler.
const MIN_EARLY_ELECTIONS: usize = 4;

/// Returns [`Hint::TimerNotReset`] if most elections that end a server's time as a follower are early.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    // A leadership transfer causes an early election too. It needs another RPC, which etcd's traces omit.
    if !test.told.is_empty() || test.events.iter().any(is_unparsed_call) {
        return None;
    }
    // For each follower, the term and the end time of the last AppendEntries that it accepted.
    let mut accepted: BTreeMap<ServerId, (Term, u64)> = BTreeMap::new();
    let mut delays = Vec::new();
    for event in &test.events {
        if let EventKind::Start(server) = event.what {
            accepted.remove(&server);
        }
        let Some((call, Message { from, to, term, body })) = event.message() else { continue };
        match (body, call.handled()) {
            (Body::AppendEntries { .. }, Some((end, reply))) if reply.agreed => {
                accepted.insert(*to, (*term, end));
            }
            (Body::RequestVote { .. }, _)
                if accepted.get(from).is_some_and(|(followed, _)| followed < term) =>
            {
                delays.extend(accepted.remove(from).and_then(|(_, end)| call.sent.checked_sub(end)));
            }
            _ => {}
        }
    }
    let all = delays.len();
    delays.retain(|delay| delay.saturating_add(test.blur) < EARLY);
    let (elections, within) = (delays.len(), delays.into_iter().max()?);
    (elections >= MIN_EARLY_ELECTIONS && elections * 2 > all)
        .then_some(Hint::TimerNotReset { elections, within })
}
