//! Three nodes on virtual time, with the TCP server's timeouts, link delays, and commands that take time.

use super::id;
use raftglass_node::node::{Clock, Disk, Node, Packet, Reply, Service, Transport, Written};
use raftglass_node::store::StorageError;
use raftglass_raft::{Apply, Durable, Entry, Options, ServerSet, Term, Timer, Write};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::{Rng as _, SeedableRng as _};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::mem;
use std::rc::Rc;
use std::time::Duration;

pub struct Host {
    /// The server's time in milliseconds, which is ahead of the cluster's while it applies commands.
    now: Rc<Cell<u64>>,
    random: Pcg32,
    pub sent: Vec<Packet>,
    disk: Durable,
}

impl Transport for Host {
    fn send(&mut self, packet: Packet) {
        self.sent.push(packet);
    }
}

impl Disk for Host {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.disk.write(write)
    }
}

impl Clock for Host {
    fn now(&mut self) -> Duration {
        Duration::from_millis(self.now.get())
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        Duration::from_millis(if timer == Timer::Heartbeat {
            100
        } else {
            500 + self.random.next_u64() % 500
        })
    }

    fn shortest_election_timeout(&mut self) -> Duration {
        Duration::from_millis(500)
    }
}

pub struct TimedService {
    now: Rc<Cell<u64>>,
    millis_per_entry: u64,
}

impl Service for TimedService {
    type Answer = ();

    fn apply(&mut self, _: &Apply) {
        self.now.set(self.now.get() + self.millis_per_entry);
    }
}

#[derive(Default)]
pub struct Cluster {
    pub nodes: Vec<Node<Host, TimedService, u32>>,
    seed: u64,
    pub now: u64,
    /// Packets by their time of arrival.
    pub in_flight: BTreeMap<u64, Vec<Packet>>,
    pub packets_sent: usize,
    pub is_cut_off: [bool; 3],
    /// Extra one-way delay of each server's links, in milliseconds.
    pub distance: [u64; 3],
    pub replies: Vec<(u32, Reply<()>)>,
}

impl Cluster {
    /// Returns a cluster that has applied a log of `entries`, and the positions of its leader and followers.
    pub fn new(seed: u64, entries: usize) -> (Cluster, [usize; 3]) {
        let log = (0..entries).map(|_| Entry::command(Term(1), *b"x")).collect();
        let disk = Durable::recovered(Term(1), None, log);
        let mut cluster = Cluster { seed, ..Cluster::default() };
        cluster.nodes = (0..3).map(|at| cluster.start(at, disk.clone(), 0)).collect();
        let leader = cluster.await_leader();
        cluster.run(350);
        (cluster, [leader, (leader + 1) % 3, (leader + 2) % 3])
    }

    fn start(&self, at: usize, disk: Durable, millis_per_entry: u64) -> Node<Host, TimedService, u32> {
        let now = Rc::new(Cell::new(self.now));
        let random = Pcg32::seed_from_u64((self.seed << 32) + self.now * 3 + at as u64);
        let host = Host { now: now.clone(), random, sent: Vec::new(), disk: disk.clone() };
        let service = TimedService { now, millis_per_entry };
        Node::start(id(at as u8 + 1), ServerSet::up_to(3), Options::for_service(), disk, host, service)
    }

    pub fn restart(&mut self, at: usize, millis_per_entry: u64) {
        let disk = self.nodes[at].host().disk.clone();
        self.nodes[at] = self.start(at, disk, millis_per_entry);
    }

    pub fn leader(&self) -> Option<usize> {
        (0..3).find(|at| !self.is_cut_off[*at] && self.nodes[*at].raft().is_leader())
    }

    pub fn await_leader(&mut self) -> usize {
        self.run_until(|cluster| cluster.leader().is_some());
        self.leader().unwrap()
    }

    /// Runs until `condition` holds, and returns the milliseconds that this took.
    #[track_caller]
    pub fn run_until(&mut self, condition: impl Fn(&Cluster) -> bool) -> u64 {
        let start = self.now;
        while !condition(self) {
            assert!(self.now < start + 60_000, "the condition does not hold after a minute");
            self.run(1);
        }
        self.now - start
    }

    /// Proposes a command at the leader, and returns the milliseconds until its answer.
    pub fn time_command(&mut self) -> u64 {
        let (start, leader) = (self.now, self.await_leader());
        self.replies.clear();
        self.nodes[leader].propose(*b"x", u32::MAX);
        self.run_until(|cluster| cluster.replies.contains(&(u32::MAX, Reply::Done(()))));
        self.now - start
    }

    pub fn run(&mut self, milliseconds: u64) {
        for _ in 0..milliseconds {
            self.now += 1;
            for packet in self.in_flight.remove(&self.now).unwrap_or_default() {
                self.nodes[packet.to().position()].receive(packet);
            }
            (0..3).for_each(|at| self.turn(at));
        }
    }

    fn turn(&mut self, from: usize) {
        let node = &mut self.nodes[from];
        if node.host().now.get() > self.now {
            return;
        }
        node.host().now.set(self.now);
        // Like a real host, this one relies on the node to ask for each turn.
        if node.sleep_duration() != Some(Duration::ZERO) {
            return;
        }
        self.replies.extend(node.turn().unwrap());
        for packet in mem::take(&mut node.host().sent) {
            let to = packet.to().position();
            if !self.is_cut_off[from] && !self.is_cut_off[to] {
                self.packets_sent += 1;
                let arrival = self.now + 1 + self.distance[from] + self.distance[to];
                self.in_flight.entry(arrival).or_default().push(packet);
            }
        }
    }
}
