//! The panel “Safety”: Raft's safety properties (invariants), and the banner of a violation.

use crate::Label;
use crate::common::servers::LIST_SEPARATOR;
use crate::common::units::seconds;
use raftglass_raft::Rules;
use raftglass_script::script;
use raftglass_sim::{Invariant, Setup, Violation};

pub const PROMISES_TITLE: Label = label!("Safety properties");
pub const PROMISES_ABOUT: Label = label!("Checked after every event, on every server and its disk.");
pub const TO_THE_RULES: Label = label!("Change a rule");
pub const UNCHECKED: Label = label!("Not checked: this run cannot be replayed exactly.");
pub const BROKEN: Label = label!("Violated");
pub const HOLDS: Label = label!("holds");

/// A group of safety properties under one heading.
#[derive(Clone, Copy, Debug)]
pub struct Family {
    pub title: Label,
    pub promises: &'static [Invariant],
}

/// All safety properties by group, starting with those of Figure 3.
pub const FAMILIES: &[Family] = &[
    Family {
        title: label!("Figure 3"),
        promises: &[
            Invariant::ElectionSafety,
            Invariant::LeaderAppendOnly,
            Invariant::LogMatching,
            Invariant::LeaderCompleteness,
            Invariant::StateMachineSafety,
        ],
    },
    Family {
        title: label!("Committed entries"),
        promises: &[
            Invariant::CommittedOnMajority,
            Invariant::CommittedStays,
            Invariant::CommitIndexIsCommitted,
            Invariant::CommitOwnTerm,
        ],
    },
    Family {
        title: label!("Votes and leaders"),
        promises: &[
            Invariant::OneVotePerTerm,
            Invariant::ElectedByMajority,
            Invariant::VoteForUpToDate,
            Invariant::VoteSetOnce,
            Invariant::VotedForItself,
            Invariant::LeaderSetOnce,
            Invariant::RoleTransitions,
            Invariant::TimersFitRole,
        ],
    },
    Family {
        title: label!("Persistence"),
        promises: &[
            Invariant::SurvivesRestart,
            Invariant::TermDurableFirst,
            Invariant::VoteDurableFirst,
            Invariant::EntriesDurableFirst,
        ],
    },
    Family {
        title: label!("Logs"),
        promises: &[
            Invariant::TermsInOrder,
            Invariant::AppendEntriesFromLog,
            Invariant::AppliedInOrder,
            Invariant::AppliedIsCommitted,
        ],
    },
    Family {
        title: label!("Values that never decrease"),
        promises: &[
            Invariant::TermNeverFalls,
            Invariant::CommitIndexNeverFalls,
            Invariant::LastAppliedNeverFalls,
            Invariant::MatchIndexNeverFalls,
        ],
    },
    Family {
        title: label!("A leader's nextIndex and matchIndex"),
        promises: &[
            Invariant::LeaderCountsDisk,
            Invariant::MatchIndexInLog,
            Invariant::NextIndexAfterMatchIndex,
            Invariant::NextIndexInReach,
        ],
    },
];

/// Returns the statement of a safety property, and its section of the paper.
pub fn promise(invariant: Invariant) -> (&'static str, &'static str) {
    match invariant {
        Invariant::ElectionSafety => (t!("At most one leader is elected in a term."), t!("Figure 3, §5.2")),
        Invariant::LeaderAppendOnly => (
            t!("A leader never overwrites or deletes its own entries; it only appends."),
            t!("Figure 3, §5.3"),
        ),
        Invariant::LogMatching => (
            t!(
                "If two logs have an entry with the same index and term, they are identical up to that entry."
            ),
            t!("Figure 3, §5.3"),
        ),
        Invariant::LeaderCompleteness => (
            t!("An entry committed in one term is in the log of every leader of a later term."),
            t!("Figure 3, §5.4"),
        ),
        Invariant::StateMachineSafety => {
            (t!("No two servers ever apply different entries at the same index."), t!("Figure 3, §5.4.3"))
        }
        Invariant::OneVotePerTerm => {
            (t!("A server votes for at most one candidate per term, even after a restart."), "§5.2")
        }
        Invariant::ElectedByMajority => (t!("A leader has the votes of a majority of all servers."), "§5.2"),
        Invariant::VoteForUpToDate => {
            (t!("A server never votes for a candidate whose log is less up-to-date than its own."), "§5.4.1")
        }
        Invariant::VoteSetOnce => (t!("Within a term, votedFor is set only once."), "§5.2"),
        Invariant::LeaderSetOnce => (t!("Within a term, a server hears from only one leader."), "§5.2"),
        Invariant::VotedForItself => (t!("Every candidate and every leader has voted for itself."), "§5.2"),
        Invariant::RoleTransitions => (t!("Roles change only along the arrows of Figure 4."), t!("Figure 4")),
        Invariant::CommittedOnMajority => {
            (t!("A committed entry is on the disks of a majority from the moment it is committed."), "§5.3")
        }
        Invariant::CommittedStays => {
            (t!("The entry committed at an index never changes, on any server."), "§5.3")
        }
        Invariant::CommitIndexIsCommitted => {
            (t!("No server treats an entry as committed before a leader has committed it."), t!("Figure 2"))
        }
        Invariant::CommitOwnTerm => {
            (t!("A leader counts replicas only for entries from its own term."), t!("§5.4.2, Figure 8"))
        }
        Invariant::SurvivesRestart => (
            t!("After a restart, a server still has its term, its vote and every entry it acknowledged."),
            t!("Figure 2"),
        ),
        Invariant::TermDurableFirst => {
            (t!("A message's term is on the sender's disk before the message is sent."), t!("Figure 2"))
        }
        Invariant::VoteDurableFirst => {
            (t!("A vote is on the voter's disk before it is sent."), t!("Figure 2"))
        }
        Invariant::EntriesDurableFirst => {
            (t!("Entries are on the follower's disk before it acknowledges them."), t!("Figure 2"))
        }
        Invariant::TermsInOrder => (
            t!("Terms never decrease along a log, and none is higher than the server's currentTerm."),
            "§5.3, §5.4.1",
        ),
        Invariant::AppendEntriesFromLog => (
            t!("An AppendEntries matches the log and commitIndex of the leader that sent it."),
            t!("Figure 2"),
        ),
        Invariant::TermNeverFalls => {
            (t!("currentTerm never decreases, even after a restart."), t!("Figure 2"))
        }
        Invariant::CommitIndexNeverFalls => {
            (t!("commitIndex never decreases while a server is running."), t!("Figure 2"))
        }
        Invariant::LastAppliedNeverFalls => {
            (t!("lastApplied never decreases while a server is running."), t!("Figure 2"))
        }
        Invariant::AppliedIsCommitted => (
            t!("lastApplied never exceeds commitIndex, and commitIndex never exceeds the last index."),
            t!("Figure 2"),
        ),
        Invariant::AppliedInOrder => (t!("Entries are applied in order, without gaps or repeats."), "§5.3"),
        Invariant::TimersFitRole => {
            (t!("A leader has a heartbeat timer, every other server an election timer."), t!("Figure 2"))
        }
        Invariant::LeaderCountsDisk => {
            (t!("A leader counts its own copy of an entry only once it is on its disk."), "§5.3")
        }
        Invariant::MatchIndexInLog => {
            (t!("matchIndex never exceeds the leader's last index."), t!("Figure 2"))
        }
        Invariant::MatchIndexNeverFalls => {
            (t!("matchIndex never decreases within a leader's term."), t!("Figure 2"))
        }
        Invariant::NextIndexAfterMatchIndex => {
            (t!("nextIndex is always greater than matchIndex."), t!("Figure 2"))
        }
        Invariant::NextIndexInReach => {
            (t!("nextIndex is between 1 and the leader's last index + 1."), t!("Figure 2"))
        }
    }
}

