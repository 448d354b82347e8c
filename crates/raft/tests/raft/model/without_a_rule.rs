//! Model checks that start from situations in the paper and the lessons. Turning off a safety rule yields a
//! counterexample, and the same bounds yield none with all rules on.

use super::cluster::{Budgets, Cluster, SAFETY, State};
use crate::raft::safety::SafetyProperty::{self, *};
use crate::raft::scenarios::reelect_with_old_acknowledgements;
use crate::raft::scripted_cluster::Run;
use raftglass_raft::*;
use stateright::{Checker, HasDiscoveries, Model};

/// The initial state and the bounds of a search.
struct Situation {
    term: u64,
    logs: &'static [&'static [u64]],
    /// The steps that lead to the initial state.
    prepare: fn(&mut Run),
    budgets: fn() -> Budgets,
    /// Maximum number of steps, or `None` if the budgets suffice as a bound.
    depth: Option<usize>,
}

const EMPTY: &[&[u64]] = &[&[], &[], &[]];

impl Situation {
    fn cluster(&self, rules: Rules) -> Cluster {
        let mut run = Run::new(rules, self.term, self.logs);
        (self.prepare)(&mut run);
        Cluster::after(run, Options::default(), rules, (self.budgets)())
    }

    /// Searches for a violation. Returns the violated property with the number of steps to it, if any, and
    /// the number of states visited.
    fn search(&self, rules: Rules) -> (Option<(SafetyProperty, usize)>, usize) {
        let mut checker = self.cluster(rules).checker().threads(2).finish_when(HasDiscoveries::AnyFailures);
        if let Some(depth) = self.depth {
            // stateright counts the states on the way, which are one more than the steps.
            checker = checker.target_max_depth(depth + 1);
            // Several threads may first reach a state on a longer path, and then omit its successors.
            checker = checker.threads(1);
        }
        let checked = checker.spawn_bfs().join();
        let found = checked.discovery(SAFETY).map(|path| {
            let steps = path.clone().into_actions().len();
            let last: &State = path.last_state();
            (last.violated.expect("a counterexample ends in a violation"), steps)
        });
        (found, checked.unique_state_count())
    }

    /// Asserts that no property is violated with all rules on, and that `expected` is with the rules `off`.
    fn assert_violates(&self, off: Rules, expected: SafetyProperty) {
        assert!(off.modified());
        let (violation, states) = self.search(Rules::default());
        assert_eq!(violation, None, "with all rules");
        let (violation, states_without_rule) = self.search(off);
        let (property, steps) =
            violation.unwrap_or_else(|| panic!("{states_without_rule} states, no violation"));
        println!(
            "{states} states with all rules; {property:?} after {steps} steps, {states_without_rule} states"
        );
        assert_eq!(property, expected, "without the rule");
    }
}

fn on() -> Rules {
    Rules::default()
}

/// Figure 8 (c): S1 leads again, in term 4; its entry of term 2 is on S2, S5 has one of term 3.
#[test]
fn figure_8() {
    let situation = Situation {
        term: 4,
        logs: &[&[1, 2], &[1, 2], &[1], &[1], &[1, 3]],
        prepare: |run| {
            run.timeout(5);
            run.in_flight.clear();
            run.elect(1, &[2, 3]);
            run.lose(1, 4);
            run.lose(1, 5);
            run.exchange(1, 2);
        },
        budgets: || Budgets { elections: vec![0, 0, 0, 0, 1], ..Budgets::default() },
        // The counterexample has 9 steps.
        depth: Some(12),
    };
    situation.assert_violates(Rules { commit_only_current_term: false, ..on() }, LeaderCompleteness);
}

/// S1's entry is committed by S1 and S2; S3 has nothing.
#[test]
fn an_empty_log_must_not_win() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |run| {
            run.timeout(3);
            run.in_flight.clear();
            run.elect(1, &[2]);
        },
        budgets: || Budgets { elections: vec![0, 0, 1], proposals: vec![1, 0, 0], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { up_to_date: UpToDate::Unchecked, ..on() }, LeaderCompleteness);
}

/// S1 has two entries of an old term, and S2 commits one of a new term.
#[test]
fn a_longer_log_must_not_win() {
    let situation = Situation {
        term: 1,
        logs: &[&[1, 1], &[], &[]],
        prepare: |run| {
            run.timeout(1);
            run.in_flight.clear();
            run.elect(2, &[3]);
        },
        budgets: || Budgets { elections: vec![1, 0, 0], proposals: vec![0, 1, 0], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { up_to_date: UpToDate::LengthOnly, ..on() }, LeaderCompleteness);
}

/// A voter crashes between its vote and the disk.
#[test]
fn a_vote_must_not_be_forgotten() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |_| {},
        budgets: || Budgets {
            elections: vec![1, 0, 1],
            crashes: vec![0, 1, 0],
            late_disks: true,
            ..Budgets::default()
        },
        depth: None,
    };
    situation.assert_violates(Rules { persist_vote_before_answer: false, ..on() }, ElectionSafety);
}

