//! Tests that the search finds a failure for each disabled rule and none with all rules enabled.

use raftglass_raft::{CheckPrevLog, Rules, UpToDate};
use raftglass_script::search::{Breach, BrokenRun, Search};
use raftglass_sim::{Invariant, Setup};

const ON: fn() -> Rules = Rules::default;

fn setup(rules: Rules) -> Setup {
    Setup { rules, ..Setup::new(1, 3) }
}

/// Returns the failing run that the search finds, and panics if there is none within `max_seeds` seeds.
fn find(rules: Rules, max_seeds: u64) -> BrokenRun {
    let mut search = Search::new(setup(rules)).expect("a cluster");
    loop {
        if let Some(found) = search.advance() {
            println!("{:?}: {} actions, {} seeds", found.breach, found.record.actions().len(), search.runs());
            return found;
        }
        assert!(
            search.has_found() || search.runs() <= max_seeds,
            "nothing in {max_seeds} seeds with {rules:?}"
        );
    }
}

/// Asserts that the search finds a short run that violates a property of Figure 3, and that its record
/// reproduces the violation.
#[track_caller]
fn assert_finds_violation(rules: Rules, max_seeds: u64) {
    let found = find(rules, max_seeds);
    let Breach::Violated(invariant) = found.breach else { panic!("{:?}", found.breach) };
    let world = found.record.replay(found.end).expect("it replays");
    assert!(world.violations().iter().any(|violation| violation.invariant == invariant));
    assert!(found.record.actions().len() <= 25, "{} actions", found.record.actions().len());
}

/// Asserts that the search finds a run in which a healthy cluster elects no leader.
#[track_caller]
fn assert_finds_leaderless_run(rules: Rules, max_seeds: u64) {
    let found = find(rules, max_seeds);
    assert_eq!(found.breach, Breach::NoLeader);
    assert!(found.end.at >= Breach::LEADERLESS_TIMEOUT);
}

#[test]
fn finds_violations_without_election_rules() {
    assert_finds_violation(Rules { ignore_old_replies: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { persist_vote_before_answer: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { up_to_date: UpToDate::Unchecked, ..ON() }, 500);
    assert_finds_violation(Rules { up_to_date: UpToDate::LengthOnly, ..ON() }, 5_000);
}

#[test]
fn the_run_for_a_forgotten_vote_has_two_leaders() {
    // With seed 436, one server wins the same term twice.
    let mut setup = Setup { seed: 436, ..setup(Rules { persist_vote_before_answer: false, ..ON() }) };
    setup.options.noop_on_election = false;
    let mut search = Search::new(setup).expect("a cluster");
    let found = std::iter::repeat_with(|| search.advance()).flatten().next().expect("it ends");
    let world = found.record.replay(found.end).expect("it replays");
    let second = world.violations().iter().find(|violation| violation.invariant == Invariant::ElectionSafety);
    assert!(second.is_some_and(|second| !second.others.contains(second.server)), "{second:?}");
}

#[test]
fn finds_violations_without_log_rules() {
    assert_finds_violation(Rules { persist_entries_before_ack: false, ..ON() }, 20_000);
    assert_finds_violation(Rules { check_prev_log: CheckPrevLog::Never, ..ON() }, 500);
    assert_finds_violation(Rules { check_prev_log: CheckPrevLog::ExceptHeartbeats, ..ON() }, 5_000);
    assert_finds_violation(Rules { reply_false_at_once: false, ..ON() }, 500);
    assert_finds_violation(Rules { truncate_only_on_conflict: false, ..ON() }, 20_000);
}

#[test]
fn finds_violations_without_commit_rules() {
    assert_finds_violation(Rules { commit_to_last_new_entry: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { match_index_from_what_was_sent: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { commit_only_current_term: false, ..ON() }, 20_000);
}

#[test]
fn finds_leaderless_runs_without_liveness_rules() {
    assert_finds_leaderless_run(Rules { adopt_higher_term: false, ..ON() }, 500);
    assert_finds_leaderless_run(Rules { randomize_election_timeout: false, ..ON() }, 500);
    assert_finds_leaderless_run(Rules { rearm_only_as_stated: false, ..ON() }, 20_000);
}

#[test]
fn shrinking_reenables_irrelevant_rules() {
    let off = Rules { check_prev_log: CheckPrevLog::Never, ..ON() };
    let found = find(Rules { up_to_date: UpToDate::LengthOnly, ..off }, 500);
    assert_eq!(found.record.setup().rules, off);
}

#[test]
fn finds_nothing_with_all_rules_enabled() {
    for servers in [3, 5] {
        let mut search = Search::new(Setup::new(1, servers)).expect("a cluster");
        while search.runs() < 3_000 {
            assert_eq!(search.advance(), None);
            assert!(!search.has_found(), "{servers} servers, seed {}", search.runs());
        }
    }
}

#[test]
fn shards_partition_seeds_deterministically() {
    let rules = Rules { check_prev_log: CheckPrevLog::Never, ..ON() };
    let run = |number| {
        let mut search = Search::new(setup(rules)).expect("a cluster").share(number, 2);
        std::iter::from_fn(|| Some(search.advance())).flatten().next().expect("it ends")
    };
    let seeds = [run(0), run(1)].map(|found| found.record.setup().seed);
    assert_eq!(seeds.map(|seed| seed % 2), [1, 0]);
    assert_eq!(run(0), run(0), "the same search finds the same run");
}
