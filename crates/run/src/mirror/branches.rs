//! Stores the inactive branches of a run under one key, which is evicted first when storage is full.

use super::Mirror;
use raftglass_node::store::Storage;
use std::sync::Arc;

/// Storage key of a run's inactive branches, relative to the run's prefix.
const BRANCHES_KEY: &str = "branches";

impl<S: Storage> Mirror<S> {
    /// Returns the stored inactive branches in the file format, if any.
    pub(crate) fn branches(&self) -> Option<Arc<str>> {
        self.storage.get(&self.run.note_key(BRANCHES_KEY))
    }

    /// Returns `false` if the inactive branches were removed from storage or did not fit.
    pub(crate) fn has_branches(&self) -> bool {
        self.has_branches
    }

    /// Replaces the stored inactive branches. Removes them if `text` is `None` or does not fit.
    pub(crate) fn write_branches(&mut self, text: Option<String>) {
        let key = self.run.note_key(BRANCHES_KEY);
        let written = text.is_some_and(|text| {
            self.reserve.refill(&mut self.storage) && self.storage.set(&key, &text.into()).is_ok()
        });
        if written {
            self.has_branches = true;
        } else {
            self.evict_branches();
        }
    }

    /// Removes the stored inactive branches to free space. Returns `false` if they were already evicted or
    /// the removal fails.
    pub(super) fn evict_branches(&mut self) -> bool {
        std::mem::take(&mut self.has_branches)
            && self.storage.remove(&self.run.note_key(BRANCHES_KEY)).is_ok()
    }
}
