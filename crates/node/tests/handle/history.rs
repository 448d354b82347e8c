//! Concurrent clients on servers that crash, over a network that loses, duplicates and reorders packets.
//!
//! The seed chooses the requests and the faults. The threads' timing varies, but the verdict must not.

use super::{List, config, contents};
use crate::node::tcp_cluster::wait_for;
use raftglass_node::handle::{Error, Handle, Inbox, LocalNetwork, MemoryDisk, Network, propose_to_leader};
use raftglass_node::node::Packet;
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

#[derive(Debug)]
struct Operation {
    /// A unique command, or `None` for a read. Both return the length of the list.
    command: Option<String>,
    invoked: u64,
    returned: u64,
    result: Result<usize, Error>,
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
        let (network, isolated) = (self.network.clone(), self.isolated.clone());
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
        let (mut random, mut history) = (Pcg32::seed_from_u64(seed), Vec::new());
        while !self.is_done.load(SeqCst) {
            let (server, invoked) = (self.server(server), self.clock.fetch_add(1, SeqCst));
            let command = (random.next_u32() % 3 > 0).then(|| invoked.to_string());
            let result = command
                .as_ref()
                .map_or_else(|| server.read(|list| list.0.len()), |command| server.propose(command))
                .wait();
            let returned = self.clock.fetch_add(1, SeqCst);
            match result {
                Ok(_) => _ = self.answered.fetch_add(command.is_some().into(), SeqCst),
                Err(_) => thread::park_timeout(Duration::from_millis(1)),
            }
            history.push(Operation { command, invoked, returned, result });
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

/// Checks that the final list is a linearization: it explains every result, and respects the order in time.
fn assert_linearizable(history: &[Operation], list: &[Vec<u8>], seed: u64) {
    let positions: BTreeMap<&[u8], usize> = list.iter().map(Vec::as_slice).zip(1..).collect();
    assert_eq!(positions.len(), list.len(), "seed {seed}: a command ran twice");
    let mut order = Vec::new();
    for operation in history {
        let position = operation.command.as_ref().map(|command| positions.get(command.as_bytes()).copied());
        match (position, &operation.result) {
            (None, Ok(length)) if *length <= list.len() => {
                order.push((*length, true, operation.invoked, operation.returned))
            }
            (Some(Some(position)), Ok(length)) if position == *length => {
                order.push((position, false, operation.invoked, operation.returned))
            }
            (Some(Some(position)), Err(Error::OutcomeUnknown(_))) => {
                order.push((position, false, operation.invoked, u64::MAX))
            }
            (None | Some(None), Err(_)) => {}
            _ => panic!("seed {seed}: {operation:?} has the position {position:?}"),
        }
    }
    order.sort_unstable();
    let mut latest_invocation = 0;
    for (length, _, invoked, returned) in order {
        latest_invocation = latest_invocation.max(invoked);
        assert!(
            returned > latest_invocation,
            "seed {seed}: {length} was returned before an earlier operation began"
        );
    }
}

#[test]
fn history_with_crashes_is_linearizable() {
    for seed in 1..=4 {
        let (cluster, mut random) = (&Cluster::default(), Pcg32::seed_from_u64(seed));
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
        propose_to_leader(&servers, "end").unwrap();
        let lists = servers.each_ref().map(contents);
        assert!(lists.iter().all(|list| *list == lists[0]), "seed {seed}: the replicas differ");
        assert_linearizable(&history, &lists[0], seed);
    }
}
