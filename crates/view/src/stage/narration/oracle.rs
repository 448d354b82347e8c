//! The tests' own answers about a cluster, mostly from experiments on a copy. It must not use `raftglass_sim::facts`,
//! whose mistakes it would inherit. For wrong answers and violations, it trusts the simulator's checkers.

use raftglass_raft::{EntryId, Index, Raft, Role, ServerId, Term};
use raftglass_sim::{Action, Micros, RequestOutcome, Server, World};

/// Splits a text into its wording, with `#` for each number and one `S#` for a list of servers, and its numbers.
pub fn parse(text: &str) -> (String, Vec<u64>) {
    let numbers =
        text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|word| word.parse().ok()).collect();
    let mut wording = text.replace(|letter: char| letter.is_ascii_digit(), "#");
    for (several, one) in [("##", "#"), ("S#, S#", "S#"), ("S# and S#", "S#"), ("have caught", "has caught")]
    {
        while wording.contains(several) {
            wording = wording.replace(several, one);
        }
    }
    (wording, numbers)
}

pub fn id(number: u64) -> ServerId {
    ServerId::new(number as u8).expect("a server")
}

pub fn raft(world: &World, number: u64) -> Option<&Raft> {
    world.server(id(number))?.raft()
}

pub fn running(world: &World) -> impl Iterator<Item = &Raft> {
    world.servers().filter_map(Server::raft)
}

pub fn is_leader(raft: &Raft) -> bool {
    matches!(raft.role(), Role::Leader(_))
}

/// Returns a copy of the cluster after some more milliseconds.
pub fn later(world: &World, millis: u64) -> World {
    let mut copy = world.clone();
    copy.advance_to(world.now().plus(Micros::from_millis(millis)));
    copy
}

/// Writes to every leader of a copy for 1.5 seconds, and returns whether any of these writes is confirmed.
pub fn can_commit(world: &World) -> bool {
    can_commit_within(world, 1_500)
}

pub fn can_commit_within(world: &World, millis: u64) -> bool {
    let mut copy = world.clone();
    for _ in 0..millis / 100 {
        for server in world.members().iter() {
            // Only a leader accepts it.
            let _ = copy.act(Action::Propose { server, command: "probe".into() });
        }
        copy = later(&copy, 100);
        let mut probes = copy.requests().iter().filter(|request| request.command == "probe");
        if probes.any(|probe| matches!(probe.outcome, RequestOutcome::Answered { .. })) {
            return true;
        }
    }
    false
}

/// Returns whether a leader commits `index` within a second, and before it loses its role.
pub fn will_commit(world: &World, leader: u64, index: Index) -> bool {
    let mut copy = world.clone();
    let end = world.now().plus(Micros::from_millis(1_000));
    while let Some(raft) = raft(&copy, leader).filter(|raft| is_leader(raft)) {
        if raft.commit_index() >= index {
            return true;
        }
        if copy.step().is_none_or(|now| now > end) {
            break;
        }
    }
    false
}

/// Returns whether a new write to this leader commits.
pub fn commits_write(world: &World, leader: u64) -> bool {
    let mut copy = world.clone();
    if copy.act(Action::Propose { server: id(leader), command: "probe".into() }).is_err() {
        return false;
    }
    will_commit(&copy, leader, copy.requests().last().expect("the probe").entry.index)
}

/// Returns whether a server's campaigns, in terms far beyond all others, neither make it the leader nor get to a
/// majority or a leader.
pub fn is_cut_off(world: &World, server: u64) -> bool {
    let mut copy = world.clone();
    let far = Term(running(world).map(|raft| raft.term().0).max().unwrap_or(0) + 50);
    for _ in 0..60 {
        if copy.act(Action::Timeout { server: id(server) }).is_err() {
            return false;
        }
    }
    let copy = later(&copy, 600);
    let reached: Vec<_> = running(&copy).filter(|raft| raft.term() >= far).collect();
    reached.len() < world.members().majority() && !reached.into_iter().any(is_leader)
}

/// Returns whether a leader's last entry is of an earlier term, and stays uncommitted while nobody writes.
pub fn awaits_write(world: &World, leader: u64) -> bool {
    let Some(raft) = raft(world, leader).filter(|raft| is_leader(raft)) else { return false };
    let last = raft.log().last();
    let will_retry = world.clients().iter().any(|client| client.call().is_some());
    last.term < raft.term() && (will_retry || !will_commit(world, leader, last.index))
}

/// Returns whether some term has several candidates, and will have no leader.
pub fn has_tie(world: &World) -> bool {
    let candidates = || running(world).filter(|raft| matches!(raft.role(), Role::Candidate(_)));
    let has_rivals = |term: &Term| candidates().filter(|raft| raft.term() == *term).count() >= 2;
    candidates().map(Raft::term).filter(has_rivals).any(|term| !gets_leader(world, term))
}

fn gets_leader(world: &World, term: Term) -> bool {
    let mut copy = world.clone();
    let end = world.now().plus(Micros::from_millis(400));
    while !running(&copy).any(|raft| is_leader(raft) && raft.term() == term) {
        if copy.step().is_none_or(|now| now > end) {
            return false;
        }
    }
    true
}

/// Returns whether the entry at `index` may be marked as conflicting: it is uncommitted, and another log lacks it.
pub fn may_conflict(world: &World, server: &Server, index: Index) -> bool {
    let entry = EntryId { index, term: server.log().term_at(index).expect("an entry") };
    world.committed(entry).is_none() && world.servers().any(|other| !other.log().contains(entry))
}
