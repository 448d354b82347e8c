//! A cluster with running timers, on a network whose links can be cut individually.

use super::harness::*;
use raftglass_raft::*;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use std::collections::BTreeMap;

/// Delay of each message, in milliseconds of virtual time, the unit of all times in this file.
const LATENCY: u64 = 10;
const HEARTBEAT_INTERVAL: u64 = 50;
const MIN_ELECTION_TIMEOUT: u64 = 150;

/// Servers, links and timers on virtual time. Writes complete immediately.
pub struct TimedCluster {
    now: u64,
    servers: Vec<Server>,
    /// The links that are up, each in both directions.
    links: Vec<(u8, u8)>,
    /// Messages in flight, by arrival time and send order.
    arriving: BTreeMap<(u64, usize), Message>,
    sent: usize,
    deadlines: BTreeMap<(ServerId, Timer), u64>,
    random: Pcg32,
    /// The leader of each term so far.
    pub leaders: BTreeMap<Term, ServerId>,
}

impl TimedCluster {
    /// Starts fully connected servers with these logs.
    pub fn new(seed: u64, options: Options, logs: &[&[u64]]) -> TimedCluster {
        let size = logs.len() as u8;
        let term = logs.iter().flat_map(|log| log.iter()).max().copied().unwrap_or(0);
        let disk = |terms: &[u64]| Durable::recovered(Term(term), None, log(terms));
        let server = |(number, terms): (u8, &&[u64])| {
            Server::new(number, size, disk(terms), options, Rules::default())
        };
        let mut timed = TimedCluster {
            now: 0,
            servers: (1..).zip(logs).map(server).collect(),
            links: Vec::new(),
            arriving: BTreeMap::new(),
            sent: 0,
            deadlines: BTreeMap::new(),
            random: Pcg32::new(seed, 1),
            leaders: BTreeMap::new(),
        };
        for position in 0..timed.servers.len() {
            timed.execute_output(position);
        }
        let all = (1..=size).flat_map(|one| (1..one).map(move |other| (other, one)));
        timed.link(&Vec::from_iter(all));
        timed
    }

    /// Brings these links up and cuts all others.
    pub fn link(&mut self, links: &[(u8, u8)]) {
        self.links = links.to_vec();
    }

    /// Returns the current leader with the highest term.
    pub fn leader(&self) -> Option<u8> {
        let leads = |server: &&Server| matches!(server.raft.role(), Role::Leader(_));
        let newest = self.servers.iter().filter(leads).max_by_key(|server| server.raft.term())?;
        Some(newest.raft.id().number())
    }

    /// Returns the highest commitIndex.
    pub fn commit(&self) -> u64 {
        self.servers.iter().map(Server::commit).max().unwrap_or(0)
    }

    /// Returns the highest term of any server.
    pub fn newest_term(&self) -> Term {
        self.servers.iter().map(|server| server.raft.term()).max().unwrap_or_default()
    }

    /// Fires the server's election timer now.
    pub fn time_out(&mut self, number: u8) {
        self.fire(s(number), Timer::Election);
    }

    /// Runs for `millis`, and proposes a command to every leader every 100 ms.
    pub fn run(&mut self, millis: u64) {
        let end = self.now + millis;
        while self.now < end {
            self.run_until(self.now + 100);
            for position in 0..self.servers.len() {
                let server = &mut self.servers[position];
                let _ = server.raft.propose(b"x".as_slice(), &mut server.output);
                self.execute_output(position);
            }
        }
    }

    fn run_until(&mut self, end: u64) {
        loop {
            let message = self.arriving.first_key_value().map(|((at, _), _)| *at);
            let timer = self.deadlines.iter().map(|(timer, at)| (*at, *timer)).min();
            match (message, timer) {
                (Some(at), timer) if at <= end && timer.is_none_or(|(later, _)| at <= later) => {
                    self.now = at;
                    self.arrive();
                }
                (_, Some((at, (server, timer)))) if at <= end => {
                    self.now = at;
                    self.fire(server, timer);
                }
                _ => break,
            }
        }
        self.now = end;
    }

    fn arrive(&mut self) {
        let Some((_, message)) = self.arriving.pop_first() else { return };
        let ends = (message.from.number(), message.to.number());
        if self.links.contains(&ends) || self.links.contains(&(ends.1, ends.0)) {
            let position = message.to.position();
            let server = &mut self.servers[position];
            server.raft.receive(message, &mut server.output);
            self.execute_output(position);
        }
    }

    fn fire(&mut self, id: ServerId, timer: Timer) {
        self.deadlines.remove(&(id, timer));
        self.servers[id.position()].timeout(timer);
        self.execute_output(id.position());
    }

    fn execute_output(&mut self, position: usize) {
        let server = &mut self.servers[position];
        for message in server.sent() {
            self.arriving.insert((self.now + LATENCY, self.sent), message);
            self.sent += 1;
        }
        let id = server.raft.id();
        let changes = std::mem::take(&mut server.output.timers);
        if matches!(server.raft.role(), Role::Leader(_)) {
            self.leaders.insert(server.raft.term(), id);
        }
        for change in changes {
            match change {
                TimerChange::Armed { timer: Timer::Heartbeat, .. } => {
                    self.deadlines.insert((id, Timer::Heartbeat), self.now + HEARTBEAT_INTERVAL);
                }
                TimerChange::Armed { timer: Timer::Election, .. } => {
                    let timeout =
                        MIN_ELECTION_TIMEOUT + u64::from(self.random.next_u32()) % MIN_ELECTION_TIMEOUT;
                    self.deadlines.insert((id, Timer::Election), self.now + timeout);
                }
                TimerChange::Stopped { timer } => drop(self.deadlines.remove(&(id, timer))),
            }
        }
    }
}
