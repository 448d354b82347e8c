use super::{MAX_WAITING_COMMANDS, NextBatch};
use crate::node::{Disk, ManualHost, Node, Packet, Replies, Reply, Service, Written};
use crate::store::StorageError;
use raftglass_raft::{Apply, Durable, Options, ServerId, ServerSet, Write};
use std::mem;
use std::sync::Arc;
use std::time::Duration;

/// A disk that completes its writes at once, or keeps them while it is stalled.
#[derive(Default)]
struct StallingDisk {
    is_stalled: bool,
    pending: Vec<Write>,
}

impl Disk for StallingDisk {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        if !self.is_stalled {
            return Ok(Written::Now);
        }
        self.pending.push(write.clone());
        Ok(Written::Later)
    }
}

struct NoService;

impl Service for NoService {
    type Answer = ();

    fn apply(&mut self, _: &Apply) {}
}

type Server = Node<ManualHost<StallingDisk>, NoService, usize>;

/// Three servers, of which S1 receives the commands. Packets arrive only in `exchange_packets`.
struct Cluster {
    servers: Vec<Server>,
    batch: NextBatch<usize>,
    replies: Replies<usize, ()>,
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

impl Cluster {
    /// Elects S1, and then stalls its disk.
    fn new() -> Cluster {
        let start = |number| {
            let host = ManualHost::new(StallingDisk::default(), Duration::from_secs(1));
            let (members, options) = (ServerSet::up_to(3), Options::for_service());
            Node::start(id(number), members, options, Durable::default(), host, NoService)
        };
        let servers = (1..=3).map(start).collect();
        let mut cluster = Cluster { servers, batch: NextBatch::new(), replies: Vec::new() };
        cluster.leader().host().now += Duration::from_secs(1);
        cluster.turn();
        (0..3).for_each(|_| cluster.exchange_packets());
        assert!(cluster.leader().raft().is_leader());
        assert_eq!(cluster.uncommitted(), 0);
        cluster.leader().host().disk.is_stalled = true;
        cluster
    }

    fn leader(&mut self) -> &mut Server {
        &mut self.servers[0]
    }

    fn uncommitted(&self) -> u64 {
        let raft = self.servers[0].raft();
        raft.log().last_index().0 - raft.commit_index().0
    }

    /// Runs one iteration of the leader's event loop.
    fn turn(&mut self) {
        self.batch.propose_if_due(&mut self.servers[0]);
        self.replies.extend(self.servers[0].turn().unwrap());
    }

    /// Passes in a batch of clients 0 to 15, which is just large enough for later commands to wait.
    fn load(&mut self) {
        for client in 0..15 {
            let _ = self.batch.sender().push(b"command".into(), client);
        }
        self.ask([15]);
    }

    /// Passes in one command of each client, each in an iteration of its own.
    fn ask(&mut self, clients: impl IntoIterator<Item = usize>) {
        for client in clients {
            let _ = self.batch.sender().push(b"command".into(), client);
            self.turn();
        }
    }

    /// Delivers the leader's packets, and then the followers' replies.
    fn exchange_packets(&mut self) {
        for packet in mem::take(&mut self.leader().host().sent) {
            self.servers[packet.to().position()].receive(packet);
        }
        let mut replies: Vec<Packet> = Vec::new();
        for follower in &mut self.servers[1..] {
            follower.turn().unwrap();
            replies.append(&mut follower.host().sent);
        }
        replies.into_iter().for_each(|packet| self.leader().receive(packet));
        self.turn();
    }

    /// Completes the leader's oldest pending write.
    fn complete_write(&mut self) {
        let write = self.leader().host().disk.pending.remove(0);
        self.leader().written(Durable::recovered(write.term, write.vote, write.log));
        self.turn();
    }

