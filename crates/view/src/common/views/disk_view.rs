//! The view model of a server's disk, apart from its log.

use raftglass_sim::{Server, Span};
use raftglass_text::stage::disk as text;

/// The faults of a disk, and whether it has the server's term and vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DiskView {
    /// Whether the current term would survive a crash.
    pub has_term: bool,
    pub has_vote: bool,
    /// Whether the disk's line with the term is damaged or gone.
    pub is_term_damaged: bool,
    pub is_vote_damaged: bool,
    is_damaged: bool,
    is_missing: bool,
    lies: bool,
    is_full: bool,
    is_failing: bool,
    is_slow: bool,
}

impl DiskView {
    pub(super) fn new(server: &Server) -> DiskView {
        let (disk, raft) = (server.disk(), server.raft());
        let saved = disk.durable_after_crash();
        let has_term = raft.is_none_or(|raft| raft.term() == saved.term());
        let damage = disk.damage();
        DiskView {
            has_term,
            has_vote: has_term && raft.is_none_or(|raft| raft.voted_for() == saved.vote()),
            is_term_damaged: damage.is_some_and(|damage| damage.term),
            is_vote_damaged: damage.is_some_and(|damage| damage.vote),
            is_damaged: damage.is_some(),
            is_missing: damage.is_some_and(|damage| damage.is_missing),
            lies: disk.cells_after_crash().is_some(),
            is_full: disk.full(),
            is_failing: disk.failing(),
            is_slow: disk.extra_latency() != Span::NONE,
        }
    }

    /// Returns whether a fault keeps writes unsaved for long.
    #[must_use]
    pub fn lags(&self) -> bool {
        self.lies || self.is_slow
    }

    /// Returns the names of the faults, the most serious first.
    #[must_use]
    pub fn faults(&self) -> Vec<&'static str> {
        let faults = [
            (self.is_damaged, if self.is_missing { text::MISSING } else { text::DAMAGED }),
            (self.lies, raftglass_text::DISK_LIES),
            (self.is_full, text::FULL),
            (self.is_failing, text::FAILING),
            (self.is_slow, text::SLOW),
        ];
        faults.iter().filter(|(holds, _)| *holds).map(|(_, name)| name.as_str()).collect()
    }
}
