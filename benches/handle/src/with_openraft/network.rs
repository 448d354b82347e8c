//! openraft's network: a call of the target's method, without serialization.

use super::{Raft, Types};
use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt as _, TryStreamExt as _};
use openraft::EmptyNode;
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{AppendEntriesRequest, AppendResult, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::type_config::alias::{SnapshotOf, VoteOf};
use std::error::Error;
use std::sync::{Arc, Mutex};

/// The servers, by their ID.
#[derive(Clone, Default)]
pub struct Router(Arc<Mutex<Vec<Raft>>>);

impl Router {
    pub fn connect(&self, servers: Vec<Raft>) {
        *self.0.lock().unwrap() = servers;
    }
}

impl RaftNetworkFactory<Types> for Router {
    type Network = Connection;

    async fn new_client(&mut self, target: u64, _: &EmptyNode) -> Connection {
        Connection(self.0.lock().unwrap()[target as usize].clone())
    }
}

pub struct Connection(Raft);

fn unreachable(error: impl Error + 'static) -> RPCError<Types> {
    RPCError::Unreachable(Unreachable::new(&error))
}

type Reply = Result<AppendResult<Types>, RPCError<Types>>;

impl RaftNetworkV2<Types> for Connection {
    type SnapshotData = ();

    async fn append_entries(&mut self, request: AppendEntriesRequest<Types>, _: RPCOption) -> Reply {
        self.0.append_entries(request).await.map_err(unreachable)
    }

    /// Pipelines the requests, instead of waiting for each reply.
    fn stream_append<'s, S>(
        &'s mut self,
        requests: S,
        _: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Reply>, RPCError<Types>>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
    {
        Box::pin(async { Ok(self.0.stream_append(requests).map_err(unreachable).boxed()) })
    }

    async fn vote(
        &mut self,
        request: VoteRequest<Types>,
        _: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        self.0.vote(request).await.map_err(unreachable)
    }

    async fn full_snapshot(
        &mut self,
        _: VoteOf<Types>,
        _: SnapshotOf<Types, ()>,
        _: impl Future<Output = ReplicationClosed> + Send + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        unreachable!("snapshots are turned off")
    }
}
