//! Derives upper bounds on a server's commit and match indexes from its calls.

use super::{Hypothesis, MAX_RUNNING_HANDLERS, ReplyChecker};
use crate::check::known_commit::declared_commit;
use crate::model::{Call, Reply, Request};
use raftglass_raft::{Body, Index, Log, Message};

impl ReplyChecker<'_> {
    /// Records that the server may have learned the commit index in `call`, whose effect is unknown.
    pub(super) fn assume_commit_learned(&mut self, call: &Call) {
        self.known_commit.add(call.sent, declared_commit(&call.request));
    }

    /// Returns the highest index that a snapshot may cover: the highest commit index that the server can have
    /// learned, also in a handler that is still running, or reached as leader.
    pub(super) fn max_snapshot_index(&self) -> Index {
        let running = self.running.iter().take(MAX_RUNNING_HANDLERS).filter_map(|event| self.call(*event));
        let known = self.known_commit.known_at(u64::MAX).max(self.max_leader_commit);
        running.map(|call| declared_commit(&call.request)).fold(known, Index::max)
    }

    /// Returns the last index up to which the server's log may match that of the sender of `call`. Returns
    /// `None` if `call` is not an AppendEntries, its reply acknowledges nothing, or either log is unknown.
    pub(super) fn match_index(&self, call: &Call) -> Option<Index> {
        let (leader, _, term) = call.prev_log().and(call.parties())?;
        let leader_log = self.facts.log_of(leader, term)?;
        call.handled().filter(|(_, reply)| reply.agreed || call.acknowledged.is_some())?;
        let claimed = call.acknowledged.filter(|_| self.lost_track || self.open.is_log_uncertain());
        self.hypotheses
            .iter()
            .map(|hypothesis| common_prefix(hypothesis.state.server.log(), leader_log))
            .chain(claimed.map(|index| index.min(leader_log.last_index())))
            .max()
    }

    /// Records the highest commit index that the server can have learned from `call`, dated at the time when
    /// the call was sent.
    ///
    /// This is the reference server's commit index, or `leaderCommit` capped at the end of the log if the
    /// leader has the same entry there: some implementations read "last new entry" in Figure 2 that way. A
    /// snapshot commits up to its last index.
    pub(super) fn record_commit(&mut self, call: &Call, observed: Reply) {
        let reference_commit = self
            .hypotheses
            .iter()
            .map(|hypothesis| hypothesis.state.server.commit_index())
            .max()
            .unwrap_or_default();
        let from_request = match &call.request {
            Request::Message(Message {
                from, term, body: Body::AppendEntries { leader_commit, .. }, ..
            }) if observed.agreed => {
                let leader_log = self.facts.log_of(*from, *term);
                let same = |hypothesis: &Hypothesis| {
                    let index = (*leader_commit).min(hypothesis.state.server.log().last_index());
                    let own_term = hypothesis.state.server.log().term_at(index);
                    (own_term == leader_log.and_then(|log| log.term_at(index))).then_some(index)
                };
                self.hypotheses.iter().filter_map(same).max()
            }
            Request::Snapshot { last, .. } => Some(last.index),
            _ => None,
        };
        let committed = reference_commit.max(from_request.unwrap_or_default());
        self.known_commit.add(call.sent, committed);
    }
}

/// Returns the last index at which both logs have the same term. By Log Matching, they are identical up to
/// it.
fn common_prefix(one: &Log, other: &Log) -> Index {
    let mut index = one.last_index().min(other.last_index());
    while one.term_at(index) != other.term_at(index) {
        // The logs differ for as long as neither changes its term.
        index = one.first_of_term_at(index).max(other.first_of_term_at(index)).unwrap_or(index).previous();
    }
    index
}
