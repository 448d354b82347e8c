//! What a node does without being told: with `Options::default()`, with any disk, with a clock that begins with the process.

use super::{Words, id};
use raftglass_node::node::{
    ClientId, Clock, Disk, Leadership, ManualHost, Node, Outcome, Packet, REGISTER, ReadIndex, ReadIndexBody,
    Replicated, Replies, Reply, RequestTag, Service as _, Stale, StateMachine, Transport, Written,
};
use raftglass_node::store::{LogFile, StorageError};
use raftglass_raft::{
    AppendReply, Apply, Body, Durable, Entry, EntryId, Index, Log, Message, Options, Payload, ServerSet,
    Term, Timer, Write,
};
use std::mem;
use std::time::Duration;

/// A disk in memory that counts writes, and fails when it is told to.
#[derive(Clone, Default)]
struct Counting {
    durable: Durable,
    writes: usize,
    fails: bool,
}

impl Disk for Counting {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.writes += 1;
        if self.fails {
            return Err(StorageError::Full);
        }
        self.durable.complete(write);
        Ok(Written::Now)
    }
}

type Server = Node<ManualHost<Counting>, Words, usize>;

/// Three servers whose clocks begin at zero.
struct Cluster(Vec<Server>);

impl Cluster {
    fn start(options: Options, disks: Vec<Counting>) -> Cluster {
        let start = |(disk, number): (Counting, u8)| {
            let durable = disk.durable.clone();
            let host = ManualHost::new(disk, Duration::from_millis(150 * u64::from(number)));
            Node::start(id(number), ServerSet::up_to(3), options, durable, host, Words::default())
        };
        Cluster(disks.into_iter().zip(1..).map(start).collect())
    }

    fn new(options: Options) -> Cluster {
        let mut cluster = Cluster::start(options, vec![Counting::default(); 3]);
        cluster.pass(400);
        cluster
    }

    /// All servers restart.
    fn restart(&mut self, options: Options) {
        let disks = self.0.iter_mut().map(|node| mem::take(&mut node.host().disk)).collect();
        *self = Cluster::start(options, disks);
    }

    fn deliver(&mut self) {
        let sent: Vec<Packet> = self.0.iter_mut().flat_map(|node| mem::take(&mut node.host().sent)).collect();
        for packet in sent {
            self.0[packet.to().position()].receive(packet);
        }
    }

    fn pass(&mut self, milliseconds: usize) -> Replies<usize, usize> {
        let mut told = Vec::new();
        for _ in 0..milliseconds {
            self.deliver();
            for node in &mut self.0 {
                node.host().now += Duration::from_millis(1);
                told.extend(node.turn().expect("the disk works"));
            }
        }
        told
    }
}

/// A disk with so many entries of term 1.
fn holding(entries: u64, command: &[u8]) -> Vec<Counting> {
    let log: Log = (0..entries).map(|_| Entry::command(Term(1), command)).collect();
    let durable = Durable::recovered(Term(1), None, log);
    vec![Counting { durable, ..Counting::default() }; 3]
}

/// Only with an entry of its own term can a leader commit what it has inherited (§5.4.2).
#[test]
fn a_leader_is_not_busy_because_of_what_it_has_inherited() {
    let mut cluster = Cluster::start(Options::default(), holding(17, &vec![0; 1 << 20]));
    cluster.pass(400);
    assert!(cluster.0[0].propose(*b"new", 7).is_some());
    assert_eq!(cluster.pass(100), [(7, Reply::Done(18))]);
}

#[test]
fn a_read_after_a_restart_is_answered_though_nobody_writes() {
    let mut cluster = Cluster::new(Options::default());
    cluster.0[0].propose(*b"kept", 1);
    cluster.pass(100);
    cluster.restart(Options::default());
    cluster.pass(400);
    cluster.0[0].read(2);
    cluster.0[2].read(3);
    let mut told = cluster.pass(200);
    told.sort_by_key(|(client, _)| *client);
    assert_eq!(told, [(2, Reply::Read), (3, Reply::Read)]);
    assert_eq!(cluster.0[2].service().0, ["kept"]);
}

#[test]
fn a_turn_costs_one_write_at_the_leader_and_at_its_followers() {
    let mut cluster = Cluster::new(Options::default());
    let mut before = [0; 3];
    for (node, before) in cluster.0.iter_mut().zip(&mut before) {
        *before = node.host().disk.writes;
    }
    (0..100).for_each(|client| _ = cluster.0[0].propose(vec![b'x'; 100], client));
    assert_eq!(cluster.pass(20).len(), 100);
    for (node, before) in cluster.0.iter_mut().zip(before) {
        assert_eq!(node.host().disk.writes - before, 1);
    }
}

