//! Detects a follower that still rejects the same `prevLogIndex` when a test ends.

use crate::model::{Hint, Test};
use raftglass_raft::{Index, ServerId, Term};
use std::collections::BTreeMap;

/// Minimum number of rejections that reached the leader, each of a request sent after the previous one arrived.
const MIN_ROUNDS: usize = 5;
/// Minimum time from the first rejection to the last, in microseconds.
const MIN_DURATION: u64 = 1_000_000;
/// Maximum time from the last rejection to the end of the test, in microseconds.
const MAX_AGE: u64 = 3_000_000;

/// The rejections since a leader last changed its `prevLogIndex` for a follower.
#[derive(Default)]
struct Streak {
    /// `None` after a snapshot.
    index: Option<Index>,
    /// Event indexes of the rejections.
    rejections: Vec<usize>,
    /// See `MIN_ROUNDS`.
    rounds: usize,
    /// Arrival time of the rejection that ended the latest round, in microseconds.
    round_end: u64,
}

/// Returns [`Hint::KeepsRejecting`] for the follower with the most such rejections.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    let (end, replies) = (test.last_time(), test.prompt_replies());
    // The streaks of each follower since it last accepted a request, by the leader's term.
    let mut streaks: BTreeMap<ServerId, BTreeMap<Term, Streak>> = BTreeMap::new();
    for (position, event) in test.events.iter().enumerate().filter(|(_, event)| event.time <= end) {
        let Some(call) = event.call().filter(|call| call.last_entry().is_some()) else { continue };
        let Some((_, follower, term)) = call.parties() else { continue };
        let of_follower = streaks.entry(follower).or_default();
        let (streak, index) = (of_follower.entry(term).or_default(), call.prev_log().map(|prev| prev.index));
        // The line of a lost call may be written long after the call.
        if streak.index != index && (call.handled().is_some() || call.sent >= streak.round_end) {
            *streak = Streak { index, ..Streak::default() };
        }
        let Some((_, reply)) = call.handled().filter(|(_, reply)| reply.term <= term) else { continue };
        if reply.agreed {
            of_follower.clear();
            continue;
        }
        streak.rejections.push(position);
        if let Some(arrival) = replies.get(&position).filter(|_| call.sent >= streak.round_end) {
            (streak.rounds, streak.round_end) = (streak.rounds + 1, *arrival);
        }
    }
    let hints = streaks.values().flat_map(BTreeMap::values).filter_map(|streak| {
        let (first, last) =
            (&test.events[*streak.rejections.first()?], &test.events[*streak.rejections.last()?]);
        let ((leader, follower, term), (_, reply)) = (last.call()?.parties()?, last.call()?.handled()?);
        let is_stuck = streak.rounds >= MIN_ROUNDS
            && last.time.saturating_sub(first.time) >= MIN_DURATION
            && end - last.time <= MAX_AGE;
        let (index, rejections, lines) = (streak.index?, streak.rejections.len(), (first.line, last.line));
        let stale_line = (reply.term < term).then_some(last.line);
        is_stuck.then_some((
            rejections,
            Hint::KeepsRejecting { leader, follower, index, rejections, lines, stale_line },
        ))
    });
    hints.max_by_key(|(rejections, _)| *rejections).map(|(_, hint)| hint)
}
