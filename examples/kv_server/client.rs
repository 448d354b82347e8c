//! A client of the store: it gives each command a number, so that it is done once however often it is asked for (§8).

use raftglass::kv::{ClientId, Command, Proposal, RequestTag};
use raftglass::node::tcp::{LineClient, NoAnswer};
use std::io;
use std::time::Duration;

/// A client of the cluster. It asks for one command at a time.
pub struct Client {
    id: ClientId,
    /// The newest command's number.
    serial: u64,
    lines: LineClient,
}

impl Client {
    /// A client of this name, which no other has or has had.
    pub fn new(id: ClientId, servers: Vec<String>) -> Client {
        Client { id, serial: 0, lines: LineClient::new(servers) }
    }

    /// Asks until there is an answer. Each attempt carries the same number.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn ask(&mut self, command: Command, timeout: Duration) -> Result<String, NoAnswer> {
        self.serial += 1;
        let tag = Some(RequestTag { client: self.id, serial: self.serial });
        self.lines.ask(&Proposal { tag, command }.to_string(), timeout)
    }

    /// What the next server in turn says of itself.
    ///
    /// # Errors
    /// Those of the connection.
    pub fn status(&mut self) -> io::Result<String> {
        self.lines.status()
    }
}
