//! Tests that disabling a rule of the paper violates the invariants that it protects.

use super::{run_with_faults, violated};
use raftglass_raft::{CheckPrevLog, Rules, UpToDate};
use raftglass_sim::Invariant::{self, *};

/// Maximum number of seeds tried in search of a violation.
const MAX_SEEDS: u64 = 400;
const RUN_MILLIS: u64 = 20_000;

fn assert_violated(invariant: Invariant, rules: Rules) {
    let seed = (1..=MAX_SEEDS)
        .find(|seed| violated(&run_with_faults(*seed, rules, RUN_MILLIS)).contains(&invariant));
    let seed = seed.unwrap_or_else(|| panic!("{invariant:?} holds with {rules:?}"));
    // With all rules enabled, the same seed causes no violation.
    assert_eq!(violated(&run_with_faults(seed, Rules::default(), RUN_MILLIS)), []);
}

#[test]
fn counting_stale_replies_elects_two_leaders() {
    let rules = Rules { ignore_old_replies: false, ..Rules::default() };
    for invariant in [ElectedByMajority, ElectionSafety, LeaderSetOnce] {
        assert_violated(invariant, rules);
    }
}

#[test]
fn a_vote_sent_before_it_is_durable_can_be_lost() {
    let rules = Rules { persist_vote_before_answer: false, ..Rules::default() };
    for invariant in [TermDurableFirst, VoteDurableFirst, SurvivesRestart, OneVotePerTerm] {
        assert_violated(invariant, rules);
    }
}

#[test]
fn an_entry_that_is_acknowledged_before_it_is_durable_is_committed_on_too_few_disks() {
    let rules = Rules { persist_entries_before_ack: false, ..Rules::default() };
    for invariant in [EntriesDurableFirst, SurvivesRestart, CommittedOnMajority, LeaderCompleteness] {
        assert_violated(invariant, rules);
    }
}

#[test]
fn voting_without_comparing_logs_violates_leader_completeness() {
    let rules = Rules { up_to_date: UpToDate::Unchecked, ..Rules::default() };
    for invariant in
        [VoteForUpToDate, LeaderCompleteness, StateMachineSafety, CommittedStays, AppliedIsCommitted]
    {
        assert_violated(invariant, rules);
    }
}

#[test]
fn voting_by_log_length_violates_leader_completeness() {
    let rules = Rules { up_to_date: UpToDate::LengthOnly, ..Rules::default() };
    for invariant in [VoteForUpToDate, LeaderCompleteness, CommitIndexIsCommitted] {
        assert_violated(invariant, rules);
    }
}

#[test]
fn skipping_the_consistency_check_violates_log_matching() {
    let rules = Rules { check_prev_log: CheckPrevLog::Never, ..Rules::default() };
    for invariant in [EntriesDurableFirst, LogMatching, StateMachineSafety] {
        assert_violated(invariant, rules);
    }
    let rules = Rules { check_prev_log: CheckPrevLog::ExceptHeartbeats, ..Rules::default() };
    for invariant in [EntriesDurableFirst, CommittedOnMajority] {
        assert_violated(invariant, rules);
    }
}

#[test]
fn storing_rejected_entries_violates_term_order() {
    let rules = Rules { reply_false_at_once: false, ..Rules::default() };
    for invariant in [TermsInOrder, LogMatching, CommittedStays] {
        assert_violated(invariant, rules);
    }
}

#[test]
fn truncating_without_a_conflict_loses_committed_entries() {
    let rules = Rules { truncate_only_on_conflict: false, ..Rules::default() };
    assert_violated(CommittedOnMajority, rules);
}

#[test]
fn committing_beyond_the_last_new_entry_violates_state_machine_safety() {
    let rules = Rules { commit_to_last_new_entry: false, ..Rules::default() };
    for invariant in [CommittedStays, StateMachineSafety] {
        assert_violated(invariant, rules);
    }
}

#[test]
fn guessing_match_index_commits_without_a_majority() {
    let rules = Rules { match_index_from_what_was_sent: false, ..Rules::default() };
    assert_violated(CommittedOnMajority, rules);
}

#[test]
fn an_entry_of_an_earlier_term_is_committed_by_counting() {
    let rules = Rules { commit_only_current_term: false, ..Rules::default() };
    assert_violated(CommitOwnTerm, rules);
}

/// The invariant that a rule protects directly is violated before any that depend on it.
#[test]
fn first_violation_is_the_invariant_that_the_rule_protects() {
    let on = Rules::default();
    for (rules, direct) in [
        (Rules { ignore_old_replies: false, ..on }, vec![ElectedByMajority]),
        (Rules { persist_vote_before_answer: false, ..on }, vec![TermDurableFirst]),
        (Rules { persist_entries_before_ack: false, ..on }, vec![EntriesDurableFirst]),
        (Rules { up_to_date: UpToDate::Unchecked, ..on }, vec![VoteForUpToDate]),
        (Rules { up_to_date: UpToDate::LengthOnly, ..on }, vec![VoteForUpToDate]),
        (Rules { truncate_only_on_conflict: false, ..on }, vec![CommittedOnMajority, CommittedStays]),
        (Rules { commit_to_last_new_entry: false, ..on }, vec![CommittedStays]),
        (Rules { match_index_from_what_was_sent: false, ..on }, vec![CommittedOnMajority]),
        (Rules { commit_only_current_term: false, ..on }, vec![CommitOwnTerm]),
    ] {
        let first_of = |seed| violated(&run_with_faults(seed, rules, RUN_MILLIS)).first().copied();
        let firsts: Vec<Invariant> = (1..=MAX_SEEDS).filter_map(first_of).take(5).collect();
        assert_eq!(firsts.len(), 5, "{rules:?}");
        assert!(firsts.iter().all(|first| direct.contains(first)), "{rules:?}: {firsts:?}");
    }
}

/// Covers the rules that ensure liveness rather than safety.
#[test]
fn disabling_a_liveness_rule_violates_no_invariant() {
    let on = Rules::default();
    for rules in [
        Rules { adopt_higher_term: false, ..on },
        Rules { rearm_only_as_stated: false, ..on },
        Rules { randomize_election_timeout: false, ..on },
    ] {
        for seed in 1..=20 {
            assert_eq!(violated(&run_with_faults(seed, rules, RUN_MILLIS)), [], "seed {seed}, {rules:?}");
        }
    }
}
