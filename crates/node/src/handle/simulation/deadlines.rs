//! Callers' deadlines under a steady load, wherever the bottleneck is.

use super::cluster::Cluster;
use super::other_clients::OtherClients;
use super::workload::{Bottleneck, MEASURED, Results, Setup, WARM_UP, offer_steadily};
use super::{MILLISECOND, SECOND};
use std::time::Duration;

/// Offers `rate` commands per second for `time`, and returns the results that arrive meanwhile.
fn measure(cluster: &mut Cluster, leader: usize, rate: usize, time: Duration) -> Results {
    let start = cluster.now;
    offer_steadily(cluster, leader, rate, time);
    let deadline = 2 * cluster.config.max_queue_time.expect("the queue has limits");
    Results::since(start, cluster, deadline)
}

/// Asserts that 80 % of `capacity` is answered in time, and less than 1 % of the answers are late.
#[track_caller]
fn assert_deadlines_hold(cluster: &mut Cluster, leader: usize, rate: usize, capacity: usize) {
    let Results { in_time, late, unknown, .. } = measure(cluster, leader, rate, MEASURED);
    let possible = capacity * MEASURED.as_secs() as usize;
    assert!(100 * in_time >= 80 * possible, "{in_time} of {possible} answers came in time");
    assert!(100 * late < in_time, "{late} answers were late");
    assert_eq!(unknown, 0);
}

#[test]
fn deadlines_hold_at_every_bottleneck() {
    for bottleneck in Bottleneck::ALL {
        for (round_trip_ms, overload) in [(0, 2), (70, 10), (300, 2)] {
            println!("{bottleneck:?}, {round_trip_ms} ms, {overload} times the capacity");
            let (mut cluster, leader) = Setup::guide(bottleneck, round_trip_ms).start();
            let capacity = bottleneck.capacity();
            offer_steadily(&mut cluster, leader, overload * capacity, WARM_UP);
            assert_deadlines_hold(&mut cluster, leader, overload * capacity, capacity);
        }
    }
}

#[test]
fn deadlines_hold_when_the_disks_and_the_state_machine_are_equally_slow() {
    let (mut cluster, leader) = Setup::guide(Bottleneck::DiskEntries, 0).start();
    cluster.run_time = cluster.flush_time_per_entry;
    offer_steadily(&mut cluster, leader, 500, WARM_UP);
    assert_deadlines_hold(&mut cluster, leader, 500, 250);
}

#[test]
fn deadlines_hold_at_every_bottleneck_beside_a_light_client() {
    for bottleneck in Bottleneck::ALL {
        for round_trip_ms in [0, 70] {
            println!("{bottleneck:?}, {round_trip_ms} ms");
            let (mut cluster, leader) = Setup::guide(bottleneck, round_trip_ms).start();
            cluster.other_clients = Some(OtherClients::new(1, Duration::ZERO));
            let capacity = bottleneck.capacity();
            offer_steadily(&mut cluster, leader, 2 * capacity, WARM_UP);
            assert_deadlines_hold(&mut cluster, leader, 2 * capacity, capacity);
        }
    }
}

#[test]
fn job_that_begins_with_cheap_commands_has_few_late_answers() {
    let setup = Setup::guide(Bottleneck::Machine, 0);
    let (mut cluster, leader) = setup.start();
    cluster.propose_cheap(leader, 150);
    cluster.propose(leader, 1000);
    let time = cluster.settle();
    let late = Results::of(&cluster.history, setup.deadline).late;
    assert!(late < 100 && time < 3 * SECOND, "{late} answers were late, the last after {time:?}");
}

#[test]
fn lasting_overload_is_not_mistaken_for_distance() {
    let (mut cluster, leader) = Setup::guide(Bottleneck::DiskEntries, 70).start();
    offer_steadily(&mut cluster, leader, 500, 120 * SECOND);
    assert_deadlines_hold(&mut cluster, leader, 500, 250);
}

#[test]
fn limit_follows_the_speed_of_the_disks() {
    let (mut cluster, leader) = Setup::guide(Bottleneck::DiskEntries, 0).start();
    for capacity in [1000, 500, 250, 2000] {
        cluster.flush_time_per_entry = SECOND / capacity;
        offer_steadily(&mut cluster, leader, 3000, WARM_UP);
        assert_deadlines_hold(&mut cluster, leader, 3000, capacity as usize);
    }
}

/// Returns the setup for cheap commands with a deadline of 500 ms.
fn short_deadline(round_trip_ms: u32) -> Setup {
    Setup { deadline: SECOND / 2, ..Setup::guide(Bottleneck::None, round_trip_ms) }
}

#[track_caller]
fn assert_all_are_answered_in_time(cluster: &mut Cluster, leader: usize, rate: usize) {
    let results = measure(cluster, leader, rate, 2 * SECOND);
    assert_eq!([results.refused, results.late, results.unknown], [0; 3]);
}

