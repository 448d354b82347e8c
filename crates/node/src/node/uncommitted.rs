//! What a leader has taken and not committed yet, so that it takes no more without end.

use raftglass_raft::{EntryId, Index, Raft, Term};
use std::collections::VecDeque;

/// The commands of this leader's term that are not committed. What it has inherited does not count: it can commit that only
/// with a command of its own.
#[derive(Default)]
pub(super) struct Uncommitted {
    term: Term,
    /// Where each stands in the log, and how many bytes it has.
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

    /// How many bytes they have.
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
