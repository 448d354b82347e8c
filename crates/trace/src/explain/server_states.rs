//! Infers each server's role, term, vote and log at a given point of a test.

use crate::check::replies::ReplyChecker;
use crate::check::replies::server_timeline::{ServerEvent, server_events};
use crate::facts::Facts;
use crate::model::{Call, Condition, Event, Request, ServerState, Test, last_entry_id};
use raftglass_input::block_on;
use raftglass_raft::{Body, EntryId, Index, Message, ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// The inferred state of a server right after one of its events; see [`Test::visit_states`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StateChange {
    /// Time of the event, in microseconds; 0 for the state before the first event.
    pub time: u64,
    /// The kind of the event.
    pub cause: StateCause,
    /// The new state. The votes of a candidate consist of its own.
    pub state: ServerState,
}

/// The kind of event that leads to a [`StateChange`]. Each `usize` is the event index of a call.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum StateCause {
    /// The test begins, or the server starts or stops.
    Lifecycle,
    /// The server sends a request.
    Sent(usize),
    /// A request reaches the server.
    Received(usize),
    /// The server's handler returns.
    Handled(usize),
}

/// Volatile state read directly from a server's messages. Reset at every crash and start.
#[derive(Default)]
struct ObservedState {
    /// Term of the last RequestVote sent.
    candidate_term: Option<Term>,
    /// Term of the last AppendEntries sent.
    leader_term: Option<Term>,
    commit_index: Index,
}

impl Test {
    /// Returns the states of all servers just before each of the given event indexes; for a handled call,
    /// just before its handler ends. Indexes out of range are skipped.
    #[must_use]
    pub fn states_before(&self, events: impl IntoIterator<Item = usize>) -> Vec<Vec<ServerState>> {
        let cuts = events.into_iter().filter_map(|event| self.events.get(event)).map(cut_before);
        block_on(self.states(cuts, &mut async || ()))
    }

    /// Returns the states of all servers at each of `times`, in microseconds, before any event at exactly
    /// that time.
    #[must_use]
    pub fn states_at(&self, times: &[u64]) -> Vec<Vec<ServerState>> {
        block_on(self.states_at_in_pieces(times, &mut async || ()))
    }

    /// Like [`Test::states_at`], but awaits `pause` before each event of each server.
    pub async fn states_at_in_pieces(
        &self,
        times: &[u64],
        pause: &mut impl AsyncFnMut(),
    ) -> Vec<Vec<ServerState>> {
        self.states(times.iter().map(|time| (*time, ServerEvent::Crash)), pause).await
    }

    /// Replays each server once, and calls `visit` with its initial state and then with its state after each
    /// of its events, in time order. Awaits `pause` before each event.
    pub async fn visit_states(&self, visit: &mut dyn FnMut(StateChange), pause: &mut impl AsyncFnMut()) {
        let facts = Facts::of(self);
        for server in facts.members.iter() {
            let mut replay = ServerReplay::new(&facts, server);
            let (mut time, mut cause) = (0, StateCause::Lifecycle);
            loop {
                visit(StateChange { time, cause, state: replay.state(&|_| [server].into_iter().collect()) });
                let Some((next_time, event)) = replay.next_event() else { break };
                pause().await;
                replay.advance();
                time = next_time;
                cause = match event {
                    ServerEvent::Crash | ServerEvent::Start => StateCause::Lifecycle,
                    ServerEvent::Send(event) => StateCause::Sent(event),
                    ServerEvent::HandlerStart(event) => StateCause::Received(event),
                    ServerEvent::HandlerEnd(event) => StateCause::Handled(event),
                };
            }
        }
    }