/// Summarizes how many of `all` safety properties are violated, or that all hold.
pub fn properties_hold(broken: usize, all: usize) -> String {
    match broken {
        0 => t!("All {all} hold.", all),
        1 => t!("1 of {all} is violated.", all),
        broken => t!("{broken} of {all} are violated.", broken, all),
    }
}

/// States when a safety property was first violated, and how often.
pub fn broken_at(first: &Violation, times: usize) -> String {
    let more = if times > 1 { t!(", {times} times in all", times) } else { String::new() };
    t!("violated at event {event}, {at}{more}", event = first.event, at = seconds(first.at.0), more)
}

/// Returns the title of the banner that appears when a safety violation stops the run.
pub fn stopped_by(violation: &Violation) -> String {
    t!("Stopped at event {event}, {at}", event = violation.event, at = seconds(violation.at.0))
}

/// The accessible name of the banner that appears when a safety violation stops the run.
pub const STOPPED: Label = label!("The run is stopped");
pub const WHY: Label = label!("Why");
pub const GO_ON_ANYWAY: Label = label!("Continue anyway");
pub const TO_THE_EVENT: Label = label!("Go to the event");
pub const SHARE_IT: Label = label!("Share it");

/// Returns the rules of the paper that are changed in `setup`, as script settings such as
/// `up-to-date=length-only`.
pub fn rules_off(setup: &Setup) -> Vec<String> {
    differing_settings(setup, &Setup { rules: Rules::default(), ..setup.clone() })
}

/// Returns the script settings of `setup` that `base` does not have.
pub(super) fn differing_settings(setup: &Setup, base: &Setup) -> Vec<String> {
    let base = script::print_setup(base);
    let known: Vec<&str> = base.split(' ').collect();
    let line = script::print_setup(setup);
    line.split(' ').filter(|setting| !known.contains(setting)).map(str::to_owned).collect()
}

/// Returns the notice that lists a cluster's changed rules.
pub fn not_raft(setup: &Setup) -> String {
    t!(
        "This cluster is not Raft. Changed rules: {rules}.",
        rules = rules_off(setup).join(LIST_SEPARATOR.as_str())
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::UpToDate;
    use std::collections::BTreeSet;

    #[test]
    fn every_invariant_has_one_group_and_a_unique_sentence() {
        let listed: Vec<Invariant> = FAMILIES.iter().flat_map(|family| family.promises).copied().collect();
        assert_eq!(listed.len(), Invariant::ALL.len());
        assert_eq!(listed.iter().collect::<BTreeSet<_>>(), Invariant::ALL.iter().collect());
        let sentences: BTreeSet<&str> = listed.iter().map(|promise| self::promise(*promise).0).collect();
        assert_eq!(sentences.len(), listed.len());
        for invariant in listed {
            let (sentence, section) = promise(invariant);
            assert!(sentence.ends_with('.') && section.contains(['§', 'F']), "{sentence} {section}");
        }
    }

    #[test]
    fn disabled_rules_use_script_syntax() {
        let mut setup = Setup::new(7, 5);
        assert_eq!(rules_off(&setup), [""; 0]);
        setup.rules.commit_only_current_term = false;
        setup.rules.up_to_date = UpToDate::LengthOnly;
        setup.options.pre_vote = true;
        assert_eq!(rules_off(&setup), ["up-to-date=length-only", "commit-only-current-term=off"]);
    }
}
