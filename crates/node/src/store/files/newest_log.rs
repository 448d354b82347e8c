//! Finds the log of a stopped cluster that has every committed entry.

use super::file_names::file_of_cell;
use super::member_format::{self, ABSTAIN_PREFIX, CLUSTER_PREFIX, GENERATION_PREFIX, NEW_LINE};
use super::read_only_directory::ReadOnlyDirectory;
use super::{LogFile, OpenError, admitted_format};
use crate::runtime::divergence_file;
use crate::store::Corruption;
use raftglass_raft::{Entry, Index, Log, Payload, Term};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{fmt, fs};
use xxhash_rust::xxh64::xxh64;

/// The servers whose directories [`newest_log`] requires.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Quorum {
    /// A majority, of which at least one has every acknowledged command (§5.4.1).
    Majority,
    /// Any server, because the disks of a majority are lost. Acknowledged commands may be missing.
    Survivors,
}

/// The result of [`newest_log`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct NewestLog {
    /// The most up-to-date log.
    pub log: Log,
    /// The generation of the state with which the log began, which is the only state on which to replay it. `None` if
    /// no directory records one: only a TCP server does, from its setting `generation`.
    pub generation: Option<u64>,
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
    /// not count. Nor does a directory that another one knows to be replaced.
    TooFew {
        /// The number of such servers among the directories.
        found: usize,
        /// The number that the [`Quorum`] requires.
        needed: usize,
    },
    /// These two directories of one cluster record different generations.
    DifferentGenerations(PathBuf, PathBuf),
    /// These two directories of one cluster have different entries of the same term at this index.
    Diverged(PathBuf, PathBuf, Index),
    /// This directory's server has stopped because its leader contradicted it. It can only be used alone, with
    /// [`Quorum::Survivors`].
    Stopped(PathBuf),
}

/// Returns the most up-to-date log in the data directories of a stopped cluster, to carry its state over to a new
/// log. Its last commands may be ones whose clients got an unknown outcome. The directories are not changed, and may
/// be read-only.
///
/// The directories of a `FileDisk` have no cluster name. Two such clusters with the same members are told apart only
/// if their logs differ at the same index and term.
///
/// # Errors
/// Returns a [`NewestLogError`] unless the directories are intact, belong to one cluster, and form the `quorum`.
pub fn newest_log(directories: &[impl AsRef<Path>], quorum: Quorum) -> Result<NewestLog, NewestLogError> {
    let mut owners: Vec<Owner> = Vec::new();
    let mut newest = Log::default();
    for directory in directories {
        let (owner, log) = read(directory.as_ref())?;
        let is_chosen_alone = directories.len() == 1 && quorum == Quorum::Survivors;
        if !is_chosen_alone && divergence_file::read(&owner.directory).is_some() {
            return Err(NewestLogError::Stopped(owner.directory));
        }
        owners.iter().try_for_each(|other| other.check_same_history(&owner))?;
        owners.push(owner);
        if log.last() > newest.last() {
            newest = log;
        }
    }
    let current = owners.iter().filter(|owner| !owners.iter().any(|other| other.knows_replacement_of(owner)));
    let intact: BTreeSet<&str> = current.filter(|owner| owner.is_intact).map(|owner| &*owner.id).collect();
    let needed = match (quorum, owners.first()) {
        (Quorum::Majority, Some(owner)) => owner.members.split(' ').count() / 2 + 1,
        _ => 1,
    };
    if intact.len() < needed {
        return Err(NewestLogError::TooFew { found: intact.len(), needed });
    }
    Ok(NewestLog { log: newest, generation: owners.iter().find_map(|owner| owner.generation) })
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
    generation: Option<u64>,
    /// The admission term of this directory, and the highest that it has seen for each peer.
    admission_terms: BTreeMap<String, Term>,
    /// The term and a hash of each entry, because the memory may not hold all logs.
    entries: Vec<(Term, Option<u64>)>,
}

impl Owner {
    fn knows_replacement_of(&self, other: &Owner) -> bool {
        self.admission_terms.get(&other.id) > other.admission_terms.get(&other.id)
    }

