//! Explanations that compare two logs: for votes, appended entries and impossible logs.

use super::formatting::terms;
use super::log_markup::marked;
use crate::common::votes::vote;
use raftglass_practice::{Flaw, ServerInScene};
use raftglass_raft::{Entry, EntryId, Index, Term};

/// Explains whether a server votes for a candidate in a new term.
pub(crate) fn explain_vote(voter: &ServerInScene, candidate: &ServerInScene) -> String {
    vote((voter.id, voter.last()), (candidate.id, candidate.last()))
}

/// Explains why Raft cannot produce `log`, given as the terms of its entries, in an exam question.
pub(crate) fn explain_flaw(log: &[Term], flaw: &Flaw) -> String {
    let term = |index: Index| log.get(index.previous().0 as usize).copied().unwrap_or_default();
    match flaw {
        Flaw::Falls(index) => t!(
            "In {log}, entry {index} is from term {lower}, after one from term {higher}.",
            log = without_breaks(log),
            index,
            lower = term(*index),
            higher = term(index.previous())
        ),
        Flaw::Differs { from, shared, at } => t!(
            "In {log}, entry {shared} is the same as {server}'s, and entry {at} is not.",
            log = without_breaks(log),
            shared,
            server = from,
            at
        ),
        Flaw::Begins { from, at, there } => t!(
            "{log} is impossible: term {term} begins at index {at}, and at index {there} on {server}. A term has one leader, which appends its first entry once.",
            log = without_breaks(log),
            term = term(*at),
            at,
            there,
            server = from
        ),
        Flaw::Gap(index) => t!(
            "{log} is impossible: leaders and followers leave no gap, and index {index} is empty.",
            log = log_with_gaps(log),
            index
        ),
        Flaw::Unsent { leader, at } => t!(
            "{log} is impossible: entry {at} is from {leader}'s own term, and {leader} does not have it.",
            log = without_breaks(log),
            at,
            leader
        ),
        Flaw::Uncommitted { leader, index, term } => t!(
            "{log} is impossible: {leader} has committed entry {index}, so the leader of term {term} had the same entry.",
            log = without_breaks(log),
            leader,
            index,
            term
        ),
    }
}

/// Formats a log with non-breaking spaces, for use within a sentence.
fn without_breaks(log: &[Term]) -> String {
    terms(log).replace(' ', "\u{a0}")
}

/// Formats a log as the terms of its entries, with a dash for term 0, which stands for a missing entry.
pub(crate) fn log_with_gaps(log: &[Term]) -> String {
    let sign = |term: &Term| if *term == Term(0) { "–".to_owned() } else { term.to_string() };
    marked(log.iter().map(sign).collect::<Vec<_>>().join(" "))
}

/// Explains what a follower does with the entries that it accepts.
pub(crate) fn explain_append(server: &ServerInScene, prev_log: EntryId, entries: &[Entry]) -> String {
    let to = server.id;
    let own = server.log.iter().skip(prev_log.index.0 as usize);
    let conflict = own.zip(entries).position(|(own, new)| *own != new.term);
    match conflict {
        Some(offset) => t!(
            "{to}'s entry {index} conflicts with the new one, so {to} deletes it and all after it, and appends the new entries.",
            to,
            index = prev_log.index.plus(offset + 1)
        ),
        None if entries.is_empty() => {
            t!("The message has no entries. Nothing conflicts, so {to} deletes nothing.", to)
        }
        None if prev_log.index.plus(entries.len()) <= server.last().index => {
            t!("{to} has these entries already. Nothing conflicts, so it deletes nothing.", to)
        }
        None => t!(
            "The logs agree up to index {index}, so {to} appends the new entries.",
            index = prev_log.index,
            to
        ),
    }
}

/// Explains how far a follower advances its commitIndex.
pub(crate) fn explain_follower_commit(leader_commit: Index, last_new: Index) -> String {
    t!(
        "commitIndex only rises, to leaderCommit ({leader_commit}) at most, and not beyond the last entry that the message confirms ({last_new}).",
        leader_commit,
        last_new
    )
}
