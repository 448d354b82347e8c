//! Scenes as the reference of universities' questions writes them: `1 1 2 | 1 1`.

use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};

/// Servers with these logs, from S1 on, each in the term of its last entry.
pub fn scene(logs: &str) -> Scene {
    let seen = |(number, log): (u8, &str)| {
        let log: Vec<Term> = log.split_whitespace().map(|term| Term(term.parse().expect("a term"))).collect();
        let term = log.last().copied().unwrap_or_default();
        ServerInScene { id: server(number), up: true, leads: false, term, vote: None, log, commit: None }
    };
    Scene { servers: (1..).zip(logs.split('|')).map(seen).collect() }
}

/// The same with a server that is down.
pub fn without(mut scene: Scene, down: u8) -> Scene {
    scene.servers[usize::from(down) - 1].up = false;
    scene
}

/// The same with a leader of a term, in which all servers are.
pub fn led(mut scene: Scene, leader: u8, term: u64) -> Scene {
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

/// Who can become the next leader.
pub fn winners(scene: &Scene) -> ServerSet {
    let votes = scene.votes().into_iter();
    votes.filter(|(_, voters)| voters.len() >= scene.majority()).map(|(server, _)| server).collect()
}
