//! The labels of the messages that a step shows. A row has one: that of the message on top of its branch.

use super::note::{Note, Statement};
use super::refusal;
use crate::learn::scene::Scene;
use raftglass_raft::{Body, Index, Message, Role, ServerId, ServerSet};
use raftglass_script::script::Detail;
use raftglass_sim::{InFlight, MessageId, World, facts};
use raftglass_text::stage::board as text;

/// Returns those of the `shown` messages that get a label: the latest on each row.
#[must_use]
pub fn labelled(shown: &[MessageId], world: &World) -> Vec<MessageId> {
    let latest = |server: ServerId| {
        let on_row = world.in_flight().filter(|flight| row(&flight.message) == server);
        on_row.map(|flight| flight.id).filter(|id| shown.contains(id)).max()
    };
    world.members().iter().filter_map(latest).collect()
}

/// Returns the row on whose branch a message slides.
fn row(message: &Message) -> ServerId {
    if message.kind().is_request() { message.to } else { message.from }
}

/// Returns the other end of a message: the leader or candidate that has made the request.
fn requester(message: &Message) -> ServerId {
    if message.kind().is_request() { message.from } else { message.to }
}

/// Returns the labels of messages, with their rows.
pub fn notes(labelled: &[&InFlight], world: &World, scene: &Scene) -> Vec<(ServerId, Note)> {
    // A deposed leader still counts for as long as its messages, or the replies to them, are in the picture.
    let in_role = facts::running(world).filter(|raft| !matches!(raft.role(), Role::Follower(_)));
    let in_flight = world.in_flight().map(|flight| requester(&flight.message));
    let requesters: ServerSet = in_role.map(|raft| raft.id()).chain(in_flight).collect();
    let note = |flight: &&InFlight| {
        let message = &flight.message;
        let asides = [
            requester_name(message).filter(|_| requesters.len() > 1),
            leader_commit(message, scene).map(text::leader_commit),
            others_on_row(flight, world),
        ];
        (
            row(message),
            Note { statement: statement(flight, world), asides: asides.into_iter().flatten().collect() },
        )
    };
    labelled.iter().map(note).collect()
}

fn statement(flight: &InFlight, world: &World) -> Statement {
    if let Some(reason) = refusal::reason(flight, world) {
        return Statement::Reply { verdict: text::NO_BECAUSE.to_string(), operands: reason };
    }
    let (gist, operands) = text::operands(&flight.message, world.setup().options.backtracking);
    if flight.message.kind().is_request() {
        Statement::Request { gist, operands }
    } else {
        Statement::Reply { verdict: gist, operands }
    }
}

/// Names the sender of a request or the receiver of a reply, unless the operands do.
fn requester_name(message: &Message) -> Option<String> {
    match message.body {
        Body::RequestVoteReply { vote_granted: true } | Body::PreVoteReply { vote_granted: true } => None,
        _ if message.kind().is_request() => Some(text::from(message.from)),
        _ => Some(text::to(message.to)),
    }
}

/// Returns leaderCommit if the step is about commitIndex, or if it is all that a heartbeat carries.
fn leader_commit(message: &Message, scene: &Scene) -> Option<Index> {
    let Body::AppendEntries { entries, leader_commit, .. } = &message.body else { return None };
    let is_only_content = entries.is_empty() && *leader_commit > Index::ZERO;
    (is_only_content || scene.details.contains(&Detail::CommitIndex)).then_some(*leader_commit)
}

/// Counts the other messages of the same kind on a message's branch.
fn others_on_row(flight: &InFlight, world: &World) -> Option<String> {
    let place = |message: &Message| (row(message), message.kind());
    let others = world
        .in_flight()
        .filter(|other| other.id != flight.id && place(&other.message) == place(&flight.message));
    Some(others.count()).filter(|count| *count > 0).map(text::more_messages)
}
