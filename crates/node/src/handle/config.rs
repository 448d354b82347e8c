//! The configuration of a server that runs behind a handle.

use crate::node::DEFAULT_REQUEST_TIMEOUT;
use raftglass_raft::{ServerId, ServerSet};
use std::ops::RangeInclusive;
use std::time::Duration;

/// A server's number, the members of its cluster, and its timeouts and limits.
///
/// ```
/// # mod raftglass { pub use raftglass_node::handle; }
/// use raftglass::handle::Config;
///
/// let mut config = Config::new(2, [1, 2, 3]);
/// config.request_timeout = std::time::Duration::from_secs(5);
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Config {
    /// This server's number, from 1 to 63.
    pub id: u8,
    /// The numbers of all servers, including this one. They are the same on every server, and never change.
    pub members: Vec<u8>,
    /// Range from which each election timeout is chosen at random (§5.2). It must allow for one round trip and two
    /// disk flushes. Default: 500 to 1000 ms.
    pub election_timeout: RangeInclusive<Duration>,
    /// The heartbeat interval, which must be well below the election timeout. Default: 100 ms.
    pub heartbeat: Duration,
    /// Time that a request may wait for a leader, and then again for its answer. Default: 30 seconds.
    ///
    /// This detects a missing majority, not a slow server: a command does not time out while its queue moves, or
    /// once it is committed. If callers have a deadline, set [`max_queue_time`](Config::max_queue_time).
    pub request_timeout: Duration,
    /// Maximum size of a command in bytes. A command is sent in one packet, which must arrive well within an
    /// election timeout: at 100 Mbit/s, one of 15 MB deposes the leader. Default: 1 MiB.
    pub max_command_bytes: usize,
    /// Limit on the size of the commands that wait to be logged, counting 256 bytes more for each. Beyond it, a
    /// command fails at once with [`Error::Overloaded`](super::Error::Overloaded). One command may cross the limit if
    /// the queue is empty, or has moved since it refused another, so that large commands do not starve.
    /// Reads have a queue of their own with the same limit, so that commands cannot crowd them out.
    ///
    /// Set this in a service, to bound its memory. The default is `None`, no limit, so that a bulk load loses no
    /// command even if it ignores the results.
    pub max_queued_bytes: Option<usize>,
    /// Limit on the time for which a command waits to be logged, or a read to run. The request is then not
    /// executed, and fails with [`Error::Overloaded`](super::Error::Overloaded), or with
    /// [`Error::Unavailable`](super::Error::Unavailable) if no leader is known. Default: `None`, no limit.
    ///
    /// In a service, set this to half of the callers' deadline. It must be several times as long as a commit or a
    /// command takes. The deadline then holds for commands of similar cost, so propose much slower ones a few at a
    /// time. A command may fail although a later one is executed, so check every result of a pipeline.
    pub max_queue_time: Option<Duration>,
}

impl Config {
    /// Creates the configuration of server `id` in a cluster of `members`, with defaults for the other fields.
    pub fn new(id: u8, members: impl IntoIterator<Item = u8>) -> Config {
        Config {
            id,
            members: members.into_iter().collect(),
            election_timeout: Duration::from_millis(500)..=Duration::from_millis(1000),
            heartbeat: Duration::from_millis(100),
            request_timeout: DEFAULT_REQUEST_TIMEOUT,
            max_command_bytes: 1 << 20,
            max_queued_bytes: None,
            max_queue_time: None,
        }
    }

    /// Returns the server's ID and the members, or the reason why no cluster could work with this configuration.
    pub(super) fn validate(&self) -> Result<(ServerId, ServerSet), String> {
        let server = |number| {
            ServerId::new(number)
                .ok_or_else(|| format!("servers are numbered from 1 to {}, not {number}", ServerId::MAX))
        };
        let id = server(self.id)?;
        let mut members = ServerSet::EMPTY;
        for number in &self.members {
            if !members.insert(server(*number)?) {
                return Err(format!("the members list {number} twice"));
            }
        }
        if !members.contains(id) {
            return Err(format!("the members {:?} must include this server too", self.members));
        }
        if self.election_timeout.is_empty() {
            return Err("the range `election_timeout` is empty".into());
        }
        if self.heartbeat.is_zero() || self.heartbeat >= *self.election_timeout.start() {
            return Err("`heartbeat` must be above zero and below `election_timeout`".into());
        }
        Ok((id, members))
    }
}
