//! The labels of the log view.

use crate::Label;
use raftglass_raft::{AppendReply, Body, EntryId, Index, Kind, Message, ServerId};

pub const INDEX: Label = label!("index");
pub const POSSIBLE_VOTES: Label = label!("possible votes");
/// The short names of commitIndex, matchIndex and nextIndex.
pub const COMMIT: Label = label!("commit");
pub const MATCH: Label = label!("match");
pub const NEXT: Label = label!("next");

pub fn voted(candidate: ServerId) -> String {
    t!("voted {candidate}", candidate)
}

pub fn could_get(votes: usize) -> String {
    if votes == 1 { t!("could get 1 vote").to_owned() } else { t!("could get {votes} votes", votes) }
}

/// Names an entry that has no command.
pub fn entry_at(index: Index) -> String {
    t!("entry {index}", index)
}

/// Returns the heading above the operands of messages.
pub fn heading(kind: Kind) -> String {
    match kind.name().strip_suffix("Reply") {
        Some(request) => t!("{request} reply", request),
        None => kind.name().to_owned(),
    }
}

/// Returns the gist of a message, and its operands. Either may be empty.
pub fn operands(message: &Message) -> (String, String) {
    let (ok, no, term) = (t!("ok:").to_owned(), t!("no:").to_owned(), message.term);
    match message.body {
        Body::RequestVote { last_log } | Body::PreVote { last_log } => (
            String::new(),
            t!("last index {index} (term {term})", index = last_log.index, term = last_log.term),
        ),
        Body::RequestVoteReply { vote_granted: true } | Body::PreVoteReply { vote_granted: true } => {
            (ok, t!("vote for {candidate}", candidate = message.to))
        }
        Body::RequestVoteReply { .. } | Body::PreVoteReply { .. } => {
            (no, t!("no vote for {candidate}", candidate = message.to))
        }
        Body::AppendEntries { prev_log, ref entries, .. } => (entry_count(entries.len()), after(prev_log)),
        Body::AppendEntriesReply(AppendReply::Matched { match_index }) => {
            (ok, t!("up to index {index}", index = match_index))
        }
        Body::AppendEntriesReply(AppendReply::Mismatch {
            conflict_term: Some(term), first_index, ..
        }) => (no, t!("term {term} from index {index}", term, index = first_index)),
        Body::AppendEntriesReply(AppendReply::Mismatch { first_index: Index(..=1), .. }) => {
            (no, t!("log is empty").to_owned())
        }
        Body::AppendEntriesReply(AppendReply::Mismatch { first_index, .. }) => {
            (no, t!("log ends at index {index}", index = first_index.previous()))
        }
        Body::AppendEntriesReply(AppendReply::StaleTerm) => (no, t!("my term is {term}", term)),
        Body::TimeoutNow | Body::ConfirmTerm { .. } | Body::ConfirmTermReply { .. } => {
            (String::new(), t!("my term is {term}", term))
        }
    }
}

fn entry_count(count: usize) -> String {
    match count {
        0 => t!("heartbeat").to_owned(),
        1 => t!("1 entry").to_owned(),
        number => t!("{number} entries", number),
    }
}

fn after(previous: EntryId) -> String {
    if previous.index == Index::ZERO {
        return t!("at the log's start").to_owned();
    }
    t!("after index {index} (term {term})", index = previous.index, term = previous.term)
}
