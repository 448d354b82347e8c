//! Common misconceptions about Raft. The question generators derive a wrong answer from each.

/// A common false belief about Raft. Each variant is documented by the belief itself.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Misconception {
    /// The longer log is more up-to-date, regardless of its terms.
    LongerLog,
    /// Voters compare only the terms of the last entries, not the log lengths.
    LastTermAlone,
    /// A candidate needs the most up-to-date log in the cluster.
    NewestLog,
    /// The server with the highest currentTerm wins the election.
    HighestTerm,
    /// Votes from a majority of the running servers are enough.
    MajorityOfRunning,
    /// An entry stored on a majority is committed, regardless of its term.
    StoredIsCommitted,
    /// Every entry in the leader's log is committed.
    LeaderDecides,
    /// An entry is committed only once all servers store it.
    AllMustStore,
    /// The leader's own copy of an entry does not count toward the majority.
    LeaderNotCounted,
    /// An entry from an older term can always be lost.
    OldTermsAreLost,
    /// Every term has at least one log entry.
    NoTermWithoutEntry,
    /// Every log starts with an entry of term 1.
    StartsWithTermOne,
    /// The terms in a log can be in any order.
    AnyTerms,
    /// A follower's log is never longer than the leader's.
    NotLongerThanLeader,
    /// A follower's log is always a prefix of the leader's.
    PartOfLeaders,
    /// Two logs with the same term at an index can differ at earlier indexes.
    OnlyThatEntry,
    /// A server that denies a vote does not update its term.
    RefusalKeepsTerm,
    /// A vote remains binding in later terms.
    VoteIsForGood,
    /// An AppendEntries always replaces all entries after prevLogIndex.
    AlwaysCuts,
    /// A follower never deletes entries.
    NeverDeletes,
    /// A follower always sets its commitIndex to leaderCommit.
    CommitsWithLeader,
    /// A follower accepts entries from the leader of an older term.
    OldLeaderIsObeyed,
    /// Any entry at prevLogIndex passes the consistency check, regardless of its term.
    IndexIsEnough,
    /// A follower that rejects an AppendEntries deletes its conflicting entries.
    RefusalDeletes,
    /// nextIndex always decreases by one entry at a time.
    OneEntryAtATime,
    /// nextIndex always skips back a whole term.
    WholeTermAtOnce,
    /// The final, successful AppendEntries counts as a rejection.
    SuccessCounts,
    /// nextIndex starts at the end of the follower's log.
    StartsAtFollowersEnd,
    /// A command that a leader has accepted is never lost.
    TakenIsKept,
    /// Only the first leader's entries survive.
    FirstLeaderWins,
    /// Only the last leader's entries survive.
    LastLeaderAlone,
    /// A leader remains leader even if other servers have a higher term.
    LeaderStays,
    /// The term of a rejoining server has no effect on the others.
    TermIsForgotten,
    /// Requiring a majority prevents every safety violation.
    NothingBreaks,
    /// The final symptom, a violation of State Machine Safety, is the first violation.
    NamesTheDamage,
    /// Any fault in voting results in two leaders in one term.
    TwoLeaders,
    /// Every server applies every command exactly once.
    AppliedByAll,
    /// No server applies a command twice, even after a restart.
    NeverAppliedAgain,
    /// Only the leader applies commands.
    AppliedByLeader,
    /// A vote counts as soon as the request reaches the voter.
    ReplyTakesNoTime,
    /// A candidate's own vote does not count toward the majority.
    OwnVoteForgotten,
    /// One vote from another server is enough to win.
    FirstVoteIsEnough,
    /// The server whose election timer fires first always wins.
    FirstTimeoutWins,
    /// A later candidate takes over the votes of an earlier one.
    LaterCandidateWins,
    /// Two candidates always cause a split vote.
    VotesAlwaysSplit,
    /// A server can vote for two candidates in one term.
    VotesTwice,
    /// A server that denies a vote clears its votedFor.
    RefusalClearsVote,
    /// A follower rejects an AppendEntries whose new entries conflict with its own.
    ConflictIsRefused,
}

