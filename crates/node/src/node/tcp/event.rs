//! Events that other threads send to a server's event loop.

use super::failure::Failure;
use super::member_file::Admission;
use super::reply::Reply;
use crate::node::Packet;
use crate::runtime::oneshot;
use crate::store::StorageError;
use raftglass_raft::{Durable, ServerId, ServerSet, Term};
use std::sync::mpsc::SyncSender;

/// An input to the event loop, other than a timer.
pub(super) enum Event {
    /// A packet from a peer.
    Packet(Packet),
    /// A client's read-only query.
    Read(PendingRequest),
    /// A client's request for the server's status.
    Status(PendingRequest),
    /// A request for the current term, on behalf of a peer that asks to join the cluster. The reply is `None`
    /// if this server has not joined yet either.
    TermRequest(SyncSender<Option<Term>>),
    /// The decision whether this server, whose data directory was empty, may join the cluster.
    Admission(Result<Admission, Failure>),
    /// This peer has worked with this server, whose data directory was empty.
    KnownTo(ServerId),
    /// This server, whose data directory was empty, cannot join yet because of these peers.
    Awaited(ServerSet),
    /// This peer has admitted a later directory of this server.
    Replaced(ServerId),
    /// A write has completed, resulting in this durable state.
    Durable(Durable),
    /// A write has failed.
    DiskFailed(StorageError),
    /// A request from a `Stopper` to stop the server.
    Stop,
    /// A handle has submitted a request, or a client has added a command to the next batch.
    Wake,
}

/// A client request that awaits its reply. Dropping it without a reply closes the connection, and the outcome
/// is then unknown to the client.
pub(super) struct PendingRequest {
    /// The request line as received.
    pub(super) line: String,
    pub(super) reply_sender: oneshot::Sender<Reply>,
}

/// The line of a request that the server makes itself. A client's line cannot contain a NUL byte.
const INTERNAL_LINE: &str = "\0";

impl PendingRequest {
    /// Creates a request of the server itself, whose reply is discarded.
    pub(super) fn internal() -> PendingRequest {
        PendingRequest { line: INTERNAL_LINE.into(), reply_sender: oneshot::channel().0 }
    }

    pub(super) fn is_internal(&self) -> bool {
        self.line == INTERNAL_LINE
    }

    /// Sends the reply, unless the client's connection is already closed.
    pub(super) fn send_reply(self, reply: Reply) {
        self.reply_sender.send(reply);
    }
}
