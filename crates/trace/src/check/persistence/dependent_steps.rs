//! Collects the replies, vote requests and commits that depend on persistent state. Times are in microseconds.

use super::disks::Disks;
use super::layouts::Value;
use crate::check::apply_order::own_events;
use crate::facts::Facts;
use crate::model::{DependentStep, Event, EventKind, earliest_times};
use raftglass_raft::{Body, Index, Message, Payload, ServerId, Term};
use std::collections::BTreeMap;

/// Time for which a candidate's save may overlap with its requests. That is safe until it acts as leader.
const MAX_CANDIDATE_SAVE_DELAY: u64 = 100_000;

/// A value that must be on a server's disk at some time from `since` to `until`.
#[derive(Clone, Copy)]
pub(crate) struct Requirement {
    pub(crate) event_index: usize,
    pub(crate) server: ServerId,
    pub(crate) term: Term,
    pub(crate) step: DependentStep,
    pub(crate) value: Value,
    pub(crate) since: u64,
    pub(crate) until: u64,
}

/// The requirements on each part of the persistent state.
#[derive(Default)]
pub(crate) struct Requirements {
    pub(crate) terms: Vec<Requirement>,
    pub(crate) votes: Vec<Requirement>,
    pub(crate) entries: Vec<Requirement>,
}

impl Requirements {
    /// Collects the requirements of all steps, except those of a server that is being stopped.
    pub(crate) fn of(facts: &Facts<'_>, disks: &Disks<'_>) -> Requirements {
        let mut all = Requirements::default();
        all.add_replies(facts);
        all.add_requests(facts);
        all.add_applies(facts);
        for requirements in [&mut all.terms, &mut all.votes, &mut all.entries] {
            requirements.retain(|it| disks.of(it.server).is_some_and(|disk| disk.is_up(it.since, it.until)));
        }
        all
    }

    fn add_replies(&mut self, facts: &Facts<'_>) {
        for (event_index, event) in facts.test.events.iter().enumerate() {
            let Some((call, Message { from, to, term, body })) = event.message() else { continue };
            let Some((until, reply)) = call.handled().filter(|_| from != to) else { continue };
            let since = event.time.saturating_sub(facts.test.blur);
            let requirement =
                |term, step, value| Requirement { event_index, server: *to, term, step, value, since, until };
            let current = if reply.agreed { reply.term.max(*term) } else { reply.term };
            if current > Term::ZERO {
                self.terms.push(requirement(current, DependentStep::Reply(*from), value(current, 0)));
            }
            match (body, call.last_entry()) {
                _ if !reply.agreed || call.is_partly_acknowledged() || call.misplaced.is_some() => {}
                (Body::RequestVote { .. }, _) => {
                    self.votes.push(requirement(*term, DependentStep::Vote(*from), vote(*term, *from)));
                }
                (Body::AppendEntries { entries, .. }, Some(last))
                    if !entries.is_empty() && last.term > Term::ZERO =>
                {
                    let step = DependentStep::Accept(last.index);
                    self.entries.push(requirement(*term, step, value(last.term, last.index.0)));
                }
                _ => {}
            }
        }
    }

    /// A leader may apply an entry and crash before it sends its commit index.
    fn add_applies(&mut self, facts: &Facts<'_>) {
        for (event_index, event) in
            own_events(facts).filter(|(index, _)| !facts.test.details_of(*index).is_replaced)
        {
            let EventKind::Apply { server, index: index @ 1.., .. } = event.what else { continue };
            let (term, step, since) = (Term::ZERO, DependentStep::Apply(index), event.time);
            let (value, until) = (value(term, index), since);
            self.entries.push(Requirement { event_index, server, term, step, value, since, until });
        }
    }

    fn add_requests(&mut self, facts: &Facts<'_>) {
        let trace_end = facts.test.events.last().map_or(0, Event::end);
        let leads_since = first_appends(facts);
        for (event_index, event) in facts.test.events.iter().enumerate() {
            // Among numbered calls, one without a number comes from a crashed process.
            let own = event.message().filter(|(call, _)| call.number.is_some() || !facts.is_numbered);
            let Some((call, &Message { from: server, to, term, ref body, .. })) = own else { continue };
            if to == server || term == Term::ZERO {
                continue;
            }
            let since = call.sent;
            let requirement =
                |step, value, until| Requirement { event_index, server, term, step, value, since, until };
            match *body {
                Body::RequestVote { .. } => {
                    let leads = leads_since.get(&(server, term)).copied().unwrap_or(u64::MAX);
                    let until = leads.clamp(since, since.saturating_add(MAX_CANDIDATE_SAVE_DELAY));
                    if until <= trace_end {
                        self.terms.push(requirement(DependentStep::VoteRequest, value(term, 0), until));
                        self.votes.push(requirement(DependentStep::VoteRequest, vote(term, server), until));
                    }
                }
                Body::AppendEntries { leader_commit: index, .. } if index > Index::ZERO => {
                    let entry = facts.log_of(server, term).and_then(|log| log.get(index));
                    // The terms of other entries may have been guessed, so that only their index counts.
                    let is_own =
                        entry.is_some_and(|entry| entry.term == term && entry.payload != Payload::Noop);
                    let entry = value(if is_own { term } else { Term::ZERO }, index.0);
                    self.entries.push(requirement(DependentStep::Commit(index), entry, since));
                }
                _ => {}
            }
        }
    }
}

/// Returns the time at which each leader sent its first AppendEntries of each term.
fn first_appends(facts: &Facts<'_>) -> BTreeMap<(ServerId, Term), u64> {
    let appends = facts.test.messages().filter(|(_, call, _)| call.prev_log().is_some());
    earliest_times(appends.map(|(_, call, message)| ((message.from, message.term), call.sent)))
}

fn value(term: Term, number: u64) -> Value {
    let signed = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
    (signed(term.0), signed(number))
}

/// Returns a vote, with the candidate's number in the trace.
fn vote(term: Term, candidate: ServerId) -> Value {
    value(term, u64::from(candidate.number()) - 1)
}
