//! Finds a no-op in a failed test of MIT's lab. No-ops are correct (§8), but that tester expects its own commands only.

use crate::model::{EventKind, Hint, Test};
use raftglass_raft::{Body, Payload, Term};

/// Words of the tester's messages about an unexpected index or command.
const COMPLAINTS: [&str; 4] = ["index", "nil", "apply", "before Start"];

/// Returns the first no-op that is applied, or else sent, unless the tester has named an unrelated failure.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    let may_be_cause = match test.failure_messages.first() {
        Some(message) => COMPLAINTS.iter().any(|word| message.text.contains(word)),
        None => true,
    };
    // The labs with a service accept no-ops.
    let is_raft_lab = test.name.starts_with("Test") && !test.has_service;
    if !is_raft_lab || !may_be_cause {
        return None;
    }
    applied_no_op(test).or_else(|| sent_no_op(test))
}

fn applied_no_op(test: &Test) -> Option<Hint> {
    // Index 0 holds a dummy entry.
    test.events.iter().find_map(|event| match event.what {
        EventKind::Apply { server, index, ref command } if index > 0 && **command == *b"null" => {
            Some(Hint::NoOp { server, index })
        }
        _ => None,
    })
}

/// Returns the no-op with the lowest index that a leader sends, unless a command is applied with that index. Such a
/// program counts only commands, which hides its no-ops from the tester.
fn sent_no_op(test: &Test) -> Option<Hint> {
    let no_ops = test.messages().filter_map(|(.., message)| {
        let Body::AppendEntries { prev_log, entries, .. } = &message.body else { return None };
        // A dummy entry has term 0.
        let position =
            entries.iter().position(|entry| entry.payload == Payload::Noop && entry.term > Term::ZERO)?;
        Some((message.from, prev_log.index.plus(position + 1).0))
    });
    let (server, index) = no_ops.min_by_key(|(_, index)| *index)?;
    let is_hidden = test
        .events
        .iter()
        .any(|event| matches!(event.what, EventKind::Apply { index: applied, .. } if applied == index));
    (!is_hidden).then_some(Hint::NoOp { server, index })
}
