//! Removes the blank entries with which some implementations fill their heartbeats.

use crate::model::{EventKind, Request, Test};
use raftglass_raft::{Body, Entry, Index, Message, Term};

/// Empties each AppendEntries whose only entry has term 0, unless some request shows such an entry in a log.
pub(crate) fn remove_placeholders(test: &mut Test) {
    let is_blank = |entry: &Entry| entry.term == Term::ZERO;
    let is_in_log = test.messages().any(|(_, call, message)| {
        call.log_position().is_some_and(|last| last.index > Index::ZERO && last.term == Term::ZERO)
            || matches!(&message.body, Body::AppendEntries { entries, .. } if entries.len() > 1 && is_blank(&entries[0]))
    });
    for event in test.events.iter_mut().filter(|_| !is_in_log) {
        if let EventKind::Call(call) = &mut event.what
            && let Request::Message(Message { term, body: Body::AppendEntries { entries, .. }, .. }) =
                &mut call.request
            && *term > Term::ZERO
            && matches!(&entries[..], [entry] if is_blank(entry))
        {
            *entries = Vec::new().into();
        }
    }
}
