//! Implements `Servers` with `node::Node`, so that the lab tests the same code that a service runs.

use super::timeouts_and_disk_models::{ELECTION_TIMEOUT, HEARTBEAT, Options};
use raftglass_lab::{Actions, Applied, Call, Event, Servers, Setup, Verdict};
use raftglass_node::node::{self, Disk, Packet, Service, Transport, Written};
use raftglass_node::store::StorageError;
use raftglass_node::wire;
use raftglass_raft::{Apply, Durable, Index, Message, Payload, Role, ServerId, ServerSet, Timer, Write};
use raftglass_sim::{Generator, Micros};
use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::time::Duration;

/// Timer IDs: `TIMER` polls the node's timers, and `WRITTEN` completes the oldest disk write.
const TIMER: u64 = 0;
const WRITTEN: u64 = 1;

pub struct NodeServers {
    seed: u64,
    options: Options,
    /// Draws the duration of writes, and how many of them survive a crash.
    rng: Generator,
    servers: Vec<Server>,
}

type Node = node::Node<Host, Log, ()>;

#[derive(Default)]
struct Server {
    node: Option<Node>,
    disk: Durable,
    /// Incremented at each start and each stop.
    incarnation: u64,
    /// Time of the next scheduled `TIMER` wake-up.
    next_wake: Option<Micros>,
    /// Number of entries applied since the last start.
    applied: usize,
}

/// A service that collects the applied entries.
#[derive(Default)]
struct Log(Vec<Apply>);

impl Service for Log {
    type Answer = ();

    fn apply(&mut self, apply: &Apply) {
        self.0.push(apply.clone());
    }
}

struct Host {
    now: Duration,
    rng: Generator,
    /// Writes that are not durable yet. The first is in progress.
    writes: VecDeque<Write>,
    /// Whether the disk reports writes as durable before they are.
    lying_disk: bool,
    /// Received requests, by sender and arrival time.
    calls: BTreeMap<(ServerId, Duration), Call>,
    /// Outgoing messages; a reply comes with the call that it answers.
    sent: Vec<(Message, Option<Call>)>,
}

impl Host {
    /// Returns the latest call from `caller` that arrived no later than `until`.
    fn call(&self, caller: ServerId, until: Duration) -> Option<Call> {
        self.calls.range((caller, Duration::ZERO)..=(caller, until)).next_back().map(|(_, call)| call.clone())
    }
}

impl Transport for Host {
    fn send(&mut self, packet: Packet) {
        let Packet::Raft(message) = packet else { return };
        let is_request = message.kind().is_request();
        let call = if is_request { None } else { self.call(message.to, Duration::MAX) };
        self.sent.push((message, call));
    }

    fn reply(&mut self, reply: Message, request: &Message, received_at: Duration) {
        let call = self.call(request.from, received_at);
        self.sent.push((reply, call));
    }
}

impl Disk for Host {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.writes.push_back(write.clone());
        Ok(if self.lying_disk { Written::Now } else { Written::Later })
    }
}

impl node::Clock for Host {
    fn now(&mut self) -> Duration {
        self.now
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        Duration::from_micros(match timer {
            Timer::Election => self.rng.within(ELECTION_TIMEOUT).0,
            Timer::Heartbeat => HEARTBEAT.0,
        })
    }
}

impl NodeServers {
    pub fn new(setup: Setup, options: Options) -> NodeServers {
        NodeServers {
            seed: setup.seed,
            options,
            rng: Generator::new(setup.seed, b"cluster", 0),
            servers: (0..setup.servers).map(|_| Server::default()).collect(),
        }
    }

    /// Starts a node from the server's disk.
    fn start(&mut self, id: ServerId, now: Micros) {
        let members = ServerSet::up_to(self.servers.len() as u8);
        let server = &mut self.servers[id.position()];
        server.incarnation += 1;
        (server.next_wake, server.applied) = (None, 0);
        let host = Host {
            now: Duration::from_micros(now.0),
            rng: Generator::new(self.seed, b"timers", server.incarnation << 8 | u64::from(id.number())),
            writes: VecDeque::new(),
            lying_disk: self.options.lying_disks,
            calls: BTreeMap::new(),
            sent: Vec::new(),
        };
        let mut node = Node::start(id, members, self.options.raft, server.disk.clone(), host, Log::default());
        if self.options.trace {
            node.explain();
        }
        server.node = Some(node);
    }

