//! Checks of committed entries: they are committed in the leader's own term, are on a majority of disks and
//! in every later leader's log, and never change (§5.3, §5.4).

use super::logs::entry_id_at;
use super::shadow::{RaftSnapshot, RoleKind};
use super::violation::Invariant;
use super::{InvariantChecker, WorldView};
use raftglass_raft::{Index, Log, Raft, Role, ServerId, ServerSet, Term};

/// A log prefix on which all servers must agree. Shares its storage with the log that last extended it.
#[derive(Clone, Debug, Default)]
pub(super) struct AgreedPrefix {
    log: Log,
    upto: Index,
    /// Server that last extended the prefix.
    extended_by: ServerSet,
}

impl AgreedPrefix {
    /// Compares the entries of `log` from index `from` to `to` with the agreed prefix, and returns the first
    /// index that differs. If none does, extends the prefix to `to` on behalf of server `id`, and returns
    /// `None`.
    pub(super) fn check_and_extend(
        &mut self,
        id: ServerId,
        log: &Log,
        from: Index,
        to: Index,
    ) -> Option<Index> {
        let overlap = (from.0..=to.0.min(self.upto.0)).map(Index);
        let mismatch = overlap.into_iter().find(|index| self.log.get(*index) != log.get(*index));
        if mismatch.is_none() && to > self.upto {
            (self.log, self.upto) = (log.clone(), to);
            self.extended_by = [id].into_iter().collect();
        }
        mismatch
    }

    pub(super) fn extended_by(&self) -> ServerSet {
        self.extended_by
    }
}

impl InvariantChecker {
    /// Checks the invariants on commitment when a server's commitIndex has increased.
    pub(super) fn check_commit(
        &mut self,
        raft: &Raft,
        (before, now): (RaftSnapshot, RaftSnapshot),
        view: WorldView,
    ) {
        let (id, log) = (raft.id(), raft.log());
        let (from, to) = (before.commit.next(), now.commit);
        let is_leader = now.role == RoleKind::Leader;
        if is_leader && log.term_at(to) != Some(now.term) {
            self.found.add_single(Invariant::CommitOwnTerm, id, now.term, to);
        }
        let extends = to > self.committed.upto;
        if extends && !is_leader {
            let index = self.committed.upto.next();
            self.found.add_single(Invariant::CommitIndexIsCommitted, id, now.term, index);
        }
        let to = if is_leader { to } else { to.min(self.committed.upto) };
        let others = self.committed.extended_by();
        if let Some(index) = self.committed.check_and_extend(id, log, from, to) {
            let term = log.term_at(index).unwrap_or_default();
            self.found.add(Invariant::CommittedStays, id, others, term, index);
        } else if is_leader && extends {
            self.needs_disk_count = true;
            self.elections.record_commit(now.term, to);
            self.check_later_leaders(now.term, to, view);
        }
    }

    /// Checks that the current leaders of terms after `term` have the entries committed up to `upto`.
    fn check_later_leaders(&mut self, term: Term, upto: Index, view: WorldView) {
        for server in view.servers {
            let is_later_leader = |raft: &&Raft| raft.term() > term && matches!(raft.role(), Role::Leader(_));
            if let Some(raft) = server.raft().filter(is_later_leader) {
                self.check_leader_completeness(server.id, raft.log(), raft.term(), upto);
            }
        }
    }

    /// Checks that the leader of `term` has the entries committed up to `upto`. By Log Matching, checking the
    /// last one suffices.
    pub(super) fn check_leader_completeness(&mut self, id: ServerId, log: &Log, term: Term, upto: Index) {
        if !log.contains(entry_id_at(&self.committed.log, upto)) {
            self.found.add_single(Invariant::LeaderCompleteness, id, term, upto);
        }
    }

    /// Returns whether a disk change from index `from` on overlaps the committed prefix.
    pub(super) fn touches_committed(&self, from: Index) -> bool {
        from <= self.committed.upto
    }

    /// Checks that the last committed entry is on a majority of disks. By Log Matching, all earlier entries
    /// then are too.
    pub(super) fn check_committed_on_majority(&mut self, view: WorldView) {
        let last = entry_id_at(&self.committed.log, self.committed.upto);
        let lacks = |server: &&crate::server::Server| !server.disk().durable().log().contains(last);
        let lacking: ServerSet = view.servers.iter().filter(lacks).map(|server| server.id).collect();
        let committer = self.shadows.iter().find(|shadow| self.committed.extended_by.contains(shadow.id));
        if let Some(committer) = committer
            && 2 * lacking.len() >= view.servers.len()
        {
            let id = committer.id;
            self.found.add(Invariant::CommittedOnMajority, id, lacking, last.term, last.index);
        }
    }
}
