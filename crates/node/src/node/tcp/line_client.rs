//! A blocking client that sends request lines, finds the leader, and retries until it gets an answer.

use super::cluster_poll::{self, PollResult, Response};
use super::frames::{
    CLIENT_HANDSHAKE, CLUSTER_REQUEST, MAX_LINE_BYTES, STATUS_REQUEST, invalid_data, read_line,
};
use super::identity::ClusterName;
use super::name_lookups::NameLookups;
use super::reply::{COMMITTED_PREFIX, MAX_REPLY_BYTES, Reply};
use super::wrapped_stream::{Stream, Wrapper};
use crate::node::NoAnswer;
use crate::runtime::time::{deadline_after, instant_now};
use raftglass_raft::ServerId;
use std::io::{self, BufReader};
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

/// Timeout for a name lookup, for connecting, and for the first attempt of a request. The latter doubles after each lost reply,
/// so that a slow cluster can still answer.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(1);

/// Delay between two attempts.
const RETRY_DELAY: Duration = Duration::from_millis(20);

/// Delay before the next attempt after a busy reply.
const BUSY_RETRY_DELAY: Duration = Duration::from_millis(200);

/// A blocking client that sends raw request lines to any [`TextService`](super::TextService). It chooses its
/// cluster as a [`Client`](super::Client) does.
#[derive(Debug)]
pub struct LineClient {
    servers: Vec<String>,
    /// The cluster's name, once it is given or a server has reported it.
    cluster: Option<ClusterName>,
    /// The server's explanation, if the last command was committed but got no answer.
    last_error: Option<String>,
    /// Time of the last reply that answered or rejected a request.
    pub(super) last_answered: Option<Instant>,
    /// Whether `servers` is assumed to be in ID order, so that a redirect to S2 means its second address.
    /// Cleared when a redirect disproves that.
    in_order: bool,
    /// Index in `servers` of the server to try next.
    server_index: usize,
    connection: Option<BufReader<Stream>>,
    connector: Connector,
}

/// Opens a client's connections.
#[derive(Clone, Debug)]
struct Connector {
    wrapper: Option<Wrapper>,
    lookups: Arc<NameLookups>,
}

impl Connector {
    fn connect(&self, server: &str, timeout: Duration) -> io::Result<BufReader<Stream>> {
        let addresses = self.lookups.addresses(server, timeout)?;
        let mut stream = Stream::connect_to(server, addresses, timeout, self.wrapper.as_ref())?;
        stream.write_line(CLIENT_HANDSHAKE)?;
        Ok(BufReader::new(stream))
    }

    /// Asks `server` for its cluster's name, on a connection of its own.
    fn request_name(&self, server: &str) -> Response {
        let connection = self.connect(server, ATTEMPT_TIMEOUT);
        match connection.and_then(|connection| exchange(connection, CLUSTER_REQUEST, ATTEMPT_TIMEOUT)) {
            Ok((Reply::Redirect(_) | Reply::Busy, _)) => Response::Nameless,
            Ok((Reply::Full(clients), _)) => Response::Full(full_reason(server, clients)),
            Ok((reply, _)) => parse_name(server, &reply)
                .map_or_else(|reason| Response::Failed(Some(reason)), Response::Name),
            Err(error) => Response::Failed(incompatible_reason(server, &error)),
        }
    }
}

impl LineClient {
    /// Creates a client for the given server addresses. Listing them in ID order, S1 first, finds the leader
    /// sooner.
    pub fn new(servers: impl IntoIterator<Item = String>) -> LineClient {
        let servers = servers.into_iter().collect();
        LineClient {
            servers,
            cluster: None,
            last_error: None,
            last_answered: None,
            in_order: true,
            server_index: 0,
            connection: None,
            connector: Connector { wrapper: None, lookups: Arc::new(NameLookups::new()) },
        }
    }

    /// Wraps each of the client's connections, for example in TLS. See
    /// [`Settings::wrapper`](super::Settings::wrapper).
    #[must_use]
    pub fn wrapped(mut self, wrapper: Wrapper) -> LineClient {
        self.connector.wrapper = Some(wrapper);
        self
    }

