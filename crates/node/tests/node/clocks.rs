//! Tests of election timers and of clocks that jump.

use super::{Recorder, id};
use raftglass_node::node::{Clock, Disk, ManualHost, Node, Packet, Transport, Written};
use raftglass_node::store::StorageError;
use raftglass_raft::{Durable, Options, ServerSet, Timer, Write};
use std::mem;
use std::ops::{Deref, DerefMut};
use std::time::Duration;

/// A `ManualHost` that also reports a minimum election timeout.
pub struct MinTimeoutHost<D> {
    host: ManualHost<D>,
    pub min_election_timeout: Duration,
}

impl<D> MinTimeoutHost<D> {
    pub fn new(disk: D, election_timeout: Duration) -> MinTimeoutHost<D> {
        MinTimeoutHost {
            host: ManualHost::new(disk, election_timeout),
            min_election_timeout: Duration::from_millis(150),
        }
    }
}

impl<D> Deref for MinTimeoutHost<D> {
    type Target = ManualHost<D>;

    fn deref(&self) -> &ManualHost<D> {
        &self.host
    }
}

impl<D> DerefMut for MinTimeoutHost<D> {
    fn deref_mut(&mut self) -> &mut ManualHost<D> {
        &mut self.host
    }
}

impl<D> Transport for MinTimeoutHost<D> {
    fn send(&mut self, packet: Packet) {
        self.host.send(packet);
    }
}

impl<D: Disk> Disk for MinTimeoutHost<D> {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.host.write(write)
    }
}

impl<D> Clock for MinTimeoutHost<D> {
    fn now(&mut self) -> Duration {
        self.host.now()
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        self.host.timeout(timer)
    }

    fn shortest_election_timeout(&mut self) -> Duration {
        self.min_election_timeout
    }
}

type Server = Node<MinTimeoutHost<Durable>, Recorder, ()>;

/// Starts three servers with election timeouts of 150, 300 and 450 ms, so that S1 becomes the leader.
fn cluster() -> Vec<Server> {
    let start = |number: u8| {
        let mut host = MinTimeoutHost::new(Durable::default(), Duration::from_millis(150) * number.into());
        host.now = Duration::from_secs(3600);
        let (members, options) = (ServerSet::up_to(3), Options::for_service());
        Node::start(id(number), members, options, Durable::default(), host, Recorder::default())
    };
    let mut servers: Vec<Server> = (1..=3).map(start).collect();
    advance(&mut servers, 400, 1);
    servers
}

/// Advances the time for the servers numbered `first_alive` and higher. The others are down.
fn advance(servers: &mut [Server], milliseconds: u64, first_alive: u8) {
    for _ in 0..milliseconds {
        let sent: Vec<Packet> =
            servers.iter_mut().flat_map(|node| mem::take(&mut node.host().sent)).collect();
        for packet in sent.into_iter().filter(|packet| packet.to() >= id(first_alive)) {
            servers[packet.to().position()].receive(packet);
        }
        for node in &mut servers[usize::from(first_alive) - 1..] {
            node.host().now += Duration::from_millis(1);
            node.turn().expect("the disk works");
        }
    }
}

/// The other followers have had no contact with the leader either, so they grant pre-votes before their own
/// timers expire.
#[test]
fn first_expired_timer_replaces_a_failed_leader() {
    for (min_election_timeout, after) in [(Duration::from_millis(150), 310), (Duration::MAX, 460)] {
        let mut servers = cluster();
        assert_eq!(servers[2].raft().leader(), Some(id(1)));
        servers.iter_mut().for_each(|node| node.host().min_election_timeout = min_election_timeout);
        servers[0].host().sent.clear();
        advance(&mut servers, after - 70, 2);
        assert!(servers[1..].iter().all(|node| node.raft().leader() != Some(id(2))));
        advance(&mut servers, 70, 2);
        assert!(servers[1..].iter().all(|node| node.raft().leader().is_some_and(|leader| leader > id(1))));
    }
}

/// A follower that is cut off from the leader gets no votes while the others still receive heartbeats.
#[test]
fn leader_in_contact_with_a_majority_is_not_deposed() {
    let mut servers = cluster();
    for _ in 0..1000 {
        // Drop the messages from S1 to S2.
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

/// A wall clock can be set back, and the first release suggested one as a `Clock`.
#[test]
fn timers_still_fire_after_the_clock_is_set_back() {
    let mut servers = cluster();
    servers.iter_mut().for_each(|node| node.host().now -= Duration::from_secs(3600));
    advance(&mut servers, 1000, 1);
    assert_eq!((servers[2].raft().leader(), servers[2].raft().term().0), (Some(id(1)), 1));
    servers[0].host().sent.clear();
    advance(&mut servers, 1000, 2);
    assert!(servers[2].raft().leader().is_some_and(|leader| leader > id(1)), "a dead leader is replaced");
}
