//! The roles follower, candidate and leader (Figure 4). Each owns its state, and the types allow only the
//! paper's transitions.

mod candidate;
mod leader;
mod progress;
mod reads;
mod slow_start;

pub use candidate::Candidate;
pub use leader::Leader;
pub use progress::{Progress, Replication};

use super::ids::{ServerId, ServerSet};

/// A server's role, with the state that belongs to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// Responds to candidates and leaders (§5.1).
    Follower(Follower),
    /// Asks for votes (§5.2).
    Candidate(Candidate),
    /// Accepts commands and replicates them (§5.3). Can only be created from a [`Candidate`] that has a
    /// majority.
    Leader(Leader),
}

/// The state of a follower.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Follower {
    /// The leader of the current term, if known. Clients are redirected to it (§8).
    pub leader: Option<ServerId>,
    /// The pre-votes received so far, or `None` outside a pre-vote round
    /// ([`Options::pre_vote`](super::Options::pre_vote)).
    pub pre_votes: Option<ServerSet>,
}

impl Role {
    /// Returns a follower without a known leader.
    pub(super) fn follower() -> Role {
        Role::Follower(Follower::default())
    }
}
