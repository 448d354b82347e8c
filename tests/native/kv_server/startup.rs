//! Tests of starting from intact, damaged, foreign and full disks.

use super::client::Client;
use super::process::{Process, place, prepare, program};
use super::waiting::PATIENCE;
use raftglass::kv::{ClientId, Command};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// A single-server cluster, whose directory persists across restarts.
pub struct SingleServer(pub PathBuf);

impl SingleServer {
    pub fn new(test: &str) -> SingleServer {
        let single = SingleServer(place(test));
        single.create().expect("a new directory");
        single
    }

    pub fn create(&self) -> Result<(), String> {
        prepare("create", &self.command())
    }

    pub fn data(&self) -> PathBuf {
        self.0.join("S1")
    }

    pub fn command(&self) -> std::process::Command {
        let mut command = std::process::Command::new(program());
        add_default_arguments(&mut command, &self.data());
        command
    }

    pub fn start(&self) -> Process {
        Process::start(&mut self.command(), &self.0.join("journal"))
    }

    /// Starts the server, expects it to exit with status 1, and returns its server log.
    pub fn start_error(&self) -> String {
        let started = Process::try_start(&mut self.command(), &self.0.join("journal"));
        let Err((status, log)) = started else { panic!("it starts") };
        assert_eq!(status.code(), Some(1));
        log
    }
}

fn add_default_arguments(command: &mut std::process::Command, data: &Path) {
    command.args(["--id", "1", "--listen", "127.0.0.1:0", "--election-timeout", "50..100"]);
    command.arg("--data").arg(data);
}

pub fn client(server: &Process, number: u64) -> Client {
    Client::new(ClientId(number), vec![server.address.to_string()])
}

pub fn set(value: usize) -> Command {
    Command::Set { key: "x".into(), value: value.to_string() }
}

#[test]
fn recovers_after_kill_but_rejects_corrupt_log() {
    let single = SingleServer::new("damaged");
    let server = single.start();
    let mut connection = client(&server, 1);
    for value in 1..=80 {
        assert_eq!(connection.ask(set(value), PATIENCE).unwrap(), "ok");
    }
    let second = single.start_error();
    assert!(second.contains("in use by another process"), "{second}");
    server.kill();
    let server = single.start();
    let x = client(&server, 2).ask(Command::Get { key: "x".into() }, PATIENCE).unwrap();
    assert_eq!(x, "80");
    server.kill();
    let file = single.data().join("log");
    let mut intact = fs::read(&file).unwrap();
    intact.retain(|byte| *byte != 0);
    let mut flipped = intact.clone();
    flipped[intact.len() / 2] ^= 1;
    fs::write(&file, flipped).unwrap();
    let log = single.start_error();
    assert!(log.contains(&*file.to_string_lossy()) && log.contains("expected"), "{log}");
    // Simulate a torn write that was never acknowledged.
    fs::write(&file, [&intact[..], b"82 1 set x 8"].concat()).unwrap();
    let server = single.start();
    let x = client(&server, 3).ask(Command::Get { key: "x".into() }, PATIENCE).unwrap();
    assert_eq!(x, "80");
    fs::write(single.data().join("notes"), "mine").unwrap();
    server.kill();
    let server = single.start();
    server.wait_for_log("S1: notes");
}

#[cfg(unix)]
#[test]
fn a_signal_stops_the_server_and_removes_the_padding_of_its_log() {
    let single = SingleServer::new("signals");
    let last_byte = || fs::read(single.data().join("log")).unwrap().pop();
    for (number, signal) in [(1, "TERM"), (2, "INT")] {
        let server = single.start();
        let count = client(&server, number).ask(Command::Incr { key: "x".into() }, PATIENCE).unwrap();
        assert_eq!((count, last_byte()), (number.to_string(), Some(0)));
        server.signal(signal);
        let (status, log) = server.wait_for_exit();
        assert!(status.success() && log.contains("S1: stopped on request"), "{status}: {log}");
        assert_eq!(last_byte(), Some(b'\n'));
    }
}

