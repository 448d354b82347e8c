//! Copies the pairs of a server that is stopped into another cluster, whose log is short then.

use crate::client::Client;
use raftglass::kv::{ClientId, Command, KvStore};
use raftglass::node::tcp::random_number;
use raftglass::raft::{Apply, Index};
use raftglass::store::LogFile;
use std::error::Error;
use std::path::Path;
use std::time::Duration;

/// Returns how many pairs there are.
///
/// # Errors
/// Why the directory cannot be read, or the cluster does not answer.
pub fn copy(data: &Path, servers: Vec<String>, timeout: Duration) -> Result<usize, Box<dyn Error>> {
    // It would be made otherwise.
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
