//! Tracks the size of a leader's uncommitted commands, for backpressure.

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
