//! The `copy` subcommand, which copies the data of a stopped cluster into a new one with a short log.

use crate::arguments::Target;
use crate::store::summary;
use crate::subcommands::with_subcommands;
use raftglass::kv::{Answer, ClientId, Command, KvStore, Proposal, RequestTag};
use raftglass::node::tcp::{ClusterName, LineClient, NoAnswer, random_number};
use raftglass::raft::{Apply, Entry, Index, Term};
use raftglass::store::{NewestLogError, Quorum, newest_log};
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Maximum size of a request line in bytes, without the newline.
const MAX_REQUEST_BYTES: usize = 16_383;

/// The client whose latest serial number records, in the new cluster, that a copy has finished. The old directories
/// may be read-only.
const MARKER_CLIENT: ClientId = ClientId(u64::MAX);

/// Serial number of the marker that precedes the pairs. It is stale once [`FINISHED`] has been sent.
const STARTED: u64 = 1;

/// Serial number of the marker that follows the pairs.
const FINISHED: u64 = 2;

/// Replays the newest log in the directories `data`, and stores each resulting key-value pair in the `target`
/// cluster. Continues an interrupted copy. Returns the number of pairs.
///
/// # Errors
/// Returns an error if the logs cannot be read or are too few, or if the cluster does not reply, is that of `data`,
/// holds other pairs, or has lost pairs since a finished copy.
pub fn copy(data: &[PathBuf], quorum: Quorum, target: Target) -> Result<usize, Box<dyn Error>> {
    let source = replay(data, quorum)?;
    let Target { servers, cluster, timeout } = target;
    let mut client = LineClient::new(servers);
    if let Some(name) = cluster {
        client = client.for_cluster(name);
    }
    // A read binds the client to a cluster, and selects a server that has applied every acknowledged write.
    client
        .ask("get x", timeout)
        .map_err(|error| if error == NoAnswer::Maybe { NoAnswer::NotDone(None) } else { error })?;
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
    let total = source.pairs().len();
    if copied < total
        && send_marker(&mut client, STARTED, timeout)? == (Answer::Stale { newest: FINISHED }).to_string()
    {
        return Err(
            "a copy to these servers has already finished, and another one would restore deleted keys. \
                    To start again, copy into a new, empty cluster"
                .into(),
        );
    }
    let id = ClientId(random_number());
    for (serial, command) in (1..).zip(set_commands(&source).skip(copied)) {
        let key = command.key().to_owned();
        client.ask(&set_line(RequestTag { client: id, serial }, command), timeout).map_err(|error| {
            format!("the copy is incomplete: cannot set the key `{key:.100}`: {error}. Fix the cause, and repeat the copy")
        })?;
    }
    if total > 0 {
        send_marker(&mut client, FINISHED, timeout)
            .map_err(|error| format!("cannot record that the copy has finished: {error}. Repeat the copy"))?;
    }
    Ok(total)
}

/// Returns the request for a `set`. A pair near the size limit leaves no room for the tag, so a retry sets it again.
fn set_line(tag: RequestTag, command: Command) -> String {
    let tagged = format!("{tag} {command}");
    if tagged.len() <= MAX_REQUEST_BYTES { tagged } else { command.to_string() }
}

/// Sends a command of [`MARKER_CLIENT`] that changes no pair, and returns the reply.
fn send_marker(client: &mut LineClient, serial: u64, timeout: Duration) -> Result<String, NoAnswer> {
    let command = Command::Cas { key: "x".into(), old: "x".into(), new: "x".into() };
    let tag = Some(RequestTag { client: MARKER_CLIENT, serial });
    client.ask(&Proposal { tag, command }.to_string(), timeout)
}

fn replay(data: &[PathBuf], quorum: Quorum) -> Result<KvStore, Box<dyn Error>> {
    let newest = newest_log(data, quorum).map_err(|error| match error {
        NewestLogError::TooFew { found: 1.., .. } => format!("{error}. If those are lost, pass --survivors"),
        error => with_subcommands(&error),
    })?;
    let mut kv = KvStore::default();
    for (index, entry) in newest.log.iter_from(Index(1)) {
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
