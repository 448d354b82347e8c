//! Finds the candidacies that may have left no RequestVote, even in a complete trace. Times are in microseconds.

use super::Facts;
use crate::model::{EventKind, Test, earliest_times};
use raftglass_raft::{ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct SilentCandidates {
    /// Time of each server's first save that may hold a term with its own vote.
    saved_votes: BTreeMap<(ServerId, Term), u64>,
    /// The times at which each server crashes, or its lines end.
    stops: BTreeSet<(ServerId, u64)>,
}

impl SilentCandidates {
    pub(super) fn of(test: &Test) -> SilentCandidates {
        let (mut votes, end) = (Vec::new(), test.last_time());
        let mut stops: BTreeSet<_> = test.members().iter().map(|server| (server, end)).collect();
        for (event_index, event) in test.events.iter().enumerate() {
            match (&event.what, test.saved_state(event_index)) {
                (EventKind::Crash(server) | EventKind::Start(server), _) => {
                    _ = stops.insert((*server, event.time))
                }
                // A vote is the server's number in the trace, or that plus 1.
                (EventKind::Save(server), Ok(state))
                    if (0..=1).any(|less| state.numbers.contains(&(server.number() - less).into())) =>
                {
                    votes.extend(
                        state.numbers.iter().map(|term| ((*server, Term(term.unsigned_abs())), event.time)),
                    );
                }
                _ => {}
            }
        }
        SilentCandidates { saved_votes: earliest_times(votes.into_iter()), stops }
    }
}

impl Facts<'_> {
    /// Returns whether `server` may have voted for itself in `term`, although it sends no RequestVote by `until`: it
    /// saved such a vote before any request of that term reached it, or it stops in between.
    pub(crate) fn may_have_stood_silently(&self, server: ServerId, term: Term, until: u64) -> bool {
        let SilentCandidates { saved_votes, stops } = &self.silent_candidates;
        let first = self.first_requests.get(&(server, term)).map_or(until, |first| until.min(*first));
        saved_votes.get(&(server, term)).is_some_and(|saved| *saved < first)
            || stops.range((server, first)..=(server, until)).next().is_some()
    }
}
