//! Common misconceptions about Raft. The question generators derive a wrong answer from each.

use raftglass_script::named;

named! {
    /// A common false belief about Raft. Each variant is documented by the belief itself.
    #[derive(PartialOrd, Ord, Hash)]
    pub enum Misconception listed in ALL {
        /// The longer log is more up-to-date, regardless of its terms.
        LongerLog = "longer-log",
        /// Voters compare only the terms of the last entries, not the log lengths.
        LastTermAlone = "last-term-alone",
        /// A candidate needs the most up-to-date log in the cluster.
        NewestLog = "newest-log",
        /// The server with the highest currentTerm wins the election.
        HighestTerm = "highest-term",
        /// Votes from a majority of the running servers are enough.
        MajorityOfRunning = "majority-of-running",
        /// An entry stored on a majority is committed, regardless of its term.
        StoredIsCommitted = "stored-is-committed",
        /// Every entry in the leader's log is committed.
        LeaderDecides = "leader-decides",
        /// An entry is committed only once all servers store it.
        AllMustStore = "all-must-store",
        /// The leader's own copy of an entry does not count toward the majority.
        LeaderNotCounted = "leader-not-counted",
        /// An entry from an older term can always be lost.
        OldTermsAreLost = "old-terms-are-lost",
        /// Every term has at least one log entry.
        NoTermWithoutEntry = "no-term-without-entry",
        /// Every log starts with an entry of term 1.
        StartsWithTermOne = "starts-with-term-one",
        /// The terms in a log can be in any order.
        AnyTerms = "any-terms",
        /// A follower's log is never longer than the leader's.
        NotLongerThanLeader = "not-longer-than-leader",
        /// A follower's log is always a prefix of the leader's.
        PartOfLeaders = "part-of-leaders",
        /// Two logs with the same term at an index can differ at earlier indexes.
        OnlyThatEntry = "only-that-entry",
        /// A server that denies a vote does not update its term.
        RefusalKeepsTerm = "refusal-keeps-term",
        /// A vote remains binding in later terms.
        VoteIsForGood = "vote-is-for-good",
        /// An AppendEntries always replaces all entries after prevLogIndex.
        AlwaysCuts = "always-cuts",
        /// A follower never deletes entries.
        NeverDeletes = "never-deletes",
        /// A follower always sets its commitIndex to leaderCommit.
        CommitsWithLeader = "commits-with-leader",
        /// A follower accepts entries from the leader of an older term.
        OldLeaderIsObeyed = "old-leader-is-obeyed",
        /// Any entry at prevLogIndex passes the consistency check, regardless of its term.
        IndexIsEnough = "index-is-enough",
        /// A follower that rejects an AppendEntries deletes its conflicting entries.
        RefusalDeletes = "refusal-deletes",
        /// nextIndex always decreases by one entry at a time.
        OneEntryAtATime = "one-entry-at-a-time",
        /// nextIndex always skips back a whole term.
        WholeTermAtOnce = "whole-term-at-once",
        /// The final, successful AppendEntries counts as a rejection.
        SuccessCounts = "success-counts",
        /// nextIndex starts at the end of the follower's log.
        StartsAtFollowersEnd = "starts-at-followers-end",
        /// A command that a leader has accepted is never lost.
        TakenIsKept = "taken-is-kept",
        /// Only the first leader's entries survive.
        FirstLeaderWins = "first-leader-wins",
        /// Only the last leader's entries survive.
        LastLeaderAlone = "last-leader-alone",
        /// A leader remains leader even if other servers have a higher term.
        LeaderStays = "leader-stays",
        /// The term of a rejoining server has no effect on the others.
        TermIsForgotten = "term-is-forgotten",
        /// Requiring a majority prevents every safety violation.
        NothingBreaks = "nothing-breaks",
        /// The final symptom, a violation of State Machine Safety, is the first violation.
        NamesTheDamage = "names-the-damage",
        /// Any fault in voting results in two leaders in one term.
        TwoLeaders = "two-leaders",
        /// Every server applies every command exactly once.
        AppliedByAll = "applied-by-all",
        /// No server applies a command twice, even after a restart.
        NeverAppliedAgain = "never-applied-again",
        /// Only the leader applies commands.
        AppliedByLeader = "applied-by-leader",
        /// A vote counts as soon as the request reaches the voter.
        ReplyTakesNoTime = "reply-takes-no-time",
        /// A candidate's own vote does not count toward the majority.
        OwnVoteForgotten = "own-vote-forgotten",
        /// One vote from another server is enough to win.
        FirstVoteIsEnough = "first-vote-is-enough",
        /// The server whose election timer fires first always wins.
        FirstTimeoutWins = "first-timeout-wins",
        /// A later candidate takes over the votes of an earlier one.
        LaterCandidateWins = "later-candidate-wins",
        /// Two candidates always cause a split vote.
        VotesAlwaysSplit = "votes-always-split",
        /// A server can vote for two candidates in one term.
        VotesTwice = "votes-twice",
        /// A server that denies a vote clears its votedFor.
        RefusalClearsVote = "refusal-clears-vote",
        /// A follower rejects an AppendEntries whose new entries conflict with its own.
        ConflictIsRefused = "conflict-is-refused",
    }
}
