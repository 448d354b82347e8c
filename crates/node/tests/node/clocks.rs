//! Time as servers have it.

use super::{Words, id};
use raftglass_node::node::{Clock, Disk, ManualHost, Node, Packet, Transport, Written};
use raftglass_node::store::StorageError;
use raftglass_raft::{Durable, Options, ServerSet, Timer, Write};
use std::mem;
use std::ops::{Deref, DerefMut};
use std::time::Duration;

/// A host that says what the shortest election timeout is.
pub struct Prompt<D> {
    host: ManualHost<D>,
    pub shortest: Duration,
}

impl<D> Prompt<D> {
    pub fn new(disk: D, election_timeout: Duration) -> Prompt<D> {
        Prompt { host: ManualHost::new(disk, election_timeout), shortest: Duration::from_millis(150) }
    }
}

impl<D> Deref for Prompt<D> {
    type Target = ManualHost<D>;

    fn deref(&self) -> &ManualHost<D> {
        &self.host
    }
}

impl<D> DerefMut for Prompt<D> {
    fn deref_mut(&mut self) -> &mut ManualHost<D> {
        &mut self.host
    }
}

impl<D> Transport for Prompt<D> {
    fn send(&mut self, packet: Packet) {
        self.host.send(packet);
    }
}

impl<D: Disk> Disk for Prompt<D> {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.host.write(write)
    }
}

impl<D> Clock for Prompt<D> {
    fn now(&mut self) -> Duration {
        self.host.now()
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        self.host.timeout(timer)
    }

    fn shortest_election_timeout(&mut self) -> Duration {
        self.shortest
    }
}

type Server = Node<Prompt<Durable>, Words, ()>;

/// Servers with election timeouts of 150, 300, 450 ms, so S1 leads first.
fn cluster() -> Vec<Server> {
    let start = |number: u8| {
        let mut host = Prompt::new(Durable::default(), Duration::from_millis(150) * number.into());
        host.now = Duration::from_secs(3600);
        let (members, options) = (ServerSet::up_to(3), Options::for_service());
        Node::start(id(number), members, options, Durable::default(), host, Words::default())
    };
    let mut servers: Vec<Server> = (1..=3).map(start).collect();
    pass(&mut servers, 400, 1);
    servers
}

/// Time passes for the servers from this number on; the others are dead.
fn pass(servers: &mut [Server], milliseconds: u64, alive: u8) {
    for _ in 0..milliseconds {
        let sent: Vec<Packet> =
            servers.iter_mut().flat_map(|node| mem::take(&mut node.host().sent)).collect();
        for packet in sent.into_iter().filter(|packet| packet.to() >= id(alive)) {
            servers[packet.to().position()].receive(packet);
        }
        for node in &mut servers[usize::from(alive) - 1..] {
            node.host().now += Duration::from_millis(1);
            node.turn().expect("the disk works");
        }
    }
}

/// The others have not heard from it either, and need not wait until their own timers say so.
#[test]
fn the_first_timer_that_runs_out_replaces_a_dead_leader() {
    for (shortest, after) in [(Duration::from_millis(150), 310), (Duration::MAX, 460)] {
        let mut servers = cluster();
        assert_eq!(servers[2].raft().leader(), Some(id(1)));
        servers.iter_mut().for_each(|node| node.host().shortest = shortest);
        servers[0].host().sent.clear();
        pass(&mut servers, after - 70, 2);
        assert!(servers[1..].iter().all(|node| node.raft().leader() != Some(id(2))));
        pass(&mut servers, 70, 2);
        assert!(servers[1..].iter().all(|node| node.raft().leader().is_some_and(|leader| leader > id(1))));
    }
}

/// As long as a leader is heard, who does not hear it finds nobody to vote for him.
#[test]
fn a_leader_that_is_heard_stays() {
    let mut servers = cluster();
    for _ in 0..1000 {
        // S2 hears nobody but S3.
        for from in [0, 1, 2] {
            for packet in mem::take(&mut servers[from].host().sent) {
                if [packet.from(), packet.to()] != [id(1), id(2)] {
                    servers[packet.to().position()].receive(packet);
                }
            }
        }
        for node in &mut servers {
            node.host().now += Duration::from_millis(1);
            node.turn().expect("the disk works");
        }
    }
    assert_eq!((servers[0].raft().leader(), servers[0].raft().term().0), (Some(id(1)), 1));
}

/// As the time of day may be, which the first release named as an example of a clock.
#[test]
fn a_clock_that_is_set_back_stops_no_timer() {
    let mut servers = cluster();
    servers.iter_mut().for_each(|node| node.host().now -= Duration::from_secs(3600));
    pass(&mut servers, 1000, 1);
    assert_eq!((servers[2].raft().leader(), servers[2].raft().term().0), (Some(id(1)), 1));
    servers[0].host().sent.clear();
    pass(&mut servers, 1000, 2);
    assert!(servers[2].raft().leader().is_some_and(|leader| leader > id(1)), "a dead leader is replaced");
}
