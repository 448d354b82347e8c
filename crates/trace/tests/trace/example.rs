//! The trace that the page opens as an example, `www/traces/example.jsonl`: three tests of the lab (MIT 6.5840), run by servers of this
//! project that vote for the longer log, whatever the terms in it. `RAFTGLASS_RENEW=1 cargo test --test rest example` records it
//! again.

use raftglass_raft::*;
use raftglass_trace::write::{arguments, command, reply as reply_json};
use raftglass_trace::{Fault, Trace};
use std::collections::VecDeque;
use std::fmt::Write;
use std::mem::take;
use std::{env, fs};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/traces/example.jsonl");
const MILLISECOND: u64 = 1_000;
const HEARTBEAT: u64 = 100 * MILLISECOND;

struct Server {
    raft: Raft,
    disk: Durable,
    connected: bool,
    /// When its election timer runs out, and when its next heartbeat is due.
    timers: [Option<u64>; 2],
    applied: Vec<Command>,
}

/// Servers in a network that only the tester disturbs.
struct Lab {
    servers: Vec<Server>,
    requests: VecDeque<(u64, Message)>,
    trace: String,
    time: u64,
    calls: u64,
    random: u64,
}

impl Lab {
    fn line(&mut self, line: &str) {
        writeln!(self.trace, "{{\"t\":{},{line}}}", self.time).unwrap();
    }

    fn event(&mut self, event: &str, server: usize) {
        self.line(&format!("\"event\":\"{event}\",\"at\":{}", server + 1));
    }

    /// A number below this one.
    fn any(&mut self, below: u64) -> u64 {
        self.random =
            self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.random >> 33) % below
    }

    /// So many microseconds pass, and up to twice as many.
    fn pass(&mut self, least: u64) {
        self.time += least + self.any(least);
    }

    fn begin(&mut self, test: &str) {
        self.time += 40 * MILLISECOND;
        self.servers.clear();
        for server in 0..3 {
            self.event("start", server);
            let (id, members) = (ServerId::new(server as u8 + 1).unwrap(), ServerSet::up_to(3));
            let (disk, mut output) = (Durable::default(), Output::default());
            let rules = Rules { up_to_date: UpToDate::LengthOnly, ..Rules::default() };
            let raft = Raft::start(id, members, Options::default(), rules, &disk, &mut output);
            self.servers.push(Server { raft, disk, connected: true, timers: [None; 2], applied: Vec::new() });
            self.carry_out(server, output);
        }
        self.line(&format!("\"event\":\"test\",\"name\":\"{test}\""));
    }

    /// Ends the test, which has failed if two servers have applied different commands.
    fn end(&mut self) {
        let applied = |server: &Server| server.applied.clone();
        let logs: Vec<_> = self.servers.iter().map(applied).collect();
        let differ = logs.iter().flatten().count() > 0
            && logs.iter().any(|one| logs.iter().any(|other| one.iter().zip(other).any(|(a, b)| a != b)));
        self.line(&format!("\"event\":\"end\",\"failed\":{differ}"));
    }

    /// Does what a server asks for; its reply to a request is returned.
    fn carry_out(&mut self, at: usize, mut output: Output) -> Option<Message> {
        while !output.writes.is_empty() {
            let Server { raft, disk, .. } = &mut self.servers[at];
            take(&mut output.writes).iter().for_each(|write| disk.complete(write));
            raft.written(disk, &mut output);
            self.event("save", at);
        }
        for change in take(&mut output.timers) {
            let (timer, armed) = match change {
                TimerChange::Armed { timer, .. } => (timer, true),
                TimerChange::Stopped { timer } => (timer, false),
            };
            let election = (250 + self.any(250)) * MILLISECOND;
            let fires = self.time + if timer == Timer::Election { election } else { HEARTBEAT };
            self.servers[at].timers[timer as usize] = armed.then_some(fires);
        }
        for Apply { index, entry } in take(&mut output.applies) {
            let (server, told) = (at + 1, command(&entry.payload));
            self.line(&format!("\"event\":\"apply\",\"at\":{server},\"index\":{index},\"command\":{told}"));
            if let Payload::Command(command) = entry.payload {
                self.servers[at].applied.push(command);
            }
        }
        let (disk, mut messages) = (self.servers[at].disk.clone(), Vec::new());
        output.release(&disk, |message| messages.push(message));
        let (requests, replies): (Vec<_>, Vec<_>) =
            messages.into_iter().partition(|message| message.kind().is_request());
        self.requests.extend(requests.into_iter().map(|request| (self.time, request)));
        replies.into_iter().next()
    }

    fn deliver(&mut self, sent: u64, request: Message) {
        self.calls += 1;
        let (rpc, args) = arguments(&request).expect("a request of Figure 2");
        let (number, from, to) = (self.calls, request.from, request.to);
        if [from, to].iter().any(|end| !self.servers[end.position()].connected) {
            let (from, to) = (from.number(), to.number());
            return self.line(&format!(
                "\"n\":{number},\"sent\":{sent},\"from\":{from},\"to\":{to},\"lost\":\"cut\",\"rpc\":\"{rpc}\",\"args\":{args}"
            ));
        }
        self.pass(120);
        let began = self.time;
        let mut output = Output::default();
        self.servers[to.position()].raft.receive(request, &mut output);
        let reply = self.carry_out(to.position(), output).expect("a reply");
        self.pass(40);
        let (way, us, at) = (began - sent, self.time - began, to.number());
        let reply_told = reply_json(&reply).expect("a reply of Figure 2");
        writeln!(
            self.trace,
            "{{\"t\":{began},\"n\":{number},\"way\":{way},\"us\":{us},\"at\":{at},\"rpc\":\"{rpc}\",\"args\":{args},\"reply\":{reply_told}}}"
        )
        .unwrap();
        self.pass(80);
        let mut output = Output::default();
        self.servers[from.position()].raft.receive(reply, &mut output);
        self.carry_out(from.position(), output);
    }

    /// Lets all that happens happen for so many milliseconds.
    fn sleep(&mut self, millis: u64) {
        let end = self.time + millis * MILLISECOND;
        loop {
            while let Some((sent, request)) = self.requests.pop_front() {
                self.deliver(sent, request);
            }
            let timers = self.servers.iter().enumerate().flat_map(|(at, server)| {
                let of = [Timer::Election, Timer::Heartbeat].into_iter().zip(server.timers);
                of.filter_map(move |(timer, fires)| Some((fires?, at, timer)))
            });
            let next = timers.min_by_key(|(fires, at, _)| (*fires, *at));
            let Some((fires, at, timer)) = next.filter(|(fires, ..)| *fires < end) else { break };
            self.time = self.time.max(fires);
            let mut output = Output::default();
            self.servers[at].timers[timer as usize] = None;
            self.servers[at].raft.timeout(timer, &mut output);
            self.carry_out(at, output);
        }
        self.time = self.time.max(end);
    }

    /// The connected leader of the latest term, once there is one.
    fn leader(&mut self) -> usize {
        for _ in 0..50 {
            let leads = |server: &&Server| server.connected && matches!(server.raft.role(), Role::Leader(_));
            let leaders =
                self.servers.iter().filter(leads).map(|server| (server.raft.term(), server.raft.id()));
            if let Some((_, leader)) = leaders.max() {
                return leader.position();
            }
            self.sleep(20);
        }
        panic!("nobody is elected");
    }

    fn propose(&mut self, server: usize, command: &str) {
        let mut output = Output::default();
        self.servers[server].raft.propose(command.as_bytes(), &mut output).expect("the leader");
        self.carry_out(server, output);
    }

    /// A command that two servers apply last; it is sent again until they do.
    fn one(&mut self, command: &str) {
        let has_it =
            |server: &&Server| server.applied.last().is_some_and(|last| last[..] == *command.as_bytes());
        while self.servers.iter().filter(has_it).count() < 2 {
            let leader = self.leader();
            self.propose(leader, command);
            self.sleep(120);
        }
    }

    fn connect(&mut self, server: usize, connected: bool) {
        self.servers[server].connected = connected;
        self.event(if connected { "connect" } else { "disconnect" }, server);
    }
}

