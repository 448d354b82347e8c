//! Client reads that are served without a log entry (§8; ReadIndex).

use super::time::Micros;
use raftglass_raft::{Index, ReadId, ServerId};
use std::collections::VecDeque;

/// A client's read of a key, accepted by a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientRead {
    /// ID of the read, starting at 1 in each run.
    pub id: ReadId,
    /// Leader that accepted the read.
    pub server: ServerId,
    /// Key to read.
    pub key: String,
    /// Virtual time at which the leader accepted the read.
    pub at: Micros,
    /// Current status of the read.
    pub result: ReadResult,
}

/// Status of a read, from the client's point of view.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadResult {
    /// The leader has not replied yet.
    Pending,
    /// The leader confirmed its leadership and replied.
    Answered {
        /// Value of the key, or `None` if the key is not set.
        value: Option<String>,
        /// Log index up to which entries had been applied for the read.
        index: Index,
        /// Virtual time of the reply.
        at: Micros,
    },
    /// The read failed, because the server lost its leadership or stopped. Retrying a read is always safe.
    Lost {
        /// Virtual time of the failure.
        at: Micros,
    },
}

/// Bounded buffer of the most recent reads.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    recent: VecDeque<ClientRead>,
    last_id: u64,
}

impl Reads {
    const CAPACITY: usize = 256;

    pub(super) fn recent(&self) -> &VecDeque<ClientRead> {
        &self.recent
    }

    /// Returns a new ID. The reads of clients that retry have one, but are not in this buffer.
    pub(super) fn reserve_id(&mut self) -> ReadId {
        self.last_id += 1;
        ReadId(self.last_id)
    }

    /// Adds a pending read with a new ID, evicting the oldest if the buffer is full.
    pub(super) fn add(&mut self, server: ServerId, key: String, at: Micros) -> ReadId {
        if self.recent.len() == Reads::CAPACITY {
            self.recent.pop_front();
        }
        let id = self.reserve_id();
        self.recent.push_back(ClientRead { id, server, key, at, result: ReadResult::Pending });
        id
    }

    pub(super) fn get_mut(&mut self, id: ReadId) -> Option<&mut ClientRead> {
        self.recent.iter_mut().find(|read| read.id == id)
    }

    /// Marks all pending reads of a stopped server as lost.
    pub(super) fn fail_pending(&mut self, server: ServerId, at: Micros) {
        let is_pending = |read: &&mut ClientRead| read.server == server && read.result == ReadResult::Pending;
        for read in self.recent.iter_mut().filter(is_pending) {
            read.result = ReadResult::Lost { at };
        }
    }
}