    /// Replays each server once, and returns the states of all servers just before each cut (a time in
    /// microseconds, with an event that breaks ties), in the order of `cuts`.
    async fn states(
        &self,
        cuts: impl Iterator<Item = (u64, ServerEvent)>,
        pause: &mut impl AsyncFnMut(),
    ) -> Vec<Vec<ServerState>> {
        let facts = Facts::of(self);
        let mut cuts: Vec<((u64, ServerEvent), usize)> = cuts.zip(0..).collect();
        cuts.sort_unstable();
        let mut states = vec![Vec::new(); cuts.len()];
        let granted = granted_votes(self);
        let votes = |candidate: ServerId, term: Term, time: u64| {
            let earlier =
                granted.get(&(candidate, term)).into_iter().flatten().filter(|(_, end)| **end < time);
            earlier.map(|(voter, _)| *voter).chain([candidate]).collect()
        };
        for server in facts.members.iter() {
            let mut replay = ServerReplay::new(&facts, server);
            for (cut, position) in &cuts {
                while replay.next_event().is_some_and(|event| event < *cut) {
                    pause().await;
                    replay.advance();
                }
                if let Some(states) = states.get_mut(*position) {
                    states.push(replay.state(&|term| votes(server, term, cut.0)));
                }
            }
        }
        states
    }
}

/// A cursor that replays the events of one server.
struct ServerReplay<'a> {
    test: &'a Test,
    checker: ReplyChecker<'a>,
    observed: ObservedState,
    events: Vec<(u64, ServerEvent)>,
    /// See [`revealed_log_ends`].
    log_ends: Vec<Option<EntryId>>,
    /// Number of events that have been replayed.
    processed: usize,
}

impl<'a> ServerReplay<'a> {
    fn new(facts: &'a Facts<'a>, server: ServerId) -> ServerReplay<'a> {
        let test = facts.test;
        let events = server_events(test, server, test.blur);
        let (checker, log_ends) = (ReplyChecker::new(facts, server), revealed_log_ends(test, &events));
        ServerReplay { test, checker, observed: ObservedState::default(), events, log_ends, processed: 0 }
    }

    fn next_event(&self) -> Option<(u64, ServerEvent)> {
        self.events.get(self.processed).copied()
    }

    fn advance(&mut self) {
        if let Some((time, event)) = self.next_event() {
            self.observed.step(self.test, event);
            self.checker.step(time, event);
            self.processed += 1;
        }
    }

    /// Returns the current state. `votes` returns the votes of the server as a candidate in a term.
    fn state(&self, votes: &dyn Fn(Term) -> ServerSet) -> ServerState {
        let mut state = merged_state(&self.checker, &self.observed, votes);
        // If the server's next request shows that its log ends here, it has no unrecorded entries.
        let ends = self.log_ends.get(self.processed).copied().flatten();
        state.may_have_more &= state.condition == Condition::Unknown || ends != Some(state.log.last());
        state
    }
}

/// Returns, for the position before each of one server's `events` and after the last, its last log entry as
/// revealed by the next request that it sends. An element is `None` if there is no such request, or if
/// received entries or a snapshot may change the log first.
fn revealed_log_ends(test: &Test, events: &[(u64, ServerEvent)]) -> Vec<Option<EntryId>> {
    let heartbeats_reveal_log_end = heartbeats_reveal_log_end(test);
    let mut next = None;
    let mut log_ends = vec![None];
    for (_, server_event) in events.iter().rev() {
        let (event, sends) = match server_event {
            ServerEvent::Send(event) => (event, true),
            ServerEvent::HandlerEnd(event) => (event, false),
            _ => {
                log_ends.push(next);
                continue;
            }
        };
        let request = test.call(*event).map(|call| &call.request);
        next = match request {
            Some(Request::Message(Message { body, .. })) => match body {
                Body::RequestVote { last_log } if sends => Some(*last_log),
                Body::AppendEntries { prev_log, entries, .. }
                    if sends && (heartbeats_reveal_log_end || !entries.is_empty()) =>
                {
                    Some(last_entry_id(*prev_log, entries))
                }
                // Another leader's entries may replace unrecorded ones.
                Body::AppendEntries { entries, .. } if !sends && !entries.is_empty() => None,
                _ => next,
            },
            Some(Request::Snapshot { .. }) => None,
            _ => next,
        };
        log_ends.push(next);
    }
    log_ends.reverse();
    log_ends
}

