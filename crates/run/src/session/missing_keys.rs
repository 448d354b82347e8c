//! Responds to keys of the open run that were removed from storage, so that a stored run can always be opened.
//!
//! | missing | response |
//! |---|---|
//! | header, record or branches | They are written again. |
//! | keys of a disk | The loss is recorded as a fault, which stops the server. |
//! | everything | The run continues in memory, until [`Session::resume_saving`]. |

use super::{MemoryOnlyReason, Session};
use raftglass_node::store::Storage;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::Action;

/// The part of a saved run that was removed from storage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StorageLoss {
    /// The header or the record, which has been written again.
    Record,
    /// Keys of these servers' disks. The loss is now part of the run.
    Disks(ServerSet),
}

impl<S: Storage> Session<S> {
    /// Returns the latest loss of keys, once. [`Session::persistence`] reports the loss of all keys.
    #[doc(hidden)]
    pub fn take_storage_loss(&mut self) -> Option<StorageLoss> {
        self.storage_loss.take()
    }

    /// Like [`Session::check_keys`], unless there is no sign of a change.
    pub(crate) fn check_keys_if_due(&mut self) -> bool {
        !self.mirror.as_mut().is_ok_and(|mirror| mirror.is_check_due(&self.world)) || self.check_keys()
    }

    /// Looks for missing keys and responds to them. Returns `false` if that has to be repeated at the present moment.
    pub(crate) fn check_keys(&mut self) -> bool {
        let Ok(mirror) = &mut self.mirror else { return true };
        if self.suspended.is_some() {
            return true;
        }
        mirror.check_branches_key();
        let lacks_record = mirror.lacks_record();
        let disks: ServerSet = mirror.incomplete_disks().collect();
        if !lacks_record && disks.is_empty() {
            mirror.note_key_count();
            return true;
        }
        if mirror.is_erased() {
            mirror.forget_disks();
            self.budget.clear();
            self.stop_saving(MemoryOnlyReason::Erased);
            return true;
        }
        if self.past {
            return false;
        }
        if !self.permit.holds() {
            return true;
        }
        if lacks_record {
            mirror.forget_record();
            self.storage_loss = Some(StorageLoss::Record);
        }
        for server in disks.iter() {
            self.record_disk_loss(server);
            self.storage_loss = Some(StorageLoss::Disks(disks));
        }
        true
    }

    /// Records that keys of a disk are missing. A running server restarts, and so finds the damage.
    fn record_disk_loss(&mut self, server: ServerId) {
        let edits = self.take_edits(server);
        // The crash comes first, since it may complete a write that would replace the edits.
        let was_running = self.act(Action::Crash { server }).is_ok();
        self.record(edits);
        if was_running {
            self.record(vec![Action::Restart { server }]);
        }
    }
}
