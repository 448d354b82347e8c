//! Switches the stored run to another branch, or brings it up to date after writing has stopped.

use super::{HeaderPosition, Mirror};
use crate::branch_switch_header::RedoHeader;
use crate::catalog;
use crate::disk_diff::DiskDiff;
use crate::header::Header;
use crate::record_blocks::RecordBlocks;
use crate::saved_run::read_cells;
use raftglass_node::store::{Storage, StorageError};
use raftglass_script::script;
use raftglass_sim::{Actions, Place, World};

/// Counts of the storage keys rewritten by a branch switch, which writes only the keys that differ.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Rewritten {
    /// Number of record blocks (chunks of the action list) set or removed.
    pub record: usize,
    /// Number of keys of the servers' disks (log blocks and server states) set or removed.
    pub cells: usize,
    /// Total number of record blocks (chunks of the action list) and disk keys in storage after the switch.
    pub all: usize,
}

impl<S: Storage> Mirror<S> {
    /// Replaces the stored run with `to`, writing only the keys that differ, and returns their counts. `from` is
    /// the state that is completely in storage, or `None` if storage has to be read to find out.
    ///
    /// The commit point is the first write, a header that holds the end of the new record ([`RedoHeader`]).
    /// The record, the disks and an ordinary header follow.
    pub(crate) fn switch(&mut self, from: Option<&World>, to: &World) -> Result<Rewritten, StorageError> {
        let actions = to.record().actions();
        let same = match from {
            Some(from) => from.record().actions().first_difference(actions).unwrap_or(actions.len()),
            None => {
                self.written = read_cells(&self.storage, &self.run);
                self.count_stored_actions(actions)
            }
        };
        self.unwritten = DiskDiff::new(self.written.clone(), to).changes_to_match(to);
        let cells = self.unwritten.len();
        let record = self.common_record_blocks(actions, same);
        self.storage.set(&self.run.header_key(), &RedoHeader::print(to, record.actions()).into())?;
        let blocks = self.write_record(record, to)?;
        self.write_cells()?;
        self.storage.set(&self.run.header_key(), &Header::of(to).to_string().into())?;
        self.header = Some(HeaderPosition { place: Place::of(to), actions: actions.len() });
        let disks: usize = to.servers().map(|server| server.disk().cells().len()).sum();
        Ok(Rewritten { record: blocks, cells, all: disks + self.record.blocks() })
    }

    /// Returns the number of leading `actions` that the stored record begins with.
    fn count_stored_actions(&self, actions: &Actions) -> usize {
        let mut count = 0;
        for block in (1..).map_while(|block| self.storage.get(&self.run.record_key(block))) {
            for line in block.lines() {
                if !script::parse_stored_line(line).is_ok_and(|stored| actions.get(count) == Some(&stored)) {
                    return count;
                }
                count += 1;
            }
        }
        count
    }

    /// Returns the leading stored chunks of the action list that hold only the first `same` actions of `new`.
    fn common_record_blocks(&self, new: &Actions, same: usize) -> RecordBlocks {
        let mut blocks = catalog::record_lines(&self.storage, &self.run);
        while blocks.iter().sum::<usize>() > same {
            blocks.pop();
        }
        let last = blocks.last().copied().unwrap_or(0);
        let first = blocks.iter().sum::<usize>() - last;
        RecordBlocks::from_stored(&blocks, new.iter_from(first).take(last))
    }

    fn write_record(&mut self, record: RecordBlocks, to: &World) -> Result<usize, StorageError> {
        let old = catalog::record_lines(&self.storage, &self.run).len();
        self.record = record;
        let blocks = self.record.append(&self.run, to.record().actions());
        for (key, block) in &blocks {
            self.storage.set(key, block)?;
        }
        let surplus = self.record.blocks() + 1..=old;
        for block in surplus.clone().rev() {
            self.storage.remove(&self.run.record_key(block))?;
        }
        Ok(blocks.len() + surplus.count())
    }
}
