//! Derives hints on the cause of a failure from the servers' answers and messages.

use super::observer::{Delivery, Observations, ServerState};
use super::review::Review;
use crate::model::failure::{Counted, Failure};
use crate::network::trace::TRACE_EPOCH;
use crate::scenarios::suite::Report;
use raftglass_raft::{Body, Decision, Index, Message, ServerId, ServerSet, Term};
use raftglass_sim::Micros;
use raftglass_trace::{Call, Fault, Request, Test};
use std::collections::BTreeMap;

/// Time after which a leader is assumed to have processed an acknowledgement, in microseconds.
const MAX_COMMIT_DELAY: u64 = 1_000_000;
/// Timer delay above which no election can succeed in time.
const MAX_TIMER: Micros = Micros::from_millis(5_000);
/// Number of steps back by one entry from which a leader counts as slow.
const MIN_SINGLE_STEPS: usize = 15;

/// An observation that may explain a failure or a warning.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Hint {
    /// No server ever reported to be leader. Holds the first one that received the votes of a majority.
    NeverLeader(Option<ServerId>),
    /// No server ever reported a term above 0.
    NeverTerm,
    /// This leader moved to this higher term, and still reported to be leader.
    KeptLeader(ServerId, Term),
    /// This server has had no timer since this time.
    NoTimer(ServerId, Micros),
    /// The server that [`Fault::NobodyLeads`] accuses of resetting its timer has had none since this time.
    RefusedWithoutTimer(ServerId, Micros),
    /// This server has set its timer to this delay, which is too long for any test.
    LongTimer(ServerId, Micros),
    /// This server started the first election after only this time, and most others were as hasty.
    ShortTimer(ServerId, Micros),
    /// A server applied something other than the command that was accepted at an index.
    WrongCommand {
        /// The server.
        server: ServerId,
        /// The index.
        index: Index,
        /// The value of `command` in its `apply`.
        applied: String,
        /// The command that a leader accepted.
        expected: String,
    },
    /// A leader accepted a command, but sent its entry in no request.
    NeverSent {
        /// The leader.
        leader: ServerId,
        /// The index that it gave the command.
        index: Index,
        /// The command.
        command: String,
    },
    /// A follower started an election because an AppendEntries of its leader did not reset its timer.
    TimerNotReset {
        /// The follower.
        server: ServerId,
        /// The leader.
        leader: ServerId,
        /// The time of the AppendEntries.
        received: Micros,
        /// The time of the election.
        election: Micros,
    },
    /// The servers that have applied the awaited entry, and the connected ones that have not.
    NotApplied {
        /// The servers that have applied it.
        applied: ServerSet,
        /// The connected servers that have not.
        missing: ServerSet,
    },
    /// A majority has acknowledged the entry at this index, which is of this leader's term, but the leader's
    /// `leaderCommit` remains below it.
    NotCommitted(ServerId, Index),
    /// A server applied a no-op.
    Noop,
    /// Servers answer requests with requests instead of replies.
    RepliesAsRequests,
    /// A limit on requests was exceeded, mostly by this many requests of this kind.
    Excess(RequestKind, u64),
    /// Entries are acknowledged without a save, which does not count before the part on persistence.
    LogNotSaved,
    /// The server that refuses its vote in the first wrong step has voted for another in this earlier term, and no
    /// server ever grants its vote to a different one than before.
    VoteKept(ServerId, Term),
    /// In the first wrong step, this server accepts a request of this higher term, and stays in its own.
    TermNotAdopted(ServerId, Term),
    /// In the last term, this leader has lowered `prevLogIndex` for this follower by one this many times.
    SlowBackup(ServerId, ServerId, usize),
    /// This candidate had the votes of a majority in this term at this time, and did not become leader.
    UnusedMajority(ServerId, Term, Micros),
}

/// A kind of request that carries no new entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum RequestKind {
    /// A RequestVote.
    Vote,
    /// An AppendEntries without entries.
    Heartbeat,
    /// An AppendEntries with only entries that were sent to that follower before.
    Repetition,
    /// A request that is not understood.
    Other,
}

