//! JSON forms of the Protobuf types of raft-rs, with the same names. Fields for snapshots, membership changes,
//! reads and priorities are omitted, because the lab does not use these features.

use raft::eraftpb::{self, MessageType};
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
#[serde(remote = "MessageType")]
#[allow(clippy::enum_variant_names, reason = "the names must match those of raft-rs")]
pub enum MessageTypeDef {
    MsgHup,
    MsgBeat,
    MsgPropose,
    MsgAppend,
    MsgAppendResponse,
    MsgRequestVote,
    MsgRequestVoteResponse,
    MsgSnapshot,
    MsgHeartbeat,
    MsgHeartbeatResponse,
    MsgUnreachable,
    MsgSnapStatus,
    MsgCheckQuorum,
    MsgTransferLeader,
    MsgTimeoutNow,
    MsgReadIndex,
    MsgReadIndexResp,
    MsgRequestPreVote,
    MsgRequestPreVoteResponse,
}

#[derive(Serialize, Deserialize)]
pub struct Message {
    #[serde(with = "MessageTypeDef")]
    msg_type: MessageType,
    to: u64,
    from: u64,
    term: u64,
    log_term: u64,
    index: u64,
    entries: Vec<Entry>,
    commit: u64,
    commit_term: u64,
    reject: bool,
    reject_hint: u64,
}

impl From<&eraftpb::Message> for Message {
    fn from(message: &eraftpb::Message) -> Self {
        Self {
            msg_type: message.msg_type,
            to: message.to,
            from: message.from,
            term: message.term,
            log_term: message.log_term,
            index: message.index,
            entries: message.entries.iter().map(Into::into).collect(),
            commit: message.commit,
            commit_term: message.commit_term,
            reject: message.reject,
            reject_hint: message.reject_hint,
        }
    }
}

impl From<&Message> for eraftpb::Message {
    fn from(message: &Message) -> Self {
        Self {
            msg_type: message.msg_type,
            to: message.to,
            from: message.from,
            term: message.term,
            log_term: message.log_term,
            index: message.index,
            entries: message.entries.iter().map(Into::into).collect(),
            commit: message.commit,
            commit_term: message.commit_term,
            reject: message.reject,
            reject_hint: message.reject_hint,
            ..Self::default()
        }
    }
}

#[derive(Serialize, Deserialize)]
pub struct Entry {
    term: u64,
    index: u64,
    /// The command as plain text, so that the lab recognizes it. Empty in a no-op entry.
    data: String,
}

impl From<&eraftpb::Entry> for Entry {
    fn from(entry: &eraftpb::Entry) -> Self {
        Self { term: entry.term, index: entry.index, data: String::from_utf8_lossy(&entry.data).into_owned() }
    }
}

impl From<&Entry> for eraftpb::Entry {
    fn from(entry: &Entry) -> Self {
        Self { term: entry.term, index: entry.index, data: entry.data.clone().into(), ..Self::default() }
    }
}

#[derive(Serialize, Deserialize)]
pub struct HardState {
    term: u64,
    vote: u64,
    commit: u64,
}

impl From<&eraftpb::HardState> for HardState {
    fn from(state: &eraftpb::HardState) -> Self {
        Self { term: state.term, vote: state.vote, commit: state.commit }
    }
}

impl From<&HardState> for eraftpb::HardState {
    fn from(state: &HardState) -> Self {
        Self { term: state.term, vote: state.vote, commit: state.commit, ..Self::default() }
    }
}
