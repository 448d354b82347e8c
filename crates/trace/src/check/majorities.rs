//! Decides whether a trace proves that an applied entry had not reached a majority. Times are in microseconds.
//!
//! The times only select the applies to examine. The proof compares no two servers' clocks: a call's send time is
//! from its sender's clock, so it shows which call numbers were given out after that server's apply.

use super::majority_bound::MajorityBound;
use crate::facts::Facts;
use crate::model::{Call, Event, Request, SkipReason};
use raftglass_raft::{ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// The entries that a majority may have stored, and the extent to which the trace proves that.
pub(super) struct Majorities<'a> {
    facts: &'a Facts<'a>,
    by_time: MajorityBound,
    /// The bound by line number, which holds even if a clock steps back.
    by_line: MajorityBound,
    /// The bound by call number, which holds even if clocks have offsets. A call without a number always counts.
    by_number: MajorityBound,
    /// Send time of the last of the [`counted_calls`]. A call that is missing after it leaves no gap in the numbers.
    complete_until: u64,
    /// The numbers of the [`counted_calls`] whose send time is recorded, by sender and that time.
    dated_calls: BTreeMap<(ServerId, u64), u64>,
    /// See [`latest_times`].
    latest_times: BTreeMap<u64, u64>,
    /// The members to which no recorded call is addressed.
    never_called: ServerSet,
    /// See [`repeats_numbers`].
    repeats_numbers: bool,
}

impl<'a> Majorities<'a> {
    pub(super) fn of(facts: &'a Facts<'a>) -> Majorities<'a> {
        let earliest_effect = |event: &Event, call: &Call| match call.handled() {
            Some(_) => event.time.saturating_sub(facts.test.blur),
            None => call.sent,
        };
        let mut by_time = MajorityBound::of(facts, earliest_effect);
        // A wrong `leaderCommit` is a fault of its request, and not of the applies that follow it.
        for (_, call) in facts.test.calls() {
            by_time.add_declared_commit(call, call.sent.saturating_add(1));
        }
        let counted = counted_calls(facts);
        let shares_counter = facts.shares_counter();
        // A handled call needs a travel time, which only servers on one machine can measure exactly.
        let dated = counted
            .iter()
            .filter(|(event, call)| call.handled().is_none() || (shares_counter && call.sent < event.time));
        Majorities {
            facts,
            by_time,
            by_line: MajorityBound::of(facts, |event, _| event.line as u64),
            by_number: MajorityBound::of(facts, |_, call| call.number.unwrap_or(0)),
            complete_until: counted.iter().map(|(_, call)| call.sent).max().unwrap_or(0),
            dated_calls: dated
                .filter_map(|(_, call)| Some(((call.sender()?, call.sent), call.number?)))
                .collect(),
            latest_times: latest_times(facts),
            never_called: never_called(facts),
            repeats_numbers: repeats_numbers(facts),
        }
    }

    /// Returns whether `server` may know at `time` that `index` is on a majority.
    pub(super) fn may_have(&self, server: ServerId, index: u64, time: u64) -> bool {
        let is_initial = self.facts.bootstrap.as_ref().is_some_and(|log| index <= log.last_index().0);
        is_initial || self.facts.members.majority() <= 1 || self.by_time.allows(server, index, time)
    }

    /// Returns why a majority may have `index` when `server` applies it in `event`, although the recorded calls and
    /// their times show none. Returns `None` if the trace rules that out.
    pub(super) fn hidden_explanation(
        &self,
        server: ServerId,
        index: u64,
        event: &Event,
    ) -> Option<SkipReason> {
        if !self.facts.is_numbered {
            return Some(SkipReason::Unnumbered);
        }
        if self.repeats_numbers {
            return Some(SkipReason::SeveralCounters);
        }
        if let Some(reason) = self.facts.hidden_call(0, event.time) {
            return Some(reason);
        }
        // Some implementations send the rest of the log together with a snapshot.
        if self.facts.sends_snapshots {
            return Some(SkipReason::Snapshot);
        }
        if event.time >= self.complete_until || self.never_called.iter().any(|other| other != server) {
            return Some(SkipReason::UncertainState);
        }
        let Some(later_number) = self.number_after(server, event.time) else {
            return Some(SkipReason::SeveralClocks);
        };
        if self.by_number.allows(server, index, later_number.saturating_sub(1))
            || self.by_line.allows(server, index, event.line as u64)
        {
            return Some(SkipReason::SeveralClocks);
        }
        // A gap has the time of a neighbouring call, which may be from a clock that is ahead.
        self.facts.hidden_call(0, self.latest_times.get(&later_number).copied().unwrap_or(u64::MAX))
    }

    /// Returns the number of the first call that `server` sent after `time`, by its own clock.
    fn number_after(&self, server: ServerId, time: u64) -> Option<u64> {
        let later = time.checked_add(self.facts.test.blur)?.checked_add(1)?;
        self.dated_calls.range((server, later)..=(server, u64::MAX)).next().map(|(_, number)| *number)
    }
}

/// Returns the numbered calls before which a missing call leaves a gap in the numbers.
///
/// A term without a recorded election may have a leader whose calls are not counted, so only the terms before it
/// are considered.
fn counted_calls<'a>(facts: &Facts<'a>) -> Vec<(&'a Event, &'a Call)> {
    let mut unrecorded = facts.elections.iter().map(|(_, term)| *term).min().unwrap_or_default().max(Term(1));
    while facts.has_election(unrecorded) && unrecorded.0 < u64::MAX {
        unrecorded.0 += 1;
    }
    let calls =
        facts.test.messages().filter(|(_, call, message)| call.number.is_some() && message.term < unrecorded);
    calls.map(|(event_index, call, _)| (&facts.test.events[event_index], call)).collect()
}

/// Returns, for each call number, the latest time at which a call up to that number was sent, by any clock.
fn latest_times(facts: &Facts<'_>) -> BTreeMap<u64, u64> {
    let mut calls =
        Vec::from_iter(facts.test.calls().filter_map(|(_, call)| Some((call.number?, call.sent))));
    calls.sort_unstable();
    let mut latest = 0;
    for (_, time) in &mut calls {
        latest = latest.max(*time);
        *time = latest;
    }
    calls.into_iter().collect()
}

/// Returns whether calls to different servers have the same number, so that a missing call need not leave a gap.
fn repeats_numbers(facts: &Facts<'_>) -> bool {
    let mut receivers = BTreeMap::new();
    let mut calls = facts.test.calls().filter_map(|(_, call)| Some((call.number?, call.parties()?.1)));
    calls.any(|(number, receiver)| *receivers.entry(number).or_insert(receiver) != receiver)
}

fn never_called(facts: &Facts<'_>) -> ServerSet {
    let mut members = facts.members;
    for (_, call) in facts.test.calls() {
        let receiver = match call.request {
            Request::Other { to, .. } => to,
            _ => call.parties().map(|(_, to, _)| to),
        };
        if let Some(receiver) = receiver {
            members.remove(receiver);
        }
    }
    members
}
