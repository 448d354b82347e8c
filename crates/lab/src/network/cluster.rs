//! The cluster under test: server lifecycle, connectivity and message delivery.

use super::event_log::{EventLog, TraceEvent};
use super::event_queue::EventQueue;
use super::links::Network;
use super::safety::SafetyChecker;
use super::storm::StormDetector;
use crate::model::failure::{Counted, Failure};
use crate::model::servers::{Actions, Call, Event, PendingCall, Servers};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};
use raftglass_sim::Micros;
use std::mem;
use std::rc::Rc;

/// The parameters of one run of a lab test: seed, cluster size, network reliability and tracing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Setup {
    /// Seed of the random number generators.
    pub seed: u64,
    /// Number of servers.
    pub servers: u8,
    /// Whether the network starts without message loss.
    pub reliable: bool,
    /// Whether the run's events are logged, so that they can be exported as a trace.
    pub recorded: bool,
}

/// Maximum number of RPC requests in a run, above which the test fails; no test needs a third of it. Stops
/// servers that resend in a loop without waiting.
const MAX_REQUESTS: u64 = 50_000;

/// The ID of an async task in a test run. Task 0 is the test scenario itself.
pub(crate) type TaskId = usize;

/// An event in the cluster's queue.
pub(crate) enum Scheduled {
    /// Wakes a sleeping async task of the test scenario.
    Wake(TaskId),
    /// Delivers an RPC request to its recipient.
    Request(Call),
    /// Delivers the encoded reply to an RPC request to its caller.
    Reply(Call, Vec<u8>),
    /// Fires a server's timer, unless the server has restarted or stopped since. Holds the server, its
    /// incarnation (count of starts and stops) and the timer ID.
    Timer(ServerId, u32, u64),
}

pub(crate) struct Cluster {
    pub(crate) queue: EventQueue<Scheduled>,
    pub(crate) network: Network,
    pub(crate) safety: SafetyChecker,
    /// The event log, if the run is recorded.
    event_log: Option<EventLog>,
    members: ServerSet,
    states: Vec<ServerState>,
    servers: Box<dyn Servers>,
    storms: StormDetector,
    /// Number of commands that leaders have accepted.
    commands: u64,
}

/// The lab's state for one server.
#[derive(Default)]
struct ServerState {
    running: bool,
    connected: bool,
    /// Count of the server's starts and stops, used to discard timers and messages of an earlier instance.
    incarnation: u32,
    /// The server's output for its latest event, including its term and whether it is leader.
    actions: Actions,
}

impl Cluster {
    /// Creates a cluster whose servers are all started and connected, with empty disks.
    pub(crate) fn new(setup: Setup, servers: Box<dyn Servers>) -> Cluster {
        let state = || ServerState { connected: true, ..ServerState::default() };
        let mut cluster = Cluster {
            queue: EventQueue::new(),
            network: Network::new(setup.seed, setup.reliable),
            safety: SafetyChecker::new(setup.servers),
            event_log: setup.recorded.then(EventLog::default),
            members: ServerSet::up_to(setup.servers),
            states: (0..setup.servers).map(|_| state()).collect(),
            servers,
            storms: StormDetector::new(setup.servers),
            commands: 0,
        };
        for server in cluster.members.iter() {
            cluster.log_event(|| TraceEvent::Started(server));
        }
        for server in cluster.members.iter() {
            cluster.start_instance(server);
        }
        cluster
    }

    /// Appends an event to the event log, if the run is recorded.
    fn log_event(&mut self, make_event: impl FnOnce() -> TraceEvent) {
        let now = self.queue.now();
        if let Some(event_log) = &mut self.event_log {
            event_log.add(now, make_event());
        }
    }

    /// Ends the run and returns its event log, or `None` if the run is not recorded. Messages in flight are
    /// logged as lost.
    pub(crate) fn finish(&mut self) -> Option<EventLog> {
        let (now, mut event_log) = (self.queue.now(), self.event_log.take()?);
        while let Some(scheduled) = self.queue.pop() {
            match scheduled {
                Scheduled::Request(call) => event_log.add(now, TraceEvent::LostRequest(call)),
                Scheduled::Reply(call, _) => event_log.add(now, TraceEvent::LostReply(call)),
                Scheduled::Wake(_) | Scheduled::Timer(..) => {}
            }
        }
        Some(event_log)
    }

