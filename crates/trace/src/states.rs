//! What a trace tells of each server at a moment: its role, term, vote and log, as the judge follows them.

use super::answers::Witness;
use super::event::{Call, Event, EventKind, Request, Test, last_of};
use super::facts::Facts;
use super::moments::{Moment, moments};
use raftglass_raft::{Body, EntryId, Index, Log, Message, ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// What a server is, as far as a trace tells.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Condition {
    /// The trace does not tell.
    Unknown,
    /// It does not run.
    Stopped,
    /// A follower.
    Follower,
    /// A candidate, and who has granted it a vote.
    Candidate(ServerSet),
    /// It has spoken as the leader of its term.
    Leader,
}

/// A server at a moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerState {
    /// The server.
    pub server: ServerId,
    /// What it is.
    pub condition: Condition,
    /// currentTerm.
    pub term: Term,
    /// votedFor; `None` also where the trace does not tell.
    pub vote: Option<ServerId>,
    /// Its log, as far as lines show it.
    pub log: Log,
    /// Whether it may have entries that no line shows.
    pub may_have_more: bool,
    /// What it has said, or been told, to be committed.
    pub commit_index: Index,
}

/// What a server has shown of itself besides what the judge follows.
#[derive(Default)]
struct ObservedState {
    stands: Option<Term>,
    leads: Option<Term>,
    commit_index: Index,
}

impl Test {
    /// All servers as they were just before each of these events: before the answer, where it is a call.
    #[must_use]
    pub fn states_before(&self, events: impl IntoIterator<Item = usize>) -> Vec<Vec<ServerState>> {
        self.states(events.into_iter().filter_map(|event| self.events.get(event)).map(moment_of))
    }

    /// All servers as they were at each of these times.
    #[must_use]
    pub fn states_at(&self, times: &[u64]) -> Vec<Vec<ServerState>> {
        self.states(times.iter().map(|time| (*time, Moment::Crashes)))
    }

    fn states(&self, cuts: impl Iterator<Item = (u64, Moment)>) -> Vec<Vec<ServerState>> {
        let facts = Facts::of(self);
        let mut cuts: Vec<((u64, Moment), usize)> = cuts.zip(0..).collect();
        cuts.sort_unstable();
        let mut states = vec![Vec::new(); cuts.len()];
        for server in facts.members.iter() {
            let mut witness = Witness::new(&facts, server);
            let mut shown = ObservedState::default();
            let moments = moments(self, server, self.blur);
            let said_next = said_next(self, &moments);
            let mut passed = 0;
            for (cut, place) in &cuts {
                while let Some((time, moment)) = moments.get(passed).filter(|moment| *moment < cut) {
                    shown.passes(self, *moment);
                    witness.passes(*time, *moment);
                    passed += 1;
                }
                let mut state = state(&facts, &witness, &shown, cut.0);
                // Where it says itself how its log ends, there was nothing more.
                let ends = said_next.get(passed).copied().flatten();
                state.may_have_more &=
                    state.condition == Condition::Unknown || ends != Some(state.log.last());
                if let Some(states) = states.get_mut(*place) {
                    states.push(state);
                }
            }
        }
        states
    }
}

/// For each moment of a server, and after the last one: how its log ends by what it says next, if nothing changes the log before.
fn said_next(test: &Test, moments: &[(u64, Moment)]) -> Vec<Option<EntryId>> {
    let sends_all = sends_all(test);
    let mut next = None;
    let mut said = vec![None];
    for (_, moment) in moments.iter().rev() {
        let (event, sends) = match moment {
            Moment::Sent(event) => (event, true),
            Moment::Ends(event) => (event, false),
            _ => {
                said.push(next);
                continue;
            }
        };
        let request = test.events.get(*event).and_then(Event::call).map(|call| &call.request);
        next = match request {
            Some(Request::Message(Message { body, .. })) => match body {
                Body::RequestVote { last_log } if sends => Some(*last_log),
                Body::AppendEntries { prev_log, entries, .. }
                    if sends && (sends_all || !entries.is_empty()) =>
                {
                    Some(last_of(*prev_log, entries))
                }
                // Another leader's entries may replace some that nobody has seen.
                Body::AppendEntries { entries, .. } if !sends && !entries.is_empty() => None,
                _ => next,
            },
            Some(Request::Snapshot { .. }) => None,
            _ => next,
        };
        said.push(next);
    }
    said.reverse();
    said
}

