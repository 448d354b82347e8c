//! A cluster of TCP servers that run in threads, each behind a proxy that keeps its address across restarts.

use super::id;
use raftglass_node::node::tcp::{
    Client, Failure, Journal, LineClient, Server, Settings, Stopper, TextService,
};
use raftglass_test_support::elections::{Elections, NO_TIMEOUT};
use raftglass_test_support::proxy::Proxy;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

/// Time after which a test fails instead of waiting longer.
pub const TIMEOUT: Duration = Duration::from_secs(60);

/// A cluster whose servers are numbered from 1. All are stopped at first, and when it is dropped.
///
/// A single server elects itself. A larger cluster holds an election only in [`elect`](Cluster::elect) and
/// [`hand_over`](Cluster::hand_over).
pub struct Cluster {
    directory: PathBuf,
    proxies: Vec<Proxy>,
    running: BTreeMap<u8, (Stopper, Receiver<Failure>)>,
    server_log: Arc<Mutex<Vec<String>>>,
}

impl Cluster {
    pub fn new(test: &str, size: u8) -> Cluster {
        let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("node-cluster-{test}"));
        let _ = fs::remove_dir_all(&directory);
        let proxies = (0..size).map(|_| Proxy::start()).collect();
        Cluster { directory, proxies, running: BTreeMap::new(), server_log: Arc::default() }
    }

    pub fn addresses(&self) -> Vec<String> {
        self.proxies.iter().map(|proxy| proxy.address.to_string()).collect()
    }

    pub fn proxy(&self, number: u8) -> &Proxy {
        &self.proxies[usize::from(number) - 1]
    }

    pub fn data(&self, number: u8) -> PathBuf {
        self.directory.join(format!("S{number}"))
    }

    pub fn client(&self) -> Client {
        Client::new(self.addresses(), TIMEOUT)
    }

    /// Returns a client that uses only one server.
    pub fn client_of(&self, number: u8) -> Client {
        Client::new([self.proxy(number).address.to_string()], TIMEOUT)
    }

    /// Returns the settings of a server.
    pub fn settings(&self, number: u8) -> Settings {
        let peers = (1..).map(id).zip(self.addresses());
        let mut settings = Settings::new(id(number), "127.0.0.1:0", peers, self.data(number));
        settings.election_timeout = match self.proxies.len() {
            1 => Duration::from_millis(250)..=Duration::from_millis(500),
            _ => NO_TIMEOUT..=NO_TIMEOUT,
        };
        settings.heartbeat = Duration::from_millis(50);
        let server_log = self.server_log.clone();
        settings.journal = Journal::new(move |line| server_log.lock().unwrap().push(line));
        settings
    }

    /// Starts a server with settings that `configure` may change, after creating its directory if there is none.
    /// Returns the failure if the start is refused at once.
    pub fn start<S>(
        &mut self,
        number: u8,
        service: S,
        configure: impl FnOnce(&mut Settings),
    ) -> Option<Failure>
    where
        S: TextService + Send + 'static,
    {
        self.stop(number);
        let mut settings = self.settings(number);
        configure(&mut settings);
        create_if_missing(&settings);
        let server = match Server::start(settings, service) {
            Ok(server) => server,
            Err(failure) => return Some(failure),
        };
        self.proxy(number).set_target(Some(server.address()));
        let (exit_sender, exit) = channel();
        self.running.insert(number, (server.stopper(), exit));
        thread::Builder::new().spawn(move || exit_sender.send(server.run())).expect("a thread");
        None
    }

    /// Makes one of the `candidates` the leader. Needed after the start, after the leader has stopped, and after
    /// a disk was replaced, because that server resumes in a later term.
    pub fn elect(&self, candidates: &[u8]) {
        if self.proxies.len() > 1 {
            let running: Vec<u8> = self.running.keys().copied().collect();
            Elections(self.addresses()).elect(&running, candidates);
        }
    }

    /// Waits until a running server fails, and returns the reason.
    pub fn failure(&mut self, number: u8) -> Failure {
        let failure = self.running[&number].1.recv_timeout(TIMEOUT).expect("the server stops");
        self.running.remove(&number);
        self.proxy(number).set_target(None);
        failure
    }

    /// Stops a server. A leader is deposed first, so that it does not wait for a successor.
    pub fn stop(&mut self, number: u8) {
        if let Some((stopper, exit)) = self.running.remove(&number) {
            wait_for("the server to stop", || {
                if self.proxies.len() > 1 {
                    Elections(self.addresses()).depose(number);
                }
                stopper.stop();
                let exit = exit.recv_timeout(Duration::from_secs(1));
                (!matches!(exit, Err(RecvTimeoutError::Timeout))).then_some(())
            });
        }
        self.proxy(number).set_target(None);
    }

    /// Stops the leader, which transfers its leadership first.
    pub fn hand_over(&mut self, leader: u8) {
        self.running[&leader].0.stop();
        let failure = self.failure(leader);
        assert!(matches!(failure, Failure::Stopped), "{failure}");
    }

    /// Stops a server and removes its data directory.
    pub fn lose_disk(&mut self, number: u8) {
        self.stop(number);
        fs::remove_dir_all(self.data(number)).expect("the directory exists");
    }

    /// Stops a server, and gives it the directory of a replacement.
    pub fn replace_disk(&mut self, number: u8) {
        self.lose_disk(number);
        self.settings(number).create_replacement().expect("the directory is gone");
    }

    pub fn status(&self, number: u8) -> String {
        LineClient::new([self.proxy(number).address.to_string()]).status().unwrap_or_default()
    }

    /// Waits until the status of a server ends with `readiness`.
    pub fn wait_for_status(&self, number: u8, readiness: &str) {
        wait_for(readiness, || self.status(number).ends_with(readiness).then_some(()));
    }

    /// Waits for a leader, and returns its number.
    pub fn leader(&self) -> u8 {
        wait_for("a leader", || {
            self.running.keys().copied().find(|number| self.status(*number).contains(" leader "))
        })
    }

    /// Waits until every running server has accepted a connection from every other one.
    pub fn wait_until_all_have_met(&self) {
        let has_met_all = |number: &u8| {
            let member = fs::read_to_string(self.data(*number).join("member"));
            member.is_ok_and(|member| member.contains("cluster ") && !member.contains("not met"))
        };
        wait_for("all servers to meet", || self.running.keys().all(has_met_all).then_some(()));
    }

    /// Returns the first line of any server's log that contains `text`.
    pub fn logged(&self, text: &str) -> Option<String> {
        self.server_log.lock().unwrap().iter().find(|line| line.contains(text)).cloned()
    }

    pub fn wait_for_log(&self, text: &str) -> String {
        wait_for(text, || self.logged(text))
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        if thread::panicking() {
            return self.running.values().for_each(|(stopper, _)| stopper.stop());
        }
        while let Some(number) = self.running.keys().next().copied() {
            self.stop(number);
        }
    }
}

/// Creates the data directory at a server's first start. Unlike an operator, a test can tell that from the path.
pub fn create_if_missing(settings: &Settings) {
    if !settings.data.exists() {
        settings.create_directory().expect("the directory can be created");
    }
}

/// Polls `condition` until it returns a value.
pub fn wait_for<T>(what: &str, mut condition: impl FnMut() -> Option<T>) -> T {
    let deadline = raftglass_node::node::tcp::now() + TIMEOUT;
    loop {
        if let Some(value) = condition() {
            return value;
        }
        assert!(raftglass_node::node::tcp::now() < deadline, "timed out waiting for {what}");
        thread::park_timeout(Duration::from_millis(10));
    }
}
