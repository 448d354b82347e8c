//! The result of a Maelstrom run.

use crate::linearizability::{Evidence, Operation};
use raftglass_raft::ServerId;

/// A violation of Maelstrom's protocol by a node, which ends the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NodeFailure {
    /// The node did not reply to Maelstrom's `init` message within 15 seconds.
    NotThere(ServerId),
    /// The node printed this line, which is not a valid message. Valid messages at its start are left out.
    NoMessage(ServerId, String),
    /// The node's process exited.
    Ended(ServerId),
    /// The node sent a message to this name, which is neither a node nor a client.
    UnknownDestination(ServerId, String),
    /// The node replied to a request of this type with this other type, given as JSON.
    WrongReplyType(ServerId, &'static str, String),
    /// The node answered a read with this JSON value, although clients write only integers.
    WrongValueType(ServerId, String),
    /// The node sent a message with this `src`, which is neither a node nor a client.
    UnknownSource(ServerId, String),
    /// The node sent a message with this field, given as JSON, beside `src`, `dest`, `body` and an integer `id`.
    InvalidField(ServerId, String),
    /// The node printed a line of more than this many megabytes.
    LineTooLong(ServerId, u64),
    /// The node used more than this many megabytes of memory.
    Memory(ServerId, u64),
}

impl NodeFailure {
    /// Returns the node that failed.
    #[must_use]
    pub fn node(&self) -> ServerId {
        match self {
            NodeFailure::NotThere(node)
            | NodeFailure::NoMessage(node, _)
            | NodeFailure::Ended(node)
            | NodeFailure::UnknownDestination(node, _)
            | NodeFailure::WrongReplyType(node, ..)
            | NodeFailure::WrongValueType(node, _)
            | NodeFailure::UnknownSource(node, _)
            | NodeFailure::InvalidField(node, _)
            | NodeFailure::LineTooLong(node, _)
            | NodeFailure::Memory(node, _) => *node,
        }
    }
}

/// A reply to a client that does not match Maelstrom's schema. As in Maelstrom, it does not end the run, but its
/// command does not count as a success.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MalformedReply {
    /// The node that sent the reply.
    pub node: ServerId,
    /// The type of the request: `write`, `read` or `cas`.
    pub request: &'static str,
    /// The field that is not allowed, as JSON, or `None` if a `read_ok` lacks its `value`.
    pub field: Option<String>,
}

/// The result of a Maelstrom run.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// The first failure of a node, such as an exit or invalid output, if any. The clients' history is then
    /// not checked.
    pub failure: Option<NodeFailure>,
    /// Whether any node replied to the `init` message.
    pub has_started: bool,
    /// The counterexample, if the clients' history is not linearizable.
    pub evidence: Option<Box<Evidence>>,
    /// The command that wrote the value of the counterexample's last read, and its error code, if that code
    /// means that the command had no effect.
    pub refused_write: Option<(Operation, i64)>,
    /// A key for which the linearizability check gave up, if no key has a counterexample.
    pub undecided_key: Option<String>,
    /// Number of answered commands: in total, and after the faults ended.
    pub answered: (usize, usize),
    /// Number of commands that got an error in place of an answer.
    pub errors: usize,
    /// Number of commands that got no reply.
    pub unanswered: usize,
    /// A type of command (`write`, `read` or `cas`) that never succeeded, if any.
    pub never_succeeded: Option<&'static str>,
    /// The first node that sent a client a message without an integer `in_reply_to`. Clients ignore those.
    pub ignored_reply: Option<ServerId>,
    /// The first node that printed an empty line, which Maelstrom rejects.
    pub empty_line: Option<ServerId>,
    /// The first malformed reply to a client, preferably to a command of the type `never_succeeded`.
    pub malformed_reply: Option<MalformedReply>,
    /// Trace of the messages between the nodes, as JSON lines in the format of `docs/reference/trace-format.md`.
    pub trace: String,
    /// Whether a reply between nodes matched several requests, so that the trace may pair it with the wrong
    /// one.
    pub has_ambiguous_replies: bool,
}