    fn check_same_history(&self, other: &Owner) -> Result<(), NewestLogError> {
        let (ours, theirs) = (self.directory.clone(), other.directory.clone());
        let has_other_generation =
            self.generation.zip(other.generation).is_some_and(|(one, other)| one != other);
        let conflict = self.first_conflict(other);
        let is_same_cluster = match (&self.cluster, &other.cluster) {
            (Some(name), Some(other_name)) => name == other_name,
            _ => self.members == other.members && !has_other_generation && conflict.is_none(),
        };
        if !is_same_cluster {
            return Err(NewestLogError::DifferentClusters(ours, theirs));
        }
        if has_other_generation {
            return Err(NewestLogError::DifferentGenerations(ours, theirs));
        }
        conflict.map_or(Ok(()), |index| Err(NewestLogError::Diverged(ours, theirs, index)))
    }

    /// Returns the first index at which the logs have different entries of one term, which Raft rules out (§5.3).
    fn first_conflict(&self, other: &Owner) -> Option<Index> {
        let mut pairs = (1..).map(Index).zip(self.entries.iter().zip(&other.entries));
        pairs.find(|(_, (ours, theirs))| ours.0 == theirs.0 && ours.1 != theirs.1).map(|(index, _)| index)
    }
}

/// Returns the hash of an entry's command, or `None` for a no-op.
fn command_hash(entry: &Entry) -> Option<u64> {
    match &entry.payload {
        Payload::Noop => None,
        Payload::Command(command) => Some(xxh64(command, 0)),
    }
}

fn read(directory: &Path) -> Result<(Owner, Log), NewestLogError> {
    let locked = ReadOnlyDirectory::open(directory).map_err(NewestLogError::Directory)?;
    let file = LogFile::with_directory(locked)
        .map_err(|error| NewestLogError::Directory(error.in_directory(directory)))?;
    let durable = file
        .recover()
        .map_err(|error| NewestLogError::Corrupt(directory.join(file_of_cell(&error.cell)), error))?;
    let unknown_owner = || NewestLogError::Owner(directory.into());
    let text = fs::read_to_string(directory.join(member_format::FILE_NAME)).map_err(|_| unknown_owner())?;
    let lines: Vec<&str> = member_format::lines(&text).collect();
    let (id, members) = lines.first().and_then(|line| line.split_once(" of ")).ok_or_else(unknown_owner)?;
    if file.owner().is_some_and(|owner| owner.to_string() != id) {
        return Err(unknown_owner());
    }
    let may_lack_entries = lines.iter().any(|line| *line == NEW_LINE || line.starts_with(ABSTAIN_PREFIX));
    let value = |prefix| lines.iter().find_map(|line| line.strip_prefix(prefix));
    let admitted = fs::read_to_string(directory.join(admitted_format::FILE_NAME)).unwrap_or_default();
    let terms = member_format::lines(&admitted).filter_map(admitted_format::parse_line);
    let mut admission_terms: BTreeMap<String, Term> =
        terms.map(|(server, term)| (server.into(), term)).collect();
    // A server assumes the same if its directory has recorded none.
    admission_terms.entry(id.into()).or_insert(durable.log().last().term);
    let owner = Owner {
        directory: directory.into(),
        id: id.into(),
        members: members.into(),
        cluster: value(CLUSTER_PREFIX).map(String::from),
        is_intact: !may_lack_entries && !file.is_new(),
        generation: value(GENERATION_PREFIX).map(str::parse).transpose().map_err(|_| unknown_owner())?,
        admission_terms,
        entries: durable
            .log()
            .iter_from(Index(1))
            .map(|(_, entry)| (entry.term, command_hash(entry)))
            .collect(),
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
            NewestLogError::DifferentClusters(one, other) => write!(
                f,
                "{} and {} belong to different clusters. Pass only the directories of one",
                one.display(),
                other.display()
            ),
            NewestLogError::DifferentGenerations(one, other) => write!(
                f,
                "{} and {} record different generations, so their servers may have begun with different states. Leave out \
                 the directory whose file `member` has the wrong one",
                one.display(),
                other.display()
            ),
            NewestLogError::Diverged(one, other, index) => write!(
                f,
                "{} and {} have different entries of the same term at index {index}, so a server has lost data. Keep both, \
                 and leave out the one whose commands you give up",
                one.display(),
                other.display()
            ),
            NewestLogError::Stopped(directory) => write!(
                f,
                "{} has diverged from its cluster, and may hold the only copy of acknowledged commands. To keep those and give \
                 up the later ones, pass it alone, with `Quorum::Survivors`. To give them up instead, leave it out",
                directory.display()
            ),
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
