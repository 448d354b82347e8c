//! Three handles, with their default configuration.

use crate::clients::{self, Leader, Round};
use crate::counters::{Command, Counters, Progress};
use raftglass::handle::{Config, Handle, LocalNetwork, Persister, StateMachine};
use raftglass::node::Replicated;
use raftglass::node::tcp::{Journal, Server, Settings};
use raftglass::raft::{ServerId, ServerSet};
use std::net::TcpListener;
use std::path::Path;
use std::time::Duration;
use tokio::runtime::Runtime;

impl StateMachine for Counters {
    type Answer = u64;

    fn run(&mut self, command: &[u8]) -> u64 {
        self.apply(Command(command.try_into().expect("a command has 16 bytes")))
    }
}

impl Leader for Handle<Counters> {
    async fn execute(&self, command: Command) -> u64 {
        self.propose(command.0).await.expect("the leader stays in office")
    }
}

pub fn round<D: Persister>(runtime: &Runtime, clients: usize, disk: impl Fn(u8) -> D) -> Round {
    let network = LocalNetwork::new();
    measure(runtime, clients, |id, machine| {
        Handle::start(Config::new(id, 1..=3), network.clone(), disk(id), machine).expect("the server starts")
    })
}

/// Runs a round on TCP servers, whose data directories are in `folder`.
pub fn tcp_round(runtime: &Runtime, clients: usize, folder: &Path) -> Round {
    let listeners = [(); 3].map(|()| TcpListener::bind("127.0.0.1:0").expect("a port is free"));
    let addresses = listeners.map(|listener| listener.local_addr().expect("it is bound").to_string());
    measure(runtime, clients, |number, machine| {
        let id = ServerId::new(number).expect("the number is valid");
        let members = ServerSet::up_to(3).iter().zip(addresses.clone());
        let mut settings = Settings::new(id, &addresses[id.position()], members, folder.join(id.to_string()));
        settings.journal = Journal::new(|_| {});
        settings.create_directory().expect("the directory is new");
        Server::start(settings, Replicated::new(machine)).and_then(Server::spawn).expect("the server starts")
    })
}

fn measure(runtime: &Runtime, clients: usize, start: impl Fn(u8, Counters) -> Handle<Counters>) -> Round {
    let progress: [Progress; 3] = Default::default();
    let servers =
        [1, 2, 3].map(|id| start(id, Counters::new(clients, progress[usize::from(id) - 1].clone())));
    runtime.block_on(async {
        loop {
            if let Some(leader) = servers.iter().find(|server| server.status().is_leader()) {
                return clients::run(leader.clone(), clients, &progress).await;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    })
}
