//! Evaluates the conditions on writes and elections that involve the whole cluster.

use super::condition::WriteState;
use super::condition_eval::voted_for;
use raftglass_raft::{Raft, Role, ServerId};
use raftglass_sim::{Request, RequestOutcome, Server, World};

impl WriteState {
    /// Returns whether a proposal with a higher ID than `after` is in this state.
    pub(super) fn holds(self, world: &World, after: u64) -> bool {
        let mut requests = world.requests().iter().rev().take_while(|request| request.id.0 > after);
        requests.any(|request| match (self, &request.outcome) {
            (WriteState::Commits, RequestOutcome::Answered { at, .. }) => {
                let has_acted =
                    world.record().actions().last().is_some_and(|last| last.after == world.events());
                *at == world.now() && !has_acted
            }
            (WriteState::Blocked, RequestOutcome::Pending) => is_blocked(request, world),
            (WriteState::Erased, RequestOutcome::Answered { .. }) => {
                world.servers().all(|server| !server.log().contains(request.entry))
            }
            _ => false,
        })
    }
}

fn is_blocked(request: &Request, world: &World) -> bool {
    let leader = request.server;
    let is_connected = |server: ServerId| !world.disconnected().contains(server);
    let is_reachable = |server: &Server| {
        let is_active = server.running().is_some() && !server.paused();
        is_active && is_connected(leader) && is_connected(server.id()) && !world.cut(leader, server.id())
    };
    let copies =
        world.servers().filter(|server| server.log().contains(request.entry) || is_reachable(server));
    copies.count() < world.members().majority()
}

/// Returns whether the highest term has several candidates, none of which can win although a majority runs.
pub(super) fn is_vote_split(world: &World) -> bool {
    let running = || world.servers().filter_map(Server::raft);
    let Some(term) = running().map(Raft::term).max() else { return false };
    let majority = world.members().majority();
    let can_win = |candidate: &Raft| {
        let may_vote = |voter: &&Server| match voter.raft() {
            Some(raft) => raft.term() < term || raft.voted_for().is_none_or(|vote| vote == candidate.id()),
            None => voter.disk().durable().term() == term && voted_for(voter) == Some(candidate.id()),
        };
        world.servers().filter(may_vote).count() >= majority
    };
    let rivals = || running().filter(|raft| raft.term() == term && !matches!(raft.role(), Role::Follower(_)));
    running().count() >= majority && rivals().count() >= 2 && !rivals().any(can_win)
}
