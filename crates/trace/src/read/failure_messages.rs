//! Parses `fail` and `panic` events, and assigns them to tests.

use crate::file_formats::json::Json;
use crate::model::{FailureMessage, Test};
use raftglass_raft::ServerId;

/// Maximum number of messages that a test keeps. Later ones are usually consequences.
const MAX_MESSAGES: usize = 3;

pub(crate) fn parse_failure(
    object: &Json<'_>,
    line: usize,
    time: u64,
    server: Option<ServerId>,
) -> Option<FailureMessage> {
    let text = |name| object.get(name).and_then(Json::as_str).map(|text| text.trim().to_owned());
    let optional = |name| text(name).filter(|text| !text.is_empty());
    let (is_panic, location, code) = (text("event")? == "panic", optional("where"), optional("code"));
    Some(FailureMessage { line, time, is_panic, text: text("message")?, location, code, server })
}

/// Adds each message to the last of a run's `tests` that has begun by its time. That test has then failed, unless
/// only a server panicked and the tester went on.
pub(crate) fn assign_failures(messages: Vec<FailureMessage>, tests: &mut [Test]) {
    for message in messages {
        let begun =
            tests.partition_point(|test| test.events.first().is_some_and(|first| first.time <= message.time));
        let Some(test) = tests.get_mut(begun.saturating_sub(1)) else { return };
        if !message.is_panic || test.failed.is_none() {
            (test.failed, test.unfinished) = (Some(true), false);
        }
        if test.failure_messages.len() < MAX_MESSAGES {
            test.failure_messages.push(message);
        }
    }
}
