//! Two clusters, and a server that was given the address of one of the other's.

use super::client::Client;
use super::cluster::Cluster;
use super::starting::set;
use super::waiting::{PATIENCE, wait_for};
use raftglass::kv::{ClientId, Command};
use std::time::Duration;

fn name(cluster: &Cluster, server: usize) -> String {
    wait_for("a name", || {
        let member = std::fs::read_to_string(cluster.disk(server).join("member")).ok()?;
        Some(member.lines().nth(1)?.strip_prefix("cluster ")?.to_owned())
    })
}

/// It would acknowledge to one leader what it has got from the other: a write with one copy.
#[test]
fn a_server_with_a_wrong_port_in_its_list_is_refused_and_named_on_both_sides() {
    let mut cluster = Cluster::start("named", 3);
    let other = Cluster::start("named-otherwise", 3);
    for cluster in [&cluster, &other] {
        Client::new(ClientId(1), cluster.addresses()).ask(set(1), PATIENCE).expect("an answer");
        let names: Vec<String> = cluster.servers().map(|server| name(cluster, server)).collect();
        assert!(names.iter().all(|name| *name == names[0]), "{names:?}");
    }
    let (mine, theirs) = (name(&cluster, 1), name(&other, 1));
    assert_ne!(mine, theirs);
    cluster.kill(1);
    cluster.cable(1, 2).set_target(Some(other.process(2).address));
    cluster.restart(1);
    let refusal = format!(
        "a message for S2 from S1 of S1 S2 S3 in cluster {mine} has reached S2 of S1 S2 S3 in cluster {theirs}"
    );
    cluster
        .process(1)
        .says(&format!("S1: handshake with S2 at {} failed: {refusal}", cluster.cable(1, 2).address));
    other.process(2).says(&refusal);
    // Both go on, each by itself.
    for cluster in [&cluster, &other] {
        let mut client = Client::new(ClientId(2), cluster.addresses());
        client.ask(set(2), PATIENCE).expect("an answer");
        let get = Command::Get { key: "x".into() };
        assert_eq!(client.ask(get, PATIENCE).as_deref(), Ok("2"));
    }
}

/// As where the address of a container was given to another one. Both clusters have a client of this name.
#[test]
fn what_another_cluster_answers_is_no_answer() {
    let (mut ours, theirs) = (Cluster::start("ours", 1), Cluster::start("theirs", 1));
    let mut asking = Client::new(ClientId(1), ours.addresses());
    asking.ask(set(1), PATIENCE).expect("an answer");
    let mut other = Client::new(ClientId(1), theirs.addresses());
    (5..9).for_each(|value| _ = other.ask(set(value), PATIENCE).expect("an answer"));
    ours.kill(1);
    ours.set_target(1, Some(theirs.process(1).address));
    // On the connection that it had, nobody can say what became of it.
    asking.ask(set(2), Duration::from_millis(500)).expect_err("the server is gone");
    let get = || Command::Get { key: "x".into() };
    for command in [set(2), get()] {
        let refused = asking.ask(command, Duration::from_secs(2)).unwrap_err().to_string();
        assert!(
            refused.contains("belongs to cluster") && refused.contains(", expected cluster"),
            "{refused}"
        );
    }
    assert_eq!(other.ask(get(), PATIENCE).as_deref(), Ok("8"));
    ours.restart(1);
    assert_eq!(asking.ask(get(), PATIENCE).as_deref(), Ok("1"));
}
