//! Finds the log of a stopped cluster that has every committed entry.

use super::member_format::{self, ABSTAIN_PREFIX, CLUSTER_PREFIX, NEW_LINE};
use super::{LogFile, OpenError};
use crate::store::Corruption;
use raftglass_raft::Log;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fmt, fs};

/// The servers whose directories [`newest_log`] requires.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Quorum {
    /// A majority, of which at least one has every acknowledged command (§5.4.1).
    Majority,
    /// Any server, because the disks of a majority are lost. Acknowledged commands may be missing.
    Survivors,
}

/// An error from [`newest_log`].
#[non_exhaustive]
pub enum NewestLogError {
    /// A directory cannot be opened, for example because its server is running.
    Directory(OpenError),
    /// This file is corrupt or missing.
    Corrupt(PathBuf, Corruption),
    /// This directory has no valid `member` file, or the log of another server.
    Owner(PathBuf),
    /// These two directories belong to different clusters.
    DifferentClusters(PathBuf, PathBuf),
    /// Too few servers have all their data. One that has not joined, or has not caught up after a replacement, does
    /// not count.
    TooFew {
        /// The number of such servers among the directories.
        found: usize,
        /// The number that the [`Quorum`] requires.
        needed: usize,
    },
}

/// Returns the most up-to-date log in the data directories of a stopped cluster, to carry its state over to a new
/// log. Its last commands may be ones whose clients got an unknown outcome.
///
/// # Errors
/// Returns a [`NewestLogError`] unless the directories are intact, belong to one cluster, and form the `quorum`.
pub fn newest_log(directories: &[impl AsRef<Path>], quorum: Quorum) -> Result<Log, NewestLogError> {
    let mut owners: Vec<Owner> = Vec::new();
    let mut newest = Log::default();
    for directory in directories {
        let (owner, log) = read(directory.as_ref())?;
        if let Some(other) = owners.iter().find(|other| !other.shares_cluster_with(&owner)) {
            return Err(NewestLogError::DifferentClusters(other.directory.clone(), owner.directory));
        }
        owners.push(owner);
        if (log.last().term, log.last().index) > (newest.last().term, newest.last().index) {
            newest = log;
        }
    }
    let intact: BTreeSet<&str> =
        owners.iter().filter(|owner| owner.is_intact).map(|owner| &*owner.id).collect();
    let needed = match (quorum, owners.first()) {
        (Quorum::Majority, Some(owner)) => owner.members.split(' ').count() / 2 + 1,
        _ => 1,
    };
    if intact.len() < needed {
        return Err(NewestLogError::TooFew { found: intact.len(), needed });
    }
    Ok(newest)
}

/// The server to which a directory belongs.
struct Owner {
    directory: PathBuf,
    id: String,
    members: String,
    /// The cluster's name. A `FileDisk` has none, nor has a server that stopped before its first commit.
    cluster: Option<String>,
    /// Whether the log has all entries that the server has acknowledged.
    is_intact: bool,
}

impl Owner {
    fn shares_cluster_with(&self, other: &Owner) -> bool {
        match (&self.cluster, &other.cluster) {
            (Some(name), Some(other_name)) => name == other_name,
            _ => self.members == other.members,
        }
    }
}

fn read(directory: &Path) -> Result<(Owner, Log), NewestLogError> {
    let file = LogFile::open(directory).map_err(NewestLogError::Directory)?;
    let durable =
        file.recover().map_err(|error| NewestLogError::Corrupt(file.path_of(&error.cell), error))?;
    let unknown_owner = || NewestLogError::Owner(directory.into());
    let text = fs::read_to_string(directory.join(member_format::FILE_NAME)).map_err(|_| unknown_owner())?;
    let lines: Vec<&str> = member_format::lines(&text).collect();
    let (id, members) = lines.first().and_then(|line| line.split_once(" of ")).ok_or_else(unknown_owner)?;
    if file.owner().is_some_and(|owner| owner.to_string() != id) {
        return Err(unknown_owner());
    }
    let may_lack_entries = lines.iter().any(|line| *line == NEW_LINE || line.starts_with(ABSTAIN_PREFIX));
    let owner = Owner {
        directory: directory.into(),
        id: id.into(),
        members: members.into(),
        cluster: lines.iter().find_map(|line| line.strip_prefix(CLUSTER_PREFIX)).map(String::from),
        is_intact: !may_lack_entries && !file.is_new(),
    };
    Ok((owner, durable.log().clone()))
}

impl fmt::Display for NewestLogError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NewestLogError::Directory(error) => error.fmt(f),
            NewestLogError::Corrupt(file, corruption) => {
                write!(f, "{} is missing or corrupt: {corruption}. Leave its directory out", file.display())
            }
            NewestLogError::Owner(directory) => write!(
                f,
                "the file `member` in {} is missing, or does not name the server of its log. Leave the directory out",
                directory.display()
            ),
            NewestLogError::DifferentClusters(one, other) => {
                write!(f, "{} and {} belong to different clusters", one.display(), other.display())
            }
            NewestLogError::TooFew { found, needed } => write!(
                f,
                "these logs may lack acknowledged commands: {found} of them are from different servers that have all their \
                 data, and {needed} must be. Add the directories of the other servers"
            ),
        }
    }
}

/// Same as `Display`, so that a `main` that returns this error prints a readable message.
impl fmt::Debug for NewestLogError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for NewestLogError {}
