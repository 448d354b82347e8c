//! The `member` file, which records the server and cluster to which a data directory belongs. A server
//! started on another server's directory could vote twice in a term, and one with a different member list
//! would compute a different majority.
//!
//! Its lines hold the server's ID and all members, the cluster's name, and the peers from which the server
//! has never accepted a connection:
//!
//! ```text
//! S2 of S1 S2 S3
//! cluster 52b0c6a1f3d94e77
//! not met S3
//! ```

use super::admission_terms::Terms;
use super::failure::Failure;
use super::identity::ClusterName;
use super::reply::parse_server_id;
use super::settings::Settings;
use crate::runtime::atomic_file::write_atomically;
use crate::runtime::format_servers;
use crate::store::member_format::{
    self, ABSTAIN_PREFIX, CLUSTER_PREFIX, FILE_NAME, GENERATION_PREFIX, NEW_LINE,
};
use crate::store::{OpenError, StorageError, storage_error};
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use std::fs;
use std::io::{self, ErrorKind};
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The member file's line that marks a directory which replaces a lost disk, until its server has joined.
const REPLACEMENT_LINE: &str = "replacement";

/// Prefix of the member file's line that lists the peers from which this server has never accepted a
/// connection. Older versions omit the line, which means that it may have worked with all peers.
const UNMET_PREFIX: &str = "not met ";

/// Prefix of the member file's line that names a peer which worked with this server before its data directory
/// was empty.
const KNOWN_PREFIX: &str = "known to ";

/// Prefix of the member file's line with an [applied index](Settings::applied) that was beyond the log.
const REFUSED_PREFIX: &str = "refused applied index ";

/// The conditions under which a server with an empty data directory joins the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Admission {
    /// `None` for a new server. One that replaces a lost disk must not vote until its log has an entry of this
    /// term.
    pub(super) abstain_until: Option<Term>,
    /// The [generation](Settings::generation) with which the log began, if it is known.
    pub(super) generation: Option<u64>,
    /// The name that the members have reported, if any.
    pub(super) cluster: Option<ClusterName>,
    /// The admission terms that the members have reported for themselves.
    pub(super) peer_terms: Terms,
}

/// A server's persistent membership state: the contents of its `member` file after the first line.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct MemberFile {
    pub(super) cluster: Option<ClusterName>,
    /// Whether the directory is newly created, and the peers have not yet allowed the server to join.
    pub(super) is_new: bool,
    /// Whether the new directory replaces a lost disk.
    pub(super) is_replacement: bool,
    /// Peers from which this server has never accepted a connection.
    pub(super) unmet: ServerSet,
    /// If set, the server abstains from elections until its log has an entry of this term or a later one.
    pub(super) abstain_until: Option<Term>,
    /// A peer that worked with this server before its data directory was empty. If set, the server can join
    /// only as a replacement.
    pub(super) known_to: Option<ServerId>,
    /// The generation of the state with which the log began, if it is known.
    pub(super) generation: Option<u64>,
    /// An applied index of the service that was found to be beyond the log.
    pub(super) refused_applied: Option<Index>,
}

impl MemberFile {
    /// Parses the lines of a `member` file that follow its first line.
    ///
    /// # Errors
    /// Returns the first invalid line.
    fn parse<'a>(lines: impl Iterator<Item = &'a str>) -> Result<MemberFile, &'a str> {
        let mut state = MemberFile::default();
        for line in lines {
            state.parse_line(line).ok_or(line)?;
        }
        Ok(state)
    }

    fn parse_line(&mut self, line: &str) -> Option<()> {
        if let Some(name) = line.strip_prefix(CLUSTER_PREFIX) {
            self.cluster = Some(ClusterName::parse(name)?);
        } else if let Some(peers) = line.strip_prefix(UNMET_PREFIX) {
            self.unmet = peers.split(' ').map(parse_server_id).collect::<Option<_>>()?;
        } else if let Some(term) = line.strip_prefix(ABSTAIN_PREFIX) {
            self.abstain_until = Some(Term(term.parse().ok()?));
        } else if let Some(peer) = line.strip_prefix(KNOWN_PREFIX) {
            self.known_to = Some(parse_server_id(peer)?);
        } else if let Some(generation) = line.strip_prefix(GENERATION_PREFIX) {
            self.generation = Some(generation.parse().ok()?);
        } else if let Some(index) = line.strip_prefix(REFUSED_PREFIX) {
            self.refused_applied = Some(Index(index.parse().ok()?));
        } else if line == NEW_LINE {
            self.is_new = true;
        } else if line == REPLACEMENT_LINE {
            self.is_replacement = true;
        } else {
            return None;
        }
        Some(())
    }

    fn lines(&self) -> String {
        let mut lines = String::new();
        if let Some(name) = self.cluster {
            lines += &format!("{CLUSTER_PREFIX}{name}\n");
        }
        if self.is_new {
            lines += &format!("{NEW_LINE}\n");
        }
        if self.is_replacement {
            lines += &format!("{REPLACEMENT_LINE}\n");
        }
        if !self.unmet.is_empty() {
            lines += &format!("{UNMET_PREFIX}{}\n", format_servers(self.unmet));
        }
        if let Some(term) = self.abstain_until {
            lines += &format!("{ABSTAIN_PREFIX}{term}\n");
        }
        if let Some(peer) = self.known_to {
            lines += &format!("{KNOWN_PREFIX}{peer}\n");
        }
        if let Some(generation) = self.generation {
            lines += &format!("{GENERATION_PREFIX}{generation}\n");
        }
        if let Some(index) = self.refused_applied {
            lines += &format!("{REFUSED_PREFIX}{index}\n");
        }
        lines
    }

    /// Checks the settings against the recorded generation and against earlier refusals.
    fn check(&self, settings: &Settings) -> Result<(), Failure> {
        if let Some(peer) = self.known_to.filter(|_| !self.is_replacement) {
            return Err(Failure::Lost(settings.data.clone(), peer));
        }
        let state = settings.generation.unwrap_or_default();
        if let Some(log) = self.generation.filter(|log| *log != state) {
            return Err(Failure::Generation { state, log });
        }
        match self.refused_applied.filter(|refused| settings.applied == Some(*refused)) {
            Some(applied) => Err(Failure::AppliedBeyondLog(settings.data.clone(), applied)),
            None => Ok(()),
        }
    }
}

