//! The other branches of a run, in one cell beside it. They are a convenience: everything else has precedence.

use super::Mirror;
use raftglass_node::store::Storage;
use std::sync::Arc;

/// The name of the cell.
const BRANCHES: &str = "branches";

impl<S: Storage> Mirror<S> {
    /// The other branches, as they were written last.
    pub(crate) fn branches(&self) -> Option<Arc<str>> {
        self.storage.get(&self.run.note_key(BRANCHES))
    }

    /// Whether the storage has all that was written of them.
    pub(crate) fn has_branches(&self) -> bool {
        self.has_branches
    }

    /// Writes them in the place of those that are there. If there is too little room, or nothing to write, there are none
    /// from now on.
    pub(crate) fn write_branches(&mut self, text: Option<String>) {
        let key = self.run.note_key(BRANCHES);
        let written = text.is_some_and(|text| {
            self.reserve.refill(&mut self.storage) && self.storage.set(&key, &text.into()).is_ok()
        });
        if written {
            self.has_branches = true;
        } else {
            self.give_up_branches();
        }
    }

    /// Removes them, because something else needs their room. `false` if that was done before.
    pub(super) fn give_up_branches(&mut self) -> bool {
        std::mem::take(&mut self.has_branches) && self.storage.remove(&self.run.note_key(BRANCHES)).is_ok()
    }
}
