//! The events that make up the history of a command.

use raftglass_raft::{Index, ServerId, Term};
use raftglass_sim::Micros;

/// An event that decides which servers hold a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Milestone {
    /// The virtual time.
    pub time: Micros,
    /// The server.
    pub server: ServerId,
    /// The server's term after the event.
    pub term: Term,
    /// The kind of event.
    pub kind: MilestoneKind,
}

/// The kind of a [`Milestone`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum MilestoneKind {
    /// A client gives the server the command.
    Proposed,
    /// The server gets a request that has the command as a plain string. It may reject that request.
    Received,
    /// The command appears on the server's disk as a plain string.
    Saved,
    /// The command disappears from that disk.
    Removed,
    /// The server applies the command at this index.
    Applied(Index),
    /// The server becomes leader, with or without the command.
    Elected,
}
