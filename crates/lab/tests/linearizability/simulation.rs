//! Checks that client histories of simulated clusters are linearizable under random faults.

use super::history::History;
use super::{Evidence, check};
use raftglass_raft::{CheckPrevLog, Rules, UpToDate};
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{ClientSettings, Micros, Setup, World};

/// Runs five clients with short timeouts under random faults, followed by a period without faults.
fn run_with_faults(seed: u64, rules: Rules, duplicate_table: bool) -> (World, History) {
    let patience = Micros::from_millis(150);
    let clients = ClientSettings {
        count: 5,
        per_second: 40,
        patience,
        attempts: 8,
        duplicate_table,
        local_reads: false,
    };
    let mut world = World::new(Setup { clients, rules, ..chaos::setup(seed) }).unwrap();
    // Other tests check the invariants.
    world.disregard_invariants();
    let mut history = History::default();
    Chaos::new(seed).run(&mut world, Micros::from_millis(6000), |world| history.watch(world));
    chaos::heal(&mut world);
    chaos::run_until(&mut world, Micros::from_millis(8000), |world| history.watch(world));
    (world, history)
}

#[test]
fn histories_are_linearizable_under_random_faults() {
    let (mut answered, mut unanswered, mut repeated) = (0, 0, 0);
    for seed in 0..100 {
        let (world, History { operations, .. }) = run_with_faults(seed, Rules::default(), true);
        check(&operations).unwrap_or_else(|evidence| panic!("seed {seed}: {evidence}"));
        answered += operations.iter().filter(|operation| operation.answered.is_some()).count();
        unanswered += operations.iter().filter(|operation| operation.answered.is_none()).count();
        repeated += usize::from(has_duplicates(&world));
    }
    println!("{answered} answered, {unanswered} not, {repeated} of 100 runs with repeats in the log");
    assert!(answered > 4000 && unanswered > 500 && repeated > 50);
}

/// Returns whether a client's command occurs more than once in the log of the first running server.
fn has_duplicates(world: &World) -> bool {
    let Some(raft) = world.servers().find_map(|server| server.raft()) else { return false };
    let mut tags: Vec<String> = Vec::new();
    for (_, entry) in raft.log().iter_from(raftglass_raft::Index(1)) {
        if let raftglass_raft::Payload::Command(bytes) = &entry.payload
            && let Some((tag, _)) = String::from_utf8_lossy(bytes).split_once(' ')
            && tag.contains('#')
        {
            tags.push(tag.to_owned());
        }
    }
    let all = tags.len();
    tags.sort_unstable();
    tags.dedup();
    tags.len() < all
}

/// Without the duplicate table, the service executes a retried command again.
#[test]
fn not_linearizable_without_the_duplicate_table() {
    let violations = find_violations(Rules::default(), false);
    assert!(violations.len() >= 5, "only {} of 40 runs execute a command twice", violations.len());
}

/// If servers break one of Raft's rules, acknowledged writes are lost.
#[test]
fn not_linearizable_without_a_rule_of_the_paper() {
    let no_up_to_date_check = Rules { up_to_date: UpToDate::Unchecked, ..Rules::default() };
    let no_prev_log_check = Rules { check_prev_log: CheckPrevLog::Never, ..Rules::default() };
    for rules in [no_up_to_date_check, no_prev_log_check] {
        let violations = find_violations(rules, true);
        assert!(
            violations.len() >= 2,
            "only {} of 40 runs are not linearizable: {rules:?}",
            violations.len()
        );
    }
}

fn find_violations(rules: Rules, duplicate_table: bool) -> Vec<Evidence> {
    let runs = (0..40).map(|seed| run_with_faults(seed, rules, duplicate_table).1);
    let violations: Vec<_> =
        runs.filter_map(|history| check(&history.operations).err().map(|evidence| *evidence)).collect();
    assert!(violations.iter().all(|evidence| !evidence.undecided));
    violations
}
