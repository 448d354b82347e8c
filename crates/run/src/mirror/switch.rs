//! Switches the stored run to another branch.

use super::{HeaderPosition, Mirror};
use crate::FoundCells;
use crate::branch_switch_header::RedoHeader;
use crate::catalog;
use crate::disk_diff::DiskDiff;
use crate::header::Header;
use crate::record_blocks::RecordBlocks;
use raftglass_node::store::{Storage, StorageError};
use raftglass_raft::ServerSet;
use raftglass_sim::{Place, World};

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
    /// Replaces the stored branch `from`, which must be fully written, with `to`, writing only the keys that
    /// differ. Returns the counts of those keys, and the servers whose writes only fit by using reserved
    /// space.
    ///
    /// The commit point is the first write, a header that holds the end of the new record ([`RedoHeader`]).
    /// The record, the disks and an ordinary header follow.
    pub(crate) fn switch(
        &mut self,
        from: &World,
        to: &World,
    ) -> Result<(Rewritten, ServerSet), StorageError> {
        let cells = DiskDiff::new(disk_cells(from), to).changes_to_match(to);
        let record = self.common_record_blocks(from, to);
        let redo = RedoHeader::print(to, record.actions()).into();
        self.put(&self.run.header_key(), &redo)?;
        let blocks = self.write_record(record, to)?;
        let full = self.write_cells(&cells)?;
        self.put(&self.run.header_key(), &Header::of(to).to_string().into())?;
        self.header = Some(HeaderPosition { place: Place::of(to), actions: to.record().actions().len() });
        // Storage that was too small for both branches at once may be large enough for one.
        let full = if self.reserve.refill(&mut self.storage) { ServerSet::EMPTY } else { full };
        let disks: usize = to.servers().map(|server| server.disk().cells().len()).sum();
        let all = disks + self.record.blocks();
        Ok((Rewritten { record: blocks, cells: cells.len(), all }, full))
    }

    /// Returns the leading stored chunks of the action list that `from` and `to` have in common.
    fn common_record_blocks(&self, from: &World, to: &World) -> RecordBlocks {
        let (old, new) = (from.record().actions(), to.record().actions());
        let same = old.first_difference(new).unwrap_or(new.len());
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
            self.put(key, block)?;
        }
        let surplus = self.record.blocks() + 1..=old;
        for block in surplus.clone().rev() {
            self.storage.remove(&self.run.record_key(block))?;
        }
        Ok(blocks.len() + surplus.count())
    }
}

/// Returns all key-value pairs on the servers' disks in `world`.
fn disk_cells(world: &World) -> FoundCells {
    let cells = world.servers().flat_map(|server| {
        let cells = server.disk().cells().iter();
        cells.map(|(key, value)| ((server.id(), key.to_owned()), value.to_string()))
    });
    cells.collect()
}
