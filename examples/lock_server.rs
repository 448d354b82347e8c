//! A lock service over TCP, from the state machine to the client. Three servers, each in a terminal of its own:
//!
//! ```sh
//! cargo run --example lock_server -- serve 1 127.0.0.1:5001,127.0.0.1:5002,127.0.0.1:5003 /tmp/lock1
//! cargo run --example lock_server -- ask 127.0.0.1:5001,127.0.0.1:5002,127.0.0.1:5003 lock printer anna
//! ```

// A browser has neither files nor sockets.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

use raftglass::node::tcp::{Client, Server, Settings};
use raftglass::node::{Replicated, StateMachine};
use raftglass::raft::ServerId;
use std::collections::BTreeMap;
use std::error::Error;
use std::time::Duration;

/// Who holds each lock.
#[derive(Default)]
struct Locks(BTreeMap<String, String>);

impl StateMachine for Locks {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        let command = String::from_utf8_lossy(command);
        match command.split(' ').collect::<Vec<_>>()[..] {
            ["lock", lock, who] => {
                let holder = self.0.entry(lock.into()).or_insert_with(|| who.into());
                if holder == who { "yours".into() } else { format!("held by {holder}") }
            }
            ["unlock", lock, who] if self.0.get(lock).is_some_and(|holder| holder == who) => {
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

fn main() -> Result<(), Box<dyn Error>> {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words[..] {
        ["serve", number, servers, folder] => {
            let me = ServerId::new(number.parse()?).ok_or("servers are numbered from 1")?;
            let mut servers: BTreeMap<ServerId, String> =
                (1..=u8::MAX).filter_map(ServerId::new).zip(servers.split(',').map(String::from)).collect();
            let listen = servers.remove(&me).ok_or("the list has no address for this server")?;
            let settings = Settings::new(me, listen, servers, folder);
            let server = Server::start(settings, Replicated::new(Locks::default()))?;
            println!("{me} listens at {}", server.address());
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
        _ => Err("usage: `serve NUMBER ADDRESS,… FOLDER` or `ask ADDRESS,… COMMAND`".into()),
    }
}
