//! The name of each invariant, and its violation as a plain sentence.

use super::decisions::Sentence;
use super::servers::server_list;
use raftglass_sim::{Invariant, Violation};

/// Returns an invariant's display name, from Figure 3 where it has one.
pub fn invariant_name(invariant: Invariant) -> &'static str {
    match invariant {
        Invariant::ElectionSafety => t!("Election Safety"),
        Invariant::LeaderAppendOnly => t!("Leader Append-Only"),
        Invariant::LogMatching => t!("Log Matching"),
        Invariant::LeaderCompleteness => t!("Leader Completeness"),
        Invariant::StateMachineSafety => t!("State Machine Safety"),
        Invariant::OneVotePerTerm => t!("One vote per term"),
        Invariant::ElectedByMajority => t!("Elected by a majority"),
        Invariant::VoteForUpToDate => t!("Votes for up-to-date logs only"),
        Invariant::CommittedOnMajority => t!("Committed on a majority of disks"),
        Invariant::CommittedStays => t!("Committed entries never change"),
        Invariant::CommitIndexIsCommitted => t!("commitIndex covers only committed entries"),
        Invariant::CommitOwnTerm => {
            t!("Only entries from the current term are committed by counting replicas")
        }
        Invariant::TermsInOrder => t!("Terms never decrease along a log"),
        Invariant::SurvivesRestart => t!("Persistent state survives a restart"),
        Invariant::TermDurableFirst => t!("Term on disk before it is sent"),
        Invariant::VoteDurableFirst => t!("Vote on disk before it is sent"),
        Invariant::EntriesDurableFirst => t!("Entries on disk before they are acknowledged"),
        Invariant::AppendEntriesFromLog => t!("AppendEntries matches the leader's log"),
        Invariant::TermNeverFalls => t!("currentTerm never decreases"),
        Invariant::CommitIndexNeverFalls => t!("commitIndex never decreases"),
        Invariant::LastAppliedNeverFalls => t!("lastApplied never decreases"),
        Invariant::AppliedIsCommitted => t!("lastApplied ≤ commitIndex ≤ last index"),
        Invariant::AppliedInOrder => t!("Entries are applied in order"),
        Invariant::VoteSetOnce => t!("votedFor is set once per term"),
        Invariant::LeaderSetOnce => t!("One leader per term"),
        Invariant::VotedForItself => t!("Candidates and leaders vote for themselves"),
        Invariant::RoleTransitions => t!("Roles change as in Figure 4"),
        Invariant::TimersFitRole => t!("Each role has its own timer"),
        Invariant::LeaderCountsDisk => t!("A leader counts its own copy only on disk"),
        Invariant::MatchIndexInLog => t!("matchIndex ≤ last index"),
        Invariant::MatchIndexNeverFalls => t!("matchIndex never decreases"),
        Invariant::NextIndexAfterMatchIndex => t!("nextIndex > matchIndex"),
        Invariant::NextIndexInReach => t!("1 ≤ nextIndex ≤ last index + 1"),
    }
}

/// Describes a violation, with the section of the paper that rules it out.
pub fn violation(violation: &Violation) -> Sentence {
    let name = invariant_name(violation.invariant);
    let Sentence { sentence, section } = details(violation);
    Sentence::new(section, t!("Violated: {name}. {sentence}", name, sentence))
}

