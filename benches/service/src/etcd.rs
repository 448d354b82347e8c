//! A cluster of etcd, and a client of its gRPC API.

use crate::clients::Client;
use crate::cluster::{Cluster, SERVERS, free_addresses};
use anyhow::{Context as _, Result, ensure};
use http::uri::PathAndQuery;
use prost::Message;
use std::env;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use tonic::client::Grpc;
use tonic::transport::{Channel, Endpoint};
use tonic_prost::ProstCodec;

// The messages of etcd's `rpc.proto`, with only the fields that are used here.

#[derive(Message)]
struct ResponseHeader {
    #[prost(uint64, tag = "2")]
    member_id: u64,
    #[prost(int64, tag = "3")]
    revision: i64,
    #[prost(uint64, tag = "4")]
    raft_term: u64,
}

#[derive(Message)]
struct PutRequest {
    #[prost(bytes = "vec", tag = "1")]
    key: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    value: Vec<u8>,
}

#[derive(Message)]
struct PutResponse {
    #[prost(message, required, tag = "1")]
    header: ResponseHeader,
}

#[derive(Message)]
struct StatusRequest {}

#[derive(Message)]
struct StatusResponse {
    #[prost(message, required, tag = "1")]
    header: ResponseHeader,
    #[prost(uint64, tag = "4")]
    leader: u64,
}

/// Returns the command for the etcd on the `PATH`, without the variables that would change its settings.
fn command() -> Command {
    let mut command = Command::new("etcd");
    for (name, _) in env::vars_os() {
        // Older versions need `ETCD_UNSUPPORTED_ARCH` to start on Arm.
        if name.to_string_lossy().starts_with("ETCD_") && name != "ETCD_UNSUPPORTED_ARCH" {
            command.env_remove(name);
        }
    }
    command
}

pub fn version() -> Result<String> {
    let output = command().arg("--version").output().context("cannot run etcd; put it on the PATH")?;
    let text = String::from_utf8_lossy(&output.stdout);
    let version = text.lines().find_map(|line| line.strip_prefix("etcd Version: "));
    Ok(version.context("`etcd --version` printed no version")?.into())
}

/// Starts a new cluster in `parent`, and waits for its leader.
pub async fn start(parent: &Path) -> Result<Cluster> {
    let addresses = free_addresses(2 * SERVERS)?;
    let (for_clients, for_peers) = addresses.split_at(SERVERS);
    let members: Vec<String> =
        (0..SERVERS).map(|server| format!("S{}=http://{}", server + 1, for_peers[server])).collect();
    let mut cluster = Cluster::new("etcd".into(), parent, for_clients)?;
    for server in 0..SERVERS {
        let client_url = format!("http://{}", for_clients[server]);
        let peer_url = format!("http://{}", for_peers[server]);
        let mut etcd = command();
        etcd.args(["--name", &format!("S{}", server + 1), "--initial-cluster", &members.join(",")]);
        etcd.args(["--listen-client-urls", &client_url, "--advertise-client-urls", &client_url]);
        etcd.args(["--listen-peer-urls", &peer_url, "--initial-advertise-peer-urls", &peer_url]);
        cluster.spawn(etcd.arg("--data-dir").arg(cluster.data_folder(server)))?;
    }
    cluster.leader(probe).await.with_context(|| cluster.failure_report())?;
    Ok(cluster)
}

/// Returns clients of the leader, spread evenly over at most `max_connections` connections.
pub async fn connect(cluster: &Cluster, count: usize, max_connections: usize) -> Result<Vec<GrpcClient>> {
    let leader = cluster.leader(probe).await?;
    let mut connections = Vec::new();
    for _ in 0..max_connections.min(count) {
        connections.push(GrpcClient::connect(leader).await?);
    }
    Ok(connections.into_iter().cycle().take(count).collect())
}

/// Succeeds if the server is the leader.
async fn probe(address: SocketAddr) -> Result<()> {
    GrpcClient::connect(address).await.map(drop)
}

/// A client of the leader. Its clones share its connection.
#[derive(Clone)]
pub struct GrpcClient {
    grpc: Grpc<Channel>,
    /// The term in which the server is the leader.
    term: u64,
    /// The store's revision in the latest reply.
    revision: i64,
}

impl GrpcClient {
    /// Fails unless the server is the leader. A follower would forward writes, which takes longer.
    async fn connect(address: SocketAddr) -> Result<GrpcClient> {
        let mut grpc = Grpc::new(Endpoint::from_shared(format!("http://{address}"))?.connect().await?);
        let StatusResponse { header, leader } =
            call(&mut grpc, "/etcdserverpb.Maintenance/Status", StatusRequest {}).await?;
        ensure!(leader == header.member_id, "{address} is not the leader");
        Ok(GrpcClient { grpc, term: header.raft_term, revision: header.revision })
    }
}

impl Client for GrpcClient {
    async fn set(&mut self, key: &str, value: &str) -> Result<()> {
        let request = PutRequest { key: key.into(), value: value.into() };
        let PutResponse { header } = call(&mut self.grpc, "/etcdserverpb.KV/Put", request).await?;
        ensure!(header.raft_term == self.term, "an election took place during the round");
        ensure!(header.revision > self.revision, "a write did not create a new revision");
        self.revision = header.revision;
        Ok(())
    }
}

async fn call<Response: Message + Default + 'static>(
    grpc: &mut Grpc<Channel>,
    method: &'static str,
    request: impl Message + 'static,
) -> Result<Response> {
    grpc.ready().await?;
    let (request, path) = (tonic::Request::new(request), PathAndQuery::from_static(method));
    Ok(grpc.unary(request, path, ProstCodec::default()).await?.into_inner())
}
