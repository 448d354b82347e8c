//! A cluster in which nothing happens except the steps of a schedule.

mod copies;
mod message;
mod recovery;

pub(super) use message::Message;

use super::step::{Action, Address, Delivery, Schedule, Step, StepRecord};
use super::{MAX_TRAFFIC, NewServers};
use crate::model::failure::Failure;
use crate::model::servers::{Actions, Call, Event, PendingCall, Servers};
use crate::model::stall::Straggler;
use crate::network::event_log::{EventLog, TraceEvent};
use crate::network::safety::SafetyChecker;
use crate::verdicts::harm::Harm;
use copies::Copies;
use raftglass_raft::{ServerId, ServerSet, Term};
use raftglass_sim::Micros;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::rc::Rc;

/// The virtual time that each step takes.
const STEP_DURATION: Micros = Micros::from_millis(1);
/// Maximum number of timers that one step fires. Enough for ticks of 10 ms and an election timeout of 5 s.
const MAX_TIMERS_PER_STEP: usize = 600;
/// Maximum number of all events and requests in a run, including those that [`MAX_TRAFFIC`] leaves out.
const MAX_TOTAL_TRAFFIC: u64 = 1_000_000;
/// The longest timer that is taken for a tick or for deferred work, and not for an election timeout.
const MAX_TICK: Micros = Micros::from_millis(100);

pub(super) struct SteppedCluster {
    servers: Box<dyn Servers>,
    states: Vec<ServerState>,
    now: Micros,
    safety: SafetyChecker,
    event_log: EventLog,
    /// The steps that have taken effect.
    schedule: Schedule,
    records: Vec<StepRecord>,
    /// Every message that was sent, in order.
    messages: Vec<Message>,
    /// The index of each message in `messages`.
    addresses: BTreeMap<Address, usize>,
    /// For each delivered call, by its number, the step that delivered it.
    delivering_steps: BTreeMap<u64, u32>,
    calls: u64,
    events: u64,
    /// The events and calls that do not count towards [`MAX_TRAFFIC`].
    free_traffic: u64,
    copies: Copies,
    /// The longest time that a server has waited, or has asked to.
    longest_timeout: Micros,
    /// The last server that became leader.
    pub(super) latest_leader: Option<ServerId>,
    /// The number of steps after which the answers first looked suspicious.
    pub(super) steps_to_lead: Option<usize>,
    /// Whether a check of progress was cut short.
    pub(super) is_progress_unchecked: bool,
    /// Whether a stall is declared early. Another run must then confirm it.
    pub(super) is_trial: bool,
    /// The first follower that did not catch up without a new command.
    pub(super) straggler: Option<Straggler>,
}

#[derive(Default)]
struct ServerState {
    /// The number of starts. A server first starts when a step needs it, which saves a process.
    incarnation: u32,
    /// The deadline and ID of each timer.
    timers: BTreeSet<(Micros, u64)>,
    /// The delay of the latest timer.
    delay: Micros,
    /// The servers from which a message of the current term has arrived.
    heard: ServerSet,
    /// The number of the server's latest event.
    last_event: u64,
    actions: Actions,
}

impl SteppedCluster {
    pub(super) fn new(seed: u64, servers: u8, new_servers: NewServers<'_>) -> SteppedCluster {
        let mut event_log = EventLog::default();
        for server in ServerSet::up_to(servers).iter() {
            event_log.add(Micros::ZERO, TraceEvent::Started(server));
        }
        SteppedCluster {
            servers: new_servers(seed, servers),
            states: (0..servers).map(|_| ServerState::default()).collect(),
            now: Micros::ZERO,
            safety: SafetyChecker::new(servers),
            event_log,
            schedule: Schedule { seed, servers, steps: Vec::new() },
            records: Vec::new(),
            messages: Vec::new(),
            addresses: BTreeMap::new(),
            delivering_steps: BTreeMap::new(),
            calls: 0,
            events: 0,
            free_traffic: 0,
            copies: Copies::default(),
            longest_timeout: Micros::ZERO,
            latest_leader: None,
            steps_to_lead: None,
            is_progress_unchecked: false,
            is_trial: false,
            straggler: None,
        }
    }

