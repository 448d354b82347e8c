//! Finds the keys of the run that were removed from storage, for example by clearing the site's data.
//!
//! The document that removes a key gets no event for it, so the keys have to be looked up.

use super::Mirror;
use crate::catalog;
use crate::record_blocks::RecordBlocks;
use raftglass_node::store::Storage;
use raftglass_raft::ServerId;
use raftglass_sim::World;

impl<S: Storage> Mirror<S> {
    /// Returns whether the keys have to be looked up. That is skipped while time passes and the number of keys stays
    /// the same, so that the cost of playing does not depend on the size of the run.
    pub(crate) fn is_check_due(&mut self, world: &World) -> bool {
        let has_time_passed = world.now() > std::mem::replace(&mut self.checked_at, world.now());
        !has_time_passed || self.storage.stored_key_count() != self.key_count
    }

    /// Records that no key is missing.
    pub(crate) fn note_key_count(&mut self) {
        self.key_count = self.storage.stored_key_count();
    }

    /// Returns whether the header or a block of the record is missing.
    pub(crate) fn lacks_record(&self) -> bool {
        let lacks_block = |block| !self.storage.has_stored_key(&self.run.record_key(block));
        self.header.is_some() && !self.is_stored() || (1..=self.record.blocks()).any(lacks_block)
    }

    /// Returns the servers whose disks lack a key, once for each key.
    pub(crate) fn incomplete_disks(&self) -> impl Iterator<Item = ServerId> {
        let is_missing = |server, key| !self.storage.has_stored_key(&self.run.cell_key(server, key));
        self.written.keys().filter(move |(server, key)| is_missing(*server, key)).map(|(server, _)| *server)
    }

    /// Returns whether storage has no key of the run.
    pub(crate) fn is_erased(&self) -> bool {
        !self.is_stored() && catalog::contents(&self.storage, &self.run).is_empty()
    }

    /// Makes the next flush write the whole record and the header.
    pub(crate) fn forget_record(&mut self) {
        self.record = RecordBlocks::default();
        self.header = None;
    }

    /// Records that storage has none of the disks.
    pub(crate) fn forget_disks(&mut self) {
        self.written.clear();
    }

    /// Looks up the key of the inactive branches.
    pub(crate) fn check_branches_key(&mut self) {
        self.lacks_branches_key = !self.storage.has_stored_key(&self.run.branches_key());
    }

    /// Returns whether the inactive branches were written, and their key has been removed since the last call.
    pub(crate) fn take_branches_loss(&mut self) -> bool {
        let is_missing = std::mem::take(&mut self.lacks_branches_key);
        is_missing && self.has_branches
    }
}
