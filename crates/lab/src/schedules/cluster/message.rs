//! A message of a schedule, and what can be read from it without knowing its format.

use crate::model::servers::Call;
use crate::programs::contains_command;
use crate::schedules::step::Address;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;

const MAX_EXCERPT_CHARS: usize = 256;

/// A request or a reply.
pub(crate) struct Message {
    pub(crate) address: Address,
    pub(crate) from: ServerId,
    pub(crate) to: ServerId,
    /// The sender's term.
    pub(crate) term: Term,
    /// The time at which it was sent.
    pub(crate) time: Micros,
    pub(crate) is_delivered: bool,
    pub(super) call: Call,
    pub(super) reply: Option<Vec<u8>>,
}

impl Message {
    pub(crate) fn is_reply(&self) -> bool {
        self.reply.is_some()
    }

    /// Returns whether this is the reply to `request`.
    pub(crate) fn answers(&self, request: &Message) -> bool {
        self.is_reply() && self.call.0.number == request.call.0.number
    }

    /// Returns a program's `"rpc":…,"args":…` or `"reply":…`. Empty if the message is not text.
    fn text(&self) -> &str {
        std::str::from_utf8(self.reply.as_deref().unwrap_or(self.call.message())).unwrap_or_default()
    }

    /// Returns the name of a request's RPC. Empty if the message is not JSON.
    pub(crate) fn rpc(&self) -> &str {
        self.text().strip_prefix("\"rpc\":\"").and_then(|rest| rest.split('"').next()).unwrap_or_default()
    }

    /// Returns the arguments or the reply. Empty if the message is not JSON.
    pub(crate) fn json(&self) -> String {
        self.json_text().to_owned()
    }

    /// Returns the beginning of [`Message::json`].
    pub(crate) fn excerpt(&self) -> String {
        self.json_text().chars().take(MAX_EXCERPT_CHARS).collect()
    }

    fn json_text(&self) -> &str {
        let key = if self.is_reply() { "\"reply\":" } else { ",\"args\":" };
        self.text().split_once(key).unwrap_or_default().1
    }

    /// Returns whether the message has `command` as a plain string.
    pub(crate) fn has(&self, command: &str) -> bool {
        contains_command(self.text(), command)
    }

    /// Returns the value of a flag that is named like `success` or `voteGranted`. It only aims the faults; no
    /// verdict depends on it.
    pub(crate) fn agreement(&self) -> Option<bool> {
        // Without their first letters, the names match in any style.
        let values = ["uccess\":", "ranted\":"].into_iter().filter_map(|name| self.text().split_once(name));
        values.map(|(_, value)| value.trim_start().starts_with(['t', '1'])).max()
    }
}
