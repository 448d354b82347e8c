//! Tests of the paper's statements. Each test is named after the sentence that it checks.
//!
//! The cases come from the test suites of public Raft libraries. Where a case depends on a library's own
//! behaviour (a no-op on election, time in ticks, a candidate that gives up), it is adapted to the paper, and
//! its comment notes that.

mod client_interaction;
mod committing_entries_from_previous_terms;
mod election_restriction;
mod follower_and_candidate_crashes;
mod leader_election;
mod log_replication;
mod raft_basics;

use crate::raft::harness;
