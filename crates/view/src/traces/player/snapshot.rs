//! Combines a program's own answers with the state that its messages imply. The answers take precedence.

use super::cues::{Cue, CueKind, Flight};
use super::inferred::Inferred;
use super::trigger::Trigger;
use crate::common::views::{RoleView, ServerView};
use raftglass_raft::{Body, Index, Message, ServerId, ServerSet, Term};
use raftglass_trace::{Call, Condition, EventKind, Request, Step, Test};

/// The state of a server from one cue until its next change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Snapshot {
    /// `follows` is the sender of the last AppendEntries of this term, whether or not it can still be reached.
    pub view: ServerView,
    pub inferred: Inferred,
    pub applied: Index,
    /// The time at which the timer fires and its whole duration, in microseconds.
    pub timer: Option<(u64, u64)>,
}

/// The facts about a server that are collected from the cues so far.
#[derive(Clone, Copy, Default)]
pub(super) struct Observed {
    /// Whether the server runs, if the trace records starts.
    is_running: Option<bool>,
    is_disconnected: bool,
    /// The term and the leadership that the program has answered since its start.
    term: Option<Term>,
    leads: Option<bool>,
    timer: Option<(u64, u64)>,
    applied: Index,
    /// The term of the server's latest election, and the votes that it has received.
    election: Option<(Term, ServerSet)>,
    /// The server's latest vote, with its term.
    vote: Option<(Term, ServerId)>,
    /// The sender of the latest AppendEntries that the server has acknowledged, with its term.
    leader: Option<(Term, ServerId)>,
}

impl Observed {
    pub fn new(rules: &Rules) -> Observed {
        Observed { is_running: rules.has_steps.then_some(false), ..Observed::default() }
    }

    /// Applies a cue of this server, or the arrival of the message `landed` at it.
    pub fn update(&mut self, test: &Test, cue: &Cue, landed: Option<&Flight>) {
        if let CueKind::Step(step) = cue.kind {
            return self.apply_step(&test.steps[step]);
        }
        let Some(event) = cue.kind.event().or(landed.map(|flight| flight.event)) else { return };
        let Observed { is_disconnected, vote, term, .. } = *self;
        match &test.events[event].what {
            EventKind::Call(call) => self.apply_call(call, cue.kind, landed),
            EventKind::Start(_) => {
                *self = Observed { is_running: Some(true), is_disconnected, vote, ..Observed::default() }
            }
            EventKind::Crash(_) => {
                *self =
                    Observed { is_running: Some(false), is_disconnected, vote, term, ..Observed::default() }
            }
            EventKind::Connect(_) => self.is_disconnected = false,
            EventKind::Disconnect(_) => self.is_disconnected = true,
            // Only the lab guarantees that these are log indexes.
            EventKind::Apply { index, .. } if !test.steps.is_empty() => self.applied = Index(*index),
            _ => {}
        }
    }

    fn apply_step(&mut self, step: &Step) {
        if Trigger::of(step) == Trigger::Timer {
            self.timer = None;
            // Increasing the term after a timeout starts an election (§5.2).
            if let Some(term) = step.term.filter(|term| *term > self.term.unwrap_or_default()) {
                self.election = Some((term, [step.server].into_iter().collect()));
            }
        }
        if let Some(timer) = step.timer {
            self.timer = timer.map(|duration| (step.time.saturating_add(duration), duration));
        }
        if self.leads == Some(true) && step.leader == Some(false) {
            self.election = None;
        }
        (self.term, self.leads) = (step.term.or(self.term), step.leader.or(self.leads));
    }

    fn apply_call(&mut self, call: &Call, kind: CueKind, landed: Option<&Flight>) {
        let Request::Message(Message { from, to, term, body }) = &call.request else { return };
        let is_vote = matches!(body, Body::RequestVote { .. });
        let reply = call.handled().map(|(_, reply)| reply);
        let is_granted = is_vote && reply.is_some_and(|reply| reply.agreed);
        match (kind, &mut self.election) {
            (CueKind::Sent(_), election) if is_vote && election.is_none_or(|(known, _)| known != *term) => {
                (*election, self.leader) = (Some((*term, [*from].into_iter().collect())), None);
            }
            (CueKind::Handled(_), _) if is_granted => self.vote = Some((*term, *from)),
            (CueKind::Handled(_), _) if !is_vote && reply.is_some_and(|reply| reply.term == *term) => {
                self.leader = Some((*term, *from));
            }
            (CueKind::Landed, Some((known, votes)))
                if is_granted
                    && known == term
                    && landed.is_some_and(|flight| flight.is_reply && !flight.is_lost()) =>
            {
                votes.insert(*to);
            }
            _ => {}
        }
    }
}

/// The properties of a test that decide how its servers are shown.
pub(super) struct Rules {
    majority: usize,
    pub has_steps: bool,
    /// Whether the program ever answers with its term.
    pub has_terms: bool,
    /// Whether all calls are RPCs of the paper. Otherwise a candidate's votes are unknown.
    understands_calls: bool,
}

impl Rules {
    pub fn new(test: &Test, members: &[ServerId]) -> Rules {
        Rules {
            majority: members.len() / 2 + 1,
            has_steps: !test.steps.is_empty(),
            has_terms: test.steps.iter().any(|step| step.term.is_some()),
            understands_calls: test.calls().all(|(_, call)| call.parties().is_some()),
        }
    }

    pub fn snapshot(&self, id: ServerId, observed: &Observed, inferred: Inferred) -> Snapshot {
        let term = if self.has_terms { observed.term.unwrap_or_default() } else { inferred.term };
        let in_term =
            |known: Option<(Term, ServerId)>| known.filter(|known| known.0 == term).map(|known| known.1);
        let follows = in_term(observed.leader);
        let votes = observed
            .election
            .filter(|(known, _)| *known == term && follows.is_none())
            .map(|(_, votes)| votes);
        let standing = match inferred.condition {
            _ if observed.is_running == Some(false) => RoleView::Stopped,
            _ if self.has_steps && observed.leads == Some(true) => RoleView::Leader,
            Condition::Unknown if !self.has_steps || !self.has_terms && !self.understands_calls => {
                RoleView::Unknown
            }
            Condition::Stopped if !self.has_steps => RoleView::Stopped,
            Condition::Leader if !self.has_steps => RoleView::Leader,
            _ => match votes {
                Some(_) if self.has_steps && !self.understands_calls => RoleView::Unknown,
                Some(votes) => RoleView::Candidate { votes },
                None => RoleView::Follower,
            },
        };
        let applied = observed.applied.min(inferred.last.index);
        let view = ServerView {
            id,
            standing,
            term,
            vote: in_term(observed.vote).or(inferred.vote.filter(|_| inferred.term == term)),
            follows: follows.filter(|_| standing == RoleView::Follower),
            commit_index: inferred.commit_index.max(applied),
            last: inferred.last,
            majority: self.majority,
            connected: !observed.is_disconnected,
            outdated: false,
            cut_off: observed.is_disconnected,
            crashed: false,
            paused: false,
            frozen: false,
            disk: None,
            writes: 0,
            waiting: 0,
        };
        Snapshot { view, inferred, applied, timer: observed.timer.filter(|_| self.has_steps) }
    }
}
