//! Nodes whose servers crash, whose disks are slow, whose clocks jump and whose network loses, doubles, delays and cuts: a
//! replicated counter counts each request once, and no read, on whatever server, shows less than what was acknowledged before it.

use super::clocks::Prompt;
use super::{Slow, Words};
use raftglass_node::node::{ClientId, Node, Packet, Reply, RequestTag, Service, Sessions};
use raftglass_raft::{Durable, Options, ServerId, ServerSet, Write};
use raftglass_sim::Generator;
use std::collections::BTreeMap;
use std::mem;
use std::time::Duration;

const SERVERS: u8 = 3;
const CLIENTS: u64 = 4;
/// In milliseconds.
const TROUBLE: u64 = 6_000;
const REST: u64 = 4_000;
const HOUR: u64 = 3_600_000;

enum Asked {
    /// To count one more.
    Add(RequestTag),
    /// To read, when this much was acknowledged.
    Read(usize),
}

type Server = Node<Prompt<Slow>, Sessions<Words>, Asked>;

/// What a client waits for, and the highest count that was acknowledged before.
struct Call {
    request: RequestTag,
    before: usize,
}

/// A server's time, in milliseconds.
#[derive(Clone)]
struct Watch {
    shows: u64,
    /// It stands still until then.
    stands: u64,
    /// The process is stopped until then, as that of a suspended machine is.
    stopped: u64,
}

struct Trouble {
    chance: Generator,
    now: u64,
    /// Whether clocks jump and processes are stopped.
    clocks_jump: bool,
    watches: Vec<Watch>,
    disks: Vec<Durable>,
    nodes: Vec<Option<Server>>,
    /// Packets on their way, and when they arrive.
    network: Vec<(u64, Packet)>,
    /// The servers whose packets are lost.
    cut: ServerSet,
    calls: Vec<Call>,
    /// What each request was answered.
    answers: BTreeMap<RequestTag, usize>,
    followers_read: u64,
}

impl Trouble {
    fn new(seed: u64, clocks_jump: bool) -> Trouble {
        let call = |client| Call { request: RequestTag { client: ClientId(client), serial: 1 }, before: 0 };
        Trouble {
            chance: Generator::new(seed, b"node", 0),
            now: 0,
            clocks_jump,
            watches: vec![Watch { shows: HOUR, stands: 0, stopped: 0 }; SERVERS.into()],
            disks: vec![Durable::default(); SERVERS.into()],
            nodes: (0..SERVERS).map(|_| None).collect(),
            network: Vec::new(),
            cut: ServerSet::EMPTY,
            calls: (0..CLIENTS).map(call).collect(),
            answers: BTreeMap::new(),
            followers_read: 0,
        }
    }

    fn one_in(&mut self, times: u64) -> bool {
        self.chance.below(times) == 0
    }

    fn any_server(&mut self) -> usize {
        self.chance.below(SERVERS.into()) as usize
    }

    fn acknowledged(&self) -> usize {
        self.answers.values().copied().max().unwrap_or_default()
    }

    /// A server starts from its disk, or crashes: of the writes that wait, the first few are durable all the same.
    fn start_or_crash(&mut self, at: usize) {
        let Some(mut node) = self.nodes[at].take() else {
            let id = ServerId::new(at as u8 + 1).expect("a server");
            let mut host = Prompt::new(Slow(Some(Vec::new())), Duration::from_millis(150));
            host.now = Duration::from_millis(self.watches[at].shows);
            if !self.clocks_jump {
                host.shortest = Duration::MAX;
            }
            let (members, durable) = (ServerSet::up_to(SERVERS), self.disks[at].clone());
            let service = Sessions::new(Words::default());
            self.nodes[at] = Some(Node::start(id, members, Options::for_service(), durable, host, service));
            return;
        };
        let writes = mem::take(writes(&mut node));
        let done = self.chance.below(writes.len() as u64 + 1) as usize;
        writes.iter().take(done).for_each(|write| self.disks[at].complete(write));
    }

    fn faults(&mut self) {
        let at = self.any_server();
        let id = ServerId::new(at as u8 + 1).expect("a server");
        if self.one_in(400) || self.nodes[at].is_none() && self.one_in(50) {
            self.start_or_crash(at);
        }
        if self.one_in(300) {
            self.cut = if self.cut.is_empty() { [id].into_iter().collect() } else { ServerSet::EMPTY };
        }
        if self.one_in(500)
            && let Some(node) = &mut self.nodes[at]
        {
            let _ = node.transfer_leadership(ServerId::new(1).expect("a server"));
        }
    }

    fn jump(&mut self) {
        let (at, kind) = (self.any_server(), self.chance.below(4));
        let (far, near) = (self.chance.below(HOUR), self.now + self.chance.below(1_000));
        let watch = &mut self.watches[at];
        match kind {
            0 => watch.shows += far,
            1 => watch.shows = watch.shows.saturating_sub(far),
            2 => watch.stands = near,
            _ => watch.stopped = near,
        }
    }

