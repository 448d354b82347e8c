//! The trace of a script: each line followed by its effects. Golden tests compare these traces.
//!
//! Messages are listed when they are delivered or lost. Empty AppendEntries and successful AppendEntries
//! replies are omitted unless they change a server's state.

use super::failure::Failure;
use super::runner::Runner;
use super::trace_format::{ServerLine, Status, message_line};
use crate::script::syntax::lines::{Line, Script};
use raftglass_node::kv::Answer;
use raftglass_raft::{AppendReply, Body, EntryId, Index, Message, Payload, Role, ServerId, Term};
use raftglass_sim::{ClientStep, MessageId, NotificationKind, Server, World};
use std::collections::BTreeMap;
use std::fmt::{self, Write};
use std::mem;

/// Runs a script, and returns its trace and the resulting cluster. The trace of a successful run ends with
/// the final state of each server.
///
/// # Errors
/// If the script fails, the [`Failure`] is returned with the trace up to that point.
pub fn trace(script: &Script) -> (String, Result<World, Failure>) {
    let mut world = match script.world() {
        Ok(world) => world,
        Err(failure) => return (String::new(), Err(failure)),
    };
    let mut trace = TraceWriter::default();
    trace.observe(&world);
    let mut runner = Runner::new(script);
    let mut next_line = 0;
    loop {
        let result = runner.advance(&mut world);
        // Write each script line before its effects.
        while next_line <= runner.line() {
            trace.line(script.lines.get(next_line));
            next_line += 1;
        }
        if !runner.has_pending_actions() {
            trace.observe(&world);
        }
        match result {
            Ok(true) => {}
            Ok(false) => break,
            Err(failure) => return (trace.text, Err(failure)),
        }
    }
    for server in world.servers() {
        trace.write_effect(&Status(server));
    }
    (trace.text, Ok(world))
}

/// Builds the text of a trace by observing a simulated cluster.
#[derive(Default)]
struct TraceWriter {
    text: String,
    /// Sequence number of the last observed `Notification`.
    last_seen: u64,
    /// Highest message ID observed so far.
    last_message_id: MessageId,
    /// Contents of the messages in flight.
    in_flight: BTreeMap<MessageId, Message>,
    /// State of each server at the last observation.
    servers: Vec<ServerSummary>,
}

/// The parts of a server's state that the trace watches for changes.
#[derive(Clone, PartialEq, Eq)]
struct ServerSummary {
    status: ServerLine,
    vote: Option<ServerId>,
    last: EntryId,
    durable: EntryId,
    commit_index: Index,
    /// matchIndex and nextIndex of each follower.
    progress: Vec<(Index, Index)>,
}

impl ServerSummary {
    fn of(server: &Server) -> ServerSummary {
        let disk = server.disk().durable();
        let raft = server.raft();
        let progress = match raft.map(|raft| (raft.role(), raft.members())) {
            Some((Role::Leader(leader), members)) => members
                .iter()
                .filter_map(|peer| leader.progress(peer))
                .map(|progress| (progress.match_index(), progress.next_index()))
                .collect(),
            _ => Vec::new(),
        };
        ServerSummary {
            status: ServerLine::of(server),
            vote: raft.map_or(disk.vote(), |raft| raft.voted_for()),
            last: raft.map_or(disk.log().last(), |raft| raft.log().last()),
            durable: disk.log().last(),
            commit_index: raft.map_or(Index::ZERO, |raft| raft.commit_index()),
            progress,
        }
    }
}

impl TraceWriter {
    /// Writes a script line if it is a setup or a step.
    fn line(&mut self, line: Option<&Line>) {
        if let Some(line @ (Line::Setup(_) | Line::Step { .. })) = line {
            // Writing into a String cannot fail.
            let _ = writeln!(self.text, "{line}");
        }
    }

    fn write_effect(&mut self, effect: &impl fmt::Display) {
        let _ = writeln!(self.text, "  {effect}");
    }

