//! Three handles, with their default configuration.

use crate::clients::{self, Leader, Round};
use crate::counters::{Command, Counters, Progress};
use raftglass::handle::{Config, Handle, LocalNetwork, Persister, StateMachine};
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
    let progress: [Progress; 3] = Default::default();
    let start = |id: u8| {
        let machine = Counters::new(clients, progress[usize::from(id) - 1].clone());
        Handle::start(Config::new(id, 1..=3), network.clone(), disk(id), machine).expect("the server starts")
    };
    let servers = [1, 2, 3].map(start);
    runtime.block_on(async {
        loop {
            if let Some(leader) = servers.iter().find(|server| server.status().is_leader()) {
                return clients::run(leader.clone(), clients, &progress).await;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    })
}
