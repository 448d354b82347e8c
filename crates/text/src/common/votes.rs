//! Explanations of granted and refused votes, shared by events, lessons, exams, wrong answers and traces.

use super::servers::entry_id_in;
use crate::Numbering;
use raftglass_raft::{EntryId, Index, ServerId, VoteRefusal};
use std::cmp::Ordering;

/// Explains whether a server that has not voted yet grants its vote. Each pair is a server and its last log
/// entry.
pub(crate) fn vote((voter, mine): (ServerId, EntryId), (candidate, theirs): (ServerId, EntryId)) -> String {
    if theirs < mine {
        return refusal(voter, candidate, VoteRefusal::NewerLog { mine, theirs });
    }
    let logs = log_comparison(Numbering::PAPER, candidate, theirs, voter, mine);
    t!("{voter} votes for {candidate}: {logs}.", voter, candidate, logs)
}

pub(crate) fn refusal(server: ServerId, candidate: ServerId, because: VoteRefusal) -> String {
    let reason = refusal_reason(Numbering::PAPER, server, candidate, because);
    t!("{server} does not vote for {candidate}: {reason}.", server, candidate, reason)
}

/// Returns only the reason for a refused vote, as a clause.
pub(crate) fn refusal_reason(
    numbering: Numbering,
    server: ServerId,
    candidate: ServerId,
    because: VoteRefusal,
) -> String {
    match because {
        VoteRefusal::AlreadyVoted { voted_for, term } if voted_for == server => {
            t!("it has already voted for itself in term {term}", term)
        }
        VoteRefusal::AlreadyVoted { voted_for, term } => {
            t!("it has already voted for {voted_for} in term {term}", voted_for, term)
        }
        VoteRefusal::NewerLog { mine, theirs } if mine < theirs => t!(
            "its own log ({mine}) is longer than {candidate}'s ({theirs}), and the rule of §5.4.1 is off",
            mine = log_end(numbering, mine),
            candidate,
            theirs = log_end(numbering, theirs)
        ),
        VoteRefusal::NewerLog { mine, theirs } => t!(
            "its own log ({mine}) is more up-to-date than {candidate}'s ({theirs})",
            mine = log_end(numbering, mine),
            candidate,
            theirs = log_end(numbering, theirs)
        ),
    }
}

/// Describes how the log of a candidate that gets a vote compares with the voter's, by their last entries
/// `theirs` and `mine`.
pub(crate) fn log_comparison(
    numbering: Numbering,
    candidate: ServerId,
    theirs: EntryId,
    voter: ServerId,
    mine: EntryId,
) -> String {
    let order = theirs.cmp(&mine);
    let (theirs, mine) = (log_end(numbering, theirs), log_end(numbering, mine));
    match order {
        Ordering::Equal => t!("{candidate}'s log is as up-to-date as {voter}'s", candidate, voter),
        Ordering::Greater => t!(
            "{candidate}'s log ({theirs}) is more up-to-date than {voter}'s ({mine})",
            candidate,
            theirs,
            voter,
            mine
        ),
        Ordering::Less => t!(
            "{candidate}'s log ({theirs}) is older than {voter}'s ({mine}), but the rule of §5.4.1 is off",
            candidate,
            theirs,
            voter,
            mine
        ),
    }
}

fn log_end(numbering: Numbering, entry: EntryId) -> String {
    if entry.index == Index::ZERO {
        t!("empty").to_string()
    } else {
        t!("ends at {entry}", entry = entry_id_in(numbering, entry))
    }
}
