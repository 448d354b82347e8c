//! Three openraft servers, whose RPCs are direct calls.

mod network;
mod storage;

use crate::clients::{self, Leader, Round};
use crate::counters::{Command, Counters, Progress};
use network::Router;
use openraft::{Config, EmptyNode, SnapshotPolicy};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use storage::{LogStore, Machine};
use tokio::runtime::Runtime;

openraft::declare_raft_types!(pub Types: D = Command, R = u64, Node = EmptyNode);

type Raft = openraft::Raft<Types, Machine>;

impl Leader for Raft {
    async fn execute(&self, command: Command) -> u64 {
        self.client_write(command).await.expect("the leader stays in office").data
    }
}

fn config() -> Config {
    Config {
        // The handle's timeouts.
        election_timeout_min: 500,
        election_timeout_max: 1000,
        heartbeat_interval: 100,
        // As in openraft's own benchmark.
        max_payload_entries: 1024,
        snapshot_policy: SnapshotPolicy::Never,
        ..Config::default()
    }
}

/// Runs each server on its entry of `server_runtimes`, and the clients on `client_runtime`.
pub fn round(server_runtimes: [&Runtime; 3], client_runtime: &Runtime, clients: usize) -> Round {
    let config = Arc::new(config().validate().expect("the configuration is valid"));
    let progress: [Progress; 3] = Default::default();
    let router = Router::default();
    let mut servers = Vec::new();
    for (id, runtime) in server_runtimes.iter().enumerate() {
        let machine = Machine::new(Counters::new(clients, progress[id].clone()));
        // A server spawns its tasks on the runtime that creates it.
        let server = Raft::new(id as u64, config.clone(), router.clone(), LogStore::default(), machine);
        servers.push(runtime.block_on(server).expect("the server starts"));
    }
    router.connect(servers.clone());
    server_runtimes[0].block_on(async {
        servers[0].initialize(BTreeSet::from([0, 1, 2])).await.expect("the cluster is new");
        let elected = servers[0].wait(Some(Duration::from_secs(10))).applied_index(Some(1), "a leader").await;
        elected.expect("the first server is elected");

        let leader = servers[0].clone();
        let round = client_runtime.spawn(async move { clients::run(leader, clients, &progress).await });
        let round = round.await.expect("every answer is right");
        for server in servers {
            server.shutdown().await.expect("the server stops");
        }
        router.connect(Vec::new());
        round
    })
}
