//! The names of Raft's messages.

use raftglass_raft::{Kind, Message};

/// Returns the paper's name for a message's kind, with a note if it is a heartbeat.
pub fn message_kind(message: &Message) -> &'static str {
    match message.kind() {
        Kind::AppendEntries if message.is_heartbeat() => t!("AppendEntries (heartbeat)"),
        kind => kind.name(),
    }
}

/// Returns the accessible name of a message.
pub fn message_name(message: &Message) -> String {
    let Message { from, to, term, .. } = message;
    t!("{kind} from {from} to {to}, term {term}", kind = message_kind(message), from, to, term)
}
