//! A replicated counter that drives three nodes by hand in one process.
//!
//! Each run adds one to the counter. The logs are files in the temporary directory, so the value survives a
//! restart. Create them with the first run: `cargo run --example counter -- --create`.

// This example needs files, which browsers do not have.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

use raftglass::node::{ClientId, ManualHost, Node, Reply, RequestTag, Service, Sessions};
use raftglass::raft::{Apply, Options, Payload, ServerId, ServerSet};
use raftglass::store::LogFile;
use std::time::{Duration, UNIX_EPOCH};
use std::{env, error::Error, mem};

/// The replicated state: the number of commands applied.
struct Counter(u64);

impl Service for Counter {
    type Answer = u64;
    fn apply(&mut self, apply: &Apply) -> u64 {
        self.0 += u64::from(matches!(apply.entry.payload, Payload::Command(_)));
        self.0
    }
}

type Server = Node<ManualHost<LogFile>, Sessions<Counter>, ()>;

/// Starts a node from its log file. Each node gets a different election timeout, so that S1 times out first.
fn start(id: ServerId) -> Result<Server, Box<dyn Error>> {
    let directory = env::temp_dir().join("raftglass-counter").join(id.to_string());
    let is_first_start = env::args().any(|argument| argument == "--create");
    let file = if is_first_start { LogFile::create(&directory) } else { LogFile::open(&directory) };
    let file = file.map_err(|error| format!("{error}. Pass --create at the first run only"))?;
    let durable = file.recover()?;
    let host = ManualHost::new(file, Duration::from_millis(150 * u64::from(id.number())));
    let service = Sessions::new(Counter(0));
    Ok(Node::start(id, ServerSet::up_to(3), Options::for_service(), durable, host, service))
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut nodes = ServerSet::up_to(3).iter().map(start).collect::<Result<Vec<_>, _>>()?;
    let client = ClientId(UNIX_EPOCH.elapsed()?.as_micros().try_into()?);
    let request = RequestTag { client, serial: 1 }.tag(b"add one");
    for millisecond in 0.. {
        for i in 0..nodes.len() {
            nodes[i].host().now = Duration::from_millis(millisecond);
            if millisecond % 10 == 0 {
                nodes[i].propose(request.clone(), ()); // Retrying is safe: the request's tag ensures that it is applied once.
            }
            for (_, reply) in nodes[i].turn()? {
                if let Reply::Done(count) = reply {
                    println!("The counter is {}.", count?);
                    return Ok(());
                }
            }
            for packet in mem::take(&mut nodes[i].host().sent) {
                nodes[packet.to().position()].receive(packet);
            }
        }
    }
    unreachable!()
}
