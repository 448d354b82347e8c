//! Tests with missing or replaced files: a used disk is never mistaken for a new one, and a new one can
//! always start.

use super::client::Client;
use super::cluster::Cluster;
use super::process::{Process, place, prepare, program};
use super::startup::{SingleServer, client, set};
use super::waiting::PATIENCE;
use raftglass::kv::{ClientId, Command};
use std::fs;
use std::path::Path;
use std::time::Duration;

fn get(server: &Process) -> String {
    client(server, 9).ask(Command::Get { key: "x".into() }, PATIENCE).expect("an answer")
}

fn file_names(folder: &Path) -> Vec<String> {
    let files = fs::read_dir(folder).expect("a folder");
    let mut file_names: Vec<_> = files.map(|file| file.unwrap().file_name().into_string().unwrap()).collect();
    file_names.sort();
    file_names
}

/// Copies the files in `from` to the directory `to`.
fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for name in file_names(from) {
        fs::copy(from.join(&name), to.join(&name)).expect("a copy");
    }
}

#[test]
fn a_server_whose_log_is_gone_does_not_start() {
    let single = SingleServer::new("log-gone");
    let server = single.start();
    client(&server, 1).ask(set(7), PATIENCE).expect("an answer");
    server.kill();
    let log = single.data().join("log");
    let contents = fs::read(&log).expect("all of the disk");
    fs::remove_file(&log).expect("it is there");
    let remaining = file_names(&single.data());
    for _ in 0..2 {
        let log_text = single.start_error();
        for part in [&*log.to_string_lossy(), "is missing or empty", "Restore the latest", "remove "] {
            assert!(log_text.contains(part), "{part} in {log_text}");
        }
        assert_eq!(file_names(&single.data()), remaining, "nothing has been written");
    }
    fs::write(&log, "").expect("it can be written");
    assert!(single.start_error().contains("is missing or empty"));
    fs::write(&log, contents).expect("it can be written");
    let server = single.start();
    assert_eq!(get(&server), "7");
    server.kill();

    fs::remove_dir_all(single.data()).expect("it is there");
    single.create().expect("a new directory");
    let server = single.start();
    server.wait_for_log("starting as a new server");
    assert_eq!(get(&server), "not found", "as was wanted");
}

/// An operator might restore a lost log from another server, but that lacks the entries that only this server
/// acknowledged.
#[test]
fn a_server_does_not_start_with_the_log_of_another() {
    let single = SingleServer::new("log-of-another");
    let server = single.start();
    client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
    server.kill();
    let (other, log_path) = (single.0.join("S2"), single.0.join("journal"));
    let mut command = std::process::Command::new(program());
    command.args(["--id", "2", "--listen", "127.0.0.1:0", "--data"]).arg(&other);
    let server = Process::start_new(&mut command, &log_path);
    client(&server, 1).ask(set(2), PATIENCE).expect("an answer");
    server.kill();
    let log = single.data().join("log");
    let mine = fs::read(&log).expect("its own");
    fs::copy(other.join("log"), &log).expect("a copy");
    let log_text = single.start_error();
    assert!(log_text.contains(&format!("{} belongs to S2.", log.display())), "{log_text}");
    fs::write(&log, mine).expect("it can be written");
    assert_eq!(get(&single.start()), "1");
}

/// The follower has lost its newer entries, although it looks as if it had only been killed.
#[test]
fn a_leader_notices_that_a_follower_has_an_older_copy_of_its_disk() {
    let mut cluster = Cluster::start("forgetful", 3);
    let mut connection = Client::new(ClientId(1), cluster.addresses());
    let (follower, other, leader) = (1, 2, 3);
    let lost = format!("S{leader}: S{follower} has lost entries that it had acknowledged");
    let copied = cluster.disk(follower).with_extension("older");
    connection.ask(set(1), PATIENCE).expect("an answer");
    cluster.converged();
    cluster.kill(follower);
    copy(&cluster.disk(follower), &copied);
    cluster.restart(follower);
    // Without the third server, the reply shows that the leader has the follower's acknowledgement.
    cluster.kill(other);
    connection.ask(set(2), PATIENCE).expect("an answer");
    cluster.restart(other);
    cluster.converged();
    assert!(!cluster.process(leader).server_log().contains(&lost), "it has its disk");
    cluster.kill(follower);
    copy(&copied, &cluster.disk(follower));
    cluster.restart(follower);
    cluster.process(leader).wait_for_log(&lost);
    cluster.converged();
}

