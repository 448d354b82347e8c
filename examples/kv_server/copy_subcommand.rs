//! The `copy` subcommand, which copies the data of a stopped server into another cluster with a short log.

use crate::client::Client;
use raftglass::kv::{ClientId, Command, KvStore};
use raftglass::node::tcp::random_number;
use raftglass::raft::{Apply, Index};
use raftglass::store::LogFile;
use std::error::Error;
use std::path::Path;
use std::time::Duration;

/// Replays the log in the directory `data`, and stores each resulting key-value pair in the cluster at
/// `servers`. Returns the number of pairs.
///
/// # Errors
/// Returns an error if the log cannot be read or the cluster does not reply.
pub fn copy(data: &Path, servers: Vec<String>, timeout: Duration) -> Result<usize, Box<dyn Error>> {
    // `LogFile::open` would create a missing log.
    if !data.join("log").exists() {
        return Err(format!("{} contains no log", data.display()).into());
    }
    let mut kv = KvStore::default();
    for (index, entry) in LogFile::open(data)?.recover()?.log().iter_from(Index(1)) {
        kv.apply(&Apply { index, entry: entry.clone() })?;
    }
    let mut client = Client::new(ClientId(random_number()), servers);
    for (key, value) in kv.pairs() {
        client.ask(Command::Set { key: key.into(), value: value.into() }, timeout)?;
    }
    Ok(kv.pairs().len())
}
