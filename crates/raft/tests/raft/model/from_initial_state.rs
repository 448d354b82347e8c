//! Model checks that start from three new servers. Each search visits every state within its bounds, and a
//! second test shows that its default bounds find the violation of a disabled rule.

use super::cluster::{Budgets, COVERAGE, Cluster, SAFETY};
use crate::raft::scripted_cluster::Run;
use raftglass_raft::*;
use stateright::{Checker, HasDiscoveries, Model};

/// A search of the runs in which S1 and S2 may campaign, and one server crashes once at any point.
struct Search {
    crashing: u8,
    /// Whether writes may complete late within the default bounds. Within wider bounds, they always may.
    late_disks: bool,
    /// Lower bound on the number of distinct states. With fewer, the model has lost some kind of event.
    min_states: usize,
}

const FIRST_CANDIDATE: Search = Search { crashing: 1, late_disks: false, min_states: 350_000 };
/// S2 votes for S1 and is the next candidate, with a slow disk.
const SECOND_CANDIDATE: Search = Search { crashing: 2, late_disks: true, min_states: 1_500_000 };
const VOTER: Search = Search { crashing: 3, late_disks: false, min_states: 350_000 };

impl Search {
    /// Visits states until one violates safety or none is left. Each step of `extra_depth` widens the bounds.
    fn run(&self, rules: Rules, extra_depth: u8) -> impl Checker<Cluster> {
        let mut crashes = vec![0; 3];
        crashes[usize::from(self.crashing) - 1] = 1;
        let budgets = Budgets {
            elections: vec![1 + extra_depth, 1, 0],
            proposals: vec![1, extra_depth, 0],
            heartbeats: vec![extra_depth.saturating_sub(1), 0, 0],
            crashes,
            late_disks: self.late_disks || extra_depth > 0,
        };
        let run = Run::new(rules, 0, &[&[], &[], &[]]);
        let cluster = Cluster::after(run, Options::default(), rules, budgets);
        cluster.checker().threads(2).finish_when(HasDiscoveries::AnyFailures).spawn_bfs().join()
    }

    /// Asserts that every state is safe with all rules on.
    fn assert_safe(&self) {
        let checked = self.run(Rules::default(), extra_depth());
        let states = checked.unique_state_count();
        println!("S{} crashes: {states} states, up to {} steps", self.crashing, checked.max_depth());
        checked.assert_no_discovery(SAFETY);
        checked.assert_any_discovery(COVERAGE);
        assert!(states >= self.min_states, "only {states} states");
    }

    /// Asserts that some state within the default bounds is unsafe with `rules`.
    fn assert_unsafe(&self, rules: Rules) {
        let checked = self.run(rules, 0);
        let states = checked.unique_state_count();
        assert!(checked.discovery(SAFETY).is_some(), "no violation in {states} states with {rules:?}");
    }
}

/// Returns `RAFTGLASS_MODEL_DEPTH`, or 0 if it is not set.
fn extra_depth() -> u8 {
    let Ok(depth) = std::env::var("RAFTGLASS_MODEL_DEPTH") else { return 0 };
    depth.parse().expect("RAFTGLASS_MODEL_DEPTH is a small number")
}

#[test]
fn the_first_candidate_crashes() {
    FIRST_CANDIDATE.assert_safe();
}

#[test]
fn first_candidate_search_finds_a_commit_without_a_majority() {
    FIRST_CANDIDATE.assert_unsafe(Rules { match_index_from_what_was_sent: false, ..Rules::default() });
}

#[test]
#[ignore = "slow; `./dev test --rest` runs it"]
fn the_second_candidate_crashes() {
    SECOND_CANDIDATE.assert_safe();
}

#[test]
fn second_candidate_search_finds_a_vote_that_is_not_durable() {
    SECOND_CANDIDATE.assert_unsafe(Rules { persist_vote_before_answer: false, ..Rules::default() });
}

#[test]
fn second_candidate_search_finds_an_acknowledgement_that_is_not_durable() {
    SECOND_CANDIDATE.assert_unsafe(Rules { persist_entries_before_ack: false, ..Rules::default() });
}

#[test]
#[ignore = "slow; `./dev test --rest` runs it"]
fn a_voter_crashes() {
    VOTER.assert_safe();
}

#[test]
fn voter_search_finds_a_vote_without_comparing_logs() {
    VOTER.assert_unsafe(Rules { up_to_date: UpToDate::Unchecked, ..Rules::default() });
}