    pub(super) fn members(&self) -> ServerSet {
        ServerSet::up_to(self.schedule.servers)
    }

    pub(super) fn term(&self, server: ServerId) -> Term {
        self.states[server.position()].actions.term
    }

    pub(super) fn leads(&self, server: ServerId) -> bool {
        self.states[server.position()].actions.leads
    }

    pub(super) fn messages(&self) -> &[Message] {
        &self.messages
    }

    pub(super) fn records(&self) -> &[StepRecord] {
        &self.records
    }

    pub(super) fn now(&self) -> Micros {
        self.now
    }

    /// Returns the number of the latest step, or 0.
    pub(super) fn last_step(&self) -> u32 {
        self.schedule.steps.last().map_or(0, |step| step.number)
    }

    pub(super) fn has_timer(&self, server: ServerId) -> bool {
        !self.states[server.position()].timers.is_empty()
    }

    /// Returns whether a server counts ticks or has deferred work, to judge by its timer.
    pub(super) fn has_short_timer(&self, server: ServerId) -> bool {
        self.has_timer(server) && self.states[server.position()].delay <= MAX_TICK
    }

    fn traffic(&self) -> u64 {
        self.events + self.calls
    }

    fn is_exhausted(&self) -> bool {
        self.traffic() > MAX_TOTAL_TRAFFIC
    }

    pub(super) fn has_reached_limit(&self) -> bool {
        self.traffic() - self.free_traffic > MAX_TRAFFIC || self.is_exhausted()
    }

    /// Executes a step and returns its record, or `None` if it cannot take effect.
    pub(super) fn execute(&mut self, step: Step) -> Option<&StepRecord> {
        let checks_progress = matches!(step.action, Action::Connect(_));
        let is_allowed = if checks_progress { !self.is_exhausted() } else { !self.has_reached_limit() };
        self.is_progress_unchecked |= checks_progress && !is_allowed;
        let server = self.acting_server(step.action).filter(|_| is_allowed && !self.safety.has_failed())?;
        self.now = self.now.plus(STEP_DURATION);
        self.schedule.steps.push(step);
        let term = self.term(server);
        let mut record = self.new_record(server);
        match step.action {
            Action::Timer(_) => self.fire_timers(&mut record),
            Action::Command(_) => self.propose(&mut record),
            Action::Restart(_) => {
                self.servers.stop(server);
                self.event_log.add(self.now, TraceEvent::Stopped(server));
                self.event_log.add(self.now, TraceEvent::Started(server));
                self.start(&mut record);
            }
            Action::Deliver(address) => self.deliver(self.addresses[&address], step.number, &mut record),
            Action::Connect(servers) | Action::CatchUp(servers) => {
                let counted = self.traffic() - self.free_traffic;
                record.parts = match checks_progress {
                    true => self.recover(servers, step.number),
                    false => self.catch_up(servers, step.number),
                };
                self.free_traffic = self.traffic() - counted;
            }
        }
        record.new_term = Some(self.term(server)).filter(|new| *new > term);
        record.time = self.now;
        if self.steps_to_lead.is_none() && self.is_suspicious(&record) {
            self.steps_to_lead = Some(self.records.len() + 1);
        }
        self.records.push(record);
        self.records.last()
    }

    /// Returns the record for the next event of `server`, and starts the server if it has not run yet.
    fn new_record(&mut self, server: ServerId) -> StepRecord {
        let mut record = StepRecord {
            server,
            time: self.now,
            request: None,
            command: None,
            new_term: None,
            became_leader: false,
            saved: false,
            applied: Vec::new(),
            parts: Vec::new(),
            timestamp: self.event_log.next_timestamp(self.now),
        };
        if self.states[server.position()].incarnation == 0 {
            self.start(&mut record);
        }
        record
    }

    fn propose(&mut self, record: &mut StepRecord) {
        let command = self.copies.new_command(record.server, self.events);
        self.dispatch(Event::Command(&command), record);
        record.command = Some(command);
    }

