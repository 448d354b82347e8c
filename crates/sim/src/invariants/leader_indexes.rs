//! Checks of a leader's nextIndex, matchIndex and own durable index (Figure 2, "Volatile state on leaders").

use super::logs::contains_entry;
use super::violation::Invariant;
use super::{InvariantChecker, WorldView};
use crate::server::Server;
use raftglass_raft::{Index, Leader, Raft, Replication, ServerId};
use std::mem;

impl InvariantChecker {
    /// Checks a leader's nextIndex and matchIndex for `sender`, the only follower that a received message can
    /// affect, or for all followers if `sender` is `None`.
    pub(super) fn check_followers(
        &mut self,
        raft: &Raft,
        leader: &Leader,
        sender: Option<ServerId>,
        view: WorldView,
    ) {
        for server in view.servers.iter().filter(|server| sender.is_none_or(|id| id == server.id)) {
            let progress = leader.progress(server.id).filter(|_| server.id != raft.id());
            if let Some(progress) = progress {
                let probing = matches!(progress.replication(), Replication::Probe { .. });
                let (next, matched) = (progress.next_index(), progress.match_index());
                self.check_follower(raft, server.id, (next, matched), probing);
            }
        }
    }

    /// Checks that the index that a leader counts for itself towards a majority matches its disk.
    pub(super) fn check_durable_index(&mut self, server: &Server, raft: &Raft, leader: &Leader) {
        let (disk, counted) = (server.disk().durable().log().last(), leader.durable_index());
        let valid =
            if contains_entry(raft.log(), disk) { counted == disk.index } else { counted <= disk.index };
        if !valid {
            self.found.add_single(Invariant::LeaderCountsDisk, raft.id(), raft.term(), counted);
        }
    }

    /// Checks a leader's nextIndex and matchIndex for one follower.
    ///
    /// While the leader is `probing` for the last matching entry, nextIndex may drop to matchIndex or below:
    /// a rejection at matchIndex can mean a wiped disk or a reordered reply, and the leader cannot
    /// distinguish them.
    pub(super) fn check_follower(
        &mut self,
        raft: &Raft,
        follower: ServerId,
        (next, matched): (Index, Index),
        probing: bool,
    ) {
        let last = raft.log().last_index();
        let Some(shadow) = self.shadows.get_mut(raft.id().position()) else { return };
        let Some(previous) = shadow.match_indexes.get_mut(follower.position()) else { return };
        let before = mem::replace(previous, matched);
        if before == matched && matched < next && next <= last.next() {
            return;
        }
        let mut report_if = |invariant, violated: bool, index| {
            if violated {
                let follower = [follower].into_iter().collect();
                self.found.add(invariant, raft.id(), follower, raft.term(), index);
            }
        };
        report_if(Invariant::MatchIndexNeverFalls, matched < before, matched);
        report_if(Invariant::MatchIndexInLog, matched > last, matched);
        report_if(Invariant::NextIndexAfterMatchIndex, next <= matched && !probing, next);
        report_if(Invariant::NextIndexInReach, next > last.next() || next == Index::ZERO, next);
    }
}
