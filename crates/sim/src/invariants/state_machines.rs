//! Check of State Machine Safety (§5.4.3).

use super::InvariantChecker;
use super::shadow::RaftSnapshot;
use super::violation::Invariant;
use raftglass_raft::Raft;

impl InvariantChecker {
    /// Checks that a server's newly applied entries match those applied by other servers, and that all
    /// reached its state machine.
    pub(super) fn check_applied(&mut self, raft: &Raft, (before, now): (RaftSnapshot, RaftSnapshot)) {
        let (id, log) = (raft.id(), raft.log());
        let others = self.applied.extended_by();
        if let Some(index) = self.applied.check_and_extend(id, log, before.applied.next(), now.applied) {
            let term = log.term_at(index).unwrap_or_default();
            self.found.add(Invariant::StateMachineSafety, id, others, term, index);
        }
        let last_applied = self.shadows.get(id.position()).map(|shadow| shadow.last_applied);
        if last_applied != Some(now.applied) {
            self.found.add_single(Invariant::AppliedInOrder, id, now.term, now.applied);
        }
    }
}