    /// Returns the server to which an action gives an event, or `None` if the action is impossible now.
    fn acting_server(&self, action: Action) -> Option<ServerId> {
        let state = |server: ServerId| self.states.get(server.position());
        match action {
            Action::Timer(server) => state(server).map(|_| server),
            Action::Command(server) => state(server)?.actions.leads.then_some(server),
            Action::Restart(server) => (state(server)?.incarnation > 0).then_some(server),
            Action::Deliver(address) => {
                let message = self.messages.get(*self.addresses.get(&address)?)?;
                (!message.is_reply() || self.awaits(message)).then_some(message.to)
            }
            Action::Connect(servers) | Action::CatchUp(servers) => {
                let exist = servers.iter().all(|server| state(server).is_some());
                servers.iter().next().filter(|_| exist && servers.len() >= self.members().majority())
            }
        }
    }

    /// Returns whether a reply can still arrive. It reaches only the process that sent the request, and only once.
    pub(super) fn awaits(&self, reply: &Message) -> bool {
        !reply.is_delivered && self.states[reply.to.position()].incarnation == reply.call.0.from_incarnation
    }

    fn start(&mut self, record: &mut StepRecord) {
        let state = &mut self.states[record.server.position()];
        *state = ServerState { incarnation: state.incarnation + 1, ..ServerState::default() };
        self.safety.on_start(record.server);
        self.dispatch(Event::Start, record);
    }

    fn fire_timers(&mut self, record: &mut StepRecord) {
        let server = record.server;
        let progress = |cluster: &Self| (cluster.messages.len(), cluster.term(server), cluster.leads(server));
        let (before, start) = (progress(self), self.now);
        for _ in 0..MAX_TIMERS_PER_STEP {
            let Some((deadline, id)) = self.states[server.position()].timers.pop_first() else { return };
            self.now = self.now.max(deadline);
            self.dispatch(Event::Timer(id), record);
            if progress(self) != before || self.safety.has_failed() {
                self.longest_timeout = self.longest_timeout.max(self.now.since(start));
                return;
            }
            self.free_traffic += 1;
        }
    }

    /// Delivers the message at `index` of `messages`.
    fn deliver(&mut self, index: usize, step: u32, record: &mut StepRecord) {
        let (message, state) = (&mut self.messages[index], &mut self.states[record.server.position()]);
        if message.term == state.actions.term {
            state.heard.insert(message.from);
        }
        let (rpc, args) = (message.rpc().to_owned(), message.excerpt());
        let is_duplicate = mem::replace(&mut message.is_delivered, true);
        let mut call = message.call.clone();
        if let Some(reply) = message.reply.clone() {
            self.event_log.add(self.now, TraceEvent::ReplyDelivered(call.clone()));
            return self.dispatch(Event::Reply(&call, &reply), record);
        }
        if is_duplicate {
            // In the trace, a duplicate is another call that was sent at the same time.
            self.calls += 1;
            call = Call(Rc::new(PendingCall {
                number: self.calls,
                message: call.message().to_vec(),
                ..*call.0
            }));
        }
        self.delivering_steps.insert(call.0.number, step);
        self.event_log.add(self.now, TraceEvent::RequestDelivered(call.clone()));
        let sent = self.messages.len();
        self.dispatch(Event::Request(&call), record);
        let reply = self.messages[sent..].iter().find(|message| message.is_reply()).map(Message::excerpt);
        record.request =
            Some(Delivery { from: call.from(), rpc, call: call.0.number, is_duplicate, args, reply });
    }

    /// Gives an event to the server of `record`. A timer without a delay continues the work on the same event, such
    /// as a write.
    fn dispatch(&mut self, event: Event<'_>, record: &mut StepRecord) {
        let mut due = self.handle(event, record);
        while let Some(id) = due.pop().filter(|_| !self.is_exhausted()) {
            due.extend(self.handle(Event::Timer(id), record));
        }
    }

