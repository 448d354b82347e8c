//! Tests that no invariant is violated under random faults, and that the cluster recovers once they end.

use super::counting_observer::{Counts, Observer};
use super::helpers::{advance_ms, leader, outcome, propose};
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{Micros, RequestOutcome, World};
use raftglass_test_support::seeds;
use std::ops::Range;

/// Minimum number of seeds. With fewer, the averages that show that the faults happened vary too much.
const MIN_SEEDS: u64 = 60;

/// Returns the seeds; `RAFTGLASS_SEEDS=2000 cargo test sim::safety` tries more.
fn usual_seeds() -> Range<u64> {
    1..1 + seeds::count(MIN_SEEDS).max(MIN_SEEDS)
}

#[test]
fn invariants_hold_under_crashes_cuts_losses_and_full_disks() {
    let mut counts = Vec::new();
    seeds::for_each(usual_seeds(), |seed| counts.push(run_and_count(seed)));
    if !seeds::are_fixed() {
        return;
    }
    let runs = counts.len() as u64;
    // Verify that the faults occurred. Each minimum is per ten runs.
    let assert_enough = |name: &str, min_per_ten_runs: u64, get: fn(&Counts) -> u64| {
        let all: u64 = counts.iter().map(get).sum();
        assert!(all >= min_per_ten_runs * runs / 10, "only {all} {name} in {runs} runs");
    };
    assert_enough("elections", 100, |count| count.elections);
    assert_enough("entries applied", 5000, |count| count.applied);
    assert_enough("crashes", 200, |count| count.crashes);
    assert_enough("writes torn", 100, |count| count.torn);
    assert_enough("messages lost", 1000, |count| count.lost);
    assert_enough("full disks", 50, |count| count.full);
    assert_enough("logs truncated", 10, |count| count.truncations);
}

fn run_and_count(seed: u64) -> Counts {
    let mut world = World::new(chaos::setup(seed)).unwrap();
    let mut observer = Observer::new(seed);
    observer.observe(&world);
    Chaos::new(seed).run(&mut world, Micros::from_millis(20_000), |world| observer.observe(world));
    observer.count
}

#[test]
fn cluster_recovers_when_faults_end() {
    seeds::for_each(usual_seeds(), |seed| {
        let mut world = World::new(chaos::setup(seed)).unwrap();
        let mut observer = Observer::new(seed);
        Chaos::new(seed).run(&mut world, Micros::from_millis(5000), |world| observer.observe(world));
        chaos::heal(&mut world);
        observer.observe(&world);
        // Up to 20% of messages are lost, so a single attempt may fail, but not twenty in a row.
        let answered = (0..20).any(|_| {
            let end = world.now().plus(Micros::from_millis(3000));
            chaos::run_until(&mut world, end, |world| observer.observe(world));
            let Some(leader) = leader(&world) else { return false };
            let request = propose(&mut world, leader, "set done yes");
            advance_ms(&mut world, 1);
            observer.observe(&world);
            let end = world.now().plus(Micros::from_millis(1500));
            chaos::run_until(&mut world, end, |world| observer.observe(world));
            matches!(outcome(&world, request), RequestOutcome::Answered { .. })
        });
        assert!(answered, "seed {seed}: no command was answered for a minute");
    });
}
