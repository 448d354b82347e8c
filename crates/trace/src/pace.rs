//! Finds leaders that send commands only with their heartbeats.

use super::event::{Call, Request, Test};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::BTreeMap;

/// So many commands in a row show it.
const FEWEST: usize = 20;
/// Lab 4 of MIT 6.5840 allows so long for a command, in microseconds.
const ALLOWED: u64 = 33_000;

/// How fast a leader took one command after the other.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pace {
    /// The leader.
    pub leader: ServerId,
    /// How many commands in a row.
    pub commands: usize,
    /// From one to the next, in microseconds: as long as from one heartbeat to the next.
    pub each: u64,
}

impl Test {
    /// A leader that sent one new entry with each AppendEntries, many in a row, and never one before the next heartbeat was due.
    /// Who waits for each command before the next one then waits for the heartbeats.
    #[must_use]
    pub fn paced_by_heartbeats(&self) -> Option<Pace> {
        let mut sent: BTreeMap<(ServerId, ServerId, Term), Vec<(u64, u64)>> = BTreeMap::new();
        for (_, call) in self.calls() {
            if let Some((from, to, term, last)) = appends(call) {
                sent.entry((from, to, term)).or_default().push((call.sent, last));
            }
        }
        let paces = sent.into_iter().filter_map(|((leader, ..), sent)| pace(leader, sent));
        paces.max_by_key(|pace| pace.commands)
    }
}

/// Leader, follower and term of an AppendEntries, and the index of the last entry that the follower has after it.
fn appends(call: &Call) -> Option<(ServerId, ServerId, Term, u64)> {
    match &call.request {
        Request::Message(Message { from, to, term, body: Body::AppendEntries { prev_log, entries, .. } }) => {
            Some((*from, *to, *term, prev_log.index.plus(entries.len()).0))
        }
        _ => None,
    }
}

/// The longest series of messages with one new entry each, as times and last indexes tell.
fn pace(leader: ServerId, mut sent: Vec<(u64, u64)>) -> Option<Pace> {
    sent.sort_unstable();
    let (mut series, mut longest) = (Vec::new(), Vec::new());
    for pair in sent.windows(2) {
        let [(before, last), (time, next)] = *pair else { continue };
        if next == last + 1 {
            series.push(time - before);
        } else {
            series.clear();
        }
        if series.len() > longest.len() {
            longest.clone_from(&series);
        }
    }
    longest.sort_unstable();
    let (shortest, each) = (*longest.first()?, longest[longest.len() / 2]);
    // By a clock of its own: clients that wait for something else are not as regular.
    let is_regular = shortest >= each - each / 5;
    (longest.len() >= FEWEST && each > ALLOWED && is_regular).then_some(Pace {
        leader,
        commands: longest.len(),
        each,
    })
}