    /// Writes the events and state changes since the last call.
    fn observe(&mut self, world: &World) {
        for flight in world.in_flight().filter(|flight| flight.id > self.last_message_id) {
            self.in_flight.insert(flight.id, flight.message.clone());
        }
        self.last_message_id =
            world.in_flight().map(|flight| flight.id).max().unwrap_or_default().max(self.last_message_id);
        let servers: Vec<ServerSummary> = world.servers().map(ServerSummary::of).collect();
        let changed = servers != self.servers;
        for notification in world.since(self.last_seen) {
            self.last_seen = notification.number;
            self.write_event(&notification.what, changed);
        }
        for (before, now) in mem::replace(&mut self.servers, servers.clone()).iter().zip(&servers) {
            if before != now {
                self.write_changes(before, now);
            }
        }
    }

    fn write_event(&mut self, kind: &NotificationKind, changed: bool) {
        match kind {
            NotificationKind::Delivered(summary) => {
                if let Some(message) = self.in_flight.remove(&summary.id)
                    && (changed || !is_routine(&message))
                {
                    self.write_effect(&message_line(&message, None));
                }
            }
            NotificationKind::Lost { trip: summary, why } => {
                if let Some(message) = self.in_flight.remove(&summary.id)
                    && !is_routine(&message)
                {
                    self.write_effect(&message_line(&message, Some(*why)));
                }
            }
            NotificationKind::Applied { server, apply, answer } => {
                let id = EntryId { index: apply.index, term: apply.entry.term };
                let command = match &apply.entry.payload {
                    Payload::Noop => "no-op".into(),
                    Payload::Command(bytes) => String::from_utf8_lossy(bytes),
                };
                match answer {
                    // Many scripts are not about a store, and their commands are mere names.
                    Some(answer) if !matches!(answer, Answer::Invalid(_)) => {
                        self.write_effect(&format_args!("{server} applies {id} {command}: {answer}"))
                    }
                    _ => self.write_effect(&format_args!("{server} applies {id} {command}")),
                }
            }
            NotificationKind::Client { tag, step } => match step {
                ClientStep::Began { .. } => {}
                ClientStep::Asks { server, .. } => self.write_effect(&format_args!("{tag} asks {server}")),
                ClientStep::Taken { server, entry } => {
                    self.write_effect(&format_args!("{tag} is taken by {server} as {entry}"));
                }
                ClientStep::Answered { answer } => {
                    self.write_effect(&format_args!("{tag} is answered {answer}"))
                }
                ClientStep::GaveUp { .. } => self.write_effect(&format_args!("{tag} is given up")),
            },
            NotificationKind::Torn { server, .. } => {
                self.write_effect(&format_args!("{server} stops in the middle of a write"))
            }
            _ => {}
        }
    }

    fn write_changes(&mut self, before: &ServerSummary, now: &ServerSummary) {
        let server = now.status.server;
        if before.status != now.status {
            self.write_effect(&format_args!("{} ⇨ {}", before.status, now.status));
        }
        if let Some(candidate) = now.vote
            && (before.vote, before.status.term) != (now.vote, now.status.term)
        {
            self.write_effect(&format_args!("{server} votes for {candidate}"));
        }
        if before.last != now.last {
            self.write_effect(&format_args!("{server} last {} ⇨ {}", before.last, now.last));
        }
        if before.durable != now.durable {
            self.write_effect(&format_args!("{server} durable {} ⇨ {}", before.durable, now.durable));
        }
        if before.commit_index != now.commit_index && now.status.term != Term::ZERO {
            self.write_effect(&format_args!(
                "{server} commit {} ⇨ {}",
                before.commit_index, now.commit_index
            ));
        }
    }
}

/// Returns whether `message` is a heartbeat or a successful AppendEntries reply.
fn is_routine(message: &Message) -> bool {
    match &message.body {
        Body::AppendEntries { entries, .. } => entries.is_empty(),
        Body::AppendEntriesReply(reply) => matches!(reply, AppendReply::Matched { .. }),
        _ => false,
    }
}
