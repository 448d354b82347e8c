//! The list of invariants, and the types that report violations. Their user-facing text is in `crates/text`.

use crate::time::Micros;
use raftglass_raft::{Index, ServerId, ServerSet, Term};

/// Defines the `Invariant` enum, and the lists of its variants and their names.
macro_rules! invariants {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// A property that Raft guarantees, or that its rules imply, at every moment of every run.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Invariant {
            $($(#[$doc])* $name,)*
        }

        impl Invariant {
            /// All invariants, in declaration order.
            pub const ALL: &'static [Invariant] = &[$(Invariant::$name,)*];

            /// Variant names of all invariants, such as `"ElectionSafety"`, in the order of
            /// [`Invariant::ALL`].
            pub const NAMES: &'static [&'static str] = &[$(stringify!($name),)*];
        }
    };
}

invariants! {
    /// "At most one leader can be elected in a given term" (Figure 3), over the whole run.
    ElectionSafety,
    /// "A leader never overwrites or deletes entries in its log; it only appends new entries" (Figure 3).
    LeaderAppendOnly,
    /// "If two logs contain an entry with the same index and term, then the logs are identical in all entries up
    /// through the given index" (Figure 3).
    LogMatching,
    /// "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for
    /// all higher-numbered terms" (Figure 3).
    LeaderCompleteness,
    /// "If a server has applied a log entry at a given index to its state machine, no other server will ever apply a
    /// different log entry for the same index" (Figure 3).
    StateMachineSafety,
    /// "Each server will vote for at most one candidate in a given term" (§5.2), even across restarts. Votes
    /// count once they are sent or durable.
    OneVotePerTerm,
    /// A leader has "votes from a majority of the servers in the full cluster for the same term" (§5.2).
    ElectedByMajority,
    /// "The voter denies its vote if its own log is more up-to-date than that of the candidate" (§5.4.1).
    VoteForUpToDate,
    /// An entry is on the disks of a majority from the moment that a leader commits it (§5.3).
    CommittedOnMajority,
    /// A committed entry never changes: no server overwrites an entry that it has committed, or commits a
    /// different one at the same index (§5.3).
    CommittedStays,
    /// commitIndex is the "highest log entry known to be committed" (Figure 2): no server's commitIndex
    /// exceeds what a leader has committed.
    CommitIndexIsCommitted,
    /// "Only log entries from the leader's current term are committed by counting replicas" (§5.4.2).
    CommitOwnTerm,
    /// Terms never decrease along a log, and none exceeds the server's current term (§5.3, §5.4.1).
    TermsInOrder,
    /// currentTerm, votedFor and all acknowledged entries survive a restart (Figure 2, "Persistent state on
    /// all servers").
    SurvivesRestart,
    /// The term in a message is on the sender's disk before the message is sent (Figure 2, "Updated on stable
    /// storage before responding to RPCs").
    TermDurableFirst,
    /// A vote is on the voter's disk before it is sent, including a candidate's vote for itself.
    VoteDurableFirst,
    /// Entries are on a follower's disk, and match the leader's, before the follower acknowledges them.
    EntriesDurableFirst,
    /// An AppendEntries matches the leader's log, and its leaderCommit is at most the leader's commitIndex
    /// (Figure 2).
    AppendEntriesFromLog,
    /// currentTerm "increases monotonically" (Figure 2).
    TermNeverFalls,
    /// commitIndex "increases monotonically" while the server runs (Figure 2).
    CommitIndexNeverFalls,
    /// lastApplied "increases monotonically" while the server runs (Figure 2).
    LastAppliedNeverFalls,
    /// lastApplied is at most commitIndex, and commitIndex at most the last index of the log (Figure 2).
    AppliedIsCommitted,
    /// Entries are applied in log order, exactly once and without gaps (§5.3).
    AppliedInOrder,
    /// Within a term, votedFor is set once (§5.2).
    VoteSetOnce,
    /// Within a term, a server recognizes only one leader (§5.2).
    LeaderSetOnce,
    /// Candidates and leaders have voted for themselves (§5.2).
    VotedForItself,
    /// Roles change only as in Figure 4: follower to candidate, candidate to leader, and back to follower. A
    /// leader steps down only for a higher term or through check-quorum.
    RoleTransitions,
    /// A leader runs only a heartbeat timer, and any other server only an election timer (Figure 2, Rules for
    /// Servers). With check-quorum or during a leadership transfer, a leader runs both.
    TimersFitRole,
    /// A leader counts itself towards a majority for exactly the entries that are on its disk.
    LeaderCountsDisk,
    /// matchIndex is at most the leader's last index (Figure 2).
    MatchIndexInLog,
    /// matchIndex "increases monotonically" during a leader's term (Figure 2).
    MatchIndexNeverFalls,
    /// nextIndex is greater than matchIndex, except while the leader probes for the last matching entry after
    /// a rejection.
    NextIndexAfterMatchIndex,
    /// nextIndex is between 1 and one past the leader's last index (Figure 2).
    NextIndexInReach,
}

