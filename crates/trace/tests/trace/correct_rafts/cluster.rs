//! Runs one group of servers on a network that delays, reorders and loses messages, with crashes and
//! partitions. Times are in microseconds.

use super::hook::{Call, Line, Record};
use super::random::Random;
use super::safety::Safety;
use super::server::{Disk, Output, Reply, Request, Server};
use super::style::Style;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// Duration of a test.
pub const DURATION: u64 = 3_000_000;
/// Interval at which servers check their timers.
const TICK: u64 = 5_000;
/// Delay of a reply above which the hook writes a line.
const LATE: u64 = 5_000;

enum Step {
    Tick,
    Propose,
    Fault,
    Restart(usize),
    /// A command reaches the service, whether or not its server has crashed since.
    Apply(Record),
    /// A request leaves its sender, if the sender still has this incarnation.
    Send(Request, u64),
    /// A request reaches its handler, which then waits for the server's lock.
    Arrive(Flight),
    Handle(Flight),
    /// A handler returns, some time after it has released the lock.
    Return(Flight, Reply),
    /// A reply reaches the caller, after this delay.
    Deliver(Flight, Reply, u64),
}

/// A call in progress.
struct Flight {
    call: Call,
    /// Start of the handler.
    arrived: u64,
    /// Incarnations of the sender and the receiver when the request was sent.
    incarnations: [u64; 2],
}

struct Host {
    /// `None` while the server is down.
    server: Option<Server>,
    disk: Disk,
    /// Number of crashes so far.
    incarnation: u64,
    /// Side of the partition. Only hosts on the same side reach each other.
    is_cut_off: bool,
    /// The last request to each peer.
    last_requests: BTreeMap<usize, Request>,
}

pub struct Cluster {
    group: usize,
    style: Style,
    random: Random,
    loss_percent: u64,
    /// Share of the messages that take long enough to be overtaken by later heartbeats and elections.
    slow_percent: u64,
    hosts: Vec<Host>,
    now: u64,
    /// Pending steps, by time and order of scheduling.
    steps: BTreeMap<(u64, u64), Step>,
    /// Source of unique numbers for steps and commands.
    counter: u64,
    safety: Safety,
    pub lines: Vec<Line>,
    /// The cases that occurred.
    pub covered: BTreeSet<&'static str>,
}

impl Cluster {
    /// Runs a group for `DURATION`. Panics if a safety property is violated.
    pub fn run(group: usize, style: Style, mut random: Random) -> Cluster {
        let host = |_| Host {
            server: None,
            disk: Disk::default(),
            incarnation: 0,
            is_cut_off: false,
            last_requests: BTreeMap::new(),
        };
        let mut cluster = Cluster {
            group,
            style,
            loss_percent: random.pick(&[0, 5, 15]),
            slow_percent: random.pick(&[0, 5, 20]),
            hosts: (0..random.pick(&[3, 3, 4, 5])).map(host).collect(),
            random,
            now: 0,
            steps: BTreeMap::new(),
            counter: 0,
            safety: Safety::default(),
            lines: Vec::new(),
            covered: BTreeSet::new(),
        };
        (0..cluster.hosts.len()).for_each(|id| cluster.start(id));
        for step in [Step::Tick, Step::Propose, Step::Fault] {
            cluster.schedule(TICK, step);
        }
        while let Some(((time, _), step)) =
            cluster.steps.pop_first().filter(|((time, _), _)| *time < DURATION)
        {
            cluster.now = time;
            cluster.step(step);
        }
        cluster
    }

    /// Schedules `step` after a random delay of at most `max_delay`.
    fn schedule(&mut self, max_delay: u64, step: Step) {
        let delay = 1 + self.random.range(0..max_delay);
        self.schedule_after(delay, step);
    }

    fn schedule_after(&mut self, delay: u64, step: Step) {
        self.counter += 1;
        self.steps.insert((self.now + delay, self.counter), step);
    }

    fn record(&mut self, record: Record) {
        self.lines.push(Line { written: self.now, group: self.group, record });
    }

