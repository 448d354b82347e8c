//! Checks one server's replies by searching for an order of its handlers in which Figure 2 yields every
//! observed reply.
//!
//! Each handler is assumed to take effect atomically at some point between its start and its end, because it
//! holds the server's lock. Overlapping handlers may therefore have run in any order. The orders are explored
//! together, as a set of hypotheses about the server's state, and each observed reply eliminates the
//! hypotheses that cannot produce it.

mod index_bounds;
mod mismatch;
mod open_requests;
pub(crate) mod possible_state;
mod sender_state;
pub(crate) mod server_timeline;
mod transitions;

use super::known_commit::{KnownCommit, commit_as_leader};
use crate::facts::Facts;
use crate::model::{Call, Condition, Fault, Reply, Request, SkipReason, Verdict};
use open_requests::OpenRequests;
use possible_state::{PossibleState, StateKey};
use raftglass_raft::{Index, Log, Message, ServerId, Term};
use sender_state::{hidden_explanation, request_fault, state_after_sending};
use server_timeline::{ServerEvent, server_events};
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use transitions::{explain_refusal, next_states, next_states_without_reply};

/// Maximum number of hypotheses (possible states) kept per server. Dropping any beyond it sets `lost_track`,
/// which suppresses faults.
const MAX_HYPOTHESES: usize = 64;
/// Maximum number of hypotheses (possible states) that are tried with other orders of concurrent handlers to
/// explain one reply. Exceeding it sets `lost_track`, which suppresses faults.
const MAX_ORDERINGS: usize = 2_000;
/// Budget for the search over handler orders: each server may try
/// `ORDERINGS_PER_EVENT * (events + MAX_ORDERINGS)` states in a test with that many events.
const ORDERINGS_PER_EVENT: usize = 8;
/// Maximum number of concurrent RPC handlers (those with the lowest event indexes) that the search tries as
/// having taken effect early.
pub(crate) const MAX_RUNNING_HANDLERS: usize = 16;
/// Maximum number of hypotheses (possible states) that a request without a reply still splits in two.
const MAX_SPLIT_HYPOTHESES: usize = 8;

/// A possible state of the server, with the running handlers that have already taken effect in it.
#[derive(Clone, Debug)]
pub(crate) struct Hypothesis {
    /// Server state after all ended handlers and those in `applied_early`.
    state: PossibleState,
    /// Running handlers that have already taken effect, sorted by event index, each with whether its reply
    /// needs an unrecorded event.
    applied_early: Vec<(usize, bool)>,
}

impl Hypothesis {
    /// Returns the key by which hypotheses are deduplicated.
    fn key(&self) -> (StateKey, Vec<(usize, bool)>) {
        (self.state.key(), self.applied_early.clone())
    }
}

