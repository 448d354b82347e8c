//! This project's own servers in the lab: hosts of `node::Node`, so that what the lab tests is what a service runs.

use super::setup::{ELECTION_TIMEOUT, HEARTBEAT, Options};
use raftglass_lab::{Actions, Applied, Call, Event, Servers, Setup, Verdict};
use raftglass_node::node::{self, Disk, Packet, Service, Transport, Written};
use raftglass_node::store::StorageError;
use raftglass_node::wire;
use raftglass_raft::{Apply, Durable, Index, Message, Payload, Role, ServerId, ServerSet, Timer, Write};
use raftglass_sim::{Generator, Micros};
use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::time::Duration;

/// The numbers with which servers are woken: a timer may fire, or a disk has finished the write that it was at.
const TIMER: u64 = 0;
const WRITTEN: u64 = 1;

pub struct Core {
    seed: u64,
    options: Options,
    /// How long writes take, and which of them a crash leaves.
    chance: Generator,
    servers: Vec<Server>,
}

type Node = node::Node<Host, Log, ()>;

#[derive(Default)]
struct Server {
    node: Option<Node>,
    disk: Durable,
    /// How often it was started or stopped.
    incarnation: u64,
    /// When a timer is looked at next.
    looks: Option<Micros>,
    /// How many entries it has applied since it was started.
    applied: usize,
}

/// What a server was given to apply.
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
    chance: Generator,
    /// Not durable yet; the disk is at the first.
    writes: VecDeque<Write>,
    /// Whether the disk says at once that all is durable.
    lies: bool,
    /// Who has asked, and when.
    calls: BTreeMap<(ServerId, Duration), Call>,
    /// Messages, and for a reply the call that it answers.
    sent: Vec<(Message, Option<Call>)>,
}

impl Host {
    /// The last call of a server up to then.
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

    fn reply(&mut self, reply: Message, request: &Message, came: Duration) {
        let call = self.call(request.from, came);
        self.sent.push((reply, call));
    }
}

impl Disk for Host {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.writes.push_back(write.clone());
        Ok(if self.lies { Written::Now } else { Written::Later })
    }
}

impl node::Clock for Host {
    fn now(&mut self) -> Duration {
        self.now
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        Duration::from_micros(match timer {
            Timer::Election => self.chance.within(ELECTION_TIMEOUT).0,
            Timer::Heartbeat => HEARTBEAT.0,
        })
    }
}

impl Core {
    pub fn new(setup: Setup, options: Options) -> Core {
        Core {
            seed: setup.seed,
            options,
            chance: Generator::new(setup.seed, b"cluster", 0),
            servers: (0..setup.servers).map(|_| Server::default()).collect(),
        }
    }

    /// Makes a server from its disk.
    fn start(&mut self, id: ServerId, now: Micros) {
        let members = ServerSet::up_to(self.servers.len() as u8);
        let server = &mut self.servers[id.position()];
        server.incarnation += 1;
        (server.looks, server.applied) = (None, 0);
        let host = Host {
            now: Duration::from_micros(now.0),
            chance: Generator::new(self.seed, b"timers", server.incarnation << 8 | u64::from(id.number())),
            writes: VecDeque::new(),
            lies: self.options.lying_disks,
            calls: BTreeMap::new(),
            sent: Vec::new(),
        };
        let mut node = Node::start(id, members, self.options.raft, server.disk.clone(), host, Log::default());
        if self.options.trace {
            node.explain();
        }
        server.node = Some(node);
    }

    /// The disk has finished the write that it was at.
    fn written(&mut self, id: ServerId, actions: &mut Actions) {
        let server = &mut self.servers[id.position()];
        let node = server.node.as_mut().expect("it runs");
        if let Some(write) = node.host().writes.pop_front() {
            server.disk.complete(&write);
        }
        let more = !node.host().writes.is_empty();
        if !self.options.lying_disks {
            node.written(server.disk.clone());
        }
        if more {
            actions.wake.push((self.chance.within(self.options.disk), WRITTEN));
        }
    }
}

impl Servers for Core {
    fn handle(&mut self, id: ServerId, now: Micros, event: Event<'_>, actions: &mut Actions) -> Verdict {
        match event {
            Event::Start => self.start(id, now),
            Event::Timer(WRITTEN) => self.written(id, actions),
            _ => {}
        }
        let server = &mut self.servers[id.position()];
        let node = server.node.as_mut().expect("it runs");
        node.host().now = Duration::from_micros(now.0);
        let was_idle = node.host().writes.is_empty();
        let message = |bytes| Packet::Raft(wire::decode(bytes).expect("what another server has encoded"));
        match event {
            Event::Start | Event::Timer(_) => {}
            Event::Request(call) => {
                let came = node.host().now;
                node.host().calls.insert((call.from(), came), call.clone());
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
        let begins = was_idle && !node.host().writes.is_empty();
        for (message, call) in mem::take(&mut node.host().sent) {
            match call {
                Some(call) => actions.replies.push((call, wire::encode(&message))),
                None => actions.requests.push((message.to, wire::encode(&message))),
            }
        }
        // The timers are looked at when the next one fires.
        if let Some(sleep) = node.sleep_duration().map(|sleep| Micros(sleep.as_micros() as u64))
            && server.looks.is_none_or(|looks| looks <= now || looks > now.plus(sleep))
        {
            server.looks = Some(now.plus(sleep));
            actions.wake.push((sleep, TIMER));
        }
        if begins {
            actions.wake.push((self.chance.within(self.options.disk), WRITTEN));
        }
        Ok(())
    }

    /// Of what its disk had not finished, some may have come to be durable, in order.
    fn stop(&mut self, id: ServerId) {
        let server = &mut self.servers[id.position()];
        let mut node = server.node.take().expect("it runs");
        server.incarnation += 1;
        let writes = mem::take(&mut node.host().writes);
        let done = self.chance.below(writes.len() as u64 + 1);
        writes.iter().take(done as usize).for_each(|write| server.disk.complete(write));
    }

    fn has(&self, id: ServerId, index: Index, command: &[u8]) -> bool {
        let node = self.servers[id.position()].node.as_ref();
        let entry = node.and_then(|node| node.raft().log().get(index));
        entry.is_some_and(|entry| matches!(&entry.payload, Payload::Command(mine) if **mine == *command))
    }
}