    fn step(&mut self, step: Step) {
        let now = self.now;
        match step {
            Step::Tick => {
                (0..self.hosts.len()).for_each(|id| _ = self.with_server(id, |server| server.tick(now)));
                self.schedule(TICK, Step::Tick);
            }
            Step::Propose => {
                for id in 0..self.hosts.len() {
                    self.counter += 1;
                    let command = Some(self.counter);
                    self.with_server(id, |server| server.propose(command));
                }
                let pause = self.random.pick(&[2_000, 200_000]);
                self.schedule(pause, Step::Propose);
            }
            Step::Fault => {
                self.inject_fault();
                self.schedule(600_000, Step::Fault);
            }
            Step::Restart(id) => {
                self.covered.insert("restart");
                self.start(id);
            }
            Step::Send(request, incarnation) if self.hosts[request.from].incarnation == incarnation => {
                self.hosts[request.from].last_requests.insert(request.to, request.clone());
                self.send(request, incarnation);
            }
            Step::Send(request, incarnation) if self.style.sends_after_crash => {
                self.covered.insert("request after a crash");
                self.send(request, incarnation);
            }
            Step::Send(..) => {}
            Step::Apply(record) => self.record(record),
            Step::Arrive(flight) if self.random.percent(self.loss_percent) => self.lose(flight, "request"),
            Step::Arrive(flight) => {
                let lock_wait = self.random.pick(&[50, 50, 3_000]);
                self.schedule(lock_wait, Step::Handle(Flight { arrived: now, ..flight }));
            }
            Step::Handle(flight) if !self.is_alive(&flight)[1] => self.lose(flight, "request"),
            Step::Handle(flight) => {
                let request = &flight.call.request;
                let reply = self.with_server(request.to, |server| server.handle_request(request, now));
                self.schedule(200, Step::Return(flight, reply.unwrap()));
            }
            // A process that is killed within a handler writes no line for it.
            Step::Return(flight, _) if !self.is_alive(&flight)[1] => self.lose(flight, "reply"),
            Step::Return(flight, reply) => {
                self.record(Record::Handled { call: flight.call.clone(), arrived: flight.arrived, reply });
                let delay = self.latency();
                self.schedule_after(delay, Step::Deliver(flight, reply, delay));
            }
            Step::Deliver(flight, reply, delay) => self.deliver(flight, reply, delay),
        }
    }

    fn start(&mut self, id: usize) {
        let (size, disk) = (self.hosts.len(), self.hosts[id].disk.clone());
        self.hosts[id].server = Some(Server::start(id, size, self.style, disk, self.random.fork(), self.now));
        self.record(Record::Start(id, self.style.encoding.state(id, &self.hosts[id].disk)));
    }

    fn crash(&mut self, id: usize) {
        if self.hosts[id].server.take().is_some() {
            for request in mem::take(&mut self.hosts[id].last_requests).into_values() {
                self.schedule(600_000, Step::Send(request, self.hosts[id].incarnation));
            }
            self.hosts[id].incarnation += 1;
            self.record(Record::Event("crash", id));
            self.record(Record::EmptySave(id));
            self.schedule(400_000, Step::Restart(id));
        }
    }

    fn set_cut_off(&mut self, id: usize, is_cut_off: bool) {
        if mem::replace(&mut self.hosts[id].is_cut_off, is_cut_off) != is_cut_off {
            self.record(Record::Event(if is_cut_off { "disconnect" } else { "connect" }, id));
        }
    }

    /// Crashes or cuts off a server, preferably a leader; or crashes all servers; or heals the partition.
    fn inject_fault(&mut self) {
        let size = self.hosts.len();
        let leader = self.hosts.iter().position(|host| host.server.as_ref().is_some_and(Server::is_leader));
        let any = self.random.index(size);
        let victim = self.random.pick(&[leader.unwrap_or(any), any]);
        match self.random.range(0..10) {
            0 if self.style.persists => (0..size).for_each(|id| self.crash(id)),
            1..3 if self.style.persists => self.crash(victim),
            0..6 => self.set_cut_off(victim, true),
            _ => (0..size).for_each(|id| self.set_cut_off(id, false)),
        }
    }

