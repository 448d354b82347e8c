//! Judges the answers of one server: whether there is an order in which it can have handled what it was asked, such that
//! Figure 2 says what it said.
//!
//! A line is written when a handler ends, and handlers wait for the server's lock, so those that overlap may have come in any
//! order. All orders are followed at once, as states in which the server may be.

use super::belief::{Answer, Belief, Key};
use super::event::{Call, EventKind, Reply, Request, last_of};
use super::facts::{Facts, common_prefix};
use super::moments::{Moment, moments};
use super::outcomes::{outcomes, unanswered};
use super::requests::Learned;
use super::sent::{fault_of, having_sent};
use super::states::Condition;
use super::verdict::{Fault, Verdict};
use raftglass_raft::{Body, Decision, Index, Log, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// So many states are followed at once. Where there were more, nothing is called wrong.
const MOST_STATES: usize = 64;
/// So many orders are tried for one answer.
const MOST_ORDERS: usize = 2_000;
/// So many are tried for each event of a test on average.
const ORDERS_PER_EVENT: usize = 8;
/// So many handlers that run are taken to have come already.
const MOST_RUNNING: usize = 16;

/// One way in which all can have come so far.
#[derive(Clone, Debug)]
struct State {
    belief: Belief,
    /// What it has handled already though the handlers still run, and whether that takes something that no line shows.
    early: Vec<(usize, bool)>,
}

impl State {
    /// What two states differ in.
    fn key(&self) -> (Key, Vec<(usize, bool)>) {
        (self.belief.key(), self.early.clone())
    }
}

/// Judges what one server answered and sent.
pub(super) struct Witness<'a> {
    facts: &'a Facts<'a>,
    pub(super) server: ServerId,
    states: Vec<State>,
    /// The handlers that run.
    running: BTreeSet<usize>,
    /// How many more orders may be tried.
    orders_left: usize,
    /// The handlers of a server that has been stopped: nobody hears what they say.
    stopped: BTreeSet<usize>,
    is_down: bool,
    has_started: bool,
    /// The states rest on something that no line shows, or are not all.
    lost_track: bool,
    /// From when on it can know that so much is committed.
    pub(super) learned: Learned,
    /// What it has told others to be committed.
    told: Index,
    /// How far its log is its leader's after each request that it has accepted, by the number of the event.
    pub(super) matched: BTreeMap<usize, Index>,
    /// What is said of events, by their number.
    pub(super) verdicts: Vec<(usize, Verdict)>,
}

