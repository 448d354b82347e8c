//! Records what the servers' answers show and a trace does not: roles, timers and unanswered requests.

use crate::model::failure::Verdict;
use crate::model::milestone::Milestone;
use crate::model::servers::{Actions, Event, Exchange, Servers};
use raftglass_raft::{Command, Index, ServerId, Term};
use raftglass_sim::Micros;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The observations of one run.
#[derive(Default)]
pub(super) struct Observations {
    /// The state of each running server.
    pub(super) servers: BTreeMap<ServerId, ServerState>,
    /// The delivered requests, in the order of delivery.
    pub(super) deliveries: Vec<Delivery>,
    /// The terms in which some server was leader.
    pub(super) led_terms: BTreeSet<Term>,
    /// The term that a request's sender reported after the reply, by sequence number.
    pub(super) replies: BTreeMap<u64, Term>,
    /// Whether any server ever reported a term above 0.
    pub(super) had_term: bool,
    /// The first leader that moved to a higher term and remained leader, with that term.
    pub(super) kept_leader: Option<(ServerId, Term)>,
    /// The commands that leaders accepted, in order.
    pub(super) proposals: Vec<Proposal>,
    /// The elections that timers started, in order.
    pub(super) elections: Vec<Election>,
}

/// A command that a leader accepted.
pub(super) struct Proposal {
    pub(super) leader: ServerId,
    pub(super) term: Term,
    pub(super) index: Index,
    pub(super) command: String,
}

/// A timer event at which a server moved to a higher term.
pub(super) struct Election {
    pub(super) server: ServerId,
    /// Time since the server's start, its previous election or the last request to it, whichever is shortest.
    pub(super) wait: Micros,
}

/// The state of a server since its last start. Assumes one timer per server, which each new one replaces.
#[derive(Default)]
pub(super) struct ServerState {
    pub(super) term: Term,
    pub(super) leads: bool,
    pub(super) applied: Vec<Command>,
    /// The times at which the latest timer was set and expires. Both are the start time if there was none.
    pub(super) timer: (Micros, Micros),
    /// Indexes in `Observations::deliveries` of the requests received since the timer was set.
    since_timer: Vec<usize>,
    /// The time from which [`Election::wait`] counts.
    waits_since: Micros,
}

/// A request that reached its recipient.
pub(super) struct Delivery {
    /// The request's sequence number, as in the trace.
    pub(super) number: u64,
    pub(super) time: Micros,
    /// The term that the recipient reported afterwards.
    pub(super) term: Term,
    /// Whether the recipient gave no reply, but sent a request back.
    pub(super) is_answered_by_request: bool,
    /// The time since which the recipient had no timer, if it had none after this request.
    pub(super) no_timer_since: Option<Micros>,
    /// The time at which a timer from before this request made the recipient leave its term, with that term.
    pub(super) election: Option<(Micros, Term)>,
}

/// A wrapper around servers that records their answers.
pub(super) struct Observer {
    pub(super) servers: Box<dyn Servers>,
    pub(super) observations: Rc<RefCell<Observations>>,
}

#[deny(clippy::missing_trait_methods, reason = "a default method would hide that of the wrapped servers")]
impl Servers for Observer {
    fn handle(&mut self, id: ServerId, now: Micros, event: Event<'_>, actions: &mut Actions) -> Verdict {
        self.servers.handle(id, now, event.clone(), actions)?;
        self.observations.borrow_mut().record(id, now, &event, actions);
        Ok(())
    }

    fn stop(&mut self, id: ServerId) {
        self.observations.borrow_mut().servers.remove(&id);
        self.servers.stop(id);
    }

    fn has(&self, id: ServerId, index: Index, command: &[u8]) -> bool {
        self.servers.has(id, index, command)
    }

    fn has_saved(&self, id: ServerId, command: &str) -> bool {
        self.servers.has_saved(id, command)
    }

    fn history(&self, command: &str) -> Vec<Milestone> {
        self.servers.history(command)
    }

    fn take_exchange(&mut self) -> Option<Exchange> {
        self.servers.take_exchange()
    }
}

impl ServerState {
    /// Returns the time since which no timer is running, if none is at `now`.
    pub(super) fn no_timer_since(&self, now: Micros) -> Option<Micros> {
        Some(self.timer.1).filter(|expiry| *expiry < now)
    }
}

impl Observations {
    fn record(&mut self, id: ServerId, now: Micros, event: &Event<'_>, actions: &Actions) {
        let started = || ServerState { timer: (now, now), waits_since: now, ..ServerState::default() };
        let server = self.servers.entry(id).or_insert_with(started);
        if actions.term > server.term {
            if server.leads && actions.leads {
                self.kept_leader.get_or_insert((id, actions.term));
            }
            if let Event::Timer(_) = event {
                self.elections.push(Election { server: id, wait: now.since(server.waits_since) });
                server.waits_since = now;
                for index in &server.since_timer {
                    self.deliveries[*index].election = Some((now, server.term));
                }
            }
        }
        (server.term, server.leads) = (actions.term, actions.leads);
        self.led_terms.extend(actions.leads.then_some(actions.term));
        if let Event::Reply(call, _) = event {
            self.replies.insert(call.0.number, actions.term);
        }
        self.had_term |= actions.term > Term::ZERO;
        server.applied.extend(actions.applied.iter().filter_map(|applied| applied.command.clone()));
        if let Some((delay, _)) = actions.wake.last() {
            server.timer = (now, now.plus(*delay));
            server.since_timer.clear();
        }
        if let (Event::Command(command), Some(index)) = (event, actions.taken) {
            self.proposals.push(Proposal {
                leader: id,
                term: actions.term,
                index,
                command: (*command).to_owned(),
            });
        }
        if let Event::Request(call) = event {
            server.waits_since = now;
            server.since_timer.extend(actions.wake.is_empty().then_some(self.deliveries.len()));
            let sends_back = actions.requests.iter().any(|(to, _)| *to == call.from());
            self.deliveries.push(Delivery {
                number: call.0.number,
                time: now,
                term: actions.term,
                is_answered_by_request: sends_back && actions.replies.is_empty(),
                no_timer_since: server.no_timer_since(now),
                election: None,
            });
        }
    }
}
