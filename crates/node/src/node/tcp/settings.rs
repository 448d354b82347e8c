//! Configuration of a TCP server.

use super::memory_usage;
use super::observer::{NodeEvent, Watcher};
use super::server_log::Journal;
use super::wrapped_stream::Wrapper;
use raftglass_raft::{Index, ServerId, ServerSet};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

/// The configuration of a [`Server`](super::Server): cluster membership, data directory, timeouts and limits.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Settings {
    /// This server's ID.
    pub id: ServerId,
    /// Address on which to listen for peers and clients, as `HOST:PORT`. Port 0 selects a free port.
    pub listen: String,
    /// Addresses of the other servers. An entry for this server is ignored.
    pub peers: BTreeMap<ServerId, String>,
    /// The data directory, used only by this server. [`create_directory`](Settings::create_directory) creates it.
    pub data: PathBuf,
    /// The last applied log index of a service that persists its own state, for example in a database; 0 on
    /// the first start. Only later entries are applied. With `None`, the default, every start replays the
    /// whole log.
    ///
    /// The server stops if the index is beyond the end of the cluster's log. It refuses to start without a
    /// [`generation`](Settings::generation).
    pub applied: Option<Index>,
    /// The generation of the service's state: the number of times that the state has been carried over to a
    /// new log. Store it with the state, start at 0 for an empty state, and add 1 when you begin a new log.
    ///
    /// A new log records its generation. The server then refuses a state of another one, such as an empty database
    /// or a backup from an earlier log. `None`, the default, counts as 0. Only a log that has no generation, such as
    /// one from a `FileDisk`, then stays without, and records the first value that is set.
    pub generation: Option<u64>,
    /// Range from which each election timeout is chosen at random (§5.2). It must allow for a vote: one round
    /// trip and two consecutive disk flushes. Default: 500 to 1000 ms.
    pub election_timeout: RangeInclusive<Duration>,
    /// The heartbeat interval. If it is not below the minimum election timeout, half of that timeout is used
    /// instead. Default: 100 ms.
    pub heartbeat: Duration,
    /// Maximum number of client connections, each of which uses a thread and a file descriptor, or two with a
    /// wrapper. The server lowers it, and logs that, if the process's limit of open files would leave too few for its
    /// peers. Near the limit, idle clients are disconnected, and reconnect for their next request. Clients beyond the
    /// limit get a busy reply that states the limit. With 0, only the server's handle is served. Default: 448.
    pub clients: usize,
    /// Limit on the queue of the server's [handle](super::Server::spawn). See
    /// [`Config::max_queued_bytes`](crate::handle::Config::max_queued_bytes). TCP clients do not count, because each
    /// has one request at a time. Default: `None`.
    pub max_queued_bytes: Option<usize>,
    /// Limit on the time for which a request of the server's handle waits. See
    /// [`Config::max_queue_time`](crate::handle::Config::max_queue_time). It does not apply to TCP clients.
    /// Default: `None`.
    pub max_queue_time: Option<Duration>,
    /// Memory available to the server, in bytes. The server logs a warning when loading its log would need
    /// more than half of this. Default: the memory of the machine or container on Linux, otherwise `None`.
    pub memory: Option<u64>,
    /// Wraps each connection, for example in TLS. Default: none.
    pub wrapper: Option<Wrapper>,
    /// Destination of the server log, the server's diagnostic messages. Default: standard error.
    pub journal: Journal,
    pub(super) watcher: Option<Watcher>,
}

impl Settings {
    /// Creates settings with the given ID, listen address, peer addresses and data directory, and defaults
    /// for the other fields.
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
            applied: None,
            generation: None,
            election_timeout: Duration::from_millis(500)..=Duration::from_millis(1000),
            heartbeat: Duration::from_millis(100),
            clients: 448,
            max_queued_bytes: None,
            max_queue_time: None,
            memory: memory_usage::available(),
            wrapper: None,
            journal: Journal::default(),
            watcher: None,
        }
    }

    /// Sets a callback that receives each [`NodeEvent`] of the server, for example to record a trace. The
    /// callback must not block.
    pub fn watch(&mut self, callback: impl Fn(NodeEvent<'_>) + Send + Sync + 'static) {
        self.watcher = Some(Watcher(Arc::new(callback)));
    }

    /// Returns the effective heartbeat interval: the configured one or, if that is not below the minimum
    /// election timeout, half of that timeout. The result is at least 1 ms.
    pub(super) fn heartbeat_interval(&self) -> Duration {
        let shortest = *self.election_timeout.start();
        let interval = if self.heartbeat < shortest { self.heartbeat } else { shortest / 2 };
        interval.max(Duration::from_millis(1))
    }

    /// Returns the IDs of all servers in the cluster, including this one.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        self.peers.keys().copied().chain([self.id]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heartbeat_interval_is_below_the_election_timeout() {
        let mut settings = Settings::new(ServerId::new(1).unwrap(), "127.0.0.1:0", [], "S1");
        let milliseconds = Duration::from_millis;
        assert_eq!(settings.heartbeat_interval(), milliseconds(100));
        for (shortest, interval) in [(150, 100), (100, 50), (50, 25), (0, 1)] {
            settings.election_timeout = milliseconds(shortest)..=milliseconds(300);
            assert_eq!(settings.heartbeat_interval(), milliseconds(interval));
        }
    }
}
