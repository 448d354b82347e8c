//! Detects leaders that send new entries only with their heartbeats.

use crate::model::{Pace, Test};
use raftglass_raft::{Message, ServerId, Term};
use std::collections::BTreeMap;

/// Minimum number of consecutive commands from which a leader is considered to replicate only with its
/// heartbeats.
const MIN_COMMANDS: usize = 20;
/// Time that lab 4 of MIT 6.5840 allows per command, in microseconds.
const MAX_COMMAND_LATENCY: u64 = 33_000;

impl Test {
    /// Returns the longest series in which a leader sent a follower exactly one new entry per AppendEntries,
    /// at regular intervals.
    ///
    /// The series must have at least 20 commands and a median interval above 33 ms. It suggests that new
    /// entries wait for the next heartbeat, which slows down a client that submits one command at a time.
    #[must_use]
    pub fn paced_by_heartbeats(&self) -> Option<Pace> {
        let mut sent: BTreeMap<(ServerId, ServerId, Term), Vec<(u64, u64)>> = BTreeMap::new();
        for (_, call, Message { from, to, term, .. }) in self.messages() {
            if let Some(last) = call.last_entry() {
                sent.entry((*from, *to, *term)).or_default().push((call.sent, last.index.0));
            }
        }
        let paces = sent.into_iter().filter_map(|((leader, ..), sent)| pace(leader, sent));
        paces.max_by_key(|pace| pace.commands)
    }
}

/// Returns the longest series in `sent` (send time in microseconds, last index of an AppendEntries) in which
/// the index grows by one per request; `None` unless it is long, slow and regular enough to suggest that
/// entries wait for heartbeats.
fn pace(leader: ServerId, mut sent: Vec<(u64, u64)>) -> Option<Pace> {
    sent.sort_unstable();
    // Reversed, because `max_by_key` returns the last of equal elements.
    let series = sent.chunk_by(|(_, last), (_, next)| last.checked_add(1) == Some(*next)).rev();
    let series = series.max_by_key(|series| series.len())?;
    let mut longest: Vec<u64> = series.windows(2).map(|pair| pair[1].0 - pair[0].0).collect();
    longest.sort_unstable();
    let (shortest, median) = (*longest.first()?, longest[longest.len() / 2]);
    // Only a timer is this regular. Clients that wait for something else are not.
    let is_regular = shortest >= median - median / 5;
    (longest.len() >= MIN_COMMANDS && median > MAX_COMMAND_LATENCY && is_regular).then_some(Pace {
        leader,
        commands: longest.len(),
        each: median,
    })
}
