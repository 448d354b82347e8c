//! Tests that only a separate step creates a TCP server's directory, and that a new cluster needs all its servers.

use super::tcp_cluster::Cluster;
use super::tcp_divergence::counter;
use raftglass_node::node::tcp::{Failure, Server};
use std::fs;

#[test]
fn start_refuses_a_missing_or_empty_directory_and_creates_nothing() {
    let cluster = Cluster::new("not-created", 1);
    let assert_refused = || {
        let failure = Server::start(cluster.settings(1), counter(0)).unwrap_err();
        let message = failure.to_string();
        assert!(matches!(failure, Failure::NoDisk(_)), "{message}");
        assert!(
            message.contains("`create_directory`") && message.contains("`create_replacement`"),
            "{message}"
        );
    };
    assert_refused();
    assert!(!cluster.data(1).exists());
    fs::create_dir_all(cluster.data(1)).unwrap();
    assert_refused();
    assert_eq!(fs::read_dir(cluster.data(1)).unwrap().count(), 0);
}

#[test]
fn creation_can_be_repeated_until_the_server_has_joined() {
    let mut cluster = Cluster::new("created-again", 2);
    let mut without_peer = cluster.settings(1);
    without_peer.peers.clear();
    without_peer.create_directory().unwrap();
    assert!(matches!(cluster.start(1, counter(0), |_| {}), Some(Failure::Member(..))));
    cluster.settings(1).create_replacement().unwrap();
    assert!(cluster.start(1, counter(0), |_| {}).is_none());
    assert!(matches!(cluster.settings(1).create_directory(), Err(Failure::Directory(_))), "it is running");
    cluster.stop(1);
    cluster.settings(1).create_directory().unwrap();

    (1..=2).for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[1]);
    assert_eq!(cluster.client().ask("add").as_deref(), Ok("1"));
    cluster.stop(1);
    let settings = cluster.settings(1);
    for result in [settings.create_directory(), settings.create_replacement()] {
        assert!(matches!(result, Err(Failure::AlreadyJoined(_))), "{result:?}");
    }
    // The log alone is enough to refuse.
    fs::remove_file(cluster.data(1).join("member")).unwrap();
    assert!(matches!(settings.create_directory(), Err(Failure::AlreadyJoined(_))));
}

#[test]
fn two_new_directories_do_not_outvote_the_server_that_has_the_data() {
    let mut cluster = Cluster::new("two-new", 3);
    (1..=3).for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[3]);
    cluster.client().ask("add").unwrap();
    cluster.wait_until_all_have_met();
    cluster.stop(3);
    [1, 2].into_iter().for_each(|number| cluster.lose_disk(number));
    [1, 2].into_iter().for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.wait_for_log("not joined yet: S1 is waiting for S3");
    cluster.start(3, counter(0), |_| {});
    for number in [1, 2] {
        let failure = cluster.failure(number);
        assert!(matches!(failure, Failure::Lost(..)), "{failure}");
    }
}
