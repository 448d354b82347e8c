//! The labels of the log view.

use crate::Label;
use crate::common::servers::LIST_SEPARATOR;
use raftglass_raft::{
    AppendReply, Backtracking, Body, Entry, EntryId, Index, Kind, Message, ServerId, ServerSet, Term,
};

pub const INDEX: Label = label!("index");
pub const POSSIBLE_VOTES: Label = label!("possible votes");
/// The short names of commitIndex, matchIndex and nextIndex.
pub const COMMIT: Label = label!("commit");
pub const MATCH: Label = label!("match");
pub const NEXT: Label = label!("next");
/// The start of a refusal, before its reason.
pub const NO_BECAUSE: Label = label!("no:");
/// A refusal whose reason is unknown.
pub const NO: Label = label!("no");

/// Returns a server's vote, which is also its reason for refusing another candidate.
pub fn voted(candidate: ServerId) -> String {
    t!("voted {candidate}", candidate)
}

/// Returns the reason for refusing a candidate whose log is less up to date.
pub fn my_log_is_newer() -> String {
    t!("my log is newer").to_owned()
}

/// Returns the reason for refusing a candidate if only the lengths of the logs are compared.
pub fn my_log_is_longer() -> String {
    t!("my log is longer").to_owned()
}

/// Returns the reason for refusing a request of an older term.
pub fn my_term_is(term: Term) -> String {
    t!("my term is {term}", term)
}

/// Names the sender of a request.
pub fn from(sender: ServerId) -> String {
    t!("from {sender}", sender)
}

/// Names the receiver of a reply.
pub fn to(receiver: ServerId) -> String {
    t!("to {receiver}", receiver)
}

/// Counts the messages that have no label.
pub fn more_messages(count: usize) -> String {
    t!("+{count} more", count)
}

pub fn leader_commit(index: Index) -> String {
    t!("commit {index}", index)
}

/// Names a side of a partition by another of its servers.
pub fn with(server: ServerId) -> String {
    t!("with {server}", server)
}

pub fn no_link_to(servers: ServerSet) -> String {
    let names: Vec<String> = servers.iter().map(|server| server.to_string()).collect();
    t!("no link to {servers}", servers = names.join(LIST_SEPARATOR.as_str()))
}

pub fn last_entry(last: EntryId) -> String {
    t!("last index {index} (term {term})", index = last.index, term = last.term)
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

/// Returns the gist of a message, and its operands. Either may be empty. A refusal has only the operands that a leader
/// with this `backtracking` uses.
pub fn operands(message: &Message, backtracking: Backtracking) -> (String, String) {
    let (ok, no) = (t!("ok:").to_owned(), NO_BECAUSE.to_string());
    match message.body {
        Body::RequestVote { last_log } | Body::PreVote { last_log } => (String::new(), last_entry(last_log)),
        Body::RequestVoteReply { vote_granted: true } | Body::PreVoteReply { vote_granted: true } => {
            (ok, t!("vote for {candidate}", candidate = message.to))
        }
        Body::RequestVoteReply { .. } | Body::PreVoteReply { .. } => (NO.to_string(), String::new()),
        Body::AppendEntries { prev_log, ref entries, .. } => (entry_count(entries), after(prev_log)),
        Body::AppendEntriesReply(AppendReply::Matched { match_index }) => {
            (ok, t!("up to index {index}", index = match_index))
        }
        Body::AppendEntriesReply(AppendReply::Mismatch { prev_log_index, conflict_term, first_index }) => {
            let operands = match backtracking {
                Backtracking::OneByOne => t!("mismatch at index {index}", index = prev_log_index),
                Backtracking::ByTerm => hint(conflict_term, first_index),
            };
            (no, operands)
        }
        Body::AppendEntriesReply(AppendReply::StaleTerm) => (no, my_term_is(message.term)),
        Body::TimeoutNow | Body::ConfirmTerm { .. } | Body::ConfirmTermReply { .. } => {
            (String::new(), my_term_is(message.term))
        }
    }
}

/// Describes the hint with which a leader skips several entries (§5.3).
fn hint(conflict_term: Option<Term>, first_index: Index) -> String {
    match (conflict_term, first_index) {
        (Some(term), index) => t!("term {term} from index {index}", term, index),
        (None, Index(..=1)) => t!("log is empty").to_owned(),
        (None, _) => t!("log ends at index {index}", index = first_index.previous()),
    }
}

/// Counts the entries of a message. Its icon names only the last one's term, so several terms are named here.
fn entry_count(entries: &[Entry]) -> String {
    match entries {
        [] => t!("heartbeat").to_owned(),
        [_] => t!("1 entry").to_owned(),
        [first, .., last] if first.term != last.term => {
            t!(
                "{number} entries, terms {first}–{last}",
                number = entries.len(),
                first = first.term,
                last = last.term
            )
        }
        _ => t!("{number} entries", number = entries.len()),
    }
}

fn after(previous: EntryId) -> String {
    if previous.index == Index::ZERO {
        return t!("at the log's start").to_owned();
    }
    t!("after index {index} (term {term})", index = previous.index, term = previous.term)
}
