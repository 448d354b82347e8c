//! The `copy` subcommand, which copies the data of a stopped server into another cluster with a short log.

use crate::arguments::Target;
use crate::client::Client;
use raftglass::kv::{ClientId, Command, KvStore};
use raftglass::node::tcp::{ClusterName, random_number};
use raftglass::raft::{Apply, Index};
use raftglass::store::LogFile;
use std::error::Error;
use std::fs;
use std::path::Path;

/// Replays the log in the directory `data`, and stores each resulting key-value pair in the `target`
/// cluster. Returns the number of pairs.
///
/// # Errors
/// Returns an error if the log cannot be read, if the cluster does not reply, or if `data` belongs to it.
pub fn copy(data: &Path, target: Target) -> Result<usize, Box<dyn Error>> {
    // `LogFile::open` would create a missing log.
    if !data.join("log").exists() {
        return Err(format!("{} contains no log", data.display()).into());
    }
    let mut kv = KvStore::default();
    for (index, entry) in LogFile::open(data)?.recover()?.log().iter_from(Index(1)) {
        kv.apply(&Apply { index, entry: entry.clone() })?;
    }
    let Target { servers, cluster, timeout } = target;
    let mut client = Client::new(ClientId(random_number()), servers).for_cluster(cluster);
    // A read changes nothing, and binds the client to a cluster.
    client.ask(Command::Get { key: "x".into() }, timeout)?;
    match (source_cluster(data), client.cluster()) {
        (_, None) => {
            return Err("these servers do not report their cluster's name: upgrade them first".into());
        }
        (source, Some(name)) if source == Some(name) => {
            let data = data.display();
            return Err(format!(
                "{data} belongs to cluster {name}, as do these servers: the copy would undo later writes. Copy into a new cluster"
            )
            .into());
        }
        _ => {}
    }
    for (key, value) in kv.pairs() {
        client.ask(Command::Set { key: key.into(), value: value.into() }, timeout)?;
    }
    Ok(kv.pairs().len())
}

/// Returns the name of the cluster to which the directory `data` belongs. The first releases stored none.
fn source_cluster(data: &Path) -> Option<ClusterName> {
    let member = fs::read_to_string(data.join("member")).ok()?;
    member.lines().find_map(|line| line.trim().strip_prefix("cluster ")?.parse().ok())
}
