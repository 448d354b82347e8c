//! A graceful stop with queued commands.

use super::cluster::Cluster;
use super::workload::{Bottleneck, Callers, Setup, Stop};
use super::{MILLISECOND, SECOND};
use crate::handle::Error;
use std::time::Duration;

#[test]
fn stop_executes_the_cheap_commands_that_preceded_it() {
    for (round_trip_ms, flush_ms) in [(0, 5), (70, 2)] {
        let (mut cluster, leader) = Setup::without_limits(Bottleneck::None, round_trip_ms).start();
        cluster.flush_time = flush_ms * MILLISECOND;
        cluster.propose(leader, 200);
        drop(cluster.handle(leader).stop());
        cluster.propose(leader, 1);
        let stop = Stop::run(&mut cluster, leader);
        assert_eq!(stop.results.in_time, 200);
        assert_eq!(cluster.errors.len(), 1, "the command after the stop is refused");
        assert!(stop.has_handed_over);
        cluster.assert_linearizable();
    }
}

#[test]
fn stop_executes_the_first_commands_of_a_new_leader() {
    for size in [1, 3] {
        let mut cluster = Cluster::new(1, size);
        let leader = cluster.start_all();
        cluster.propose(leader, 200);
        drop(cluster.handle(leader).stop());
        cluster.settle();
        assert_eq!(cluster.errors.first(), None);
    }
}

#[test]
fn stop_during_a_burst_answers_what_it_logs_and_hands_over() {
    for bottleneck in Bottleneck::ALL {
        for round_trip_ms in [0, 70, 200] {
            for pause_ms in [0, 30, 100, 300] {
                let (mut cluster, leader) = Setup::without_limits(bottleneck, round_trip_ms).start();
                cluster.propose(leader, 1500);
                cluster.run(pause_ms * MILLISECOND);
                let Stop { results, has_handed_over, .. } = Stop::run(&mut cluster, leader);
                let case = format!("{bottleneck:?}, {round_trip_ms} ms away, stop after {pause_ms} ms");
                assert_eq!((results.unknown, has_handed_over), (0, true), "{case}");
            }
        }
    }
}

#[test]
fn stop_logs_no_command_that_would_outlast_it() {
    let (mut cluster, leader) = Setup::without_limits(Bottleneck::None, 0).start();
    cluster.run_time = 300 * MILLISECOND;
    cluster.propose(leader, 2);
    cluster.settle();
    cluster.run(SECOND);
    cluster.propose(leader, 20);
    assert_eq!(Stop::run(&mut cluster, leader).results.unknown, 0);
}

#[test]
fn stop_does_not_wait_for_a_leader() {
    let mut cluster = Cluster::new(1, 3);
    cluster.start(0);
    cluster.propose(0, 1);
    drop(cluster.handle(0).stop());
    assert!(cluster.run_until(|cluster| !cluster.is_running(0)) <= MILLISECOND);
    assert_eq!(cluster.errors, [Error::Stopped]);
}

#[test]
fn stop_without_a_majority_keeps_its_deadline() {
    let (mut cluster, leader) = Setup::without_limits(Bottleneck::None, 0).start();
    cluster.links.isolated = Some(leader);
    cluster.propose(leader, 200);
    let stop = Stop::run(&mut cluster, leader);
    assert!(stop.time <= SECOND + MILLISECOND);
    assert_eq!([stop.results.unknown, stop.results.refused], [16, 184]);
}

#[test]
fn stop_is_not_misled_by_cheap_commands_before_slow_ones() {
    for cheap in [16, 144, 500] {
        let (mut cluster, leader) = Setup::without_limits(Bottleneck::Machine, 0).start();
        cluster.propose_cheap(leader, cheap);
        cluster.propose(leader, 1000);
        let Stop { results, has_handed_over, .. } = Stop::run(&mut cluster, leader);
        assert_eq!((results.unknown, has_handed_over), (0, true), "{cheap} cheap commands");
        assert!(results.in_time > cheap);
    }
}

#[test]
fn stop_during_a_job_beside_callers_answers_what_it_logs_and_hands_over() {
    for pause_ms in [10, 100, 300] {
        let (mut cluster, leader) = Setup::without_limits(Bottleneck::Machine, 0).start();
        let mut callers = Callers::new(16);
        for _ in 0..1200 {
            cluster.run(MILLISECOND);
            callers.propose(&mut cluster, leader, Duration::ZERO);
        }
        cluster.propose(leader, 300);
        cluster.run(pause_ms * MILLISECOND);
        let Stop { results, has_handed_over, .. } = Stop::run(&mut cluster, leader);
        assert_eq!((results.unknown, has_handed_over), (0, true), "stop after {pause_ms} ms");
    }
}

#[test]
fn stop_hands_over_at_once_if_no_further_command_fits() {
    let mut cluster = Cluster::new(1, 5);
    cluster.config.election_timeout = 150 * MILLISECOND..=300 * MILLISECOND;
    cluster.config.heartbeat = 30 * MILLISECOND;
    cluster.links.latency = 30 * MILLISECOND;
    cluster.run_time = 10 * MILLISECOND;
    let leader = cluster.start_all();
    cluster.propose(leader, 1);
    cluster.run(SECOND);
    // This follower gets the first offer.
    cluster.crash(usize::from(leader == 0));
    cluster.propose(leader, 1500);
    assert!(Stop::run(&mut cluster, leader).has_handed_over);
}
