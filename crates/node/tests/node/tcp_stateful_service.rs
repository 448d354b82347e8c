//! Tests of TCP services that persist their own state, and of replaced disks.

use super::id;
use super::tcp_cluster::create_if_missing;
use raftglass_node::node::tcp::{Client, Failure, Journal, NoAnswer, Server, Settings, Stopper};
use raftglass_node::node::{Replicated, StateMachine};
use raftglass_raft::Index;
use raftglass_test_support::proxy::Proxy;
use std::fs;
use std::io::Write as _;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A state machine that simulates a database, and panics if its disk is full.
struct Database {
    is_full: bool,
}

impl StateMachine for Database {
    type Answer = String;

    fn run(&mut self, _: &[u8]) -> String {
        assert!(!self.is_full, "the disk is full");
        "stored".into()
    }
}

fn empty_directory(test: &str) -> PathBuf {
    let data = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("node-kept-{test}"));
    let _ = fs::remove_dir_all(&data);
    data
}

/// A server running in a thread. Dropping it stops the server.
struct RunningServer {
    address: String,
    stopper: Stopper,
    exit: Receiver<Failure>,
}

impl RunningServer {
    fn start(settings: Settings, database: Database) -> RunningServer {
        create_if_missing(&settings);
        let server = Server::start(settings, Replicated::new(database)).expect("the server starts");
        let (address, stopper, (exit_sender, exit)) =
            (server.address().to_string(), server.stopper(), channel());
        thread::Builder::new().spawn(move || exit_sender.send(server.run())).expect("a thread");
        RunningServer { address, stopper, exit }
    }
}

impl Drop for RunningServer {
    fn drop(&mut self) {
        self.stopper.stop();
        let _ = self.exit.recv();
    }
}

/// The command is committed, so other servers execute it, as does this one after a restart.
#[test]
fn database_panic_gives_an_unknown_outcome_and_stops_the_server() {
    let mut settings = Settings::new(id(1), "127.0.0.1:0", [], empty_directory("full"));
    (settings.applied, settings.generation) = (Some(Index::ZERO), Some(0));
    let server = RunningServer::start(settings, Database { is_full: true });
    let outcome = loop {
        // Retry, because a busy machine may take longer to elect a leader.
        match Client::new([server.address.clone()], Duration::from_secs(2)).ask("store") {
            Err(NoAnswer::NotDone(_)) => {}
            outcome => break outcome,
        }
    };
    assert_eq!(outcome, Err(NoAnswer::Maybe));
    let failure = server.exit.recv_timeout(TIMEOUT).expect("the server stops").to_string();
    assert!(failure.contains("the disk is full"), "{failure}");
}

/// The service would skip the first commands of the new log as already applied.
#[test]
fn rejects_a_new_log_with_a_nonzero_applied_index() {
    let mut settings = Settings::new(id(1), "127.0.0.1:0", [], empty_directory("other-log"));
    (settings.applied, settings.generation) = (Some(Index(7)), Some(0));
    for _ in 0..2 {
        let server = RunningServer::start(settings.clone(), Database { is_full: false });
        let failure = server.exit.recv_timeout(TIMEOUT).expect("the server stops");
        assert!(matches!(failure, Failure::NoLog(_, Index(7))), "{failure}");
    }
    settings.applied = Some(Index::ZERO);
    let server = RunningServer::start(settings, Database { is_full: false });
    assert_eq!(Client::new([server.address.clone()], TIMEOUT).ask("store").as_deref(), Ok("stored"));
}

/// The term until which the server abstains is valid only in that cluster. In another one it could vote too
/// early.
#[test]
fn replaced_disk_is_bound_to_the_admitting_cluster() {
    let (data, proxies) = (empty_directory("replaced"), [Proxy::start(), Proxy::start()]);
    let addresses = proxies.each_ref().map(|proxy| proxy.address.to_string());
    let settings = |number: u8| {
        let peers = (1..).map(id).zip(addresses.clone());
        Settings::new(id(number), "127.0.0.1:0", peers, data.join(number.to_string()))
    };
    let [_first, second] = [1, 2].map(|number| {
        let server = RunningServer::start(settings(number), Database { is_full: false });
        proxies[usize::from(number) - 1].set_target(server.address.parse().ok());
        server
    });
    // The client sends its query only to a server that knows the cluster's name, so this waits for the name.
    Client::new([addresses[0].clone()], TIMEOUT).read("name").expect_err("the service supports no queries");
    drop(second);
    // Keep the leader from reaching the new disk, so that the name cannot come from its log.
    proxies[1].set_target(None);
    fs::remove_dir_all(data.join("2")).expect("the directory exists");
    let (mut replaced, (log_sender, server_log)) = (settings(2), channel());
    replaced.journal = Journal::new(move |line| _ = log_sender.send(line));
    replaced.create_replacement().expect("the directory is gone");
    let second = RunningServer::start(replaced, Database { is_full: false });
    // A handshake without any packet shows it that its address is right.
    let mut from_first = TcpStream::connect(&second.address).expect("it listens");
    writeln!(from_first, "raftglass peer S1 to S2 of S1 S2 in a new cluster").expect("it is connected");
    while !server_log
        .recv_timeout(TIMEOUT)
        .expect("the server is admitted")
        .ends_with("replaces the lost data")
    {}
    let cluster = |number: &str| {
        let member = fs::read_to_string(data.join(number).join("member")).expect("a file");
        member.lines().find(|line| line.starts_with("cluster ")).map(String::from)
    };
    assert_eq!(cluster("2"), Some(cluster("1").expect("a name")));
}
