//! Tests on virtual time that clients do not wait longer than necessary.

use super::timed_cluster::Cluster;
use raftglass_node::node::{FollowerRead, FollowerReadBody, Packet, Reply};
use raftglass_raft::{Body, Command, Entry, Index, Message};
use std::time::Duration;

/// A log that takes 20 s to replay at 1 ms per entry.
const LONG_LOG: usize = 20_000;

fn hand_over(cluster: &mut Cluster, leader: usize, successors: [usize; 2]) -> u64 {
    let successors = successors.map(|at| cluster.nodes[at].raft().id());
    cluster.nodes[leader].hand_over(successors, Duration::from_secs(1));
    cluster.run_until(|cluster| !cluster.nodes[leader].is_handing_over())
}

#[test]
fn distant_follower_keeps_up() {
    let (mut cluster, [leader, near, far]) = Cluster::new(1, 0);
    cluster.distance[far] = 49;
    for _ in 0..2000 {
        cluster.nodes[leader].propose_all([(*b"x", 0); 25]).unwrap();
        cluster.run(5);
    }
    cluster.is_cut_off[near] = true;
    assert_eq!(cluster.time_command(), 101, "one round trip");
}

#[test]
fn at_most_16_mib_are_in_flight_to_a_follower() {
    let bytes = |packet: &Packet| match packet {
        Packet::Raft(Message { body: Body::AppendEntries { entries, .. }, .. }) => {
            entries.iter().map(Entry::command_bytes).sum()
        }
        _ => 0,
    };
    for size in [1 << 10, 60 << 10, 4 << 20] {
        let (mut cluster, [leader, _, far]) = Cluster::new(1, 0);
        let batch = vec![(Command::from(vec![0; size]), 0); (1_usize << 20).div_ceil(size)];
        // These acknowledgements open the window beyond its limit.
        for _ in 0..40 {
            cluster.nodes[leader].propose_all(batch.clone()).unwrap();
            cluster.run(10);
        }
        cluster.distance[far] = 200;
        let mut max_in_flight = 0;
        for _ in 0..40 {
            cluster.nodes[leader].propose_all(batch.clone()).unwrap();
            cluster.run(5);
            max_in_flight = max_in_flight.max(cluster.in_flight.values().flatten().map(bytes).sum::<usize>());
        }
        assert!((15 << 20..=16 << 20).contains(&max_in_flight), "{max_in_flight} with commands of {size}");
        // The window also opens again after its entries are lost.
        cluster.in_flight.clear();
        cluster.run_until(|cluster| {
            cluster.nodes[far].raft().log().last() == cluster.nodes[leader].raft().log().last()
        });
    }
}

#[test]
fn deposed_leader_redirects_its_clients_once_it_applies_a_later_term() {
    let (mut cluster, [leader, ..]) = Cluster::new(1, 0);
    cluster.is_cut_off[leader] = true;
    cluster.nodes[leader].propose_all((0..5).map(|client| (*b"x", client))).unwrap();
    cluster.run(3000);
    assert!(!cluster.nodes[leader].raft().is_leader());
    assert_eq!(cluster.replies, [], "stepping down proves nothing");
    cluster.is_cut_off[leader] = false;
    cluster.run(200);
    assert_eq!(cluster.replies, [0, 1, 2, 3, 4].map(|client| (client, Reply::Redirect(None))));
}

#[test]
fn deposed_leader_answers_commands_that_its_successor_commits() {
    let (mut cluster, [leader, ..]) = Cluster::new(1, 0);
    cluster.nodes[leader].propose(*b"replicated", 0);
    cluster.run(1);
    cluster.is_cut_off[leader] = true;
    cluster.nodes[leader].propose_all([(*b"lost", 1), (*b"lost", 2)]);
    cluster.run(3000);
    cluster.is_cut_off[leader] = false;
    cluster.run(200);
    assert_eq!(
        cluster.replies,
        [(0, Reply::Done(())), (1, Reply::Redirect(None)), (2, Reply::Redirect(None))]
    );
}

#[test]
fn reads_of_one_turn_share_a_round() {
    let (mut cluster, [leader, follower, _]) = Cluster::new(1, 0);
    // A follower sends one request for its first read, and one for all others.
    for (server, packets) in [(leader, 4), (follower, 8)] {
        (cluster.packets_sent, cluster.replies) = (0, Vec::new());
        (0..1000).for_each(|client| cluster.nodes[server].read(client));
        cluster.run(10);
        assert!(cluster.replies.iter().cloned().eq((0..1000).map(|client| (client, Reply::Read))));
        assert_eq!(cluster.packets_sent, packets);
    }
}

#[test]
fn read_does_not_join_a_round_that_has_begun() {
    for (position, first_reply) in [(0, 2), (1, 4)] {
        let (mut cluster, servers) = Cluster::new(1, 0);
        let server = servers[position];
        cluster.nodes[server].read(1);
        cluster.run(first_reply);
        cluster.nodes[server].read(2);
        cluster.run(1);
        assert_eq!(cluster.replies, [(1, Reply::Read)]);
        cluster.run(5);
        assert_eq!(cluster.replies, [(1, Reply::Read), (2, Reply::Read)]);
    }
}