fn details(violation: &Violation) -> Sentence {
    let Violation { server, others, term, index, .. } = *violation;
    let others = server_list(others);
    match violation.invariant {
        Invariant::ElectionSafety if violation.is_reelection() => Sentence::new(
            t!("Figure 3"),
            t!("{server} is elected a second time in term {term}.", server, term),
        ),
        Invariant::ElectionSafety => Sentence::new(
            t!("Figure 3"),
            t!(
                "{server} becomes a leader of term {term}, which already had one: {others}.",
                server,
                term,
                others
            ),
        ),
        Invariant::OneVotePerTerm | Invariant::VoteSetOnce => Sentence::new(
            "§5.2",
            t!("{server} voted for more than one server in term {term}: {others}.", server, term, others),
        ),
        Invariant::ElectedByMajority => Sentence::new(
            "§5.2",
            t!(
                "{server} is the leader of term {term} with only the votes of {others}.",
                server,
                term,
                others
            ),
        ),
        Invariant::VoteForUpToDate => Sentence::new(
            "§5.4.1",
            t!(
                "{server} voted for {others} in term {term}, but its own log, which ends at index {index}, is more \
                 up-to-date.",
                server,
                others,
                term,
                index
            ),
        ),
        Invariant::LeaderSetOnce => Sentence::new(
            "§5.2",
            t!("{server} heard from more than one leader of term {term}: {others}.", server, term, others),
        ),
        Invariant::VotedForItself => Sentence::new(
            "§5.2",
            t!(
                "{server} is a candidate or leader in term {term}, but did not vote for itself.",
                server,
                term
            ),
        ),
        Invariant::RoleTransitions => Sentence::new(
            t!("Figure 4"),
            t!("{server}'s role in term {term} cannot follow its previous role.", server, term),
        ),
        Invariant::LeaderAppendOnly => Sentence::new(
            t!("Figure 3"),
            t!(
                "{server}, the leader of term {term}, changed its own log at index {index}.",
                server,
                term,
                index
            ),
        ),
        Invariant::LogMatching => Sentence::new(
            t!("Figure 3"),
            t!(
                "{servers} have an entry of term {term} at index {index}, but its command or the entry before it differs.",
                servers = server_list(violation.others.iter().chain([server]).collect()),
                term,
                index
            ),
        ),
        Invariant::LeaderCompleteness => Sentence::new(
            t!("Figure 3"),
            t!(
                "{server}, the leader of term {term}, does not have the committed entry at index {index}.",
                server,
                term,
                index
            ),
        ),
        Invariant::StateMachineSafety => Sentence::new(
            t!("Figure 3"),
            t!("{server} and {others} applied different entries at index {index}.", server, others, index),
        ),
        Invariant::TermsInOrder => Sentence::new(
            "§5.3",
            t!(
                "{server}'s entry at index {index} is from term {term}: lower than the entry before it, or higher \
                 than {server}'s own term.",
                server,
                index,
                term
            ),
        ),
        Invariant::CommittedOnMajority => Sentence::new(
            "§5.3",
            t!(
                "{server} committed the entry at index {index}, term {term}, but it is not on the disks of {others}.",
                server,
                index,
                term,
                others
            ),
        ),
        Invariant::CommittedStays => Sentence::new(
            "§5.3",
            t!("{server}'s entry at index {index} is not the one that was committed there.", server, index),
        ),
        Invariant::CommitIndexIsCommitted => Sentence::new(
            t!("Figure 2"),
            t!("{server} treats index {index} as committed, but no leader has committed it.", server, index),
        ),
        Invariant::CommitOwnTerm => Sentence::new(
            "§5.4.2",
            t!(
                "{server}, the leader of term {term}, committed index {index} by counting replicas, but that entry is from an earlier term.",
                server,
                term,
                index
            ),
        ),
        Invariant::SurvivesRestart if index.0 > 0 => Sentence::new(
            t!("Figure 2"),
            t!(
                "{server} restarted without the entry at index {index}, term {term}, which it had acknowledged.",
                server,
                index,
                term
            ),
        ),
        Invariant::SurvivesRestart => Sentence::new(
            t!("Figure 2"),
            t!(
                "{server} restarted and forgot its term or vote: it had already sent messages in term {term}.",
                server,
                term
            ),
        ),
        Invariant::TermDurableFirst => Sentence::new(
            t!("Figure 2"),
            t!("{server} sent a message of term {term} before that term was on its disk.", server, term),
        ),
        Invariant::VoteDurableFirst => Sentence::new(
            t!("Figure 2"),
            t!(
                "{server} sent its vote for {others} in term {term} before it was on its disk.",
                server,
                others,
                term
            ),
        ),
        Invariant::EntriesDurableFirst => Sentence::new(
            t!("Figure 2"),
            t!(
                "{server} acknowledged index {index} to {others} before it was on its disk.",
                server,
                index,
                others
            ),
        ),
        Invariant::AppendEntriesFromLog => Sentence::new(
            t!("Figure 2"),
            t!(
                "{server} sent {others} entries up to index {index} that are not in its log.",
                server,
                others,
                index
            ),
        ),
        _ => {
            let about = if violation.others.is_empty() { String::new() } else { t!(" and {others}", others) };
            Sentence::new(
                t!("Figure 2"),
                t!("{server}{about}: term {term}, index {index}.", server, about, term, index),
            )
        }
    }
}