#[test]
fn the_first_error_of_a_disk_is_the_last_turn() {
    let mut cluster = Cluster::new(Options::default());
    let leader = &mut cluster.0[0];
    leader.host().disk.fails = true;
    leader.propose(*b"lost", 1);
    assert_eq!(leader.turn(), Err(StorageError::Full));
    leader.host().disk.fails = false;
    leader.propose(*b"behind a gap", 2);
    let writes = leader.host().disk.writes;
    assert_eq!(leader.turn(), Err(StorageError::Full));
    assert_eq!(leader.host().disk.writes, writes);
}

#[test]
fn a_leader_that_hands_over_sends_clients_to_the_next_one() {
    let mut cluster = Cluster::new(Options::default());
    cluster.0[0].transfer_leadership(id(3)).expect("it leads");
    cluster.0[0].propose(*b"x", 1);
    assert_eq!(cluster.0[0].turn(), Ok(vec![(1, Reply::Redirect(Some(id(3))))]));
}

#[test]
fn a_long_log_is_applied_in_pieces_with_heartbeats_between_them() {
    const ENTRIES: u64 = 100_000;
    let mut cluster = Cluster::start(Options::for_service(), holding(ENTRIES, b"x"));
    let (mut applied, mut heartbeats, mut reads) = (0, 0, 0);
    for millisecond in 0..1000 {
        if millisecond == 200 {
            cluster.0[0].read(1);
        }
        cluster.deliver();
        for (at, node) in cluster.0.iter_mut().enumerate() {
            node.host().now += Duration::from_millis(1);
            let before = node.service().0.len();
            let told = node.turn().expect("the disk works");
            let after = node.service().0.len();
            assert!(after - before <= 1024, "{} at once", after - before);
            if after > before && after < ENTRIES as usize {
                assert_eq!(node.sleep(), Some(Duration::ZERO), "it has more to do");
            }
            if at == 0 {
                applied = after;
                let packets = node.host().sent.iter();
                let is_heartbeat =
                    |packet: &&Packet| matches!(packet, Packet::Raft(message) if message.is_heartbeat());
                heartbeats += packets.filter(is_heartbeat).count().min(usize::from(after < ENTRIES as usize));
            }
            if told == [(1, Reply::Read)] {
                assert_eq!(after, ENTRIES as usize, "a read sees all that was committed");
                reads += 1;
            }
        }
    }
    assert_eq!((applied, reads), (ENTRIES as usize, 1));
    assert!(heartbeats > 0);
    assert_eq!(cluster.0[0].raft().term(), Term(2), "nobody else has stood for election");
}

#[test]
fn a_client_that_waits_in_vain_is_given_back() {
    let mut cluster = Cluster::new(Options::default());
    cluster.0.truncate(1);
    let leader = &mut cluster.0[0];
    leader.answer_within(Duration::from_secs(2));
    leader.propose(*b"x", 1);
    leader.read(2);
    let mut given_back = Vec::new();
    for _ in 0..50 {
        leader.host().now += Duration::from_millis(100);
        assert_eq!(leader.turn(), Ok(Vec::new()));
        given_back.extend(leader.unanswered());
    }
    assert_eq!(given_back, [1, 2]);
}

#[test]
fn clients_of_two_terms_at_one_place_both_hear_what_became_of_their_commands() {
    let mut leader = Cluster::new(Options::default()).0.remove(0);
    let from = |server: u8, term: u64, body: Body| {
        Packet::Raft(Message { from: id(server), to: id(1), term: Term(term), body })
    };
    leader.propose(*b"replaced", 1);
    leader.propose(*b"replaced, too", 2);
    // Another leads for a moment, with an entry of its own at index 1.
    let entries = vec![Entry::noop(Term(2))].into();
    let append = Body::AppendEntries { prev_log: EntryId::default(), entries, leader_commit: Index(0) };
    leader.receive(from(2, 2, append));
    leader.turn().expect("the disk works");
    leader.host().now += Duration::from_secs(1);
    leader.turn().expect("the disk works");
    leader.receive(from(3, 3, Body::RequestVoteReply { vote_granted: true }));
    assert_eq!(leader.propose(*b"kept", 3).map(|id| id.index), Some(Index(2)));
    leader.turn().expect("the disk works");
    leader.receive(from(3, 3, Body::AppendEntriesReply(AppendReply::Matched { match_index: Index(2) })));
    let told = [(1, Reply::Redirect(None)), (2, Reply::Redirect(None)), (3, Reply::Done(1))];
    assert_eq!(leader.turn(), Ok(told.into()));
}

