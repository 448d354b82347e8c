//! A blocking client with a session, so that each command is executed only once (§8).

use super::escape;
use super::identity::ClusterName;
use super::line_client::LineClient;
use super::service::READ_PREFIX;
use super::wrapped_stream::Wrapper;
use crate::node::{ClientId, NoAnswer, REGISTER, RequestTag, Stale};
use crate::runtime::time::{deadline_after, instant_now};
use std::time::{Duration, Instant};

/// A blocking client for a [`Replicated`](crate::node::Replicated) service, which sends one request at a
/// time. Create one and reuse it: the cluster keeps a session for each client forever.
///
/// Unless it is [given a cluster](Client::for_cluster), the client first asks all its addresses for their cluster's
/// name, and takes the one on which a majority agrees. Without a majority, it takes the only name that it gets, and
/// refuses the request if two differ. It then rejects servers of any other cluster, such as one that has since taken
/// over a server's address.
///
/// ```no_run
/// # mod raftglass { pub use raftglass_node::node; }
/// use raftglass::node::tcp::Client;
/// use std::time::Duration;
///
/// let servers = ["10.0.0.1:4000", "10.0.0.2:4000", "10.0.0.3:4000"].map(String::from);
/// let mut client = Client::new(servers, Duration::from_secs(10));
/// println!("{}", client.ask("add one")?);
/// # Ok::<(), raftglass::node::tcp::NoAnswer>(())
/// ```
#[derive(Debug)]
pub struct Client {
    lines: LineClient,
    timeout: Duration,
    /// The ID assigned by the cluster, or `None` before registration.
    id: Option<ClientId>,
    /// Serial number of the latest command.
    serial: u64,
}

impl Client {
    /// Creates a client for the given server addresses. Listing them in ID order, S1 first, finds the leader
    /// sooner. Each request is retried until `timeout` has elapsed since the call.
    pub fn new(servers: impl IntoIterator<Item = String>, timeout: Duration) -> Client {
        Client { lines: LineClient::new(servers), timeout, id: None, serial: 0 }
    }

    /// Wraps each of the client's connections, for example in TLS. See
    /// [`Settings::wrapper`](super::Settings::wrapper).
    #[must_use]
    pub fn wrapped(mut self, wrapper: Wrapper) -> Client {
        self.lines = self.lines.wrapped(wrapper);
        self
    }

    /// Restricts the client to the cluster with this name, so that a wrong address cannot lead it to another
    /// one. A new log has a new name.
    #[must_use]
    pub fn for_cluster(mut self, name: ClusterName) -> Client {
        self.lines = self.lines.for_cluster(name);
        self
    }

    /// Returns the name of the client's cluster, once it is given or a server has reported it.
    #[must_use]
    pub fn cluster(&self) -> Option<ClusterName> {
        self.lines.cluster()
    }

    /// Returns the server's explanation if the last request ended with [`NoAnswer::Maybe`] although its command
    /// is in the log: its reply was too long, or could not be formatted.
    #[must_use]
    pub fn last_error(&self) -> Option<&str> {
        self.lines.last_error()
    }

    /// Submits a command and returns the service's answer, retrying until the timeout. The command is
    /// executed at most once, regardless of retries. Its size is limited to about 16 kB, and that of the
    /// answer to 16 MiB.
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the command is rejected or times out.
    pub fn ask(&mut self, command: &str) -> Result<String, NoAnswer> {
        self.ask_since(instant_now(), command)
    }

    /// Submits a command whose timeout began at `start`.
    pub(super) fn ask_since(&mut self, start: Instant, command: &str) -> Result<String, NoAnswer> {
        let deadline = deadline_after(start, self.timeout);
        let client = match self.id {
            Some(id) => id,
            None => self.register(deadline)?,
        };
        self.serial += 1;
        let request = RequestTag { client, serial: self.serial };
        self.request(&format!("{request} {}", escape::encode(command)), deadline)
    }

    /// Submits a read-only query and returns the service's answer. The answer reflects every command
    /// acknowledged before the call.
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the query is rejected or times out, but never [`NoAnswer::Maybe`].
    pub fn read(&mut self, query: &str) -> Result<String, NoAnswer> {
        self.read_since(instant_now(), query)
    }

    /// Submits a read-only query whose timeout began at `start`.
    pub(super) fn read_since(&mut self, start: Instant, query: &str) -> Result<String, NoAnswer> {
        let line = format!("{READ_PREFIX}{}", escape::encode(query));
        // A query changes nothing, so its outcome is never unknown.
        self.request(&line, deadline_after(start, self.timeout)).map_err(without_unknown_outcome)
    }

    /// Returns the time of the last reply that answered or rejected one of this client's requests.
    pub(super) fn last_answered(&self) -> Option<Instant> {
        self.lines.last_answered
    }

    /// Returns whether a timeout that began at `start` has expired.
    pub(super) fn has_timed_out(&self, start: Instant) -> bool {
        instant_now() >= deadline_after(start, self.timeout)
    }

    fn request(&mut self, line: &str, deadline: Instant) -> Result<String, NoAnswer> {
        let answer = self.lines.ask_until(line, deadline)?;
        if answer == (Stale { newest: self.serial }).to_string() {
            // An earlier attempt executed the command, but its answer is no longer available.
            return Err(NoAnswer::Maybe);
        }
        answer.strip_prefix("done ").map(escape::decode).ok_or(NoAnswer::Refused(answer))
    }

    /// Obtains a client ID from the cluster. A registration whose reply is lost only costs an unused session.
    fn register(&mut self, deadline: Instant) -> Result<ClientId, NoAnswer> {
        let answer = self.lines.ask_until(&String::from_utf8_lossy(REGISTER), deadline);
        // The command itself was never sent.
        let answer = answer.map_err(without_unknown_outcome)?;
        let id = answer.strip_prefix("client ").and_then(|id| id.parse().ok());
        self.id = id;
        id.ok_or(NoAnswer::Refused(answer))
    }
}

fn without_unknown_outcome(error: NoAnswer) -> NoAnswer {
    if error == NoAnswer::Maybe { NoAnswer::NotDone(None) } else { error }
}