    fn latency(&mut self) -> u64 {
        let max = if self.random.percent(self.slow_percent) { 300_000 } else { 4_000 };
        self.random.range(20..max)
    }

    fn is_connected(&self, request: &Request) -> bool {
        self.hosts[request.from].is_cut_off == self.hosts[request.to].is_cut_off
    }

    fn incarnations(&self, request: &Request) -> [u64; 2] {
        [request.from, request.to].map(|id| self.hosts[id].incarnation)
    }

    /// Returns whether the sender and the receiver have been up since the request was sent.
    fn is_alive(&self, flight: &Flight) -> [bool; 2] {
        let current = self.incarnations(&flight.call.request);
        [0, 1].map(|side| current[side] == flight.incarnations[side])
    }

    fn send(&mut self, request: Request, incarnation: u64) {
        let is_reachable = self.is_connected(&request) && self.hosts[request.to].server.is_some();
        let [current, receiver] = self.incarnations(&request);
        self.counter += 1;
        let call =
            Call { sent: self.now, serial: self.counter, request, is_after_crash: incarnation != current };
        self.record(Record::Sent(call.clone()));
        let flight = Flight { call, arrived: 0, incarnations: [incarnation, receiver] };
        if is_reachable {
            let delay = self.latency();
            self.schedule_after(delay, Step::Arrive(flight));
        } else {
            self.lose(flight, "cut");
        }
    }

    fn deliver(&mut self, flight: Flight, reply: Reply, delay: u64) {
        let (request, now) = (&flight.call.request, self.now);
        if !self.is_connected(request) || self.random.percent(self.loss_percent) {
            return self.lose(flight, "reply");
        }
        if delay > LATE {
            self.record(Record::Late(flight.call.clone(), delay));
        }
        if self.is_alive(&flight)[0] {
            self.with_server(request.from, |server| server.handle_reply(request, reply, now));
        }
    }

    fn lose(&mut self, flight: Flight, what: &'static str) {
        self.record(Record::Lost(flight.call, what));
    }

    /// Runs `action` on a server if it is up, saves the server's state, and processes its outputs.
    fn with_server<T>(&mut self, id: usize, action: impl FnOnce(&mut Server) -> T) -> Option<T> {
        let host = &mut self.hosts[id];
        let server = host.server.as_mut()?;
        let result = action(server);
        let outputs = mem::take(&mut server.outputs);
        let only_sends = outputs.iter().all(|output| matches!(output, Output::Send(_)));
        if server.disk != host.disk && self.style.leader_saves_late && server.is_leader() && only_sends {
            self.covered.insert("unsaved entry of a leader");
        } else if server.disk != host.disk {
            host.disk = server.disk.clone();
            let has_snapshot = host.disk.log.snapshot.index > 0;
            if self.style.persists {
                let state = self.style.encoding.state(id, &host.disk);
                self.record(Record::Save { at: id, has_snapshot, state });
            }
        }
        for output in outputs {
            let Host { disk, incarnation, .. } = &self.hosts[id];
            match output {
                Output::Send(request) => self.schedule(300, Step::Send(request, *incarnation)),
                Output::Apply(index, entry) => {
                    self.safety.applied(index, entry, disk.term);
                    if let Some(command) = entry.command {
                        let record = Record::Apply { at: id, index, command };
                        // Every other incarnation is slow, so that its successor overtakes it.
                        match self.style.applies_late && incarnation % 2 == 0 {
                            true => self.schedule_after(500_000, Step::Apply(record)),
                            false => self.record(record),
                        }
                    }
                }
                Output::ApplySnapshot(last) => {
                    self.safety.applied_snapshot(last);
                    self.record(Record::ApplySnapshot { at: id, last });
                }
                Output::Elected => self.safety.elected(id, disk.term, &disk.log),
                Output::Covered(case) => _ = self.covered.insert(case),
            }
        }
        Some(result)
    }
}
