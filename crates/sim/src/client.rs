//! Simulated clients that retry commands until they get a reply (§8).
//!
//! A client has one outstanding command at a time. It prefixes the command with its ID and a serial number,
//! sends it to the presumed leader, and follows redirects. After a timeout it sends the command to the next
//! server, with the same serial number. For `AskAny` and `AskRead`, that is the server after the one at which the
//! last attempt began, so that two servers of a minority cannot keep the client. If it gives up,
//! the outcome of the command is unknown.
//!
//! Client messages have the same latency and loss rate as messages between servers, drawn from each client's
//! own generator. Disconnections and partitions do not affect them. Messages to a stopped server are lost.

mod digest;
mod journey;
mod settings;
mod workload;

pub(super) use journey::Journeys;
pub use journey::{Journey, JourneyEnd, Leg, LegOutcome};
pub use settings::ClientSettings;

use super::message_summary::MessageId;
use super::queue::EventKey;
use super::random::Generator;
use super::time::Micros;
use raftglass_node::kv::{Answer, ClientId, RequestTag};
use raftglass_raft::{EntryId, ReadId, ServerId, ServerSet};

/// A simulated client, which retries each command until it gets a reply or gives up (§8).
#[derive(Clone, Debug)]
pub struct Client {
    pub(super) id: ClientId,
    /// Serial number of the latest command.
    pub(super) serial: u64,
    /// The presumed leader, to which the client sends its next request.
    pub(super) contact: ServerId,
    pub(super) call: Option<Call>,
    pub(super) generator: Generator,
    /// Timer for the next retry, or for the next generated command.
    pub(super) timer: Option<EventKey>,
}

/// A client's outstanding command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Call {
    /// Client ID and serial number of the command.
    pub tag: RequestTag,
    /// The command text, without the prefix of client ID and serial number.
    pub command: String,
    /// Virtual time at which the command was submitted to the client.
    pub since: Micros,
    /// Number of the current attempt, starting at 1. Each timeout starts a new attempt.
    pub attempt: u32,
    /// Number of redirects received in the current attempt.
    pub(super) redirects: u32,
    /// The server to which the current attempt was sent first.
    pub(super) first_contact: ServerId,
    /// Whether the next attempt begins after `first_contact`, instead of after the last server that was asked.
    pub(super) rotates: bool,
    /// The key, if the command is a read without a log entry.
    pub(super) read_key: Option<String>,
}

/// A progress report for a client's command, from submission to the reply or giving up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientStep {
    /// The command was submitted to the client.
    Began {
        /// The command text, without the prefix of client ID and serial number.
        command: String,
    },
    /// The client sent the command to a server.
    Asks {
        /// Server to which the command was sent.
        server: ServerId,
        /// Number of the attempt, starting at 1. Redirects can lead to several servers in one attempt.
        attempt: u32,
    },
    /// A leader appended the command to its log.
    Taken {
        /// Leader that accepted the command.
        server: ServerId,
        /// Log entry that holds the command.
        entry: EntryId,
    },
    /// The client received the reply.
    Answered {
        /// Result of the command.
        answer: Answer,
    },
    /// The client stopped waiting for a reply. The command may or may not be executed.
    GaveUp {
        /// Reason for giving up.
        why: WhyGaveUp,
    },
}

/// Reason why a client stopped waiting for a reply.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum WhyGaveUp {
    /// All attempts ([`ClientSettings::attempts`]) timed out.
    NoAnswer,
    /// A simulated reload of the web page (`Action::ReloadAll`) reset the client.
    Reloaded,
}

/// A message in flight between a client and a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientMessage {
    /// ID of the message, for use with [`Action::Drop`](crate::Action::Drop).
    pub id: MessageId,
    /// Client ID and serial number of the command that the message belongs to.
    pub tag: RequestTag,
    /// Server that receives or sent the message.
    pub server: ServerId,
    /// Contents of the message: a request, a redirect or a reply.
    pub says: ClientMessageBody,
    /// Virtual time at which the message arrives or is lost.
    pub arrives: Micros,
    /// Whether the network will lose the message.
    pub lost: bool,
    pub(super) attempt: u32,
    pub(super) key: EventKey,
    /// The key, if the message requests a read without a log entry.
    pub(super) read_key: Option<String>,
}

