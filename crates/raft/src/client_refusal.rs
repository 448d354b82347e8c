//! The error for commands, reads and leadership transfers that a server refuses.

use super::ids::ServerId;
use std::fmt;

/// The error returned when a server refuses a command, a read or a leadership transfer. Its state is
/// unchanged.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Refusal {
    /// The server is not the leader.
    NotLeader {
        /// The leader to retry at, if this server knows one (§8).
        leader: Option<ServerId>,
    },
    /// The leader is transferring its leadership.
    HandingOver {
        /// The server that is to become leader, at which to retry.
        to: ServerId,
    },
    /// The leader has reached its limit of uncommitted commands.
    TooManyUncommitted {
        /// The maximum number of uncommitted entries.
        bound: u32,
    },
    /// The server chosen for a leadership transfer is the leader itself or not a member.
    NotAPeer {
        /// The server that was chosen.
        server: ServerId,
    },
    /// The list of commands is empty, so there is no last entry to return.
    NoCommands,
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Refusal::NotLeader { leader: Some(leader) } => write!(f, "not the leader; {leader} is"),
            Refusal::NotLeader { leader: None } => write!(f, "not the leader, and none is known"),
            Refusal::HandingOver { to } => write!(f, "leadership is being transferred to {to}"),
            Refusal::NoCommands => f.write_str("no commands to propose"),
            Refusal::TooManyUncommitted { bound } => {
                write!(f, "too many uncommitted commands (limit {bound})")
            }
            Refusal::NotAPeer { server } => write!(f, "{server} is not a peer"),
        }
    }
}

impl std::error::Error for Refusal {}
