//! Random faults of the network, the disks and the servers, under bursts of requests.

use super::cluster::Cluster;
use super::{MILLISECOND, SECOND};
use crate::handle::Error;
use raftglass_test_support::seeds;
use std::time::Duration;

const MAX_QUEUED_BYTES: usize = 1_000_000;

#[test]
fn random_faults_have_a_bounded_cost() {
    seeds::for_each(1..1 + seeds::count(12), |seed| {
        let size = [3, 5][seed as usize % 2];
        let mut cluster = Cluster::new(seed, size as u8);
        cluster.config.max_queued_bytes = Some(MAX_QUEUED_BYTES);
        cluster.config.request_timeout = 5 * SECOND;
        cluster.command_bytes = [100, 1050, 10_000][cluster.random_below(3)];
        cluster.run_time = Duration::from_micros([0, 200, 5000][cluster.random_below(3)]);
        cluster.start_all();
        cluster.begin_measurement();
        for _ in 0..6 {
            inject_fault(&mut cluster, size);
            for _ in 0..80 {
                let is_burst = cluster.random_below(50) == 0;
                serve_clients(&mut cluster, size, if is_burst { 1000 } else { 2 });
            }
            // As an operator should, wait for the replay. A leader that is still replaying answers nobody.
            cluster.links.isolated = None;
            cluster.start_all();
            let repaired = cluster.now;
            while cluster.now < repaired + SECOND
                || (0..size).any(|at| cluster.handle(at).status().backlog > 100)
            {
                assert!(cluster.now < repaired + 300 * SECOND, "a server never catches up");
                serve_clients(&mut cluster, size, 1);
            }
        }
        let stall = cluster.longest_stall;
        assert!(stall < 4 * SECOND, "no commit for {stall:?}");
        cluster.assert_linearizable();
        let committed_bytes = cluster.answers_since(Duration::ZERO) * cluster.command_bytes;
        let traffic = cluster.links.bytes_sent as f64 / (committed_bytes * (size - 1)) as f64;
        assert!(traffic < 5.0, "{traffic:.1} bytes per follower were sent for each committed one");
    });
}

#[test]
fn results_stay_true_when_the_majority_is_lost_for_longer_than_the_timeout() {
    seeds::for_each(1..1 + seeds::count(12), |seed| {
        let size = [3, 5][seed as usize % 2];
        let mut cluster = Cluster::new(seed, size as u8);
        cluster.config.max_queued_bytes = Some(MAX_QUEUED_BYTES);
        cluster.config.max_queue_time = [None, Some(SECOND), Some(SECOND / 10)][seed as usize % 3];
        cluster.config.request_timeout = 2 * SECOND;
        cluster.run_time = Duration::from_micros([0, 200, 2000][cluster.random_below(3)]);
        for _ in 0..3 {
            cluster.start_all();
            for _ in 0..40 {
                serve_clients(&mut cluster, size, 2);
            }
            let leader = cluster.await_leader();
            inject_fault(&mut cluster, size);
            for offset in 1..=size / 2 + 1 {
                cluster.crash((leader + offset) % size);
            }
            for _ in 0..100 {
                let commands = [1, 1, 1, 50][cluster.random_below(4)];
                serve_clients(&mut cluster, size, commands);
            }
            // This leaves a bare majority, so the old leader often wins again, and commits what it has logged.
            cluster.links.heal();
            cluster.start((leader + 1) % size);
            cluster.run(3 * SECOND);
        }
        assert!(cluster.errors.contains(&Error::Unavailable) || !seeds::are_fixed());
        cluster.assert_linearizable();
    });
}

/// A server that has missed commands may be the first to campaign afterwards, and unfinished writes are lost.
#[test]
fn answered_commands_survive_a_crash_of_all_servers() {
    seeds::for_each(1..1 + seeds::count(12), |seed| {
        let size = [3, 5][seed as usize % 2];
        let mut cluster = Cluster::new(seed, size as u8);
        for _ in 0..6 {
            cluster.start_all();
            inject_fault(&mut cluster, size);
            for _ in 0..20 {
                serve_clients(&mut cluster, size, 2);
            }
            (0..size).for_each(|at| cluster.crash(at));
            cluster.links.heal();
        }
        assert!(cluster.answers_since(Duration::ZERO) > 0);
        cluster.assert_linearizable();
    });
}

/// Changes the network and the disks, and may take one server out of the cluster.
fn inject_fault(cluster: &mut Cluster, size: usize) {
    cluster.links.loss_per_thousand = [0, 10, 50][cluster.random_below(3)];
    cluster.links.jitter = [0, 1, 5][cluster.random_below(3)] * MILLISECOND;
    cluster.flush_time = [1, 10, 100][cluster.random_below(3)] * MILLISECOND;
    let victim = [cluster.await_leader(), cluster.random_below(size)][cluster.random_below(2)];
    match cluster.random_below(4) {
        0 => cluster.crash(victim),
        1 => drop(cluster.handle(victim).stop()),
        2 => cluster.links.isolated = Some(victim),
        _ => {}
    }
}

/// Sends `commands` to the leader, and a command and a read to any server. Then runs for 50 ms.
fn serve_clients(cluster: &mut Cluster, size: usize, commands: usize) {
    let any = cluster.random_below(size);
    let target = cluster.leader().unwrap_or(any);
    if cluster.is_running(target) {
        cluster.propose(target, commands);
        assert!(cluster.queued_bytes(target) <= MAX_QUEUED_BYTES);
    }
    if cluster.is_running(any) {
        cluster.propose(any, 1);
        cluster.read(any);
    }
    cluster.run(50 * MILLISECOND);
}
