//! Whose disk a directory is: a server that starts on another's would vote a second time in its name, and one that
//! counts other members another majority.
//!
//! ```text
//! S2 of S1 S2 S3
//! cluster 52b0c6a1f3d94e77
//! not met S3
//! ```

use super::failure::Failure;
use super::identity::ClusterName;
use super::reply::server;
use super::settings::Settings;
use crate::store::{OpenError, StorageError, storage_error};
use raftglass_raft::{ServerId, ServerSet, Term};
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The file that says so.
pub(super) const FILE: &str = "member";

/// How the line begins that names the cluster; one that has never had a leader has none.
const CLUSTER: &str = "cluster ";

/// The line of a server that the others have not let in yet: see [`newcomer`](super::newcomer).
const NEW: &str = "new";

/// How the line begins that lists the peers whose votes and acknowledgements this server has never taken. Versions that do not
/// know that line leave none, which says that it may have met all.
const UNMET: &str = "not met ";

/// How the line begins that keeps a replaced disk from voting: see [`Node::abstain`](crate::node::Node::abstain).
const ABSTAINS: &str = "no votes before term ";

/// What the file says, but for its first line.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct MemberFile {
    pub(super) cluster: Option<ClusterName>,
    /// Whether the others have to let it in first.
    pub(super) is_new: bool,
    pub(super) unmet: ServerSet,
    /// It abstains until its log has an entry of this term.
    pub(super) abstains: Option<Term>,
}

impl MemberFile {
    /// Reads the lines after the first.
    ///
    /// # Errors
    /// The line that makes no sense.
    fn parse<'a>(lines: impl Iterator<Item = &'a str>) -> Result<MemberFile, &'a str> {
        let mut standing = MemberFile::default();
        for line in lines {
            standing.take_in(line).ok_or(line)?;
        }
        Ok(standing)
    }

    fn take_in(&mut self, line: &str) -> Option<()> {
        if let Some(name) = line.strip_prefix(CLUSTER) {
            self.cluster = Some(ClusterName::parse(name)?);
        } else if let Some(peers) = line.strip_prefix(UNMET) {
            self.unmet = peers.split(' ').map(server).collect::<Option<_>>()?;
        } else if let Some(term) = line.strip_prefix(ABSTAINS) {
            self.abstains = Some(Term(term.parse().ok()?));
        } else if line == NEW {
            self.is_new = true;
        } else {
            return None;
        }
        Some(())
    }

    fn lines(&self) -> String {
        let mut lines = String::new();
        if let Some(name) = self.cluster {
            lines += &format!("{CLUSTER}{name}\n");
        }
        if self.is_new {
            lines += &format!("{NEW}\n");
        }
        if !self.unmet.is_empty() {
            lines += &format!("{UNMET}{}\n", list(self.unmet));
        }
        if let Some(term) = self.abstains {
            lines += &format!("{ABSTAINS}{term}\n");
        }
        lines
    }
}

/// `S1 S2 S3`
pub(super) fn list(servers: ServerSet) -> String {
    servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ")
}

/// The file of a server that runs. Its threads share it.
pub(super) struct Member {
    data: PathBuf,
    /// The first line.
    whose: String,
    peers: ServerSet,
    standing: Mutex<MemberFile>,
}

impl Member {
    /// Checks that the directory is this server's, and makes it so if it holds no disk yet, or one that is `unused`.
    ///
    /// # Errors
    /// [`Failure::Member`], or why the file cannot be used.
    pub(super) fn open(settings: &Settings, is_new: bool, unused: bool) -> Result<Member, Failure> {
        let whose = format!("{} of {}", settings.id, list(settings.members()));
        let peers = settings.peers.keys().copied().collect();
        let member =
            Member { data: settings.data.clone(), whose, peers, standing: Mutex::new(MemberFile::default()) };
        let file = settings.data.join(FILE);
        let failed = |error| Failure::Directory(OpenError::Failed { file: file.clone(), error });
        let found = match fs::read(&file) {
            Ok(found) => Some(found),
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            Err(error) => return Err(failed(error)),
        };
        // Somebody may have put it back with an editor.
        let found = found.map(|found| String::from_utf8_lossy(&found).into_owned());
        match member.read(found.as_deref()) {
            Ok(standing) if !is_new => {
                // Before it has voted or stored anything, it has taken nothing from anybody.
                let unmet = if unused { peers } else { standing.unmet };
                *member.standing() = MemberFile { unmet, ..standing };
            }
            Err(why) if !unused && !is_new => return Err(Failure::Member(file, why)),
            _ => {
                member.change(|standing| (standing.is_new, standing.unmet) = (true, peers)).map_err(failed)?
            }
        }
        Ok(member)
    }

