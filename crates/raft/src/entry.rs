//! Log entries.

use super::command::Command;
use super::ids::Term;

/// A log entry: a payload and the term in which a leader received it (Figure 2, State).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The command, or a no-op.
    pub payload: Payload,
}

/// The contents of a log entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Payload {
    /// An empty entry, which a new leader may append to commit the entries of earlier terms (§8).
    Noop,
    /// A command for the replicated state machine, opaque to Raft.
    Command(Command),
}

impl Entry {
    /// Creates an entry that holds a command.
    #[must_use]
    pub fn command(term: Term, command: impl Into<Command>) -> Entry {
        Entry { term, payload: Payload::Command(command.into()) }
    }

    /// Creates a new leader's no-op entry (§8).
    #[must_use]
    pub fn noop(term: Term) -> Entry {
        Entry { term, payload: Payload::Noop }
    }

    /// Returns the size of the command in bytes, or 0 for a no-op.
    #[must_use]
    pub fn command_bytes(&self) -> usize {
        match &self.payload {
            Payload::Noop => 0,
            Payload::Command(command) => command.len(),
        }
    }
}
