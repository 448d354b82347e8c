//! The lab's events and answers, as `docs/reference/lab-protocol.md` describes them.

use crate::message::{Entry, HardState, Message, MessageTypeDef};
use raft::eraftpb::MessageType;
use serde::{Deserialize, Serialize};

#[derive(Deserialize)]
pub struct Input {
    #[serde(flatten)]
    pub event: Event,
    /// A number between 0 and 1, determined by the lab's seed.
    pub random: f64,
}

#[derive(Deserialize)]
#[serde(tag = "event", rename_all = "lowercase")]
pub enum Event {
    Start { id: u64, peers: Vec<u64>, disk: Disk },
    Timer,
    Request { args: Message },
    Reply { reply: Message },
    Command { command: String },
}

#[derive(Default, Serialize)]
pub struct Answer {
    pub term: u64,
    pub leader: bool,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub send: Vec<Request>,
    /// Present in the answer to a request. `Some(None)` becomes `null`, which sends no reply.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply: Option<Option<Message>>,
    /// Milliseconds until the next `timer` event. `None` leaves the timer running.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timer: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub index: Option<usize>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub apply: Vec<Applied>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub save: Option<Disk>,
}

#[derive(Serialize)]
pub struct Request {
    pub to: u64,
    #[serde(with = "MessageTypeDef")]
    pub rpc: MessageType,
    pub args: Message,
}

#[derive(Serialize)]
pub struct Applied {
    /// Position among the commands, from 1. No-op entries do not count.
    pub index: usize,
    pub command: String,
}

/// The saved values. In `save`, an omitted key keeps its value.
#[derive(Default, Serialize, Deserialize)]
pub struct Disk {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hard_state: Option<HardState>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entries: Option<Vec<Entry>>,
}