/// Replays the events of one server, tracks its possible states, and checks its replies and its RequestVotes.
pub(crate) struct ReplyChecker<'a> {
    facts: &'a Facts<'a>,
    pub(crate) server: ServerId,
    /// Possible states of the server that are consistent with the events so far. Empty while its state is
    /// unknown.
    hypotheses: Vec<Hypothesis>,
    /// Event indexes of the handlers that have started but not ended.
    running: BTreeSet<usize>,
    /// The requests that got no reply, or were acknowledged only in part.
    open: OpenRequests,
    /// Number of states that the search over handler orders may still try for this server.
    orderings_left: usize,
    /// Event indexes of the handlers that were running at a crash. Their replies are assumed undelivered and
    /// get no verdict.
    interrupted: BTreeSet<usize>,
    /// Whether the server has crashed, and has not started since. Without start events, a reply counts as a start.
    is_down: bool,
    /// Whether replies may still come from a crashed process: no start or request has followed the crash.
    may_be_down: bool,
    /// Whether a start event has been seen. Any further start is a restart.
    has_started: bool,
    /// Whether the true state may be missing from `hypotheses`, because of a search limit or a possible
    /// unrecorded event.
    ///
    /// While set, an unexplained reply is `Unsure` instead of `Fault::Answer`, and sent requests are not
    /// checked. A reply that a hypothesis explains is still `Right`. Cleared by a start with a recorded
    /// state, or when the server accepts a non-empty AppendEntries without assumptions while no other handler
    /// is running.
    lost_track: bool,
    /// Whether `lost_track` has been set since the last restart, and was not set before it.
    lost_track_at_restart: bool,
    /// The states in which an unrecorded crash may have left the disk, and whether that list is incomplete.
    stopping_states: BTreeMap<StateKey, PossibleState>,
    lost_track_while_stopping: bool,
    /// Upper bound, over time, on the commit index that the server can have learned from requests.
    pub(crate) known_commit: KnownCommit,
    /// Upper bound on the commit index that the server can have reached as leader.
    max_leader_commit: Index,
    /// For each AppendEntries whose reply is positive or names an index, by event index: the last index up to
    /// which the server's log may match the leader's.
    pub(crate) matched: BTreeMap<usize, Index>,
    /// Event index of the first reply that fits no state from before a restart, but cannot be blamed.
    pub(crate) unjudged_contradiction: Option<usize>,
    /// Event index of the first rejection that only a snapshot explains.
    pub(crate) excused_by_snapshot: Option<usize>,
    /// Verdicts so far, each with its event index.
    pub(crate) verdicts: Vec<(usize, Verdict)>,
    /// Event indexes of the RequestVotes that fit no known state but may be correct, each with the reason.
    pub(crate) unchecked_requests: Vec<(usize, SkipReason)>,
}

