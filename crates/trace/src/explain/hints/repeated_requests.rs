//! Detects leaders that send the same AppendEntries again and again without a pause.

use crate::model::{Hint, Request, Test};
use raftglass_raft::{Body, Message, ServerId};
use std::collections::BTreeMap;

/// Minimum time between two equal requests to one follower that counts as a pause, in microseconds.
const MIN_PAUSE: u64 = 5_000;
/// Minimum number of repetitions without a pause for a hint.
const MIN_REPETITIONS: usize = 1_000;

/// Returns [`Hint::NoPause`] for the leader with the most repetitions, if it has at least `MIN_REPETITIONS`.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    let mut previous = BTreeMap::new();
    let mut repetitions: BTreeMap<ServerId, usize> = BTreeMap::new();
    for (_, call) in test.calls() {
        if let Request::Message(message @ Message { body: Body::AppendEntries { .. }, .. }) = &call.request
            && let Some((before, sent)) = previous.insert((message.from, message.to), (message, call.sent))
            && before == message
            && (1..MIN_PAUSE).contains(&call.sent.abs_diff(sent).saturating_add(test.blur))
        {
            *repetitions.entry(message.from).or_default() += 1;
        }
    }
    let (leader, requests) = repetitions.into_iter().max_by_key(|(_, requests)| *requests)?;
    (requests >= MIN_REPETITIONS).then_some(Hint::NoPause { leader, requests })
}
