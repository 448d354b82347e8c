//! The adversary's moves. A move states a goal, such as "elect S2 with the vote of S3", and takes the steps that
//! these servers need for it. It gives up after a few attempts, because a Raft may rightly refuse.

use super::Run;
use super::cluster::{Message, SteppedCluster};
use super::step::{Action, Address, Step};
use raftglass_raft::{ServerId, ServerSet};

/// Number of attempts at starting or winning an election, or at getting a command sent.
const ATTEMPTS: usize = 3;
/// Maximum number of round trips in which a leader may bring a follower up to date.
const MAX_ROUND_TRIPS: usize = 24;
/// Maximum number of heartbeats among these round trips, or until a leader notices that it has no quorum.
const MAX_HEARTBEATS: usize = 12;
/// Number of messages that a move takes from each end of a backlog.
const BACKLOG_END: usize = 3;

#[derive(Clone, Copy, Debug)]
pub(super) enum Move {
    Timer(ServerId),
    Propose(ServerId),
    Restart(ServerId),
    /// Lets time pass for a server that hears nothing: one timeout, or for a leader enough to miss its quorum.
    Isolate(ServerId),
    /// Makes a server start an election, including any pre-vote. Its RequestVotes stay in flight.
    Campaign(ServerId),
    /// Makes a server leader with the votes of some of these servers. Its first AppendEntries stay in flight.
    Elect(ServerId, ServerSet),
    /// Elects any server, and makes all logs equal.
    Heal,
    /// Delivers the newest requests from the first server to the second.
    Ask(ServerId, ServerId, Agreements),
    /// Lets the first server, if it is leader, bring the second up to date.
    Replicate(ServerId, ServerId, Agreements),
    /// Delivers the oldest waiting request of the first server's latest term to the second.
    Oldest(ServerId, ServerId),
    /// Delivers waiting requests of the first server's latest term to the second, the newest first.
    Backlog(ServerId, ServerId),
    /// Delivers a waiting request from an earlier term of the first server, skipping so many newer ones.
    Stale(ServerId, ServerId, usize),
    /// Delivers a request again, skipping so many newer ones.
    Duplicate(ServerId, ServerId, usize),
    /// Delivers the replies that were held back from a server.
    Release(ServerId),
    /// Delivers the reply to the latest step.
    LastReply,
    /// Restarts a leader as soon as a message makes it apply an entry, unless servers are connected before.
    RestartAtCommit(ServerId),
    Connect(ServerSet),
    CatchUp(ServerSet),
    /// Ends the next move after so many steps.
    Limit(usize),
    /// Repeats a step of a schedule.
    Step(Step),
}

/// Whether votes and acknowledgements are delivered or held back. Refusals are always delivered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Agreements {
    Deliver,
    Hold,
}

/// The outcome of delivering some requests.
#[derive(Clone, Copy, Default)]
struct Response {
    agreed: bool,
    saved: bool,
    held: bool,
}

pub(super) struct Adversary {
    pub(super) cluster: SteppedCluster,
    /// The moves so far, each with the number of steps before it.
    moves: Vec<(usize, Move)>,
    /// Indexes of the messages that were held back.
    held: Vec<usize>,
    /// The number of steps at which the current move ends.
    max_steps: usize,
    restart_at_commit: Option<ServerId>,
}

impl Adversary {
    pub(super) fn new(cluster: SteppedCluster) -> Adversary {
        Adversary {
            cluster,
            moves: Vec::new(),
            held: Vec::new(),
            max_steps: usize::MAX,
            restart_at_commit: None,
        }
    }

    pub(super) fn finish(mut self) -> Run {
        // Every run ends like this, so these moves are not recorded.
        let moves = std::mem::take(&mut self.moves);
        self.show_logs();
        Run::new(self.cluster, moves)
    }

    /// Fires every running server's timer. The resulting requests show each log and commit index.
    pub(super) fn show_logs(&mut self) {
        for server in self.cluster.members().iter() {
            if self.cluster.has_timer(server) {
                self.make(Move::Timer(server));
            }
        }
    }

