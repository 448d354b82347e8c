//! Swarm test: each seed chooses the cluster's size, the options and the rates of the faults in `Fault::TOLERATED`.
//! Invariants are checked after every event while the faults last. Then a healthy majority must commit within 40 virtual
//! seconds, and the clients' histories must be linearizable.
//!
//! Further clusters have disks that lose writes, which Raft cannot survive. There, each run with an inconsistent result
//! must also violate an invariant.

#[path = "../../lab/tests/linearizability/history.rs"]
mod history;
mod observer;
mod plan;
mod recovery;
mod report;
mod run;
mod seeds;
mod shrink;
mod shrink_tests;

use plan::{FaultModel, Plan};
use raftglass_sim::Invariant;
use raftglass_sim::chaos::Fault;
use report::Report;
use run::Failure;
use std::collections::BTreeMap;

/// Default seeds. `RAFTGLASS_SWARM_SEEDS=0..100000` selects another range, and `RAFTGLASS_SEED=7` a single
/// seed.
const SEEDS: std::ops::Range<u64> = 0..4000;
/// Default seeds for runs whose disks lose durable writes.
const LYING_SEEDS: std::ops::Range<u64> = 0..400;

fn swarm(kind: FaultModel, seeds: std::ops::Range<u64>) -> Report {
    let mut report = Report::new(kind, raftglass_test_support::seeds::range(seeds.clone()));
    raftglass_test_support::seeds::for_each(seeds, |seed| {
        let plan = Plan::of(kind, seed);
        if let Some(failure) = report.run(&plan) {
            panic!("{}", report::explain(&plan, &failure));
        }
    });
    println!("{}", report.json());
    report
}

#[test]
fn raft_keeps_invariants_under_faults_and_recovers_with_a_healthy_majority() {
    let seeds = seeds::from_env(SEEDS);
    let report = swarm(FaultModel::Tolerated, seeds.clone());
    if seeds != SEEDS || !raftglass_test_support::seeds::are_fixed() {
        return;
    }
    // Verify that the faults occurred.
    let Report { runs, elections, committed, answered, crashes, torn, lost, .. } = report;
    assert!(elections > 2 * runs && committed > 20 * runs && answered > 8 * runs, "{}", report.json());
    assert!(crashes > runs && torn > runs / 10 && lost > 20 * runs, "{}", report.json());
}

/// With disks that lose writes or are wiped, Raft guarantees nothing, but the checker must report a violation
/// in every inconsistent run.
#[test]
fn servers_that_forget_writes_cause_no_undetected_inconsistency() {
    let seeds = seeds::from_env(LYING_SEEDS);
    let report = swarm(FaultModel::Lying, seeds.clone());
    if seeds != LYING_SEEDS || !raftglass_test_support::seeds::are_fixed() {
        return;
    }
    let Report { runs, runs_with_violations: broken, runs_with_wrong_results: wrong, .. } = report;
    assert!(broken > runs / 4, "only {broken} of {runs} runs have violations");
    assert!(wrong > runs / 100, "only {wrong} of {runs} runs have an observable inconsistency");
}

/// Faults must occur in varying combinations, because one fault can mask another that has no effect.
#[test]
fn every_fault_is_enabled_in_about_half_of_the_runs() {
    let mut runs_per_fault: BTreeMap<Fault, u64> = BTreeMap::new();
    for seed in SEEDS {
        for fault in Plan::of(FaultModel::Tolerated, seed).faults {
            *runs_per_fault.entry(fault).or_default() += 1;
        }
    }
    let runs = SEEDS.end - SEEDS.start;
    assert_eq!(runs_per_fault.len(), Fault::TOLERATED.len());
    assert!(
        runs_per_fault.values().all(|times| (runs / 3..runs * 2 / 3).contains(times)),
        "{runs_per_fault:?}"
    );
    assert!(!runs_per_fault.contains_key(&Fault::Lie) && !runs_per_fault.contains_key(&Fault::Wipe));
}

#[test]
fn a_run_is_the_same_each_time() {
    for seed in 0..5 {
        let run = || run::run(&Plan::of(FaultModel::Tolerated, seed));
        let (one, other) = (run(), run());
        assert_eq!((one.world.digest(), one.failure), (other.world.digest(), other.failure));
    }
}

/// Verifies that the swarm can detect a lack of progress.
#[test]
fn unhealed_majority_is_reported_as_stuck() {
    let plan = Plan { heals: false, ..Plan::of(FaultModel::Tolerated, 0) };
    let faulty = Plan { faults: vec![Fault::Disconnect, Fault::Freeze], repairs: false, ..plan };
    assert_eq!(run::run(&faulty).failure, Some(Failure::Stuck));
    assert_eq!(run::run(&Plan { heals: true, ..faulty }).failure, None);
    assert_ne!(Failure::Stuck, Failure::Broken(Invariant::ElectionSafety));
}
