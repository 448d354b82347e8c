//! More requests than a cluster can answer: admission, and the limits of the queue.

use super::cluster::Cluster;
use super::workload::{Bottleneck, Setup, latency};
use super::{MILLISECOND, SECOND, slow_cluster};
use crate::handle::Error;
use raftglass_test_support::history::{Operation, Outcome};
use raftglass_test_support::seeds;
use std::time::Duration;

#[test]
fn overloaded_cluster_answers_at_its_capacity() {
    seeds::for_each(1..2, |seed| {
        for (overload, limit) in [(2, None), (10, None), (2, Some(100_000)), (10, Some(100_000))] {
            let (mut cluster, leader) = slow_cluster(seed, limit);
            let start = cluster.now;
            for tenth in 0..200 {
                cluster.propose(leader, 10 * overload);
                cluster.read(tenth % 3);
                assert!(cluster.queued_bytes(leader) <= limit.unwrap_or(usize::MAX));
                cluster.run(100 * MILLISECOND);
            }
            let answers = cluster.answers_since(start + 10 * SECOND);
            assert!(
                answers >= 900,
                "{answers} answers in the last ten seconds, at {overload} times the capacity"
            );
            cluster.settle();
            assert_eq!(cluster.errors.iter().find(|error| **error != Error::Overloaded), None);
            assert_eq!(cluster.errors.is_empty(), limit.is_none());
            for read in cluster.history.iter().filter(|operation| operation.command.is_none()) {
                assert!(matches!(read.outcome, Outcome::Answered(_)), "{read:?}");
                assert!(read.returned - read.invoked < 1_000_000, "{read:?}");
            }
            cluster.assert_linearizable();
        }
    });
}

#[test]
fn burst_that_is_slower_than_estimated_has_no_unknown_outcome() {
    let (mut cluster, leader) = slow_cluster(1, None);
    cluster.run_time = Duration::ZERO;
    cluster.propose(leader, 3000);
    cluster.settle();
    cluster.run_time = 10 * MILLISECOND;
    cluster.propose(leader, 3000);
    assert!(cluster.settle() < 31 * SECOND);
    assert_eq!(cluster.errors.first(), None);
    cluster.assert_linearizable();
}

#[test]
fn distant_cluster_loses_no_throughput() {
    // A round trip takes 200 ms, in which 1,024 commands may be uncommitted.
    for (run_time, capacity) in [(Duration::ZERO, 5000), (MILLISECOND, 1000), (10 * MILLISECOND, 100)] {
        let mut cluster = Cluster::new(1, 3);
        cluster.run_time = run_time;
        cluster.links.latency = 100 * MILLISECOND;
        let leader = cluster.start_all();
        cluster.propose(leader, 10 * capacity);
        cluster.run(3 * SECOND);
        let start = cluster.now;
        cluster.run(4 * SECOND);
        let rate = cluster.answers_since(start) / 4;
        assert!(rate * 100 >= capacity * 95, "{rate} commands per second, of {capacity}");
    }
}

#[test]
fn queue_without_a_leader_keeps_its_limit() {
    let mut cluster = Cluster::new(1, 3);
    cluster.config.max_queued_bytes = Some(1_000_000);
    cluster.command_bytes = 50_000;
    cluster.start(0);
    cluster.propose(0, 100);
    assert_eq!(cluster.queued_bytes(0), 950_000);
    assert_eq!(cluster.errors, vec![Error::Overloaded; 81]);

    // Reads have their own queue, and requests that time out free their place.
    (0..4000).for_each(|_| cluster.read(0));
    assert!((81 + 100..81 + 500).contains(&cluster.errors.len()), "{}", cluster.errors.len());
    cluster.settle();
    cluster.propose(0, 100);
    assert_eq!(cluster.queued_bytes(0), 950_000);
    cluster.assert_linearizable();
}

fn is_answered(operation: &Operation) -> bool {
    matches!(operation.outcome, Outcome::Answered(_))
}

/// Proposes `rate` commands per second for `time`, with a read in every tenth of a second.
fn offer(cluster: &mut Cluster, leader: usize, rate: usize, time: Duration) {
    let end = cluster.now + time;
    while cluster.now < end {
        cluster.read(leader);
        for _ in 0..5 {
            cluster.propose(leader, rate / 50);
            cluster.run(20 * MILLISECOND);
        }
    }
}

#[test]
fn callers_get_an_answer_or_a_refusal_before_their_deadline() {
    seeds::for_each(1..2, |seed| {
        for (rate, deadline) in [(200, 2 * SECOND), (1000, 2 * SECOND), (1000, 300 * MILLISECOND)] {
            let mut cluster = Cluster::new(seed, 3);
            cluster.run_time = 10 * MILLISECOND;
            cluster.config.max_queue_time = Some(deadline / 2);
            let leader = cluster.start_all();
            offer(&mut cluster, leader, rate, 15 * SECOND);
            let answers = cluster.answers_since(Duration::ZERO);
            assert!(answers >= 1350, "{answers} answers, at a capacity of 1,500");
            offer(&mut cluster, leader, 50, deadline);
            let recovered = cluster.history.len();
            offer(&mut cluster, leader, 50, 2 * SECOND);
            cluster.settle();

            for (number, operation) in cluster.history.iter().enumerate() {
                assert!(latency(operation) < deadline, "{operation:?}");
                if !is_answered(operation) {
                    assert!(number < recovered && operation.command.is_some(), "{operation:?}");
                    assert!(latency(operation) >= deadline / 2, "{operation:?} was refused early");
                }
            }
            assert_eq!(cluster.errors.iter().find(|error| **error != Error::Overloaded), None);
            cluster.assert_linearizable();
        }
    });
}