    /// Restricts the client to the cluster with this name. See
    /// [`Client::for_cluster`](super::Client::for_cluster).
    #[must_use]
    pub fn for_cluster(self, name: ClusterName) -> LineClient {
        LineClient { cluster: Some(name), connection: None, ..self }
    }

    /// Returns the name of the client's cluster, once it is given or a server has reported it.
    #[must_use]
    pub fn cluster(&self) -> Option<ClusterName> {
        self.cluster
    }

    /// Returns the server's explanation of the last [`NoAnswer::Maybe`]. See
    /// [`Client::last_error`](super::Client::last_error).
    #[must_use]
    pub fn last_error(&self) -> Option<&str> {
        self.last_error.as_deref()
    }

    /// Sends a request line and returns the answer, trying one server after another until `timeout` has
    /// elapsed. The line may be committed more than once, so it needs a [`RequestTag`](crate::node::RequestTag) for deduplication.
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the request is rejected or times out.
    pub fn ask(&mut self, line: &str, timeout: Duration) -> Result<String, NoAnswer> {
        self.ask_until(line, deadline_after(instant_now(), timeout))
    }

    pub(super) fn ask_until(&mut self, line: &str, deadline: Instant) -> Result<String, NoAnswer> {
        self.last_error = None;
        validate_line(line).map_err(NoAnswer::Refused)?;
        if self.servers.is_empty() {
            return Err(NoAnswer::NotDone(None));
        }
        if self.cluster.is_none() && self.servers.len() > 1 {
            self.cluster = Some(self.find_cluster(deadline)?);
        }
        let (mut attempt_timeout, mut outcome) = (ATTEMPT_TIMEOUT, NoAnswer::NotDone(None));
        // The latest reason why a reachable server could not be used.
        let mut unavailable_reason = None;
        while instant_now() < deadline {
            let mut delay = RETRY_DELAY;
            let reply = self.attempt(line, attempt_timeout, deadline);
            if matches!(reply, Ok(Reply::Done(_) | Reply::Bad(_))) {
                self.last_answered = Some(instant_now());
            }
            match reply {
                Ok(Reply::Done(answer)) => return Ok(answer),
                Ok(Reply::Bad(reason)) if reason.starts_with(COMMITTED_PREFIX) => {
                    self.last_error = Some(reason);
                    return Err(NoAnswer::Maybe);
                }
                Ok(Reply::Bad(reason)) => return Err(NoAnswer::Refused(reason)),
                Ok(Reply::Redirect(leader)) => {
                    if let NoAnswer::NotDone(known) = &mut outcome {
                        *known = leader;
                    }
                    self.follow_redirect(leader);
                }
                // Another server may have capacity and know the leader.
                Ok(busy @ (Reply::Busy | Reply::Full(_))) => {
                    if let Reply::Full(clients) = busy {
                        unavailable_reason = Some(full_reason(&self.servers[self.server_index], clients));
                    }
                    delay = BUSY_RETRY_DELAY;
                    self.select_next_server();
                }
                Err(AttemptError::Incompatible(reason)) => {
                    unavailable_reason = Some(reason);
                    // Otherwise each redirect might lead back to this address.
                    self.in_order = false;
                    self.select_next_server();
                }
                Err(AttemptError::NotSent) => self.select_next_server(),
                Err(AttemptError::NoReply) => {
                    outcome = NoAnswer::Maybe;
                    attempt_timeout = attempt_timeout.saturating_mul(2);
                    self.select_next_server();
                }
            }
            thread::park_timeout(limit(delay, deadline));
        }
        Err(timeout_error(outcome, unavailable_reason))
    }

