//! Randomized tests with crashes, slow disks, clock jumps, and lost, duplicated, delayed and partitioned
//! packets. A replicated counter must count each request once, and no read on any server may return less than
//! was acknowledged before it.

use super::clocks::MinTimeoutHost;
use super::{DeferredDisk, Recorder};
use raftglass_node::node::{ClientId, Node, Packet, Reply, RequestTag, Service, Sessions};
use raftglass_raft::{Durable, Options, ServerId, ServerSet, Write};
use raftglass_sim::Generator;
use std::collections::BTreeMap;
use std::mem;
use std::time::Duration;

const SERVERS: u8 = 3;
const CLIENTS: u64 = 4;
/// Duration of the phase with faults, in milliseconds.
const FAULT_PHASE_MS: u64 = 6_000;
const RECOVERY_PHASE_MS: u64 = 4_000;
const HOUR_MS: u64 = 3_600_000;

enum Request {
    /// An increment of the counter.
    Add(RequestTag),
    /// A read, with the highest count acknowledged before it began.
    Read(usize),
}

type Server = Node<MinTimeoutHost<DeferredDisk>, Sessions<Recorder>, Request>;

/// A client's pending request, and the highest count acknowledged before it began.
struct Call {
    request: RequestTag,
    before: usize,
}

/// A server's clock, in milliseconds.
#[derive(Clone)]
struct ServerClock {
    reading: u64,
    /// Simulation time until which the clock is frozen.
    frozen_until: u64,
    /// Simulation time until which the process is suspended.
    suspended_until: u64,
}

struct Simulation {
    rng: Generator,
    now: u64,
    /// Whether clocks jump and processes are suspended.
    clocks_jump: bool,
    clocks: Vec<ServerClock>,
    disks: Vec<Durable>,
    nodes: Vec<Option<Server>>,
    /// Packets in flight, with their arrival times.
    network: Vec<(u64, Packet)>,
    /// Servers that are partitioned from the others.
    partitioned: ServerSet,
    calls: Vec<Call>,
    /// The answer to each completed request.
    answers: BTreeMap<RequestTag, usize>,
    /// The highest count among the answers.
    acknowledged: usize,
    follower_reads: u64,
}

impl Simulation {
    fn new(seed: u64, clocks_jump: bool) -> Simulation {
        let call = |client| Call { request: RequestTag { client: ClientId(client), serial: 1 }, before: 0 };
        Simulation {
            rng: Generator::new(seed, b"node", 0),
            now: 0,
            clocks_jump,
            clocks: vec![
                ServerClock { reading: HOUR_MS, frozen_until: 0, suspended_until: 0 };
                SERVERS.into()
            ],
            disks: vec![Durable::default(); SERVERS.into()],
            nodes: (0..SERVERS).map(|_| None).collect(),
            network: Vec::new(),
            partitioned: ServerSet::EMPTY,
            calls: (0..CLIENTS).map(call).collect(),
            answers: BTreeMap::new(),
            acknowledged: 0,
            follower_reads: 0,
        }
    }

    fn one_in(&mut self, times: u64) -> bool {
        self.rng.below(times) == 0
    }

    fn any_server(&mut self) -> usize {
        self.rng.below(SERVERS.into()) as usize
    }

    /// Starts the server from its disk if it is down, and otherwise crashes it. In a crash, a random prefix
    /// of the pending writes becomes durable.
    fn start_or_crash(&mut self, at: usize) {
        let Some(mut node) = self.nodes[at].take() else {
            let id = ServerId::new(at as u8 + 1).expect("a server");
            let mut host = MinTimeoutHost::new(DeferredDisk(Some(Vec::new())), Duration::from_millis(150));
            host.now = Duration::from_millis(self.clocks[at].reading);
            if !self.clocks_jump {
                host.min_election_timeout = Duration::MAX;
            }
            let (members, durable) = (ServerSet::up_to(SERVERS), self.disks[at].clone());
            let service = Sessions::new(Recorder::default());
            self.nodes[at] = Some(Node::start(id, members, Options::for_service(), durable, host, service));
            return;
        };
        let writes = mem::take(pending_writes(&mut node));
        let done = self.rng.below(writes.len() as u64 + 1) as usize;
        writes.iter().take(done).for_each(|write| self.disks[at].complete(write));
    }

    fn inject_faults(&mut self) {
        let at = self.any_server();
        let id = ServerId::new(at as u8 + 1).expect("a server");
        if self.one_in(400) || self.nodes[at].is_none() && self.one_in(50) {
            self.start_or_crash(at);
        }
        if self.one_in(300) {
            self.partitioned =
                if self.partitioned.is_empty() { [id].into_iter().collect() } else { ServerSet::EMPTY };
        }
        if self.one_in(500)
            && let Some(node) = &mut self.nodes[at]
        {
            let _ = node.transfer_leadership(ServerId::new(1).expect("a server"));
        }
    }

    fn disturb_clock(&mut self) {
        let (at, kind) = (self.any_server(), self.rng.below(4));
        let (jump, until) = (self.rng.below(HOUR_MS), self.now + self.rng.below(1_000));
        let clock = &mut self.clocks[at];
        match kind {
            0 => clock.reading += jump,
            1 => clock.reading = clock.reading.saturating_sub(jump),
            2 => clock.frozen_until = until,
            _ => clock.suspended_until = until,
        }
    }