/// Together with a lagging server, it would form a majority that lacks the entries that the other two
/// acknowledged.
#[test]
fn server_with_lost_directory_does_not_start_as_new() {
    let mut cluster = Cluster::start_with_elections("emptied", 3);
    let mut connection = Client::new(ClientId(1), cluster.addresses());
    connection.ask(set(1), PATIENCE).expect("an answer");
    cluster.converged();
    // With S1 as the leader, S3 may never have received a message from S2.
    cluster.kill(1);
    connection.ask(set(1), PATIENCE).expect("S2 and S3 are a majority");
    cluster.restart(1);
    cluster.converged();
    cluster.kill(3);
    connection.ask(set(2), PATIENCE).expect("an answer");
    cluster.kill(1);
    cluster.kill(2);
    fs::remove_dir_all(cluster.disk(2)).expect("it is there");
    cluster.restart(3);
    cluster.prepare("create", 2);
    let log_text = cluster.start_error(2);
    assert!(
        log_text.contains("contains no Raft state, but S3 already knows this server. Is it mounted"),
        "{log_text}"
    );

    // As a replacement, S2 waits for S1, and votes again only once it has caught up.
    cluster.prepare("replace", 2);
    cluster.restart(2);
    let without_quorum = connection.ask(set(3), Duration::from_secs(2));
    assert!(without_quorum.is_err(), "{without_quorum:?}");
    cluster.restart(1);
    let value = connection.ask(Command::Get { key: "x".into() }, PATIENCE);
    assert!(["2", "3"].contains(&&*value.expect("an answer")), "nothing that was acknowledged is lost");
    cluster.process(2).wait_for_log("caught up after replacement; voting again");
    cluster.converged();
    cluster.kill(1);
    connection.ask(set(4), PATIENCE).expect("S2 votes");
    cluster.kill(2);
    cluster.restart(2);
    assert_eq!(connection.ask(Command::Get { key: "x".into() }, PATIENCE).as_deref(), Ok("4"));
}

#[test]
fn a_server_that_starts_for_the_first_time_later_than_the_others_joins_them() {
    let mut cluster = Cluster::start("later", 3);
    let mut connection = Client::new(ClientId(1), cluster.addresses());
    // Without S2, the reply shows that the entry is on the disk of S1, which can thus win the later election.
    cluster.kill(2);
    connection.ask(set(1), PATIENCE).expect("an answer");
    cluster.restart(2);
    cluster.converged();
    cluster.kill(3);
    fs::remove_dir_all(cluster.disk(3)).expect("it is there");
    // Mark S3 as never contacted in the member files of the others.
    for server in [1, 2] {
        cluster.kill(server);
        let member = cluster.disk(server).join("member");
        let log_text = fs::read_to_string(&member).expect("it is there");
        let met: String = log_text
            .lines()
            .filter(|line| !line.starts_with("not met"))
            .map(|line| format!("{line}\n"))
            .collect();
        fs::write(member, format!("{met}not met S3\n")).expect("it can be written");
        cluster.restart(server);
    }
    cluster.prepare("create", 3);
    cluster.restart(3);
    cluster.process(3).wait_for_log("starting as a new server");
    cluster.elect(1);
    assert_eq!(connection.ask(Command::Get { key: "x".into() }, PATIENCE).as_deref(), Ok("1"));
    cluster.converged();
}

