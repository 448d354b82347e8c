//! Disks of which something is gone: one that has been used is not taken for a new one, and a new one stands in nobody's
//! way.

use super::client::Client;
use super::cluster::Cluster;
use super::process::{Process, program};
use super::starting::{Alone, client, set};
use super::waiting::PATIENCE;
use raftglass::kv::{ClientId, Command};
use std::fs;
use std::path::Path;
use std::time::Duration;

fn get(server: &Process) -> String {
    client(server, 9).ask(Command::Get { key: "x".into() }, PATIENCE).expect("an answer")
}

fn names(folder: &Path) -> Vec<String> {
    let files = fs::read_dir(folder).expect("a folder");
    let mut names: Vec<_> = files.map(|file| file.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

/// Copies the files of a folder to where the server has its disk.
fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for name in names(from) {
        fs::copy(from.join(&name), to.join(&name)).expect("a copy");
    }
}

#[test]
fn a_server_whose_log_is_gone_does_not_start() {
    let alone = Alone::new("log-gone");
    let server = alone.start();
    client(&server, 1).ask(set(7), PATIENCE).expect("an answer");
    server.kill();
    let log = alone.data().join("log");
    let whole = fs::read(&log).expect("all of the disk");
    fs::remove_file(&log).expect("it is there");
    let left = names(&alone.data());
    for _ in 0..2 {
        let said = alone.refusal();
        for part in [&*log.to_string_lossy(), "is missing or empty", "Restore the latest", "remove "] {
            assert!(said.contains(part), "{part} in {said}");
        }
        assert_eq!(names(&alone.data()), left, "nothing has been written");
    }
    fs::write(&log, "").expect("it can be written");
    assert!(alone.refusal().contains("is missing or empty"));
    fs::write(&log, whole).expect("it can be written");
    let server = alone.start();
    assert_eq!(get(&server), "7");
    server.kill();

    fs::remove_dir_all(alone.data()).expect("it is there");
    let server = alone.start();
    server.says("starting as a new server");
    assert_eq!(get(&server), "not found", "as was wanted");
}

/// Who has lost a log may take another server's for the same: it lacks what only this one has acknowledged.
#[test]
fn a_server_does_not_start_with_the_log_of_another() {
    let alone = Alone::new("log-of-another");
    let server = alone.start();
    client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
    server.kill();
    let (other, journal) = (alone.0.join("S2"), alone.0.join("journal"));
    let mut command = std::process::Command::new(program());
    command.args(["--id", "2", "--listen", "127.0.0.1:0", "--data"]).arg(&other);
    let server = Process::start(&mut command, &journal);
    client(&server, 1).ask(set(2), PATIENCE).expect("an answer");
    server.kill();
    let log = alone.data().join("log");
    let mine = fs::read(&log).expect("its own");
    fs::copy(other.join("log"), &log).expect("a copy");
    let said = alone.refusal();
    assert!(said.contains(&format!("{} belongs to S2.", log.display())), "{said}");
    fs::write(&log, mine).expect("it can be written");
    assert_eq!(get(&alone.start()), "1");
}

/// What it had since then is gone, though the server looks as if it had just been killed.
#[test]
fn a_leader_notices_that_a_follower_has_an_older_copy_of_its_disk() {
    let mut cluster = Cluster::start("forgetful", 3);
    let mut asking = Client::new(ClientId(1), cluster.addresses());
    asking.ask(set(1), PATIENCE).expect("an answer");
    cluster.converged();
    let leader = cluster.leader();
    let follower = leader % 3 + 1;
    let copied = cluster.disk(follower).with_extension("older");
    cluster.kill(follower);
    copy(&cluster.disk(follower), &copied);
    cluster.restart(follower);
    asking.ask(set(2), PATIENCE).expect("an answer");
    cluster.converged();
    let lost = format!("S{leader}: S{follower} has lost entries that it had acknowledged");
    assert!(!cluster.process(leader).journal().contains(&lost), "it has its disk");
    cluster.kill(follower);
    copy(&copied, &cluster.disk(follower));
    cluster.restart(follower);
    cluster.process(leader).says(&lost);
    cluster.converged();
}

/// With a server that lags it would be a majority that knows nothing of what the two others have acknowledged.
#[test]
fn a_server_whose_directory_is_gone_does_not_begin_as_a_new_one() {
    let mut cluster = Cluster::start("emptied", 3);
    let mut asking = Client::new(ClientId(1), cluster.addresses());
    asking.ask(set(1), PATIENCE).expect("an answer");
    cluster.converged();
    // With S1 as the leader, S3 may never have heard from S2.
    cluster.kill(1);
    asking.ask(set(1), PATIENCE).expect("S2 and S3 are a majority");
    cluster.restart(1);
    cluster.converged();
    cluster.kill(3);
    asking.ask(set(2), PATIENCE).expect("an answer");
    cluster.kill(1);
    cluster.kill(2);
    fs::remove_dir_all(cluster.disk(2)).expect("it is there");
    cluster.restart(3);
    let said = cluster.refusal(2);
    assert!(
        said.contains("contains no Raft state, but S3 already knows this server. Is it mounted"),
        "{said}"
    );

    // For good: it waits for S1, and takes part again once it has all that S1 has.
    cluster.restart_with(2, &["--replace"]);
    let lonely = asking.ask(set(3), Duration::from_secs(2));
    assert!(lonely.is_err(), "{lonely:?}");
    cluster.restart(1);
    let value = asking.ask(Command::Get { key: "x".into() }, PATIENCE);
    assert!(["2", "3"].contains(&&*value.expect("an answer")), "nothing that was acknowledged is lost");
    cluster.process(2).says("caught up after replacement; voting again");
    cluster.converged();
    cluster.kill(1);
    asking.ask(set(4), PATIENCE).expect("S2 votes");
    cluster.kill(2);
    cluster.restart(2);
    assert_eq!(asking.ask(Command::Get { key: "x".into() }, PATIENCE).as_deref(), Ok("4"));
}

#[test]
fn a_server_that_starts_for_the_first_time_later_than_the_others_joins_them() {
    let mut cluster = Cluster::start("later", 3);
    let mut asking = Client::new(ClientId(1), cluster.addresses());
    asking.ask(set(1), PATIENCE).expect("an answer");
    cluster.converged();
    cluster.kill(3);
    fs::remove_dir_all(cluster.disk(3)).expect("it is there");
    // As if the others had never met it.
    for server in [1, 2] {
        cluster.kill(server);
        let member = cluster.disk(server).join("member");
        let said = fs::read_to_string(&member).expect("it is there");
        let met: String = said
            .lines()
            .filter(|line| !line.starts_with("not met"))
            .map(|line| format!("{line}\n"))
            .collect();
        fs::write(member, format!("{met}not met S3\n")).expect("it can be written");
        cluster.restart(server);
    }
    cluster.restart(3);
    cluster.process(3).says("starting as a new server");
    cluster.converged();
}

/// Starts it as one of three, which alone has nothing to write, and again without its state.
fn assert_state_is_missed(alone: &Alone) {
    let mut command = alone.command();
    command.args(["--peers", "2=127.0.0.1:1,3=127.0.0.1:1"]);
    let journal = alone.0.join("journal");
    Process::start(&mut command, &journal).kill();
    // The first write moves a disk of the older format to the new one.
    let file = ["log", "state"].map(|name| alone.data().join(name)).into_iter().find(|file| file.exists());
    fs::remove_file(file.expect("a first state")).expect("it is there");
    let (status, said) = Process::try_start(&mut command, &journal).err().expect("it does not start");
    assert!(status.code() == Some(1) && said.contains("is missing or empty"), "{said}");
}

#[test]
fn a_server_that_has_only_been_started_has_a_state() {
    assert_state_is_missed(&Alone::new("started"));
}

/// Whatever a kill or a loss of power leaves of a first start.
#[test]
fn a_first_start_that_was_cut_off_can_be_made_again() {
    let new: [&[(&str, &str)]; 7] = [
        &[],
        &[("lock", "")],
        &[("lock", ""), ("member.new", "S1 o")],
        &[("lock", ""), ("member", "S1 of S1\n")],
        &[("lock", ""), ("member", "S1 of S1\n"), ("log.new", "raftglass lo")],
        &[("lock", ""), ("member", "S1 of S1\n"), ("state.new", "raftglass di")],
        &[("lock", ""), ("member", "\u{feff}S1 of S1\r\n")],
    ];
    for files in new {
        let alone = Alone::new("cut-off");
        fs::create_dir_all(alone.data()).expect("a folder");
        for (name, text) in files {
            fs::write(alone.data().join(name), text).expect("it can be written");
        }
        let server = alone.start();
        client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
        server.kill();
        fs::remove_file(alone.data().join("log")).expect("it is there");
        assert!(alone.refusal().contains("is missing or empty"), "{files:?}");
    }
}

/// A start makes the lock before anything else.
#[test]
fn a_directory_with_nothing_but_its_member_file_has_lost_its_disk() {
    let alone = Alone::new("member-alone");
    alone.start().kill();
    for name in ["lock", "log", "state"] {
        fs::remove_file(alone.data().join(name)).expect("it is there");
    }
    for _ in 0..2 {
        let said = alone.refusal();
        assert!(said.contains("contains no Raft state, but this server has run before"), "{said}");
    }
}

/// The first release has left directories that no mark tells from new ones. They get one when they are opened.
#[test]
fn a_disk_of_the_first_release_is_missed_once_it_has_been_opened() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/disks");
    for disk in ["never-written", "few", "many"] {
        let alone = Alone::new("first-release");
        copy(&released.join(disk).join("S1"), &alone.data());
        assert_state_is_missed(&alone);
    }
}

/// An empty place where a disk should be mounted cannot be told from a new one, unless somebody says so.
#[test]
fn an_existing_server_does_not_start_without_its_disk() {
    let alone = Alone::new("existing");
    let mut command = alone.command();
    command.arg("--existing");
    let journal = alone.0.join("journal");
    let mut refusal = || {
        let (status, said) = Process::try_start(&mut command, &journal).err().expect("it does not start");
        assert_eq!(status.code(), Some(1));
        said
    };
    assert!(refusal().contains("Is it mounted?"));
    assert!(!alone.data().exists(), "and makes none");
    fs::create_dir(alone.data()).expect("a folder");
    assert!(refusal().contains("Is it mounted?"));
    alone.start().kill();
    Process::start(&mut command, &journal).kill();
}