#[test]
fn consecutive_start_ids_do_not_share_read_ids() {
    let (mut cluster, [_, follower, _]) = Cluster::new(1, 0);
    let mut late_replies = Vec::new();
    for start_id in 0..4 {
        cluster.restart(follower, 0);
        cluster.nodes[follower].set_start_id(start_id);
        cluster.run(200);
        let node = &mut cluster.nodes[follower];
        (0..5).for_each(|client| node.read(client));
        late_replies.iter().cloned().for_each(|reply| node.receive(reply));
        assert_eq!(node.turn(), Ok(Vec::new()));
        for packet in &node.host().sent {
            let Packet::ReadIndex(FollowerRead { from, to, read, .. }) = *packet else { continue };
            let body = FollowerReadBody::Reply(Index(0));
            late_replies.push(Packet::ReadIndex(FollowerRead { from: to, to: from, read, body }));
        }
    }
    assert_eq!(late_replies.len(), 8);
}

#[test]
fn host_may_sleep_only_when_no_work_is_pending() {
    let (mut cluster, [leader, follower, _]) = Cluster::new(1, 0);
    cluster.nodes[leader].read(0);
    cluster.nodes[follower].propose(*b"x", 0);
    for server in [leader, follower] {
        let node = &mut cluster.nodes[server];
        assert_eq!(node.sleep_duration(), Some(Duration::ZERO));
        node.turn().unwrap();
        assert!(node.sleep_duration() > Some(Duration::ZERO));
    }
}

#[test]
fn backlog_counts_down_from_the_whole_log() {
    let (mut cluster, [_, follower, _]) = Cluster::new(1, 500);
    assert_eq!(cluster.nodes[follower].backlog(), 0);
    cluster.restart(follower, 1);
    assert_eq!(cluster.nodes[follower].backlog(), 501);
    cluster.run(300);
    assert!((200..300).contains(&cluster.nodes[follower].backlog()));
    cluster.run(300);
    assert_eq!(cluster.nodes[follower].backlog(), 0);
}

#[test]
fn leader_hands_over_to_the_server_that_is_ready() {
    for (seed, (entries, cost, pause)) in
        (1..).zip([(LONG_LOG, 1, 0), (LONG_LOG, 1, 500), (300, 50, 0), (300, 50, 500)])
    {
        let (mut cluster, [leader, restarted, ready]) = Cluster::new(seed, entries);
        cluster.restart(restarted, cost);
        cluster.run(pause);
        let handover = hand_over(&mut cluster, leader, [restarted, ready]);
        assert_eq!(cluster.leader(), Some(ready), "seed {seed}");
        cluster.is_cut_off[leader] = true;
        let outage = handover + cluster.time_command();
        assert!(outage < 400, "seed {seed}: {outage} ms");
    }
}

#[test]
fn short_backlog_does_not_delay_a_handover() {
    let (mut cluster, [leader, first, second]) = Cluster::new(1, 0);
    for _ in 0..20 {
        cluster.run(1);
        cluster.nodes[leader].propose_all([(*b"x", 0); 50]);
    }
    assert!(hand_over(&mut cluster, leader, [first, second]) < 10);
    assert_eq!(cluster.leader(), Some(first));
}

#[test]
fn handover_ends_at_its_timeout_if_no_server_is_ready() {
    let (mut cluster, [leader, first, second]) = Cluster::new(1, LONG_LOG);
    cluster.restart(first, 1);
    cluster.restart(second, 1);
    assert_eq!(hand_over(&mut cluster, leader, [first, second]), 1000);
    assert!(cluster.time_command() < 50, "the leader accepts commands again");
}

#[test]
fn server_with_a_backlog_lets_the_ready_one_win_after_a_crash() {
    for seed in 1..=20 {
        let (mut cluster, [leader, restarted, ready]) = Cluster::new(seed, LONG_LOG);
        cluster.restart(restarted, 1);
        cluster.run(seed % 2 * 500);
        cluster.is_cut_off[leader] = true;
        let outage = cluster.time_command();
        assert_eq!(cluster.leader(), Some(ready), "seed {seed}");
        assert!(outage < 2000, "seed {seed}: {outage} ms");
    }
}

#[test]
fn server_with_a_backlog_wins_if_no_other_can() {
    let (mut cluster, [leader, restarted, outdated]) = Cluster::new(1, LONG_LOG);
    cluster.restart(restarted, 1);
    cluster.is_cut_off[outdated] = true;
    cluster.time_command();
    (cluster.is_cut_off[leader], cluster.is_cut_off[outdated]) = (true, false);
    assert!(cluster.run_until(|cluster| cluster.leader() == Some(restarted)) < 4100);
    assert!(cluster.nodes[restarted].backlog() > 10_000);
}
