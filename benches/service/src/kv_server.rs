//! A cluster of `kv_server`, and a client of its line protocol.

use crate::clients::Client;
use crate::cluster::{Cluster, SERVERS, free_addresses};
use anyhow::{Context as _, Result, ensure};
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;

/// Starts a new cluster in `parent`, and waits for its leader.
pub async fn start(program: &Path, parent: &Path) -> Result<Cluster> {
    let name = program.display();
    let addresses = free_addresses(SERVERS)?;
    let mut cluster = Cluster::new(name.to_string(), parent, &addresses)?;
    for server in 0..SERVERS {
        let others = (0..SERVERS).filter(|&other| other != server);
        let peers: Vec<String> = others.map(|other| format!("{}={}", other + 1, addresses[other])).collect();
        let identity = ["--id", &(server + 1).to_string(), "--peers", &peers.join(",")];
        let data = cluster.data_folder(server);

        let created = Command::new(program).arg("create").args(identity).arg("--data").arg(&data).output();
        let created = created.with_context(|| format!("cannot run {name}"))?;
        ensure!(
            created.status.success(),
            "`{name} create` failed: {}",
            String::from_utf8_lossy(&created.stderr)
        );

        let listen = ["--listen", &addresses[server].to_string()];
        cluster.spawn(Command::new(program).args(identity).args(listen).arg("--data").arg(&data))?;
    }
    cluster.leader(probe).await.with_context(|| cluster.failure_report())?;
    Ok(cluster)
}

/// Returns clients of the leader. Each has its own connection, since a server handles a connection's requests one at a time.
pub async fn connect(cluster: &Cluster, count: usize) -> Result<Vec<LineClient>> {
    let leader = cluster.leader(probe).await?;
    let mut clients = Vec::new();
    for _ in 0..count {
        clients.push(LineClient::connect(leader).await?);
    }
    Ok(clients)
}

/// Succeeds if the server is the leader. Any other server redirects a write.
async fn probe(address: SocketAddr) -> Result<()> {
    LineClient::connect(address).await?.set("probe", "1").await
}

pub struct LineClient {
    stream: BufReader<TcpStream>,
}

impl LineClient {
    async fn connect(address: SocketAddr) -> Result<LineClient> {
        let mut stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        stream.write_all(b"raftglass client\n").await?;
        Ok(LineClient { stream: BufReader::new(stream) })
    }
}

impl Client for LineClient {
    async fn set(&mut self, key: &str, value: &str) -> Result<()> {
        self.stream.write_all(format!("set {key} {value}\n").as_bytes()).await?;
        let mut reply = String::new();
        ensure!(self.stream.read_line(&mut reply).await? > 0, "the server closed the connection");
        ensure!(reply == "done ok\n", "a write got the reply `{}`", reply.trim_end());
        Ok(())
    }
}
