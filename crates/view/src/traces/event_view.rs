//! View models for one event of a trace: the ring, the logs, and the event's row in the list.

use crate::common::views::{LogView, RoleView, ServerView, common_prefix};
use raftglass_raft::{Body, Index, Message, ServerId, ServerSet};
use raftglass_text::Numbering;
use raftglass_trace::{Condition, Event, EventKind, Request, ServerState, Test};
use std::rc::Rc;

/// The state of the traced servers just before one event.
#[derive(Clone, Debug)]
pub struct Moment {
    pub servers: Rc<[ServerView]>,
    /// The servers' logs, in the order of `servers`.
    pub logs: Rc<[LogView]>,
    /// The servers whose logs may have entries that the trace does not show.
    pub may_have_more: ServerSet,
    /// The log index that the event concerns, to which the logs scroll.
    pub compared: Option<Index>,
}

impl Moment {
    /// Builds the views of the servers from their `states` just before the trace event with the index
    /// `event`.
    #[must_use]
    pub fn before(test: &Test, event: usize, states: &[ServerState]) -> Moment {
        let members: ServerSet = states.iter().map(|state| state.server).collect();
        let leads = |state: &&ServerState| state.condition == Condition::Leader;
        let leader = states.iter().filter(leads).max_by_key(|state| state.term);
        let follows = |state: &ServerState| {
            let leader =
                leader.filter(|leader| leader.term == state.term && leader.server != state.server)?;
            (state.condition == Condition::Follower).then_some(leader.server)
        };
        let servers = states.iter().map(|state| ServerView {
            id: state.server,
            standing: role(state.condition),
            term: state.term,
            vote: state.vote,
            follows: follows(state),
            commit_index: state.commit_index,
            last: state.log.last(),
            majority: members.majority(),
            connected: is_connected(test, event, state.server),
            outdated: false,
            cut_off: !is_connected(test, event, state.server),
            crashed: false,
            paused: false,
            frozen: false,
            disk: None,
            writes: 0,
            waiting: 0,
        });
        let logs = states.iter().map(|state| LogView {
            id: state.server,
            // Forces a redraw: logs of a faulty Raft may differ though their last entries are equal.
            incarnation: u32::try_from(event).unwrap_or(u32::MAX),
            log: state.log.clone(),
            commit_index: state.commit_index,
            on_disk: None,
            skips_retries: false,
            last_applied: Index::ZERO,
            agrees: leader.map_or(state.log.last_index(), |leader| common_prefix(&state.log, &leader.log)),
            marks: None,
            damaged: Vec::new(),
        });
        let more = states.iter().filter(|state| state.may_have_more).map(|state| state.server);
        let last_index = |server| Some(states.iter().find(|state| state.server == server)?.log.last_index());
        let compared = test.events.get(event).and_then(|event| compared_index(event, &last_index));
        Moment { servers: servers.collect(), logs: logs.collect(), may_have_more: more.collect(), compared }
    }
}

/// Returns the log index that an event concerns: the applied index, the end of the shorter log for a vote, or
/// prevLogIndex for an AppendEntries. `last_index` returns the end of a server's log.
pub(super) fn compared_index(event: &Event, last_index: &dyn Fn(ServerId) -> Option<Index>) -> Option<Index> {
    if let EventKind::Apply { index, .. } = event.what {
        return Some(Index(index));
    }
    let Request::Message(message) = &event.call()?.request else { return None };
    match &message.body {
        Body::RequestVote { last_log } => Some(last_log.index.min(last_index(message.to)?)),
        Body::AppendEntries { prev_log, .. } => Some(prev_log.index),
        _ => None,
    }
}

fn role(condition: Condition) -> RoleView {
    match condition {
        Condition::Unknown => RoleView::Unknown,
        Condition::Stopped => RoleView::Stopped,
        Condition::Follower => RoleView::Follower,
        Condition::Candidate(votes) => RoleView::Candidate { votes },
        Condition::Leader => RoleView::Leader,
    }
}

/// Returns whether a server is connected just before an event.
fn is_connected(test: &Test, event: usize, server: ServerId) -> bool {
    let last_change = test.events.iter().take(event).rev().find_map(|event| match event.what {
        EventKind::Connect(at) if at == server => Some(true),
        EventKind::Disconnect(at) if at == server => Some(false),
        _ => None,
    });
    last_change.unwrap_or(true)
}

/// Returns whether the event list shows an event, optionally filtered by server. Disk writes and late replies
/// are never listed.
#[must_use]
pub fn is_listed(event: &Event, filter: Option<ServerId>) -> bool {
    let participants = match &event.what {
        EventKind::Save(_) | EventKind::Late { .. } => return false,
        EventKind::Call(call) => match &call.request {
            Request::Other { from, to, .. } => [*from, *to],
            _ => call.parties().map_or([None, None], |(from, to, _)| [Some(from), Some(to)]),
        },
        EventKind::Start(server)
        | EventKind::Crash(server)
        | EventKind::Connect(server)
        | EventKind::Disconnect(server)
        | EventKind::ApplySnapshot { server, .. }
        | EventKind::Apply { server, .. } => [Some(*server), None],
    };
    filter.is_none() || participants.contains(&filter)
}

/// Formats the fields of a traced RequestVote or AppendEntries call and its reply, under their names in
/// Figure 2. Returns `None` for other events.
#[must_use]
pub fn message_fields(event: &Event) -> Option<String> {
    message_fields_in(Numbering::PAPER, event)
}

/// Like [`message_fields`], with indexes in the given numbering.
#[must_use]
pub fn message_fields_in(numbering: Numbering, event: &Event) -> Option<String> {
    let call = event.call()?;
    let Request::Message(Message { term, body, .. }) = &call.request else { return None };
    let (request, agreed) = match body {
        Body::RequestVote { last_log } => (
            format!("lastLogIndex {}, lastLogTerm {}", numbering.index(last_log.index), last_log.term),
            "voteGranted",
        ),
        Body::AppendEntries { prev_log, leader_commit, .. } => {
            let (index, before) = (numbering.index(prev_log.index), prev_log.term);
            let leader_commit = numbering.index(*leader_commit);
            (format!("prevLogIndex {index}, prevLogTerm {before}, leaderCommit {leader_commit}"), "success")
        }
        _ => return None,
    };
    let reply = call.handled().map(|(_, reply)| format!(" → term {}, {agreed} {}", reply.term, reply.agreed));
    Some(format!("term {term}, {request}{}", reply.unwrap_or_default()))
}
