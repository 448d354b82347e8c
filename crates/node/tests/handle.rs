//! Tests of `Handle`. Its servers run on real time, so no test relies on a leader staying in office.

mod divergence;
mod history;
mod max_queue_time;
mod start;
mod stop;

use crate::node::tcp_cluster::wait_for;
use crate::node::tcp_in_process::block_on;
use raftglass_node::handle::{
    CommitSender, Config, Error, Handle, LocalNetwork, MemoryDisk, Persister, ServerRole, StateMachine,
    commit_channel, propose_to_leader,
};
use raftglass_raft::{Durable, ServerId, ServerSet, Write};
use std::io;
use std::time::Duration;

/// Records its commands, and answers with their number.
#[derive(Default)]
pub struct List(pub Vec<Vec<u8>>);

impl StateMachine for List {
    type Answer = usize;

    fn run(&mut self, command: &[u8]) -> usize {
        assert!(!command.ends_with(b"panic"), "as requested");
        self.0.push(command.into());
        self.0.len()
    }

    fn check(command: &[u8]) -> Result<(), String> {
        if command == b"invalid" { Err("not valid".into()) } else { Ok(()) }
    }
}

fn config(id: u8, size: u8) -> Config {
    let mut config = Config::new(id, 1..=size);
    config.election_timeout = Duration::from_millis(50)..=Duration::from_millis(150);
    config.heartbeat = Duration::from_millis(10);
    config
}

fn single(disk: impl Persister) -> Handle<List> {
    Handle::start(config(1, 1), LocalNetwork::new(), disk, List::default()).unwrap()
}

fn contents(server: &Handle<List>) -> Vec<Vec<u8>> {
    server.read(|list| list.0.clone()).wait().unwrap()
}

#[test]
fn executes_any_bytes_once_and_unchanged() {
    let server = single(MemoryDisk::new());
    assert_eq!(server.propose("c4#1 is booked").wait(), Ok(1));
    assert_eq!(server.propose(String::from("c4#1 is free")).wait(), Ok(2));
    assert_eq!(server.propose(b"register").wait(), Ok(3));
    assert_eq!(block_on(server.clone().propose(vec![0, 255, b'\n'])), Ok(4));
    assert_eq!(block_on(server.propose("")), Ok(5));
    assert_eq!(contents(&server), [&b"c4#1 is booked"[..], b"c4#1 is free", b"register", b"\0\xff\n", b""]);
}

