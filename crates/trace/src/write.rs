//! Formats this project's Raft messages as JSON, for programs that write a trace.

use crate::file_formats::json::quoted;
use raftglass_raft::{AppendReply, Body, Entry, Message, Payload};

/// Returns the RPC name and the JSON arguments of a request; `None` unless it is a RequestVote or an
/// AppendEntries (Figure 2).
#[must_use]
pub fn arguments(request: &Message) -> Option<(&'static str, String)> {
    let (term, from) = (request.term, request.from.number());
    match &request.body {
        Body::RequestVote { last_log } => {
            let (index, last) = (last_log.index, last_log.term);
            let fields = format!("\"CandidateId\":{from},\"LastLogIndex\":{index},\"LastLogTerm\":{last}");
            Some(("RequestVote", format!("{{\"Term\":{term},{fields}}}")))
        }
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            let (index, prev_term) = (prev_log.index, prev_log.term);
            let entries = entries.iter().map(entry).collect::<Vec<_>>().join(",");
            let fields = format!("\"LeaderId\":{from},\"PrevLogIndex\":{index},\"PrevLogTerm\":{prev_term}");
            let rest = format!("\"Entries\":[{entries}],\"LeaderCommit\":{leader_commit}");
            Some(("AppendEntries", format!("{{\"Term\":{term},{fields},{rest}}}")))
        }
        _ => None,
    }
}

/// Returns a reply as a JSON object; `None` unless it is a reply to a RequestVote or an AppendEntries (Figure
/// 2).
#[must_use]
pub fn reply(reply: &Message) -> Option<String> {
    let result = match &reply.body {
        Body::RequestVoteReply { vote_granted } => format!("\"VoteGranted\":{vote_granted}"),
        Body::AppendEntriesReply(reply) => {
            format!("\"Success\":{}", matches!(reply, AppendReply::Matched { .. }))
        }
        _ => return None,
    };
    Some(format!("{{\"Term\":{},{result}}}", reply.term))
}

/// Returns a command as a JSON string, or `null` for a no-op. Invalid UTF-8 is replaced.
#[must_use]
pub fn command(payload: &Payload) -> String {
    match payload {
        Payload::Noop => "null".to_owned(),
        Payload::Command(command) => quoted(&String::from_utf8_lossy(command)),
    }
}

fn entry(entry: &Entry) -> String {
    format!("{{\"Term\":{},\"Command\":{}}}", entry.term, command(&entry.payload))
}
