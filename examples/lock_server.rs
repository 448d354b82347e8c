//! A complete lock service over TCP: state machine, server and client.
//!
//! Create a directory for each of the servers 1, 2 and 3, once. Start them in separate terminals, and send a command:
//!
//! ```sh
//! cargo run --example lock_server -- create 1 127.0.0.1:5001,127.0.0.1:5002,127.0.0.1:5003 /tmp/lock1
//! cargo run --example lock_server -- serve 1 127.0.0.1:5001,127.0.0.1:5002,127.0.0.1:5003 /tmp/lock1
//! cargo run --example lock_server -- ask 127.0.0.1:5001,127.0.0.1:5002,127.0.0.1:5003 lock printer anna
//! ```

// This example needs files and sockets, which browsers do not have.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

use raftglass::node::tcp::{Client, Server, Settings};
use raftglass::node::{Replicated, StateMachine};
use raftglass::raft::ServerId;
use std::collections::BTreeMap;
use std::error::Error;
use std::time::Duration;

/// The replicated state: a map from the name of each lock to its holder.
#[derive(Default)]
struct Locks(BTreeMap<String, String>);

impl StateMachine for Locks {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        let command = String::from_utf8_lossy(command);
        match command.split(' ').collect::<Vec<_>>()[..] {
            ["lock", lock, owner] => {
                let holder = self.0.entry(lock.into()).or_insert_with(|| owner.into());
                if holder == owner { "yours".into() } else { format!("held by {holder}") }
            }
            ["unlock", lock, owner] if self.0.get(lock).is_some_and(|holder| holder == owner) => {
                self.0.remove(lock);
                "free".into()
            }
            ["unlock", ..] => "not yours".into(),
            _ => "expected `lock NAME WHO` or `unlock NAME WHO`".into(),
        }
    }

    fn read(&self, lock: &[u8]) -> Option<String> {
        Some(self.0.get(&*String::from_utf8_lossy(lock)).cloned().unwrap_or_else(|| "free".into()))
    }
}

/// Returns the settings of the server with this number, among the comma-separated addresses of all servers.
fn settings(number: &str, servers: &str, data: &str) -> Result<Settings, Box<dyn Error>> {
    let id = ServerId::new(number.parse()?).ok_or("servers are numbered from 1")?;
    let mut servers: BTreeMap<ServerId, String> =
        (1..=u8::MAX).filter_map(ServerId::new).zip(servers.split(',').map(String::from)).collect();
    let listen = servers.remove(&id).ok_or("the list has no address for this server")?;
    Ok(Settings::new(id, listen, servers, data))
}

fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match args[..] {
        ["create", number, servers, data] => Ok(settings(number, servers, data)?.create_directory()?),
        ["replace", number, servers, data] => Ok(settings(number, servers, data)?.create_replacement()?),
        ["serve", number, servers, data] => {
            let settings = settings(number, servers, data)?;
            let server = Server::start(settings, Replicated::new(Locks::default()))?;
            println!("S{number} listens at {}", server.address());
            Err(server.run().into())
        }
        ["ask", servers, ref command @ ..] => {
            let mut client = Client::new(servers.split(',').map(String::from), Duration::from_secs(10));
            let answer = match command {
                ["who", lock] => client.read(lock)?,
                command => client.ask(&command.join(" "))?,
            };
            println!("{answer}");
            Ok(())
        }
        _ => Err("usage: `create|replace|serve NUMBER ADDRESS,… FOLDER` or `ask ADDRESS,… COMMAND`".into()),
    }
}
