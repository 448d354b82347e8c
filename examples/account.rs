//! A bank account service with typed commands and replies. Runs one server and its client in a single
//! process.
//!
//! ```sh
//! cargo run --example account --no-default-features --features json -- create  # once
//! cargo run --example account --no-default-features --features json
//! ```

use raftglass::node::Replicated;
use raftglass::node::tcp::{Client, Json, Server, Settings, TypedClient, TypedStateMachine};
use raftglass::raft::ServerId;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use std::{env, thread};

#[derive(Serialize, Deserialize)]
enum Command {
    Deposit { cents: u64 },
    Withdraw { cents: u64 },
}

/// The replicated state: the balance in cents.
struct Account(u64);

impl TypedStateMachine for Account {
    type Command = Command;
    type Query = ();
    type Reply = Result<u64, String>;

    fn run(&mut self, command: Command) -> Result<u64, String> {
        self.0 = match command {
            Command::Deposit { cents } => self.0.checked_add(cents).ok_or("balance overflow")?,
            Command::Withdraw { cents } => self.0.checked_sub(cents).ok_or("insufficient funds")?,
        };
        Ok(self.0)
    }

    fn read(&self, (): ()) -> Option<Result<u64, String>> {
        Some(Ok(self.0))
    }
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let id = ServerId::new(1).ok_or("invalid server ID")?;
    let settings = Settings::new(id, "127.0.0.1:0", [], env::temp_dir().join("raftglass-account"));
    if env::args().nth(1).as_deref() == Some("create") {
        return Ok(settings.create_directory()?);
    }
    let server = Server::start(settings, Replicated::new(Json(Account(0))))?;
    let servers = [server.address().to_string()];
    thread::Builder::new().spawn(move || server.run())?;

    let mut account = TypedClient::<Account>::new(Client::new(servers, Duration::from_secs(10)));
    println!("deposit: {:?}", account.ask(&Command::Deposit { cents: 500 })?);
    println!("withdrawal: {:?}", account.ask(&Command::Withdraw { cents: 1_000_000 })?);
    println!("balance: {:?}", account.read(&())?);
    Ok(())
}
