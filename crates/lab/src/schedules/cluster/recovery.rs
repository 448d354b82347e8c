//! The steps that check progress: a majority is connected, and must catch up with its leader or apply one more command.

use super::SteppedCluster;
use crate::model::failure::Failure;
use crate::model::servers::Event;
use crate::model::stall::{Stall, Straggler};
use crate::network::storm::StormDetector;
use crate::schedules::step::StepRecord;
use raftglass_raft::{ServerId, ServerSet, Term};
use raftglass_sim::Micros;

/// The delay of each message.
const LATENCY: Micros = Micros::from_millis(1);
/// The range of the servers' timeouts by which the deadline is scaled.
const TIMEOUTS: (Micros, Micros) = (Micros::from_millis(600), Micros::from_millis(10_000));
/// The deadline, in timeouts.
const DEADLINE: u64 = 100;
/// Further timeouts for each earlier command, for leaders that repair a log entry by entry.
const DEADLINE_PER_COMMAND: u64 = 2;
/// The deadline for catching up without a command, in timeouts.
const CATCH_UP_DEADLINE: u64 = 20;
/// The deadline of servers that exceed [`MAX_TRAFFIC`], in timeouts.
const BUSY_DEADLINE: u64 = 30;
/// Maximum number of events and requests in one step.
const MAX_TRAFFIC: u64 = 300_000;
/// The factor by which the deadline is shorter in a trial run.
const TRIAL_SPEEDUP: u64 = 12;

/// The state of one step.
struct Recovery {
    servers: ServerSet,
    /// The servers that have applied none of `commands`.
    waiting: ServerSet,
    /// Each leader so far, with its term.
    leaders: Vec<(ServerId, Term)>,
    /// The command that each of `leaders` was given.
    commands: Vec<String>,
    /// Index of the next message that may be delivered.
    next_message: usize,
    storms: StormDetector,
    is_storm: bool,
    /// The elections, commands and applies so far.
    records: Vec<StepRecord>,
}

impl SteppedCluster {
    /// Delivers the new messages among `servers` and fires their timers, until all have applied a new command or the
    /// run has failed. Returns the records of the elections, commands and applies.
    pub(super) fn recover(&mut self, servers: ServerSet, step: u32) -> Vec<StepRecord> {
        let (first_message, traffic, earlier_commands) =
            (self.messages.len(), self.traffic(), self.copies.commands());
        let mut recovery = self.begin_recovery(servers);
        let start = self.now;
        let is_stalled = loop {
            let timeout = self.longest_timeout.clamp(TIMEOUTS.0, TIMEOUTS.1).0;
            let after = |timeouts: u64| {
                start.plus(Micros(timeout * timeouts / if self.is_trial { TRIAL_SPEEDUP } else { 1 }))
            };
            let deadline = after(DEADLINE + DEADLINE_PER_COMMAND * earlier_commands);
            if recovery.waiting.is_empty() || self.safety.has_failed() || recovery.is_storm {
                break recovery.is_storm;
            }
            if self.traffic() - traffic > MAX_TRAFFIC || self.is_exhausted() {
                self.is_progress_unchecked |= self.now < after(BUSY_DEADLINE);
                break self.now >= after(BUSY_DEADLINE);
            }
            let next = self
                .propose_to_new_leader(&mut recovery)
                .or_else(|| self.next_event(&mut recovery, deadline, step));
            let Some(record) = next else {
                self.now = self.now.max(deadline);
                break true;
            };
            recovery.add(record);
        };
        let Recovery { waiting, leaders, commands, is_storm, records, .. } = recovery;
        if is_stalled {
            // A deposed leader can get its command after its successor.
            let leader = leaders.iter().max_by_key(|(_, term)| *term).map(|(leader, _)| *leader);
            let duration = self.now.since(start);
            let mut stall = Stall { servers, duration, is_storm, leader, waiting, waits: Vec::new() };
            stall.explain(self, &self.messages[first_message..], commands.len());
            self.safety.fail(Failure::Stall(Box::new(stall)));
        }
        records
    }

