//! Tests with traces of this project's servers on a network that loses, delays and reorders messages. Correct
//! servers must have no fault, and each disabled rule must be detected.

use raftglass_raft::*;
use raftglass_test_support::seeds;
use raftglass_trace::write::{arguments, command, reply as reply_json};
use raftglass_trace::{Fault, FaultPlace, Trace};
use std::fmt::Write;
use std::mem::take;

struct Cluster {
    servers: Vec<Raft>,
    disks: Vec<Durable>,
    /// Requests in flight, each with its call number and send time.
    requests: Vec<(u64, u64, Message)>,
    /// Replies in flight, each with its call number.
    replies: Vec<(u64, Message)>,
    rules: Rules,
    trace: String,
    time: u64,
    calls: u64,
    commands: u64,
    random: u64,
}

impl Cluster {
    fn new(seed: u64, rules: Rules) -> Cluster {
        let members = ServerSet::up_to(if seed.is_multiple_of(2) { 3 } else { 5 });
        let start = |id| {
            Raft::start(id, members, Options::default(), rules, &Durable::default(), &mut Output::default())
        };
        let mut cluster = Cluster {
            servers: members.iter().map(start).collect(),
            disks: vec![Durable::default(); members.len()],
            requests: Vec::new(),
            replies: Vec::new(),
            rules,
            trace: String::new(),
            time: 1_000,
            calls: 0,
            commands: 100,
            random: seed,
        };
        (0..members.len()).for_each(|server| cluster.event("start", server));
        cluster
    }

    /// Returns a pseudo-random number less than `below`.
    fn random_below(&mut self, below: usize) -> usize {
        self.random =
            self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.random >> 33) as usize % below
    }

    fn line(&mut self, line: &str) {
        self.time += 10;
        writeln!(self.trace, "{{\"t\":{},{line}}}", self.time).unwrap();
    }

    fn event(&mut self, event: &str, server: usize) {
        self.line(&format!("\"event\":\"{event}\",\"at\":{}", server + 1));
    }

    /// Executes a server's output immediately, and returns its reply if there is one.
    fn execute(&mut self, server: usize, mut output: Output) -> Option<Message> {
        for write in take(&mut output.writes) {
            self.disks[server].complete(&write);
            self.servers[server].written(&self.disks[server], &mut output);
        }
        for Apply { index, entry } in take(&mut output.applies) {
            let (server, command) = (server + 1, command(&entry.payload));
            self.line(&format!(
                "\"event\":\"apply\",\"at\":{server},\"index\":{index},\"command\":{command}"
            ));
        }
        let mut reply = None;
        let (disk, mut messages) = (self.disks[server].clone(), Vec::new());
        output.release(&disk, |message| messages.push(message));
        for message in messages {
            if message.kind().is_request() {
                self.calls += 1;
                self.requests.push((self.calls, self.time, message));
            } else {
                reply = Some(message);
            }
        }
        reply
    }

    fn step(&mut self) {
        let server = self.random_below(self.servers.len());
        let mut output = Output::default();
        match self.random_below(100) {
            0..3 => {
                self.servers[server].timeout(Timer::Election, &mut output);
                self.execute(server, output);
            }
            3..10 => {
                self.servers[server].timeout(Timer::Heartbeat, &mut output);
                self.execute(server, output);
            }
            10..16 => {
                self.commands += 1;
                let command = self.commands.to_string();
                if self.servers[server].propose(command.as_bytes(), &mut output).is_ok() {
                    self.execute(server, output);
                }
            }
            16 => self.restart(server),
            17..60 if !self.requests.is_empty() => {
                let position = self.random_below(self.requests.len());
                let request = self.requests.swap_remove(position);
                self.deliver(request);
            }
            _ if !self.replies.is_empty() => {
                let position = self.random_below(self.replies.len());
                let (number, reply) = self.replies.swap_remove(position);
                if self.random_below(5) == 0 {
                    return self.line(&format!("\"n\":{number},\"sent\":0,\"lost\":\"reply\",\"rpc\":\"\""));
                }
                let server = reply.to.position();
                self.servers[server].receive(reply, &mut output);
                self.execute(server, output);
            }
            _ => {}
        }
    }

    fn restart(&mut self, server: usize) {
        self.event("crash", server);
        self.event("start", server);
        let (id, members) = (self.servers[server].id(), self.servers[server].members());
        let disk = &self.disks[server];
        self.servers[server] =
            Raft::start(id, members, Options::default(), self.rules, disk, &mut Output::default());
        // Replies to the crashed instance are lost.
        self.replies.retain(|(_, reply)| reply.to != id);
    }

    fn deliver(&mut self, (number, sent, message): (u64, u64, Message)) {
        let (rpc, args) = arguments(&message).expect("a request of Figure 2");
        let (from, to, receiver) = (message.from.number(), message.to.number(), message.to.position());
        let lost = format!(
            "\"n\":{number},\"sent\":{sent},\"from\":{from},\"to\":\"{to}\",\"lost\":\"request\",\"rpc\":\"{rpc}\",\"args\":{args}"
        );
        if self.random_below(5) == 0 {
            return self.line(&lost);
        }
        let began = self.time;
        let mut output = Output::default();
        self.servers[receiver].receive(message, &mut output);
        let Some(reply) = self.execute(receiver, output) else { return self.line(&lost) };
        let reply_json = reply_json(&reply).expect("a reply of Figure 2");
        let (way, us) = (began - sent, self.time - began);
        writeln!(
            self.trace,
            "{{\"t\":{began},\"n\":{number},\"way\":{way},\"us\":{us},\"at\":{to},\"rpc\":\"{rpc}\",\"args\":{args},\"reply\":{reply_json}}}"
        )
        .unwrap();
        self.time += 10;
        self.replies.push((number, reply));
    }
}

