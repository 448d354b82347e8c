//! The host as a library: what a node does with a service, a network and disks of its own.

mod clocks;
mod defaults;
mod kept;
mod proxy;
mod tcp;
mod trouble;
mod within;

use raftglass_node::node::{Disk, ManualHost, Node, Packet, Reply, Service, Sessions, Stale, Written};
use raftglass_node::store::StorageError;
use raftglass_raft::{Apply, Durable, Entry, Index, Options, Payload, ServerId, ServerSet, Term, Write};
use std::mem;
use std::time::Duration;

/// The commands that were applied.
#[derive(Default)]
struct Words(Vec<String>);

impl Service for Words {
    type Answer = usize;

    fn apply(&mut self, apply: &Apply) -> usize {
        if let Payload::Command(word) = &apply.entry.payload {
            self.0.push(String::from_utf8_lossy(word).into());
        }
        self.0.len()
    }
}

/// A disk that is asked and says so later, or has everything at once.
struct Slow(Option<Vec<Write>>);

impl Disk for Slow {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        let Some(later) = &mut self.0 else { return Ok(Written::Now) };
        later.push(write.clone());
        Ok(Written::Later)
    }
}

type Told = Vec<(&'static str, Reply<usize>)>;

struct Cluster {
    nodes: Vec<Node<ManualHost<Slow>, Words, &'static str>>,
    /// Nothing gets to it or from it.
    apart: Option<ServerId>,
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

impl Cluster {
    /// S1 has the shortest election timeout, and so is the first to lead.
    fn new(asks_later: bool) -> Cluster {
        let node = |server: ServerId| {
            let patience = Duration::from_millis(150 * u64::from(server.number()));
            let host = ManualHost::new(Slow(asks_later.then(Vec::new)), patience);
            let members = ServerSet::up_to(3);
            Node::start(server, members, Options::for_service(), Durable::default(), host, Words::default())
        };
        Cluster { nodes: (1..=3).map(|number| node(id(number))).collect(), apart: None }
    }

    fn node(&mut self, number: u8) -> &mut Node<ManualHost<Slow>, Words, &'static str> {
        &mut self.nodes[usize::from(number) - 1]
    }

    /// Time passes, a millisecond from message to message. Returns what clients were told.
    fn pass(&mut self, milliseconds: u64) -> Told {
        let mut told = Vec::new();
        for _ in 0..milliseconds {
            let sent: Vec<Packet> =
                self.nodes.iter_mut().flat_map(|node| mem::take(&mut node.host().sent)).collect();
            for packet in sent {
                if ![Some(packet.from()), Some(packet.to())].contains(&self.apart) {
                    self.node(packet.to().number()).receive(packet);
                }
            }
            for node in &mut self.nodes {
                node.host().now += Duration::from_millis(1);
                told.extend(node.turn().expect("the disk works"));
            }
        }
        told
    }
}

#[test]
fn a_command_is_done_on_all_servers_and_its_client_is_told() {
    let mut cluster = Cluster::new(false);
    assert_eq!(cluster.pass(400), []);
    cluster.node(1).propose(*b"a", "client");
    cluster.node(2).propose(*b"b", "other client");
    cluster.node(1).read("reader");
    cluster.node(3).read("reader of a follower");
    let mut told = cluster.pass(100);
    told.sort_by_key(|(client, _)| *client);
    let expected = [
        ("client", Reply::Done(1)),
        ("other client", Reply::Redirect(Some(id(1)))),
        ("reader", Reply::Read),
        ("reader of a follower", Reply::Read),
    ];
    assert_eq!(told, expected);
    assert!(cluster.nodes.iter().all(|node| node.service().0 == ["a"]));
}

#[test]
fn a_client_whose_command_was_replaced_is_told_so() {
    let mut cluster = Cluster::new(false);
    cluster.pass(400);
    cluster.apart = Some(id(1));
    cluster.node(1).propose(*b"lost", "client");
    assert_eq!(cluster.pass(1000), []);
    let leader = cluster.node(2).raft().leader().expect("the others elect one");
    cluster.node(leader.number()).propose(*b"kept", "other client");
    assert_eq!(cluster.pass(100), [("other client", Reply::Done(1))]);
    cluster.apart = None;
    assert_eq!(cluster.pass(1000), [("client", Reply::Redirect(None))]);
    assert!(cluster.nodes.iter().all(|node| node.service().0 == ["kept"]));
}

#[test]
fn a_leader_without_a_majority_takes_a_bounded_number_of_bytes() {
    let mut cluster = Cluster::new(false);
    cluster.pass(400);
    cluster.apart = Some(id(1));
    // 16 MiB, and one more command.
    let taken = (0..20).filter(|_| cluster.node(1).propose(vec![0; 1 << 20], "client").is_some());
    assert_eq!(taken.count(), 17);
    assert_eq!(cluster.pass(1), [("client", Reply::Busy), ("client", Reply::Busy), ("client", Reply::Busy)]);
}

#[test]
fn leadership_goes_where_it_is_wanted() {
    let mut cluster = Cluster::new(false);
    cluster.pass(400);
    assert!(!cluster.node(1).cancel_transfer(), "there is none");
    cluster.node(1).transfer_leadership(id(3)).expect("it leads");
    cluster.pass(100);
    assert!((1..=3).all(|number| cluster.node(number).raft().leader() == Some(id(3))));
}

#[test]
fn nothing_leaves_before_a_slow_disk_bears_it_out() {
    let mut cluster = Cluster::new(true);
    cluster.pass(2000);
    // Pre-votes change nothing, so they need no disk; no vote was ever given.
    assert!(cluster.nodes.iter().all(|node| node.raft().leader().is_none()));
    for _ in 0..1000 {
        for node in &mut cluster.nodes {
            if let Some(write) = node.host().disk.0.as_mut().and_then(Vec::pop) {
                let mut durable = Durable::default();
                durable.complete(&write);
                node.host().disk.0 = Some(Vec::new());
                node.written(durable);
            }
        }
        cluster.pass(1);
    }
    assert!(cluster.nodes.iter().all(|node| node.raft().leader().is_some()));
}

#[test]
fn a_request_that_comes_again_is_answered_again_and_not_done_again() {
    let mut words = Sessions::new(Words::default());
    let mut answer = |index: u64, command: &[u8]| {
        words.apply(&Apply { index: Index(index), entry: Entry::command(Term(1), command) })
    };
    assert_eq!(answer(1, b"c1#2 a"), Ok(1));
    assert_eq!(answer(2, b"c2#1 b"), Ok(2));
    assert_eq!(answer(3, b"c1#2 a"), Ok(1));
    assert_eq!(answer(4, b"c1#1 old"), Err(Stale { newest: 2 }));
    assert_eq!(answer(5, b"no request"), Ok(3));
    assert_eq!(answer(6, b"c1#3 c"), Ok(4));
    assert_eq!(words.service().0, ["a", "b", "no request", "c"]);
}
