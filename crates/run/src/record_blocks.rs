//! Stores the record (the run's action list) as blocks of lines, of which only the last one grows.

use super::catalog::RunId;
use raftglass_script::script;
use raftglass_sim::{Actions, Placed};
use std::sync::Arc;

/// The state needed to append to a stored record (action list), which is split into blocks with one storage
/// key each: its counts and the text of its last block.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RecordBlocks {
    /// Number of actions written.
    actions: usize,
    /// Number of the last block, starting at 1, or 0 if there is none.
    block: usize,
    /// Number of lines in the last block.
    lines: usize,
    /// Text of the last block.
    text: String,
}

impl RecordBlocks {
    /// Maximum number of lines per block. Keeps the cost of appending independent of the record's length.
    pub const MAX_LINES: usize = 64;
    /// Size in bytes above which a block accepts no more lines.
    pub const MAX_BYTES: usize = 16 * 1024;

    /// Restores the state of a stored record from the line count of each block and the actions in the last
    /// block.
    pub(super) fn from_stored<'a>(blocks: &[usize], last: impl Iterator<Item = &'a Placed>) -> RecordBlocks {
        let actions = blocks.iter().rev().skip(1).sum();
        let mut record = RecordBlocks { actions, block: blocks.len(), ..RecordBlocks::default() };
        last.for_each(|placed| record.add(placed));
        record
    }

    /// Returns the number of actions written.
    pub(super) fn actions(&self) -> usize {
        self.actions
    }

    /// Returns the number of blocks.
    pub(super) fn blocks(&self) -> usize {
        self.block
    }

    /// Appends those of `actions` that are not yet written. Returns the key and text of each block to write,
    /// in order.
    pub(super) fn append(&mut self, run: &RunId, actions: &Actions) -> Vec<(String, Arc<str>)> {
        let mut blocks = Vec::new();
        let written = self.actions;
        for placed in actions.iter_from(written) {
            if self.block == 0
                || self.lines >= RecordBlocks::MAX_LINES
                || self.text.len() > RecordBlocks::MAX_BYTES
            {
                self.start_next_block(run, &mut blocks);
            }
            self.add(placed);
        }
        if self.actions > written {
            blocks.push((run.record_key(self.block), self.text.as_str().into()));
        }
        blocks
    }

    /// Adds the current block's storage key and text to `blocks` unless it is empty, and starts the next
    /// block.
    fn start_next_block(&mut self, run: &RunId, blocks: &mut Vec<(String, Arc<str>)>) {
        if self.lines > 0 {
            blocks.push((run.record_key(self.block), self.text.as_str().into()));
        }
        self.block += 1;
        self.lines = 0;
        self.text.clear();
    }

    fn add(&mut self, placed: &Placed) {
        if self.lines > 0 {
            self.text.push('\n');
        }
        self.text.push_str(&script::print_line(placed));
        self.lines += 1;
        self.actions += 1;
    }
}