#[test]
fn a_directory_belongs_to_one_server_of_one_cluster() {
    let single = SingleServer::new("belongs");
    let server = single.start();
    client(&server, 2).ask(set(0), PATIENCE).expect("an answer");
    server.kill();
    let assert_rejected = |found: &str, arguments: &[&str]| {
        let mut command = std::process::Command::new(program());
        command.args(arguments).args(["--listen", "127.0.0.1:0", "--data"]).arg(single.data());
        let Err((_, log)) = Process::try_start(&mut command, &single.0.join("journal")) else {
            panic!("{arguments:?} start")
        };
        let file = single.data().join("member");
        assert!(log.contains(&*file.to_string_lossy()) && log.contains(found), "{log}");
    };
    assert_rejected("found `S1 of S1`, expected `S2 of S2`", &["--id", "2"]);
    assert_rejected("found `S1 of S1`, expected `S1 of S1 S2`", &["--id", "1", "--peers", "2=127.0.0.1:1"]);
    let server = single.start();
    client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
    server.kill();
    // A used disk without a member file is not adopted automatically.
    let member = single.data().join("member");
    for change in [|member: &Path| fs::remove_file(member), |member: &Path| fs::write(member, "")] {
        change(&member).unwrap();
        let start_error = single.start_error();
        assert!(start_error.contains("create the file with the line `S1 of S1`"), "{start_error}");
    }
    fs::write(member, "S1 of S1").unwrap();
    single.start().kill();
    fs::remove_dir_all(single.data()).unwrap();
    fs::write(single.data(), "").unwrap();
    assert!(single.start_error().contains("expected a directory"));
}

/// The shell's file size limit simulates a full disk.
#[cfg(unix)]
#[test]
fn a_server_whose_disk_is_full_stops_and_has_lost_nothing() {
    let single = SingleServer::new("full");
    let mut command = std::process::Command::new("sh");
    // The limit is in blocks of 512 or 1024 bytes. Without the trap, SIGXFSZ would kill the process.
    command.args(["-c", "trap '' XFSZ; ulimit -f 2; exec \"$@\"", "sh"]).arg(program());
    add_default_arguments(&mut command, &single.data());
    let server = Process::start(&mut command, &single.0.join("journal"));
    let mut connection = client(&server, 1);
    let acknowledged =
        (1..=100).take_while(|value| connection.ask(set(*value), Duration::from_secs(10)).is_ok());
    let acknowledged = acknowledged.last().expect("the first has room");
    let (status, log) = server.wait_for_exit();
    assert!(status.code() == Some(1) && log.contains("S1: the storage is full"), "{status}: {log}");
    let server = single.start();
    let x = client(&server, 2).ask(Command::Get { key: "x".into() }, PATIENCE).unwrap();
    assert!(x == acknowledged.to_string() || x == (acknowledged + 1).to_string(), "{x}, not {acknowledged}");
}

/// A directory in place of the temporary file makes the write fail, as a full disk would.
#[test]
fn reports_failure_to_store_cluster_id() {
    let single = SingleServer::new("unnamed");
    let server = single.start();
    client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
    server.kill();
    // An earlier version wrote the member file without a cluster ID.
    fs::write(single.data().join("member"), "S1 of S1\n").unwrap();
    fs::create_dir(single.data().join("member.raftglass-temp")).unwrap();
    let (status, log) = single.start().wait_for_exit();
    let expected = format!("S1: stopped: cannot write to {}: member: ", single.data().display());
    assert!(status.code() == Some(1) && log.contains(&expected), "{status}: {log}");
}

/// The system clock may be set back before a restart, and `raftglass check` relies on the timestamps.
#[test]
fn trace_timestamps_are_monotonic_across_restarts() {
    let single = SingleServer::new("trace");
    let trace = single.0.join("trace");
    // A timestamp in the year 2255.
    fs::write(&trace, "{\"t\":9000000000000000,\"at\":1,\"event\":\"start\"}\n").unwrap();
    let mut command = single.command();
    let server = Process::start(command.arg("--trace").arg(&trace), &single.0.join("journal"));
    client(&server, 1).ask(set(1), PATIENCE).expect("an answer");
    server.kill();
    let text = fs::read_to_string(&trace).unwrap();
    let time = |line: &str| line.strip_prefix("{\"t\":")?.split_once(',')?.0.parse::<u64>().ok();
    let times: Vec<u64> = text.lines().filter_map(time).collect();
    assert!(times.len() > 2 && times.is_sorted(), "{text}");
}

#[test]
fn a_server_without_its_peers_acknowledges_nothing() {
    let dir = place("lonely");
    let mut command = std::process::Command::new(program());
    add_default_arguments(&mut command, &dir.join("S1"));
    command.args(["--peers", "2=127.0.0.1:1,3=127.0.0.1:1"]);
    let server = Process::start_new(&mut command, &dir.join("journal"));
    let answer = client(&server, 1).ask(set(1), Duration::from_millis(500));
    assert!(answer.is_err(), "{answer:?}");
}
