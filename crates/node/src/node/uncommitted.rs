//! Tracks the size of a leader's uncommitted commands, for backpressure.

#[cfg(not(target_arch = "wasm32"))]
use super::{Clock, Disk, MAX_UNCOMMITTED_BYTES, Node, Service, Transport};
use raftglass_raft::{EntryId, Index, Raft, Term};
use std::collections::VecDeque;

/// The uncommitted commands of the leader's current term. Entries of earlier terms are not counted, because
/// the leader can commit them only by accepting a command of its own.
#[derive(Default)]
pub(super) struct Uncommitted {
    term: Term,
    /// Log index and size in bytes of each command.
    commands: VecDeque<(Index, usize)>,
    bytes: usize,
}

impl Uncommitted {
    pub(super) fn push(&mut self, id: EntryId, bytes: usize) {
        if id.term != self.term {
            *self = Uncommitted { term: id.term, ..Uncommitted::default() };
        }
        self.commands.push_back((id.index, bytes));
        self.bytes += bytes;
    }

    /// Discards the commands that are now committed, and returns the total size of the rest in bytes.
    pub(super) fn bytes(&mut self, raft: &Raft) -> usize {
        if raft.term() != self.term {
            *self = Uncommitted::default();
        }
        while let Some((_, bytes)) = self.commands.front().filter(|(index, _)| *index <= raft.commit_index())
        {
            self.bytes -= bytes;
            self.commands.pop_front();
        }
        self.bytes
    }
}

/// The size of the largest batch that a leader accepts.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) struct Room {
    pub(crate) commands: usize,
    /// The command that crosses this size still fits.
    pub(crate) bytes: usize,
}

#[cfg(not(target_arch = "wasm32"))]
impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    /// Returns the room for a batch at a service's leader.
    pub(crate) fn room(&mut self) -> Room {
        // This also counts entries of earlier terms, but only until the leader's no-op is committed.
        let uncommitted = self.raft.log().last_index().0.saturating_sub(self.raft.commit_index().0);
        let commands = u64::from(self.raft.options().max_uncommitted_entries).saturating_sub(uncommitted);
        let bytes = MAX_UNCOMMITTED_BYTES.saturating_sub(self.uncommitted.bytes(&self.raft));
        Room { commands: commands as usize, bytes }
    }
}