/// The data of a finished run.
pub(super) struct Evidence<'a> {
    pub(super) report: &'a Report,
    pub(super) observations: &'a Observations,
    pub(super) review: Option<&'a Review>,
    /// All servers of the cluster.
    pub(super) members: ServerSet,
    /// The servers that are connected at the end.
    pub(super) connected: ServerSet,
}

impl Evidence<'_> {
    /// Returns the hints for the run. A failure that explains itself, or that follows an unsafe step, gets
    /// none of its own.
    pub(super) fn hints(&self) -> Vec<Hint> {
        let mut hints = Vec::from_iter(
            self.refusal_without_timer().or_else(|| self.vote_kept()).or_else(|| self.term_not_adopted()),
        );
        let failure = self.report.verdict.as_ref().err().or(self.report.warning.as_ref());
        let Observations { had_term, kept_leader, deliveries, .. } = self.observations;
        match (failure, kept_leader) {
            (Some(Failure::Program(_)), _) => return hints,
            (Some(Failure::TwoLeaders(..) | Failure::TermZero), _) if !had_term => {
                hints.push(Hint::NeverTerm)
            }
            (Some(_), Some((server, term))) => hints.push(Hint::KeptLeader(*server, *term)),
            _ if self.review.is_some_and(|review| review.unsafe_step().is_some()) => {}
            (Some(failure), None) => hints.extend(self.explain(failure)),
            (None, _) => {}
        }
        let is_unjudged = !self.review.is_some_and(Review::is_conclusive);
        if is_unjudged && deliveries.iter().any(|delivery| delivery.is_answered_by_request) {
            hints.push(Hint::RepliesAsRequests);
        }
        hints.dedup();
        hints
    }

    fn explain(&self, failure: &Failure) -> Vec<Hint> {
        match self.first_mistake(failure) {
            // A leader without a timer, or one that searches too slowly for a match, may never get to the entry.
            Some(hint @ Hint::NeverSent { .. }) => {
                return [hint].into_iter().chain(self.timer().or_else(|| self.slow_backup())).collect();
            }
            Some(hint) => return vec![hint],
            None => {}
        }
        let progress = match failure {
            Failure::Noop(..) => return vec![Hint::Noop],
            Failure::TooMuch { what: Counted::Bytes | Counted::Requests, .. } => return Vec::new(),
            Failure::TooMuch { got, .. } => return Vec::from_iter(self.excess(*got)),
            Failure::NoLeader | Failure::NoAgreement(_) if self.observations.led_terms.is_empty() => {
                let is_silent = self.report.figures.sent == 0;
                let had_timer = self.connected_servers().any(|(_, server)| server.timer.0 < server.timer.1);
                return match (self.majorities(|_| true).next().map(|(server, ..)| server), self.timer()) {
                    // Without any request, the missing election is all there is to report.
                    (_, None) if is_silent => Vec::new(),
                    (_, Some(Hint::NoTimer(..))) if is_silent && had_timer => Vec::new(),
                    (None, Some(timer)) => vec![timer],
                    (elected, _) => vec![Hint::NeverLeader(elected)],
                };
            }
            Failure::NoAgreement(command) => {
                Some(self.not_applied(|server| server.applied.iter().any(|own| **own == *command.as_bytes())))
            }
            Failure::TooFewApplied { index, .. } => {
                Some(self.not_applied(|server| server.applied.len() as u64 >= *index))
            }
            Failure::NoLeader
            | Failure::TermsDiffer(_)
            | Failure::TermChanged(..)
            | Failure::TermChangesTooOften
            | Failure::TooLong => None,
            _ => return Vec::new(),
        };
        let cause = self.not_committed().or_else(|| self.timer()).or_else(|| self.slow_backup());
        let cause = cause.or_else(|| self.timer_not_reset());
        progress.into_iter().chain(cause).chain(self.unused_majority()).collect()
    }

    pub(super) fn test(&self) -> Option<&Test> {
        self.review?.test()
    }

    /// Returns the calls by sequence number. A call with several lines is represented by its handled one.
    pub(super) fn calls(&self) -> BTreeMap<u64, &Call> {
        let mut calls = BTreeMap::new();
        for (_, call) in self.test().into_iter().flat_map(Test::calls) {
            if let Some(number) = call.number.filter(|n| call.handled().is_some() || !calls.contains_key(n)) {
                calls.insert(number, call);
            }
        }
        calls
    }

    /// Returns the running, connected servers.
    fn connected_servers(&self) -> impl Iterator<Item = (ServerId, &ServerState)> {
        self.connected.iter().filter_map(|id| Some((id, self.observations.servers.get(&id)?)))
    }

    fn not_applied(&self, has_applied: impl Fn(&ServerState) -> bool) -> Hint {
        let applied = self.observations.servers.iter().filter(|(_, server)| has_applied(server));
        let missing = self.connected_servers().filter(|(_, server)| !has_applied(server));
        Hint::NotApplied {
            applied: applied.map(|(id, _)| *id).collect(),
            missing: missing.map(|(id, _)| id).collect(),
        }
    }

    /// Finds a connected server whose timer is not running at the end, or is far too long.
    fn timer(&self) -> Option<Hint> {
        self.connected_servers().find_map(|(id, server)| {
            let delay = server.timer.1.since(server.timer.0);
            let stopped =
                server.no_timer_since(self.report.figures.time).map(|since| Hint::NoTimer(id, since));
            stopped.or((delay > MAX_TIMER).then_some(Hint::LongTimer(id, delay)))
        })
    }

    /// Finds the last election that a follower started although its leader had reached it in time.
    fn timer_not_reset(&self) -> Option<Hint> {
        let calls = self.calls();
        self.observations.deliveries.iter().rev().find_map(|delivery| {
            let (election, left_term) = delivery.election?;
            let Message { from, to, term, body } = message(calls.get(&delivery.number)?)?;
            let hint = Hint::TimerNotReset {
                server: lab_id(*to)?,
                leader: lab_id(*from)?,
                received: delivery.time,
                election,
            };
            (matches!(body, Body::AppendEntries { .. }) && *term == left_term).then_some(hint)
        })
    }

    /// Checks whether the server that [`Fault::NobodyLeads`] accuses had no timer while it refused its votes.
    fn refusal_without_timer(&self) -> Option<Hint> {
        let (event, Fault::NobodyLeads { candidate, quiet, elections }) = self.review?.judgement.fault()?
        else {
            return None;
        };
        let later = self.test()?.events.iter().skip(event).filter_map(|event| event.call());
        let mut refusals = later.filter(|call| {
            let is_vote = matches!(message(call), Some(Message { from, to, body: Body::RequestVote { .. }, .. })
                if from == candidate && to == quiet);
            is_vote && call.handled().is_some_and(|(_, reply)| !reply.agreed)
        });
        let number = refusals.nth(elections.checked_sub(1)?)?.number?;
        let delivery = self.observations.deliveries.iter().find(|delivery| delivery.number == number)?;
        Some(Hint::RefusedWithoutTimer(lab_id(*quiet)?, delivery.no_timer_since?))
    }

    /// Checks whether the first wrong step is a refused vote that the vote of an earlier term explains.
    fn vote_kept(&self) -> Option<Hint> {
        let (
            event,
            &Fault::Answer { server, asked_by, term, said, why: Some(Decision::GrantVote { .. }), .. },
        ) = self.review?.judgement.fault()?
        else {
            return None;
        };
        // Each server's latest vote, with its term.
        let (mut votes, mut earlier) = (BTreeMap::new(), None);
        for (index, call) in
            self.test()?.events.iter().enumerate().filter_map(|(index, it)| Some((index, it.call()?)))
        {
            let Some(&Message { from, to, term, body: Body::RequestVote { .. } }) = message(call) else {
                continue;
            };
            if index == event {
                earlier = votes.get(&server).copied();
            }
            if votes.get(&from).is_none_or(|(_, latest)| *latest < term) {
                votes.insert(from, (from, term));
            }
            if call.handled().is_some_and(|(_, reply)| reply.agreed)
                && votes.insert(to, (from, term)).is_some_and(|(before, _)| before != from)
            {
                return None;
            }
        }
        let (candidate, vote_term) = earlier?;
        (said.term == term && candidate != asked_by && vote_term < term)
            .then_some(Hint::VoteKept(lab_id(server)?, vote_term))
    }

    /// Checks whether the outdated term of the first wrong reply is the server's real one.
    fn term_not_adopted(&self) -> Option<Hint> {
        let (event, &Fault::OldTerm { server, term, .. }) = self.review?.judgement.fault()? else {
            return None;
        };
        let call = self.test()?.events.get(event)?.call()?;
        let delivery =
            self.observations.deliveries.iter().find(|delivery| Some(delivery.number) == call.number)?;
        let is_accepted = call.handled().is_some_and(|(_, reply)| reply.agreed);
        (is_accepted && self.observations.had_term && delivery.term < term)
            .then_some(Hint::TermNotAdopted(lab_id(server)?, term))
    }

    /// Finds a follower for which the last leader goes back by one entry per rejection.
    fn slow_backup(&self) -> Option<Hint> {
        // For each leader and follower: the lowest rejected `prevLogIndex`, and the numbers of short and long steps
        // that lowered it. Other steps do not count, because a leader that pipelines requests also repeats indexes.
        let mut searches: BTreeMap<(Term, ServerId, ServerId), (Index, usize, usize)> = BTreeMap::new();
        let mut last_term = Term::ZERO;
        for call in self.calls().into_values() {
            let Some(&Message { from, to, term, body: Body::AppendEntries { prev_log, .. } }) = message(call)
            else {
                continue;
            };
            last_term = last_term.max(term);
            if call.handled().is_some_and(|(_, reply)| !reply.agreed && reply.term == term) {
                let (index, short, long) = searches.entry((term, from, to)).or_insert((prev_log.index, 0, 0));
                *short += usize::from(prev_log.index.next() == *index);
                *long += usize::from(prev_log.index.next() < *index);
                *index = prev_log.index.min(*index);
            }
        }
        let last = searches.into_iter().filter(|((term, ..), _)| *term == last_term);
        let ((_, from, to), (_, short, long)) = last.max_by_key(|(_, (_, short, _))| *short)?;
        (short >= MIN_SINGLE_STEPS.max(4 * long)).then_some(Hint::SlowBackup(
            lab_id(from)?,
            lab_id(to)?,
            short,
        ))
    }

    /// Returns each candidate that received the votes of a majority, with the term and the time, in order.
    fn majorities(&self, counts: impl Fn(&Call) -> bool) -> impl Iterator<Item = (ServerId, Term, Micros)> {
        let mut votes: BTreeMap<(ServerId, Term), ServerSet> = BTreeMap::new();
        let mut accepted = self.accepted(counts);
        accepted.sort_by_key(|(heard, _)| *heard);
        accepted.into_iter().filter_map(move |(heard, Message { from, to, term, body })| {
            let Body::RequestVote { .. } = body else { return None };
            let voters = votes.entry((*from, *term)).or_default();
            voters.insert(*to);
            (voters.len() + 1 >= self.members.majority()).then_some((
                lab_id(*from)?,
                *term,
                Micros(heard.checked_sub(TRACE_EPOCH)?),
            ))
        })
    }

    /// Finds the first candidate that got its majority while it was still in that term, which then had no leader.
    fn unused_majority(&self) -> Option<Hint> {
        let Observations { led_terms, replies, .. } = self.observations;
        let mut unused = self
            .majorities(|call| call.number.and_then(|n| replies.get(&n)) == message(call).map(|it| &it.term));
        let (server, term, time) = unused.find(|(_, term, _)| !led_terms.contains(term))?;
        Some(Hint::UnusedMajority(server, term, time))
    }

    /// Finds an entry that the latest connected leader should have committed long before its last request.
    fn not_committed(&self) -> Option<Hint> {
        let leaders = self.connected_servers().filter(|(_, server)| server.leads);
        let (leader, state) = leaders.max_by_key(|(_, server)| server.term)?;
        let is_own = |message: &Message| lab_id(message.from) == Some(leader) && message.term == state.term;
        let requests = self.calls().into_values().filter_map(|call| match message(call)? {
            own @ Message { body: Body::AppendEntries { leader_commit, .. }, .. } if is_own(own) => {
                Some((*leader_commit, call.sent))
            }
            _ => None,
        });
        // A leader may tell a follower that is behind less than it has committed.
        let (commit, sent) = requests.max()?;
        let mut matched: BTreeMap<ServerId, Index> = BTreeMap::new();
        for (heard, message) in self.accepted(|_| true) {
            if let Body::AppendEntries { prev_log, entries, .. } = &message.body
                && is_own(message)
                && heard + MAX_COMMIT_DELAY < sent
                && entries.last().map_or(prev_log.term, |entry| entry.term) == state.term
            {
                let index = matched.entry(message.to).or_default();
                *index = prev_log.index.plus(entries.len()).max(*index);
            }
        }
        let mut matched: Vec<Index> = matched.into_values().collect();
        matched.sort_unstable();
        // The leader itself is part of the majority.
        let index = *matched.iter().rev().nth(self.members.majority().checked_sub(2)?)?;
        (index > commit).then_some(Hint::NotCommitted(leader, index))
    }

    /// Returns the requests whose positive reply reached the sender, each with the trace's time of that.
    fn accepted(&self, counts: impl Fn(&Call) -> bool) -> Vec<(u64, &Message)> {
        let Some(test) = self.test() else { return Vec::new() };
        let accepted = test.replies_heard().into_iter().filter_map(|(event, heard)| {
            let call = test
                .events
                .get(event)?
                .call()
                .filter(|call| call.handled().is_some_and(|(_, r)| r.agreed) && counts(call))?;
            Some((heard, message(call)?))
        });
        accepted.collect()
    }

    /// Finds the most frequent kind among the last `count` delivered requests, apart from those with new
    /// entries.
    fn excess(&self, count: u64) -> Option<Hint> {
        let counted: Vec<&Delivery> =
            self.observations.deliveries.iter().rev().take(count as usize).collect();
        if counted.iter().any(|delivery| delivery.is_answered_by_request) {
            return Some(Hint::RepliesAsRequests);
        }
        let mut last_sent: BTreeMap<(ServerId, Term), Index> = BTreeMap::new();
        let mut counts: BTreeMap<RequestKind, u64> = BTreeMap::new();
        for (number, call) in self.calls() {
            let kind = match message(call) {
                None => RequestKind::Other,
                Some(Message { to, term, body: Body::AppendEntries { prev_log, entries, .. }, .. }) => {
                    let (last, end) =
                        (last_sent.entry((*to, *term)).or_default(), prev_log.index.plus(entries.len()));
                    if entries.is_empty() {
                        RequestKind::Heartbeat
                    } else if end <= *last {
                        RequestKind::Repetition
                    } else {
                        *last = end;
                        continue;
                    }
                }
                Some(_) => RequestKind::Vote,
            };
            if counted.iter().any(|delivery| delivery.number == number) {
                *counts.entry(kind).or_default() += 1;
            }
        }
        counts.into_iter().max_by_key(|(_, count)| *count).map(|(kind, count)| Hint::Excess(kind, count))
    }
}

pub(super) fn message(call: &Call) -> Option<&Message> {
    if let Request::Message(message) = &call.request { Some(message) } else { None }
}

/// Converts the ID of a server in a parsed trace, which is one above its number, to its ID in the lab.
pub(super) fn lab_id(server: ServerId) -> Option<ServerId> {
    ServerId::new(server.number().checked_sub(1)?)
}
