//! Seeded tests of handles on virtual time. They bound what a fault costs, besides checking every result.

mod cluster;
mod deadlines;
mod host;
mod other_clients;
mod overload;
mod random_faults;
mod stop;
mod survey;
mod table;
mod workload;

use super::{Error, ServerRole};
use cluster::Cluster;
use raftglass_raft::ServerId;
use raftglass_test_support::history::Outcome;
use raftglass_test_support::seeds;
use std::time::Duration;

const MILLISECOND: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);

/// The bytes that a follower lacks in `catch_up_is_cheap_under_loss_and_reordering`. Its link needs 0.4 s for them.
const MISSING_BYTES: usize = 5_000_000;

#[test]
fn catch_up_is_cheap_under_loss_and_reordering() {
    seeds::for_each(1..2, |seed| {
        for command_bytes in [100, 20_000] {
            for (loss_per_thousand, jitter) in [(10, Duration::ZERO), (50, Duration::ZERO), (0, MILLISECOND)]
            {
                let mut cluster = Cluster::new(seed, 3);
                cluster.command_bytes = command_bytes;
                let leader = cluster.start_all();
                cluster.crash((leader + 1) % 3);
                cluster.propose(leader, MISSING_BYTES / command_bytes);
                cluster.settle();
                cluster.run(SECOND);

                // The majority now needs the follower that is behind.
                cluster.start((leader + 1) % 3);
                cluster.crash((leader + 2) % 3);
                cluster.links.isolated = Some((leader + 2) % 3);
                cluster.links.loss_per_thousand = loss_per_thousand;
                cluster.links.jitter = jitter;
                cluster.begin_measurement();
                cluster.propose(leader, 1);
                cluster.settle();

                let case = format!("{command_bytes} bytes, {loss_per_thousand} ‰ loss, {jitter:?} jitter");
                let traffic = cluster.links.bytes_sent as f64 / MISSING_BYTES as f64;
                assert!(traffic < 4.0, "{case}: {traffic:.1} bytes were sent for each missing one");
                assert!(
                    cluster.longest_stall < 3 * SECOND,
                    "{case}: no commit for {:?}",
                    cluster.longest_stall
                );
                cluster.assert_linearizable();
            }
        }
    });
}

/// Returns a cluster whose capacity is 100 commands per second, and its leader.
fn slow_cluster(seed: u64, max_queued_bytes: Option<usize>) -> (Cluster, usize) {
    let mut cluster = Cluster::new(seed, 3);
    cluster.run_time = 10 * MILLISECOND;
    cluster.config.request_timeout = 2 * SECOND;
    cluster.config.max_queued_bytes = max_queued_bytes;
    let leader = cluster.start_all();
    (cluster, leader)
}

#[test]
fn graceful_stop_answers_every_logged_command() {
    seeds::for_each(1..4, |seed| {
        for (size, run_time) in
            [(1, 10 * MILLISECOND), (3, Duration::ZERO), (3, MILLISECOND), (5, 10 * MILLISECOND)]
        {
            let mut cluster = Cluster::new(seed, size);
            cluster.run_time = run_time;
            let leader = cluster.start_all();
            cluster.propose(leader, 3000);
            cluster.run_until(|cluster| cluster.answers_since(Duration::ZERO) > 100);
            drop(cluster.handle(leader).stop());
            assert!(cluster.run_until(|cluster| !cluster.is_running(leader)) < SECOND);
            assert!(size == 1 || cluster.leader().is_some(), "the leader has handed over");
            assert!(cluster.settle() <= MILLISECOND);
            assert_eq!(cluster.errors.iter().find(|error| matches!(error, Error::OutcomeUnknown(_))), None);
            cluster.assert_linearizable();
        }
    });
}

#[test]
fn graceful_stop_without_a_majority_ends_after_an_election_timeout() {
    let (mut cluster, leader) = slow_cluster(1, None);
    cluster.propose(leader, 1);
    cluster.settle();
    cluster.links.isolated = Some(leader);
    cluster.propose(leader, 1);
    cluster.run(20 * MILLISECOND);
    drop(cluster.handle(leader).stop());
    assert!(cluster.run_until(|cluster| !cluster.is_running(leader)) <= SECOND + MILLISECOND);
    cluster.settle();
    assert_eq!(cluster.errors, [Error::OutcomeUnknown("the server stopped".into())]);
}

#[test]
fn commands_that_wait_together_share_packets() {
    let mut cluster = Cluster::new(1, 3);
    let leader = cluster.start_all();
    // The first burst opens the window of the admission.
    cluster.propose(leader, 1280);
    assert!(cluster.settle() < 50 * MILLISECOND);

    let before = cluster.links.packets_sent;
    cluster.propose(leader, 640);
    assert!(cluster.settle() < 20 * MILLISECOND);
    let packets = cluster.links.packets_sent - before;
    assert!(packets <= 60, "{packets} packets for ten full messages to each of two followers");

    // A lone command takes one round trip and one flush.
    cluster.propose(leader, 1);
    cluster.settle();
    let lone = cluster.history.last().unwrap();
    assert!(lone.returned - lone.invoked < 2100, "{lone:?}");
}