    /// Sends a random client's pending request, and a read, to a random server.
    fn send_requests(&mut self) {
        let (client, at, min_count) =
            (self.rng.below(CLIENTS) as usize, self.any_server(), self.acknowledged);
        let request = self.calls[client].request;
        if let Some(node) = &mut self.nodes[at] {
            node.propose(request.tag(b"add one"), Request::Add(request));
            node.read(Request::Read(min_count));
        }
    }

    fn transmit(&mut self, packets: Vec<Packet>, with_faults: bool) {
        for packet in packets {
            let is_partitioned =
                self.partitioned.contains(packet.from()) || self.partitioned.contains(packet.to());
            let lost = with_faults && (is_partitioned || self.one_in(20));
            let copies = if lost { 0 } else { 1 + usize::from(with_faults && self.one_in(20)) };
            for _ in 0..copies {
                let arrives = self.now + 1 + self.rng.below(if with_faults { 30 } else { 3 });
                self.network.push((arrives, packet.clone()));
            }
        }
    }

    fn step(&mut self, with_faults: bool) {
        self.now += 1;
        if with_faults {
            self.inject_faults();
        }
        if with_faults && self.clocks_jump && self.one_in(150) {
            self.disturb_clock();
        }
        if self.one_in(5) {
            self.send_requests();
        }
        let now = self.now;
        let arrives = |(at, packet): &mut (u64, Packet)| {
            *at <= now && self.clocks[packet.to().position()].suspended_until <= now
        };
        for (_, packet) in self.network.extract_if(.., arrives) {
            if let Some(node) = &mut self.nodes[packet.to().position()] {
                node.receive(packet);
            }
        }
        for at in 0..self.nodes.len() {
            let completes_write = self.one_in(4);
            let clock = &mut self.clocks[at];
            clock.reading += u64::from(clock.frozen_until <= now);
            let (reading, is_suspended) = (clock.reading, clock.suspended_until > now);
            let Some(mut node) = self.nodes[at].take_if(|_| !is_suspended) else { continue };
            node.host().now = Duration::from_millis(reading);
            node.host().election_timeout = Duration::from_millis(150 + self.rng.below(150));
            if completes_write && !pending_writes(&mut node).is_empty() {
                self.disks[at].complete(&pending_writes(&mut node).remove(0));
                node.written(self.disks[at].clone());
            }
            for (pending, reply) in node.turn().expect("the disk works") {
                self.check_reply(&node, &pending, &reply);
            }
            let sent = mem::take(&mut node.host().sent);
            self.nodes[at] = Some(node);
            self.transmit(sent, with_faults);
        }
    }

    fn check_reply(
        &mut self,
        node: &Server,
        pending: &Request,
        reply: &Reply<<Sessions<Recorder> as Service>::Answer>,
    ) {
        match (pending, reply) {
            (Request::Add(request), Reply::Done(Ok(count))) => self.record_answer(*request, *count),
            (Request::Read(min_count), Reply::Read) => {
                let count = node.service().service().0.len();
                assert!(
                    count >= *min_count,
                    "a read shows {count}, where {min_count} was acknowledged before"
                );
                self.follower_reads += u64::from(node.raft().leader() != Some(node.raft().id()));
            }
            _ => {}
        }
    }

    fn record_answer(&mut self, request: RequestTag, count: usize) {
        let first = *self.answers.entry(request).or_insert(count);
        assert_eq!(first, count, "{request} is answered as before");
        self.acknowledged = self.acknowledged.max(count);
        let call = &mut self.calls[request.client.0 as usize];
        if call.request == request {
            assert!(count > call.before, "{request} is {count}, but {} came before it", call.before);
            let next = RequestTag { serial: request.serial + 1, ..request };
            *call = Call { request: next, before: self.acknowledged };
        }
    }
}

/// Returns the node's writes that are not durable yet.
fn pending_writes(node: &mut Server) -> &mut Vec<Write> {
    node.host().disk.0.as_mut().expect("a disk that defers writes")
}

#[test]
fn counter_is_linearizable_under_faults() {
    assert_counter_is_linearizable(60, false);
}

#[test]
fn counter_is_linearizable_under_clock_faults() {
    assert_counter_is_linearizable(30, true);
}

fn assert_counter_is_linearizable(seeds: u64, clocks_jump: bool) {
    let (mut answered, mut follower_reads) = (0, 0);
    for seed in 0..seeds {
        println!("seed {seed}");
        let mut run = Simulation::new(seed, clocks_jump);
        (0..FAULT_PHASE_MS).for_each(|_| run.step(true));
        for at in 0..run.nodes.len() {
            if run.nodes[at].is_none() {
                run.start_or_crash(at);
            }
        }
        let before = run.answers.len();
        (0..RECOVERY_PHASE_MS).for_each(|_| run.step(false));
        assert!(run.answers.len() > before + 10, "the cluster makes progress once the faults stop");
        let mut counts: Vec<usize> = run.answers.values().copied().collect();
        counts.sort_unstable();
        counts.dedup();
        assert_eq!(counts.len(), run.answers.len(), "no two requests have the same count");
        let requested = run.answers.len() + CLIENTS as usize;
        assert!(run.acknowledged <= requested, "{} of {requested} requests", run.acknowledged);
        answered += run.answers.len();
        follower_reads += run.follower_reads;
    }
    assert!(
        answered > seeds as usize * 50 && follower_reads > seeds * 50,
        "{answered} answered, {follower_reads} reads at followers"
    );
}