impl<'a> ReplyChecker<'a> {
    /// Replays all events of `server` and returns the finished checker. Awaits `pause` before each event, to
    /// let other tasks run.
    pub(crate) async fn run(
        facts: &'a Facts<'a>,
        server: ServerId,
        pause: &mut impl AsyncFnMut(),
    ) -> ReplyChecker<'a> {
        let mut checker = ReplyChecker::new(facts, server);
        for (time, server_event) in server_events(facts.test, server, facts.test.blur) {
            pause().await;
            checker.step(time, server_event);
        }
        checker
    }

    /// Creates a checker. The initial state is term 0 with an empty log if `Facts::starts_fresh` is set, and
    /// unknown otherwise.
    pub(crate) fn new(facts: &'a Facts<'a>, server: ServerId) -> ReplyChecker<'a> {
        let mut checker = ReplyChecker {
            facts,
            server,
            hypotheses: Vec::new(),
            running: BTreeSet::new(),
            open: OpenRequests::default(),
            orderings_left: ORDERINGS_PER_EVENT * (facts.test.events.len() + MAX_ORDERINGS),
            interrupted: BTreeSet::new(),
            is_down: false,
            may_be_down: false,
            has_started: false,
            lost_track: false,
            lost_track_at_restart: false,
            stopping_states: BTreeMap::new(),
            lost_track_while_stopping: false,
            known_commit: KnownCommit::default(),
            max_leader_commit: Index::ZERO,
            matched: BTreeMap::new(),
            unjudged_contradiction: None,
            excused_by_snapshot: None,
            verdicts: Vec::new(),
            unchecked_requests: Vec::new(),
        };
        if facts.starts_fresh {
            checker.reset_to(PossibleState::new(facts, server, Term::ZERO, None, Log::default()));
        }
        // Some or all servers begin with these entries, and may take them for committed.
        if let Some(log) = &facts.bootstrap {
            let state = PossibleState::new(facts, server, log.last().term, None, log.clone());
            checker.hypotheses.insert(0, Hypothesis { state, applied_early: Vec::new() });
            checker.known_commit.add(0, log.last_index());
        }
        checker
    }

    /// Advances the checker by one event at `time`, in microseconds. Events must come in the order of
    /// `server_events`.
    pub(crate) fn step(&mut self, time: u64, server_event: ServerEvent) {
        self.lost_track |= self.facts.may_have_crashed(self.server, time);
        self.lost_track_at_restart &= self.lost_track;
        if self.facts.may_be_stopping(self.server, time) && !self.lost_track_while_stopping {
            self.stopping_states.extend(self.hypotheses.iter().map(|it| (it.state.key(), it.state.clone())));
            self.lost_track_while_stopping =
                self.lost_track || self.hypotheses.is_empty() || self.stopping_states.len() > MAX_HYPOTHESES;
        }
        match server_event {
            ServerEvent::HandlerStart(event) => match self.call(event) {
                Some(call) if call.delivered_after.is_some() => self.on_unanswered(call),
                Some(call) if call.handled().is_none() => {
                    self.assume_commit_learned(call);
                    self.running.insert(event);
                }
                _ => _ = self.running.insert(event),
            },
            ServerEvent::Send(event) => self.on_send(event),
            ServerEvent::HandlerEnd(event) => {
                let Some(call) = self.call(event) else { return };
                if call.is_partly_acknowledged() {
                    self.add_open_request(call);
                }
                self.on_handler_end(event, time);
                if self.open.is_log_uncertain() {
                    self.assume_commit_learned(call);
                }
                self.matched.extend(self.match_index(call).map(|index| (event, index)));
                self.open.settle(call);
            }
            ServerEvent::Crash => self.on_crash(),
            ServerEvent::Start => {
                let was_lost = self.lost_track;
                // Without the time of the crash, the last replies may have come after it, and not be on disk.
                for state in mem::take(&mut self.stopping_states).into_values() {
                    self.hypotheses.push(Hypothesis { state, applied_early: Vec::new() });
                }
                self.lost_track |= mem::take(&mut self.lost_track_while_stopping);
                // The first start may precede the trace.
                let has_run = |state: &PossibleState| state.server.term() > Term::ZERO;
                if self.has_started || self.facts.bootstrap.is_none() && self.possible_states().any(has_run) {
                    self.on_crash();
                    self.on_restart();
                }
                (self.has_started, self.is_down, self.may_be_down) = (true, false, false);
                self.load_recorded_state(time);
                self.lost_track_at_restart |= self.lost_track && !was_lost;
            }
        }
    }

    /// Replaces all hypotheses (possible states) with the state that the trace records for a start at `time`,
    /// in microseconds. Does nothing if `Test::told` has no such state.
    fn load_recorded_state(&mut self, time: u64) {
        let Some(recorded) = self.facts.recorded_start(self.server, time) else { return };
        self.lost_track = false;
        if recorded.condition == Condition::Unknown {
            return self.hypotheses.clear();
        }
        self.reset_to(PossibleState::new(
            self.facts,
            self.server,
            recorded.term,
            recorded.vote,
            recorded.log.clone(),
        ));
        self.known_commit.add(time, recorded.commit_index);
    }

    /// Returns the states that the server may be in after the events so far.
    pub(crate) fn possible_states(&self) -> impl Iterator<Item = &PossibleState> {
        self.hypotheses.iter().map(|hypothesis| &hypothesis.state)
    }

    /// Returns whether a pending request without a recorded reply has a term above `term`, which the server
    /// may have adopted.
    pub(crate) fn may_have_left_term(&self, term: Term) -> bool {
        let running = self.running.iter().filter_map(|event| self.call(*event));
        running
            .filter(|call| call.handled().is_none())
            .filter_map(Call::parties)
            .any(|(.., request_term)| request_term > term)
            || self.open.term > term
    }

    /// Returns whether the server is up. If the test has no start events, it counts as up from the beginning.
    pub(crate) fn is_up(&self) -> bool {
        !self.is_down && (self.has_started || !self.facts.has_starts)
    }

    /// Makes `state` the only possible state of the server.
    fn reset_to(&mut self, state: PossibleState) {
        self.hypotheses = vec![Hypothesis { state, applied_early: Vec::new() }];
    }

    fn call(&self, event: usize) -> Option<&'a Call> {
        self.facts.test.call(event)
    }

    /// Records that the effect of `call` is unknown, unless the server has certainly left its term.
    fn add_open_request(&mut self, call: &Call) {
        let current = self.possible_states().map(|state| state.server.term()).min();
        if call.parties().map(|(.., term)| term) >= current {
            let had = self.possible_states().map(|state| state.server.log().last()).max();
            self.open.add(call, had.unwrap_or_default());
            self.assume_commit_learned(call);
        }
    }

    /// Handles the delivery of a request that gets no reply. The states with and without its entries are kept, so
    /// that later replies can be verified.
    fn on_unanswered(&mut self, call: &Call) {
        self.add_open_request(call);
        if call.prev_log().is_some() && self.hypotheses.len() <= MAX_SPLIT_HYPOTHESES {
            for Hypothesis { state, applied_early } in self.hypotheses.clone() {
                let after = next_states_without_reply(self.facts, &state, call).pop();
                self.hypotheses.extend(after.map(|(state, _)| Hypothesis { state, applied_early }));
            }
            self.dedup();
        }
    }

    /// Handles a crash. Each running handler may or may not have reached the disk, so both results are kept.
    fn on_crash(&mut self) {
        let running = mem::take(&mut self.running);
        for event in &running {
            if let Some(call) = self.call(*event) {
                self.assume_commit_learned(call);
            }
        }
        for event in running.iter().take(MAX_RUNNING_HANDLERS) {
            let Some(call) = self.call(*event) else { continue };
            let after = |state: &PossibleState| match call.handled() {
                Some(_) => next_states(self.facts, state, call, self.max_snapshot_index()),
                None => next_states_without_reply(self.facts, state, call),
            };
            let done: Vec<Hypothesis> = self
                .hypotheses
                .iter()
                .filter(|hypothesis| hypothesis.applied_early.iter().all(|(early, _)| early != event))
                .flat_map(|hypothesis| after(&hypothesis.state))
                .map(|(state, _)| Hypothesis { state, applied_early: Vec::new() })
                .collect();
            self.hypotheses.extend(done);
            self.dedup();
        }
        self.interrupted.extend(running);
        self.hypotheses.iter_mut().for_each(|hypothesis| hypothesis.applied_early.clear());
        (self.is_down, self.may_be_down) = (true, true);
        self.dedup();
    }

    /// Reduces each possible state of the server to its persistent part: term, vote and log.
    fn on_restart(&mut self) {
        // A leader may send entries before they are durable on its own disk, and lose them in a crash.
        let leads = |hypothesis: &Hypothesis| self.facts.leads(self.server, hypothesis.state.server.term());
        self.lost_track |= self.hypotheses.iter().any(leads);
        for hypothesis in &mut self.hypotheses {
            hypothesis.state = hypothesis.state.restarted(self.facts);
        }
    }

    /// Removes duplicate hypotheses (possible states), and drops those beyond `MAX_HYPOTHESES`.
    fn dedup(&mut self) {
        let mut seen = BTreeSet::new();
        self.hypotheses.retain(|hypothesis| seen.insert(hypothesis.key()));
        if self.hypotheses.len() > MAX_HYPOTHESES {
            self.hypotheses.truncate(MAX_HYPOTHESES);
            self.lost_track = true;
        }
    }

    /// Checks the reply of the handler with event index `event`, which ends at `time` in microseconds, and
    /// keeps only the hypotheses (possible states) that explain it.
    ///
    /// The reply is `Right` if some hypothesis explains it without an unrecorded event, and the log is not
    /// awaiting a snapshot in every remaining one. Hypotheses that need an unrecorded event survive only if
    /// there are no others, and make the reply `Unsure`. An explained reply can still be a `Fault::OldTerm`.
    /// Handlers that span a crash or the end of the test get no verdict.
    fn on_handler_end(&mut self, event: usize, time: u64) {
        self.running.remove(&event);
        let Some(call) = self.call(event) else { return };
        let Some((_, observed)) = call.handled() else { return };
        let after_test_end = self.facts.test.end.is_some_and(|end| end <= time);
        if self.interrupted.remove(&event) || after_test_end {
            // The tester only disconnects a "crashed" server. It keeps running and may apply what this
            // request commits.
            return self.assume_commit_learned(call);
        }
        let was_down = self.is_down;
        // If the trace records this server's starts, only the next one ends its crash.
        self.is_down &= self.has_started;
        if was_down {
            // A reply after a crash means that a start line is missing, or that the server is still shutting
            // down and this change may never become durable. Keep the states both with and without the
            // change.
            self.on_restart();
            self.lost_track = true;
        }
        let without_change = if was_down { self.hypotheses.clone() } else { Vec::new() };
        if self.hypotheses.is_empty() {
            self.assume_commit_learned(call);
            self.init_from_reply(call, observed);
            return self.verdicts.push((event, Verdict::Unsure));
        }
        let after = self.explore_orderings(event, call);
        // An empty or unexplained reply does not show what the server did with the request.
        if after.is_empty() || observed == Reply::default() {
            self.assume_commit_learned(call);
        }
        if after.is_empty() {
            if self.lost_track_at_restart {
                self.unjudged_contradiction.get_or_insert(event);
            }
            let verdict = match self.on_mismatch(call, observed) {
                Verdict::Wrong(fault) if self.open.may_explain(&fault) => Verdict::Unsure,
                verdict => verdict,
            };
            self.hypotheses.extend(without_change);
            return self.verdicts.push((event, verdict));
        }
        let is_explained = after.iter().any(|(_, assumed)| !assumed);
        let is_excused =
            |state| explain_refusal(self.facts, state, call, observed, self.max_snapshot_index()).is_some();
        if !is_explained && call.prev_log().is_some() && self.possible_states().any(is_excused) {
            self.excused_by_snapshot.get_or_insert(event);
        }
        let kept = after.into_iter().filter(|(_, assumed)| !(is_explained && *assumed));
        self.hypotheses = kept.map(|(hypothesis, _)| hypothesis).chain(without_change).collect();
        self.dedup();
        // A reply that is explained only by the log from before a pending snapshot does not count as
        // verified.
        let is_verified =
            is_explained && self.possible_states().any(|state| state.pending_snapshot.is_none());
        self.lost_track |= !is_verified && (is_explained || self.facts.last_gap(call).is_some());
        // Accepted entries are taken to reveal where the log ends, unless another handler may have changed it
        // since.
        let is_settled = is_verified && !self.may_be_down && self.running.is_empty();
        self.lost_track &= !(is_settled && observed.agreed && call.has_entries());
        self.record_commit(call, observed);
        let verdict = match self.stale_term_fault(call, observed).filter(|_| !was_down) {
            Some(fault) => Verdict::Wrong(Box::new(fault)),
            None if is_verified => Verdict::Right,
            None => Verdict::Unsure,
        };
        self.verdicts.push((event, verdict));
    }

    /// Returns `Fault::OldTerm` if the reply carries a stale term that was filled in before the request's
    /// term was adopted, or term 0.
    ///
    /// Term 0 alone counts only in tests with start events. Otherwise it may come from a server that is
    /// shutting down and replies without processing the request.
    fn stale_term_fault(&self, call: &Call, observed: Reply) -> Option<Fault> {
        let Request::Message(message) = &call.request else { return None };
        let Message { from, to, term, .. } = message;
        let is_term_unset = observed.term == Term::ZERO && self.facts.has_starts && observed.term < *term;
        let has_stale_term =
            (is_term_unset || self.facts.term_filled_in_early(message, observed)) && from != to;
        has_stale_term.then_some(Fault::OldTerm {
            server: *to,
            asked_by: *from,
            term: *term,
            said: observed.term,
        })
    }

    /// Returns every hypothesis (possible state) in which `call`, at event index `event`, has produced its
    /// observed reply, after any sequence of other running handlers.
    ///
    /// Each comes with whether that reply needs an unrecorded event. An empty result means that no explored
    /// order explains the reply.
    fn explore_orderings(&mut self, event: usize, call: &Call) -> Vec<(Hypothesis, bool)> {
        let mut after = Vec::new();
        let mut before = self.hypotheses.clone();
        let mut seen = BTreeSet::new();
        let mut tried = 0;
        while let Some(mut hypothesis) = before.pop() {
            if let Some(position) = hypothesis.applied_early.iter().position(|(early, _)| *early == event) {
                let (_, assumed) = hypothesis.applied_early.remove(position);
                after.push((hypothesis, assumed));
                continue;
            }
            tried += 1;
            // Over budget, still try the call itself on each pending hypothesis, but order no more handlers
            // before it.
            let over_budget = tried > MAX_ORDERINGS || self.orderings_left == 0;
            self.orderings_left = self.orderings_left.saturating_sub(1);
            self.lost_track |= over_budget || self.running.len() > MAX_RUNNING_HANDLERS;
            for (state, assumed) in
                next_states(self.facts, &hypothesis.state, call, self.max_snapshot_index())
            {
                after.push((Hypothesis { state, applied_early: hypothesis.applied_early.clone() }, assumed));
            }
            for other in self.running.iter().take(if over_budget { 0 } else { MAX_RUNNING_HANDLERS }) {
                let early = self.apply_early(&hypothesis, *other);
                before.extend(early.into_iter().filter(|hypothesis| seen.insert(hypothesis.key())));
            }
        }
        after
    }

    /// Returns the successors of `hypothesis` in which the handler with event index `running` has also taken
    /// effect. Empty if it already has, or if its reply does not fit.
    fn apply_early(&self, hypothesis: &Hypothesis, running: usize) -> Vec<Hypothesis> {
        let is_new = hypothesis.applied_early.iter().all(|(early, _)| *early != running);
        let Some(call) = self.call(running).filter(|_| is_new) else { return Vec::new() };
        let after = |(state, assumed)| {
            let mut early = hypothesis.applied_early.clone();
            early.push((running, assumed));
            early.sort_unstable();
            Hypothesis { state, applied_early: early }
        };
        next_states(self.facts, &hypothesis.state, call, self.max_snapshot_index())
            .into_iter()
            .map(after)
            .collect()
    }

    /// Adds the hypotheses (possible states) in which running handlers took effect, in a term below `term`,
    /// before the server sent a request of `term`.
    fn branch_before_term(&mut self, term: Term) {
        let is_before = |hypothesis: &Hypothesis| hypothesis.state.server.term() < term;
        let mut seen: BTreeSet<_> = self.hypotheses.iter().map(Hypothesis::key).collect();
        let mut next = 0;
        while let Some(hypothesis) = self.hypotheses.get(next).filter(|_| next < MAX_HYPOTHESES).cloned() {
            next += 1;
            for other in self.running.iter().take(MAX_RUNNING_HANDLERS).filter(|_| is_before(&hypothesis)) {
                let early = self.apply_early(&hypothesis, *other).into_iter().filter(is_before);
                self.hypotheses.extend(early.filter(|hypothesis| seen.insert(hypothesis.key())));
            }
        }
    }

    /// Checks the request that the server sent at event index `event`, then updates each hypothesis (possible
    /// state) to a state in which it could have sent it.
    ///
    /// A fault is reported only if the request is faulty under every hypothesis.
    fn on_send(&mut self, event: usize) {
        let Some(call) = self.call(event) else { return };
        self.max_leader_commit = self.max_leader_commit.max(commit_as_leader(call));
        let Request::Message(message) = &call.request else { return };
        let faults =
            self.hypotheses.iter().map(|hypothesis| request_fault(self.facts, &hypothesis.state, call));
        let faults: Vec<Fault> = faults.collect::<Option<_>>().unwrap_or_default();
        let explanation = faults.iter().find_map(|fault| match self.open.may_explain(fault) {
            true => Some(SkipReason::UncertainState),
            false => hidden_explanation(self.facts, fault, call),
        });
        // A running handler may already have changed the state.
        let is_sure = self.running.is_empty() && !self.lost_track && !self.is_down;
        match (faults.into_iter().next(), explanation) {
            (None, _) => {}
            (Some(_), Some(reason)) => self.unchecked_requests.push((event, reason)),
            (Some(fault), None) if is_sure => self.verdicts.push((event, Verdict::Wrong(Box::new(fault)))),
            (Some(fault), None) => {
                self.unchecked_requests.push((event, SkipReason::UncertainState));
                // The request contradicts the known log, so neither can support an accusation of a later reply.
                self.lost_track |= matches!(fault, Fault::WrongLastEntry { .. });
            }
        }
        self.may_be_down &= self.is_down;
        self.branch_before_term(message.term);
        for hypothesis in &mut self.hypotheses {
            hypothesis.state = state_after_sending(self.facts, &hypothesis.state, message);
        }
        self.dedup();
    }
}