fn recorded(seed: u64) -> String {
    let mut lab = Lab {
        servers: Vec::new(),
        requests: VecDeque::new(),
        trace: String::new(),
        time: 1_797_610_667_000_000,
        calls: 0,
        random: seed,
    };
    lab.begin("Test (3A): initial election");
    lab.leader();
    lab.sleep(250);
    lab.end();
    lab.begin("Test (3B): basic agreement");
    ["100", "200", "300"].into_iter().for_each(|command| lab.one(command));
    lab.end();
    lab.begin("Test (3B): rejoin of partitioned leader");
    lab.one("101");
    let first = lab.leader();
    lab.connect(first, false);
    ["102", "103", "104"].into_iter().for_each(|command| lab.propose(first, command));
    lab.one("103");
    let second = lab.leader();
    lab.connect(second, false);
    lab.connect(first, true);
    lab.one("104");
    lab.connect(second, true);
    lab.one("105");
    lab.end();
    lab.trace
}

/// Whether a voter is found to prefer the longer log.
fn shows(trace: &str) -> bool {
    let trace = Trace::read(trace.as_bytes()).expect("a trace");
    let found: Vec<_> = trace.tests.iter().map(|test| (test.failed, test.judge())).collect();
    let [first, second, (failed, judgement)] = &found[..] else { panic!("{} tests", found.len()) };
    assert!(
        [first, second].iter().all(|(failed, judgement)| *failed == Some(false) && judgement.first.is_none())
    );
    let fault = judgement.fault().map(|(_, fault)| fault);
    *failed == Some(true) && matches!(fault, Some(Fault::Answer { vote: true, said, .. }) if said.agreed)
}

#[test]
fn the_example_is_what_such_servers_write() {
    // Which server stands first after the partition is left to chance.
    let trace = (0..100).map(recorded).find(|trace| shows(trace)).expect("a vote for the longer log");
    if env::var_os("RAFTGLASS_RENEW").is_some() {
        fs::write(FILE, &trace).unwrap();
    }
    assert_eq!(fs::read_to_string(FILE).unwrap(), trace);
}