    /// Polls the servers until their cluster's name is known.
    fn find_cluster(&self, deadline: Instant) -> Result<ClusterName, NoAnswer> {
        let mut unavailable_reason = None;
        while instant_now() < deadline {
            let connector = self.connector.clone();
            match cluster_poll::poll(&self.servers, deadline, move |server| connector.request_name(server)) {
                PollResult::Agreed(name) => return Ok(name),
                PollResult::Conflict(reason) => return Err(NoAnswer::Refused(reason)),
                PollResult::Undecided(reason) => {
                    let delay = if reason.is_some() { BUSY_RETRY_DELAY } else { RETRY_DELAY };
                    unavailable_reason = reason.or(unavailable_reason);
                    thread::park_timeout(limit(delay, deadline));
                }
            }
        }
        Err(timeout_error(NoAnswer::NotDone(None), unavailable_reason))
    }

    /// Returns the status line of the server that the client would try next: its ID, role, term and last
    /// applied index, such as `S1 leader term 4 applied 17`, and further details. These include `backlog N` while
    /// the server must still apply N entries before it can answer. The line ends with `ready` if the server
    /// [is ready](crate::handle::Status::is_ready), and otherwise with `waiting` and the reason.
    ///
    /// # Errors
    /// Returns an error if the connection fails, or if no status arrives within one second.
    pub fn status(&mut self) -> io::Result<String> {
        let result = self
            .connect(ATTEMPT_TIMEOUT)
            .and_then(|connection| exchange(connection, STATUS_REQUEST, ATTEMPT_TIMEOUT));
        match result.map(|(reply, _)| reply) {
            Ok(Reply::Done(status)) => Ok(status),
            Ok(other) => Err(invalid_data(other.to_string())),
            Err(error) => Err(match error.kind() {
                io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut => {
                    io::Error::new(io::ErrorKind::TimedOut, "timed out after 1 s")
                }
                _ => error,
            }),
        }
    }

    /// Selects the leader as the next server, or the next one in the list if the leader's position is
    /// unknown. A server that redirects to its own position shows that the list is not in ID order.
    fn follow_redirect(&mut self, leader: Option<ServerId>) {
        let server_index =
            leader.map(ServerId::position).filter(|server_index| *server_index < self.servers.len());
        self.in_order &= server_index != Some(self.server_index);
        match server_index.filter(|_| self.in_order) {
            Some(server_index) => self.select_server(server_index),
            None => self.select_next_server(),
        }
    }

    fn select_next_server(&mut self) {
        self.select_server((self.server_index + 1) % self.servers.len());
    }

    fn select_server(&mut self, server_index: usize) {
        self.server_index = server_index;
        self.connection = None;
    }

    /// Sends `line` to the selected server and waits for the reply. A failed connection is discarded, because
    /// a late reply would be mistaken for the reply to the next request.
    fn attempt(&mut self, line: &str, timeout: Duration, deadline: Instant) -> Result<Reply, AttemptError> {
        let existing = self.connection.take().filter(|existing| !existing.get_ref().is_closed());
        let connection = match existing {
            Some(connection) => connection,
            None => {
                let handshake = self
                    .connect(limit(ATTEMPT_TIMEOUT, deadline))
                    .and_then(|connection| exchange(connection, CLUSTER_REQUEST, limit(timeout, deadline)));
                let (reply, connection) = handshake.map_err(|error| {
                    incompatible_reason(&self.servers[self.server_index], &error)
                        .map_or(AttemptError::NotSent, AttemptError::Incompatible)
                })?;
                // The server's cluster has no name yet, or the server is at its client limit.
                if matches!(reply, Reply::Redirect(_) | Reply::Busy | Reply::Full(_)) {
                    return Ok(reply);
                }
                self.check_cluster(&reply).map_err(AttemptError::Incompatible)?;
                connection
            }
        };
        let (reply, connection) =
            exchange(connection, line, limit(timeout, deadline)).map_err(|_| AttemptError::NoReply)?;
        self.connection = Some(connection);
        Ok(reply)
    }

    /// Checks that a server's reply to the cluster name request matches this client's cluster.
    fn check_cluster(&mut self, reply: &Reply) -> Result<(), String> {
        let server = &self.servers[self.server_index];
        let name = parse_name(server, reply)?;
        let expected = *self.cluster.get_or_insert(name);
        if name != expected {
            return Err(format!("{server} belongs to cluster {name}, expected cluster {expected}"));
        }
        Ok(())
    }

