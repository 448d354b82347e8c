//! Looks ahead in a copy of the cluster, so that the introduction shows only elections with one candidate.

use raftglass_raft::{Raft, ServerId, Term};
use raftglass_sim::{Action, Server, Setup, World};

/// Returns `setup` with the first seed, starting at its own, whose first election has a single candidate.
#[must_use]
pub fn with_single_candidate(mut setup: Setup) -> Setup {
    while World::new(setup.clone()).is_ok_and(|world| !is_unanimous(world)) {
        setup.seed += 1;
    }
    setup
}

/// Returns whether a crash of `leader` at this moment is followed by an election with a single candidate.
pub(super) fn has_single_successor(world: &World, leader: ServerId) -> bool {
    let mut world = world.clone();
    world.act(Action::Crash { server: leader }).is_ok() && is_unanimous(world)
}

/// Runs a cluster without a leader through its next election. Returns whether all running servers vote for
/// the same candidate.
fn is_unanimous(mut world: World) -> bool {
    let highest_term = |world: &World| world.servers().filter_map(Server::raft).map(Raft::term).max();
    let term = highest_term(&world).unwrap_or_default().0 + 1;
    while let Some(at) = world.next_event_at() {
        world.advance_to(at);
        let rafts = || world.servers().filter_map(Server::raft);
        if highest_term(&world) > Some(Term(term)) {
            break;
        }
        if rafts().all(|raft| raft.term().0 == term && raft.leader().is_some()) {
            return rafts().all(|raft| raft.voted_for() == raft.leader());
        }
    }
    false
}