/// Returns the trace of 1,500 random steps.
pub fn trace_of(seed: u64, rules: Rules) -> String {
    let mut cluster = Cluster::new(seed, rules);
    (0..1_500).for_each(|_| cluster.step());
    cluster.trace
}

/// Returns the first fault of a run. Liveness faults are ignored, because these servers start elections at
/// random instead of by timer.
fn first_fault(seed: u64, rules: Rules) -> Option<Fault> {
    let trace = Trace::read(trace_of(seed, rules).as_bytes()).expect("a trace");
    let judgement = trace.tests[0].judge();
    judgement.fault().map(|(_, fault)| fault.clone()).filter(|fault| fault.place() != FaultPlace::Liveness)
}

#[test]
fn correct_servers_have_no_fault() {
    seeds::for_each(0..seeds::count(200).max(50), |seed| {
        assert_eq!(first_fault(seed, Rules::default()), None)
    });
}

#[test]
fn each_disabled_rule_is_detected() {
    let on = Rules::default();
    // To save time, each search starts at a seed that is known to show the fault.
    for (name, first_seed, rules) in [
        ("adopt_higher_term", 0, Rules { adopt_higher_term: false, ..on }),
        ("ignore_old_replies", 2, Rules { ignore_old_replies: false, ..on }),
        ("up_to_date", 0, Rules { up_to_date: UpToDate::Unchecked, ..on }),
        ("up_to_date, by length", 9, Rules { up_to_date: UpToDate::LengthOnly, ..on }),
        ("check_prev_log", 0, Rules { check_prev_log: CheckPrevLog::ExceptHeartbeats, ..on }),
        ("truncate_only_on_conflict", 16, Rules { truncate_only_on_conflict: false, ..on }),
        ("commit_to_last_new_entry", 6, Rules { commit_to_last_new_entry: false, ..on }),
        ("match_index_from_what_was_sent", 2, Rules { match_index_from_what_was_sent: false, ..on }),
        ("commit_only_current_term", 0, Rules { commit_only_current_term: false, ..on }),
    ] {
        assert!((first_seed..200).any(|seed| first_fault(seed, rules).is_some()), "{name}");
    }
}
