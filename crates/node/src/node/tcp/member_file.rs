//! The `member` file, which records the server and cluster to which a data directory belongs. A server
//! started on another server's directory could vote twice in a term, and one with a different member list
//! would compute a different majority.
//!
//! ```text
//! S2 of S1 S2 S3
//! cluster 52b0c6a1f3d94e77
//! not met S3
//! ```

use super::failure::Failure;
use super::identity::ClusterName;
use super::reply::parse_server_id;
use super::settings::Settings;
use crate::store::{OpenError, StorageError, storage_error};
use raftglass_raft::{ServerId, ServerSet, Term};
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Name of the member file.
pub(super) const FILE_NAME: &str = "member";

/// Prefix of the line with the cluster's name. The line is absent until the cluster has had a leader.
const CLUSTER_PREFIX: &str = "cluster ";

/// The line that marks a server as not yet admitted by its peers. See [`admission`](super::admission).
const NEW_LINE: &str = "new";

/// Prefix of the line that lists the peers from which this server has never received a vote or
/// acknowledgement. Older versions omit the line, which means that the server may have met all peers.
const UNMET_PREFIX: &str = "not met ";

/// Prefix of the line that keeps a server with a replaced disk from voting. See
/// [`Node::abstain`](crate::node::Node::abstain).
const ABSTAIN_PREFIX: &str = "no votes before term ";

/// The contents of the member file after its first line.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct MemberFile {
    pub(super) cluster: Option<ClusterName>,
    /// Whether the server still has to be admitted by its peers.
    pub(super) is_new: bool,
    /// Peers from which this server has never accepted a packet.
    pub(super) unmet: ServerSet,
    /// If set, the server abstains from elections until its log has an entry of this term or a later one.
    pub(super) abstain_until: Option<Term>,
}

impl MemberFile {
    /// Parses the lines after the first.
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
        } else if line == NEW_LINE {
            self.is_new = true;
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
        if !self.unmet.is_empty() {
            lines += &format!("{UNMET_PREFIX}{}\n", format_servers(self.unmet));
        }
        if let Some(term) = self.abstain_until {
            lines += &format!("{ABSTAIN_PREFIX}{term}\n");
        }
        lines
    }
}

/// Formats a set of servers as `S1 S2 S3`.
pub(super) fn format_servers(servers: ServerSet) -> String {
    servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ")
}

/// The open member file of a running server, shared between its threads.
pub(super) struct Member {
    data: PathBuf,
    /// The file's first line, such as `S2 of S1 S2 S3`.
    header: String,
    peers: ServerSet,
    state: Mutex<MemberFile>,
}

impl Member {
    /// Opens the member file and checks that the directory belongs to this server. Claims the directory if it
    /// is new or `unused`.
    ///
    /// # Errors
    /// Returns [`Failure::Member`] if the file does not match, or [`Failure::Directory`] on an I/O error.
    pub(super) fn open(settings: &Settings, is_new: bool, unused: bool) -> Result<Member, Failure> {
        let header = format!("{} of {}", settings.id, format_servers(settings.members()));
        let peers = settings.peers.keys().copied().collect();
        let member =
            Member { data: settings.data.clone(), header, peers, state: Mutex::new(MemberFile::default()) };
        let file = settings.data.join(FILE_NAME);
        let failed = |error| Failure::Directory(OpenError::Failed { file: file.clone(), error });
        let found = match fs::read(&file) {
            Ok(found) => Some(found),
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            Err(error) => return Err(failed(error)),
        };
        // The file may have been restored by hand, so tolerate invalid UTF-8.
        let found = found.map(|found| String::from_utf8_lossy(&found).into_owned());
        match member.parse_contents(found.as_deref()) {
            Ok(state) if !is_new => {
                // A server that has neither voted nor stored an entry has not relied on any peer.
                let unmet = if unused { peers } else { state.unmet };
                *member.state() = MemberFile { unmet, ..state };
            }
            Err(reason) if !unused && !is_new => return Err(Failure::Member(file, reason)),
            _ => member.update(|state| (state.is_new, state.unmet) = (true, peers)).map_err(failed)?,
        }
        Ok(member)
    }

    /// Parses the file's text, and checks that its first line matches this server.
    fn parse_contents(&self, found: Option<&str>) -> Result<MemberFile, String> {
        let expected = &self.header;
        let missing = |problem| {
            Err(format!(
                "the file is {problem}. If the directory belongs to this server, create the file with the line `{expected}`"
            ))
        };
        let Some(found) = found else { return missing("missing") };
        let mut lines = found.trim_start_matches('\u{feff}').trim().lines().map(str::trim);
        match lines.next().unwrap_or_default() {
            "" => missing("empty"),
            header if header == expected => MemberFile::parse(lines)
                .map_err(|line| format!("found `{line}`, expected `{CLUSTER_PREFIX}` and a cluster name")),
            header => Err(format!(
                "found `{header}`, expected `{expected}`. Each server needs its own directory and an unchanged member list: with \
                 another server's directory, it could vote twice"
            )),
        }
    }

    /// Locks and returns the current contents of the file.
    pub(super) fn state(&self) -> MutexGuard<'_, MemberFile> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the peers from which this server may have received votes or acknowledgements.
    pub(super) fn met(&self) -> ServerSet {
        let unmet = self.state().unmet;
        self.peers.iter().filter(|peer| !unmet.contains(*peer)).collect()
    }

    /// Durably records that this server has met `peer`. Must be called before any packet from `peer` is
    /// processed. A server that is not admitted yet records it only in memory.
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

    /// Records that the peers have admitted this server, either as a new server or with a replaced disk that
    /// abstains until the given term. That term is valid only in the peers' cluster, so a replaced disk is
    /// bound to `cluster`.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn admit(&self, abstain_until: Option<Term>, cluster: Option<ClusterName>) -> io::Result<()> {
        self.update(|state| {
            (state.is_new, state.abstain_until) = (false, abstain_until);
            if abstain_until.is_some() {
                (state.unmet, state.cluster) = (ServerSet::EMPTY, cluster);
            }
        })
    }

    /// Applies `change`, flushes the new file, and only then updates the contents in memory.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn update(&self, update: impl FnOnce(&mut MemberFile)) -> io::Result<()> {
        let mut state = self.state();
        let mut changed = state.clone();
        update(&mut changed);
        write_atomically(&self.data, &format!("{}\n{}", self.header, changed.lines()))?;
        *state = changed;
        Ok(())
    }

    /// Converts an I/O error from [`update`](Member::update) into a `Failure`.
    pub(super) fn failure(&self, error: &io::Error) -> Failure {
        let error: StorageError = storage_error(FILE_NAME, error);
        Failure::Disk(self.data.clone(), error)
    }
}

fn write_atomically(data: &Path, text: &str) -> io::Result<()> {
    let new = data.join(format!("{FILE_NAME}.new"));
    let mut file = File::create(&new)?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    fs::rename(new, data.join(FILE_NAME))?;
    // Elsewhere a directory cannot be opened as a file.
    if cfg!(unix) { File::open(data)?.sync_all() } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn member_file_round_trips() {
        let new = MemberFile { is_new: true, ..MemberFile::default() };
        let all = MemberFile {
            cluster: Some(ClusterName::random()),
            unmet: ServerSet::up_to(3),
            abstain_until: Some(Term(8)),
            ..new.clone()
        };
        for state in [MemberFile::default(), new, all] {
            assert_eq!(MemberFile::parse(state.lines().lines()), Ok(state));
        }
        assert_eq!(MemberFile::parse(["cluster x"].into_iter()), Err("cluster x"));
    }
}
