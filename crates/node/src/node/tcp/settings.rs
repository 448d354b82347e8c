//! What a server has to be told.

use super::journal::Journal;
use super::memory;
use super::stream::Wrapper;
use super::watch::{NodeEvent, Watcher};
use raftglass_raft::{Index, ServerId, ServerSet};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

/// A server's place in its cluster, its disk, and its times.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Settings {
    /// Which server it is.
    pub id: ServerId,
    /// Its address for servers and clients: `HOST:PORT`; port 0 takes a free one.
    pub listen: String,
    /// The addresses of all others; its own may be among them.
    pub peers: BTreeMap<ServerId, String>,
    /// A directory for this server alone. It is made if it does not exist.
    pub data: PathBuf,
    /// Whether the directory has to hold a disk already. A server without one starts only if no other has worked with it before; with
    /// this it need not ask them.
    pub existing: bool,
    /// Whether this server's disk is lost for good, so that it may start with an empty directory though the others know it. It waits
    /// until it has reached all of them, and votes again once it has what the cluster has acknowledged. A directory that holds a disk
    /// is used as it is.
    pub replace: bool,
    /// For a service that keeps its state itself, in a database say: up to which index it had applied the log, 0 the first time. It is
    /// given what comes after. All others are given every command again at each start.
    ///
    /// A panic of such a service may come from its database and not from the command, so it ends the server, which goes on from what is
    /// stored when it is started again. The client asks another server. A command that always panics thus ends all servers: such a
    /// service must reply with an error instead.
    pub applied: Option<Index>,
    /// The election timeout is drawn from this range (§5.2), 500 to 1000 ms. All that a vote needs has to fit into it: a round of
    /// messages, and a flush on two disks, one after the other.
    pub election_timeout: RangeInclusive<Duration>,
    /// The time between heartbeats: 100 ms, or half of the shortest election timeout if that is not longer.
    pub heartbeat: Duration,
    /// How many clients it serves at a time, 448: each has a thread and a file descriptor. When most of these places are taken, a
    /// client that pauses loses its own, and connects again for its next command. One that finds none is told how many there are.
    pub clients: usize,
    /// How many bytes of memory it may take: as many as the machine or its container has, if the system says so. Its journal says when
    /// a start with its log would take half of that.
    pub memory: Option<u64>,
    /// What is put around its connections, such as TLS; nothing.
    pub wrapper: Option<Wrapper>,
    /// Where it says what happens; the process's standard error.
    pub journal: Journal,
    pub(super) watcher: Option<Watcher>,
}

impl Settings {
    /// A server of this cluster.
    pub fn new(
        id: ServerId,
        listen: impl Into<String>,
        peers: impl IntoIterator<Item = (ServerId, String)>,
        data: impl AsRef<Path>,
    ) -> Settings {
        Settings {
            id,
            listen: listen.into(),
            peers: peers.into_iter().collect(),
            data: data.as_ref().into(),
            existing: false,
            replace: false,
            applied: None,
            election_timeout: Duration::from_millis(500)..=Duration::from_millis(1000),
            heartbeat: Duration::from_millis(100),
            clients: 448,
            memory: memory::available(),
            wrapper: None,
            journal: Journal::default(),
            watcher: None,
        }
    }

    /// Shows all that the server does to this function, which must not wait.
    pub fn watch(&mut self, see: impl Fn(NodeEvent<'_>) + Send + Sync + 'static) {
        self.watcher = Some(Watcher(Arc::new(see)));
    }

    /// The time between heartbeats that is kept: with a longer one than the election timeout, followers would replace every leader.
    pub(super) fn pulse(&self) -> Duration {
        let shortest = *self.election_timeout.start();
        let pulse = if self.heartbeat < shortest { self.heartbeat } else { shortest / 2 };
        pulse.max(Duration::from_millis(1))
    }

    /// All servers of the cluster.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        self.peers.keys().copied().chain([self.id]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_leader_is_heard_within_any_election_timeout() {
        let mut settings = Settings::new(ServerId::new(1).unwrap(), "127.0.0.1:0", [], "S1");
        let milliseconds = Duration::from_millis;
        assert_eq!(settings.pulse(), milliseconds(100));
        for (shortest, pulse) in [(150, 100), (100, 50), (50, 25), (0, 1)] {
            settings.election_timeout = milliseconds(shortest)..=milliseconds(300);
            assert_eq!(settings.pulse(), milliseconds(pulse));
        }
    }
}