    pub(super) fn make(&mut self, next: Move) {
        self.moves.push((self.cluster.records().len(), next));
        match next {
            Move::Limit(steps) => return self.max_steps = self.cluster.records().len() + steps,
            Move::Step(step) => _ = self.cluster.execute(step),
            Move::LastReply => self.step(Action::Deliver(Address::Reply(self.cluster.last_step()))),
            Move::RestartAtCommit(leader) => self.restart_at_commit = Some(leader),
            Move::Connect(servers) => {
                self.restart_at_commit = None;
                self.step(Action::Connect(servers));
            }
            Move::CatchUp(servers) => self.step(Action::CatchUp(servers)),
            Move::Timer(server) => self.step(Action::Timer(server)),
            Move::Propose(server) => self.step(Action::Command(server)),
            Move::Restart(server) => self.step(Action::Restart(server)),
            Move::Isolate(server) if self.cluster.leads(server) => self.outlast_leader(server),
            Move::Isolate(server) => self.step(Action::Timer(server)),
            Move::Campaign(server) => self.campaign(server),
            Move::Elect(candidate, voters) => self.elect(candidate, voters),
            Move::Heal => self.heal(),
            Move::Ask(from, to, agreements) => _ = self.exchange(self.newest(from, to), agreements),
            Move::Replicate(leader, follower, agreements) => self.replicate(leader, follower, agreements),
            Move::Oldest(from, to) => self.deliver_all(self.backlog(from, to).into_iter().take(1)),
            Move::Backlog(from, to) => {
                let mut backlog = self.backlog(from, to);
                if backlog.len() > 2 * BACKLOG_END {
                    backlog.drain(BACKLOG_END..backlog.len() - BACKLOG_END);
                }
                self.deliver_all(backlog.into_iter().rev());
            }
            Move::Stale(from, to, skipped) => {
                let term = self.cluster.term(from);
                let stale = self.requests(from, to, |message| !message.is_delivered && message.term < term);
                self.deliver_all(stale.into_iter().rev().nth(skipped));
            }
            Move::Duplicate(from, to, skipped) => {
                let delivered = self.requests(from, to, |message| message.is_delivered);
                self.deliver_all(delivered.into_iter().rev().nth(skipped));
            }
            Move::Release(server) => {
                for index in self.held.clone() {
                    if self.cluster.messages()[index].to == server
                        && !self.cluster.messages()[index].is_delivered
                    {
                        self.deliver(index);
                    }
                }
            }
        }
        self.max_steps = usize::MAX;
    }

    /// Returns the leader with the highest term.
    pub(super) fn leader(&self) -> Option<ServerId> {
        let leaders = self.cluster.members().iter().filter(|server| self.cluster.leads(*server));
        leaders.max_by_key(|server| self.cluster.term(*server))
    }

    fn step(&mut self, action: Action) {
        if let Some(number) = self.cluster.last_step().checked_add(1)
            && self.cluster.records().len() < self.max_steps
        {
            self.cluster.execute(Step { number, action });
        }
    }

    /// Returns the indexes of the requests from `from` to `to` that satisfy `filter`, oldest first.
    fn requests(&self, from: ServerId, to: ServerId, filter: impl Fn(&Message) -> bool) -> Vec<usize> {
        let is_wanted = |message: &Message| (message.from, message.to) == (from, to) && !message.is_reply();
        let messages = self.cluster.messages().iter().enumerate();
        messages
            .filter(|(_, message)| is_wanted(message) && filter(message))
            .map(|(index, _)| index)
            .collect()
    }

    fn last_request(&self, from: ServerId, to: ServerId) -> Option<&Message> {
        let mut messages = self.cluster.messages().iter();
        messages.rfind(|message| (message.from, message.to) == (from, to) && !message.is_reply())
    }

    /// Returns the waiting requests among the last that `from` sent to `to` at one time.
    fn newest(&self, from: ServerId, to: ServerId) -> Vec<usize> {
        let last = self.last_request(from, to).map(|message| message.time);
        let messages = self.cluster.messages();
        let start = messages.partition_point(|message| last.is_none_or(|last| message.time < last));
        let is_waiting = |message: &Message| {
            (message.from, message.to) == (from, to) && !message.is_reply() && !message.is_delivered
        };
        (start..messages.len()).filter(|index| is_waiting(&messages[*index])).collect()
    }

