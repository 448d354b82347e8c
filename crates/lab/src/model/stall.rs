//! A connected majority that makes no progress.

use raftglass_raft::{ServerId, ServerSet, Term};
use raftglass_sim::Micros;

/// A connected majority that did not apply a new command in time.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Stall {
    /// The connected servers.
    pub servers: ServerSet,
    /// The virtual time for which they were connected.
    pub duration: Micros,
    /// Whether the wait was cut short, because the servers sent requests without end.
    pub is_storm: bool,
    /// Their leader with the highest term, if any was leader.
    pub leader: Option<ServerId>,
    /// The servers that have applied no new command.
    pub waiting: ServerSet,
    /// Observations that may explain the stall.
    pub waits: Vec<Wait>,
}

/// An observation about a [`Stall`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Wait {
    /// This server's timer is not running.
    NoTimer(ServerId),
    /// This many leaders followed each other.
    LeaderChanges(usize),
    /// The first server never sent this command to the second.
    NeverSent(ServerId, ServerId, String),
    /// The first server, which is in this term, sends the second no requests.
    Silent(ServerId, Term, ServerId),
    /// A server keeps sending another the same kind of request.
    Repeated {
        /// The sender.
        from: ServerId,
        /// The recipient.
        to: ServerId,
        /// The name of the RPC.
        rpc: String,
        /// The arguments of the last request.
        args: String,
        /// The reply to it, if there was one.
        reply: Option<String>,
    },
}

/// A connected follower that did not apply what its leader had applied, as long as no new command came.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Straggler {
    /// The follower.
    pub server: ServerId,
    /// Its leader.
    pub leader: ServerId,
    /// The virtual time for which both were connected.
    pub duration: Micros,
}