/// The clock of a [`ManualHost`] begins with the process, and so did the names of reads.
#[test]
fn a_late_answer_from_before_a_restart_serves_no_new_read() {
    let mut cluster = Cluster::new(Options::for_service());
    let mut old = None;
    cluster.0[2].read(1);
    for packet in mem::take(&mut cluster.0[2].host().sent) {
        if let Packet::ReadIndex(asked) = packet {
            let body = ReadIndexBody::Reply(Index(0));
            old = Some(ReadIndex { from: id(1), to: id(3), read: asked.read, body });
        }
    }
    cluster.restart(Options::for_service());
    cluster.pass(400);
    cluster.0[2].read(2);
    cluster.0[2].receive(Packet::ReadIndex(old.expect("the leader was asked")));
    assert_eq!(cluster.0[2].turn(), Ok(Vec::new()));
    assert_eq!(cluster.pass(200), [(2, Reply::Read)]);
}

#[test]
fn a_follower_reads_soon_what_was_just_written() {
    let mut cluster = Cluster::new(Options::for_service());
    cluster.pass(30);
    cluster.0[0].propose(*b"new", 1);
    assert_eq!(cluster.pass(4), [(1, Reply::Done(1))]);
    cluster.0[2].read(2);
    // A round to the leader, one to the others, and a heartbeat; the next one would be due in up to 50 ms.
    assert_eq!(cluster.pass(10), [(2, Reply::Read)]);
}

/// As one that writes to a database: a leader has to be heard between two of them.
#[test]
fn slow_commands_are_applied_a_few_at_a_time() {
    /// Each look at the time finds it 6 ms later.
    struct Hurried(ManualHost<Counting>);

    impl Transport for Hurried {
        fn send(&mut self, packet: Packet) {
            self.0.send(packet);
        }
    }

    impl Disk for Hurried {
        fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
            self.0.write(write)
        }
    }

    impl Clock for Hurried {
        fn now(&mut self) -> Duration {
            self.0.now += Duration::from_millis(6);
            self.0.now
        }

        fn timeout(&mut self, timer: Timer) -> Duration {
            self.0.timeout(timer)
        }
    }

    let disk = holding(50, b"x").remove(0);
    let (durable, host) = (disk.durable.clone(), Hurried(ManualHost::new(disk, Duration::from_millis(150))));
    let members = ServerSet::up_to(1);
    let mut node: Node<Hurried, Words, usize> =
        Node::start(id(1), members, Options::for_service(), durable, host, Words::default());
    let mut applied = vec![0];
    while applied.last() != Some(&50) {
        node.turn().expect("the disk works");
        applied.push(node.service().0.len());
    }
    assert!(applied.windows(2).all(|two| two[1] - two[0] <= 4), "{applied:?}");
}

/// It has lost its disk, and a vote of its own could elect one who lacks what was acknowledged with its help.
#[test]
fn a_server_with_a_replaced_disk_votes_again_once_it_has_caught_up() {
    let mut disks = holding(10, b"old");
    disks[0].durable = Durable::recovered(Term(2), None, Log::default());
    // S3 lags.
    disks[2].durable = Durable::recovered(Term(1), None, holding(4, b"old")[0].durable.log().clone());
    let mut cluster = Cluster::start(Options::for_service(), disks);
    cluster.0[0].abstain(Term(2));
    let mut up_to_date = cluster.0.remove(1);
    for _ in 0..2000 {
        for node in &mut cluster.0 {
            node.host().now += Duration::from_millis(1);
            node.turn().expect("the disk works");
        }
        let sent: Vec<Packet> =
            cluster.0.iter_mut().flat_map(|node| mem::take(&mut node.host().sent)).collect();
        for packet in sent {
            match packet.to().number() {
                1 => cluster.0[0].receive(packet),
                3 => cluster.0[1].receive(packet),
                _ => {}
            }
        }
    }
    assert!(cluster.0.iter().all(|node| node.raft().leader().is_none()), "S3 gets no vote");
    up_to_date.host().now = cluster.0[0].host().now;
    cluster.0.insert(1, up_to_date);
    cluster.pass(2000);
    assert!(!cluster.0[0].abstains());
    assert!(cluster.0.iter().all(|node| node.service().0.len() == 10), "nothing is lost");
}