impl<'a> Witness<'a> {
    /// Goes through all that happened at a server, with a pause before each event.
    pub(super) async fn follow(
        facts: &'a Facts<'a>,
        server: ServerId,
        pause: &mut impl AsyncFnMut(),
    ) -> Witness<'a> {
        let mut witness = Witness::new(facts, server);
        for (time, moment) in moments(facts.test, server, facts.blur) {
            pause().await;
            witness.passes(time, moment);
        }
        witness
    }

    /// Before anything has happened.
    pub(super) fn new(facts: &'a Facts<'a>, server: ServerId) -> Witness<'a> {
        let mut witness = Witness {
            facts,
            server,
            states: Vec::new(),
            running: BTreeSet::new(),
            orders_left: ORDERS_PER_EVENT * (facts.test.events.len() + MOST_ORDERS),
            stopped: BTreeSet::new(),
            is_down: false,
            has_started: false,
            lost_track: false,
            learned: Learned::default(),
            told: Index::ZERO,
            matched: BTreeMap::new(),
            verdicts: Vec::new(),
        };
        if facts.begins_new {
            witness.set(Belief::new(facts, server, Term::ZERO, None, Log::default()));
        }
        witness
    }

    /// What happens next.
    pub(super) fn passes(&mut self, time: u64, moment: Moment) {
        match moment {
            Moment::Begins(event) => _ = self.running.insert(event),
            Moment::Sent(event) => self.sent(event),
            Moment::Ends(event) => self.ends(event, time),
            Moment::Crashes => self.crashes(),
            Moment::Starts => {
                if self.has_started {
                    self.crashes();
                    self.restarts();
                }
                (self.has_started, self.is_down) = (true, false);
                self.starts_as_told(time);
            }
        }
    }

    /// The trace may tell with which state it starts.
    fn starts_as_told(&mut self, time: u64) {
        let told = self.facts.test.told.iter().find(|(at, state)| *at == time && state.server == self.server);
        let Some((_, state)) = told else { return };
        self.lost_track = false;
        if state.condition == Condition::Unknown {
            return self.states.clear();
        }
        self.set(Belief::new(self.facts, self.server, state.term, state.vote, state.log.clone()));
        self.learned.add(time, state.commit_index);
    }

    /// What it may be like by now.
    pub(super) fn beliefs(&self) -> impl Iterator<Item = &Belief> {
        self.states.iter().map(|state| &state.belief)
    }

    /// Whether it was sent a request of a later term than this one, and never replies: it may have moved to that term.
    pub(super) fn may_have_left(&self, term: Term) -> bool {
        let running = self.running.iter().filter_map(|event| self.call(*event));
        running.filter(|call| call.handled().is_none()).filter_map(Call::parties).any(|(.., of)| of > term)
    }

    /// Whether it runs, as far as the tester tells.
    pub(super) fn runs(&self) -> bool {
        !self.is_down && (self.has_started || !self.facts.has_starts)
    }

    fn set(&mut self, belief: Belief) {
        self.states = vec![State { belief, early: Vec::new() }];
    }

    fn call(&self, event: usize) -> Option<&'a Call> {
        match &self.facts.test.events.get(event)?.what {
            EventKind::Call(call) => Some(call),
            _ => None,
        }
    }

    /// What its running handlers have done may be on its disk, or not.
    fn crashes(&mut self) {
        let running = mem::take(&mut self.running);
        for event in running.iter().take(MOST_RUNNING) {
            let Some(call) = self.call(*event) else { continue };
            let after = |belief: &Belief| match call.handled() {
                Some(_) => outcomes(self.facts, belief, call, self.covered()),
                None => unanswered(self.facts, belief, call),
            };
            let done: Vec<State> = self
                .states
                .iter()
                .filter(|state| state.early.iter().all(|(early, _)| early != event))
                .flat_map(|state| after(&state.belief))
                .map(|(belief, _)| State { belief, early: Vec::new() })
                .collect();
            self.states.extend(done);
        }
        self.stopped.extend(running);
        self.states.iter_mut().for_each(|state| state.early.clear());
        self.is_down = true;
        self.tidy();
    }

    fn restarts(&mut self) {
        // A leader may send entries before its own disk has them, and then lose them.
        let leads = |state: &State| self.facts.leads(self.server, state.belief.server.term());
        self.lost_track |= self.states.iter().any(leads);
        for state in &mut self.states {
            state.belief = state.belief.restarted(self.facts);
        }
    }

    /// The states that differ.
    fn tidy(&mut self) {
        let mut known = BTreeSet::new();
        self.states.retain(|state| known.insert(state.key()));
        if self.states.len() > MOST_STATES {
            self.states.truncate(MOST_STATES);
            self.lost_track = true;
        }
    }

    /// A handler has ended: in each of the states, it has come by now.
    fn ends(&mut self, event: usize, time: u64) {
        self.running.remove(&event);
        let Some(call) = self.call(event) else { return };
        let Some((_, said)) = call.handled() else { return };
        let is_over = self.facts.test.end.is_some_and(|end| end <= time);
        if self.stopped.remove(&event) || is_over {
            // The tester only cuts a "crashed" server off. It goes on, and may apply what it hears then.
            return self.learned.add(call.sent, told_by(&call.request));
        }
        let was_down = mem::take(&mut self.is_down);
        if was_down {
            // It runs, so a line is missing; or it is only about to stop, and what it does may never be on its disk.
            self.restarts();
            self.lost_track = true;
        }
        let undone = if was_down { self.states.clone() } else { Vec::new() };
        if self.states.is_empty() {
            self.begin_with(call, said);
            return self.verdicts.push((event, Verdict::Unsure));
        }
        let after = self.orders(event, call);
        if after.is_empty() {
            let verdict = self.mismatch(call, said);
            self.states.extend(undone);
            return self.verdicts.push((event, verdict));
        }
        let sure = after.iter().any(|(_, assumed)| !assumed);
        let wanted = after.into_iter().filter(|(_, assumed)| !(sure && *assumed));
        self.states = wanted.map(|(state, _)| state).chain(undone).collect();
        self.tidy();
        // What can only be so before a snapshot is installed cannot be compared.
        let known = sure && self.beliefs().any(|belief| belief.lacks.is_none());
        self.lost_track |= !known && (sure || self.facts.last_gap(call).is_some());
        // New entries show where the log ends, unless another handler may have changed it since.
        let is_settled = known && !was_down && self.running.is_empty();
        self.lost_track &= !(is_settled && said.agreed && brings_entries(&call.request));
        self.learn(call, said);
        self.matched.extend(self.matches(call).filter(|_| said.agreed).map(|index| (event, index)));
        let verdict = match self.old_term(call, said).filter(|_| !was_down) {
            Some(fault) => Verdict::Wrong(Box::new(fault)),
            None if known => Verdict::Right,
            None => Verdict::Unsure,
        };
        self.verdicts.push((event, verdict));
    }

    /// A reply with an old term, though the server has moved on. One that is being stopped may answer without having looked.
    fn old_term(&self, call: &Call, said: Reply) -> Option<Fault> {
        let Request::Message(message) = &call.request else { return None };
        let Message { from, to, term, .. } = message;
        let is_empty = said.term == Term::ZERO && self.facts.has_starts && said.term < *term;
        let is_old = (is_empty || self.facts.is_filled_in_early(message, said)) && from != to;
        is_old.then_some(Fault::OldTerm { server: *to, asked_by: *from, term: *term, said: said.term })
    }

    /// All states in which this was handled, after whatever else that runs; and whether its answer takes something that no
    /// line shows.
    fn orders(&mut self, event: usize, call: &Call) -> Vec<(State, bool)> {
        let mut after = Vec::new();
        let mut before = self.states.clone();
        let mut known = BTreeSet::new();
        let mut tried = 0;
        while let Some(mut state) = before.pop() {
            if let Some(place) = state.early.iter().position(|(early, _)| *early == event) {
                let (_, assumed) = state.early.remove(place);
                after.push((state, assumed));
                continue;
            }
            tried += 1;
            // Where there are too many, at least the answers as they stand are looked at.
            let is_too_much = tried > MOST_ORDERS || self.orders_left == 0;
            self.orders_left = self.orders_left.saturating_sub(1);
            self.lost_track |= is_too_much || self.running.len() > MOST_RUNNING;
            for (belief, assumed) in outcomes(self.facts, &state.belief, call, self.covered()) {
                after.push((State { belief, early: state.early.clone() }, assumed));
            }
            for other in self.running.iter().take(if is_too_much { 0 } else { MOST_RUNNING }) {
                let early = self.after_early(&state, *other);
                before.extend(early.into_iter().filter(|state| known.insert(state.key())));
            }
        }
        after
    }

    /// A state after one more of the handlers that run, as if that had come already.
    fn after_early(&self, state: &State, running: usize) -> Vec<State> {
        let is_new = state.early.iter().all(|(early, _)| *early != running);
        let Some(call) = self.call(running).filter(|_| is_new) else { return Vec::new() };
        let after = |(belief, assumed)| {
            let mut early = state.early.clone();
            early.push((running, assumed));
            early.sort_unstable();
            State { belief, early }
        };
        outcomes(self.facts, &state.belief, call, self.covered()).into_iter().map(after).collect()
    }

    /// A later term has begun with what the server sends. Handlers that still run may have done their work before.
    fn enters(&mut self, term: Term) {
        let is_before = |state: &State| state.belief.server.term() < term;
        let mut known: BTreeSet<_> = self.states.iter().map(State::key).collect();
        let mut next = 0;
        while let Some(state) = self.states.get(next).filter(|_| next < MOST_STATES).cloned() {
            next += 1;
            for other in self.running.iter().take(MOST_RUNNING).filter(|_| is_before(&state)) {
                let early = self.after_early(&state, *other).into_iter().filter(is_before);
                self.states.extend(early.filter(|state| known.insert(state.key())));
            }
        }
    }

    /// No order of what came explains the answer.
    fn mismatch(&mut self, call: &Call, said: Reply) -> Verdict {
        let state = self.states.swap_remove(0);
        let Request::Message(message) = &call.request else { return Verdict::Unsure };
        // That the reply says an old term is not what matters here.
        let is_early = self.facts.is_filled_in_early(message, said);
        let said = if is_early { Reply { term: message.term, ..said } } else { said };
        let answer = state.belief.ask(self.facts, message);
        self.begin_again(&state.belief, message, said);
        let Some(Answer { reply: right, decisions, .. }) = answer else { return Verdict::Unsure };
        if self.lost_track || right == said {
            return Verdict::Unsure;
        }
        Verdict::Wrong(Box::new(Fault::Answer {
            server: self.server,
            asked_by: message.from,
            vote: matches!(message.body, Body::RequestVote { .. }),
            term: message.term,
            said,
            right,
            why: reason(&decisions, said, right),
        }))
    }

    /// The trace begins while the server runs: this answer is the first that is known of it.
    fn begin_with(&mut self, call: &Call, said: Reply) {
        let Request::Message(message) = &call.request else { return };
        self.lost_track = true;
        let belief = Belief::new(self.facts, self.server, said.term, None, Log::default());
        self.begin_again(&belief, message, said);
    }

    /// Goes on from what the server itself has said.
    fn begin_again(&mut self, before: &Belief, message: &Message, said: Reply) {
        let (mut vote, mut log) = (None, before.log());
        match &message.body {
            Body::RequestVote { .. } if said.agreed => vote = Some(message.from),
            Body::AppendEntries { prev_log, entries, .. } if said.agreed => {
                log = self.facts.log_up_to(last_of(*prev_log, entries)).unwrap_or(log);
            }
            Body::AppendEntries { prev_log, .. } if prev_log.index > Index::ZERO => {
                log.truncate_from(prev_log.index)
            }
            _ => {}
        }
        let known = Belief::new(self.facts, self.server, said.term, vote, log);
        self.set(Belief { unseen: Some(said.term), unseen_vote: vote.is_none(), ..known });
    }

    /// Up to where its log may be in a snapshot.
    fn covered(&self) -> Index {
        self.learned.known_at(u64::MAX).max(self.told)
    }

    /// How far its log can be that of the leader who has sent this.
    fn matches(&self, call: &Call) -> Option<Index> {
        let Request::Message(Message { from, term, body: Body::AppendEntries { .. }, .. }) = &call.request
        else {
            return None;
        };
        let theirs = self.facts.log_of(*from, *term)?;
        self.states.iter().map(|state| common_prefix(state.belief.server.log(), theirs)).max()
    }

    /// What is committed, as far as the server can know: what this project's own knows, and also what stands in its log as in
    /// its leader's, which some take for "the last new entry", too.
    fn learn(&mut self, call: &Call, said: Reply) {
        let known =
            self.states.iter().map(|state| state.belief.server.commit_index()).max().unwrap_or_default();
        let told = match &call.request {
            Request::Message(Message {
                from, term, body: Body::AppendEntries { leader_commit, .. }, ..
            }) if said.agreed => {
                let theirs = self.facts.log_of(*from, *term);
                let same = |state: &State| {
                    let index = (*leader_commit).min(state.belief.server.log().last_index());
                    let mine = state.belief.server.log().term_at(index);
                    (mine == theirs.and_then(|log| log.term_at(index))).then_some(index)
                };
                self.states.iter().filter_map(same).max()
            }
            Request::Snapshot { last, .. } => Some(last.index),
            _ => None,
        };
        let committed = known.max(told.unwrap_or_default());
        self.learned.add(call.sent, committed);
    }

    /// It has sent something, and so was in that state before.
    fn sent(&mut self, event: usize) {
        let Some(request) = self.call(event).map(|call| &call.request) else { return };
        self.told = self.told.max(told_by(request));
        let Request::Message(message) = request else { return };
        let faults: Vec<Option<Fault>> =
            self.states.iter().map(|state| fault_of(self.facts, &state.belief, message)).collect();
        // What runs may have changed it.
        let is_sure = self.running.is_empty() && !self.lost_track && !self.is_down;
        if is_sure
            && let Some(Some(fault)) = faults.first()
            && faults.iter().all(Option::is_some)
        {
            self.verdicts.push((event, Verdict::Wrong(Box::new(fault.clone()))));
        }
        self.enters(message.term);
        for state in &mut self.states {
            state.belief = having_sent(self.facts, &state.belief, message);
        }
        self.tidy();
    }
}

/// What a request says to be committed.
fn told_by(request: &Request) -> Index {
    match request {
        Request::Message(Message { body: Body::AppendEntries { leader_commit, .. }, .. }) => *leader_commit,
        Request::Snapshot { last, .. } => last.index,
        _ => Index::ZERO,
    }
}

fn brings_entries(request: &Request) -> bool {
    matches!(request, Request::Message(Message { body: Body::AppendEntries { entries, .. }, .. }) if !entries.is_empty())
}

/// The decision that explains where the right answer differs from what was said.
fn reason(decisions: &[Decision], said: Reply, right: Reply) -> Option<Decision> {
    let adopts = |decision: &&Decision| matches!(decision, Decision::AdoptTerm { .. });
    let about_term = decisions.iter().find(adopts).filter(|_| said.term != right.term);
    about_term
        .or_else(|| decisions.iter().rfind(|decision| !matches!(decision, Decision::FollowCommit { .. })))
        .copied()
}
