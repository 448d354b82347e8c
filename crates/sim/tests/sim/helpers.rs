//! Helpers for setting up and querying a simulated cluster in tests.

use raftglass_raft::{Role, ServerId, Term};
use raftglass_sim::{Action, Micros, Outcome, RequestId, RequestOutcome, Setup, World};

/// Returns the ID of the server with this number.
pub fn server(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// Returns the leader with the highest term, if any.
pub fn leader(world: &World) -> Option<ServerId> {
    let leaders = world.servers().filter_map(|server| {
        let raft = server.raft()?;
        matches!(raft.role(), Role::Leader(_)).then_some((raft.term(), server.id()))
    });
    leaders.max().map(|(_, id)| id)
}

/// Returns a cluster with the default setup after two virtual seconds, and its leader.
pub fn cluster_with_leader(seed: u64, servers: u8) -> (World, ServerId) {
    let mut world = World::new(Setup::new(seed, servers)).unwrap();
    advance_ms(&mut world, 2000);
    let leader = leader(&world).expect("two seconds are enough for an election");
    (world, leader)
}

/// Advances virtual time by `millis` milliseconds.
pub fn advance_ms(world: &mut World, millis: u64) {
    world.advance_to(world.now().plus(Micros::from_millis(millis)));
}

/// Returns the first server other than `leader`.
pub fn follower(world: &World, leader: ServerId) -> ServerId {
    world.members().iter().find(|server| *server != leader).unwrap()
}

pub fn propose(world: &mut World, server: ServerId, command: &str) -> RequestId {
    match world.act(Action::Propose { server, command: command.into() }) {
        Ok(Outcome::Proposed { request, .. }) => request,
        other => panic!("{server} did not accept {command}: {other:?}"),
    }
}

pub fn outcome(world: &World, id: RequestId) -> RequestOutcome {
    world.requests().iter().find(|request| request.id == id).unwrap().outcome.clone()
}

/// Returns a running server's in-memory term, vote and log.
pub fn persistent_state(world: &World, id: ServerId) -> (Term, Option<ServerId>, raftglass_raft::Log) {
    let raft = world.server(id).unwrap().raft().unwrap();
    (raft.term(), raft.voted_for(), raft.log().clone())
}
