//! Cross-checks the possible election winners by exhaustive search over the order of candidates and the
//! voters that each reaches.

use super::scene_helpers::{scene, winners};
use raftglass_practice::Scene;
use raftglass_raft::{
    Durable, Entry, Log, Message, Options, Output, Raft, Role, Rules, ServerId, ServerSet, Timer,
};
use std::collections::BTreeSet;

#[derive(Clone)]
struct Servers {
    rafts: Vec<Raft>,
    disks: Vec<Durable>,
}

impl Servers {
    fn of(scene: &Scene) -> Servers {
        let members = ServerSet::up_to(scene.servers.len() as u8);
        let disk = |log: &[raftglass_raft::Term]| {
            let mut all = Log::default();
            for term in log {
                all.append(Entry::command(*term, term.0.to_le_bytes()));
            }
            all
        };
        let disks: Vec<Durable> = scene
            .servers
            .iter()
            .map(|server| Durable::recovered(server.term, None, disk(&server.log)))
            .collect();
        let start = |(id, disk): (ServerId, &Durable)| {
            Raft::start(id, members, Options::default(), Rules::default(), disk, &mut Output::default())
        };
        Servers { rafts: members.iter().zip(&disks).map(start).collect(), disks }
    }

    /// Runs an election whose requests reach only `reachable`, and returns whether `candidate` wins. The
    /// winner's heartbeats are dropped.
    fn elect(&mut self, candidate: ServerId, reachable: ServerSet) -> bool {
        let requests = self.call(candidate, |raft, output| raft.timeout(Timer::Election, output));
        for request in requests.into_iter().filter(|request| reachable.contains(request.to)) {
            for reply in self.call(request.to, |raft, output| raft.receive(request, output)) {
                self.call(candidate, |raft, output| raft.receive(reply, output));
            }
        }
        matches!(self.rafts[candidate.position()].role(), Role::Leader(_))
    }

    fn call(&mut self, id: ServerId, call: impl FnOnce(&mut Raft, &mut Output)) -> Vec<Message> {
        let (raft, disk) = (&mut self.rafts[id.position()], &mut self.disks[id.position()]);
        let mut output = Output::default();
        call(raft, &mut output);
        while !output.writes.is_empty() {
            output.complete_writes(disk);
            raft.written(disk, &mut output);
        }
        let mut sent = Vec::new();
        output.release(disk, |message| sent.push(message));
        sent
    }

    /// Returns each server's vote and its term relative to the lowest. Nothing else changes until a candidate
    /// wins.
    fn key(&self) -> Vec<(u64, Option<ServerId>)> {
        let lowest = self.rafts.iter().map(|raft| raft.term().0).min().unwrap_or_default();
        self.rafts.iter().map(|raft| (raft.term().0 - lowest, raft.voted_for())).collect()
    }
}

/// Returns every server that can be the first winner within `elections` elections.
fn first_winners(scene: &Scene, elections: usize) -> ServerSet {
    let members = ServerSet::up_to(scene.servers.len() as u8);
    let (mut winners, mut seen) = (ServerSet::EMPTY, BTreeSet::new());
    let mut frontier = vec![Servers::of(scene)];
    for _ in 0..elections {
        let mut next = Vec::new();
        for servers in frontier {
            for candidate in members.iter() {
                for mask in 0..1_u32 << members.len() {
                    let reachable: ServerSet =
                        members.iter().filter(|server| mask >> server.position() & 1 == 1).collect();
                    if reachable.contains(candidate) {
                        continue;
                    }
                    let mut servers = servers.clone();
                    if servers.elect(candidate, reachable) {
                        winners.insert(candidate);
                    } else if seen.insert(servers.key()) {
                        next.push(servers);
                    }
                }
            }
        }
        frontier = next;
    }
    winners
}

/// Returns all logs of up to `length` entries with terms up to `terms`.
fn logs(length: usize, terms: u64) -> Vec<String> {
    let mut all = vec![String::new()];
    let mut last: Vec<(String, u64)> = vec![(String::new(), 1)];
    for _ in 0..length {
        last = last
            .iter()
            .flat_map(|(log, from)| (*from..=terms).map(move |term| (format!("{log} {term}"), term)))
            .collect();
        all.extend(last.iter().map(|(log, _)| log.clone()));
    }
    all
}

#[test]
fn all_orders_of_elections_on_small_clusters_have_the_same_winners() {
    let logs = logs(2, 2);
    for one in &logs {
        for two in &logs {
            for three in &logs {
                let scene = scene(&format!("{one}|{two}|{three}"));
                assert_eq!(first_winners(&scene, 3), winners(&scene), "{one} | {two} | {three}");
            }
        }
    }
}
