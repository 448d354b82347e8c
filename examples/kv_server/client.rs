//! A client of the key-value store.
//!
//! Each command gets a serial number, so that it is executed once however often it is retried (§8).

use raftglass::kv::{ClientId, Command, Proposal, RequestTag};
use raftglass::node::tcp::{ClusterName, LineClient, NoAnswer};
use std::io;
use std::time::Duration;

/// Prefix of a `get` request whose reply must distinguish a missing key from the value `not found`.
pub const LOOKUP_PREFIX: &str = "lookup ";

/// Prefix of the value in the reply to such a request.
pub const VALUE_PREFIX: &str = "value ";

/// A client that sends one command at a time to the cluster.
pub struct Client {
    id: ClientId,
    /// Serial number of the latest command.
    serial: u64,
    line_client: LineClient,
}

impl Client {
    /// Creates a client. No other client may use, or ever have used, the same `id`.
    pub fn new(id: ClientId, servers: Vec<String>) -> Client {
        Client { id, serial: 0, line_client: LineClient::new(servers) }
    }

    /// Restricts the client to the cluster with this name, if one is given.
    pub fn for_cluster(self, name: Option<ClusterName>) -> Client {
        let Some(name) = name else { return self };
        Client { line_client: self.line_client.for_cluster(name), ..self }
    }

    /// Sends a command and returns the reply. Retries with the same serial number until `timeout` expires.
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the cluster does not reply in time.
    pub fn ask(&mut self, command: Command, timeout: Duration) -> Result<String, NoAnswer> {
        self.serial += 1;
        let tag = Some(RequestTag { client: self.id, serial: self.serial });
        let is_read = matches!(command, Command::Get { .. });
        let line = Proposal { tag, command }.to_string();
        if is_read { self.read(&line, timeout) } else { self.line_client.ask(&line, timeout) }
    }

    /// Sends a read. It changes nothing, so its outcome is never unknown.
    fn read(&mut self, line: &str, timeout: Duration) -> Result<String, NoAnswer> {
        match self.line_client.ask(line, timeout) {
            Err(NoAnswer::Maybe) => Err(NoAnswer::NotDone(None)),
            result => result,
        }
    }

    /// Returns the value of `key`, or `None` if it does not exist. The reply to a plain `get` is ambiguous if
    /// the value is `not found`.
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the cluster does not reply in time.
    pub fn lookup(&mut self, key: String, timeout: Duration) -> Result<Option<String>, NoAnswer> {
        let reply = self.read(&format!("{LOOKUP_PREFIX}{}", Command::Get { key }), timeout)?;
        Ok(reply.strip_prefix(VALUE_PREFIX).map(String::from))
    }

    /// Returns the status line of the server that the client would contact next.
    ///
    /// # Errors
    /// Returns an error if the connection fails.
    pub fn status(&mut self) -> io::Result<String> {
        self.line_client.status()
    }
}