#[test]
fn handle_and_its_futures_can_cross_threads() {
    fn assert_shareable(_: impl Send + Sync + Unpin + 'static) {}
    let server = single(MemoryDisk::new());
    assert_shareable(server.propose("dropped, but not cancelled"));
    assert_eq!(server.propose("next").wait(), Ok(2));
    assert_shareable(server);
}

#[test]
fn idle_server_answers_a_read() {
    assert!(contents(&single(MemoryDisk::new())).is_empty());
}

#[test]
fn batch_above_the_uncommitted_limit_runs_in_order() {
    let server = single(MemoryDisk::new());
    let pending: Vec<_> = (0..5000).map(|_| server.propose("x")).collect();
    assert!(pending.into_iter().map(|answer| answer.wait().unwrap()).eq(1..=5000));
}

#[test]
fn invalid_requests_fail_alone() {
    let server = single(MemoryDisk::new());
    let error = |command: &[u8]| server.propose(command).wait().unwrap_err().to_string();
    assert_eq!(error(b"invalid"), "rejected: not valid");
    assert_eq!(error(&vec![0; (1 << 20) + 1]), "rejected: command too large: 1048577 bytes (limit 1048576)");
    assert!(matches!(server.read(|list| list.0[9].len()).wait(), Err(Error::Rejected(_))));
    let clone = server.clone();
    let nested = server.read(move |_| clone.read(|_| ()).wait()).wait();
    assert!(matches!(nested, Err(Error::Rejected(reason)) if reason.contains("would block the server")));
    assert_eq!(server.propose(vec![0; 1 << 20]).wait(), Ok(1));
}

#[test]
fn panic_or_disk_error_stops_the_server_with_its_reason() {
    /// Fails at the third entry, which follows the no-op and the registration.
    struct SmallDisk(fn() -> io::Error);

    impl Persister for SmallDisk {
        fn load(&mut self, _: ServerId, _: ServerSet) -> io::Result<Durable> {
            Ok(Durable::default())
        }

        fn save(&mut self, write: &Write) -> io::Result<()> {
            if write.log.last_index().0 < 3 { Ok(()) } else { Err(self.0()) }
        }
    }

    for (server, reason) in [
        (single(MemoryDisk::new()), "as requested"),
        (single(SmallDisk(|| io::ErrorKind::StorageFull.into())), "the storage is full"),
        (single(SmallDisk(|| panic!("a bug"))), "a bug"),
    ] {
        let answer = server.propose("panic").wait();
        assert!(matches!(&answer, Err(Error::OutcomeUnknown(text)) if text.contains(reason)), "{answer:?}");
        let failure = server.stopped().wait().unwrap_err();
        assert!(matches!(&failure, Error::Failed(text) if text.contains(reason)), "{failure}");
        assert_eq!(server.propose("x").wait(), Err(failure.clone()));
        assert_eq!(propose_to_leader(&[server], "x"), Err(failure));
    }
}

#[test]
fn without_a_majority_requests_wait_until_their_timeout_or_the_stop() {
    let start = |timeout| {
        let mut config = config(1, 3);
        config.request_timeout = timeout;
        Handle::start(config, LocalNetwork::new(), MemoryDisk::new(), List::default()).unwrap()
    };
    let server = start(Duration::from_millis(50));
    assert_eq!(server.propose("x").wait(), Err(Error::Unavailable));
    assert_eq!(server.read(|_| ()).wait(), Err(Error::Unavailable));
    assert_eq!(propose_to_leader(&[server], "x"), Err(Error::Unavailable));

    let server = start(Duration::MAX);
    let command = server.propose("x");
    let read = server.read(|_| ());
    assert_eq!((server.stop().wait(), server.stop().wait()), (Ok(()), Ok(())));
    assert_eq!((command.wait(), read.wait()), (Err(Error::Stopped), Err(Error::Stopped)));
    assert_eq!(server.status().role, ServerRole::Stopped);
}

#[test]
fn channels_deliver_the_same_commands_across_a_stop_of_the_leader() {
    let network = LocalNetwork::new();
    let start = |id| {
        let (sender, commits) = commit_channel();
        (Handle::start(config(id, 3), network.clone(), MemoryDisk::new(), sender).unwrap(), commits)
    };
    let (mut servers, mut commits): (Vec<_>, Vec<_>) = (1..=3).map(start).unzip();
    let first = propose_to_leader(&servers, "a").unwrap();
    let leader = wait_for("a leader", || servers.iter().position(|server| server.status().is_leader()));
    servers.remove(leader).stop().wait().unwrap();
    commits.remove(leader);
    let second = propose_to_leader(&servers, "b").unwrap();
    for server in &servers {
        assert_eq!(server.read(CommitSender::last_index).wait(), Ok(second));
    }
    drop(servers);
    for commits in commits {
        let received: Vec<_> = commits.iter().map(|committed| (committed.index, committed.command)).collect();
        assert_eq!(received, [(first, b"a".to_vec()), (second, b"b".to_vec())]);
    }
}

#[test]
fn change_of_role_can_be_awaited() {
    let server = single(MemoryDisk::new());
    let mut status = server.status();
    while !status.is_leader() {
        status = block_on(server.changed(status)).unwrap();
    }
    let change = server.changed(status);
    drop(server.stop());
    assert_eq!(change.wait().unwrap().role, ServerRole::Stopped);
}