#[test]
fn distance_refuses_nothing() {
    for round_trip_ms in [70, 125, 200] {
        let (mut cluster, leader) = short_deadline(round_trip_ms).start();
        offer_steadily(&mut cluster, leader, 3000, SECOND);
        assert_all_are_answered_in_time(&mut cluster, leader, 3000);
    }
}

#[test]
fn slow_commands_of_other_clients_do_not_throttle_a_handle() {
    for clients in [30, 60] {
        println!("{clients} clients");
        let (mut cluster, leader) = Setup::guide(Bottleneck::None, 0).start();
        cluster.other_clients = Some(OtherClients::new(clients, 10 * MILLISECOND));
        cluster.run(2 * SECOND);
        offer_steadily(&mut cluster, leader, 100, WARM_UP);
        let Results { in_time, late, refused, unknown, .. } =
            measure(&mut cluster, leader, 100, 4 * MEASURED);
        assert!(50 * refused <= in_time, "{refused} commands were refused, and {in_time} answered");
        assert_eq!([late, unknown], [0; 2]);
    }
}

#[test]
fn longer_commits_are_recognized_under_load() {
    // The last commit is too long for this deadline, so it first passes for an overload.
    for (round_trip_ms, flush_ms, seconds) in [(70, 1, 1), (0, 50, 1), (40, 30, 1), (200, 1, 5)] {
        println!("{round_trip_ms} ms away, flushes of {flush_ms} ms");
        let (mut cluster, leader) = short_deadline(0).start();
        offer_steadily(&mut cluster, leader, 3000, SECOND);
        cluster.links.latency = round_trip_ms * MILLISECOND / 2;
        cluster.flush_time = flush_ms * MILLISECOND;
        offer_steadily(&mut cluster, leader, 3000, seconds * SECOND);
        assert_all_are_answered_in_time(&mut cluster, leader, 3000);
    }
}

/// Lets the flushes that begin in the next moment take 450 ms, which is just too short for an election.
fn stall_flush(cluster: &mut Cluster, leader: usize, rate: usize) {
    let usual = cluster.flush_time;
    cluster.flush_time = 450 * MILLISECOND;
    offer_steadily(cluster, leader, rate, 100 * MILLISECOND);
    cluster.flush_time = usual;
    offer_steadily(cluster, leader, rate, 350 * MILLISECOND);
}

#[test]
fn stalled_flush_closes_the_window_only_briefly() {
    let setup = short_deadline(70);
    let (mut cluster, leader) = setup.start();
    offer_steadily(&mut cluster, leader, 5000, SECOND);
    stall_flush(&mut cluster, leader, 5000);
    offer_steadily(&mut cluster, leader, 5000, setup.deadline);
    assert_all_are_answered_in_time(&mut cluster, leader, 5000);
}

#[test]
fn stalled_flush_is_not_mistaken_for_distance() {
    let setup = Setup { deadline: SECOND, ..Setup::guide(Bottleneck::DiskEntries, 0) };
    let (mut cluster, leader) = setup.start();
    stall_flush(&mut cluster, leader, 200);
    offer_steadily(&mut cluster, leader, 500, WARM_UP);
    assert_deadlines_hold(&mut cluster, leader, 500, 250);
}

#[test]
fn very_slow_disks_keep_deadlines() {
    let (mut cluster, leader) = Setup::guide(Bottleneck::DiskEntries, 0).start();
    cluster.flush_time_per_entry = 200 * MILLISECOND;
    offer_steadily(&mut cluster, leader, 10, 2 * WARM_UP);
    assert_deadlines_hold(&mut cluster, leader, 10, 5);
}

#[test]
fn stalled_flush_does_not_throttle_the_next_burst() {
    for pause in [Duration::ZERO, 60 * SECOND] {
        let (mut cluster, leader) = short_deadline(70).start();
        cluster.flush_time = 200 * MILLISECOND;
        cluster.propose(leader, 1);
        cluster.settle();
        cluster.flush_time = MILLISECOND;
        cluster.run(pause);
        cluster.propose(leader, 1000);
        cluster.settle();
        assert_eq!(cluster.errors.first(), None);
    }
}

#[test]
fn callers_that_wait_for_their_answers_keep_deadlines_when_the_disks_slow_down() {
    let (mut cluster, leader) = Setup::guide(Bottleneck::None, 0).start();
    for round in 0..10 {
        if round == 5 {
            cluster.flush_time_per_entry = 4 * MILLISECOND;
        }
        cluster.propose(leader, 600);
        let time = cluster.settle();
        assert!(round == 5 || time < 2 * SECOND, "round {round} took {time:?}");
    }
}
