//! Checks of a single server: monotonic variables and role transitions (Figures 2 and 4).

use super::InvariantChecker;
use super::shadow::{RaftSnapshot, RoleKind};
use super::violation::Invariant;
use raftglass_raft::{Index, ServerId};

impl InvariantChecker {
    /// Checks that a running server's change from `before` to `now` is legal: term and indexes do not
    /// decrease, and role, vote and leader follow Figures 2 and 4.
    pub(super) fn check_state_change(&mut self, id: ServerId, (before, now): (RaftSnapshot, RaftSnapshot)) {
        let mut report = |invariant, index| self.found.add_single(invariant, id, now.term, index);
        if now.term < before.term {
            report(Invariant::TermNeverFalls, Index::ZERO);
        }
        if now.commit < before.commit {
            report(Invariant::CommitIndexNeverFalls, now.commit);
        }
        if now.applied < before.applied {
            report(Invariant::LastAppliedNeverFalls, now.applied);
        }
        if now.applied > now.commit || now.commit > now.last.index {
            report(Invariant::AppliedIsCommitted, now.commit);
        }
        if !is_legal_transition(before, now) {
            report(Invariant::RoleTransitions, Index::ZERO);
        }
        if now.role != RoleKind::Follower && now.vote != Some(id) {
            report(Invariant::VotedForItself, Index::ZERO);
        }
        if let (Some(first), Some(leader)) = (before.leader, now.leader)
            && before.term == now.term
            && first != leader
        {
            let both = [first, leader].into_iter().collect();
            self.found.add(Invariant::LeaderSetOnce, id, both, now.term, Index::ZERO);
        }
        // A vote cannot be withdrawn within its term.
        if let (Some(first), None) = (before.vote, now.vote)
            && before.term == now.term
        {
            let first = [first].into_iter().collect();
            self.found.add(Invariant::VoteSetOnce, id, first, now.term, Index::ZERO);
        }
    }
}

/// Returns whether Figure 4 or check-quorum allows this role transition.
fn is_legal_transition(before: RaftSnapshot, now: RaftSnapshot) -> bool {
    let same_term = before.term == now.term;
    match (before.role, now.role) {
        (RoleKind::Follower, RoleKind::Follower) | (RoleKind::Candidate, RoleKind::Follower) => true,
        (RoleKind::Leader, RoleKind::Follower) => !same_term || before.checks_quorum,
        (RoleKind::Follower, RoleKind::Candidate) => !same_term,
        (RoleKind::Candidate, RoleKind::Candidate) => true,
        (RoleKind::Candidate, RoleKind::Leader) | (RoleKind::Leader, RoleKind::Leader) => same_term,
        (RoleKind::Follower, RoleKind::Leader) | (RoleKind::Leader, RoleKind::Candidate) => false,
    }
}
