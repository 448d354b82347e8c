//! Makes mistakes at a first start or a replacement, and follows the messages until the cluster runs.

use super::id;
use super::tcp_cluster::Cluster;
use super::tcp_divergence::counter;
use super::tcp_replacement::{assert_count, running, start};
use raftglass_node::node::tcp::Settings;
use std::fmt::Display;
use std::fs;

const EMPTY_AND_CREATE: &str = "empty its directory, and run `create_directory`";

#[track_caller]
fn assert_advises(message: impl Display, advice: &str) {
    let message = message.to_string();
    assert!(message.contains(advice), "{message}");
}

fn create_again(cluster: &mut Cluster, number: u8) {
    cluster.lose_disk(number);
    cluster.settings(number).create_directory().unwrap();
    start(cluster, number);
}

fn assert_runs(cluster: &Cluster) {
    cluster.elect(&[1]);
    assert_eq!(cluster.client().ask("add").as_deref(), Ok("1"));
    for number in 1..=cluster.addresses().len() as u8 {
        assert_count(cluster, number, "1");
        cluster.wait_for_status(number, " ready");
    }
}

/// Starts S3 of a new cluster, and S2 with the address of `other`'s S1.
fn start_with_a_wrong_address(test: &str, other: &Cluster) -> Cluster {
    let mut cluster = Cluster::new(test, 3);
    start(&mut cluster, 3);
    cluster.start(2, counter(0), |settings| _ = settings.peers.insert(id(1), other.addresses()[0].clone()));
    cluster
}

#[test]
fn address_of_a_running_cluster_only_needs_to_be_corrected() {
    let other = running("stranger-whole");
    let mut cluster = start_with_a_wrong_address("wrong-address", &other);
    assert_advises(cluster.wait_for_log("another S2 is connected to it"), "Correct this address");
    cluster.wait_for_status(2, "waiting for S1 before it can join");
    [2, 1].into_iter().for_each(|number| start(&mut cluster, number));
    assert_runs(&cluster);
}

#[test]
fn both_pieces_of_advice_lead_out_after_another_cluster_has_claimed_the_server() {
    let mut other = running("stranger-without-s2");
    other.stop(2);
    for (test, tries_replacement) in [("claimed", false), ("claimed-and-replaced", true)] {
        let mut cluster = start_with_a_wrong_address(test, &other);
        let refusal = cluster.failure(2);
        start(&mut cluster, 1);
        if tries_replacement {
            assert_advises(refusal, "If the data is permanently lost, run `create_replacement`");
            cluster.settings(2).create_replacement().unwrap();
            start(&mut cluster, 2);
            assert_advises(cluster.wait_for_log("S2 cannot replace"), EMPTY_AND_CREATE);
        } else {
            assert_advises(
                refusal,
                "correct that address or stop that cluster, empty the directory, and run `create_directory`",
            );
        }
        create_again(&mut cluster, 2);
        assert_runs(&cluster);
    }
}

#[test]
fn replacements_in_a_new_cluster_are_told_to_create_their_directories() {
    for replaced in [&[3][..], &[1, 2, 3]] {
        let mut cluster = Cluster::new(&format!("new-with-{}-replaced", replaced.len()), 3);
        replaced.iter().for_each(|number| cluster.settings(*number).create_replacement().unwrap());
        (1..=3).for_each(|number| start(&mut cluster, number));
        for number in 1..=3 {
            let state =
                if replaced.contains(&number) { "cannot replace" } else { "is waiting for S3, whose data" };
            assert_advises(cluster.wait_for_log(&format!("S{number} {state}")), EMPTY_AND_CREATE);
        }
        replaced.iter().for_each(|number| create_again(&mut cluster, *number));
        assert_runs(&cluster);
    }
}

#[test]
fn replacement_without_peers_is_told_to_create_its_directory() {
    let mut cluster = Cluster::new("lone-replacement", 1);
    cluster.settings(1).create_replacement().unwrap();
    start(&mut cluster, 1);
    assert_advises(cluster.wait_for_log("it has no peers"), "run `create_directory`");
    cluster.stop(1);
    cluster.settings(1).create_directory().unwrap();
    start(&mut cluster, 1);
    assert_runs(&cluster);
}

#[test]
fn server_that_has_run_without_its_peers_is_told_to_move_its_directory_away() {
    let mut cluster = Cluster::new("forgotten-peers", 3);
    let without_peers = |settings: &mut Settings| settings.peers.clear();
    cluster.start(1, counter(0), without_peers);
    cluster.wait_for_status(1, " ready");
    let advice = "move the directory away, and run `create_directory`";
    assert_advises(cluster.start(1, counter(0), |_| {}).unwrap(), advice);
    assert_advises(cluster.settings(1).create_directory().unwrap_err(), advice);
    fs::rename(cluster.data(1), cluster.data(1).with_extension("away")).unwrap();
    cluster.settings(1).create_directory().unwrap();
    (1..=3).for_each(|number| start(&mut cluster, number));
    assert_runs(&cluster);
}

#[test]
fn replacement_that_was_created_with_wrong_peers_is_told_to_repeat_that_step() {
    let mut cluster = running("replaced-without-peers");
    cluster.lose_disk(3);
    let mut without_peers = cluster.settings(3);
    without_peers.peers.clear();
    without_peers.create_replacement().unwrap();
    assert_advises(cluster.start(3, counter(0), |_| {}).unwrap(), "or `create_replacement` with them");
    cluster.settings(3).create_replacement().unwrap();
    start(&mut cluster, 3);
    cluster.elect(&[1]);
    cluster.wait_for_status(3, " ready");
    assert_count(&cluster, 3, "1");
}
