//! Checks the safety properties of Figure 3 after every step of a test.

use super::harness::Server;
use raftglass_raft::*;
use std::collections::{BTreeMap, BTreeSet};

/// A safety property of Figure 3, in the paper's order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum SafetyProperty {
    ElectionSafety,
    LeaderAppendOnly,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
}

/// Records the history of all servers, and the properties that it violates.
#[derive(Default)]
pub struct SafetyChecker {
    leaders: BTreeMap<Term, (ServerId, Log)>,
    /// The entries that leaders have committed, by index and the leader's term.
    committed: BTreeMap<(Index, Term), Entry>,
    applied: BTreeMap<Index, Entry>,
    pub violated: BTreeSet<SafetyProperty>,
}

impl SafetyChecker {
    /// Returns the number of indexes that some server has applied.
    pub fn applied(&self) -> usize {
        self.applied.len()
    }

    /// Checks all properties except Log Matching after a step of `server`.
    pub fn check(&mut self, server: &mut Server) {
        for apply in std::mem::take(&mut server.output.applies) {
            let first = self.applied.entry(apply.index).or_insert_with(|| apply.entry.clone());
            if *first != apply.entry {
                self.violated.insert(SafetyProperty::StateMachineSafety);
            }
        }
        if matches!(server.raft.role(), Role::Leader(_)) {
            self.check_leader(&server.raft);
        }
    }

    fn check_leader(&mut self, raft: &Raft) {
        let term = raft.term();
        let log = raft.log();
        let (leader, before) = self.leaders.entry(term).or_insert_with(|| (raft.id(), log.clone()));
        if *leader != raft.id() {
            self.violated.insert(SafetyProperty::ElectionSafety);
        } else if before.last() != log.last() || !log.contains(before.last()) {
            if before.iter_from(Index(1)).any(|(index, entry)| log.get(index) != Some(entry)) {
                self.violated.insert(SafetyProperty::LeaderAppendOnly);
            }
            *before = log.clone();
        }
        let lacks = |((index, then), entry): (&(Index, Term), &Entry)| {
            *then < term && log.get(*index).map(|mine| mine.term) != Some(entry.term)
        };
        if self.committed.iter().any(lacks) {
            self.violated.insert(SafetyProperty::LeaderCompleteness);
        }
        for (index, entry) in log.iter_from(Index(1)).take(raft.commit_index().0 as usize) {
            self.committed.entry((index, term)).or_insert_with(|| entry.clone());
        }
    }

    /// Checks Log Matching for all pairs of servers. Expensive, so use it for short logs or only
    /// occasionally.
    pub fn check_logs(&mut self, servers: &[&Server]) {
        let matching = |one: &Log, other: &Log| {
            let mut common = (1..=one.last_index().0.min(other.last_index().0)).rev().map(Index);
            let agreed = common.find(|index| one.term_at(*index) == other.term_at(*index));
            agreed
                .is_none_or(|last| (1..=last.0).all(|index| one.get(Index(index)) == other.get(Index(index))))
        };
        for (position, one) in servers.iter().enumerate() {
            if servers[..position].iter().any(|other| !matching(one.raft.log(), other.raft.log())) {
                self.violated.insert(SafetyProperty::LogMatching);
            }
        }
    }
}
