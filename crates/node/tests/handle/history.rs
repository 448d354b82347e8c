//! Concurrent clients on servers that crash, over a network that loses, duplicates and reorders packets.
//!
//! The seed chooses the requests and the faults. The threads' timing varies, but the verdict must not.

use super::{List, config, contents};
use crate::node::tcp_cluster::wait_for;
use raftglass_node::handle::{Error, Handle, Inbox, LocalNetwork, MemoryDisk, Network, propose_to_leader};
use raftglass_node::node::Packet;
use raftglass_test_support::history::{Operation, Outcome, assert_linearizable};
use raftglass_test_support::seeds;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::{Rng as _, SeedableRng as _};
use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicU8, AtomicU64};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

struct FaultyNetwork {
    network: LocalNetwork,
    random: Pcg32,
    /// The number of a server that is cut off, or 0.
    isolated: Arc<AtomicU8>,
    delayed: Vec<Packet>,
}

impl Network for FaultyNetwork {
    fn connect(&mut self, inbox: Inbox) -> io::Result<()> {
        self.network.connect(inbox)
    }

    fn send(&mut self, packet: Packet) {
        if [packet.from().number(), packet.to().number()].contains(&self.isolated.load(SeqCst)) {
            return;
        }
        match self.random.next_u32() % 40 {
            0 => return,
            1 => return self.delayed.push(packet),
            2 => self.delayed.push(packet.clone()),
            3 => self.delayed.drain(..).for_each(|late| self.network.send(late)),
            _ => {}
        }
        self.network.send(packet);
    }
}

#[derive(Default)]
struct Cluster {
    servers: Mutex<BTreeMap<u8, Handle<List>>>,
    disks: [MemoryDisk; 3],
    network: LocalNetwork,
    isolated: Arc<AtomicU8>,
    clock: AtomicU64,
    answered: AtomicU64,
    is_done: AtomicBool,
}

impl Cluster {
    fn start(&self, id: u8, seed: u64) {
        let network = self.network.clone();
        let isolated = self.isolated.clone();
        let network =
            FaultyNetwork { network, random: Pcg32::seed_from_u64(seed), isolated, delayed: Vec::new() };
        let disk = self.disks[usize::from(id) - 1].clone();
        let server = Handle::start(config(id, 3), network, disk, List::default()).unwrap();
        self.servers.lock().unwrap().insert(id, server);
    }

    fn server(&self, id: u8) -> Handle<List> {
        self.servers.lock().unwrap()[&id].clone()
    }

    fn run_client(&self, server: u8, seed: u64) -> Vec<Operation> {
        let mut random = Pcg32::seed_from_u64(seed);
        let mut history = Vec::new();
        while !self.is_done.load(SeqCst) {
            let server = self.server(server);
            let invoked = self.clock.fetch_add(1, SeqCst);
            let command = (random.next_u32() % 3 > 0).then_some(invoked);
            let result = command
                .map_or_else(
                    || server.read(|list| list.0.len()),
                    |command| server.propose(command.to_le_bytes()),
                )
                .wait();
            let returned = self.clock.fetch_add(1, SeqCst);
            match result {
                Ok(_) => _ = self.answered.fetch_add(command.is_some().into(), SeqCst),
                Err(_) => thread::park_timeout(Duration::from_millis(1)),
            }
            let outcome = match result {
                Ok(length) => Outcome::Answered(length),
                Err(Error::OutcomeUnknown(_)) => Outcome::Unknown,
                Err(_) => Outcome::Refused,
            };
            history.push(Operation { command, invoked, returned, outcome });
        }
        history
    }

    fn await_progress(&self) {
        let target = self.answered.load(SeqCst) + 20;
        wait_for("answers", || (self.answered.load(SeqCst) >= target).then_some(()));
    }

    /// Injects each kind of fault twice, mostly at the leader.
    fn inject_faults(&self, mut random: Pcg32) {
        for round in 0..8 {
            self.await_progress();
            let any = (random.next_u32() % 3) as u8 + 1;
            let leader = self.server(any).status().leader.filter(|_| random.next_u32() % 4 < 3);
            let victim = leader.map_or(any, |leader| leader.number());
            match round % 4 {
                0 => {
                    self.isolated.store(victim, SeqCst);
                    self.await_progress();
                    self.isolated.store(0, SeqCst);
                }
                1 => {
                    (1..=3).for_each(|id| self.server(id).kill().wait().unwrap());
                    (1..=3).for_each(|id| self.start(id, random.next_u64()));
                }
                kind => {
                    let stop = if kind == 2 { Handle::kill } else { Handle::stop };
                    stop(&self.server(victim)).wait().unwrap();
                    self.await_progress();
                    self.start(victim, random.next_u64());
                }
            }
        }
    }
}

#[test]
fn history_with_crashes_is_linearizable() {
    seeds::for_each(1..5, |seed| {
        let cluster = &Cluster::default();
        let mut random = Pcg32::seed_from_u64(seed);
        (1..=3).for_each(|id| cluster.start(id, random.next_u64()));
        let history: Vec<Operation> = thread::scope(|scope| {
            let clients = [1, 1, 2, 2, 3, 3].map(|server| {
                let seed = random.next_u64();
                scope.spawn(move || cluster.run_client(server, seed))
            });
            let faults = scope.spawn(|| cluster.inject_faults(random)).join();
            cluster.is_done.store(true, SeqCst);
            faults.unwrap();
            clients.into_iter().flat_map(|client| client.join().unwrap()).collect()
        });
        // A last command settles the unknown outcomes.
        let servers = [1, 2, 3].map(|id| cluster.server(id));
        propose_to_leader(&servers, u64::MAX.to_le_bytes()).unwrap();
        let lists = servers.each_ref().map(contents);
        assert!(lists.iter().all(|list| *list == lists[0]), "the replicas differ");
        let list: Vec<u64> =
            lists[0].iter().map(|bytes| u64::from_le_bytes(bytes[..].try_into().unwrap())).collect();
        assert_linearizable(&history, &list);
    });
}
