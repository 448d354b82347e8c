//! Generates and verifies the page's example trace, `www/traces/example.jsonl`.
//!
//! The trace has three tests of the MIT 6.5840 lab, run by servers of this project that vote for the longer
//! log regardless of its terms. To regenerate it, run `RAFTGLASS_RENEW=1 cargo test -p raftglass-trace
//! example`.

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
    /// Deadlines of the election timer and the heartbeat timer.
    timers: [Option<u64>; 2],
    applied: Vec<Command>,
}

/// A cluster whose network is reliable except for the tester's disconnects.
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

    /// Returns a pseudo-random number less than `below`.
    fn random_below(&mut self, below: u64) -> u64 {
        self.random =
            self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.random >> 33) % below
    }

    /// Advances the time by a random duration between `min` and twice `min` microseconds.
    fn advance(&mut self, min: u64) {
        self.time += min + self.random_below(min);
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
            self.execute(server, output);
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

    /// Executes a server's output, and returns its reply if there is one.
    fn execute(&mut self, at: usize, mut output: Output) -> Option<Message> {
        while !output.writes.is_empty() {
            let Server { raft, disk, .. } = &mut self.servers[at];
            take(&mut output.writes).iter().for_each(|write| disk.complete(write));
            raft.written(disk, &mut output);
            let (vote, last) = (disk.vote().map_or(-1, |vote| i16::from(vote.number())), disk.log().last());
            let state =
                format!(r#"[{},{vote},{{"len":{},"last":[{}]}}]"#, disk.term(), last.index, last.term);
            self.line(&format!(r#""event":"save","at":{},"state":{state}"#, at + 1));
        }
        for change in take(&mut output.timers) {
            let (timer, armed) = match change {
                TimerChange::Armed { timer, .. } => (timer, true),
                TimerChange::Stopped { timer } => (timer, false),
            };
            let election = (250 + self.random_below(250)) * MILLISECOND;
            let fires = self.time + if timer == Timer::Election { election } else { HEARTBEAT };
            self.servers[at].timers[timer as usize] = armed.then_some(fires);
        }
        for Apply { index, entry } in take(&mut output.applies) {
            let (server, json) = (at + 1, command(&entry.payload));
            self.line(&format!("\"event\":\"apply\",\"at\":{server},\"index\":{index},\"command\":{json}"));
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
        self.advance(120);
        let began = self.time;
        let mut output = Output::default();
        self.servers[to.position()].raft.receive(request, &mut output);
        let reply = self.execute(to.position(), output).expect("a reply");
        self.advance(40);
        let (way, us, at) = (began - sent, self.time - began, to.number());
        let reply_json = reply_json(&reply).expect("a reply of Figure 2");
        writeln!(
            self.trace,
            "{{\"t\":{began},\"n\":{number},\"way\":{way},\"us\":{us},\"at\":{at},\"rpc\":\"{rpc}\",\"args\":{args},\"reply\":{reply_json}}}"
        )
        .unwrap();
        self.advance(80);
        let mut output = Output::default();
        self.servers[from.position()].raft.receive(reply, &mut output);
        self.execute(from.position(), output);
    }

    /// Runs the cluster for `millis` milliseconds.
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
            self.execute(at, output);
        }
        self.time = self.time.max(end);
    }

    /// Runs until a connected server leads, and returns the one with the highest term.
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
        panic!("no leader was elected");
    }

    fn propose(&mut self, server: usize, command: &str) {
        let mut output = Output::default();
        self.servers[server].raft.propose(command.as_bytes(), &mut output).expect("the leader");
        self.execute(server, output);
    }

    /// Proposes `command` repeatedly until it is the last command applied by two servers.
    fn commit(&mut self, command: &str) {
        let has_applied =
            |server: &&Server| server.applied.last().is_some_and(|last| last[..] == *command.as_bytes());
        while self.servers.iter().filter(has_applied).count() < 2 {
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

fn record(seed: u64) -> String {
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
    ["100", "200", "300"].into_iter().for_each(|command| lab.commit(command));
    lab.end();
    lab.begin("Test (3B): rejoin of partitioned leader");
    lab.commit("101");
    let first = lab.leader();
    lab.connect(first, false);
    ["102", "103", "104"].into_iter().for_each(|command| lab.propose(first, command));
    lab.commit("103");
    let second = lab.leader();
    lab.connect(second, false);
    lab.connect(first, true);
    lab.commit("104");
    lab.connect(second, true);
    lab.commit("105");
    lab.end();
    lab.trace
}

/// Returns whether the third test fails with a wrongly granted vote. Asserts that the first two pass.
fn shows_wrong_vote(trace: &str) -> bool {
    let trace = Trace::read(trace.as_bytes()).expect("a trace");
    let found: Vec<_> = trace.tests.iter().map(|test| (test.failed, test.judge())).collect();
    let [first, second, (failed, judgement)] = &found[..] else { panic!("{} tests", found.len()) };
    assert!(
        [first, second].iter().all(|(failed, judgement)| *failed == Some(false) && judgement.first.is_none())
    );
    let fault = judgement.fault().map(|(_, fault)| fault);
    *failed == Some(true)
        && judgement.unsure == 0
        && matches!(fault, Some(Fault::Answer { vote: true, said, .. }) if said.agreed)
}

#[test]
fn example_trace_is_up_to_date() {
    // The first candidate after the partition depends on the seed.
    let trace =
        (0..100).map(record).find(|trace| shows_wrong_vote(trace)).expect("a vote for the longer log");
    if env::var_os("RAFTGLASS_RENEW").is_some() {
        fs::write(FILE, &trace).unwrap();
    }
    assert_eq!(fs::read_to_string(FILE).unwrap(), trace);
}