/// Returns whether every heartbeat reaches the last entry that its leader has sent so far, as in Figure 2,
/// and so reveals the end of its log. Some implementations send empty heartbeats even to followers that lack
/// entries.
fn heartbeats_reveal_log_end(test: &Test) -> bool {
    let mut ends: BTreeMap<(ServerId, Term), Index> = BTreeMap::new();
    test.messages().all(|(.., Message { from, term, body, .. })| {
        let Body::AppendEntries { prev_log, entries, .. } = body else { return true };
        let (last, end) = (last_entry_id(*prev_log, entries).index, ends.entry((*from, *term)).or_default());
        let holds_back = entries.is_empty() && last < *end;
        *end = last.max(*end);
        !holds_back
    })
}

/// Returns the point in a server's sorted events, as time in microseconds and tie-breaker, just before
/// `event` takes effect: before all handler ends at its end time for a handled call, and otherwise before
/// everything at its time.
fn cut_before(event: &Event) -> (u64, ServerEvent) {
    let handled = event.call().and_then(Call::handled);
    handled.map_or((event.time, ServerEvent::Crash), |(end, _)| (end, ServerEvent::HandlerEnd(0)))
}

/// Merges the checker's possible states of a server into one, using the log of
/// the first. The state is unknown if there are none, or if the term is uncertain.
fn merged_state(
    checker: &ReplyChecker<'_>,
    observed: &ObservedState,
    votes: &dyn Fn(Term) -> ServerSet,
) -> ServerState {
    let server = checker.server;
    let mut possible = checker.possible_states();
    let unknown = ServerState::unknown(server);
    let Some(first) = possible.next() else { return unknown };
    let (term, vote, log) = (first.server.term(), first.server.voted_for(), first.log());
    let others: Vec<_> = possible.collect();
    if others.iter().any(|other| other.server.term() != term) || checker.may_have_left_term(term) {
        return unknown;
    }
    let condition = if !checker.is_up() {
        Condition::Stopped
    } else if observed.leader_term == Some(term) {
        Condition::Leader
    } else if observed.candidate_term == Some(term) {
        Condition::Candidate(votes(term))
    } else {
        Condition::Follower
    };
    ServerState {
        condition,
        term,
        vote: vote.filter(|_| others.iter().all(|other| other.server.voted_for() == vote)),
        may_have_more: first.hidden_entries_term.is_some()
            || others.iter().any(|other| other.log().last() != log.last()),
        commit_index: observed.commit_index.min(log.last_index()),
        log,
        server,
    }
}

/// Returns, for each candidate and term, the time in microseconds at which each voter first granted its vote.
/// The replies need not have arrived.
fn granted_votes(test: &Test) -> BTreeMap<(ServerId, Term), BTreeMap<ServerId, u64>> {
    let mut granted: BTreeMap<_, BTreeMap<ServerId, u64>> = BTreeMap::new();
    for (_, call) in test.calls() {
        if let Request::Message(Message { from, to, term, body: Body::RequestVote { .. } }) = &call.request
            && let Some((end, _)) = call.handled().filter(|(_, reply)| reply.agreed)
        {
            let first = granted.entry((*from, *term)).or_default().entry(*to).or_insert(end);
            *first = end.min(*first);
        }
    }
    granted
}

impl ObservedState {
    fn step(&mut self, test: &Test, server_event: ServerEvent) {
        let (event, sends) = match server_event {
            ServerEvent::Crash | ServerEvent::Start => return *self = ObservedState::default(),
            ServerEvent::HandlerStart(_) => return,
            ServerEvent::Send(event) => (event, true),
            ServerEvent::HandlerEnd(event) => (event, false),
        };
        let Some(call) = test.call(event) else { return };
        let Request::Message(Message { term, body, .. }) = &call.request else { return };
        match body {
            Body::RequestVote { .. } if sends => self.candidate_term = Some(*term),
            Body::AppendEntries { leader_commit, .. } if sends => {
                (self.leader_term, self.commit_index) = (Some(*term), self.commit_index.max(*leader_commit));
            }
            Body::AppendEntries { prev_log, entries, leader_commit } if call.is_accepted() => {
                let committed = (*leader_commit).min(last_entry_id(*prev_log, entries).index);
                self.commit_index = self.commit_index.max(committed);
            }
            _ => {}
        }
    }
}
