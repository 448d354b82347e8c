//! The `copy` subcommand, which copies the data of a stopped cluster into a new one with a short log.

use crate::arguments::Target;
use crate::client::Client;
use crate::store::summary;
use raftglass::kv::{ClientId, Command, KvStore};
use raftglass::node::tcp::{ClusterName, random_number};
use raftglass::raft::{Apply, Entry, Index, Term};
use raftglass::store::{NewestLogError, Quorum, newest_log};
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

/// Replays the newest log in the directories `data`, and stores each resulting key-value pair in the `target`
/// cluster. Continues an interrupted copy. Returns the number of pairs.
///
/// # Errors
/// Returns an error if the logs cannot be read or are too few, or if the cluster does not reply, is that of `data`, or
/// holds other pairs.
pub fn copy(data: &[PathBuf], quorum: Quorum, target: Target) -> Result<usize, Box<dyn Error>> {
    let source = replay(data, quorum)?;
    let Target { servers, cluster, timeout } = target;
    let mut client = Client::new(ClientId(random_number()), servers).for_cluster(cluster);
    // A read binds the client to a cluster, and selects a server that has applied every acknowledged write.
    client.ask(Command::Get { key: "x".into() }, timeout)?;
    let name = client.cluster().ok_or("these servers do not report their cluster's name")?;
    if let Some(directory) = data.iter().find(|directory| source_cluster(directory) == Some(name)) {
        let directory = directory.display();
        return Err(format!(
            "{directory} belongs to cluster {name}, as do these servers: the copy would undo later writes. Copy into a new cluster"
        )
        .into());
    }
    let copied = copied_pairs(&source, &client.status()?).ok_or(
        "these servers hold other pairs than those of an interrupted copy, which could undo later writes. Copy into a new, \
         empty cluster",
    )?;
    for command in set_commands(&source).skip(copied) {
        client.ask(command, timeout)?;
    }
    Ok(source.pairs().len())
}

fn replay(data: &[PathBuf], quorum: Quorum) -> Result<KvStore, Box<dyn Error>> {
    let log = newest_log(data, quorum).map_err(|error| match error {
        NewestLogError::TooFew { found: 1.., .. } => format!("{error}. If those are lost, pass --survivors"),
        error => error.to_string(),
    })?;
    let mut kv = KvStore::default();
    for (index, entry) in log.iter_from(Index(1)) {
        kv.apply(&Apply { index, entry: entry.clone() })?;
    }
    Ok(kv)
}

fn set_commands(kv: &KvStore) -> impl Iterator<Item = Command> {
    kv.pairs().map(|(key, value)| Command::Set { key: key.into(), value: value.into() })
}

/// Returns the number of pairs of the server with this `status`, if they are exactly the first pairs of `source`.
fn copied_pairs(source: &KvStore, status: &str) -> Option<usize> {
    let count = status.split_once(" pairs ")?.1.split(' ').next()?.parse().ok()?;
    let mut prefix = KvStore::default();
    for (index, command) in (1..).map(Index).zip(set_commands(source).take(count)) {
        prefix
            .apply(&Apply { index, entry: Entry::command(Term(1), command.to_string().as_bytes()) })
            .ok()?;
    }
    status.contains(&summary(&prefix)).then_some(count)
}

/// Returns the name of the cluster to which the directory `data` belongs. The first releases stored none.
fn source_cluster(data: &Path) -> Option<ClusterName> {
    let member = fs::read_to_string(data.join("member")).ok()?;
    member.lines().find_map(|line| line.trim().strip_prefix("cluster ")?.parse().ok())
}
