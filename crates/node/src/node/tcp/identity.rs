//! Who a server is: which one, of which members, in which cluster. Two that disagree do not talk: a vote or an entry that
//! one has acknowledged to a stranger would count for its own cluster.

use super::reply::server;
use super::time::random_number;
use raftglass_raft::{ServerId, ServerSet};
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};

/// The start of a peer's first line.
pub const PEER: &str = "raftglass peer ";

/// The version of what servers say to each other. A later one is named at the end of a greeting; this one is not, as servers of earlier
/// releases would not understand that.
const VERSION: u32 = 1;

/// What stands before a later version.
const LATER: &str = " version ";

/// What the one that lets a peer in says.
pub(super) const WELCOME: &str = "welcome";

/// The most bytes of a first line, with 63 members.
pub(super) const LONGEST_GREETING: usize = 512;

/// How the command begins that gives a cluster its name. No client's line can: it has no zeros.
const NAMING: &[u8] = b"\0raftglass cluster ";

/// A cluster's name: drawn by its first leader, and given by an entry of the log, so that there is one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct ClusterName(u64);

impl ClusterName {
    pub(super) fn draw() -> ClusterName {
        ClusterName(random_number().max(1))
    }

    pub(super) fn parse(text: &str) -> Option<ClusterName> {
        let number = u64::from_str_radix(text, 16).ok().filter(|number| *number > 0)?;
        let name = ClusterName(number);
        (name.to_string() == text).then_some(name)
    }

    /// The command that gives the name.
    pub(super) fn command(self) -> Vec<u8> {
        [NAMING, self.to_string().as_bytes()].concat()
    }

    /// The name that a command gives.
    pub(super) fn of_command(command: &[u8]) -> Option<ClusterName> {
        ClusterName::parse(str::from_utf8(command.strip_prefix(NAMING)?).ok()?)
    }
}

impl fmt::Display for ClusterName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// A server's own identity, which its threads share.
pub(super) struct Identity {
    pub(super) id: ServerId,
    members: ServerSet,
    /// 0 while the cluster has none.
    name: AtomicU64,
    /// What a peer has called the cluster while this server did not know better.
    heard: AtomicU64,
}

impl Identity {
    pub(super) fn new(id: ServerId, members: ServerSet, name: Option<ClusterName>) -> Identity {
        let name = AtomicU64::new(name.map_or(0, |name| name.0));
        Identity { id, members, name, heard: AtomicU64::new(0) }
    }

    pub(super) fn name(&self) -> Option<ClusterName> {
        Some(self.name.load(Ordering::Relaxed)).filter(|name| *name > 0).map(ClusterName)
    }

    pub(super) fn set_name(&self, name: ClusterName) {
        self.name.store(name.0, Ordering::Relaxed);
    }

    /// What it calls the cluster: by what it was told, until it knows.
    pub(super) fn believed(&self) -> Option<ClusterName> {
        let heard = || Some(self.heard.load(Ordering::Relaxed)).filter(|name| *name > 0).map(ClusterName);
        self.name().or_else(heard)
    }

    /// What this server says first to a peer.
    pub(super) fn greeting(&self, to: ServerId) -> Greeting {
        Greeting { from: self.id, to, members: self.members, cluster: self.believed(), version: VERSION }
    }

    /// Whether it was meant, by a server of its own cluster.
    ///
    /// # Errors
    /// What both shall know.
    pub(super) fn check(&self, greeting: &Greeting) -> Result<(), String> {
        let (me, peer, theirs) = (self.id, greeting.from, greeting.version);
        if theirs != VERSION {
            return Err(format!(
                "{peer} speaks version {theirs} with other servers, and {me} version {VERSION}: run the same release on all servers"
            ));
        }
        let mine = self.greeting(greeting.from);
        let same_name = mine.cluster.zip(greeting.cluster).is_none_or(|(mine, theirs)| mine == theirs);
        let is_peer = self.members.contains(greeting.from) && greeting.from != self.id;
        if greeting.to != self.id || greeting.members != self.members || !same_name || !is_peer {
            return Err(format!("{greeting} has reached {}", Described(&mine)));
        }
        if let Some(name) = greeting.cluster {
            let _ = self.heard.compare_exchange(0, name.0, Ordering::Relaxed, Ordering::Relaxed);
        }
        Ok(())
    }
}

/// What a peer says first.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Greeting {
    pub(super) from: ServerId,
    to: ServerId,
    members: ServerSet,
    cluster: Option<ClusterName>,
    version: u32,
}

