//! Tests of `max_queue_time`: its default, its two errors, and that a refused command is not executed.

use raftglass_node::handle::{Config, Error, Handle, LocalNetwork, MemoryDisk, StateMachine};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Duration;

/// Counts its commands, each of which takes at least 1 ms.
struct SlowCounter(Arc<AtomicUsize>);

impl StateMachine for SlowCounter {
    type Answer = ();

    #[expect(clippy::disallowed_methods, reason = "the command must be slow in real time")]
    fn run(&mut self, _: &[u8]) {
        thread::sleep(Duration::from_millis(1));
        self.0.fetch_add(1, Ordering::SeqCst);
    }
}

/// Starts only the first of `servers`, and returns it with its number of executed commands.
fn start_first(servers: u8) -> (Handle<SlowCounter>, Arc<AtomicUsize>) {
    let mut config = Config::new(1, 1..=servers);
    assert_eq!(config.max_queue_time, None, "the default");
    config.max_queue_time = Some(Duration::from_millis(50));
    config.request_timeout = Duration::from_secs(3600);
    let executed = Arc::new(AtomicUsize::new(0));
    let machine = SlowCounter(executed.clone());
    (Handle::start(config, LocalNetwork::new(), MemoryDisk::new(), machine).unwrap(), executed)
}

#[test]
fn requests_without_a_leader_fail_before_their_timeout() {
    let (server, _) = start_first(3);
    for request in [server.propose("x"), server.read(|_| ())] {
        assert_eq!(request.wait_timeout(Duration::from_secs(60)).unwrap(), Err(Error::Unavailable));
    }
}

#[test]
fn an_overloaded_leader_refuses_commands_and_does_not_execute_them() {
    let (server, executed) = start_first(1);
    let mut status = server.status();
    while !status.is_leader() {
        status = server.changed(status).wait().unwrap();
    }
    let burst: Vec<_> = (0..10_000).map(|_| server.propose("x")).collect();
    let errors: Vec<Error> = burst.into_iter().filter_map(|command| command.wait().err()).collect();
    assert!(!errors.is_empty());
    assert_eq!(errors.iter().find(|error| **error != Error::Overloaded), None);
    server.stop().wait().unwrap();
    assert_eq!(executed.load(Ordering::SeqCst), 10_000 - errors.len());
}
