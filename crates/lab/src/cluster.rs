//! The servers with their links, and the messages between them.

use super::applied::AppliedLogs;
use super::clock::Clock;
use super::network::Network;
use super::record::{Happened, Record};
use super::servers::{Actions, Call, Event, PendingCall, Servers};
use super::tasks::TaskId;
use super::verdict::{Counted, Failure};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};
use raftglass_sim::Micros;
use std::mem;
use std::rc::Rc;

/// Everything that a run is made from, but for its scenario and its servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Setup {
    /// What chance is made from.
    pub seed: u64,
    /// How many servers there are.
    pub servers: u8,
    /// Whether the network loses no message.
    pub reliable: bool,
    /// Whether all that happens is kept for a trace.
    pub recorded: bool,
}

/// No test needs a third of these requests. Servers that repeat theirs without waiting would never come to an end.
const MOST_REQUESTS: u64 = 50_000;

/// What is going to happen.
pub(super) enum Planned {
    /// A task of the scenario goes on.
    Wake(TaskId),
    /// A request comes to its server.
    Request(Call),
    /// A reply comes back to who asked.
    Reply(Call, Vec<u8>),
    /// A server is woken with its number, if it is still the same instance.
    Timer(ServerId, u32, u64),
}

pub(super) struct Cluster {
    pub(super) clock: Clock<Planned>,
    pub(super) network: Network,
    pub(super) applied: AppliedLogs,
    /// What has happened, if somebody wants to know.
    record: Option<Record>,
    members: ServerSet,
    links: Vec<Link>,
    servers: Box<dyn Servers>,
}

/// What the lab knows of a server.
#[derive(Default)]
struct Link {
    runs: bool,
    connected: bool,
    /// Rises with each start and each stop.
    incarnation: u32,
    /// What it has said and done last.
    actions: Actions,
}

impl Cluster {
    /// All servers with empty disks, started and connected.
    pub(super) fn new(setup: Setup, servers: Box<dyn Servers>) -> Cluster {
        let link = || Link { connected: true, ..Link::default() };
        let mut cluster = Cluster {
            clock: Clock::new(),
            network: Network::new(setup.seed, setup.reliable),
            applied: AppliedLogs::new(setup.servers),
            record: setup.recorded.then(Record::default),
            members: ServerSet::up_to(setup.servers),
            links: (0..setup.servers).map(|_| link()).collect(),
            servers,
        };
        for server in cluster.members.iter() {
            cluster.note(|| Happened::Started(server));
        }
        for server in cluster.members.iter() {
            cluster.make(server);
        }
        cluster
    }

    /// Keeps what has happened, if somebody wants to know.
    fn note(&mut self, happened: impl FnOnce() -> Happened) {
        let now = self.clock.now();
        if let Some(record) = &mut self.record {
            record.add(now, happened());
        }
    }

    /// Ends the run, and returns what has happened in it. Messages under way are lost.
    pub(super) fn finish(&mut self) -> Option<Record> {
        let (now, mut record) = (self.clock.now(), self.record.take()?);
        while let Some(planned) = self.clock.next() {
            match planned {
                Planned::Request(call) => record.add(now, Happened::LostRequest(call)),
                Planned::Reply(call, _) => record.add(now, Happened::LostReply(call)),
                Planned::Wake(_) | Planned::Timer(..) => {}
            }
        }
        Some(record)
    }

    pub(super) fn members(&self) -> ServerSet {
        self.members
    }

    pub(super) fn is_connected(&self, id: ServerId) -> bool {
        self.links[id.position()].connected
    }

    pub(super) fn is_running(&self, id: ServerId) -> bool {
        self.links[id.position()].runs
    }

    /// GetState: the term, and whether the server thinks that it leads; `None` for one that does not run.
    pub(super) fn state(&self, id: ServerId) -> Option<(Term, bool)> {
        let link = &self.links[id.position()];
        link.runs.then_some((link.actions.term, link.actions.leads))
    }

    /// Start: where the command would stand, if this server runs and leads.
    pub(super) fn propose(&mut self, id: ServerId, command: &str) -> Option<EntryId> {
        let index = self.happen(id, Event::Command(command))?;
        Some(EntryId { index, term: self.links[id.position()].actions.term })
    }

    /// Connects a server with all others that are connected, or cuts it off from all.
    pub(super) fn set_connected(&mut self, id: ServerId, connected: bool) {
        let link = &mut self.links[id.position()];
        if mem::replace(&mut link.connected, connected) != connected {
            self.note(|| if connected { Happened::Connected(id) } else { Happened::Disconnected(id) });
        }
    }

    /// Stops a server.
    pub(super) fn stop(&mut self, id: ServerId) {
        let link = &mut self.links[id.position()];
        if mem::take(&mut link.runs) {
            link.incarnation += 1;
            self.servers.stop(id);
            self.note(|| Happened::Stopped(id));
        }
    }

    /// Starts a server, which does not run, from its disk.
    pub(super) fn start(&mut self, id: ServerId) {
        self.note(|| Happened::Started(id));
        self.make(id);
    }