    pub(crate) fn servers(&self) -> &dyn Servers {
        &*self.servers
    }

    pub(crate) fn members(&self) -> ServerSet {
        self.members
    }

    pub(crate) fn is_connected(&self, id: ServerId) -> bool {
        self.states[id.position()].connected
    }

    pub(crate) fn is_running(&self, id: ServerId) -> bool {
        self.states[id.position()].running
    }

    /// Returns a server's term and whether it is leader (MIT's `GetState`), or `None` if it is stopped.
    pub(crate) fn state(&self, id: ServerId) -> Option<(Term, bool)> {
        let state = &self.states[id.position()];
        state.running.then_some((state.actions.term, state.actions.leads))
    }

    /// Proposes a command to a server (MIT's `Start`). Returns the new entry's index and term, or `None`
    /// unless the server is a running leader.
    pub(crate) fn propose(&mut self, id: ServerId, command: &str) -> Option<EntryId> {
        let index = self.dispatch(id, Event::Command(command))?;
        self.commands += 1;
        Some(EntryId { index, term: self.states[id.position()].actions.term })
    }

    /// Connects a server to all connected servers, or disconnects it from all.
    pub(crate) fn set_connected(&mut self, id: ServerId, connected: bool) {
        let state = &mut self.states[id.position()];
        if mem::replace(&mut state.connected, connected) != connected {
            self.log_event(
                || if connected { TraceEvent::Connected(id) } else { TraceEvent::Disconnected(id) },
            );
        }
    }

    /// Stops a server if it is running.
    pub(crate) fn stop(&mut self, id: ServerId) {
        let state = &mut self.states[id.position()];
        if mem::take(&mut state.running) {
            state.incarnation += 1;
            self.servers.stop(id);
            self.log_event(|| TraceEvent::Stopped(id));
        }
    }

    /// Starts a stopped server from its disk.
    pub(crate) fn start(&mut self, id: ServerId) {
        self.log_event(|| TraceEvent::Started(id));
        self.start_instance(id);
    }

    fn start_instance(&mut self, id: ServerId) {
        let state = &mut self.states[id.position()];
        state.incarnation += 1;
        state.running = true;
        state.actions = Actions::default();
        self.safety.on_start(id);
        self.dispatch(id, Event::Start);
    }

    /// Delivers a message or fires a timer. Task wake-ups are left to `next_task`.
    pub(crate) fn process(&mut self, scheduled: Scheduled) {
        match scheduled {
            Scheduled::Wake(_) => {}
            Scheduled::Request(call) => {
                let state = &self.states[call.to().position()];
                let reachable = state.connected && state.incarnation == call.0.to_incarnation;
                if reachable && !self.safety.has_failed() {
                    self.network.rpcs += 1;
                    self.log_event(|| TraceEvent::RequestDelivered(call.clone()));
                    self.dispatch(call.to(), Event::Request(&call));
                } else {
                    self.log_event(|| TraceEvent::LostRequest(call));
                }
            }
            // A reply in flight survives a disconnection, but is dropped if the caller has stopped or
            // restarted.
            Scheduled::Reply(call, reply) => {
                if self.states[call.from().position()].incarnation == call.0.from_incarnation {
                    self.network.bytes += reply.len() as u64;
                    self.log_event(|| TraceEvent::ReplyDelivered(call.clone()));
                    self.dispatch(call.from(), Event::Reply(&call, &reply));
                } else {
                    self.log_event(|| TraceEvent::LostReply(call));
                }
            }
            Scheduled::Timer(id, incarnation, number) => {
                if self.states[id.position()].incarnation == incarnation {
                    self.dispatch(id, Event::Timer(number));
                }
            }
        }
    }

