//! A server's identity (ID, members and cluster name) and the handshake that verifies it. Servers that
//! disagree reject each other: otherwise a vote or acknowledgement could count toward the wrong cluster's
//! majority.

use super::reply::parse_server_id;
use crate::runtime::time::random_number;
use raftglass_raft::{ServerId, ServerSet};
use std::fmt;
use std::str::FromStr;
use std::sync::atomic::{AtomicU64, Ordering};

/// Prefix of a peer's handshake line.
pub const PEER_PREFIX: &str = "raftglass peer ";

/// Version of the peer protocol, including the wire format. Servers of different versions refuse each other.
const VERSION: u32 = 1;

/// Version of a handshake that states none. It is never written, because 0.10.0 cannot parse that suffix.
const FIRST_VERSION: u32 = 1;

/// Text that precedes the version number in a handshake.
const VERSION_PREFIX: &str = " version ";

/// The line with which a server accepts a peer's handshake.
pub(super) const WELCOME: &str = "welcome";

/// Maximum size of a handshake line in bytes, enough for 63 members.
pub(super) const MAX_HANDSHAKE_BYTES: usize = 512;

/// Prefix of the command that names a cluster. Clients cannot forge it, because their lines cannot contain
/// NUL bytes.
const NAME_COMMAND_PREFIX: &[u8] = b"\0raftglass cluster ";

/// A cluster's name: a random nonzero number chosen by its first leader. It is committed through the log, so
/// all servers agree on it. It is written as 16 hexadecimal digits, as in the line `cluster …` of the file
/// `member` in each data directory.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ClusterName(u64);

/// The error for text that is not a [`ClusterName`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ParseClusterNameError;

impl fmt::Display for ParseClusterNameError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("expected a cluster name: 16 hexadecimal digits, as in a server's `member` file")
    }
}

impl std::error::Error for ParseClusterNameError {}

/// Parses a name in either letter case, ignoring surrounding whitespace.
impl FromStr for ClusterName {
    type Err = ParseClusterNameError;

    fn from_str(text: &str) -> Result<ClusterName, ParseClusterNameError> {
        ClusterName::parse(&text.trim().to_ascii_lowercase()).ok_or(ParseClusterNameError)
    }
}

impl ClusterName {
    pub(super) fn random() -> ClusterName {
        ClusterName(random_number().max(1))
    }

    pub(super) fn parse(text: &str) -> Option<ClusterName> {
        let number = u64::from_str_radix(text, 16).ok().filter(|number| *number > 0)?;
        let name = ClusterName(number);
        (name.to_string() == text).then_some(name)
    }

    /// Returns the command that assigns this name to the cluster.
    pub(super) fn command(self) -> Vec<u8> {
        [NAME_COMMAND_PREFIX, self.to_string().as_bytes()].concat()
    }

    /// Returns the name that `command` assigns, or `None` for any other command.
    pub(super) fn from_command(command: &[u8]) -> Option<ClusterName> {
        ClusterName::parse(str::from_utf8(command.strip_prefix(NAME_COMMAND_PREFIX)?).ok()?)
    }
}

impl fmt::Display for ClusterName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// A server's ID, members and cluster name, shared between its threads.
pub(super) struct Identity {
    pub(super) id: ServerId,
    members: ServerSet,
    /// The committed cluster name, or 0 if it is not known yet.
    name: AtomicU64,
    /// The first [adopted](Identity::adopt) cluster name, or 0. Used until the committed name is known.
    provisional_name: AtomicU64,
}

impl Identity {
    pub(super) fn new(id: ServerId, members: ServerSet, name: Option<ClusterName>) -> Identity {
        let name = AtomicU64::new(name.map_or(0, |name| name.0));
        Identity { id, members, name, provisional_name: AtomicU64::new(0) }
    }

    pub(super) fn name(&self) -> Option<ClusterName> {
        Some(self.name.load(Ordering::Relaxed)).filter(|name| *name > 0).map(ClusterName)
    }

