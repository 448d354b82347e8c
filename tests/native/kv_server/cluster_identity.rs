//! Tests that servers and clients reject a server that belongs to another cluster.

use super::client::Client;
use super::cluster::Cluster;
use super::startup::set;
use super::waiting::{PATIENCE, wait_for};
use raftglass::kv::{ClientId, Command};
use std::time::Duration;

pub fn cluster_id(cluster: &Cluster, server: usize) -> String {
    wait_for("a name", || {
        let member = std::fs::read_to_string(cluster.disk(server).join("member")).ok()?;
        Some(member.lines().nth(1)?.strip_prefix("cluster ")?.to_owned())
    })
}

/// Otherwise the other cluster's server would acknowledge entries to a foreign leader, and a write could
/// commit with one copy.
#[test]
fn peer_of_another_cluster_is_rejected_and_logged_on_both_sides() {
    let mut cluster = Cluster::start("named", 3);
    let other = Cluster::start("named-otherwise", 3);
    for cluster in [&cluster, &other] {
        Client::new(ClientId(1), cluster.addresses()).ask(set(1), PATIENCE).expect("an answer");
        let names: Vec<String> = cluster.servers().map(|server| cluster_id(cluster, server)).collect();
        assert!(names.iter().all(|name| *name == names[0]), "{names:?}");
    }
    let (mine, theirs) = (cluster_id(&cluster, 1), cluster_id(&other, 1));
    assert_ne!(mine, theirs);
    cluster.kill(1);
    cluster.link(1, 2).set_target(Some(other.process(2).address));
    cluster.restart(1);
    let refusal = format!(
        "a message for S2 from S1 of S1 S2 S3 in cluster {mine} has reached S2 of S1 S2 S3 in cluster {theirs}"
    );
    cluster
        .process(1)
        .wait_for_log(&format!("S1: handshake with S2 at {} failed: {refusal}", cluster.link(1, 2).address));
    other.process(2).wait_for_log(&refusal);
    // Both clusters keep working independently.
    for cluster in [&cluster, &other] {
        let mut client = Client::new(ClientId(2), cluster.addresses());
        client.ask(set(2), PATIENCE).expect("an answer");
        let get = Command::Get { key: "x".into() };
        assert_eq!(client.ask(get, PATIENCE).as_deref(), Ok("2"));
    }
}

/// Models a container whose address is reassigned to another cluster. Both clusters have a client with the
/// same ID.
#[test]
fn client_rejects_server_of_another_cluster() {
    let (mut ours, theirs) = (Cluster::start("ours", 1), Cluster::start("theirs", 1));
    let mut client = Client::new(ClientId(1), ours.addresses());
    client.ask(set(1), PATIENCE).expect("an answer");
    let mut other = Client::new(ClientId(1), theirs.addresses());
    (5..9).for_each(|value| _ = other.ask(set(value), PATIENCE).expect("an answer"));
    ours.kill(1);
    ours.set_target(1, Some(theirs.process(1).address));
    // On the existing connection, the outcome of the command is unknown.
    client.ask(set(2), Duration::from_millis(500)).expect_err("the server is gone");
    let get = || Command::Get { key: "x".into() };
    for command in [set(2), get()] {
        let refused = client.ask(command, Duration::from_secs(2)).unwrap_err().to_string();
        assert!(
            refused.contains("belongs to cluster") && refused.contains(", expected cluster"),
            "{refused}"
        );
    }
    assert_eq!(other.ask(get(), PATIENCE).as_deref(), Ok("8"));
    ours.restart(1);
    assert_eq!(client.ask(get(), PATIENCE).as_deref(), Ok("1"));
}