#[test]
fn time_limit_holds_without_a_leader_and_during_a_replay() {
    let mut cluster = Cluster::new(1, 3);
    cluster.run_time = 10 * MILLISECOND;
    cluster.config.max_queue_time = Some(SECOND);
    cluster.start(0);
    cluster.propose(0, 1);
    cluster.read(0);
    assert!(cluster.settle() < SECOND + 50 * MILLISECOND);
    assert_eq!(cluster.errors, [Error::Unavailable, Error::Unavailable]);

    let leader = cluster.start_all();
    let follower = (leader + 1) % 3;
    offer(&mut cluster, leader, 50, 10 * SECOND);
    cluster.crash(follower);
    cluster.start(follower);
    cluster.read(follower);
    assert!(cluster.settle() < SECOND + 50 * MILLISECOND);
    assert_eq!(cluster.errors[2..], [Error::Overloaded]);
    cluster.assert_linearizable();
}

#[test]
fn large_commands_do_not_starve() {
    for (max_queued_bytes, max_queue_time) in [(Some(100_000), None), (None, Some(SECOND))] {
        let mut cluster = Cluster::new(1, 3);
        cluster.run_time = 10 * MILLISECOND;
        cluster.config.max_queued_bytes = max_queued_bytes;
        cluster.config.max_queue_time = max_queue_time;
        let leader = cluster.start_all();
        cluster.propose(leader, 1000);
        let mut large = Vec::new();
        for _ in 0..4000 {
            cluster.command_bytes = 100;
            if cluster.random_below(40) == 0 {
                cluster.command_bytes = 20_000;
                large.push(cluster.history.len());
            }
            cluster.propose(leader, 1);
            assert!(
                cluster.handle(leader).shared().lock().requests.commands.bytes() < 120_256
                    || max_queued_bytes.is_none()
            );
            cluster.run(5 * MILLISECOND);
        }
        cluster.settle();
        // Half of all commands can be answered.
        let answered = large.iter().filter(|number| is_answered(&cluster.history[**number])).count();
        assert!(3 * answered > large.len(), "{answered} of {}", large.len());
    }
}

#[test]
fn cheap_commands_do_not_admit_a_burst_of_expensive_ones() {
    for (rounds, burst, pause) in [(1, 1, Duration::ZERO), (500, 4, Duration::ZERO), (1, 3000, 2 * SECOND)] {
        let mut cluster = Cluster::new(1, 3);
        let leader = cluster.start_all();
        for _ in 0..rounds {
            cluster.propose(leader, burst);
            cluster.settle();
        }
        cluster.run(pause);
        cluster.run_time = 20 * MILLISECOND;
        cluster.propose(leader, 2000);
        for _ in 0..100 {
            cluster.run(10 * MILLISECOND);
            let backlog = cluster.handle(leader).status().backlog;
            assert!(backlog <= 25, "{backlog} entries after {rounds} bursts of {burst}");
        }
        cluster.read(leader);
        drop(cluster.handle(leader).stop());
        cluster.settle();
        assert!(is_answered(cluster.history.last().unwrap()));
        assert_eq!(cluster.errors.iter().find(|error| matches!(error, Error::OutcomeUnknown(_))), None);
    }
}

/// Proposes `count` commands at once, and returns the time until all have a result.
fn burst(cluster: &mut Cluster, leader: usize, count: usize) -> Duration {
    cluster.propose(leader, count);
    cluster.settle()
}

#[test]
fn cheap_burst_takes_at_most_five_round_trips() {
    let short_deadline = Setup { deadline: SECOND / 2, ..Setup::guide(Bottleneck::None, 70) };
    for (setup, round_trips) in [(Setup::without_limits(Bottleneck::None, 70), 5), (short_deadline, 4)] {
        let (mut cluster, leader) = setup.start();
        for _ in 0..3 {
            let time = burst(&mut cluster, leader, 1000);
            assert!(time < round_trips * setup.round_trip + setup.round_trip / 2, "{time:?} with {setup:?}");
            assert_eq!(cluster.errors.first(), None);
            cluster.run(2 * SECOND);
        }
    }
}

#[test]
fn in_a_nearby_cluster_each_cheap_command_admits_at_most_one_slow_one() {
    for cheap in [1, 4, 16, 50, 150] {
        let (mut cluster, leader) = Setup::without_limits(Bottleneck::Machine, 0).start();
        cluster.propose_cheap(leader, cheap);
        cluster.propose(leader, 1000);
        for _ in 0..100 {
            cluster.run(10 * MILLISECOND);
            let backlog = cluster.handle(leader).status().backlog as usize;
            // The state machine runs 50 slow commands within its budget.
            assert!(backlog <= 50 + cheap, "{backlog} entries after {cheap} cheap commands");
        }
    }
}