    fn connect(&self, timeout: Duration) -> io::Result<BufReader<Stream>> {
        let server = self.servers.get(self.server_index).ok_or(io::ErrorKind::NotFound)?;
        self.connector.connect(server, timeout)
    }
}

/// Parses the reply of `server` to the request for its cluster's name.
fn parse_name(server: &str, reply: &Reply) -> Result<ClusterName, String> {
    let name = if let Reply::Done(name) = reply { ClusterName::parse(name) } else { None };
    name.ok_or_else(|| format!("{server} sent no cluster name"))
}

fn full_reason(server: &str, clients: usize) -> String {
    format!("{server} has reached its limit of {clients} clients")
}

/// Returns the reason if `server` is reachable but unusable, for example because its certificate is not trusted.
fn incompatible_reason(server: &str, error: &io::Error) -> Option<String> {
    (error.kind() == io::ErrorKind::InvalidData).then(|| format!("{server}: {error}"))
}

/// Returns the error for a request whose time is up.
fn timeout_error(outcome: NoAnswer, unavailable_reason: Option<String>) -> NoAnswer {
    match (outcome, unavailable_reason) {
        (NoAnswer::NotDone(_), Some(reason)) => {
            NoAnswer::Refused(format!("no leader accepted the request: {reason}"))
        }
        (outcome, _) => outcome,
    }
}

/// Shortens `timeout` to the time left until `deadline`, but not to zero, which sockets reject.
fn limit(timeout: Duration, deadline: Instant) -> Duration {
    timeout.min(deadline.saturating_duration_since(instant_now())).max(Duration::from_millis(1))
}

/// The reason why an attempt got no reply.
enum AttemptError {
    /// The server belongs to another cluster or sent invalid data.
    Incompatible(String),
    /// The connection failed before the request was sent.
    NotSent,
    /// The connection failed after the request may have been sent.
    NoReply,
}

fn exchange(
    mut connection: BufReader<Stream>,
    line: &str,
    timeout: Duration,
) -> io::Result<(Reply, BufReader<Stream>)> {
    connection.get_mut().set_read_timeout(timeout)?;
    connection.get_mut().write_line(line)?;
    let reply = read_line(&mut connection, MAX_REPLY_BYTES)?.ok_or(io::ErrorKind::UnexpectedEof)?;
    Ok((reply.parse()?, connection))
}

/// Checks that a request is a single line within the servers' size limit.
fn validate_line(line: &str) -> Result<(), String> {
    if line.contains(['\n', '\r', '\0']) {
        return Err("a key or value cannot contain a line break or NUL".into());
    }
    let max = MAX_LINE_BYTES - 1;
    if line.len() > max {
        return Err(format!("command too large: {} bytes (limit {max})", line.len()));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{BufRead as _, Write as _};
    use std::net::TcpListener;

    fn with_stalled_resolver(servers: &[&str]) -> LineClient {
        let mut client = LineClient::new(servers.iter().copied().map(String::from));
        Arc::get_mut(&mut client.connector.lookups).unwrap().resolver = |_| loop {
            thread::park();
        };
        client
    }

    #[test]
    fn timeout_covers_a_stalled_name_lookup() {
        let answer = with_stalled_resolver(&["stalled:1"]).ask("x", Duration::from_millis(10));
        assert_eq!(answer, Err(NoAnswer::NotDone(None)));
    }

    #[test]
    fn tries_the_next_server_after_a_stalled_name_lookup() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let mut client = with_stalled_resolver(&["stalled:1", &listener.local_addr().unwrap().to_string()]);
        let name = ClusterName::random();
        let answer_all = move || {
            for stream in listener.incoming().flatten() {
                for _request in BufReader::new(&stream).lines().map_while(Result::ok).skip(1) {
                    let _ = writeln!(&stream, "done {name}");
                }
            }
        };
        thread::Builder::new().spawn(answer_all).unwrap();
        assert_eq!(client.ask("x", Duration::from_secs(60)), Ok(name.to_string()));
    }
}