    /// What the file says, if it is this server's.
    fn read(&self, found: Option<&str>) -> Result<MemberFile, String> {
        let mine = &self.whose;
        let missing = |what| {
            Err(format!(
                "the file is {what}. If the directory belongs to this server, create the file with the line `{mine}`"
            ))
        };
        let Some(found) = found else { return missing("missing") };
        let mut lines = found.trim_start_matches('\u{feff}').trim().lines().map(str::trim);
        match lines.next().unwrap_or_default() {
            "" => missing("empty"),
            whose if whose == mine => MemberFile::parse(lines)
                .map_err(|line| format!("found `{line}`, expected `{CLUSTER}` and a cluster name")),
            whose => Err(format!(
                "found `{whose}`, expected `{mine}`. Each server needs its own directory and an unchanged member list: with \
                 another server's directory, it could vote twice"
            )),
        }
    }

    /// What the file says now.
    pub(super) fn standing(&self) -> MutexGuard<'_, MemberFile> {
        self.standing.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whose votes and acknowledgements this server may have taken.
    pub(super) fn met(&self) -> ServerSet {
        let unmet = self.standing().unmet;
        self.peers.iter().filter(|peer| !unmet.contains(*peer)).collect()
    }

    /// A peer takes part from now on. That is on the disk before anything is taken from it. A new server has nothing to note yet.
    ///
    /// # Errors
    /// Those of the file system.
    pub(super) fn meet(&self, peer: ServerId) -> io::Result<()> {
        let mut standing = self.standing();
        if standing.is_new {
            standing.unmet.remove(peer);
        }
        let is_noted = !standing.unmet.contains(peer);
        drop(standing);
        if is_noted { Ok(()) } else { self.change(|standing| _ = standing.unmet.remove(peer)) }
    }

    /// The others have let this server in: as a new one, or with a new disk, with which it abstains until that term. The term is
    /// right only in their cluster, so the disk belongs to that one from now on.
    ///
    /// # Errors
    /// Those of the file system.
    pub(super) fn let_in(&self, abstains: Option<Term>, cluster: Option<ClusterName>) -> io::Result<()> {
        self.change(|standing| {
            (standing.is_new, standing.abstains) = (false, abstains);
            if abstains.is_some() {
                (standing.unmet, standing.cluster) = (ServerSet::EMPTY, cluster);
            }
        })
    }

    /// Changes the file, and then what is known of it. All of it is flushed before anybody hears of the change.
    ///
    /// # Errors
    /// Those of the file system.
    pub(super) fn change(&self, change: impl FnOnce(&mut MemberFile)) -> io::Result<()> {
        let mut standing = self.standing();
        let mut changed = standing.clone();
        change(&mut changed);
        write(&self.data, &format!("{}\n{}", self.whose, changed.lines()))?;
        *standing = changed;
        Ok(())
    }

    /// The failure that an error of [`change`](Member::change) is.
    pub(super) fn failure(&self, error: &io::Error) -> Failure {
        let error: StorageError = storage_error(FILE, error);
        Failure::Disk(self.data.clone(), error)
    }
}

fn write(data: &Path, text: &str) -> io::Result<()> {
    let new = data.join(format!("{FILE}.new"));
    let mut file = File::create(&new)?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    fs::rename(new, data.join(FILE))?;
    // Elsewhere a directory cannot be opened as a file.
    if cfg!(unix) { File::open(data)?.sync_all() } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_standing_reads_back() {
        let new = MemberFile { is_new: true, ..MemberFile::default() };
        let all = MemberFile {
            cluster: Some(ClusterName::draw()),
            unmet: ServerSet::up_to(3),
            abstains: Some(Term(8)),
            ..new.clone()
        };
        for standing in [MemberFile::default(), new, all] {
            assert_eq!(MemberFile::parse(standing.lines().lines()), Ok(standing));
        }
        assert_eq!(MemberFile::parse(["cluster x"].into_iter()), Err("cluster x"));
    }
}