    /// Returns the waiting requests of the last term in which `from` sent any to `to`.
    fn backlog(&self, from: ServerId, to: ServerId) -> Vec<usize> {
        let term = self.last_request(from, to).map(|message| message.term);
        self.requests(from, to, |message| !message.is_delivered && Some(message.term) == term)
    }

    /// Delivers a message, and returns whether its recipient saved anything.
    fn deliver(&mut self, index: usize) -> bool {
        let (steps, sent) = (self.cluster.records().len(), self.cluster.messages().len());
        self.step(Action::Deliver(self.cluster.messages()[index].address));
        let Some(record) = self.cluster.records().get(steps) else { return false };
        let (server, saved) = (record.server, record.saved);
        // A wrong election or commit shows only in the leader's next request.
        let is_news = record.became_leader || !record.applied.is_empty();
        if !record.applied.is_empty() && self.restart_at_commit.take_if(|leader| *leader == server).is_some()
        {
            self.step(Action::Restart(server));
        } else if is_news && self.cluster.leads(server) && self.cluster.messages().len() == sent {
            self.step(Action::Timer(server));
        }
        saved
    }

    fn deliver_all(&mut self, requests: impl IntoIterator<Item = usize>) {
        self.exchange(requests, Agreements::Deliver);
    }

    /// Delivers requests, each followed by what the recipient sends back: a reply, or a request that serves as one.
    fn exchange(&mut self, requests: impl IntoIterator<Item = usize>, agreements: Agreements) -> Response {
        let mut response = Response::default();
        for request in requests {
            let (Message { from, to, term, .. }, sent) =
                (&self.cluster.messages()[request], self.cluster.messages().len());
            let (from, to, term) = (*from, *to, *term);
            let mut saved = self.deliver(request);
            let is_silent = self.cluster.messages().len() == sent && self.cluster.term(to) == term;
            if is_silent && !self.cluster.leads(to) && self.cluster.has_short_timer(to) {
                // The response may wait for a write or for the next tick.
                self.step(Action::Timer(to));
                saved |= self.cluster.records().last().is_some_and(|record| record.saved);
            }
            response.saved |= saved;
            // Without a flag in the response, a save shows a vote or a new entry.
            let command = self.cluster.latest_command(from).filter(|_| self.cluster.leads(from));
            let has_stored = saved
                && agreements == Agreements::Hold
                && command.is_none_or(|command| self.cluster.may_hold(to, command));
            for index in sent..self.cluster.messages().len() {
                let message = &self.cluster.messages()[index];
                if message.to != from {
                    continue;
                }
                let flag = message.agreement();
                response.held = agreements == Agreements::Hold && flag.unwrap_or(has_stored);
                if response.held {
                    self.held.push(index);
                } else {
                    self.deliver(index);
                }
                // A refusal usually makes the sender try again.
                response.agreed = flag.unwrap_or_else(|| self.newest(from, to).is_empty());
            }
        }
        response
    }

    fn others(&self, server: ServerId) -> impl Iterator<Item = ServerId> + use<> {
        self.cluster.members().iter().filter(move |other| *other != server)
    }

    /// Lets an outdated leader learn of a later term.
    fn depose(&mut self, server: ServerId) {
        let later = self.others(server).find(|other| self.cluster.term(*other) > self.cluster.term(server));
        if let Some(later) = later.filter(|_| self.cluster.leads(server)) {
            self.step(Action::Timer(server));
            self.deliver_all(self.newest(server, later));
        }
    }

    fn campaign(&mut self, server: ServerId) {
        self.depose(server);
        for attempt in 0..ATTEMPTS {
            if self.cluster.leads(server) {
                return;
            }
            if attempt + 1 == ATTEMPTS {
                // A leader refuses pre-votes.
                self.others(server).for_each(|other| self.outlast_leader(other));
            }
            if attempt == 1 {
                self.others(server).for_each(|other| _ = self.outlast_lease(other));
            }
            let term = self.cluster.term(server);
            self.step(Action::Timer(server));
            // If the term has not changed, these requests are for a pre-vote.
            for other in self.others(server) {
                if self.cluster.term(server) == term {
                    self.deliver_all(self.newest(server, other));
                }
            }
            let is_candidate = |request: &Message| request.term > term;
            if self.others(server).any(|other| self.last_request(server, other).is_some_and(is_candidate)) {
                return;
            }
        }
    }