    fn make(&mut self, id: ServerId) {
        let link = &mut self.links[id.position()];
        link.incarnation += 1;
        link.runs = true;
        link.actions = Actions::default();
        self.applied.started(id);
        self.happen(id, Event::Start);
    }

    /// Lets something happen to the servers. Tasks are not theirs.
    pub(super) fn process(&mut self, planned: Planned) {
        match planned {
            Planned::Wake(_) => {}
            Planned::Request(call) => {
                let link = &self.links[call.to().position()];
                let is_there = link.connected && link.incarnation == call.0.to_incarnation;
                if is_there && !self.applied.has_failed() {
                    self.network.rpcs += 1;
                    self.note(|| Happened::Came(call.clone()));
                    self.happen(call.to(), Event::Request(&call));
                } else {
                    self.note(|| Happened::LostRequest(call));
                }
            }
            // A reply that is on its way is not held up by a cut, but nobody takes it when who asked is no more.
            Planned::Reply(call, reply) => {
                if self.links[call.from().position()].incarnation == call.0.from_incarnation {
                    self.network.bytes += reply.len() as u64;
                    self.note(|| Happened::Heard(call.clone()));
                    self.happen(call.from(), Event::Reply(&call, &reply));
                } else {
                    self.note(|| Happened::LostReply(call));
                }
            }
            Planned::Timer(id, incarnation, number) => {
                if self.links[id.position()].incarnation == incarnation {
                    self.happen(id, Event::Timer(number));
                }
            }
        }
    }

    /// Lets something happen to a running server, and does what it wants to be done. Returns where it has put a command.
    fn happen(&mut self, id: ServerId, event: Event<'_>) -> Option<Index> {
        let now = self.clock.now();
        let link = &mut self.links[id.position()];
        if !link.runs || self.applied.has_failed() {
            return None;
        }
        let mut actions = mem::take(&mut link.actions);
        actions.clear();
        let led = actions.leads.then_some(actions.term);
        if let Err(failure) = self.servers.handle(id, now, event, &mut actions) {
            self.applied.fail(failure);
        }
        if actions.saved {
            self.note(|| Happened::Saved(id));
        }
        for (call, reply) in &actions.replies {
            self.note(|| Happened::Replied(call.clone(), reply.clone()));
        }
        if actions.leads && led != Some(actions.term) {
            let has = |index, command: &[u8]| self.servers.has(id, index, command);
            self.applied.elected(id, actions.term, has);
        }
        for applied in &actions.applied {
            self.note(|| Happened::Applied(id, applied.clone()));
            self.applied.apply(id, actions.term, applied);
        }
        let incarnation = self.links[id.position()].incarnation;
        for (after, number) in actions.wake.drain(..) {
            self.clock.plan(after, Planned::Timer(id, incarnation, number));
        }
        for (to, message) in actions.requests.drain(..) {
            self.request(id, to, message);
        }
        for (call, reply) in actions.replies.drain(..) {
            self.reply(call, reply);
        }
        let taken = actions.taken;
        self.links[id.position()].actions = actions;
        taken
    }

    fn request(&mut self, from: ServerId, to: ServerId, message: Vec<u8>) {
        self.network.sent += 1;
        if self.network.sent > MOST_REQUESTS {
            let (what, got, limit) = (Counted::Requests, self.network.sent, MOST_REQUESTS);
            self.applied.fail(Failure::TooMuch { what, got, limit });
        }
        self.network.bytes += message.len() as u64;
        let [caller, callee] = [from, to].map(|id| &self.links[id.position()]);
        let reachable = caller.connected && callee.connected && callee.runs;
        let (from_incarnation, to_incarnation) = (caller.incarnation, callee.incarnation);
        let (number, now) = (self.network.sent, self.clock.now());
        let sent = self.record.as_mut().map_or(0, |record| record.next(now));
        let call =
            Call(Rc::new(PendingCall { from, to, message, number, sent, from_incarnation, to_incarnation }));
        // The lab's call to a server that cannot be reached fails after up to seven seconds; nobody waits for it here.
        match reachable.then(|| self.network.request()).flatten() {
            Some(delay) => self.clock.plan(delay, Planned::Request(call)),
            None => self.note(|| Happened::LostRequest(call)),
        }
    }

    /// There is no reply if one of the two has been cut off or stopped since the request.
    fn reply(&mut self, call: Call, reply: Vec<u8>) {
        let [caller, callee] = [call.from(), call.to()].map(|id| &self.links[id.position()]);
        let same =
            caller.incarnation == call.0.from_incarnation && callee.incarnation == call.0.to_incarnation;
        let reachable = same && caller.connected && callee.connected;
        match reachable.then(|| self.network.reply()).flatten() {
            Some(delay) => self.clock.plan(delay, Planned::Reply(call, reply)),
            None => self.note(|| Happened::LostReply(call)),
        }
    }

    /// Lets things happen until one of them wakes a task; `None` if nothing will ever happen again.
    pub(super) fn next_task(&mut self) -> Option<TaskId> {
        loop {
            match self.clock.next()? {
                Planned::Wake(task) => return Some(task),
                planned => self.process(planned),
            }
        }
    }

    /// The time now.
    pub(super) fn now(&self) -> Micros {
        self.clock.now()
    }
}
