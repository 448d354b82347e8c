//! Detects candidates that receive the votes of a majority but do not lead, after a test's last leader.

use crate::model::{EventKind, Hint, Test};
use raftglass_raft::{ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// Time that a new leader may take to send its first AppendEntries, in microseconds: a usual heartbeat interval.
const HEARTBEAT_DELAY: u64 = 150_000;
/// Minimum total time for which the winners of elections are silent, in microseconds. A single short silence
/// may be due to a busy machine.
const MIN_SILENCE: u64 = 600_000;

/// An event at a server that affects its candidacy.
enum Change {
    /// The server sends a RequestVote in this term.
    Stands(Term),
    /// The server receives the vote in the event with this index.
    Vote(usize),
    /// The server receives a message of this term.
    Learns(Term),
    /// The server crashes, restarts or is disconnected, or the test ends.
    Stops,
}

/// A candidacy that has not ended.
#[derive(Default)]
struct Election {
    voters: ServerSet,
    /// Line of a vote whose reply has an outdated term.
    stale_line: Option<usize>,
    /// Arrival time in microseconds and line of the vote that completed the majority.
    won: Option<(u64, usize)>,
}

/// Returns [`Hint::DoesNotLead`] for the last such election.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    // Without starts, neither the size of the cluster nor its crashes are known.
    let majority = test.has_starts().then(|| test.members().len() / 2 + 1)?;
    let last_led = last_leader_term(test);
    let mut sent: Vec<u64> = test.calls().map(|(_, call)| call.sent).collect();
    sent.sort_unstable();
    // A gap has the time of the next recorded call.
    let may_hide_heartbeat = |won: u64| {
        let next = sent.get(sent.partition_point(|time| time.saturating_sub(won) < HEARTBEAT_DELAY));
        let gap = test.gaps.get(test.gaps.partition_point(|gap| *gap < won));
        gap.is_some_and(|gap| next.is_none_or(|next| gap <= next))
    };
    let mut servers: BTreeMap<ServerId, (Term, Option<Election>)> = BTreeMap::new();
    let (mut hint, mut total_silence) = (None, 0_u64);
    for ((time, _), (candidate, change)) in changes(test) {
        let (current, election) = servers.entry(candidate).or_default();
        let term = *current;
        let ended = match change {
            Change::Stands(later) | Change::Learns(later) if later > term => {
                *current = later;
                let stands = matches!(change, Change::Stands(_)) && later > last_led;
                std::mem::replace(election, stands.then(Election::default))
            }
            Change::Stops => election.take(),
            Change::Vote(event) => {
                let (line, call) = (test.events[event].line, test.events[event].call()?);
                let ((_, voter, vote_term), (_, reply)) = (call.parties()?, call.handled()?);
                if let Some(election) = election.as_mut().filter(|it| vote_term == term && it.won.is_none()) {
                    election.voters = election.voters.iter().chain([candidate, voter]).collect();
                    election.stale_line = election.stale_line.or((reply.term < term).then_some(line));
                    election.won = (election.voters.len() >= majority).then_some((time, line));
                }
                None
            }
            _ => None,
        };
        if let Some(Election { won: Some((won, line)), stale_line, .. }) = ended
            && time - won >= HEARTBEAT_DELAY
            && !may_hide_heartbeat(won)
        {
            total_silence = total_silence.saturating_add(time - won);
            hint = Some(Hint::DoesNotLead { candidate, term, line, silence: time - won, stale_line });
        }
    }
    hint.filter(|_| total_silence >= MIN_SILENCE)
}

/// Returns the highest term in which a server acted as leader during the test, or 0 if none did.
pub(crate) fn last_leader_term(test: &Test) -> Term {
    let of_leaders = test
        .calls()
        .filter(|(_, call)| call.last_entry().is_some() && test.end.is_none_or(|end| call.sent <= end));
    of_leaders.filter_map(|(_, call)| Some(call.parties()?.2)).max().unwrap_or(Term::ZERO)
}

/// Returns the changes during the test with their servers, by time in microseconds and a serial number.
fn changes(test: &Test) -> BTreeMap<(u64, usize), (ServerId, Change)> {
    let (end, heard, prompt) = (test.last_time(), test.replies_heard(), test.prompt_replies());
    let mut changes = BTreeMap::new();
    let mut add = |time: u64, server, change| {
        if time <= end {
            changes.insert((time, changes.len()), (server, change));
        }
    };
    for (position, event) in test.events.iter().enumerate() {
        if let EventKind::Crash(server) | EventKind::Start(server) | EventKind::Disconnect(server) =
            event.what
        {
            add(event.time, server, Change::Stops);
        }
        let Some((call, (from, to, term))) = event.call().and_then(|call| Some((call, call.parties()?)))
        else {
            continue;
        };
        let is_vote = call.last_entry().is_none();
        if is_vote {
            add(call.sent, from, Change::Stands(term));
        }
        if let Some(delivery) = call.handled().map(|_| event.time).or(call.unanswered_at()) {
            add(delivery, to, Change::Learns(term));
        }
        if let Some(((_, reply), arrival)) = call.handled().zip(heard.get(&position)) {
            add(*arrival, from, Change::Learns(reply.term));
            if is_vote && reply.agreed && prompt.contains_key(&position) {
                add(*arrival, from, Change::Vote(position));
            }
        }
    }
    test.members().iter().for_each(|server| add(end, server, Change::Stops));
    changes
}