    /// Gives a leader time to step down for lack of a quorum.
    fn outlast_leader(&mut self, server: ServerId) {
        for _ in 0..MAX_HEARTBEATS {
            if self.cluster.leads(server) {
                self.step(Action::Timer(server));
            }
        }
    }

    /// Lets a follower that counts ticks forget its leader; no time passes for it otherwise. Returns whether it is one.
    fn outlast_lease(&mut self, server: ServerId) -> bool {
        let counts_ticks = !self.cluster.leads(server) && self.cluster.has_short_timer(server);
        if counts_ticks {
            self.step(Action::Timer(server));
        }
        counts_ticks
    }

    fn elect(&mut self, candidate: ServerId, voters: ServerSet) {
        for _ in 0..ATTEMPTS {
            self.campaign(candidate);
            let term = self.cluster.term(candidate);
            let mut is_behind =
                voters.iter().any(|voter| voter != candidate && self.cluster.term(voter) >= term);
            for voter in voters.iter() {
                if !self.cluster.leads(candidate) && self.cluster.term(candidate) == term {
                    self.deliver_all(self.newest(candidate, voter));
                }
            }
            for voter in voters.iter() {
                if !self.cluster.leads(candidate) && self.cluster.term(voter) < term {
                    is_behind |= self.outlast_lease(voter);
                }
            }
            // Another attempt helps only if the term was too low, or a voter was loyal to its leader.
            if self.cluster.leads(candidate) || !is_behind {
                return;
            }
        }
    }

    fn heal(&mut self) {
        let members = self.cluster.members();
        // The latest leader most likely has the best log.
        for candidate in self.cluster.latest_leader.into_iter().chain(members.iter()) {
            self.elect(candidate, members);
            if self.cluster.leads(candidate) {
                // A new entry replaces the followers' uncommitted ones.
                self.step(Action::Command(candidate));
                return self
                    .others(candidate)
                    .for_each(|other| self.replicate(candidate, other, Agreements::Deliver));
            }
        }
    }

    /// Exchanges requests until the follower has the leader's latest command. Only the acknowledgement of that
    /// command is held back.
    fn replicate(&mut self, leader: ServerId, follower: ServerId, agreements: Agreements) {
        let command = self
            .cluster
            .latest_command(leader)
            .filter(|_| self.cluster.sends_plain_commands())
            .map(str::to_owned);
        let has_command = |message: &Message| command.as_ref().is_none_or(|command| message.has(command));
        let (mut heartbeats, mut idle) = (0, 0);
        for _ in 0..MAX_ROUND_TRIPS {
            let needs_heartbeat = self.newest(leader, follower).is_empty();
            heartbeats += usize::from(needs_heartbeat);
            if !self.cluster.leads(leader) || leader == follower || heartbeats > MAX_HEARTBEATS {
                return;
            }
            if needs_heartbeat {
                self.step(Action::Timer(leader));
            }
            let requests = self.newest(leader, follower);
            let is_last = requests.iter().any(|index| has_command(&self.cluster.messages()[*index]));
            let Response { agreed, saved, held } =
                self.exchange(requests, if is_last { agreements } else { Agreements::Deliver });
            idle = if agreed && !saved { idle + usize::from(needs_heartbeat) } else { 0 };
            let is_delivery = |message: &Message| {
                (message.from, message.to) == (leader, follower)
                    && !message.is_reply()
                    && message.is_delivered
            };
            let was_sent = || {
                self.cluster
                    .messages()
                    .iter()
                    .rev()
                    .any(|message| is_delivery(message) && has_command(message))
            };
            let is_held = held && (command.is_some() || needs_heartbeat || saved);
            if is_held || idle >= ATTEMPTS || idle > 0 && was_sent() {
                return;
            }
        }
    }
}
