//! Compares two branches of the open run.

use super::Travel;
use crate::session::Session;
use raftglass_node::store::Storage;
use raftglass_sim::{BranchId, Comparison};

impl Travel {
    /// Starts comparing two branches, to find the first action and the first event in which they differ.
    /// Returns `None` if either does not exist.
    ///
    /// [`contrast`](super::contrast) lists the differences between the two resulting worlds, and
    /// [`Travel::seek`] moves to them.
    pub fn compare<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        one: BranchId,
        other: BranchId,
    ) -> Option<Comparison> {
        self.sync_head(session);
        self.history.compare(one, other)
    }
}
