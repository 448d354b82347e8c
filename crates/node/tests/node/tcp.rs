//! Tests a TCP service whose server processes are killed. The test binary runs itself as each server.

use super::id;
use super::tcp_cluster::create_if_missing;
use raftglass_node::node::tcp::{Client, Server, Settings};
use raftglass_node::node::{Replicated, StateMachine};
use raftglass_test_support::proxy::Proxy;
use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

/// Environment variable that makes a child process a server. It holds the server's number, its directory and
/// all addresses, one per line.
const SERVER_ENV_VAR: &str = "RAFTGLASS_TEST_SERVER";

/// Text that precedes the address which a child process prints.
const ADDRESS_PREFIX: &str = "listening at ";

/// A state machine that records each ticket's first claimant and the number of claims.
#[derive(Default)]
pub struct Tickets(BTreeMap<String, (String, u32)>);

impl StateMachine for Tickets {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        let command = String::from_utf8_lossy(command);
        let (ticket, name) = command.split_once(' ').unwrap_or((&*command, ""));
        let (owner, times) = self.0.entry(ticket.into()).or_insert_with(|| (name.into(), 0));
        *times += 1;
        format!("{owner}\n{times}")
    }

    fn read(&self, ticket: &[u8]) -> Option<String> {
        let owner = self.0.get(&*String::from_utf8_lossy(ticket));
        Some(owner.map_or_else(String::new, |(owner, times)| format!("{owner}\n{times}")))
    }
}

#[test]
#[ignore = "runs as a child process of the other test in this file"]
fn server() {
    let Ok(config) = std::env::var(SERVER_ENV_VAR) else { return };
    let mut lines = config.lines();
    let me = id(lines.next().expect("a number").parse().expect("a number"));
    let data = lines.next().expect("a directory").to_owned();
    let servers = (1..).map(id).zip(lines.map(String::from));
    let mut settings = Settings::new(me, "127.0.0.1:0", servers, data);
    settings.election_timeout = Duration::from_millis(150)..=Duration::from_millis(300);
    settings.heartbeat = Duration::from_millis(30);
    create_if_missing(&settings);
    let server = Server::start(settings, Replicated::new(Tickets::default())).expect("the server starts");
    println!("{ADDRESS_PREFIX}{}", server.address());
    panic!("{}", server.run());
}

struct Servers {
    /// Proxies that keep each server's address across restarts. Another test could take a released port.
    proxies: Vec<Proxy>,
    addresses: Vec<String>,
    data: String,
    running: Vec<Child>,
}

impl Servers {
    fn start(&mut self, number: usize) -> Child {
        let directory = Path::new(&self.data).join(format!("S{number}"));
        let config = format!("{number}\n{}\n{}", directory.display(), self.addresses.join("\n"));
        let mut command = Command::new(std::env::current_exe().expect("a program"));
        command
            .args(["--exact", "node::tcp::server", "--ignored", "--nocapture"])
            .env(SERVER_ENV_VAR, config);
        let mut child =
            command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("the server starts");
        let mut lines = BufReader::new(child.stdout.as_mut().expect("a pipe")).lines().map_while(Result::ok);
        let address = lines.find_map(|line| line.split_once(ADDRESS_PREFIX)?.1.parse().ok());
        self.proxies[number - 1].set_target(Some(address.expect("the server listens")));
        child
    }

    fn kill(&mut self, index: usize) {
        self.proxies[index].set_target(None);
        self.running[index].kill().expect("the server is running");
        self.running[index].wait().expect("the process exits");
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        (0..self.running.len()).for_each(|index| self.kill(index));
    }
}

#[test]
fn acknowledged_commands_execute_once_despite_killed_servers() {
    let data = format!("{}/node-tcp", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    let proxies: Vec<Proxy> = (0..3).map(|_| Proxy::start()).collect();
    let addresses: Vec<String> = proxies.iter().map(|proxy| proxy.address.to_string()).collect();
    let mut servers = Servers { proxies, addresses: addresses.clone(), data, running: Vec::new() };
    for number in 1..=3 {
        let server = servers.start(number);
        servers.running.push(server);
    }
    let clients = [("anna", Duration::from_secs(60)), ("b\nb", Duration::MAX)];
    let mut clients = clients.map(|(name, timeout)| (name, Client::new(addresses.clone(), timeout)));
    for ticket in 0..30 {
        for (index, (name, client)) in clients.iter_mut().enumerate() {
            let answer = client.ask(&format!("t{ticket} {name}")).expect("an answer");
            assert_eq!(answer, format!("anna\n{}", index + 1));
        }
        if ticket % 5 == 4 {
            let index = ticket / 5 % 3;
            servers.kill(index);
            servers.running[index] = servers.start(index + 1);
        }
    }
    for ticket in 0..30 {
        assert_eq!(clients[0].1.read(&format!("t{ticket}")).as_deref(), Ok("anna\n2"));
    }
}