#[test]
fn caller_learns_of_each_new_leadership_and_of_the_stop() {
    let mut cluster = Cluster::new(1, 3);
    let leader = cluster.start_all();
    cluster.run(SECOND);
    let follower = (leader + 1) % 3;
    let seen = cluster.handle(follower).status();
    let change = cluster.handle(follower).changed(seen);
    cluster.propose(leader, 5);
    cluster.run(SECOND);
    let change = change.wait_timeout(Duration::ZERO).expect_err("applied commands are no change");

    cluster.crash(leader);
    let successor = cluster.await_leader();
    cluster.run(SECOND);
    let first = change.wait_timeout(Duration::ZERO).unwrap().unwrap();
    assert_eq!((first.term, first.leader), (seen.term, None));
    let handle = cluster.handle(follower);
    let latest = handle.changed(first).wait_timeout(Duration::ZERO).unwrap().unwrap();
    assert_eq!(latest.leader.map(ServerId::position), Some(successor));
    assert!(latest.term > seen.term);

    let change = handle.changed(latest);
    drop(handle.kill());
    let last = change.wait_timeout(Duration::ZERO).unwrap().unwrap();
    assert_eq!(last.role, ServerRole::Stopped);
    assert_eq!(handle.changed(last).wait_timeout(Duration::ZERO).unwrap(), Err(Error::Stopped));
}

#[test]
fn only_a_queued_command_can_be_withdrawn() {
    let (mut cluster, leader) = slow_cluster(1, None);
    cluster.propose(leader, 1);
    cluster.run(SECOND);
    cluster.links.isolated = Some(leader);
    let (logged, _) = cluster.handle(leader).submit(&[0; 8]);
    cluster.run(3 * SECOND / 2);
    let (queued, _) = cluster.handle(leader).submit(&[1; 8]);
    assert!(!cluster.handle(leader).shared().withdraw(logged.unwrap()));
    assert!(cluster.handle(leader).shared().withdraw(queued.unwrap()));
    assert_eq!(cluster.handle(leader).shared().lock().requests.commands.bytes(), 0);
}

#[test]
fn every_batch_fits_a_datagram() {
    for command_bytes in [985, 1010, 1050, 2040, 16_370, 32_755, 65_000] {
        let mut cluster = Cluster::new(1, 3);
        cluster.command_bytes = command_bytes;
        let leader = cluster.start_all();
        cluster.propose(leader, 400_000 / command_bytes);
        cluster.settle();
        assert_eq!(cluster.errors.first(), None, "{command_bytes} bytes");
    }
}

#[test]
fn command_after_a_stop_is_not_executed() {
    let (mut cluster, leader) = slow_cluster(1, None);
    cluster.propose(leader, 1);
    cluster.run(SECOND);
    cluster.propose(leader, 1);
    drop(cluster.handle(leader).stop());
    cluster.propose(leader, 1);
    cluster.run(2 * SECOND);
    assert!(matches!(cluster.history[1].outcome, Outcome::Answered(2)));
    assert!(matches!(cluster.history[2].outcome, Outcome::Refused));
    cluster.assert_linearizable();
}

#[test]
fn timeout_begins_with_its_request_after_an_idle_time() {
    let mut cluster = Cluster::new(1, 3);
    cluster.config.election_timeout = 3 * SECOND..=4 * SECOND;
    cluster.config.heartbeat = 900 * MILLISECOND;
    cluster.config.request_timeout = 300 * MILLISECOND;
    let leader = cluster.start_all();
    for _ in 0..30 {
        cluster.run(430 * MILLISECOND);
        cluster.propose(leader, 1);
        cluster.read(leader);
        assert!(cluster.settle() < 20 * MILLISECOND);
        assert_eq!(cluster.errors.first(), None);
    }
}

#[test]
fn new_leader_has_a_backlog_until_it_has_applied_what_it_inherited() {
    let mut cluster = Cluster::new(1, 3);
    let old = cluster.start_all();
    cluster.propose(old, 50);
    cluster.settle();
    let acknowledged = cluster.handle(old).status().applied;
    cluster.crash(old);
    let new = cluster.await_leader();
    let status = cluster.handle(new).status();
    assert!(status.applied < acknowledged);
    assert_eq!(status.applied.0 + status.backlog, acknowledged.0);

    // Its own uncommitted entries do not count.
    cluster.run(SECOND);
    cluster.links.isolated = Some(new);
    cluster.propose(new, 1);
    cluster.run(20 * MILLISECOND);
    assert_eq!(cluster.handle(new).status().backlog, 0);
}
