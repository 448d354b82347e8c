//! A service over TCP that keeps its state itself, and disks that are replaced.

use super::id;
use super::proxy::Proxy;
use raftglass_node::node::tcp::{Client, Failure, Journal, NoAnswer, Server, Settings, Stopper};
use raftglass_node::node::{Replicated, StateMachine};
use raftglass_raft::Index;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

const PATIENCE: Duration = Duration::from_secs(60);

/// A database whose disk may be full.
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

/// A server in a thread, which is stopped when this is dropped.
struct Running {
    address: String,
    stopper: Stopper,
    end: Receiver<Failure>,
}

impl Running {
    fn start(settings: Settings, database: Database) -> Running {
        let server = Server::start(settings, Replicated::new(database)).expect("it starts");
        let (address, stopper, (ended, end)) = (server.address().to_string(), server.stopper(), channel());
        thread::Builder::new().spawn(move || ended.send(server.run())).expect("a thread");
        Running { address, stopper, end }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.stopper.stop();
        let _ = self.end.recv();
    }
}

/// The command is committed: other servers execute it, and so does this one after its restart.
#[test]
fn a_command_at_which_the_database_fails_is_not_called_refused() {
    let mut settings = Settings::new(id(1), "127.0.0.1:0", [], empty_directory("full"));
    settings.applied = Some(Index::ZERO);
    let server = Running::start(settings, Database { is_full: true });
    let outcome = loop {
        // A busy machine may take longer to elect a leader.
        match Client::new([server.address.clone()], Duration::from_secs(2)).ask("store") {
            Err(NoAnswer::NotDone(_)) => {}
            outcome => break outcome,
        }
    };
    assert_eq!(outcome, Err(NoAnswer::Maybe));
    let end = server.end.recv_timeout(PATIENCE).expect("it ends").to_string();
    assert!(end.contains("the disk is full"), "{end}");
}

/// It would take the first commands of the new log for those that it has executed, and skip them.
#[test]
fn a_new_log_does_not_begin_with_the_applied_index_of_another() {
    let mut settings = Settings::new(id(1), "127.0.0.1:0", [], empty_directory("other-log"));
    for replace in [false, false, true] {
        (settings.applied, settings.replace) = (Some(Index(7)), replace);
        let server = Running::start(settings.clone(), Database { is_full: false });
        let end = server.end.recv_timeout(PATIENCE).expect("it ends");
        assert!(matches!(end, Failure::NoLog(_, Index(7))), "{end}");
    }
    settings.applied = Some(Index::ZERO);
    let server = Running::start(settings, Database { is_full: false });
    assert_eq!(Client::new([server.address.clone()], PATIENCE).ask("store").as_deref(), Ok("stored"));
}

/// The term until which it does not vote is that cluster's: in any other it could vote too early.
#[test]
fn a_replaced_disk_belongs_to_the_cluster_that_has_let_it_in() {
    let (data, ways) = (empty_directory("replaced"), [Proxy::new(), Proxy::new()]);
    let addresses = ways.each_ref().map(|way| way.address.to_string());
    let settings = |number: u8| {
        let peers = (1..).map(id).zip(addresses.clone());
        Settings::new(id(number), "127.0.0.1:0", peers, data.join(number.to_string()))
    };
    let [_first, second] = [1, 2].map(|number| {
        let server = Running::start(settings(number), Database { is_full: false });
        ways[usize::from(number) - 1].lead_to(server.address.parse().ok());
        server
    });
    // Only a server that knows the cluster's name is asked.
    Client::new([addresses[0].clone()], PATIENCE).read("name").expect_err("it has no questions");
    drop(second);
    // No leader reaches the new disk, so its log cannot name the cluster.
    ways[1].lead_to(None);
    fs::remove_dir_all(data.join("2")).expect("it is there");
    let (mut replaced, (notes, journal)) = (settings(2), channel());
    (replaced.replace, replaced.journal) = (true, Journal::new(move |line| _ = notes.send(line)));
    let _second = Running::start(replaced, Database { is_full: false });
    while !journal.recv_timeout(PATIENCE).expect("it is let in").ends_with("replaces the lost data") {}
    let cluster = |number: &str| {
        let member = fs::read_to_string(data.join(number).join("member")).expect("a file");
        member.lines().find(|line| line.starts_with("cluster ")).map(String::from)
    };
    assert_eq!(cluster("2"), Some(cluster("1").expect("a name")));
}
