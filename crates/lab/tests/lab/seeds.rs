//! Runs each lab test with many seeds.

use super::node_servers::NodeServers;
use super::timeouts_and_disk_models::{Disk, Options};
use raftglass_lab::{ALL, Report, Test};
use raftglass_test_support::seeds as selection;
use std::ops::Range;

/// Default number of seeds per test.
const DEFAULT_SEED_COUNT: u64 = 100;

macro_rules! tests {
    ($($function:ident $name:ident)*) => {
        /// The names of all tests here.
        const NAMES: &[&str] = &[$(stringify!($name)),*];

        $(#[test]
        fn $function() {
            check(find_test(stringify!($name)));
        })*
    };
}

tests! {
    initial_election InitialElection
    re_election ReElection
    many_elections ManyElections
    basic_agree BasicAgree
    rpc_bytes RPCBytes
    follower_failure FollowerFailure
    leader_failure LeaderFailure
    fail_agree FailAgree
    fail_no_agree FailNoAgree
    concurrent_starts ConcurrentStarts
    rejoin Rejoin
    backup Backup
    count Count
    persist1 Persist1
    persist2 Persist2
    persist3 Persist3
    figure_8 Figure8
    unreliable_agree UnreliableAgree
    figure_8_unreliable Figure8Unreliable
    reliable_churn ReliableChurn
    unreliable_churn UnreliableChurn
}

#[test]
fn no_test_of_the_lab_is_left_out() {
    assert_eq!(ALL.iter().map(|test| test.name).collect::<Vec<_>>(), NAMES);
}

/// Runs a test with each seed and each disk model.
fn check(test: &Test) {
    selection::for_each(usual_seeds(), |seed| {
        for disk in Disk::ALL {
            println!("{}, seed {seed}, {disk:?} disk", test.name);
            if let Report { verdict: Err(failure), figures, .. } = run(test, seed, disk) {
                panic!(
                    "seed {seed}, {disk:?} disk, after {} virtual: {failure:?}\n\
                     RAFTGLASS_TRACE=1 prints every decision",
                    figures.time
                );
            }
        }
    });
}

pub fn find_test(name: &str) -> &'static Test {
    ALL.iter().find(|test| test.name == name).expect("a test of the lab")
}

/// Runs a test once with the default options.
pub fn run(test: &Test, seed: u64, disk: Disk) -> Report {
    run_with(test, seed, Options::new(disk))
}

/// Runs a test once with the given server options.
pub fn run_with(test: &Test, seed: u64, options: Options) -> Report {
    test.run(seed, Box::new(NodeServers::new(test.setup(seed), options)))
}

fn usual_seeds() -> Range<u64> {
    1..1 + selection::count(DEFAULT_SEED_COUNT)
}

/// Returns the seeds to run: `RAFTGLASS_SEED` if set, or else 1 to `RAFTGLASS_SEEDS` plus `RAFTGLASS_SEED_OFFSET`.
pub fn seeds() -> Vec<u64> {
    selection::range(usual_seeds()).collect()
}