/// A running server's `member` file, which records the server and cluster that own the data directory. Shared
/// between the server's threads.
pub(super) struct Member {
    data: PathBuf,
    /// The file's first line: this server's ID and all members, such as `S2 of S1 S2 S3`.
    header: String,
    peers: ServerSet,
    state: Mutex<MemberFile>,
}

impl Member {
    fn new(settings: &Settings) -> Member {
        Member {
            data: settings.data.clone(),
            header: format!("{} of {}", settings.id, format_servers(settings.members())),
            peers: settings.members().iter().filter(|member| *member != settings.id).collect(),
            state: Mutex::default(),
        }
    }

    /// Returns the file's text, or `None` if it is missing.
    fn read(&self) -> Result<Option<String>, Failure> {
        match fs::read(self.data.join(FILE_NAME)) {
            // The file may have been restored by hand, so tolerate invalid UTF-8.
            Ok(bytes) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => Ok(None),
            Err(error) => Err(self.open_failure(error)),
        }
    }

    fn open_failure(&self, error: io::Error) -> Failure {
        Failure::Directory(OpenError::Failed { file: self.data.join(FILE_NAME), error })
    }

    /// Returns whether the data directory has a `member` file that shows that its server has joined a cluster.
    pub(super) fn has_joined(settings: &Settings) -> Result<bool, Failure> {
        let text = Member::new(settings).read()?;
        Ok(text.is_some_and(|text| !member_format::lines(&text).any(|line| line == NEW_LINE)))
    }

    /// Writes the file of a server that has not joined yet.
    ///
    /// # Errors
    /// Returns [`Failure::Lost`] for a first start if a peer has reported that it knows this server, or
    /// [`Failure::Directory`] on an I/O error.
    pub(super) fn create(settings: &Settings, is_replacement: bool) -> Result<(), Failure> {
        let member = Member::new(settings);
        let known_to = member.parse_contents(member.read()?.as_deref()).ok().and_then(|state| state.known_to);
        let new = MemberFile {
            is_new: true,
            is_replacement,
            unmet: member.peers,
            known_to,
            ..MemberFile::default()
        };
        new.check(settings)?;
        member.update(|state| *state = new).map_err(|error| member.open_failure(error))
    }

    /// Opens the `member` file and checks that the data directory belongs to this server. `has_log` is whether the
    /// directory has a log file or cells, and `unused` that it holds no vote or entry.
    ///
    /// # Errors
    /// Returns [`Failure::Member`] if the file does not match, [`Failure::Directory`] on an I/O error, or the
    /// refusal that follows from the file's contents.
    pub(super) fn open(settings: &Settings, has_log: bool, unused: bool) -> Result<Member, Failure> {
        let member = Member::new(settings);
        let found = member.read()?;
        // The creation was interrupted.
        if found.is_none() && unused {
            return Err(Failure::NoDisk(settings.data.clone()));
        }
        let parsed = member.parse_contents(found.as_deref());
        let state = parsed.map_err(|reason| Failure::Member(settings.data.join(FILE_NAME), reason))?;
        if !has_log && state.cluster.is_some() {
            return Err(Failure::NoDisk(settings.data.clone()));
        }
        state.check(settings)?;
        // A server that has neither voted nor stored an entry has not relied on any peer.
        let unmet = if unused { member.peers } else { state.unmet };
        // The first release wrote no log until the first election, so the peers must confirm that none was lost.
        let is_new = state.is_new || !has_log;
        // The service has another state now, which may reach the refused index legitimately.
        let has_changed = is_new != state.is_new || state.refused_applied.is_some();
        *member.state() = MemberFile { unmet, is_new, refused_applied: None, ..state };
        if has_changed {
            member.update(|_| {}).map_err(|error| member.open_failure(error))?;
        }
        Ok(member)
    }