/// Contents of a message between a client and a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientMessageBody {
    /// A client's request to execute a command.
    Ask {
        /// The command text, without the prefix of client ID and serial number.
        command: String,
    },
    /// A server's rejection of the command: the server is not the leader, is transferring its leadership, or
    /// committed a different entry at the command's index.
    NotLeader {
        /// Leader to try next, if the server knows one.
        leader: Option<ServerId>,
    },
    /// A server's reply with the result of the executed command.
    Answer(Answer),
}

/// A reply that a server must send once it applies the index of a client's command.
#[derive(Clone, Debug)]
pub(super) struct PendingReply {
    pub(super) server: ServerId,
    pub(super) entry: EntryId,
    pub(super) tag: RequestTag,
    pub(super) attempt: u32,
}

/// A client's read that a leader answers once it has confirmed its leadership.
#[derive(Clone, Debug)]
pub(super) struct PendingRead {
    pub(super) read: ReadId,
    pub(super) server: ServerId,
    pub(super) tag: RequestTag,
    pub(super) attempt: u32,
    pub(super) key: String,
}

/// State of all clients, their messages in flight and their pending replies.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    pub(super) all: Vec<Client>,
    /// Messages in flight between clients and servers, sorted by ID.
    pub(super) messages: Vec<ClientMessage>,
    /// Replies that servers will send once they apply a client's command; at most one per unapplied entry.
    pub(super) pending_replies: Vec<PendingReply>,
    pub(super) pending_reads: Vec<PendingRead>,
    /// Request histories of the most recent commands, for display only.
    pub(super) journeys: Journeys,
}

impl Client {
    /// Returns the ID of the client.
    #[must_use]
    pub fn id(&self) -> ClientId {
        self.id
    }

    /// Returns the command that the client is awaiting a reply to, or `None` if it is idle.
    #[must_use]
    pub fn call(&self) -> Option<&Call> {
        self.call.as_ref()
    }

    /// Returns the virtual time at which the current attempt times out, or `None` if the client is idle.
    #[must_use]
    pub fn deadline(&self) -> Option<Micros> {
        self.call.as_ref().and(self.timer).map(|timer| timer.at)
    }

    /// Returns the presumed leader: the server that the client contacted last, or will contact first.
    #[must_use]
    pub fn contact(&self) -> ServerId {
        self.contact
    }

    /// Creates a client whose first contact is "a randomly chosen server" (§8). Returns `None` if `servers`
    /// is empty.
    pub(super) fn new(id: ClientId, seed: u64, servers: ServerSet) -> Option<Client> {
        let mut generator = Generator::new(seed, b"client", id.0);
        let servers: Vec<ServerId> = servers.iter().collect();
        // The result is below the length, so the cast is lossless.
        let contact = *servers.get(generator.below(servers.len() as u64) as usize)?;
        Some(Client { id, serial: 0, contact, call: None, generator, timer: None })
    }
}

impl Clients {
    pub(super) fn get_mut(&mut self, id: ClientId) -> Option<&mut Client> {
        self.all.iter_mut().find(|client| client.id == id)
    }

    pub(super) fn message_mut(&mut self, id: MessageId) -> Option<&mut ClientMessage> {
        self.messages.iter_mut().find(|message| message.id == id)
    }

    pub(super) fn take_message(&mut self, id: MessageId) -> Option<ClientMessage> {
        let index = self.messages.binary_search_by_key(&id, |message| message.id).ok()?;
        Some(self.messages.remove(index))
    }

    /// Removes and returns the pending replies that match a predicate.
    pub(super) fn take_pending_replies(
        &mut self,
        matches: impl Fn(&PendingReply) -> bool,
    ) -> Vec<PendingReply> {
        if self.pending_replies.is_empty() {
            Vec::new()
        } else {
            self.pending_replies.extract_if(.., |pending| matches(pending)).collect()
        }
    }
}
