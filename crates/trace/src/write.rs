//! The messages of this project's own servers, as a trace has them: for a program that writes one.

use super::json::quoted;
use raftglass_raft::{AppendReply, Body, Entry, Message, Payload};

/// A request's name and its arguments; `None` for a message that is no request of Figure 2.
#[must_use]
pub fn arguments(request: &Message) -> Option<(&'static str, String)> {
    let (term, from) = (request.term, request.from.number());
    match &request.body {
        Body::RequestVote { last_log } => {
            let (index, last) = (last_log.index, last_log.term);
            let own = format!("\"CandidateId\":{from},\"LastLogIndex\":{index},\"LastLogTerm\":{last}");
            Some(("RequestVote", format!("{{\"Term\":{term},{own}}}")))
        }
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            let (index, before) = (prev_log.index, prev_log.term);
            let entries = entries.iter().map(entry).collect::<Vec<_>>().join(",");
            let own = format!("\"LeaderId\":{from},\"PrevLogIndex\":{index},\"PrevLogTerm\":{before}");
            let rest = format!("\"Entries\":[{entries}],\"LeaderCommit\":{leader_commit}");
            Some(("AppendEntries", format!("{{\"Term\":{term},{own},{rest}}}")))
        }
        _ => None,
    }
}

/// What a reply says; `None` for a message that is no reply of Figure 2.
#[must_use]
pub fn reply(reply: &Message) -> Option<String> {
    let said = match &reply.body {
        Body::RequestVoteReply { vote_granted } => format!("\"VoteGranted\":{vote_granted}"),
        Body::AppendEntriesReply(reply) => {
            format!("\"Success\":{}", matches!(reply, AppendReply::Matched { .. }))
        }
        _ => return None,
    };
    Some(format!("{{\"Term\":{},{said}}}", reply.term))
}

/// A command, or `null` for a no-op.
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