    /// Parses the `member` file's text, which is `None` if the file is missing. Returns an error message if
    /// it is missing or invalid, or if its first line does not match this server.
    fn parse_contents(&self, found: Option<&str>) -> Result<MemberFile, String> {
        let expected = &self.header;
        let missing = |problem| {
            Err(format!(
                "the file is {problem}. If the directory belongs to this server, create the file with the line `{expected}`"
            ))
        };
        let Some(found) = found else { return missing("missing") };
        let mut lines = member_format::lines(found);
        match lines.next().unwrap_or_default() {
            "" => missing("empty"),
            header if header == expected => MemberFile::parse(lines)
                .map_err(|line| format!("found `{line}`, expected `{CLUSTER_PREFIX}` and a cluster name")),
            header if lines.any(|line| line == NEW_LINE) => Err(format!(
                "found `{header}`, expected `{expected}`. If the path, the ID and the peers are right, repeat `create_directory` or \
                 `create_replacement` with them"
            )),
            header => Err(format!(
                "found `{header}`, expected `{expected}`. Each server needs its own directory and an unchanged member list: with \
                 another server's directory, it could vote twice. Correct the path, the ID or the peers. If its first start had the \
                 wrong ones, and you do not need its data, move the directory away, and run `create_directory`"
            )),
        }
    }

    /// Locks and returns the current contents of the file.
    pub(super) fn state(&self) -> MutexGuard<'_, MemberFile> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the peers from which this server has ever accepted a connection, and thus possibly votes or
    /// acknowledgements.
    pub(super) fn met(&self) -> ServerSet {
        let unmet = self.state().unmet;
        self.peers.iter().filter(|peer| !unmet.contains(*peer)).collect()
    }

    /// Durably records that this server has accepted a connection from `peer`. Must be called before any
    /// packet from `peer` is processed. A server that has not joined the cluster yet records it only in
    /// memory.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn record_met(&self, peer: ServerId) -> io::Result<()> {
        let mut state = self.state();
        if state.is_new {
            state.unmet.remove(peer);
        }
        let is_recorded = !state.unmet.contains(peer);
        drop(state);
        if is_recorded { Ok(()) } else { self.update(|state| _ = state.unmet.remove(peer)) }
    }

    /// Durably records that this server may join the cluster. The term until which a replaced server abstains
    /// is valid only in the peers' cluster, so that cluster's name is then stored too.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn admit(&self, admission: &Admission) -> io::Result<()> {
        let Admission { abstain_until, generation, cluster, .. } = *admission;
        self.update(|state| {
            (state.is_new, state.is_replacement, state.known_to) = (false, false, None);
            (state.abstain_until, state.generation) = (abstain_until, generation);
            if abstain_until.is_some() {
                (state.unmet, state.cluster) = (ServerSet::EMPTY, cluster);
            }
        })
    }

    /// Applies `change` to a copy of the contents, writes and flushes the file, and only then updates the
    /// contents in memory.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn update(&self, change: impl FnOnce(&mut MemberFile)) -> io::Result<()> {
        let mut state = self.state();
        let mut changed = state.clone();
        change(&mut changed);
        write_atomically(&self.data, FILE_NAME, &format!("{}\n{}", self.header, changed.lines()))?;
        *state = changed;
        Ok(())
    }

    /// Converts an I/O error from [`update`](Member::update) into a `Failure`.
    pub(super) fn failure(&self, error: &io::Error) -> Failure {
        let error: StorageError = storage_error(FILE_NAME, error);
        Failure::Disk(self.data.clone(), error)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn member_file_round_trips() {
        let new = MemberFile { is_new: true, ..MemberFile::default() };
        let all = MemberFile {
            cluster: Some(ClusterName::random()),
            is_replacement: true,
            unmet: ServerSet::up_to(3),
            abstain_until: Some(Term(8)),
            known_to: ServerId::new(3),
            generation: Some(2),
            refused_applied: Some(Index(203)),
            ..new.clone()
        };
        for state in [MemberFile::default(), new, all] {
            assert_eq!(MemberFile::parse(state.lines().lines()), Ok(state));
        }
        assert_eq!(MemberFile::parse(["cluster x"].into_iter()), Err("cluster x"));
    }
}