impl Greeting {
    /// The line that says it.
    pub fn line(&self) -> String {
        format!("{PEER}{}\n", self.text())
    }

    /// What [`parse`](Greeting::parse) reads.
    pub(super) fn text(&self) -> String {
        let later = if self.version > VERSION { format!("{LATER}{}", self.version) } else { String::new() };
        format!("{} to {} {}{later}", self.from, self.to, Cluster(self))
    }

    /// Reads what follows on [`PEER`].
    pub fn parse(text: &str) -> Option<Greeting> {
        let (from, rest) = text.split_once(" to ")?;
        let (to, rest) = rest.split_once(" of ")?;
        let (rest, version) = match rest.split_once(LATER) {
            Some((rest, version)) => (rest, version.parse().ok().filter(|version| *version > VERSION)?),
            None => (rest, VERSION),
        };
        let (members, cluster) = rest.split_once(" in ")?;
        let members: Option<ServerSet> = members.split(' ').map(server).collect();
        let cluster = match cluster.strip_prefix("cluster ") {
            Some(name) => Some(ClusterName::parse(name)?),
            None if cluster == "a new cluster" => None,
            None => return None,
        };
        Some(Greeting { from: server(from)?, to: server(to)?, members: members?, cluster, version })
    }
}

impl fmt::Display for Greeting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a message for {} from {}", self.to, Described(self))
    }
}

/// `of S1 S2 S3 in cluster 0a1b…`
struct Cluster<'a>(&'a Greeting);

impl fmt::Display for Cluster<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("of")?;
        self.0.members.iter().try_for_each(|member| write!(f, " {member}"))?;
        match self.0.cluster {
            Some(name) => write!(f, " in cluster {name}"),
            None => f.write_str(" in a new cluster"),
        }
    }
}

/// `S1 of S1 S2 S3 in cluster 0a1b…`
struct Described<'a>(&'a Greeting);

impl fmt::Display for Described<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.0.from, Cluster(self.0))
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
    fn a_greeting_reads_back() {
        for members in [1, 3, 63] {
            for name in [0, 1, u64::MAX] {
                let greeting = identity(1, members, name).greeting(id(2));
                let line = greeting.line();
                assert!(line.len() <= LONGEST_GREETING);
                let text = line.strip_prefix(PEER).and_then(|line| line.strip_suffix('\n')).unwrap();
                assert_eq!(Greeting::parse(text), Some(greeting));
            }
        }
        assert_eq!(Greeting::parse("S1"), None, "as servers of the first releases say");
    }

    #[test]
    fn only_a_server_of_the_same_cluster_is_heard() {
        let me = identity(2, 3, 7);
        assert_eq!(me.check(&identity(1, 3, 7).greeting(id(2))), Ok(()));
        assert_eq!(me.check(&identity(1, 3, 0).greeting(id(2))), Ok(()), "one that has just been made");
        for (from, to) in [((1, 3, 8), 2), ((1, 5, 7), 2), ((1, 3, 7), 3), ((2, 3, 7), 2)] {
            let greeting = identity(from.0, from.1, from.2).greeting(id(to));
            let refusal = me.check(&greeting).unwrap_err();
            assert!(refusal.ends_with("has reached S2 of S1 S2 S3 in cluster 0000000000000007"), "{refusal}");
        }
    }

    #[test]
    fn a_later_version_is_named() {
        let now = identity(1, 3, 7).greeting(id(2));
        assert!(!now.line().contains("version"), "earlier releases understand it");
        let later = Greeting { version: 2, ..now };
        let parsed = Greeting::parse(&later.text());
        assert_eq!(parsed.as_ref(), Some(&later));
        let refusal = identity(2, 3, 7).check(&later).unwrap_err();
        assert!(refusal.starts_with("S1 speaks version 2 with other servers, and S2 version 1"), "{refusal}");
    }

    #[test]
    fn a_new_server_believes_the_first_that_names_its_cluster() {
        let new = identity(2, 3, 0);
        assert_eq!(new.check(&identity(1, 3, 7).greeting(id(2))), Ok(()));
        assert!(new.check(&identity(3, 3, 8).greeting(id(2))).is_err());
        assert_eq!(new.greeting(id(1)).cluster, Some(ClusterName(7)));
        assert_eq!(new.name(), None);
    }

    #[test]
    fn a_name_is_given_by_a_command_that_no_client_can_send() {
        let name = ClusterName::draw();
        assert_eq!(ClusterName::of_command(&name.command()), Some(name));
        assert_eq!(ClusterName::of_command(b"raftglass cluster 0000000000000007"), None);
    }
}
