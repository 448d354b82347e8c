//! A test cluster of `kv_server` processes, with a proxy for each direction of each link and for each
//! server's clients.

use super::client::Client;
use super::process::{Process, place, prepare, program};
use super::waiting::wait_for;
use raftglass::kv::ClientId;
use raftglass_test_support::elections::{Elections, NO_TIMEOUT};
use raftglass_test_support::proxy::Proxy;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::{Command, ExitStatus};

/// Election timeout in milliseconds of servers that start elections by themselves.
const SHORT_ELECTION_TIMEOUT: &str = "250..500";

/// A cluster of server processes, numbered from 1.
pub struct Cluster {
    data: PathBuf,
    /// Declared before the proxies, so that the servers are killed before those release their ports.
    running: BTreeMap<usize, Process>,
    /// Proxies between servers, keyed by sender and receiver.
    links: BTreeMap<(usize, usize), Proxy>,
    client_proxies: Vec<Proxy>,
    restarts: usize,
    /// The value of `--election-timeout`.
    election_timeout: String,
}

/// The parsed status line of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Status {
    pub has_joined: bool,
    pub is_leader: bool,
    pub term: u64,
    /// The applied index and the checksum of the data.
    pub state: String,
}

impl Cluster {
    /// Starts a cluster that is led by its last server. Only [`elect`](Cluster::elect) changes the leader or the
    /// term, except that a single server elects itself.
    pub fn start(test: &str, size: usize) -> Cluster {
        if size == 1 {
            return Cluster::start_with_elections(test, size);
        }
        let cluster = Cluster::launch(place(test), size, format!("{0}..{0}", NO_TIMEOUT.as_millis()));
        cluster.elect(size);
        cluster
    }

    /// Starts a cluster that may hold an election at any time.
    pub fn start_with_elections(test: &str, size: usize) -> Cluster {
        Cluster::start_on(place(test), size)
    }

    /// Starts a cluster that may hold an election at any time, on the subdirectories S1, S2, … of `data`.
    pub fn start_on(data: PathBuf, size: usize) -> Cluster {
        Cluster::launch(data, size, SHORT_ELECTION_TIMEOUT.into())
    }

    fn launch(data: PathBuf, size: usize, election_timeout: String) -> Cluster {
        let pairs = (1..=size).flat_map(|from| (1..=size).map(move |to| (from, to)));
        let mut cluster = Cluster {
            data,
            running: BTreeMap::new(),
            links: pairs.filter(|(from, to)| from != to).map(|pair| (pair, Proxy::start_scoped())).collect(),
            client_proxies: (1..=size).map(|_| Proxy::start_scoped()).collect(),
            restarts: 0,
            election_timeout,
        };
        for server in cluster.servers() {
            if !cluster.disk(server).exists() {
                cluster.prepare("create", server);
            }
            cluster.restart(server);
        }
        // A new server needs all others until it has joined.
        for server in cluster.servers() {
            wait_for("a server to join", || cluster.status(server).filter(|status| status.has_joined));
        }
        cluster
    }

    /// Makes `server` the leader. Its log must be at least as up-to-date as those of a majority.
    pub fn elect(&self, server: usize) {
        let number = |server: &usize| u8::try_from(*server).expect("a small cluster");
        let running: Vec<u8> = self.running.keys().map(number).collect();
        Elections(self.addresses()).elect(&running, &[number(&server)]);
    }

    pub fn servers(&self) -> std::ops::RangeInclusive<usize> {
        1..=self.client_proxies.len()
    }

    /// Returns the addresses at which clients reach the servers.
    pub fn addresses(&self) -> Vec<String> {
        self.client_proxies.iter().map(|proxy| proxy.address.to_string()).collect()
    }

    /// Runs the step `create` or `replace` for a server.
    pub fn prepare(&self, step: &str, server: usize) {
        prepare(step, &self.command(server)).expect("the server has not joined");
    }

    /// Starts a server on its existing directory.
    pub fn restart(&mut self, server: usize) {
        let process = self.try_start(server).unwrap_or_else(|(status, log)| panic!("{status}: {log}"));
        self.set_target(server, Some(process.address));
        self.running.insert(server, process);
    }

