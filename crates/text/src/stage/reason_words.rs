//! The words of a reason in the slot below the logs. A pair is a title, which is a complete statement, and its detail.

use crate::Label;
use crate::common::decisions::entry_range;
use crate::common::servers::{LIST_SEPARATOR, server_list};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};

/// Joins the statements of a detail.
fn joined<const N: usize>(statements: [Option<String>; N]) -> String {
    statements.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

pub fn rule_is_off(result: &str) -> String {
    t!("This rule is off. With it: {result}", result)
}

pub fn required(result: &str) -> String {
    t!("Figure 2 requires: {result}", result)
}

/// Compares the last entries of a candidate and a voter.
pub fn vote(
    (candidate, theirs): (ServerId, EntryId),
    sign: &str,
    (voter, mine): (ServerId, EntryId),
) -> [String; 2] {
    let title = match theirs {
        _ if theirs >= mine => t!("Vote granted, since {candidate}'s log is up to date", candidate),
        _ if theirs.term == mine.term || theirs.index == Index::ZERO => {
            t!("Vote refused, since {candidate}'s log is shorter", candidate)
        }
        _ => t!("Vote refused, since {candidate}'s log is older", candidate),
    };
    let (one, other) = (theirs.index, mine.index);
    let detail = if one.min(other) == Index::ZERO {
        t!("Logs of {candidate} and {voter}: length {one} {sign} {other}", candidate, voter, one, sign, other)
    } else if theirs.term == mine.term {
        let term = mine.term;
        t!(
            "{candidate} and {voter} end in term {term}; length {one} {sign} {other}",
            candidate,
            voter,
            term,
            one,
            sign,
            other
        )
    } else {
        let (one, other) = (theirs.term, mine.term);
        t!(
            "Last entries of {candidate} and {voter}: term {one} {sign} term {other}",
            candidate,
            voter,
            one,
            sign,
            other
        )
    };
    [title, detail]
}

pub fn second_vote(server: ServerId, voted_for: ServerId, term: Term) -> [String; 2] {
    [
        t!("{server} does not vote twice", server),
        t!("It voted for {voted_for} in term {term}", voted_for, term),
    ]
}

/// Tells a failed consistency check. `mine` is the follower's term at that index, and `next` the index of the next check.
pub fn mismatch(
    (leader, theirs): (ServerId, EntryId),
    (server, mine): (ServerId, Option<Term>),
    next: Option<Index>,
) -> [String; 2] {
    let EntryId { index, term } = theirs;
    let title = match mine {
        Some(_) => t!("{server} rejects, since its entry {index} differs", server, index),
        None => t!("{server} rejects, since it has no entry {index}", server, index),
    };
    let terms = mine.map(|own| t!("It is from term {own}, not {term}", own, term));
    let next = match next {
        None => t!("{leader} must try earlier", leader),
        Some(Index::ZERO) => t!("{leader} tries from the start", leader),
        Some(index) => t!("{leader} tries prevLogIndex {index} next", leader, index),
    };
    [title, joined([terms, Some(next)])]
}

pub fn matched(
    server: ServerId,
    agreed: Index,
    deleted: Option<(Index, Index)>,
    (from, to): (Index, Index),
) -> [String; 2] {
    let title = match agreed {
        Index::ZERO => t!("{server} accepts the log from its start", server),
        index => t!("{server} accepts, since entry {index} matches", server, index),
    };
    let deleted = deleted.map(|(from, to)| t!("It deletes its {entries}", entries = entry_range(from, to)));
    [
        title,
        joined([deleted, (from <= to).then(|| t!("It copies {entries}", entries = entry_range(from, to)))]),
    ]
}

pub fn no_conflict(server: ServerId, (from, to): (Index, Index)) -> [String; 2] {
    [
        t!("{server} keeps {entries}", server, entries = entry_range(from, to)),
        t!("Nothing conflicts with the leader's log").to_owned(),
    ]
}

pub fn unmatched(server: ServerId, (from, to): (Index, Index)) -> [String; 2] {
    [
        t!("{server} does not commit {entries}", server, entries = entry_range(from, to)),
        t!("The leader's log may differ there").to_owned(),
    ]
}

pub fn old_term(EntryId { index, term }: EntryId, current: Term) -> [String; 2] {
    [
        t!("Entry {index} waits for an entry of term {current}", index, current),
        t!("A majority has it, but term {term} ≠ leader's term {current}", term, current),
    ]
}

pub fn miscounted(leader: ServerId, index: Index) -> [String; 2] {
    [
        t!("Only copies of entry {index} count", index),
        t!("{leader} has counted a server that lacks it", leader),
    ]
}

/// Returns the title of a tally. `missing` is the number of confirmations that it lacks, or `None` after the commit.
pub fn tally(index: Index, missing: Option<usize>) -> String {
    match missing {
        None => t!("Entry {index} is committed", index),
        Some(0) => t!("Entry {index} is not committed yet", index),
        Some(1) => t!("Entry {index} needs one more confirmation", index),
        Some(count) => t!("Entry {index} needs {count} more confirmations", index, count),
    }
}

/// Returns the title of a commit at an index at which some log has another entry.
pub fn own_entry_committed(leader: ServerId, index: Index) -> String {
    t!("{leader}'s entry {index} is committed", leader, index)
}

/// Returns the detail of a tally.
pub fn copies(
    leader: ServerId,
    counted: ServerSet,
    saving: ServerSet,
    replying: ServerSet,
    unreachable: ServerSet,
) -> String {
    let list = |servers: ServerSet| {
        let names: Vec<String> = servers.iter().map(|server| server.to_string()).collect();
        (!names.is_empty()).then(|| names.join(LIST_SEPARATOR.as_str()))
    };
    let followers = counted.iter().filter(|server| *server != leader).collect();
    joined([
        counted.contains(leader).then(|| t!("{leader} saved", leader)),
        list(followers).map(|servers| t!("{servers} replied", servers)),
        list(replying).map(|servers| t!("{servers} replying", servers)),
        list(saving).map(|servers| t!("{servers} saving", servers)),
        list(unreachable).map(|servers| t!("{servers} unreachable", servers)),
    ])
}

pub fn terms(
    (server, own): (ServerId, Term),
    sign: &str,
    (sender, theirs): (ServerId, Term),
    was_leader: bool,
) -> [String; 2] {
    let title = match own < theirs {
        true if was_leader => t!("{server} steps down", server),
        true => t!("{server} adopts term {theirs}", server, theirs),
        false => t!("{server} rejects the older term", server),
    };
    [title, t!("Its term {own} {sign} {sender}'s term {theirs}", own, sign, sender, theirs)]
}

pub const UNSAVED_VOTE: Label = label!("It has not saved its vote yet");
pub const UNSAVED_TERM: Label = label!("It has not saved its term yet");

pub fn unsaved_entries((from, to): (Index, Index)) -> String {
    t!("It has not saved {entries} yet", entries = entry_range(from, to))
}

pub fn waits_for_disk(server: ServerId) -> String {
    t!("{server} waits for its disk", server)
}

pub fn restarted(server: ServerId) -> String {
    t!("{server} has restarted from its disk", server)
}

/// Tells the confirmations of a read. `missing` is the number that it lacks, or `None` once it is answered.
pub fn read(leader: ServerId, counted: ServerSet, missing: Option<usize>) -> [String; 2] {
    let title = match missing {
        None => t!("{leader} answers the read", leader),
        Some(0) => t!("The read waits for a commit").to_owned(),
        Some(1) => t!("The read needs one more reply").to_owned(),
        Some(count) => t!("The read needs {count} more replies", count),
    };
    [title, t!("{servers} confirmed that {leader} leads", servers = server_list(counted), leader)]
}

pub fn lost_majority(server: ServerId, counted: ServerSet) -> [String; 2] {
    [
        t!("{server} steps down", server),
        t!("It has heard only from {servers}", servers = server_list(counted)),
    ]
}

pub fn not_elected(server: ServerId, counted: ServerSet) -> [String; 2] {
    [t!("{server} is not elected", server), t!("It has votes from {servers}", servers = server_list(counted))]
}