    /// Gives an event to the server of `record`, checks its output, and keeps its messages and timers. Returns the
    /// IDs of the timers without a delay, last first.
    fn handle(&mut self, event: Event<'_>, record: &mut StepRecord) -> Vec<u64> {
        if self.safety.has_failed() {
            return Vec::new();
        }
        self.events += 1;
        let (server, now, sent) = (record.server, self.now, self.messages.len());
        let mut actions = mem::take(&mut self.states[server.position()].actions);
        actions.clear();
        let (term, led_term) = (actions.term, actions.leads.then_some(actions.term));
        if let Err(failure) =
            self.event_log.handle_and_log(&mut *self.servers, server, now, event, &mut actions)
        {
            self.safety.fail(failure);
        }
        self.safety.on_term(server, term, actions.term);
        if actions.saved {
            record.saved = true;
            self.event_log.add(now, TraceEvent::Saved(server));
        }
        for (call, reply) in actions.replies.drain(..) {
            self.event_log.add(now, TraceEvent::Replied(call.clone(), reply.clone()));
            let address = Address::Reply(self.delivering_steps.get(&call.0.number).copied().unwrap_or(0));
            let (to, term, reply) = (call.from(), actions.term, Some(reply));
            self.keep(Message {
                address,
                from: server,
                to,
                term,
                time: now,
                is_delivered: false,
                call,
                reply,
            });
        }
        if actions.leads && led_term != Some(actions.term) {
            (record.became_leader, self.latest_leader) = (true, Some(server));
            self.safety
                .on_elected(server, actions.term, |index, command| self.servers.has(server, index, command));
        }
        for applied in actions.applied.drain(..) {
            self.event_log.add(now, TraceEvent::Applied(server, applied.clone()));
            self.safety.apply(server, actions.term, &applied);
            record.applied.push(applied);
        }
        for (to, message) in actions.requests.drain(..) {
            self.send_request(server, to, actions.term, message);
        }
        let (at_once, later): (Vec<_>, Vec<_>) = actions.wake.drain(..).partition(|(after, _)| after.0 == 0);
        self.track_copies(server, actions.saved, sent);
        let state = &mut self.states[server.position()];
        state.delay = later.last().map_or(state.delay, |(after, _)| *after);
        state.last_event = self.events;
        if actions.term != term {
            state.heard = ServerSet::EMPTY;
        }
        self.longest_timeout = self.longest_timeout.max(state.delay);
        state.timers.extend(later.into_iter().map(|(after, id)| (now.plus(after), id)));
        state.actions = actions;
        at_once.into_iter().rev().map(|(_, id)| id).collect()
    }

    fn send_request(&mut self, from: ServerId, to: ServerId, term: Term, message: Vec<u8>) {
        self.calls += 1;
        let (number, sent) = (self.calls, self.event_log.next_timestamp(self.now));
        let [from_incarnation, to_incarnation] = [from, to].map(|id| self.states[id.position()].incarnation);
        let call =
            Call(Rc::new(PendingCall { from, to, message, number, sent, from_incarnation, to_incarnation }));
        let step = self.last_step();
        let address = |position| Address::Request { step, to, position };
        let position = match self.addresses.range(address(0)..=address(u32::MAX)).next_back() {
            Some((Address::Request { position, .. }, _)) => position + 1,
            _ => 0,
        };
        self.keep(Message {
            address: address(position),
            from,
            to,
            term,
            time: self.now,
            is_delivered: false,
            call,
            reply: None,
        });
    }

    fn keep(&mut self, message: Message) {
        self.addresses.insert(message.address, self.messages.len());
        self.messages.push(message);
    }

    /// Returns the history of the commands that the run's failure concerns.
    pub(super) fn harm(&self) -> Option<Harm> {
        Harm::of(&self.safety.verdict().err()?, &*self.servers, self.members())
    }

    /// Ends the run. Messages that were not delivered are logged as lost.
    pub(super) fn finish(mut self) -> (Schedule, Vec<StepRecord>, Option<Failure>, EventLog) {
        let lost = self.messages.into_iter().filter(|message| !message.is_delivered);
        let (replies, requests): (Vec<_>, Vec<_>) = lost.partition(Message::is_reply);
        self.event_log.add_lost_requests(requests.into_iter().map(|request| request.call));
        for reply in replies {
            self.event_log.add(self.now, TraceEvent::LostReply(reply.call));
        }
        (self.schedule, self.records, self.safety.verdict().err(), self.event_log)
    }
}
