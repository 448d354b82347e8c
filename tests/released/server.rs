//! The data directories that `kv_server` wrote in earlier releases.

use super::client::Client;
use super::cluster::Cluster;
use super::process::place;
use super::waiting::PATIENCE;
use raftglass::kv::{ClientId, Command};
use std::fs;
use std::path::{Path, PathBuf};

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/disks").join(name)
}

/// Replaces the directory `to` with a copy of `from`.
fn copy_directory(from: &Path, to: &Path) {
    let _ = fs::remove_dir_all(to);
    fs::create_dir(to).unwrap();
    for file in fs::read_dir(from).unwrap().map(Result::unwrap) {
        fs::copy(file.path(), to.join(file.file_name())).unwrap();
    }
}

/// Opens copies of the directories of S1 to S3, and returns the running cluster.
fn assert_goes_on(name: &str) -> Cluster {
    let released = fixture(name);
    let data = place(&format!("released-{name}"));
    for server in ["S1", "S2", "S3"] {
        copy_directory(&released.join(server), &data.join(server));
    }
    // A key and what it held, a line each.
    let answers = fs::read_to_string(released.join("answers")).unwrap();
    let mut cluster = Cluster::start_on(data, 3);
    let mut client = Client::new(ClientId(1), cluster.addresses());
    let mut get = |key: &str| client.ask(Command::Get { key: key.into() }, PATIENCE).unwrap();
    for (key, held) in answers.lines().map(|line| line.split_once('\t').expect("a tab")) {
        assert_eq!(get(key), held, "{name}: {key}");
    }
    // Long enough for a block of the log to become full.
    for number in 1..=70 {
        client.ask(Command::Set { key: "today".into(), value: number.to_string() }, PATIENCE).unwrap();
    }
    cluster.servers().for_each(|server| cluster.kill(server));
    cluster.servers().for_each(|server| cluster.restart(server));
    assert_eq!(client.ask(Command::Get { key: "today".into() }, PATIENCE).unwrap(), "70");
    cluster.converged();
    let member = fs::read_to_string(cluster.disk(1).join("member")).unwrap();
    assert!(member.contains("\ncluster "), "its cluster has a name now: {member}");
    // A rollback needs the file unchanged.
    for server in 1..=3 {
        if let Ok(upgrade) = fs::read_to_string(released.join(format!("S{server}/upgrade"))) {
            let current = fs::read_to_string(cluster.disk(server).join("upgrade")).unwrap();
            assert_eq!(current, upgrade, "{name}: S{server}");
        }
    }
    cluster
}

#[test]
fn full_blocks_and_a_server_that_was_away_go_on() {
    assert_goes_on("many");
}

#[test]
fn a_log_within_its_first_block_goes_on() {
    assert_goes_on("few");
}

/// As the server wrote it when its disk had just become one file.
#[test]
fn a_log_file_goes_on() {
    assert_goes_on("log-file");
}

/// Written by the third release: the second format of `log`, and a cluster name.
#[test]
fn directories_of_a_named_cluster_open() {
    assert_goes_on("named-cluster");
}

/// Written by release 0.2.0, whose servers record the peers that they have met.
#[test]
fn directories_of_release_0_2_open() {
    assert_goes_on("met-peers");
}

/// The directories of release 0.2.0 after release 0.4.0 has served them, and added the file `upgrade`.
#[test]
fn directories_upgraded_by_release_0_4_open() {
    assert_goes_on("upgraded");
}

/// They have been started and have neither voted nor stood for election.
#[test]
fn directories_in_which_nothing_was_written_go_on() {
    assert_goes_on("never-written");
}

/// Created by release 0.10.0, and never started.
#[test]
fn newly_created_directories_form_a_cluster() {
    assert_goes_on("created");
}

/// Release 0.10.0 has created the directory of S3 for a lost disk, and has not started it.
#[test]
fn a_created_replacement_joins() {
    assert_goes_on("replacement");
}

/// The servers were killed, S3 before the last two commands, so their logs end with zeros.
#[test]
fn padded_logs_of_killed_servers_open() {
    assert_goes_on("padded");
}

/// S3 has replaced the directory `S3-old`. In a second incident, the directory `S1-diverged` has recorded a stop.
#[test]
fn admission_terms_and_a_recorded_stop_still_refuse_their_directories() {
    let mut cluster = assert_goes_on("admitted");
    for (server, directory, refusal) in
        [(3, "S3-old", "was replaced"), (1, "S1-diverged", "Another server has lost data")]
    {
        cluster.kill(server);
        copy_directory(&fixture("admitted").join(directory), &cluster.disk(server));
        let log = cluster.start_error(server);
        assert!(log.contains(refusal) && !log.contains("unknown files"), "{log}");
    }
}
