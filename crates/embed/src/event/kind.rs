//! The kinds of event that are reported to host pages, with their fields.

use super::decision_facts::{Facts, facts};
use crate::view::{ViolationView, WhyStopped, command_of, loss_reason_name, number, server_names};
use raftglass_node::kv::RequestTag;
use raftglass_raft::{Decision, DurableId, Ignored, ServerId, Timer};
use raftglass_script::script;
use raftglass_sim::{Gist, MessageSummary, NotificationKind};
use serde::Serialize;

/// The kind of an event and its fields. The variant name is serialized as the `kind` property.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[expect(missing_docs, reason = "the fields have the paper's names")]
pub enum EventKind {
    /// A server starts an election (§5.2).
    Election { server: String, term: u64, majority: usize },
    /// A candidate wins a majority of the votes and becomes the leader (§5.2).
    Leader { server: String, term: u64, votes: Vec<String> },
    /// A server raises its currentTerm from `from` to `to`, after a message from the server `shown_by`
    /// (§5.1).
    Term { server: String, from: u64, to: u64, shown_by: String },
    /// A server grants its vote (§5.2, §5.4.1).
    Vote { server: String, candidate: String, term: u64 },
    /// A server's commitIndex advances (§5.3). `counted` is `true` if a leader counted replicas, and `false`
    /// if a follower adopted leaderCommit.
    Commit { server: String, from: u64, to: u64, counted: bool },
    /// A server makes a decision that has no dedicated event kind. `decision` is its name, such as
    /// `refuseVote`, and `facts` are the values that it is based on.
    Decision { server: String, decision: &'static str, facts: Facts },
    /// A message is sent.
    Sent { message: EventMessage },
    /// A message is received.
    Delivered { message: EventMessage },
    /// A message is lost. `why` is `chance` (random loss), `disconnected`, `cut`, `receiverStopped`,
    /// `dropped` or `reloaded`.
    Lost { message: EventMessage, why: &'static str },
    /// An outgoing message is discarded, because the state that it depends on can no longer become durable.
    Withheld { message_kind: &'static str, from: String, to: String },
    /// A timer expires or is fired by an action. `timer` is `election` or `heartbeat`.
    Timeout { server: String, timer: &'static str },
    /// A write becomes durable. The fields are the resulting state on the disk.
    Durable { server: String, current_term: u64, voted_for: Option<String>, last_index: u64, last_term: u64 },
    /// A committed entry is applied to the state machine, which returns `answer`. `command` and `answer` are
    /// `None` for a no-op.
    Applied { server: String, index: u64, term: u64, command: Option<String>, answer: Option<String> },
    /// A leader appends a client's command to its log at this index.
    Proposed { server: String, index: u64, term: u64 },
    /// A retrying client's command with serial number `serial` makes progress: it is started, sent, accepted,
    /// answered or abandoned (§8).
    Client { client: String, serial: u64 },
    /// A server stops because of a crash or a disk error.
    Crash { server: String, why: WhyStopped },
    /// A crash interrupted a disk write.
    Torn { server: String },
    /// A server refuses to start, because its disk is corrupt.
    Refused { server: String },
    /// A server starts for the first time. `incarnation` counts its starts, so it is 1.
    Start { server: String, incarnation: u32 },
    /// A server restarts from its disk. `incarnation` counts its starts, including this one.
    Restart { server: String, incarnation: u32 },
    /// A server is disconnected from the network.
    Disconnect { server: String },
    /// A server is reconnected to the network.
    Connect { server: String },
    /// A server's disk is modified externally.
    Disk { server: String },
    /// An action is applied to the network, a message, a server or a disk. `line` is the action in script
    /// syntax.
    Action { line: String },
    /// All servers restart at once, as on a page reload.
    Reload {},
    /// A safety property of Raft is violated.
    Violation(ViolationView),
    /// The cluster discarded `count` events before they were polled.
    Missed { count: u64 },
}

/// A summary of a message in a `sent`, `delivered` or `lost` event. A `MessageView` has the full contents
/// while the message is in flight.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EventMessage {
    /// The message ID, such as `m17`.
    pub id: String,
    /// The RPC name from the paper, with the suffix `Reply` for a reply.
    pub kind: &'static str,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// The sender's currentTerm.
    pub term: u64,
    /// One-word summary of the contents: `asks` (a request), `heartbeat`, `agrees` (a positive reply) or
    /// `refuses` (a negative reply).
    pub says: &'static str,
}

impl EventKind {
    /// Converts a simulator event to the form that is reported to host pages.
    #[must_use]
    pub fn of(kind: &NotificationKind) -> EventKind {
        match kind {
            NotificationKind::Decided { server, decision } => {
                EventKind::from_decision(server.to_string(), decision)
            }
            NotificationKind::Sent(trip) => EventKind::Sent { message: trip.into() },
            NotificationKind::Delivered(trip) => EventKind::Delivered { message: trip.into() },
            NotificationKind::Lost { trip, why } => {
                EventKind::Lost { message: trip.into(), why: loss_reason_name(*why) }
            }
            NotificationKind::Withheld { kind, from, to } => {
                EventKind::Withheld { message_kind: kind.name(), from: from.to_string(), to: to.to_string() }
            }
            NotificationKind::Fired { server, timer } => {
                EventKind::Timeout { server: server.to_string(), timer: timer_name(*timer) }
            }
            NotificationKind::Durable { server, name } => EventKind::durable(server.to_string(), name),
            NotificationKind::Applied { server, apply, answer } => EventKind::Applied {
                server: server.to_string(),
                index: number(apply.index.0),
                term: number(apply.entry.term.0),
                command: command_of(&apply.entry.payload),
                answer: answer.as_ref().map(ToString::to_string),
            },
            NotificationKind::Proposed { server, entry, .. } => EventKind::Proposed {
                server: server.to_string(),
                index: number(entry.index.0),
                term: number(entry.term.0),
            },
            NotificationKind::Client { tag: RequestTag { client, serial }, .. } => {
                EventKind::Client { client: client.to_string(), serial: number(*serial) }
            }
            NotificationKind::Crashed { server } => EventKind::crash(*server, WhyStopped::Crashed),
            NotificationKind::DiskFull { server } => EventKind::crash(*server, WhyStopped::DiskFull),
            NotificationKind::DiskFailed { server } => EventKind::crash(*server, WhyStopped::DiskFailed),
            NotificationKind::Torn { server, .. } => EventKind::Torn { server: server.to_string() },
            NotificationKind::RefusedToStart { server } => EventKind::Refused { server: server.to_string() },
            NotificationKind::Started { server, incarnation, .. } => {
                EventKind::started(server.to_string(), *incarnation)
            }
            NotificationKind::Disconnected { server } => EventKind::Disconnect { server: server.to_string() },
            NotificationKind::Connected { server } => EventKind::Connect { server: server.to_string() },
            NotificationKind::DiskChanged { server } => EventKind::Disk { server: server.to_string() },
            NotificationKind::Done(action) => EventKind::Action { line: script::print_action(action) },
            // The candidate ignores a refusal, so it has no event of its own.
            NotificationKind::VoteRefused { candidate, voter, .. } => EventKind::from_decision(
                candidate.to_string(),
                &Decision::Ignore { from: *voter, because: Ignored::NothingNew },
            ),
            NotificationKind::Reloaded => EventKind::Reload {},
        }
    }

    /// Converts a server's decision to its dedicated event kind, or else to a generic `Decision` event.
    fn from_decision(server: String, decision: &Decision) -> EventKind {
        let generic = |server, name| EventKind::Decision { server, decision: name, facts: facts(decision) };
        match *decision {
            Decision::Campaign { term, majority, .. } => {
                EventKind::Election { server, term: number(term.0), majority }
            }
            Decision::BecomeLeader { term, votes } => {
                EventKind::Leader { server, term: number(term.0), votes: server_names(votes) }
            }
            Decision::AdoptTerm { from, to, shown_by } => EventKind::Term {
                server,
                from: number(from.0),
                to: number(to.0),
                shown_by: shown_by.to_string(),
            },
            Decision::GrantVote { candidate, term, .. } => {
                EventKind::Vote { server, candidate: candidate.to_string(), term: number(term.0) }
            }
            Decision::Commit { from, to, .. } => {
                EventKind::Commit { server, from: number(from.0), to: number(to.0), counted: true }
            }
            Decision::FollowCommit { from, to, .. } => {
                EventKind::Commit { server, from: number(from.0), to: number(to.0), counted: false }
            }
            Decision::AskBeforeCampaign { .. } => generic(server, "askBeforeCampaign"),
            Decision::GrantPreVote { .. } => generic(server, "grantPreVote"),
            Decision::LoseQuorum { .. } => generic(server, "loseQuorum"),
            Decision::HandOver { .. } => generic(server, "handOver"),
            Decision::KeepLeadership { .. } => generic(server, "keepLeadership"),
            Decision::ServeRead { .. } => generic(server, "serveRead"),
            Decision::RefuseVote { .. } => generic(server, "refuseVote"),
            Decision::CountVote { .. } => generic(server, "countVote"),
            Decision::AcceptLeader { .. } => generic(server, "acceptLeader"),
            Decision::AcceptEntries { .. } => generic(server, "acceptEntries"),
            Decision::Truncate { .. } => generic(server, "truncate"),
            Decision::RefuseEntries { .. } => generic(server, "refuseEntries"),
            Decision::RefuseStaleTerm { .. } => generic(server, "refuseStaleTerm"),
            Decision::BackUp { .. } => generic(server, "backUp"),
            Decision::WaitForOwnTerm { .. } => generic(server, "waitForOwnTerm"),
            Decision::Ignore { .. } => generic(server, "ignore"),
        }
    }

    fn durable(server: String, name: &DurableId) -> EventKind {
        EventKind::Durable {
            server,
            current_term: number(name.term.0),
            voted_for: name.vote.map(|vote| vote.to_string()),
            last_index: number(name.last.index.0),
            last_term: number(name.last.term.0),
        }
    }

    fn crash(server: ServerId, why: WhyStopped) -> EventKind {
        EventKind::Crash { server: server.to_string(), why }
    }

    fn started(server: String, incarnation: u32) -> EventKind {
        if incarnation == 1 {
            EventKind::Start { server, incarnation }
        } else {
            EventKind::Restart { server, incarnation }
        }
    }
}

impl From<&MessageSummary> for EventMessage {
    fn from(summary: &MessageSummary) -> EventMessage {
        EventMessage {
            id: summary.id.to_string(),
            kind: summary.kind.name(),
            from: summary.from.to_string(),
            to: summary.to.to_string(),
            term: number(summary.term.0),
            says: match summary.gist {
                Gist::Asks => "asks",
                Gist::Heartbeat => "heartbeat",
                Gist::Agrees => "agrees",
                Gist::Refuses => "refuses",
            },
        }
    }
}

fn timer_name(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => "election",
        Timer::Heartbeat => "heartbeat",
    }
}
