//! Stores the inactive branches of a run under one key.
//!
//! If the key has branches that are not in memory, its text is copied to a key of its own before it is
//! overwritten.

use super::Mirror;
use raftglass_node::store::{Storage, StorageError};
use std::sync::Arc;

impl<S: Storage> Mirror<S> {
    /// Returns the text of the stored inactive branches, if any.
    pub(crate) fn branches(&self) -> Option<Arc<str>> {
        self.storage.get(&self.run.branches_key())
    }

    /// Records that all stored branches are in memory, so that their text may be overwritten.
    pub(crate) fn mark_branches_loaded(&mut self) {
        self.branches_loaded = true;
    }

    /// Returns `false` if the inactive branches did not fit into storage.
    pub(crate) fn has_branches(&self) -> bool {
        self.has_branches
    }

    /// Returns whether storage holds branches that are not in memory.
    pub(crate) fn has_unread_branches(&self) -> bool {
        !self.branches_loaded && self.branches().is_some()
            || self.storage.get(&self.run.unreadable_branches_key(1)).is_some()
    }

    /// Replaces the stored inactive branches. If `text` is `None` or does not fit, the stored ones remain.
    pub(crate) fn write_branches(&mut self, text: Option<String>) {
        self.has_branches = text.is_some_and(|text| {
            self.back_up_unread_branches().is_ok()
                && self.storage.set(&self.run.branches_key(), &text.into()).is_ok()
        });
    }

    /// Removes the stored inactive branches after the last one was deleted.
    pub(crate) fn remove_branches(&mut self) {
        self.has_branches =
            self.back_up_unread_branches().is_ok() && self.storage.remove(&self.run.branches_key()).is_ok();
    }

    /// Copies the text of the stored branches to an unused key, unless they are all in memory.
    fn back_up_unread_branches(&mut self) -> Result<(), StorageError> {
        if !self.branches_loaded
            && let Some(text) = self.branches()
        {
            let mut keys = (1..).map(|number| self.run.unreadable_branches_key(number));
            // After an interrupted write, the copy may exist already.
            if let Some(key) = keys.find(|key| self.storage.get(key).is_none_or(|copy| copy == text)) {
                self.storage.set(&key, &text)?;
            }
        }
        self.branches_loaded = true;
        Ok(())
    }
}
