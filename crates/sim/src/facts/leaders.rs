//! Leadership according to roles and terms. For the leader that can commit, see
//! [`Availability::working_leader`](super::Availability::working_leader).

use crate::{Server, World};
use raftglass_raft::{Raft, Role, ServerId, Term};

pub fn running(world: &World) -> impl Iterator<Item = &Raft> {
    world.servers().filter_map(Server::raft)
}

/// Returns the servers that consider themselves the leader, in any term.
pub fn leaders(world: &World) -> impl Iterator<Item = &Raft> {
    running(world).filter(|raft| matches!(raft.role(), Role::Leader(_)))
}

/// Returns the leader with the highest term, even if it is outdated.
#[must_use]
pub fn newest_leader(world: &World) -> Option<(ServerId, Term)> {
    leaders(world).map(|raft| (raft.id(), raft.term())).max_by_key(|(_, term)| *term)
}

/// Returns the newest leader, unless it is outdated. In a correct Raft, its log has every committed entry.
#[must_use]
pub fn current_leader(world: &World) -> Option<(ServerId, Term)> {
    newest_leader(world).filter(|(_, term)| !is_outdated(world, *term))
}

/// Returns whether a majority has a later term than `term`, so that it accepts no more entries from that term's leader.
#[must_use]
pub fn is_outdated(world: &World, term: Term) -> bool {
    let term_of = |server: &Server| server.raft().map_or(server.disk().durable().term(), Raft::term);
    world.servers().filter(|server| term_of(server) > term).count() >= world.members().majority()
}

/// Returns the latest term of any running server.
#[must_use]
pub fn latest_term(world: &World) -> Term {
    running(world).map(Raft::term).max().unwrap_or_default()
}

#[must_use]
pub fn has_leader_in_latest_term(world: &World) -> bool {
    newest_leader(world).is_some_and(|(_, term)| term == latest_term(world))
}