    /// Returns the numbers of the leader's pending writes and of its undelivered packets.
    fn writes_and_packets(&mut self) -> (usize, usize) {
        let host = self.leader().host();
        (host.disk.pending.len(), host.sent.len())
    }
}

fn done(clients: impl IntoIterator<Item = usize>) -> Replies<usize, ()> {
    clients.into_iter().map(|client| (client, Reply::Done(()))).collect()
}

#[test]
fn commands_share_the_write_after_the_current_one() {
    let mut cluster = Cluster::new();
    cluster.load();
    cluster.ask(16..30);
    assert_eq!((cluster.uncommitted(), cluster.writes_and_packets()), (16, (1, 2)));
    cluster.complete_write();
    assert_eq!((cluster.uncommitted(), cluster.writes_and_packets()), (30, (1, 4)));
    cluster.exchange_packets();
    assert_eq!(cluster.replies, done(0..30));
}

#[test]
fn commands_do_not_wait_under_a_light_load() {
    let mut cluster = Cluster::new();
    cluster.ask(0..20);
    assert_eq!((cluster.uncommitted(), cluster.writes_and_packets()), (16, (16, 32)));
}

#[test]
fn lone_command_never_waits() {
    let mut cluster = Cluster::new();
    for client in 0..4 {
        cluster.ask([client]);
        assert_eq!(cluster.uncommitted(), 1);
        // From the third command on, the followers are faster than the leader's disk.
        if client < 2 {
            cluster.complete_write();
        }
        cluster.exchange_packets();
        assert_eq!(cluster.replies, done(0..=client));
    }
}

#[test]
fn followers_commit_while_the_disk_of_the_leader_is_stalled() {
    let mut cluster = Cluster::new();
    cluster.load();
    cluster.ask(16..30);
    // These keep the leader loaded, and are not part of the first round trip.
    let first_round = mem::take(&mut cluster.leader().host().sent);
    cluster.leader().propose_all((100..116).map(|client| (*b"from a handle", client)));
    cluster.turn();
    let second_round = mem::replace(&mut cluster.leader().host().sent, first_round);
    cluster.exchange_packets();
    assert_eq!(cluster.uncommitted(), 30);
    cluster.leader().host().sent.splice(..0, second_round);
    cluster.exchange_packets();
    assert_eq!(cluster.replies, done((0..16).chain(100..116).chain(16..30)));
}

/// A handle proposes directly, and sizes its batches by the node's room.
#[test]
fn handle_and_waiting_commands_do_not_delay_each_other() {
    let mut cluster = Cluster::new();
    cluster.load();
    let room = cluster.leader().room().commands;
    cluster.ask(16..30);
    assert_eq!(cluster.leader().room().commands, room);
    cluster.leader().propose(*b"from a handle", 30);
    cluster.turn();
    assert_eq!((cluster.uncommitted(), cluster.writes_and_packets()), (17, (2, 4)));
    cluster.complete_write();
    assert_eq!(cluster.uncommitted(), 31);
}

#[test]
fn command_beyond_the_limit_is_refused_at_once() {
    let mut cluster = Cluster::new();
    let limit = cluster.leader().room().commands;
    cluster.ask(0..=limit);
    assert_eq!(cluster.replies, [(limit, Reply::Busy)]);
}

#[test]
fn waiting_command_is_redirected_during_a_transfer() {
    let mut cluster = Cluster::new();
    cluster.load();
    cluster.ask([16]);
    cluster.leader().transfer_leadership(id(2)).unwrap();
    cluster.turn();
    assert_eq!(cluster.replies, [(16, Reply::Redirect(Some(id(2))))]);
}

#[test]
fn waiting_command_is_redirected_when_the_leader_steps_down() {
    let mut cluster = Cluster::new();
    cluster.load();
    cluster.ask([16]);
    while cluster.leader().raft().is_leader() {
        cluster.leader().host().now += Duration::from_millis(50);
        cluster.turn();
    }
    cluster.turn();
    assert_eq!(cluster.replies, [(16, Reply::Redirect(None))]);
}

#[test]
fn only_the_first_command_and_the_excess_wake_the_event_loop() {
    let batch = NextBatch::new();
    let sender = batch.sender();
    for _ in 0..2 {
        let waking: Vec<usize> =
            (0..MAX_WAITING_COMMANDS + 2).filter(|client| sender.push(Vec::new(), *client)).collect();
        assert_eq!(waking, [0, MAX_WAITING_COMMANDS, MAX_WAITING_COMMANDS + 1]);
        batch.take();
    }
}

/// Dropping a client closes its connection.
#[test]
fn stopped_server_keeps_no_client_waiting() {
    let (batch, client) = (NextBatch::new(), Arc::new(()));
    let sender = batch.sender();
    assert!(sender.push(Vec::new(), client.clone()));
    drop(batch);
    assert!(!sender.push(Vec::new(), client.clone()));
    assert_eq!(Arc::strong_count(&client), 1);
}
