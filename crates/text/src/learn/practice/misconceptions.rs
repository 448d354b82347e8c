//! The feedback on a wrong answer to an exam question, for each misconception.

use crate::Label;
use raftglass_practice::Misconception;

/// Returns the feedback for a wrong answer that results from this misconception.
pub fn misconception(misconception: Misconception) -> Label {
    match misconception {
        Misconception::LongerLog => label!(
            "You compared only the lengths of the logs. The term of the last entry counts first, and the length only if these terms are equal."
        ),
        Misconception::LastTermAlone => label!(
            "You compared only the terms of the last entries. If they are equal, the longer log is more up-to-date."
        ),
        Misconception::NewestLog => label!(
            "You chose only the most up-to-date log. A candidate needs a majority of the votes, not all of them, so others can win, too."
        ),
        Misconception::HighestTerm => label!(
            "You looked at the current terms of the servers. What counts for a vote is the last entry of the log."
        ),
        Misconception::MajorityOfRunning => label!(
            "You counted a majority of the running servers. It has to be a majority of all servers, also of those that are down."
        ),
        Misconception::StoredIsCommitted => label!(
            "You treated every entry on a majority as committed. That is true only of entries from the leader's own term, and of those before them."
        ),
        Misconception::LeaderDecides => {
            label!("You treated every entry of the leader as committed. A majority must have it first.")
        }
        Misconception::AllMustStore => {
            label!("You waited until all servers have an entry. A majority is enough.")
        }
        Misconception::LeaderNotCounted => {
            label!("You counted only the followers. The leader's own copy counts, too.")
        }
        Misconception::OldTermsAreLost => label!(
            "You treated all entries from older terms as unsafe. They are committed together with the next entry of the leader's own term."
        ),
        Misconception::NoTermWithoutEntry => label!(
            "You ruled out logs in which a term is missing. In some terms nobody is elected, or the leader gets no command."
        ),
        Misconception::StartsWithTermOne => label!(
            "You ruled out logs that do not start with term 1. The first leaders may not have received any command."
        ),
        Misconception::AnyTerms => label!(
            "You accepted every order of terms. A leader appends entries only in its own term, and terms only rise."
        ),
        Misconception::NotLongerThanLeader => label!(
            "You ruled out logs that are longer than any log shown. A server may still have entries that an earlier leader could not commit."
        ),
        Misconception::PartOfLeaders => label!(
            "You accepted only logs that are a beginning of a log shown. Until the leader replaces them, a server may have other entries that are not committed."
        ),
        Misconception::OnlyThatEntry => label!(
            "You looked at each entry by itself. Two logs that have an entry with the same index and term are equal up to it."
        ),
        Misconception::RefusalKeepsTerm => label!(
            "You left it in its old term. A server adopts every higher term that it sees, also when it refuses the vote."
        ),
        Misconception::VoteIsForGood => {
            label!("You kept its vote from an older term. In a new term a server has not voted yet.")
        }
        Misconception::AlwaysCuts => label!(
            "You replaced everything after prevLogIndex. Entries are deleted only if they conflict with new ones, because the message may be an old one."
        ),
        Misconception::NeverDeletes => {
            label!("You kept entries that conflict with the leader's. A follower deletes them.")
        }
        Misconception::CommitsWithLeader => label!(
            "You copied leaderCommit unchanged. commitIndex never decreases, and never passes the last entry that the message confirms."
        ),
        Misconception::OldLeaderIsObeyed => {
            label!(
                "You accepted a message from an older term. A server checks the term before it looks at the log."
            )
        }
        Misconception::IndexIsEnough => label!(
            "You checked only that there is an entry at prevLogIndex. Its term must be prevLogTerm, too."
        ),
        Misconception::RefusalDeletes => {
            label!(
                "You deleted entries although the message is refused. A refusal changes nothing in the log."
            )
        }
        Misconception::OneEntryAtATime => {
            label!("You went back by one entry each time. This leader skips several entries at once.")
        }
        Misconception::WholeTermAtOnce => {
            label!("You went back by whole terms. This leader lowers nextIndex by one.")
        }
        Misconception::SuccessCounts => {
            label!("You counted the AppendEntries that was accepted, too.")
        }
        Misconception::StartsAtFollowersEnd => label!(
            "You started at the end of the follower's log. The leader does not know it, and starts at the end of its own."
        ),
        Misconception::TakenIsKept => label!(
            "You kept every command that a leader accepted. An entry that is not committed can be replaced by a later leader."
        ),
        Misconception::FirstLeaderWins => label!(
            "You kept only the entries of the leader that got the first command. A later leader's log decides which entries stay."
        ),
        Misconception::LastLeaderAlone => label!(
            "You kept only the entries with the highest term. A leader also has the committed entries of earlier leaders."
        ),
        Misconception::LeaderStays => {
            label!("You let the leader stay. It steps down as soon as it sees a higher term.")
        }
        Misconception::TermIsForgotten => label!(
            "You took the next term after the leader's. Every server adopts the highest term that it sees."
        ),
        Misconception::NothingBreaks => label!(
            "You expected that nothing breaks. Majorities protect only as long as votes, logs and disks follow the rules."
        ),
        Misconception::NamesTheDamage => label!(
            "You expected servers to apply different entries. Another property is violated first, or none is."
        ),
        Misconception::TwoLeaders => {
            label!("You expected two leaders in one term. In this story each term has one leader at most.")
        }
        Misconception::AppliedByAll => {
            label!("You counted every server once. Some do not apply it, or apply it more than once.")
        }
        Misconception::NeverAppliedAgain => label!(
            "You counted one application per server. A server that restarts begins with an empty state machine and applies its log again."
        ),
        Misconception::AppliedByLeader => {
            label!("You counted only the leader. Every server applies the committed entries.")
        }
        Misconception::ReplyTakesNoTime => {
            label!("You counted a vote when the request arrived. The reply has to come back first.")
        }
        Misconception::OwnVoteForgotten => label!("You forgot the candidate's own vote. It counts, too."),
        Misconception::FirstVoteIsEnough => {
            label!("You stopped at the first reply. A candidate needs a majority of all servers.")
        }
        Misconception::FirstTimeoutWins => label!(
            "You chose the server whose timer ran out first. Others may have voted before its request arrived."
        ),
        Misconception::LaterCandidateWins => label!(
            "You chose the server with the later timer. A server votes only once in a term, for the candidate that asks first."
        ),
        Misconception::VotesAlwaysSplit => {
            label!("You expected a split vote. One server gets a majority.")
        }
        Misconception::VotesTwice => {
            label!("You let it vote a second time. A server has one vote in each term.")
        }
        Misconception::RefusalClearsVote => {
            label!("You cleared its vote. A server keeps its vote until a new term begins.")
        }
        Misconception::ConflictIsRefused => label!(
            "You refused because of the conflict. The check looks only at prevLogIndex, and conflicting entries after it are replaced."
        ),
    }
}
