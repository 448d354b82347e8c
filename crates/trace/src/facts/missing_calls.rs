//! Decides whether a call that the trace lacks could explain a step. Times are in microseconds.

use super::Facts;
use crate::model::{Call, Outcome, SkipReason};
use raftglass_raft::{Index, Payload, ServerId, Term};

impl Facts<'_> {
    /// Returns why a call that was sent between `since` and `until` may be unknown; `None` if none can be.
    pub(crate) fn hidden_call(&self, since: u64, until: u64) -> Option<SkipReason> {
        if !self.starts_fresh {
            Some(SkipReason::NoStart)
        } else if !self.knows_gaps {
            Some(SkipReason::Unnumbered)
        } else if self.first_unparsed.is_some_and(|sent| sent <= until) {
            Some(SkipReason::NotUnderstood)
        } else {
            self.first_gap_since(since).filter(|sent| *sent <= until).map(|_| SkipReason::MissingCall)
        }
    }

    /// Returns the earliest time, from `since` on, at which a call that is known to be missing was sent.
    pub(crate) fn first_gap_since(&self, since: u64) -> Option<u64> {
        let (earliest, _) = self.gaps.get(self.gaps.partition_point(|(_, latest)| *latest < since))?;
        Some(since.max(*earliest))
    }

    /// Returns the earliest delivery time of a request that was delivered, but whose handler has no line.
    pub(crate) fn unrecorded_delivery(&self, call: &Call) -> Option<u64> {
        let lacks_handler = call.number.is_some_and(|number| !self.handled_numbers.contains(&number));
        call.unanswered_at().or((call.outcome == Outcome::ReplyLost && lacks_handler).then_some(call.sent))
    }

    /// Returns a time before which `server` cannot have sent a request of `term`: its last reply in an earlier
    /// term.
    pub(crate) fn before_term(&self, server: ServerId, term: Term) -> u64 {
        self.last_replies.range((server, Term::ZERO)..(server, term)).next_back().map_or(0, |(_, time)| *time)
    }

    /// Returns a time before which no entry of `term` existed.
    pub(crate) fn before_entries_of(&self, term: Term) -> u64 {
        let leaders = self.members.iter().filter(|server| self.leads(*server, term));
        leaders.map(|leader| self.before_term(leader, term)).min().unwrap_or(0)
    }

    /// Returns why an unknown call may have committed `index` of the log that `leader` has in `term`, or passed
    /// that on, by the time `until`; `None` if none can have.
    pub(crate) fn hidden_commit(
        &self,
        (leader, term): (ServerId, Term),
        index: Index,
        until: u64,
    ) -> Option<SkipReason> {
        let entry = self.log_of(leader, term).and_then(|log| log.get(index));
        // A no-op may stand for an entry that no line shows, and then its term is a guess.
        let entry = entry.filter(|entry| entry.payload != Payload::Noop);
        self.hidden_call(entry.map_or(0, |entry| self.before_entries_of(entry.term)), until)
    }
}
