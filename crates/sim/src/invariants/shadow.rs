//! The invariant checker's shadow state of each server, kept between events.

use raftglass_raft::{EntryId, Index, Log, Raft, Role, ServerId, Term};

/// The invariant checker's copy of a server's state after the previous event, and the changes made by the
/// current one.
#[derive(Clone, Debug)]
pub(super) struct Shadow {
    pub(super) id: ServerId,
    pub(super) changes: StepChanges,
    /// Summary of the server's Raft state, or `None` while the server is stopped.
    pub(super) state: Option<RaftSnapshot>,
    /// The in-memory log, or the log on disk while the server is stopped.
    pub(super) log: Log,
    /// Index of the last entry passed to the state machine.
    pub(super) last_applied: Index,
    /// Highest term in any message that the server sent.
    pub(super) max_sent_term: Term,
    /// Last entry that the server acknowledged and that no leader has overwritten since.
    pub(super) acknowledged: EntryId,
    /// matchIndex of each follower, by zero-based server index, from this server's latest term as leader.
    pub(super) match_indexes: Vec<Index>,
}

impl Shadow {
    pub(super) fn new(id: ServerId, servers: usize) -> Shadow {
        Shadow {
            id,
            changes: StepChanges::NONE,
            state: None,
            log: Log::default(),
            last_applied: Index::ZERO,
            max_sent_term: Term::ZERO,
            acknowledged: EntryId::default(),
            match_indexes: vec![Index::ZERO; servers],
        }
    }
}

/// Changes that the current event made to a server.
#[derive(Clone, Copy, Debug)]
pub(super) struct StepChanges {
    /// Whether the server started from its disk.
    pub(super) started: bool,
    /// First index at which the in-memory log may have changed, or [`StepChanges::UNCHANGED`].
    pub(super) log_from: Index,
    /// First index at which the log on disk may have changed, or [`StepChanges::UNCHANGED`].
    pub(super) disk_from: Index,
    /// Sender of the message that the server received.
    pub(super) sender: Option<ServerId>,
    /// Last log entry of the candidate whose RequestVote the server received.
    pub(super) candidate_last: Option<EntryId>,
}

impl StepChanges {
    /// Sentinel for "no change", greater than every log index.
    pub(super) const UNCHANGED: Index = Index(u64::MAX);
    pub(super) const NONE: StepChanges = StepChanges {
        started: false,
        log_from: StepChanges::UNCHANGED,
        disk_from: StepChanges::UNCHANGED,
        sender: None,
        candidate_last: None,
    };
}

/// The role of a Raft server, without its role-specific state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum RoleKind {
    Follower,
    Candidate,
    Leader,
}

/// Summary of a running server's Raft state, small enough to compare after each event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct RaftSnapshot {
    pub(super) term: Term,
    pub(super) vote: Option<ServerId>,
    pub(super) role: RoleKind,
    pub(super) leader: Option<ServerId>,
    pub(super) commit: Index,
    pub(super) applied: Index,
    pub(super) last: EntryId,
    /// Whether check-quorum is enabled, so that a leader without a quorum steps down.
    pub(super) checks_quorum: bool,
}

impl RaftSnapshot {
    pub(super) fn of(raft: &Raft) -> RaftSnapshot {
        let role = match raft.role() {
            Role::Follower(_) => RoleKind::Follower,
            Role::Candidate(_) => RoleKind::Candidate,
            Role::Leader(_) => RoleKind::Leader,
        };
        RaftSnapshot {
            term: raft.term(),
            vote: raft.voted_for(),
            role,
            leader: raft.leader(),
            commit: raft.commit_index(),
            applied: raft.last_applied(),
            last: raft.log().last(),
            checks_quorum: raft.options().check_quorum,
        }
    }

    pub(super) fn is_leader_in(&self, term: Term) -> bool {
        self.role == RoleKind::Leader && self.term == term
    }
}
