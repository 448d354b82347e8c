//! Tests that the swarm finds the violation caused by a disabled rule, and shrinks it to a small record. They
//! show that the swarm can fail and that its failures are readable.

use super::plan::{FaultModel, Plan};
use super::report;
use super::run::{self, Failure};
use super::shrink;
use raftglass_raft::{Rules, UpToDate};
use raftglass_script::script;
use raftglass_sim::Invariant;

/// Finds the first seed that violates `wanted` under `rules`, and asserts that its run shrinks to a minimal,
/// replayable record of at most `max_actions` actions.
fn assert_shrinks(rules: Rules, wanted: Invariant, max_actions: usize) {
    let failure = Failure::Broken(wanted);
    let mut plans =
        (0..2000).map(|seed| Plan::of(FaultModel::Tolerated, seed).with_rules(rules, Some(wanted)));
    let plan = plans.find(|plan| run::run(plan).failure == Some(failure));
    let plan = plan.unwrap_or_else(|| panic!("{wanted:?} holds with {rules:?}"));
    let shrunk = shrink::shrink(&plan, failure);
    let text = script::print(&shrunk.record);
    println!(
        "{wanted:?}, seed {}: {} actions of {}\n{text}",
        plan.seed, shrunk.fault_actions, shrunk.original_actions
    );
    assert!(
        shrunk.fault_actions <= max_actions,
        "{} of {} actions are left",
        shrunk.fault_actions,
        shrunk.original_actions
    );
    assert!(shrunk.original_actions >= 2 * shrunk.fault_actions.max(1), "shrinking halves the actions");
    let replayed = script::parse(&text).unwrap().replay(shrunk.end).unwrap();
    assert!(replayed.violations().iter().any(|violation| violation.invariant == wanted), "the text replays");
    let remaining: Vec<_> = shrunk.record.actions().iter().cloned().collect();
    // With all rules enabled, the same actions cause no failure.
    let on = Plan::of(FaultModel::Tolerated, plan.seed);
    assert_eq!(run::run_again(&on, &remaining).failure, None);

    // The record is minimal: removing any one action removes the violation.
    for left_out in 0..remaining.len() {
        let mut fewer = remaining.clone();
        fewer.remove(left_out);
        let plan = Plan { setup: shrunk.record.setup().clone(), until: shrunk.end.at, ..plan.clone() };
        assert_ne!(run::run_again(&plan, &fewer).failure, Some(failure), "without {left_out}");
    }
}

#[test]
fn shrinks_voting_without_comparing_logs() {
    let rules = Rules { up_to_date: UpToDate::Unchecked, ..Rules::default() };
    assert_shrinks(rules, Invariant::StateMachineSafety, 8);
}

#[test]
fn shrinks_vote_sent_before_it_is_durable() {
    let rules = Rules { persist_vote_before_answer: false, ..Rules::default() };
    assert_shrinks(rules, Invariant::OneVotePerTerm, 6);
}

#[test]
fn shrinks_commit_of_an_earlier_term_by_counting() {
    let rules = Rules { commit_only_current_term: false, ..Rules::default() };
    assert_shrinks(rules, Invariant::CommitOwnTerm, 8);
}

#[test]
fn failure_report_contains_seed_command_and_record() {
    let rules = Rules { persist_vote_before_answer: false, ..Rules::default() };
    let plan = Plan::of(FaultModel::Tolerated, 3).with_rules(rules, None);
    let failure = run::run(&plan).failure.unwrap();
    let description = report::explain(&plan, &failure);
    for part in ["seed 3: Broken(", "RAFTGLASS_SEED=3 cargo test swarm::", "raftglass engine="] {
        assert!(description.contains(part), "{description}");
    }
}
