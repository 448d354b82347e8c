//! Test helpers that build scenes from a compact notation for logs: `1 1 2 | 1 1`.

use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};

/// Creates servers with the given logs, numbered from S1, each in the term of its last entry.
pub fn scene(logs: &str) -> Scene {
    let make_server = |(number, log): (u8, &str)| {
        let log: Vec<Term> = log.split_whitespace().map(|term| Term(term.parse().expect("a term"))).collect();
        let term = log.last().copied().unwrap_or_default();
        ServerInScene { id: server(number), up: true, leads: false, term, vote: None, log, commit: None }
    };
    Scene { servers: (1..).zip(logs.split('|')).map(make_server).collect() }
}

/// Marks server number `down` as crashed.
pub fn with_crashed(mut scene: Scene, down: u8) -> Scene {
    scene.servers[usize::from(down) - 1].up = false;
    scene
}

/// Moves all servers to `term` and makes `leader` the leader.
pub fn with_leader(mut scene: Scene, leader: u8, term: u64) -> Scene {
    for server in &mut scene.servers {
        server.term = Term(term);
        server.leads = server.id.number() == leader;
    }
    scene
}

pub fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

pub fn servers(numbers: &[u8]) -> ServerSet {
    numbers.iter().map(|number| server(*number)).collect()
}

pub fn entry(index: u64, term: u64) -> EntryId {
    EntryId { term: Term(term), index: Index(index) }
}

/// Returns the servers that can become the next leader.
pub fn winners(scene: &Scene) -> ServerSet {
    let votes = scene.votes().into_iter();
    votes.filter(|(_, voters)| voters.len() >= scene.majority()).map(|(server, _)| server).collect()
}
