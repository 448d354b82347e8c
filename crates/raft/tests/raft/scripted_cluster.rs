//! A cluster that a test drives message by message, with the properties of Figure 3 checked after every step.

use super::harness::*;
use super::safety::SafetyChecker;
use raftglass_raft::*;

/// Servers, the messages in flight between them, and a safety checker.
pub struct Run {
    servers: Vec<Server>,
    up: ServerSet,
    /// Servers whose writes do not complete.
    blocked: ServerSet,
    pub in_flight: Vec<Message>,
    pub safety: SafetyChecker,
    options: Options,
}

impl Run {
    /// Starts one server in `term` for each log.
    pub fn new(rules: Rules, term: u64, logs: &[&[u64]]) -> Run {
        Run::with(Options::default(), rules, term, logs)
    }

    pub fn with(options: Options, rules: Rules, term: u64, logs: &[&[u64]]) -> Run {
        let size = logs.len() as u8;
        let disk = |terms: &[u64]| Durable::recovered(Term(term), None, log(terms));
        let servers =
            (1..).zip(logs).map(|(number, terms)| Server::new(number, size, disk(terms), options, rules));
        Run {
            servers: servers.collect(),
            up: ServerSet::up_to(size),
            blocked: ServerSet::EMPTY,
            in_flight: Vec::new(),
            safety: SafetyChecker::default(),
            options,
        }
    }

    /// Returns the servers and the messages in flight.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn into_parts(self) -> (Vec<Server>, Vec<Message>) {
        (self.servers, self.in_flight)
    }

    pub fn at(&mut self, number: u8) -> &mut Server {
        &mut self.servers[usize::from(number) - 1]
    }

    pub fn leads(&mut self, number: u8) -> bool {
        self.up.contains(s(number)) && matches!(self.at(number).raft.role(), Role::Leader(_))
    }

    /// Fires the heartbeat timer of a leader, or the election timer of any other server.
    pub fn timeout(&mut self, number: u8) {
        let timer = if self.leads(number) { Timer::Heartbeat } else { Timer::Election };
        self.at(number).timeout(timer);
        self.step(number);
    }

    /// Fires the server's timer and exchanges votes with `voters`. Its other vote requests are lost.
    pub fn elect(&mut self, number: u8, voters: &[u8]) {
        self.timeout(number);
        for voter in voters {
            self.deliver_if(number, *voter, |message| message.kind() == Kind::RequestVote);
            self.deliver_if(*voter, number, |message| message.kind() == Kind::RequestVoteReply);
        }
        self.in_flight.retain(|message| message.from != s(number) || message.kind() != Kind::RequestVote);
    }

    /// Proposes a command, and ignores a refusal.
    pub fn propose(&mut self, number: u8, command: &str) {
        let server = self.at(number);
        let _ = server.raft.propose(command.as_bytes(), &mut server.output);
        self.step(number);
    }

    /// Delivers the messages in flight from `from` to `to`, in order.
    pub fn deliver(&mut self, from: u8, to: u8) {
        self.deliver_if(from, to, |_| true);
    }

    fn deliver_if(&mut self, from: u8, to: u8, filter: impl Fn(&Message) -> bool) {
        let arriving = self.take(from, to, filter);
        self.arrive(arriving);
    }

    /// Delivers messages between two servers until none is left.
    pub fn exchange(&mut self, one: u8, other: u8) {
        let mut rounds = 0;
        while self.in_flight.iter().any(|message| is_between(message, one, other)) {
            rounds += 1;
            assert!(rounds < MAX_ROUNDS, "S{one} and S{other} never stop exchanging messages");
            self.deliver(one, other);
            self.deliver(other, one);
        }
    }

    /// Removes and returns the messages in flight from `from` to `to`.
    pub fn hold(&mut self, from: u8, to: u8) -> Vec<Message> {
        self.take(from, to, |_| true)
    }

    pub fn lose(&mut self, from: u8, to: u8) {
        self.hold(from, to);
    }

    /// Delivers messages that were held back.
    pub fn arrive(&mut self, messages: Vec<Message>) {
        for message in messages {
            let to = message.to;
            if self.up.contains(to) {
                let server = self.at(to.number());
                server.raft.receive(message, &mut server.output);
                self.step(to.number());
            }
        }
    }

    /// Stops the server's writes from completing.
    pub fn block_disk(&mut self, number: u8) {
        self.blocked.insert(s(number));
    }

    /// Completes the server's pending writes, and lets later ones complete.
    pub fn unblock_disk(&mut self, number: u8) {
        self.blocked.remove(s(number));
        self.step(number);
    }

    /// Stops the server, which loses its memory and pending writes.
    pub fn crash(&mut self, number: u8) {
        self.up.remove(s(number));
        self.blocked.remove(s(number));
    }

    /// Restarts the server from its disk.
    pub fn restart(&mut self, number: u8) {
        let size = self.servers.len() as u8;
        let options = self.options;
        let old = self.at(number);
        *old = Server::new(number, size, old.disk.clone(), options, *old.raft.rules());
        self.up.insert(s(number));
    }

    /// Returns whether the server has reset its election timer since the last call.
    pub fn rearmed(&mut self, number: u8) -> bool {
        let armed = self.at(number).election_timer_armed().is_some();
        self.at(number).output.timers.clear();
        armed
    }

    /// Executes the server's output and checks the safety properties.
    pub fn step(&mut self, number: u8) {
        let blocked = self.blocked.contains(s(number));
        let server = self.at(number);
        let sent = if blocked { server.sendable() } else { server.sent() };
        self.in_flight.extend(sent);
        let server = &mut self.servers[usize::from(number) - 1];
        self.safety.check(server);
        let all: Vec<&Server> = self.servers.iter().collect();
        self.safety.check_logs(&all);
    }

    fn take(&mut self, from: u8, to: u8, filter: impl Fn(&Message) -> bool) -> Vec<Message> {
        let (taken, left) = std::mem::take(&mut self.in_flight)
            .into_iter()
            .partition(|message| message.from == s(from) && message.to == s(to) && filter(message));
        self.in_flight = left;
        taken
    }
}

fn is_between(message: &Message, one: u8, other: u8) -> bool {
    [(one, other), (other, one)].iter().any(|(from, to)| message.from == s(*from) && message.to == s(*to))
}