impl Invariant {
    /// Returns the name of the variant, such as `"ElectionSafety"`.
    #[must_use]
    pub fn name(self) -> &'static str {
        // `NAMES` has one element per variant, so the lookup succeeds.
        Invariant::NAMES.get(self as usize).copied().unwrap_or_default()
    }
}

/// A detected violation of an [`Invariant`], with the servers, log position and time involved.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Violation {
    /// The violated invariant.
    pub invariant: Invariant,
    /// Server at which the violation was detected.
    pub server: ServerId,
    /// Other servers involved, such as those with conflicting state. Empty if the violation concerns only
    /// `server`.
    pub others: ServerSet,
    /// Term of the affected log entry, or the server's term if no entry is involved.
    pub term: Term,
    /// Affected log index, or 0 if there is none.
    pub index: Index,
    /// Virtual time of the violation.
    pub at: Micros,
    /// Number of events processed, including the one that caused the violation.
    pub event: u64,
}

impl Violation {
    /// Returns whether one server has won the same term twice, after it had forgotten that term.
    #[doc(hidden)]
    #[must_use]
    pub fn is_reelection(&self) -> bool {
        self.invariant == Invariant::ElectionSafety && self.others.contains(self.server)
    }
}

impl Violation {
    /// Returns the most severe violation of the latest event in `violations`, or `None` if the slice is
    /// empty. The properties of Figure 3 rank highest.
    #[must_use]
    pub fn gravest(violations: &[Violation]) -> Option<&Violation> {
        let newest = violations.last()?.event;
        violations
            .iter()
            .filter(|violation| violation.event == newest)
            .min_by_key(|violation| violation.invariant)
    }
}

/// Detected violations: the first for each invariant, server and term.
#[derive(Clone, Debug, Default)]
pub(super) struct Violations {
    violations: Vec<Violation>,
    pub(super) at: Micros,
    pub(super) event: u64,
}

impl Violations {
    /// Maximum number of invariant violations kept. With a Raft rule disabled, one violation causes many
    /// more.
    const MAX_VIOLATIONS: usize = 64;

    pub(super) fn all(&self) -> &[Violation] {
        &self.violations
    }

    /// Records a violation, unless the list is full or has one for the same invariant, server and term.
    #[cold]
    #[inline(never)]
    pub(super) fn add(
        &mut self,
        invariant: Invariant,
        server: ServerId,
        others: ServerSet,
        term: Term,
        index: Index,
    ) {
        let known = self
            .violations
            .iter()
            .any(|known| (known.invariant, known.server, known.term) == (invariant, server, term));
        if !known && self.violations.len() < Violations::MAX_VIOLATIONS {
            let Violations { at, event, .. } = *self;
            self.violations.push(Violation { invariant, server, others, term, index, at, event });
        }
    }

    /// Records a violation that involves a single server.
    pub(super) fn add_single(&mut self, invariant: Invariant, server: ServerId, term: Term, index: Index) {
        self.add(invariant, server, ServerSet::EMPTY, term, index);
    }
}