    pub(super) fn set_name(&self, name: ClusterName) {
        self.name.store(name.0, Ordering::Relaxed);
    }

    /// Returns the committed cluster name or, if that is not known yet, the name learned from a peer.
    pub(super) fn effective_name(&self) -> Option<ClusterName> {
        let provisional_name =
            || Some(self.provisional_name.load(Ordering::Relaxed)).filter(|name| *name > 0).map(ClusterName);
        self.name().or_else(provisional_name)
    }

    /// Remembers the name of a peer's cluster, unless one is known. Only servers that have joined may pass names on:
    /// otherwise one wrong address would spread another cluster's name to all servers of a new one.
    pub(super) fn adopt(&self, name: Option<ClusterName>) {
        if let Some(name) = name {
            let _ = self.provisional_name.compare_exchange(0, name.0, Ordering::Relaxed, Ordering::Relaxed);
        }
    }

    /// Returns the handshake to send to the peer `to`.
    pub(super) fn handshake(&self, to: ServerId) -> Handshake {
        Handshake {
            from: self.id,
            to,
            members: self.members,
            cluster: self.effective_name(),
            version: VERSION,
        }
    }

    /// Checks that a handshake is addressed to this server and comes from a peer with the same protocol
    /// version, members and cluster.
    ///
    /// # Errors
    /// Returns a description of the mismatch, for both servers to log.
    pub(super) fn check(&self, handshake: &Handshake) -> Result<(), String> {
        let (me, peer, theirs) = (self.id, handshake.from, handshake.version);
        if theirs != VERSION {
            return Err(format!(
                "{peer} speaks version {theirs} with other servers, and {me} version {VERSION}: run the same release on all servers"
            ));
        }
        let mine = self.handshake(handshake.from);
        let same_name = mine.cluster.zip(handshake.cluster).is_none_or(|(mine, theirs)| mine == theirs);
        let is_peer = self.members.contains(handshake.from) && handshake.from != self.id;
        if handshake.to != self.id || handshake.members != self.members || !same_name || !is_peer {
            return Err(format!("{handshake} has reached {}", DisplaySender(&mine)));
        }
        Ok(())
    }
}

/// The first message on a connection between servers: sender, receiver, members, cluster name and protocol
/// version.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Handshake {
    pub(super) from: ServerId,
    to: ServerId,
    members: ServerSet,
    pub(super) cluster: Option<ClusterName>,
    version: u32,
}

impl Handshake {
    /// Returns the complete handshake line, including the prefix and the newline.
    pub fn line(&self) -> String {
        format!("{PEER_PREFIX}{}\n", self.text())
    }

    /// Returns the handshake without its prefix, in the form that [`parse`](Handshake::parse) accepts.
    pub(super) fn text(&self) -> String {
        let version_suffix = if self.version > FIRST_VERSION {
            format!("{VERSION_PREFIX}{}", self.version)
        } else {
            String::new()
        };
        format!("{} to {} {}{version_suffix}", self.from, self.to, DisplayCluster(self))
    }

    /// Parses the text that follows [`PEER_PREFIX`]. Returns `None` if it is malformed.
    pub fn parse(text: &str) -> Option<Handshake> {
        let (from, rest) = text.split_once(" to ")?;
        let (to, rest) = rest.split_once(" of ")?;
        let (rest, version) = match rest.split_once(VERSION_PREFIX) {
            Some((rest, version)) => (rest, version.parse().ok().filter(|version| *version > FIRST_VERSION)?),
            None => (rest, FIRST_VERSION),
        };
        let (members, cluster) = rest.split_once(" in ")?;
        let members: Option<ServerSet> = members.split(' ').map(parse_server_id).collect();
        let cluster = match cluster.strip_prefix("cluster ") {
            Some(name) => Some(ClusterName::parse(name)?),
            None if cluster == "a new cluster" => None,
            None => return None,
        };
        Some(Handshake {
            from: parse_server_id(from)?,
            to: parse_server_id(to)?,
            members: members?,
            cluster,
            version,
        })
    }
}

