//! Checks of elections: one leader and one vote per term, a majority of votes, and the election restriction
//! (§5.2, §5.4.1).

use super::InvariantChecker;
use super::shadow::RaftSnapshot;
use super::violation::{Invariant, Violations};
use crate::setup::Setup;
use raftglass_raft::{EntryId, Index, Raft, ServerId, ServerSet, Term};

/// Election data of the most recent terms, sorted by term.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections {
    terms: Vec<TermInfo>,
}

/// The leader, commit index and votes of one term.
#[derive(Clone, Copy, Debug)]
struct TermInfo {
    term: Term,
    leader: Option<ServerId>,
    /// Highest index that the term's leader committed.
    committed: Index,
    /// For each voter, by zero-based server index, a bit set of the candidates that it voted for, in a
    /// message or on its disk.
    votes: [u16; Setup::MAX_SERVERS as usize],
}

impl Elections {
    /// Maximum number of terms tracked, which bounds memory in long runs. Other invariants detect a server
    /// whose disk reverts to an older term.
    const MAX_TERMS: usize = 1024;

    fn get(&self, term: Term) -> Option<&TermInfo> {
        let position = self.terms.binary_search_by_key(&term, |info| info.term).ok()?;
        self.terms.get(position)
    }

    /// Returns the leader, commit index and votes of `term`, inserting them if necessary, or `None` if the
    /// term is too old to be tracked.
    fn get_or_insert(&mut self, term: Term) -> Option<&mut TermInfo> {
        let position = self.terms.partition_point(|info| info.term < term);
        if self.terms.get(position).is_none_or(|info| info.term != term) {
            if position == 0 && self.terms.len() >= Elections::MAX_TERMS / 2 {
                return None;
            }
            let votes = [0; Setup::MAX_SERVERS as usize];
            self.terms.insert(position, TermInfo { term, leader: None, committed: Index::ZERO, votes });
        }
        if self.terms.len() > Elections::MAX_TERMS {
            self.terms.drain(..Elections::MAX_TERMS / 2);
        }
        let position = self.terms.binary_search_by_key(&term, |info| info.term).ok()?;
        self.terms.get_mut(position)
    }

    /// Returns whether `voter` voted for `candidate` in `term`, or `None` if no vote is recorded.
    pub(super) fn voted_for(&self, voter: ServerId, term: Term, candidate: Option<ServerId>) -> Option<bool> {
        let votes = *self.get(term)?.votes.get(voter.position())?;
        (votes != 0).then(|| candidate.is_some_and(|candidate| votes & bit(candidate) != 0))
    }

    /// Records a vote that was sent or became durable, and reports a second vote in the same term.
    pub(super) fn record_vote(
        &mut self,
        voter: ServerId,
        candidate: ServerId,
        term: Term,
        violations: &mut Violations,
    ) {
        let Some(info) = self.get_or_insert(term) else { return };
        let Some(votes) = info.votes.get_mut(voter.position()) else { return };
        let first = *votes;
        *votes |= bit(candidate);
        if *votes != first && first != 0 {
            let both = ServerSet::up_to(Setup::MAX_SERVERS).iter().filter(|id| *votes & bit(*id) != 0);
            violations.add(Invariant::OneVotePerTerm, voter, both.collect(), term, Index::ZERO);
        }
    }

    /// Records that the leader of `term` committed up to `index`.
    pub(super) fn record_commit(&mut self, term: Term, index: Index) {
        if let Some(info) = self.get_or_insert(term) {
            info.committed = info.committed.max(index);
        }
    }

    /// Returns the commit index of the latest term before `term` whose leader committed entries, or 0 if
    /// there is none.
    fn committed_before(&self, term: Term) -> Index {
        let earlier = self.terms.iter().rev().skip_while(|info| info.term >= term);
        earlier.map(|info| info.committed).find(|index| *index > Index::ZERO).unwrap_or_default()
    }
}

/// Returns the bit of a server in a vote set, or 0 if its ID is too large, as on an edited disk.
fn bit(id: ServerId) -> u16 {
    u32::try_from(id.position()).ok().and_then(|position| 1u16.checked_shl(position)).unwrap_or(0)
}

impl InvariantChecker {
    /// Checks a new leader for Election Safety, a majority of votes and Leader Completeness.
    pub(super) fn check_elected(&mut self, raft: &Raft) {
        let (id, term) = (raft.id(), raft.term());
        let before = self.elections.committed_before(term);
        let Some(info) = self.elections.get_or_insert(term) else { return };
        match info.leader {
            None => info.leader = Some(id),
            Some(first) => {
                let first = [first].into_iter().collect();
                self.found.add(Invariant::ElectionSafety, id, first, term, Index::ZERO);
            }
        }
        let given = info.votes.iter().zip(&self.shadows).filter(|(votes, _)| **votes & bit(id) != 0);
        let mut voters: ServerSet = given.map(|(_, shadow)| shadow.id).collect();
        voters.insert(id);
        if voters.len() <= self.shadows.len() / 2 {
            self.found.add(Invariant::ElectedByMajority, id, voters, term, Index::ZERO);
        }
        if let Some(shadow) = self.shadows.get_mut(id.position()) {
            shadow.match_indexes.fill(Index::ZERO);
        }
        self.check_leader_completeness(id, raft.log(), term, before);
    }

    /// Checks a change of a server's votedFor: one vote per term, and only for a candidate whose last entry,
    /// `candidate_last`, is up to date.
    pub(super) fn check_vote(
        &mut self,
        id: ServerId,
        (before, now): (RaftSnapshot, RaftSnapshot),
        candidate_last: Option<EntryId>,
    ) {
        let Some(candidate) = now.vote else { return };
        if let Some(first) = before.vote
            && before.term == now.term
        {
            let both = [first, candidate].into_iter().collect();
            self.found.add(Invariant::VoteSetOnce, id, both, now.term, Index::ZERO);
        }
        if candidate != id
            && let Some(theirs) = candidate_last
            && theirs < before.last
        {
            let index = before.last.index;
            self.found.add(
                Invariant::VoteForUpToDate,
                id,
                [candidate].into_iter().collect(),
                now.term,
                index,
            );
        }
    }
}