impl Misconception {
    /// All misconceptions, each with its serialized name.
    const NAMES: &'static [(Misconception, &'static str)] = &[
        (Misconception::LongerLog, "longer-log"),
        (Misconception::LastTermAlone, "last-term-alone"),
        (Misconception::NewestLog, "newest-log"),
        (Misconception::HighestTerm, "highest-term"),
        (Misconception::MajorityOfRunning, "majority-of-running"),
        (Misconception::StoredIsCommitted, "stored-is-committed"),
        (Misconception::LeaderDecides, "leader-decides"),
        (Misconception::AllMustStore, "all-must-store"),
        (Misconception::LeaderNotCounted, "leader-not-counted"),
        (Misconception::OldTermsAreLost, "old-terms-are-lost"),
        (Misconception::NoTermWithoutEntry, "no-term-without-entry"),
        (Misconception::StartsWithTermOne, "starts-with-term-one"),
        (Misconception::AnyTerms, "any-terms"),
        (Misconception::NotLongerThanLeader, "not-longer-than-leader"),
        (Misconception::PartOfLeaders, "part-of-leaders"),
        (Misconception::OnlyThatEntry, "only-that-entry"),
        (Misconception::RefusalKeepsTerm, "refusal-keeps-term"),
        (Misconception::VoteIsForGood, "vote-is-for-good"),
        (Misconception::AlwaysCuts, "always-cuts"),
        (Misconception::NeverDeletes, "never-deletes"),
        (Misconception::CommitsWithLeader, "commits-with-leader"),
        (Misconception::OldLeaderIsObeyed, "old-leader-is-obeyed"),
        (Misconception::IndexIsEnough, "index-is-enough"),
        (Misconception::RefusalDeletes, "refusal-deletes"),
        (Misconception::OneEntryAtATime, "one-entry-at-a-time"),
        (Misconception::WholeTermAtOnce, "whole-term-at-once"),
        (Misconception::SuccessCounts, "success-counts"),
        (Misconception::StartsAtFollowersEnd, "starts-at-followers-end"),
        (Misconception::TakenIsKept, "taken-is-kept"),
        (Misconception::FirstLeaderWins, "first-leader-wins"),
        (Misconception::LastLeaderAlone, "last-leader-alone"),
        (Misconception::LeaderStays, "leader-stays"),
        (Misconception::TermIsForgotten, "term-is-forgotten"),
        (Misconception::NothingBreaks, "nothing-breaks"),
        (Misconception::NamesTheDamage, "names-the-damage"),
        (Misconception::TwoLeaders, "two-leaders"),
        (Misconception::AppliedByAll, "applied-by-all"),
        (Misconception::NeverAppliedAgain, "never-applied-again"),
        (Misconception::AppliedByLeader, "applied-by-leader"),
        (Misconception::ReplyTakesNoTime, "reply-takes-no-time"),
        (Misconception::OwnVoteForgotten, "own-vote-forgotten"),
        (Misconception::FirstVoteIsEnough, "first-vote-is-enough"),
        (Misconception::FirstTimeoutWins, "first-timeout-wins"),
        (Misconception::LaterCandidateWins, "later-candidate-wins"),
        (Misconception::VotesAlwaysSplit, "votes-always-split"),
        (Misconception::VotesTwice, "votes-twice"),
        (Misconception::RefusalClearsVote, "refusal-clears-vote"),
        (Misconception::ConflictIsRefused, "conflict-is-refused"),
    ];

    /// Returns all misconceptions.
    pub fn all() -> impl Iterator<Item = Misconception> {
        Misconception::NAMES.iter().map(|(misconception, _)| *misconception)
    }

    /// Returns the serialized name, such as `longer-log`, under which a learner's progress stores the
    /// misconception.
    #[must_use]
    pub fn name(self) -> &'static str {
        Misconception::NAMES.iter().find(|(known, _)| *known == self).map_or("", |(_, name)| name)
    }

    /// Returns the misconception with the given serialized name, if any.
    #[must_use]
    pub fn named(name: &str) -> Option<Misconception> {
        Misconception::NAMES.iter().find(|(_, known)| *known == name).map(|(misconception, _)| *misconception)
    }
}