    /// Starts a server that is expected to exit, before or soon after it listens. Returns its server log.
    pub fn start_error(&mut self, server: usize) -> String {
        match self.try_start(server) {
            Err((_, log)) => log,
            Ok(process) => {
                self.set_target(server, Some(process.address));
                let (_, log) = process.wait_for_exit();
                self.set_target(server, None);
                log
            }
        }
    }

    fn command(&self, server: usize) -> Command {
        let peers = self.servers().filter(|peer| *peer != server);
        let peers: Vec<String> =
            peers.map(|peer| format!("{peer}={}", self.links[&(server, peer)].address)).collect();
        let mut command = Command::new(program());
        command.args(["--id", &server.to_string(), "--listen", "127.0.0.1:0"]);
        if !peers.is_empty() {
            command.args(["--peers", &peers.join(",")]);
        }
        command.args(["--election-timeout", &self.election_timeout, "--heartbeat", "50", "--data"]);
        command.arg(self.disk(server));
        command.arg("--trace").arg(self.trace());
        command
    }

    fn try_start(&mut self, server: usize) -> Result<Process, (ExitStatus, String)> {
        self.restarts += 1;
        let log_path = self.data.join(format!("S{server}-{}.journal", self.restarts));
        Process::try_start(&mut self.command(server), &log_path)
    }

    /// Returns the process of a running server.
    pub fn process(&self, server: usize) -> &Process {
        &self.running[&server]
    }

    /// Returns the data directory of a server.
    pub fn disk(&self, server: usize) -> PathBuf {
        self.data.join(format!("S{server}"))
    }

    /// Returns the path of the trace file that all servers share.
    pub fn trace(&self) -> PathBuf {
        self.data.join("trace")
    }

    /// Kills a server with SIGKILL.
    pub fn kill(&mut self, server: usize) {
        self.set_target(server, None);
        self.running.remove(&server).expect("it runs").kill();
    }

    /// Sends a signal to a server, on Unix only.
    pub fn signal(&self, server: usize, name: &str) {
        self.running[&server].signal(name);
    }

    /// Points all proxies that lead to `server` at `address`.
    pub fn set_target(&self, server: usize, address: Option<std::net::SocketAddr>) {
        let inbound = self.links.iter().filter(|((_, to), _)| *to == server).map(|(_, proxy)| proxy);
        inbound.chain([&self.client_proxies[server - 1]]).for_each(|proxy| proxy.set_target(address));
    }

    /// Returns the proxy through which `from` sends to `to`.
    pub fn link(&self, from: usize, to: usize) -> &Proxy {
        &self.links[&(from, to)]
    }

    /// Returns the proxies between `server` and its peers, in both directions. Its client proxy is not
    /// included.
    pub fn links_of(&self, server: usize) -> impl Iterator<Item = &Proxy> {
        self.links
            .iter()
            .filter(move |((from, to), _)| server == *from || server == *to)
            .map(|(_, proxy)| proxy)
    }

    pub fn status(&self, server: usize) -> Option<Status> {
        let address = self.running.get(&server)?.address.to_string();
        // `S1 leader term 4 applied 17 …`
        let status = Client::new(ClientId(0), vec![address]).status().ok()?;
        let (head, state) = status.split_once(" applied ")?;
        let (role, term) = head.split_once(" term ")?;
        Some(Status {
            has_joined: !role.ends_with(" newcomer"),
            is_leader: role.ends_with(" leader"),
            term: term.parse().ok()?,
            state: state.into(),
        })
    }

    /// Waits for a leader, and returns the one with the highest term.
    pub fn leader(&self) -> usize {
        wait_for("a leader", || {
            let all = self.servers().filter_map(|server| Some((server, self.status(server)?)));
            let leaders = all.filter(|(_, status)| status.is_leader);
            leaders.max_by_key(|(_, status)| status.term).map(|(server, _)| server)
        })
    }

    /// Waits until all servers have the same applied index and data.
    pub fn converged(&self) {
        wait_for("equal servers", || {
            let all: Option<Vec<Status>> = self.servers().map(|server| self.status(server)).collect();
            let all = all?;
            all.windows(2).all(|two| two[0].state == two[1].state).then_some(())
        });
    }
}
