//! Encodes messages as bytes.

use super::tag;
use raftglass_raft::{AppendReply, Body, Entry, EntryId, Index, Message, Payload};

/// Encodes a message into a new vector.
#[must_use]
pub fn encode(message: &Message) -> Vec<u8> {
    let mut bytes = Vec::new();
    encode_into(message, &mut bytes);
    bytes
}

/// Appends the encoded message to `bytes`. Use this to encode many messages without allocating for
/// each.
pub fn encode_into(message: &Message, bytes: &mut Vec<u8>) {
    write_message(message, &mut |part| bytes.extend_from_slice(part));
}

/// Returns the size of the encoded message in bytes, without allocating.
#[must_use]
pub fn encoded_len(message: &Message) -> usize {
    let mut length = 0;
    write_message(message, &mut |part| length += part.len());
    length
}

fn write_message(message: &Message, write: &mut impl FnMut(&[u8])) {
    write(&[tag_of(&message.body), message.from.number(), message.to.number()]);
    write_varint(message.term.0, write);
    match &message.body {
        Body::RequestVote { last_log } | Body::PreVote { last_log } => write_entry_id(*last_log, write),
        Body::RequestVoteReply { vote_granted: _ } | Body::PreVoteReply { vote_granted: _ } => {}
        Body::TimeoutNow => {}
        Body::ConfirmTerm { read } | Body::ConfirmTermReply { read } => write_varint(read.0, write),
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            write_append_entries(*prev_log, entries, *leader_commit, write);
        }
        Body::AppendEntriesReply(reply) => write_append_reply(*reply, write),
    }
}

fn tag_of(body: &Body) -> u8 {
    match body {
        Body::RequestVote { .. } => tag::REQUEST_VOTE,
        Body::RequestVoteReply { vote_granted: false } => tag::VOTE_REFUSED,
        Body::RequestVoteReply { vote_granted: true } => tag::VOTE_GRANTED,
        Body::AppendEntries { .. } => tag::APPEND_ENTRIES,
        Body::AppendEntriesReply(AppendReply::Matched { .. }) => tag::MATCHED,
        Body::AppendEntriesReply(AppendReply::Mismatch { conflict_term: None, .. }) => tag::MISMATCH_PAST_END,
        Body::AppendEntriesReply(AppendReply::Mismatch { conflict_term: Some(_), .. }) => tag::MISMATCH,
        Body::AppendEntriesReply(AppendReply::StaleTerm) => tag::STALE_TERM,
        Body::PreVote { .. } => tag::PRE_VOTE,
        Body::PreVoteReply { vote_granted: false } => tag::PRE_VOTE_REFUSED,
        Body::PreVoteReply { vote_granted: true } => tag::PRE_VOTE_GRANTED,
        Body::TimeoutNow => tag::TIMEOUT_NOW,
        Body::ConfirmTerm { .. } => tag::CONFIRM_TERM,
        Body::ConfirmTermReply { .. } => tag::TERM_CONFIRMED,
    }
}

fn write_append_entries(
    prev_log: EntryId,
    entries: &[Entry],
    leader_commit: Index,
    write: &mut impl FnMut(&[u8]),
) {
    write_entry_id(prev_log, write);
    write_varint(leader_commit.0, write);
    write_varint(entries.len() as u64, write);
    for entry in entries {
        write_varint(entry.term.0, write);
        match &entry.payload {
            Payload::Noop => write_varint(0, write),
            Payload::Command(command) => {
                write_varint(command.len() as u64 + 1, write);
                write(command);
            }
        }
    }
}

fn write_append_reply(reply: AppendReply, write: &mut impl FnMut(&[u8])) {
    match reply {
        AppendReply::Matched { match_index } => write_varint(match_index.0, write),
        AppendReply::Mismatch { prev_log_index, conflict_term, first_index } => {
            write_varint(prev_log_index.0, write);
            if let Some(term) = conflict_term {
                write_varint(term.0, write);
            }
            write_varint(first_index.0, write);
        }
        AppendReply::StaleTerm => {}
    }
}

fn write_entry_id(id: EntryId, write: &mut impl FnMut(&[u8])) {
    write_varint(id.index.0, write);
    write_varint(id.term.0, write);
}

fn write_varint(mut value: u64, write: &mut impl FnMut(&[u8])) {
    while value >= 0x80 {
        write(&[value as u8 | 0x80]);
        value >>= 7;
    }
    write(&[value as u8]);
}