    /// Like [`recover`](Self::recover), but without a command, and only until `servers` have applied what their leader
    /// has. A follower may be ahead of a new leader, which needs a command to commit the entries of earlier terms.
    pub(super) fn catch_up(&mut self, servers: ServerSet, step: u32) -> Vec<StepRecord> {
        let (mut recovery, start, traffic) = (self.begin_recovery(servers), self.now, self.traffic());
        let timeout = self.longest_timeout.clamp(TIMEOUTS.0, TIMEOUTS.1).0;
        let deadline = start.plus(Micros(timeout * (CATCH_UP_DEADLINE + self.copies.commands())));
        let leader = |cluster: &Self| servers.iter().find(|server| cluster.leads(*server));
        let first = leader(self).map(|leader| (leader, self.term(leader), self.safety.last_applied(leader)));
        while let Some((leader, term, applied)) = first
            && let Some(server) = servers.iter().find(|server| self.safety.last_applied(*server) < applied)
            && self.leads(leader)
            && self.term(leader) == term
            && !(self.safety.has_failed() || recovery.is_storm || self.is_exhausted())
            && self.traffic() - traffic <= MAX_TRAFFIC
        {
            let Some(record) = self.next_event(&mut recovery, deadline, step) else {
                self.straggler.get_or_insert(Straggler { server, leader, duration: deadline.since(start) });
                break;
            };
            recovery.add(record);
        }
        recovery.records
    }

    fn begin_recovery(&mut self, servers: ServerSet) -> Recovery {
        let mut recovery = Recovery {
            servers,
            waiting: servers,
            leaders: Vec::new(),
            commands: Vec::new(),
            next_message: self.messages.len(),
            storms: StormDetector::new(self.schedule.servers),
            is_storm: false,
            records: Vec::new(),
        };
        self.resume_timers(&mut recovery);
        recovery
    }

    /// Lets the leaders send first, and sets the overdue timers anew. Otherwise each step would begin with an
    /// election, which hides a leader that is stuck.
    fn resume_timers(&mut self, recovery: &mut Recovery) {
        for server in recovery.servers.iter() {
            let mut record = self.new_record(server);
            if self.leads(server) {
                self.fire_timers(&mut record);
            }
            recovery.add(record);
        }
        for server in recovery.servers.iter() {
            let state = &mut self.states[server.position()];
            let anew =
                |deadline: Micros| if deadline < self.now { self.now.plus(state.delay) } else { deadline };
            state.timers = state.timers.iter().map(|(deadline, id)| (anew(*deadline), *id)).collect();
        }
    }

    /// Gives a command to a leader that has had none, if there is one.
    fn propose_to_new_leader(&mut self, recovery: &mut Recovery) -> Option<StepRecord> {
        let is_new = |server: &ServerId| {
            self.leads(*server) && !recovery.leaders.contains(&(*server, self.term(*server)))
        };
        let leader = recovery.servers.iter().find(is_new)?;
        recovery.leaders.push((leader, self.term(leader)));
        let mut record = self.new_record(leader);
        self.propose(&mut record);
        Some(record)
    }

    /// Processes the next message or timer. Returns `None` if there is none until `deadline`.
    fn next_event(&mut self, recovery: &mut Recovery, deadline: Micros, step: u32) -> Option<StepRecord> {
        let servers = recovery.servers;
        let is_lost = |message: &super::Message| {
            !servers.contains(message.to) || message.is_reply() && !self.awaits(message)
        };
        while self.messages.get(recovery.next_message).is_some_and(is_lost) {
            recovery.next_message += 1;
        }
        let message =
            self.messages.get(recovery.next_message).map(|message| (message.time.plus(LATENCY), message.to));
        let timer = |server: ServerId| Some((self.states[server.position()].timers.first()?.0, server));
        let (time, server) =
            servers.iter().filter_map(timer).chain(message).min().filter(|(time, _)| *time <= deadline)?;
        self.now = self.now.max(time);
        let (mut record, sent) = (self.new_record(server), self.messages.len());
        if message == Some((time, server)) {
            self.deliver(recovery.next_message, step, &mut record);
            recovery.next_message += 1;
        } else if let Some((_, id)) = self.states[server.position()].timers.pop_first() {
            self.dispatch(Event::Timer(id), &mut record);
        }
        for request in
            self.messages[sent..].iter().filter(|message| !message.is_reply() && servers.contains(message.to))
        {
            recovery.is_storm |=
                recovery.storms.count(request.to, self.now, self.copies.commands()).is_some();
        }
        Some(record)
    }
}

impl Recovery {
    fn add(&mut self, record: StepRecord) {
        self.commands.extend(record.command.clone());
        for applied in &record.applied {
            self.storms.on_progress(record.server);
            if self.commands.iter().any(|command| applied.command.as_deref() == Some(command.as_bytes())) {
                self.waiting.remove(record.server);
            }
        }
        if record.became_leader || record.command.is_some() || !record.applied.is_empty() {
            self.records.push(record);
        }
    }
}