/// A follower crashes between its acknowledgement and the disk.
#[test]
fn an_acknowledged_entry_must_not_be_forgotten() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |run| {
            run.timeout(3);
            run.in_flight.clear();
            run.elect(1, &[2]);
            run.exchange(1, 2);
        },
        budgets: || Budgets {
            elections: vec![0, 0, 1],
            proposals: vec![1, 0, 0],
            crashes: vec![0, 1, 0],
            late_disks: true,
            ..Budgets::default()
        },
        depth: None,
    };
    situation.assert_violates(Rules { persist_entries_before_ack: false, ..on() }, LeaderCompleteness);
}

/// Two AppendEntries with the same prevLogIndex, of which the shorter arrives late.
#[test]
fn a_late_append_must_not_truncate() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |run| {
            run.elect(1, &[2]);
            run.exchange(1, 2);
            run.propose(1, "a");
            run.lose(1, 3);
        },
        budgets: || Budgets { elections: vec![0, 1, 0], proposals: vec![1, 0, 0], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { truncate_only_on_conflict: false, ..on() }, LeaderCompleteness);
}

/// A heartbeat that follows an entry which the follower does not have.
#[test]
fn a_heartbeat_is_checked_like_any_other() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |run| {
            run.elect(1, &[2]);
            run.exchange(1, 3);
        },
        budgets: || Budgets {
            elections: vec![0, 0, 1],
            heartbeats: vec![1, 0, 0],
            proposals: vec![1, 0, 0],
            ..Budgets::default()
        },
        depth: None,
    };
    situation.assert_violates(
        Rules { check_prev_log: CheckPrevLog::ExceptHeartbeats, ..on() },
        LeaderCompleteness,
    );
}

/// The second entry arrives before the first.
#[test]
fn entries_must_follow_what_is_there() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |run| {
            run.elect(1, &[2]);
            run.exchange(1, 3);
        },
        budgets: || Budgets { proposals: vec![2, 0, 0], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { check_prev_log: CheckPrevLog::Never, ..on() }, LogMatching);
}

/// S1's second entry differs from the leader's, so S1 must not commit it whatever leaderCommit is.
#[test]
fn the_minimum_with_the_last_new_entry() {
    let situation = Situation {
        term: 1,
        logs: &[&[1, 1], &[1], &[1]],
        prepare: |run| {
            run.elect(2, &[3]);
            run.lose(2, 1);
        },
        budgets: || Budgets { heartbeats: vec![0, 1, 0], proposals: vec![0, 1, 0], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { commit_to_last_new_entry: false, ..on() }, StateMachineSafety);
}

/// A follower must not use the leaderCommit of an AppendEntries that it refuses.
#[test]
fn a_refusal_does_nothing_else() {
    let situation = Situation {
        term: 1,
        logs: &[&[1, 1, 1], &[], &[]],
        prepare: |run| {
            run.elect(2, &[3]);
            run.propose(2, "x");
            run.propose(2, "y");
            run.exchange(2, 3);
            run.in_flight.clear();
        },
        budgets: || Budgets { elections: vec![0, 0, 1], heartbeats: vec![0, 1, 0], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { reply_false_at_once: false, ..on() }, StateMachineSafety);
}

/// An acknowledgement from S1's first term as leader arrives in its second one.
#[test]
fn an_old_acknowledgement_does_not_count() {
    let situation = Situation {
        term: 0,
        logs: &[&[], &[], &[], &[], &[]],
        prepare: |run| {
            let acknowledgements = reelect_with_old_acknowledgements(run);
            run.exchange(1, 4);
            run.in_flight = acknowledgements;
        },
        budgets: || Budgets {
            elections: vec![0, 0, 1, 0, 0],
            proposals: vec![1, 0, 0, 0, 0],
            ..Budgets::default()
        },
        depth: None,
    };
    situation.assert_violates(Rules { ignore_old_replies: false, ..on() }, LeaderCompleteness);
}

/// A vote of an earlier election counts in this one.
#[test]
fn an_old_vote_does_not_count() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |run| {
            run.timeout(1);
            run.deliver(1, 2);
            let vote = run.hold(2, 1);
            run.timeout(3);
            run.in_flight = vote;
        },
        budgets: || Budgets { elections: vec![1, 0, 1], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { ignore_old_replies: false, ..on() }, ElectionSafety);
}

/// nextIndex - 1 is only an estimate. S2 has acknowledged the first entry, and the second never arrived.
#[test]
fn match_index_must_not_be_derived_from_next_index() {
    let situation = Situation {
        term: 0,
        logs: EMPTY,
        prepare: |run| {
            run.elect(1, &[2]);
            run.exchange(1, 2);
            run.propose(1, "a");
            run.lose(1, 3);
        },
        budgets: || Budgets { elections: vec![0, 1, 0], proposals: vec![1, 0, 0], ..Budgets::default() },
        depth: None,
    };
    situation.assert_violates(Rules { match_index_from_what_was_sent: false, ..on() }, LeaderCompleteness);
}
