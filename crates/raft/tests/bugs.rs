//! Regression tests for bugs that other Raft implementations have had. Each is named after the bug, and cites
//! its source and the paper's rule. They cover the twenty classes of bugs that recur in the issue trackers of
//! public implementations.

mod commitment;
mod crashes;
mod elections;
mod leader_performance;
mod next_and_match_index;
mod pre_vote;
mod reads;
mod redis_raft;
mod replication;
mod terms;

use crate::raft::harness;
use crate::raft::safety::SafetyProperty;
use crate::raft::scripted_cluster::Run;
use raftglass_raft::{Options, Rules};

/// Starts servers in `term` with these logs and all rules on.
fn run(term: u64, logs: &[&[u64]]) -> Run {
    Run::new(Rules::default(), term, logs)
}

/// Starts servers in `term` with these logs and options, and all rules on.
fn run_with(options: Options, term: u64, logs: &[&[u64]]) -> Run {
    Run::with(options, Rules::default(), term, logs)
}

/// Asserts that no safety property of Figure 3 was violated.
#[track_caller]
fn assert_safe(run: &Run) {
    let broken: Vec<&SafetyProperty> = run.safety.violated.iter().collect();
    assert!(broken.is_empty(), "{broken:?}");
}

/// The logs of three new servers.
const EMPTY: &[&[u64]] = &[&[], &[], &[]];