/// Whether leaders send all that a follower lacks with each AppendEntries, as in Figure 2: some have heartbeats without entries.
fn sends_all(test: &Test) -> bool {
    let mut ends: BTreeMap<(ServerId, Term), Index> = BTreeMap::new();
    test.calls().all(|(_, call)| {
        let Request::Message(Message {
            from, term, body: Body::AppendEntries { prev_log, entries, .. }, ..
        }) = &call.request
        else {
            return true;
        };
        let (last, end) = (last_of(*prev_log, entries).index, ends.entry((*from, *term)).or_default());
        let holds_back = entries.is_empty() && last < *end;
        *end = last.max(*end);
        !holds_back
    })
}

/// When an event takes effect. Of several that happen at one time, none has yet.
fn moment_of(event: &Event) -> (u64, Moment) {
    let handled = match &event.what {
        EventKind::Call(call) => call.handled(),
        _ => None,
    };
    handled.map_or((event.time, Moment::Crashes), |(end, _)| (end, Moment::Ends(0)))
}

fn state(facts: &Facts<'_>, witness: &Witness<'_>, shown: &ObservedState, time: u64) -> ServerState {
    let server = witness.server;
    let mut beliefs = witness.beliefs();
    let unknown = ServerState {
        server,
        condition: Condition::Unknown,
        term: Term::ZERO,
        vote: None,
        log: Log::default(),
        may_have_more: true,
        commit_index: Index::ZERO,
    };
    let Some(belief) = beliefs.next() else { return unknown };
    let (term, vote, log) = (belief.server.term(), belief.server.voted_for(), belief.log());
    let others: Vec<_> = beliefs.collect();
    if others.iter().any(|other| other.server.term() != term) || witness.may_have_left(term) {
        return unknown;
    }
    let condition = if !witness.runs() {
        Condition::Stopped
    } else if shown.leads == Some(term) {
        Condition::Leader
    } else if shown.stands == Some(term) {
        Condition::Candidate(votes(facts.test, server, term, time))
    } else {
        Condition::Follower
    };
    ServerState {
        condition,
        term,
        vote: vote.filter(|_| others.iter().all(|other| other.server.voted_for() == vote)),
        may_have_more: belief.unseen.is_some() || others.iter().any(|other| other.log().last() != log.last()),
        commit_index: shown.commit_index.min(log.last_index()),
        log,
        server,
    }
}

/// Who has voted for a candidate until this time, itself included.
fn votes(test: &Test, candidate: ServerId, term: Term, time: u64) -> ServerSet {
    let grants = |call: &Call| {
        let (from, to, of) = call.parties()?;
        let (end, reply) = call.handled()?;
        let is_vote =
            matches!(&call.request, Request::Message(Message { body: Body::RequestVote { .. }, .. }));
        (is_vote && from == candidate && of == term && reply.agreed && end < time).then_some(to)
    };
    test.calls().filter_map(|(_, call)| grants(call)).chain([candidate]).collect()
}

impl ObservedState {
    fn passes(&mut self, test: &Test, moment: Moment) {
        let (event, sends) = match moment {
            Moment::Crashes | Moment::Starts => return *self = ObservedState::default(),
            Moment::Begins(_) => return,
            Moment::Sent(event) => (event, true),
            Moment::Ends(event) => (event, false),
        };
        let Some(EventKind::Call(call)) = test.events.get(event).map(|event| &event.what) else { return };
        let Request::Message(Message { term, body, .. }) = &call.request else { return };
        match body {
            Body::RequestVote { .. } if sends => self.stands = Some(*term),
            Body::AppendEntries { leader_commit, .. } if sends => {
                (self.leads, self.commit_index) = (Some(*term), self.commit_index.max(*leader_commit));
            }
            Body::AppendEntries { prev_log, entries, leader_commit }
                if call.handled().is_some_and(|(_, reply)| reply.agreed) =>
            {
                let committed = (*leader_commit).min(last_of(*prev_log, entries).index);
                self.commit_index = self.commit_index.max(committed);
            }
            _ => {}
        }
    }
}