/// Starts the server as one of three without peers, so that it writes only its initial state. Then removes
/// that state, and asserts that the next start fails.
fn assert_missing_state_is_detected(single: &SingleServer) {
    let mut command = single.command();
    command.args(["--peers", "2=127.0.0.1:1,3=127.0.0.1:1"]);
    let log_path = single.0.join("journal");
    Process::start(&mut command, &log_path).kill();
    // The first write migrates a disk from the older format.
    let file = ["log", "state"].map(|name| single.data().join(name)).into_iter().find(|file| file.exists());
    fs::remove_file(file.expect("a first state")).expect("it is there");
    let (status, log_text) = Process::try_start(&mut command, &log_path).err().expect("it does not start");
    assert!(status.code() == Some(1) && log_text.contains("is missing or empty"), "{log_text}");
}

/// Covers each set of files that a kill or power loss can leave behind during a creation, and during the first start
/// of an earlier release, which wrote `member` first.
#[test]
fn interrupted_creation_can_be_repeated() {
    let new: [&[(&str, &str)]; 9] = [
        &[],
        &[("lock", "")],
        &[("lock", ""), ("log.raftglass-temp", "raftglass lo")],
        &[("lock", ""), ("member.raftglass-temp", "S1 o")],
        &[("lock", ""), ("member", "S1 of S1\nnew\n")],
        &[("lock", ""), ("member", "S1 of S1\n")],
        &[("lock", ""), ("member", "S1 of S1\n"), ("log.new", "raftglass lo")],
        &[("lock", ""), ("member", "S1 of S1\n"), ("state.new", "raftglass di")],
        &[("lock", ""), ("member", "\u{feff}S1 of S1\r\n")],
    ];
    for files in new {
        let single = SingleServer(place("cut-off"));
        fs::create_dir_all(single.data()).expect("a folder");
        for (name, text) in files {
            fs::write(single.data().join(name), text).expect("it can be written");
        }
        if !single.data().join("member").exists() {
            assert!(single.start_error().contains("`kv_server create`"), "{files:?}");
            single.create().expect("it can be repeated");
        }
        let server = single.start();
        client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
        server.kill();
        fs::remove_file(single.data().join("log")).expect("it is there");
        assert!(single.start_error().contains("is missing or empty"), "{files:?}");
    }
}

#[test]
fn a_log_without_its_member_file_is_an_interrupted_creation() {
    let single = SingleServer::new("before-member");
    fs::remove_file(single.data().join("member")).expect("it is there");
    assert!(single.start_error().contains("`kv_server create`"));
    single.create().expect("it can be repeated");
    single.start().kill();
}

/// A creation makes the lock file first, so it cannot leave only the member file.
#[test]
fn a_directory_with_nothing_but_its_member_file_has_lost_its_disk() {
    let single = SingleServer::new("member-alone");
    single.start().kill();
    for name in ["lock", "log", "state"] {
        fs::remove_file(single.data().join(name)).expect("it is there");
    }
    for _ in 0..2 {
        let log_text = single.start_error();
        assert!(log_text.contains("contains no Raft state. Is it mounted"), "{log_text}");
    }
}

/// Directories of the first release have no marker that distinguishes them from new ones. They get one when
/// opened.
#[test]
fn loss_of_first_release_disk_is_detected_after_opening() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/disks");
    for disk in ["never-written", "few", "many"] {
        let single = SingleServer(place("first-release"));
        copy(&released.join(disk).join("S1"), &single.data());
        assert_missing_state_is_detected(&single);
    }
}

#[test]
fn server_log_names_the_subcommands() {
    let single = SingleServer(place("subcommands"));
    prepare("replace", &single.command()).expect("a new directory");
    let server = single.start();
    server.wait_for_log("repeat `kv_server replace` with its peers");
    server.wait_for_log("run `kv_server create`");
}

/// An empty mount point looks like a new directory.
#[test]
fn a_server_does_not_start_without_its_disk() {
    let single = SingleServer(place("not-created"));
    let log_text = single.start_error();
    assert!(
        log_text.contains("`kv_server create`") && log_text.contains("`kv_server replace`"),
        "{log_text}"
    );
    single.create().expect("a new directory");
    let server = single.start();
    client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
    server.kill();
    assert!(single.create().unwrap_err().contains("Start the server without this step"));
    assert_eq!(get(&single.start()), "1");
}