    /// Passes an event to a running server and executes its output: timers, messages and applied entries.
    /// Returns the log index if it accepted a command.
    fn dispatch(&mut self, id: ServerId, event: Event<'_>) -> Option<Index> {
        let now = self.queue.now();
        let state = &mut self.states[id.position()];
        if !state.running || self.safety.has_failed() {
            return None;
        }
        let mut actions = mem::take(&mut state.actions);
        actions.clear();
        let (term, led_term) = (actions.term, actions.leads.then_some(actions.term));
        let verdict = match &mut self.event_log {
            Some(event_log) => event_log.handle_and_log(&mut *self.servers, id, now, event, &mut actions),
            None => self.servers.handle(id, now, event, &mut actions),
        };
        if let Err(failure) = verdict {
            self.safety.fail(failure);
        }
        self.safety.on_term(id, term, actions.term);
        if actions.saved {
            self.log_event(|| TraceEvent::Saved(id));
        }
        for (call, reply) in &actions.replies {
            self.log_event(|| TraceEvent::Replied(call.clone(), reply.clone()));
        }
        if actions.leads && led_term != Some(actions.term) {
            let log_contains = |index, command: &[u8]| self.servers.has(id, index, command);
            self.safety.on_elected(id, actions.term, log_contains);
        }
        for applied in &actions.applied {
            self.log_event(|| TraceEvent::Applied(id, applied.clone()));
            self.safety.apply(id, actions.term, applied);
            self.storms.on_progress(id);
        }
        let incarnation = self.states[id.position()].incarnation;
        for (after, number) in actions.wake.drain(..) {
            self.queue.schedule(after, Scheduled::Timer(id, incarnation, number));
        }
        for (to, message) in actions.requests.drain(..) {
            self.send_request(id, to, message);
        }
        for (call, reply) in actions.replies.drain(..) {
            self.send_reply(call, reply);
        }
        let taken = actions.taken;
        self.states[id.position()].actions = actions;
        taken
    }

    fn send_request(&mut self, from: ServerId, to: ServerId, message: Vec<u8>) {
        self.network.sent += 1;
        let (got, storm) = (self.network.sent, self.storms.count(to, self.queue.now(), self.commands));
        if let Some(limit) = storm.or((got > MAX_REQUESTS).then_some(MAX_REQUESTS)) {
            self.safety.fail(Failure::TooMuch { what: Counted::Requests, got, limit });
        }
        self.network.bytes += message.len() as u64;
        let [caller, callee] = [from, to].map(|id| &self.states[id.position()]);
        let reachable = caller.connected && callee.connected && callee.running;
        let (from_incarnation, to_incarnation) = (caller.incarnation, callee.incarnation);
        let (number, now) = (self.network.sent, self.queue.now());
        let sent = self.event_log.as_mut().map_or(0, |event_log| event_log.next_timestamp(now));
        let call =
            Call(Rc::new(PendingCall { from, to, message, number, sent, from_incarnation, to_incarnation }));
        // In MIT's lab, a call to an unreachable server fails after up to seven seconds. Here it is just
        // lost.
        match reachable.then(|| self.network.request_delay()).flatten() {
            Some(delay) => self.queue.schedule(delay, Scheduled::Request(call)),
            None => self.log_event(|| TraceEvent::LostRequest(call)),
        }
    }

    /// Sends a reply, or drops it if either server is disconnected or has stopped since the request.
    fn send_reply(&mut self, call: Call, reply: Vec<u8>) {
        let [caller, callee] = [call.from(), call.to()].map(|id| &self.states[id.position()]);
        let same_instances =
            caller.incarnation == call.0.from_incarnation && callee.incarnation == call.0.to_incarnation;
        let reachable = same_instances && caller.connected && callee.connected;
        match reachable.then(|| self.network.reply_delay()).flatten() {
            Some(delay) => self.queue.schedule(delay, Scheduled::Reply(call, reply)),
            None => self.log_event(|| TraceEvent::LostReply(call)),
        }
    }

    /// Processes events until one wakes a task of the test scenario, and returns that task. Returns `None` if
    /// the queue runs empty.
    pub(crate) fn next_task(&mut self) -> Option<TaskId> {
        loop {
            match self.queue.pop()? {
                Scheduled::Wake(task) => return Some(task),
                scheduled => self.process(scheduled),
            }
        }
    }

    /// Returns the current virtual time.
    pub(crate) fn now(&self) -> Micros {
        self.queue.now()
    }
}
