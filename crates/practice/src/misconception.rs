//! Common misconceptions. Each leads to an answer of its own, which is worked out from the state as they would.

/// A belief about Raft that is wrong.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Misconception {
    /// The longer log is the newer one, whatever its terms.
    LongerLog,
    /// Only the terms of the last entries are compared.
    LastTermAlone,
    /// A candidate needs the newest log of all.
    NewestLog,
    /// The server in the highest term wins.
    HighestTerm,
    /// A majority of those that run is enough.
    MajorityOfRunning,
    /// What a majority stores is committed, whatever its term.
    StoredIsCommitted,
    /// What the leader has is committed.
    LeaderDecides,
    /// An entry is committed once all servers have it.
    AllMustStore,
    /// The leader is not one of the majority.
    LeaderNotCounted,
    /// An entry of an older term is never safe.
    OldTermsAreLost,
    /// Each term has an entry.
    NoTermWithoutEntry,
    /// Logs start with an entry of term 1.
    StartsWithTermOne,
    /// Terms can come in any order.
    AnyTerms,
    /// A follower's log is never longer than the leader's.
    NotLongerThanLeader,
    /// A follower's log is the beginning of the leader's.
    PartOfLeaders,
    /// Where index and term are the same, only that entry is.
    OnlyThatEntry,
    /// Who refuses a vote stays in its term.
    RefusalKeepsTerm,
    /// A vote is given for all terms.
    VoteIsForGood,
    /// An AppendEntries replaces all that comes after prevLogIndex.
    AlwaysCuts,
    /// A follower never deletes entries.
    NeverDeletes,
    /// A follower's commitIndex becomes leaderCommit.
    CommitsWithLeader,
    /// An old leader's entries are taken.
    OldLeaderIsObeyed,
    /// Some entry at prevLogIndex is enough.
    IndexIsEnough,
    /// Who refuses entries deletes its own.
    RefusalDeletes,
    /// nextIndex goes back by one.
    OneEntryAtATime,
    /// nextIndex goes back by a whole term.
    WholeTermAtOnce,
    /// The request that succeeds is a refusal, too.
    SuccessCounts,
    /// nextIndex starts at the follower's end.
    StartsAtFollowersEnd,
    /// What a leader has taken stays.
    TakenIsKept,
    /// The first leader's entries win.
    FirstLeaderWins,
    /// Only the last leader's entries stay.
    LastLeaderAlone,
    /// A leader stays one, whatever term others are in.
    LeaderStays,
    /// The term of a server that comes back does not matter.
    TermIsForgotten,
    /// A majority protects from everything.
    NothingBreaks,
    /// What is seen at last is what breaks first.
    NamesTheDamage,
    /// All that goes wrong with votes is two leaders.
    TwoLeaders,
    /// Every command is applied by every server, once.
    AppliedByAll,
    /// No server applies a command twice.
    NeverAppliedAgain,
    /// Only the leader applies commands.
    AppliedByLeader,
    /// A vote counts as soon as the request has arrived.
    ReplyTakesNoTime,
    /// A candidate's own vote is not one of the majority.
    OwnVoteForgotten,
    /// The first vote of another server decides.
    FirstVoteIsEnough,
    /// Whose timer runs out first wins.
    FirstTimeoutWins,
    /// A later candidate takes the votes over.
    LaterCandidateWins,
    /// Two candidates always split the votes.
    VotesAlwaysSplit,
}

impl Misconception {
    /// All of them, each with its name in files.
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
    ];

    /// All of them.
    pub fn all() -> impl Iterator<Item = Misconception> {
        Misconception::NAMES.iter().map(|(misconception, _)| *misconception)
    }

    /// Its name in files: what a learner gets wrong is remembered by it.
    #[must_use]
    pub fn name(self) -> &'static str {
        Misconception::NAMES.iter().find(|(known, _)| *known == self).map_or("", |(_, name)| name)
    }

    /// The misconception with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Misconception> {
        Misconception::NAMES.iter().find(|(_, known)| *known == name).map(|(misconception, _)| *misconception)
    }
}