    /// A client asks any server, again and again; and somebody reads there.
    fn ask(&mut self) {
        let (client, at, least) =
            (self.chance.below(CLIENTS) as usize, self.any_server(), self.acknowledged());
        let request = self.calls[client].request;
        if let Some(node) = &mut self.nodes[at] {
            node.propose(request.tag(b"add one"), Asked::Add(request));
            node.read(Asked::Read(least));
        }
    }

    fn carry(&mut self, packets: Vec<Packet>, trouble: bool) {
        for packet in packets {
            let cut = self.cut.contains(packet.from()) || self.cut.contains(packet.to());
            let lost = trouble && (cut || self.one_in(20));
            let copies = if lost { 0 } else { 1 + usize::from(trouble && self.one_in(20)) };
            for _ in 0..copies {
                let arrives = self.now + 1 + self.chance.below(if trouble { 30 } else { 3 });
                self.network.push((arrives, packet.clone()));
            }
        }
    }

    fn pass(&mut self, trouble: bool) {
        self.now += 1;
        if trouble {
            self.faults();
        }
        if trouble && self.clocks_jump && self.one_in(150) {
            self.jump();
        }
        if self.one_in(5) {
            self.ask();
        }
        let now = self.now;
        let arrives =
            |(at, packet): &(u64, Packet)| *at <= now && self.watches[packet.to().position()].stopped <= now;
        let (arriving, later) = mem::take(&mut self.network).into_iter().partition(arrives);
        self.network = later;
        for (_, packet) in arriving {
            if let Some(node) = &mut self.nodes[packet.to().position()] {
                node.receive(packet);
            }
        }
        for at in 0..self.nodes.len() {
            let finishes = self.one_in(4);
            let watch = &mut self.watches[at];
            watch.shows += u64::from(watch.stands <= now);
            let (shows, is_stopped) = (watch.shows, watch.stopped > now);
            let Some(mut node) = self.nodes[at].take_if(|_| !is_stopped) else { continue };
            node.host().now = Duration::from_millis(shows);
            node.host().election_timeout = Duration::from_millis(150 + self.chance.below(150));
            if finishes && !writes(&mut node).is_empty() {
                self.disks[at].complete(&writes(&mut node).remove(0));
                node.written(self.disks[at].clone());
            }
            for (asked, reply) in node.turn().expect("the disk works") {
                self.told(&node, &asked, &reply);
            }
            let sent = mem::take(&mut node.host().sent);
            self.nodes[at] = Some(node);
            self.carry(sent, trouble);
        }
    }

    fn told(&mut self, node: &Server, asked: &Asked, reply: &Reply<<Sessions<Words> as Service>::Answer>) {
        match (asked, reply) {
            (Asked::Add(request), Reply::Done(Ok(count))) => self.answered(*request, *count),
            (Asked::Read(least), Reply::Read) => {
                let count = node.service().service().0.len();
                assert!(count >= *least, "a read shows {count}, where {least} was acknowledged before");
                self.followers_read += u64::from(node.raft().leader() != Some(node.raft().id()));
            }
            _ => {}
        }
    }

    fn answered(&mut self, request: RequestTag, count: usize) {
        let first = *self.answers.entry(request).or_insert(count);
        assert_eq!(first, count, "{request} is answered as before");
        let newest = self.acknowledged();
        let call = &mut self.calls[request.client.0 as usize];
        if call.request == request {
            assert!(count > call.before, "{request} is {count}, but {} came before it", call.before);
            let next = RequestTag { serial: request.serial + 1, ..request };
            *call = Call { request: next, before: newest };
        }
    }
}

/// Those that are not durable yet.
fn writes(node: &mut Server) -> &mut Vec<Write> {
    node.host().disk.0.as_mut().expect("a disk that takes its time")
}

#[test]
fn a_counter_counts_right_in_any_trouble() {
    assert_counts_right(60, false);
}

#[test]
fn a_counter_counts_right_whatever_the_clocks_show() {
    assert_counts_right(30, true);
}

fn assert_counts_right(seeds: u64, clocks_jump: bool) {
    let (mut answered, mut followers_read) = (0, 0);
    for seed in 0..seeds {
        println!("seed {seed}");
        let mut run = Trouble::new(seed, clocks_jump);
        (0..TROUBLE).for_each(|_| run.pass(true));
        for at in 0..run.nodes.len() {
            if run.nodes[at].is_none() {
                run.start_or_crash(at);
            }
        }
        let before = run.answers.len();
        (0..REST).for_each(|_| run.pass(false));
        assert!(run.answers.len() > before + 10, "it gets on when all is well");
        let mut counts: Vec<usize> = run.answers.values().copied().collect();
        counts.sort_unstable();
        counts.dedup();
        assert_eq!(counts.len(), run.answers.len(), "no two requests have the same count");
        let asked = run.answers.len() + CLIENTS as usize;
        assert!(run.acknowledged() <= asked, "{} of {asked} requests", run.acknowledged());
        answered += run.answers.len();
        followers_read += run.followers_read;
    }
    assert!(
        answered > seeds as usize * 50 && followers_read > seeds * 50,
        "{answered} answered, {followers_read} reads at followers"
    );
}
