//! What can happen to a server, besides a timer's firing.

use super::failure::Failure;
use super::reply::Reply;
use crate::node::Packet;
use crate::store::StorageError;
use raftglass_raft::{Durable, Term};
use std::sync::mpsc::SyncSender;

/// Something that has happened.
pub(super) enum Event {
    /// A peer has sent something.
    Packet(Packet),
    /// A client wants this command done, and waits.
    Command(Vec<u8>, Asker),
    /// A client wants to read, and waits.
    Read(Asker),
    /// Somebody asks how the server is.
    Status(Asker),
    /// A newcomer asks for the term; a newcomer has none.
    Term(SyncSender<Option<Term>>),
    /// Whether this server begins, and behind which term with a replaced disk.
    Begins(Result<Option<Term>, Failure>),
    /// The disk holds this now.
    Durable(Durable),
    /// The disk has not done what it should.
    DiskFailed(StorageError),
    /// The process wants this server to end.
    Stop,
}

/// Who waits for a reply. One that is dropped without it finds its connection closed, and does not know whether its command
/// will be done.
pub(super) struct Asker {
    /// What it has said.
    pub(super) line: String,
    pub(super) connection: SyncSender<Reply>,
}

impl Asker {
    /// One that has gone needs no reply.
    pub(super) fn tell(&self, reply: Reply) {
        let _ = self.connection.try_send(reply);
    }
}
