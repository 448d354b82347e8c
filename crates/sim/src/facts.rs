//! The facts that an observer of the whole cluster knows. Goals, roles, marks and sentences all use these definitions,
//! so that they cannot contradict each other.

mod availability;
mod election;
mod leaders;
mod network;
mod writes;

pub use availability::{Availability, Obstacle, unreadable_disks};
pub use election::{is_vote_split, is_vote_split_on_any_network, possible_voters};
pub use leaders::{
    current_leader, has_leader_in_latest_term, is_outdated, latest_term, leaders, newest_leader, running,
};
pub use network::{hears, is_cut_off, is_link_open, loses_all};
pub use writes::{WriteFate, inherited_entry, superseded_at};