#[test]
fn a_server_that_is_not_started_from_its_disk_does_not_turn() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("node-not-recovered");
    let _ = std::fs::remove_dir_all(&folder);
    for is_used in [false, true] {
        let host = ManualHost::new(LogFile::open(&folder).expect("a folder"), Duration::from_millis(150));
        let (members, options) = (ServerSet::up_to(1), Options::for_service());
        let mut node: Node<_, Words, ()> =
            Node::start(id(1), members, options, Durable::default(), host, Words::default());
        for _ in 0..200 {
            node.host().now += Duration::from_millis(1);
            assert_eq!(node.turn().is_err(), is_used);
        }
    }
}

/// Its clients are known again from the log, so it does not go another way than the others.
#[test]
fn a_service_that_keeps_its_state_knows_its_clients_after_a_restart() {
    struct Counter(u64);

    impl StateMachine for Counter {
        type Answer = u64;

        fn run(&mut self, _: &[u8]) -> u64 {
            self.0 += 1;
            self.0
        }

        fn recall(&self, index: Index, _: &[u8]) -> Option<u64> {
            (index == Index(3)).then_some(2)
        }
    }

    let client = ClientId(1);
    let add = |serial| RequestTag { client, serial }.tag(b"add one");
    let apply =
        |index, command: &[u8]| Apply { index: Index(index), entry: Entry::command(Term(1), command) };
    let log = [apply(1, REGISTER), apply(2, &add(1)), apply(3, &add(2))];
    let mut counter = Replicated::new(Counter(0));
    let answers: Vec<_> = log.iter().map(|entry| counter.apply(entry)).collect();
    assert_eq!(answers, [Outcome::Registered(client), Outcome::Done(1), Outcome::Done(2)]);
    for (kept, repeated) in [(3, Outcome::Done(2)), (2, Outcome::Stale(Stale { newest: 1 }))] {
        let mut again = Replicated::new(Counter(kept - 1));
        log.iter().take(kept as usize).for_each(|entry| again.recall(entry));
        assert_eq!(again.apply(&apply(kept + 1, &add(kept - 1))), repeated, "it is not done twice");
        assert_eq!(again.apply(&apply(kept + 2, &add(kept))), Outcome::Done(kept));
    }
    // A request that is in the log twice was executed, and its answer stored, the first time only.
    let mut again = Replicated::new(Counter(2));
    log.iter().chain([&apply(4, &add(2))]).for_each(|entry| again.recall(entry));
    assert_eq!(again.apply(&apply(5, &add(2))), Outcome::Done(2));
}

#[test]
fn a_service_that_keeps_its_state_goes_on_where_it_was() {
    let mut cluster = Cluster::start(Options::for_service(), holding(10, b"old"));
    cluster.0.iter_mut().for_each(|node| node.resume(Index(7)));
    cluster.pass(500);
    assert!(cluster.0.iter().all(|node| node.service().0.len() == 3));
    // One that has applied what its own disk had not stored yet when the power went.
    let mut disks = holding(10, b"old");
    disks[2].durable =
        Durable::recovered(Term(1), None, (0..4).map(|_| Entry::command(Term(1), *b"old")).collect());
    let mut cluster = Cluster::start(Options::for_service(), disks);
    cluster.0[2].resume(Index(8));
    cluster.pass(500);
    assert_eq!(cluster.0[2].service().0.len(), 2);
}

#[test]
fn commands_that_come_together_stand_together() {
    let mut cluster = Cluster::new(Options::default());
    let last = cluster.0[0].propose_all((1..=5).map(|client| (vec![b'a'; client], client)));
    assert_eq!(last.map(|last| last.index), Some(Index(5)));
    assert_eq!(cluster.pass(10), (1..=5).map(|client| (client, Reply::Done(client))).collect::<Vec<_>>());
    let entry = cluster.0[1].raft().log().get(Index(3)).cloned();
    assert_eq!(entry.map(|entry| entry.payload), Some(Payload::Command((*b"aaa").into())));
    assert_eq!(cluster.0[0].propose_all([] as [(Vec<u8>, usize); 0]), None);
}

#[test]
fn a_new_leader_is_news_once() {
    let mut cluster = Cluster::new(Options::default());
    for node in &mut cluster.0 {
        let news = Leadership { leader: Some(id(1)), term: Term(1) };
        assert_eq!((node.new_leadership(), node.new_leadership()), (Some(news), None));
    }
}
