//! Tests of `Node` with a test service and a manually driven network, clock and disk.

mod availability;
mod clocks;
mod divergence;
mod event_loop;
mod fault_injection;
mod tcp;
mod tcp_clients;
pub mod tcp_cluster;
mod tcp_data_directory;
mod tcp_divergence;
mod tcp_first_start;
mod tcp_handle;
pub mod tcp_in_process;
mod tcp_new_log;
mod tcp_refusals;
mod tcp_replacement;
mod tcp_stateful_service;
mod timed_cluster;

use raftglass_node::node::{Disk, ManualHost, Node, Packet, Reply, Service, Sessions, Stale, Written};
use raftglass_node::store::StorageError;
use raftglass_raft::{Apply, Durable, Entry, Index, Options, Payload, ServerId, ServerSet, Term, Write};
use std::mem;
use std::time::Duration;

/// A service that records the applied commands and answers with their count.
#[derive(Default)]
struct Recorder(Vec<String>);

impl Service for Recorder {
    type Answer = usize;

    fn apply(&mut self, apply: &Apply) -> usize {
        if let Payload::Command(command) = &apply.entry.payload {
            self.0.push(String::from_utf8_lossy(command).into());
        }
        self.0.len()
    }
}

/// A disk that queues writes for the test to complete later (`Some`), or completes them immediately (`None`).
struct DeferredDisk(Option<Vec<Write>>);

impl Disk for DeferredDisk {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        let Some(pending) = &mut self.0 else { return Ok(Written::Now) };
        pending.push(write.clone());
        Ok(Written::Later)
    }
}

type ClientReplies = Vec<(&'static str, Reply<usize>)>;

struct Cluster {
    nodes: Vec<Node<ManualHost<DeferredDisk>, Recorder, &'static str>>,
    /// A server that is partitioned from the others.
    partitioned: Option<ServerId>,
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

impl Cluster {
    /// Creates a cluster of three. S1 has the shortest election timeout, so it becomes the first leader.
    fn new(defer_writes: bool) -> Cluster {
        let node = |server: ServerId| {
            let election_timeout = Duration::from_millis(150 * u64::from(server.number()));
            let host = ManualHost::new(DeferredDisk(defer_writes.then(Vec::new)), election_timeout);
            let members = ServerSet::up_to(3);
            Node::start(
                server,
                members,
                Options::for_service(),
                Durable::default(),
                host,
                Recorder::default(),
            )
        };
        Cluster { nodes: (1..=3).map(|number| node(id(number))).collect(), partitioned: None }
    }

    fn node(&mut self, number: u8) -> &mut Node<ManualHost<DeferredDisk>, Recorder, &'static str> {
        &mut self.nodes[usize::from(number) - 1]
    }

    /// Advances the time, with a message latency of 1 ms. Returns the replies to clients.
    fn advance(&mut self, milliseconds: u64) -> ClientReplies {
        let mut replies = Vec::new();
        for _ in 0..milliseconds {
            let sent: Vec<Packet> =
                self.nodes.iter_mut().flat_map(|node| mem::take(&mut node.host().sent)).collect();
            for packet in sent {
                if ![Some(packet.from()), Some(packet.to())].contains(&self.partitioned) {
                    self.node(packet.to().number()).receive(packet);
                }
            }
            for node in &mut self.nodes {
                node.host().now += Duration::from_millis(1);
                replies.extend(node.turn().expect("the disk works"));
            }
        }
        replies
    }
}

#[test]
fn command_is_applied_on_all_servers_and_answered() {
    let mut cluster = Cluster::new(false);
    assert_eq!(cluster.advance(400), []);
    cluster.node(1).propose(*b"a", "client");
    cluster.node(2).propose(*b"b", "other client");
    cluster.node(1).read("reader");
    cluster.node(3).read("reader of a follower");
    let mut replies = cluster.advance(100);
    replies.sort_by_key(|(client, _)| *client);
    let expected = [
        ("client", Reply::Done(1)),
        ("other client", Reply::Redirect(Some(id(1)))),
        ("reader", Reply::Read),
        ("reader of a follower", Reply::Read),
    ];
    assert_eq!(replies, expected);
    assert!(cluster.nodes.iter().all(|node| node.service().0 == ["a"]));
}

#[test]
fn client_of_an_overwritten_entry_is_redirected() {
    let mut cluster = Cluster::new(false);
    cluster.advance(400);
    cluster.partitioned = Some(id(1));
    cluster.node(1).propose(*b"lost", "client");
    assert_eq!(cluster.advance(1000), []);
    let leader = cluster.node(2).raft().leader().expect("the other servers elect a leader");
    cluster.node(leader.number()).propose(*b"kept", "other client");
    assert_eq!(cluster.advance(100), [("other client", Reply::Done(1))]);
    cluster.partitioned = None;
    assert_eq!(cluster.advance(1000), [("client", Reply::Redirect(None))]);
    assert!(cluster.nodes.iter().all(|node| node.service().0 == ["kept"]));
}

#[test]
fn leader_without_a_majority_limits_uncommitted_bytes() {
    let mut cluster = Cluster::new(false);
    cluster.advance(400);
    cluster.partitioned = Some(id(1));
    // The limit of 16 MiB, plus one more command.
    let accepted = (0..20).filter(|_| cluster.node(1).propose(vec![0; 1 << 20], "client").is_some());
    assert_eq!(accepted.count(), 17);
    assert_eq!(
        cluster.advance(1),
        [("client", Reply::Busy), ("client", Reply::Busy), ("client", Reply::Busy)]
    );
}

#[test]
fn transfers_leadership_to_the_given_server() {
    let mut cluster = Cluster::new(false);
    cluster.advance(400);
    assert!(!cluster.node(1).cancel_transfer(), "no transfer is in progress");
    cluster.node(1).transfer_leadership(id(3)).expect("the server is the leader");
    cluster.advance(100);
    assert!((1..=3).all(|number| cluster.node(number).raft().leader() == Some(id(3))));
}

#[test]
fn messages_wait_until_their_state_is_durable() {
    let mut cluster = Cluster::new(true);
    cluster.advance(2000);
    // Pre-votes need no write, but no real vote can be sent before the disk completes.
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
        cluster.advance(1);
    }
    assert!(cluster.nodes.iter().all(|node| node.raft().leader().is_some()));
}

#[test]
fn sessions_execute_a_duplicate_request_once() {
    let mut service = Sessions::new(Recorder::default());
    let mut answer = |index: u64, command: &[u8]| {
        service.apply(&Apply { index: Index(index), entry: Entry::command(Term(1), command) })
    };
    assert_eq!(answer(1, b"c1#2 a"), Ok(1));
    assert_eq!(answer(2, b"c2#1 b"), Ok(2));
    assert_eq!(answer(3, b"c1#2 a"), Ok(1));
    assert_eq!(answer(4, b"c1#1 old"), Err(Stale { newest: 2 }));
    assert_eq!(answer(5, b"no request"), Ok(3));
    assert_eq!(answer(6, b"c1#3 c"), Ok(4));
    assert_eq!(service.service().0, ["a", "b", "no request", "c"]);
}
