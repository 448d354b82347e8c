//! Parses `fail` and `panic` events, and assigns them to tests.

use crate::file_formats::json::Json;
use crate::model::{Event, EventKind, FailureMessage, Test};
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
    // A tester may stop its servers after `end`. Those lines are among the events of the next test.
    let is_teardown = |event: &Event| matches!(event.what, EventKind::Crash(_) | EventKind::Disconnect(_));
    let beginning = |pair: &[Test]| {
        let first = pair[1].events.iter().find(|event| pair[0].end.is_none() || !is_teardown(event));
        first.or(pair[1].events.last()).map_or(u64::MAX, |event| event.time)
    };
    let later_beginnings: Vec<u64> = tests.windows(2).map(beginning).collect();
    for message in messages {
        let mut index = later_beginnings.partition_point(|time| *time <= message.time);
        // The message of a failed test may be written while the next test runs, and passes.
        let follows_failure = index > 0 && tests[index - 1].failed == Some(true);
        if follows_failure
            && !message.is_panic
            && tests[index].failed == Some(false)
            && Some(message.time) < tests[index].end
        {
            index -= 1;
        }
        let Some(test) = tests.get_mut(index) else { return };
        if !message.is_panic || test.failed.is_none() {
            (test.failed, test.unfinished) = (Some(true), false);
        }
        if test.failure_messages.len() < MAX_MESSAGES {
            test.failure_messages.push(message);
        }
    }
}
