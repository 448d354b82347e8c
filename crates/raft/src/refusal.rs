//! Why a server does not do what it was asked.

use super::ids::ServerId;
use std::fmt;

/// Why a server does not do what its host asked for. It has not changed then.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Refusal {
    /// Only a leader does this.
    NotLeader {
        /// Where to try instead, if this server has heard from a leader (§8).
        leader: Option<ServerId>,
    },
    /// The leader is handing its leadership over.
    HandingOver {
        /// To whom: where to try next.
        to: ServerId,
    },
    /// As many commands as may be are uncommitted already.
    TooManyUncommitted {
        /// How many that is.
        bound: u32,
    },
    /// Leadership cannot be handed over to this server: it is the leader itself, or not a member.
    NotAPeer {
        /// The server.
        server: ServerId,
    },
}

impl Refusal {
    /// No command was given, so there is no entry to name. A bound of 0 refuses nothing, so no other refusal has it; a
    /// variant of its own would break programs that match on all of them.
    pub const NO_COMMANDS: Refusal = Refusal::TooManyUncommitted { bound: 0 };
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Refusal::NotLeader { leader: Some(leader) } => write!(f, "not the leader; {leader} is"),
            Refusal::NotLeader { leader: None } => write!(f, "not the leader, and none is known"),
            Refusal::HandingOver { to } => write!(f, "leadership is being transferred to {to}"),
            Refusal::NO_COMMANDS => f.write_str("no commands to propose"),
            Refusal::TooManyUncommitted { bound } => {
                write!(f, "too many uncommitted commands (limit {bound})")
            }
            Refusal::NotAPeer { server } => write!(f, "{server} is not a peer"),
        }
    }
}

impl std::error::Error for Refusal {}
