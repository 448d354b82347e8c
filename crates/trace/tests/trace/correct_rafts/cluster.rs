//! Runs one group of servers on a network that delays, reorders and loses messages, with crashes and
//! partitions. Times are in microseconds.

use super::encoding::Spare;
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
    Apply(usize, u64, Record),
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
    /// The crashed servers that still handle requests, by incarnation.
    crashed: BTreeMap<u64, Server>,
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
            crashed: BTreeMap::new(),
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
        self.lines.push(Line {
            written: self.now,
            group: self.group,
            instance: None,
            is_replaced: false,
            record,
        });
    }

    /// Records a line of this incarnation of server `id`.
    fn record_by(&mut self, id: usize, incarnation: u64, record: Record) {
        let host = &self.hosts[id];
        let is_replaced = incarnation + u64::from(host.server.is_none()) < host.incarnation;
        self.lines.push(Line {
            written: self.now,
            group: self.group,
            instance: Some(incarnation + 1),
            is_replaced,
            record,
        });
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
            Step::Apply(id, incarnation, record) => self.record_by(id, incarnation, record),
            Step::Arrive(flight) if self.random.percent(self.loss_percent) => self.lose(flight, "request"),
            Step::Arrive(flight) => {
                let lock_wait = self.random.pick(&[50, 50, 3_000]);
                self.schedule(lock_wait, Step::Handle(Flight { arrived: now, ..flight }));
            }
            Step::Handle(flight) if !self.is_alive(&flight)[1] => self.handle_after_crash(flight),
            Step::Handle(flight) => {
                let request = &flight.call.request;
                let reply = self.with_server(request.to, |server| server.handle_request(request, now));
                self.schedule(200, Step::Return(flight, reply.unwrap()));
            }
            // A process that is killed within a handler writes no line for it.
            Step::Return(flight, _) if !self.is_alive(&flight)[1] => self.lose(flight, "reply"),
            Step::Return(flight, reply) => {
                self.record_handler(&flight, reply);
                let delay = self.latency();
                self.schedule_after(delay, Step::Deliver(flight, reply, delay));
            }
            Step::Deliver(flight, reply, delay) => self.deliver(flight, reply, delay),
        }
    }

    fn record_handler(&mut self, flight: &Flight, reply: Reply) {
        let record = Record::Handled { call: flight.call.clone(), arrived: flight.arrived, reply };
        self.record_by(flight.call.request.to, flight.incarnations[1], record);
    }

    /// Lets a crashed server handle a request. What it saves is discarded, and its reply is lost.
    fn handle_after_crash(&mut self, flight: Flight) {
        let (id, incarnation) = (flight.call.request.to, flight.incarnations[1]);
        let Some(server) = self.hosts[id].crashed.get_mut(&incarnation) else {
            return self.lose(flight, "request");
        };
        let before = server.disk.clone();
        let reply = server.handle_request(&flight.call.request, self.now);
        let (disk, outputs) = (server.disk.clone(), mem::take(&mut server.outputs));
        if disk != before {
            self.covered.insert("save after a crash");
            self.record_save(id, incarnation, &disk, before.log.snapshot.index);
        }
        self.process(id, incarnation, &disk, outputs);
        self.record_handler(&flight, reply);
        self.lose(flight, "reply");
    }

    fn start(&mut self, id: usize) {
        let (size, disk) = (self.hosts.len(), self.hosts[id].disk.clone());
        self.hosts[id].server = Some(Server::start(id, size, self.style, disk, self.random.fork(), self.now));
        let Host { disk, incarnation, .. } = &self.hosts[id];
        let record = Record::Start(id, self.style.encoding.state(id, disk), disk.log.snapshot.index);
        self.record_by(id, *incarnation, record);
        self.with_server(id, |_| ());
    }

    fn crash(&mut self, id: usize) {
        if let Some(server) = self.hosts[id].server.take() {
            let host = &mut self.hosts[id];
            host.crashed.extend(self.style.handles_after_crash.then_some((host.incarnation, server)));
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
        let (disk, incarnation) = (server.disk.clone(), host.incarnation);
        let only_sends = outputs.iter().all(|output| matches!(output, Output::Send(_)));
        if server.disk != host.disk && self.style.leader_saves_late && server.is_leader() && only_sends {
            self.covered.insert("unsaved entry of a leader");
        } else if server.disk != host.disk {
            let before = mem::replace(&mut host.disk, disk.clone());
            self.record_save(id, incarnation, &disk, before.log.snapshot.index);
        }
        self.process(id, incarnation, &disk, outputs);
        Some(result)
    }

    /// Records the save of `disk`, whose snapshot ended at `old_snapshot` before.
    fn record_save(&mut self, id: usize, incarnation: u64, disk: &Disk, old_snapshot: usize) {
        let snapshot = disk.log.snapshot.index;
        let first_step =
            (self.style.saves_snapshot_second && snapshot != old_snapshot).then_some(old_snapshot);
        for snapshot in first_step.into_iter().chain([snapshot]) {
            if self.style.persists {
                let state = self.style.encoding.state(id, disk);
                self.record_by(id, incarnation, Record::Save { at: id, snapshot, state });
            }
        }
        let has_spare_entry = disk.log.deleted.index > disk.log.last().index;
        if has_spare_entry && self.style.encoding.spare == Spare::Overwritten {
            self.covered.insert("deleted entry in a saved list");
        }
    }

    fn process(&mut self, id: usize, incarnation: u64, disk: &Disk, outputs: Vec<Output>) {
        for output in outputs {
            match output {
                Output::Send(request) => self.schedule(300, Step::Send(request, incarnation)),
                Output::Apply(index, entry) => {
                    if !self.style.applies_alone {
                        self.safety.applied(index, entry, disk.term);
                    }
                    if let Some(command) = entry.command {
                        let record = Record::Apply { at: id, index, command };
                        // Every other incarnation is slow, so that its successor overtakes it.
                        match self.style.applies_late && incarnation.is_multiple_of(2) {
                            true => self.schedule_after(500_000, Step::Apply(id, incarnation, record)),
                            false => self.record_by(id, incarnation, record),
                        }
                    }
                }
                Output::ApplySnapshot(last) => {
                    self.safety.applied_snapshot(last);
                    self.record_by(id, incarnation, Record::ApplySnapshot { at: id, last });
                }
                Output::TakeSnapshot(index) => {
                    self.record_by(id, incarnation, Record::TakeSnapshot(id, index))
                }
                Output::Elected => self.safety.elected(id, disk.term, &disk.log),
                Output::Covered(case) => _ = self.covered.insert(case),
            }
        }
    }
}
