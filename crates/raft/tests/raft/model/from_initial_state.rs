//! Model checks that start from three new servers.

use super::cluster::{Budgets, COVERAGE, Cluster, SAFETY};
use crate::raft::scripted_cluster::Run;
use raftglass_raft::*;
use stateright::{Checker, Model};

/// Number of states after which a search stops, unless `RAFTGLASS_MODEL_DEPTH` is set.
const QUICK_STATES: usize = 100_000;

/// Returns `RAFTGLASS_MODEL_DEPTH`. If it is set, every schedule is tried; each step above 0 widens the bounds.
fn depth() -> Option<u8> {
    let depth = std::env::var("RAFTGLASS_MODEL_DEPTH").ok()?;
    Some(depth.parse().expect("RAFTGLASS_MODEL_DEPTH is a small number"))
}

fn extra_depth() -> u8 {
    depth().unwrap_or(0)
}

/// Explores runs in which S1 and S2 may campaign and receive commands, and `crashing` crashes once at any
/// point. A complete search must visit at least `min_states` states.
fn search(crashing: u8, late_disks: bool, min_states: usize) {
    let extra_depth = extra_depth();
    let mut crashes = vec![0; 3];
    crashes[usize::from(crashing) - 1] = 1;
    let budgets = Budgets {
        elections: vec![1 + extra_depth, 1, 0],
        proposals: vec![1, extra_depth, 0],
        heartbeats: vec![extra_depth.saturating_sub(1), 0, 0],
        crashes,
        late_disks,
    };
    let options = Options::default();
    let rules = Rules::default();
    let run = Run::with(options, rules, 0, &[&[], &[], &[]]);
    let checker = Cluster::after(run, options, rules, budgets).checker().threads(2);
    if depth().is_none() {
        // Depth first, so that the few schedules that are tried reach their end.
        let checked = checker.target_state_count(QUICK_STATES).spawn_dfs().join();
        assert!(checked.state_count() >= QUICK_STATES, "only {} states", checked.state_count());
        return assert_eq!(checked.discovery(SAFETY), None);
    }
    let checked = checker.spawn_bfs().join();
    let states = checked.unique_state_count();
    let depth = checked.max_depth();
    println!("from nothing, S{crashing} crashes: {states} states, up to {depth} steps");
    checked.assert_no_discovery(SAFETY);
    checked.assert_any_discovery(COVERAGE);
    assert!(states >= min_states, "only {states} states");
}

/// S2 votes for S1 and is the next candidate, with a slow disk.
#[test]
fn the_second_candidate_crashes() {
    search(2, true, 1_500_000);
}

#[test]
fn the_first_candidate_crashes() {
    search(1, extra_depth() > 0, 350_000);
}

#[test]
fn a_voter_crashes() {
    search(3, extra_depth() > 0, 350_000);
}