    /// Completes the oldest pending write and starts the next.
    fn complete_write(&mut self, id: ServerId, actions: &mut Actions) {
        let server = &mut self.servers[id.position()];
        let node = server.node.as_mut().expect("the server is running");
        if let Some(write) = node.host().writes.pop_front() {
            server.disk.complete(&write);
        }
        let more = !node.host().writes.is_empty();
        if !self.options.lying_disks {
            node.written(server.disk.clone());
        }
        if more {
            actions.wake.push((self.rng.within(self.options.disk), WRITTEN));
        }
    }
}

impl Servers for NodeServers {
    fn handle(&mut self, id: ServerId, now: Micros, event: Event<'_>, actions: &mut Actions) -> Verdict {
        match event {
            Event::Start => self.start(id, now),
            Event::Timer(WRITTEN) => self.complete_write(id, actions),
            _ => {}
        }
        let server = &mut self.servers[id.position()];
        let node = server.node.as_mut().expect("the server is running");
        node.host().now = Duration::from_micros(now.0);
        let was_idle = node.host().writes.is_empty();
        let message = |bytes| Packet::Raft(wire::decode(bytes).expect("peers send valid messages"));
        match event {
            Event::Start | Event::Timer(_) => {}
            Event::Request(call) => {
                let received_at = node.host().now;
                node.host().calls.insert((call.from(), received_at), call.clone());
                node.receive(message(call.message()));
            }
            Event::Reply(_, reply) => node.receive(message(reply)),
            Event::Command(command) => {
                actions.taken = node.propose(command.as_bytes(), ()).map(|entry| entry.index);
            }
        }
        node.turn().expect("these disks do not fail");
        for decision in node.decisions() {
            println!("{:>12} {id} {decision:?}", now.to_string());
        }
        actions.term = node.raft().term();
        actions.leads = matches!(node.raft().role(), Role::Leader(_));
        let applied = |apply: &Apply| {
            let Payload::Command(command) = &apply.entry.payload else {
                return Applied { index: apply.index, command: None };
            };
            Applied { index: apply.index, command: Some(command.clone()) }
        };
        actions.applied.extend(node.service().0[server.applied..].iter().map(applied));
        server.applied = node.service().0.len();
        let write_started = was_idle && !node.host().writes.is_empty();
        for (message, call) in mem::take(&mut node.host().sent) {
            match call {
                Some(call) => actions.replies.push((call, wire::encode(&message))),
                None => actions.requests.push((message.to, wire::encode(&message))),
            }
        }
        // Schedule a wake-up for the node's next timer.
        if let Some(sleep) = node.sleep_duration().map(|sleep| Micros(sleep.as_micros() as u64))
            && server.next_wake.is_none_or(|next_wake| next_wake <= now || next_wake > now.plus(sleep))
        {
            server.next_wake = Some(now.plus(sleep));
            actions.wake.push((sleep, TIMER));
        }
        if write_started {
            actions.wake.push((self.rng.within(self.options.disk), WRITTEN));
        }
        Ok(())
    }

    /// Stops a server. A random prefix of its pending writes becomes durable.
    fn stop(&mut self, id: ServerId) {
        let server = &mut self.servers[id.position()];
        let mut node = server.node.take().expect("the server is running");
        server.incarnation += 1;
        let writes = mem::take(&mut node.host().writes);
        let done = self.rng.below(writes.len() as u64 + 1);
        writes.iter().take(done as usize).for_each(|write| server.disk.complete(write));
    }

    fn has(&self, id: ServerId, index: Index, command: &[u8]) -> bool {
        let node = self.servers[id.position()].node.as_ref();
        let entry = node.and_then(|node| node.raft().log().get(index));
        entry.is_some_and(|entry| matches!(&entry.payload, Payload::Command(stored) if **stored == *command))
    }
}
