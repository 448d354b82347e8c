//! The reason for a decision, as the values that the server compared. The sentence, the words below the logs, and
//! the marks in the logs and on the ring are all made from it.

mod from_fault;
mod from_world;
mod grid;
mod log_marks;
mod mentions;
#[cfg(test)]
mod property_tests;
mod repair;
mod ring_marks;
pub mod signs;
#[cfg(test)]
pub(super) mod tests;
mod wording;

pub(super) use from_world::has_slow_disk;
pub use grid::Grid;
pub use log_marks::LogMarks;
pub use mentions::{Mention, PicturePart, mentions};
pub(super) use repair::{earlier_rejections, truncation_before};
pub use wording::ReasonWords;

use raftglass_raft::{Decision, EntryId, Index, ServerId, ServerSet, Term, VoteRefusal};

/// The reason for one decision of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reason {
    /// The server that decided.
    pub server: ServerId,
    pub operands: Operands,
    pub check: Check,
}

/// Whether the server acted on the comparison.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Check {
    Made,
    /// The rule is switched off, and would have given another result.
    Skipped,
    /// The server is from the trace of another Raft, and did not do what Figure 2 requires.
    Violated,
}

/// The values that a decision compares.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Operands {
    /// The last entries of a voter and a candidate (§5.4.1).
    LastEntries { candidate: ServerId, mine: EntryId, theirs: EntryId },
    /// The vote that a server has already given in the term of another candidate's request (§5.2).
    GivenVote { candidate: ServerId, voted_for: ServerId, term: Term },
    /// The consistency checks that a follower has failed, from right to left, and the index of the next one (§5.3).
    Mismatch { leader: ServerId, probes: Vec<Probe>, next: Option<Index> },
    /// The consistency check that a follower has passed, and what it did to its log afterwards (§5.3).
    Match { leader: ServerId, agreed: EntryId, deleted: Option<Deleted>, appended: Span },
    /// The entries that a follower's commitIndex covers, beyond the last one known to match the leader's log.
    Unmatched(Span),
    /// The copies of an entry that a leader of the term `current` counts (§5.3, §5.4.2). With `has_rival`, some log has
    /// another entry at that index.
    Tally { entry: EntryId, current: Term, counted: ServerSet, pending: Option<Pending>, has_rival: bool },
    /// A server's term before a message, and the term of that message (§5.1).
    Terms { own: Term, sender: ServerId, theirs: Term, was_leader: bool },
    /// State that a reply depends on, and that is not on disk (Figure 2).
    Unsaved(Unsaved),
    /// The state that a server has read from its disk.
    Restart { term: Term, vote: Option<ServerId>, last: EntryId },
    /// The servers that a leader or a candidate has heard from, including itself.
    Replies { purpose: Purpose, counted: ServerSet },
}

/// A failed consistency check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Probe {
    /// The leader's prevLogIndex and prevLogTerm.
    pub theirs: EntryId,
    /// The follower's term at that index, or `None` if its log is shorter.
    pub mine: Option<Term>,
}

/// The first and the last of some consecutive log indexes.
pub type Span = (Index, Index);

/// The entries that a follower has deleted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Deleted {
    pub span: Span,
    /// The term of the first one.
    pub term: Term,
}

/// The copies of an uncommitted entry that its leader does not know of yet. Only an observer sees them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Pending {
    /// The servers that are writing the entry to their disks.
    pub saving: ServerSet,
    /// The followers whose acknowledgement is in flight.
    pub replying: ServerSet,
    /// The other uncounted servers that are stopped or cut off from the leader.
    pub unreachable: ServerSet,
}

/// A part of the persistent state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unsaved {
    Entries(Span),
    Vote,
    Term,
}

/// The operation that requires replies from a majority.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Purpose {
    /// A read that has not been answered.
    PendingRead,
    ServedRead,
    /// Remaining the leader (thesis §6.2).
    Leadership,
    Election,
}

impl Reason {
    /// Returns the reason for a decision as far as the decision itself has the operands, or `None` if it has none
    /// to draw.
    #[must_use]
    pub fn of_decision(server: ServerId, decision: &Decision) -> Option<Reason> {
        let operands = match *decision {
            Decision::GrantVote { candidate, mine, theirs, .. }
            | Decision::GrantPreVote { candidate, mine, theirs }
            | Decision::RefuseVote { candidate, because: VoteRefusal::NewerLog { mine, theirs } } => {
                Operands::LastEntries { candidate, mine, theirs }
            }
            Decision::RefuseVote { candidate, because: VoteRefusal::AlreadyVoted { voted_for, term } } => {
                Operands::GivenVote { candidate, voted_for, term }
            }
            Decision::RefuseEntries { leader, prev_log, mine, .. } => {
                Operands::Mismatch { leader, probes: vec![Probe { theirs: prev_log, mine }], next: None }
            }
            Decision::AcceptEntries { leader, prev_log, matched, new_entries } => {
                let first = Index(matched.0.saturating_sub(new_entries as u64)).next();
                Operands::Match { leader, agreed: prev_log, deleted: None, appended: (first, matched) }
            }
            Decision::Commit { to: index, term, current, stored_on, .. }
            | Decision::WaitForOwnTerm { index, term, current, stored_on } => {
                let entry = EntryId { index, term };
                Operands::Tally { entry, current, counted: stored_on, pending: None, has_rival: false }
            }
            Decision::AdoptTerm { from: own, to: theirs, shown_by: sender }
            | Decision::RefuseStaleTerm { mine: own, theirs, from: sender } => {
                Operands::Terms { own, sender, theirs, was_leader: false }
            }
            Decision::ServeRead { confirmed_by, .. } => {
                Operands::Replies { purpose: Purpose::ServedRead, counted: confirmed_by }
            }
            Decision::LoseQuorum { heard, .. } => {
                Operands::Replies { purpose: Purpose::Leadership, counted: heard }
            }
            Decision::FollowCommit { from, to, matched, .. } if to > matched => {
                Operands::Unmatched((from.max(matched).next(), to))
            }
            _ => return None,
        };
        Some(Reason { server, operands, check: Check::Made })
    }

    /// Returns whether the server is still waiting for what the marks count or search for.
    #[must_use]
    pub fn is_in_progress(&self) -> bool {
        match self.operands {
            _ if self.check != Check::Made => false,
            Operands::Tally { pending, .. } => pending.is_some(),
            Operands::Replies { purpose, .. } => purpose == Purpose::PendingRead,
            Operands::Mismatch { .. } | Operands::Unsaved(_) => true,
            _ => false,
        }
    }

    /// Returns the log index that has to be visible, unless it is near the end of the logs anyway.
    #[must_use]
    pub fn focus(&self) -> Option<Index> {
        let index = match &self.operands {
            Operands::Mismatch { probes, next, .. } => {
                next.or(probes.last().map(|probe| probe.theirs.index))?
            }
            Operands::Match { agreed, .. } => agreed.index,
            Operands::Tally { entry, .. } => entry.index,
            Operands::Unmatched((first, _)) | Operands::Unsaved(Unsaved::Entries((first, _))) => *first,
            _ => return None,
        };
        Some(index.max(Index(1)))
    }
}