impl fmt::Display for Handshake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a message for {} from {}", self.to, DisplaySender(self))
    }
}

/// Displays a handshake's members and cluster: `of S1 S2 S3 in cluster 0a1b…`.
struct DisplayCluster<'a>(&'a Handshake);

impl fmt::Display for DisplayCluster<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("of")?;
        self.0.members.iter().try_for_each(|member| write!(f, " {member}"))?;
        match self.0.cluster {
            Some(name) => write!(f, " in cluster {name}"),
            None => f.write_str(" in a new cluster"),
        }
    }
}

/// Displays a handshake's sender, members and cluster: `S1 of S1 S2 S3 in cluster 0a1b…`.
struct DisplaySender<'a>(&'a Handshake);

impl fmt::Display for DisplaySender<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.0.from, DisplayCluster(self.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(number: u8) -> ServerId {
        ServerId::new(number).unwrap()
    }

    fn identity(id_: u8, members: u8, name: u64) -> Identity {
        Identity::new(
            id(id_),
            ServerSet::up_to(members),
            Some(name).filter(|name| *name > 0).map(ClusterName),
        )
    }

    #[test]
    fn handshake_round_trips() {
        for members in [1, 3, 63] {
            for name in [0, 1, u64::MAX] {
                let handshake = identity(1, members, name).handshake(id(2));
                let line = handshake.line();
                assert!(line.len() <= MAX_HANDSHAKE_BYTES);
                let text = line.strip_prefix(PEER_PREFIX).and_then(|line| line.strip_suffix('\n')).unwrap();
                assert_eq!(Handshake::parse(text), Some(handshake));
            }
        }
        assert_eq!(Handshake::parse("S1"), None, "the handshake of the first releases");
    }

    #[test]
    fn accepts_only_peers_of_the_same_cluster() {
        let me = identity(2, 3, 7);
        assert_eq!(me.check(&identity(1, 3, 7).handshake(id(2))), Ok(()));
        assert_eq!(
            me.check(&identity(1, 3, 0).handshake(id(2))),
            Ok(()),
            "a new server without a cluster name"
        );
        for (from, to) in [((1, 3, 8), 2), ((1, 5, 7), 2), ((1, 3, 7), 3), ((2, 3, 7), 2)] {
            let handshake = identity(from.0, from.1, from.2).handshake(id(to));
            let error = me.check(&handshake).unwrap_err();
            assert!(error.ends_with("has reached S2 of S1 S2 S3 in cluster 0000000000000007"), "{error}");
        }
    }

    #[test]
    fn rejects_a_later_protocol_version() {
        let current = identity(1, 3, 7).handshake(id(2));
        assert!(!current.line().contains("version"), "earlier releases can parse the line");
        let later = Handshake { version: 2, ..current };
        let parsed = Handshake::parse(&later.text());
        assert_eq!(parsed.as_ref(), Some(&later));
        let error = identity(2, 3, 7).check(&later).unwrap_err();
        assert!(error.starts_with("S1 speaks version 2 with other servers, and S2 version 1"), "{error}");
    }

    #[test]
    fn new_server_keeps_the_first_cluster_name_that_it_adopts() {
        let new = identity(2, 3, 0);
        assert_eq!(new.check(&identity(3, 3, 8).handshake(id(2))), Ok(()));
        [None, Some(7), Some(8)].into_iter().for_each(|name| new.adopt(name.map(ClusterName)));
        assert!(new.check(&identity(3, 3, 8).handshake(id(2))).is_err());
        assert_eq!(new.handshake(id(1)).cluster, Some(ClusterName(7)));
        assert_eq!(new.name(), None);
    }

    #[test]
    fn name_command_requires_a_nul_byte() {
        let name = ClusterName::random();
        assert_eq!(ClusterName::from_command(&name.command()), Some(name));
        assert_eq!(ClusterName::from_command(b"raftglass cluster 0000000000000007"), None);
    }
}
