//! Tests that the invariant checker detects violations when a rule is disabled or a disk loses data.
//! `safety.rs` tests that there are none otherwise. Invariants that no run can violate are tested in
//! `src/invariants/forged_state_tests.rs`.

mod disks;
mod rules;

use raftglass_raft::{CheckPrevLog, Rules, UpToDate};
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{Action, Invariant, Micros, Place, Setup, World};

/// Runs `millis` milliseconds with the given rules, and the random setup and faults of `seed`.
fn run_with_faults(seed: u64, rules: Rules, millis: u64) -> World {
    let mut world = World::new(Setup { rules, ..chaos::setup(seed) }).unwrap();
    Chaos::new(seed).run(&mut world, Micros::from_millis(millis), |_| {});
    world
}

/// Returns the distinct violated invariants, in order of detection.
fn violated(world: &World) -> Vec<Invariant> {
    let mut kinds = Vec::new();
    for violation in world.violations() {
        if !kinds.contains(&violation.invariant) {
            kinds.push(violation.invariant);
        }
    }
    kinds
}

#[test]
fn checking_does_not_affect_the_run() {
    for seed in 1..=10 {
        let run = |checked: bool| {
            let mut world = World::new(chaos::setup(seed)).unwrap();
            if !checked {
                world.disregard_invariants();
            }
            Chaos::new(seed).run(&mut world, Micros::from_millis(5000), |_| {});
            (world.digest(), world.running_digest())
        };
        assert_eq!(run(true), run(false), "seed {seed}");
    }
}

#[test]
fn violations_are_preserved_by_clone_and_replay() {
    let rules = Rules { persist_vote_before_answer: false, ..Rules::default() };
    let world = run_with_faults(1, rules, 1000);
    let mut other = world.clone();
    assert!(!other.violations().is_empty());
    assert_eq!(other.violations(), world.violations());
    Chaos::new(2).run(&mut other, Micros::from_millis(20_000), |_| {});
    assert!(other.violations().starts_with(world.violations()));
    // A replay detects the same violations.
    let replayed = other.record().replay(Place::of(&other)).unwrap();
    assert_eq!(replayed.violations(), other.violations());
}

/// Disables all safety rules and wipes disks.
#[test]
fn run_continues_after_violations_and_keeps_at_most_64() {
    let rules = Rules {
        adopt_higher_term: true,
        ignore_old_replies: false,
        persist_vote_before_answer: false,
        persist_entries_before_ack: false,
        up_to_date: UpToDate::Unchecked,
        rearm_only_as_stated: true,
        randomize_election_timeout: true,
        check_prev_log: CheckPrevLog::Never,
        reply_false_at_once: false,
        truncate_only_on_conflict: false,
        commit_to_last_new_entry: false,
        match_index_from_what_was_sent: false,
        commit_only_current_term: false,
    };
    let mut max_violations = 0;
    for seed in 1..=20 {
        let mut world = World::new(Setup { rules, ..chaos::setup(seed) }).unwrap();
        let mut chaos = Chaos::new(seed);
        for round in 1..=20 {
            chaos.run(&mut world, Micros::from_millis(500 * round), |_| {});
            // A stopped server starts with an empty disk.
            let stopped = world.servers().find(|server| server.raft().is_none()).map(|server| server.id());
            if let Some(server) = stopped {
                world.act(Action::Wipe { server }).unwrap();
                world.act(Action::Restart { server }).unwrap();
            }
        }
        let end = world.now();
        assert!(end >= Micros::from_millis(10_000), "seed {seed} ran only until {end}");
        max_violations = max_violations.max(world.violations().len());
    }
    assert_eq!(max_violations, 64);
}
