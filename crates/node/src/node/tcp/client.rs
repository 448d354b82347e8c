//! A client: finds the leader, asks again until it is answered, and is done once all the same (§8).

use super::frames::{CLIENT, CLUSTER, LONGEST_LINE, STATUS, invalid, read_line};
use super::identity::ClusterName;
use super::reply::Reply;
use super::service::READ;
use super::stream::{Stream, Wrapper};
use super::text;
use super::time::{after, moment};
use crate::node::{ClientId, NoAnswer, REGISTER, RequestTag, Stale};
use raftglass_raft::ServerId;
use std::io::{self, BufReader};
use std::thread;
use std::time::Duration;

/// How long the first server may take to answer before another is asked. It doubles each time: a slow cluster answers, too.
const PATIENCE: Duration = Duration::from_secs(1);

/// The most bytes of a reply.
const LONGEST_REPLY: usize = 16 << 20;

/// Between two attempts.
const PAUSE: Duration = Duration::from_millis(20);

/// The same after a server has had too much to do.
const LONG_PAUSE: Duration = Duration::from_millis(200);

/// A client of a [`Replicated`](crate::node::Replicated) service. It asks for one command at a time. Make one and keep it: the cluster
/// keeps a row for each for ever.
///
/// It belongs to the cluster that answers it first, and takes no answer from another, such as one that has got a server's address since.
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
    lines: Lines,
    patience: Duration,
    /// The name that the cluster has given it, and the newest command's number.
    name: Option<ClientId>,
    serial: u64,
}

impl Client {
    /// A client of these servers; S1 first finds the leader sooner. Each command is asked for during this time.
    pub fn new(servers: impl IntoIterator<Item = String>, patience: Duration) -> Client {
        Client { lines: Lines::new(servers), patience, name: None, serial: 0 }
    }

    /// The same with something around its connections, such as TLS: see [`Settings::wrapper`](super::Settings::wrapper).
    #[must_use]
    pub fn wrapped(mut self, wrapper: Wrapper) -> Client {
        self.lines = self.lines.wrapped(wrapper);
        self
    }

    /// Asks for a command until there is an answer. However often it has to ask, the command is done once. It may have 16 kB.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn ask(&mut self, command: &str) -> Result<String, NoAnswer> {
        let client = match self.name {
            Some(name) => name,
            None => self.register()?,
        };
        self.serial += 1;
        let request = RequestTag { client, serial: self.serial };
        self.done(&format!("{request} {}", text::line(command)))
    }

    /// Asks a question, which changes nothing. The answer has all that was acknowledged before.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn read(&mut self, question: &str) -> Result<String, NoAnswer> {
        self.done(&format!("{READ}{}", text::line(question)))
    }

    fn done(&mut self, line: &str) -> Result<String, NoAnswer> {
        let answer = self.lines.ask(line, self.patience)?;
        if answer == (Stale { newest: self.serial }).to_string() {
            // It was asked for before, and is done; its answer is not known any more.
            return Err(NoAnswer::Maybe);
        }
        answer.strip_prefix("done ").map(text::plain).ok_or(NoAnswer::Refused(answer))
    }

    /// One that is lost on the way costs the cluster a row, and no more.
    fn register(&mut self) -> Result<ClientId, NoAnswer> {
        let answer = self.lines.ask(&String::from_utf8_lossy(REGISTER), self.patience);
        let answer = answer.map_err(|why| match why {
            // The command itself was never sent.
            NoAnswer::Maybe => NoAnswer::NotDone(None),
            why => why,
        })?;
        let name = answer.strip_prefix("client ").and_then(|name| name.parse().ok());
        self.name = name;
        name.ok_or(NoAnswer::Refused(answer))
    }
}

/// Asks any [`TextService`](super::TextService), line by line, and only the servers of one cluster: see [`Client`].
#[derive(Debug)]
pub struct Lines {
    servers: Vec<String>,
    /// What the cluster is called, once one of its servers has said so.
    cluster: Option<ClusterName>,
    /// Whether S1 may be the first of them, S2 the second: none has pointed to itself there as to another yet.
    in_order: bool,
    /// The one to be asked next.
    place: usize,
    connection: Option<BufReader<Stream>>,
    wrapper: Option<Wrapper>,
}

impl Lines {
    /// These servers; S1 first finds the leader sooner.
    pub fn new(servers: impl IntoIterator<Item = String>) -> Lines {
        let servers = servers.into_iter().collect();
        Lines { servers, cluster: None, in_order: true, place: 0, connection: None, wrapper: None }
    }

    /// The same with something around its connections, such as TLS: see [`Settings::wrapper`](super::Settings::wrapper).
    #[must_use]
    pub fn wrapped(self, wrapper: Wrapper) -> Lines {
        Lines { wrapper: Some(wrapper), ..self }
    }

    /// Asks one server after the other until there is an answer. The line may be taken more than once: it has to say by a
    /// [`RequestTag`] that it is the same.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn ask(&mut self, line: &str, patience: Duration) -> Result<String, NoAnswer> {
        check(line).map_err(NoAnswer::Refused)?;
        if self.servers.is_empty() {
            return Err(NoAnswer::NotDone(None));
        }
        let until = after(patience);
        let (mut patience, mut outcome) = (PATIENCE, NoAnswer::NotDone(None));
        // Why a server that was reached has not even looked at it.
        let mut unserved = None;
        while moment() < until {
            let mut pause = PAUSE;
            match self.ask_once(line, patience.min(until.saturating_duration_since(moment()))) {
                Ok(Reply::Done(answer)) => return Ok(answer),
                Ok(Reply::Bad(why)) => return Err(NoAnswer::Refused(why)),
                Ok(Reply::Redirect(leader)) => {
                    if let NoAnswer::NotDone(known) = &mut outcome {
                        *known = leader;
                    }
                    self.follow(leader);
                }
                // Another may have room, and know who leads.
                Ok(busy @ (Reply::Busy | Reply::Full(_))) => {
                    if let Reply::Full(clients) = busy {
                        let server = &self.servers[self.place];
                        unserved = Some(format!("{server} has reached its limit of {clients} clients"));
                    }
                    pause = LONG_PAUSE;
                    self.turn_to_next();
                }
                Err(Lost::Stranger(why)) => {
                    unserved = Some(why);
                    self.turn_to_next();
                }
                Err(Lost::Before) => self.turn_to_next(),
                Err(Lost::After) => {
                    outcome = NoAnswer::Maybe;
                    patience = patience.saturating_mul(2);
                    self.turn_to_next();
                }
            }
            thread::park_timeout(pause);
        }
        Err(match (outcome, unserved) {
            (NoAnswer::NotDone(_), Some(why)) => {
                NoAnswer::Refused(format!("no leader accepted the request: {why}"))
            }
            (outcome, _) => outcome,
        })
    }

    /// What the next server in turn says of itself.
    ///
    /// # Errors
    /// Those of the connection.
    pub fn status(&mut self) -> io::Result<String> {
        let said = self.connect().and_then(|connection| exchange(connection, STATUS, PATIENCE));
        match said.map(|(reply, _)| reply) {
            Ok(Reply::Done(status)) => Ok(status),
            Ok(other) => Err(invalid(other.to_string())),
            Err(error) => Err(match error.kind() {
                io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut => {
                    io::Error::new(io::ErrorKind::TimedOut, "timed out after 1 s")
                }
                _ => error,
            }),
        }
    }

    /// Goes where the leader is. A server that points to its own place is another than the list says.
    fn follow(&mut self, leader: Option<ServerId>) {
        let place = leader.map(ServerId::position).filter(|place| *place < self.servers.len());
        self.in_order &= place != Some(self.place);
        match place.filter(|_| self.in_order) {
            Some(place) => self.turn_to(place),
            None => self.turn_to_next(),
        }
    }

    fn turn_to_next(&mut self) {
        self.turn_to((self.place + 1) % self.servers.len());
    }

    fn turn_to(&mut self, place: usize) {
        self.place = place;
        self.connection = None;
    }

    /// Sends the line and waits for the reply. A connection that has failed is not used again: a late reply would be
    /// taken for the next one's.
    fn ask_once(&mut self, line: &str, patience: Duration) -> Result<Reply, Lost> {
        let known = self.connection.take().filter(|known| !known.get_ref().is_closed());
        let connection = match known {
            Some(connection) => connection,
            None => {
                let greeted = self.connect().and_then(|connection| exchange(connection, CLUSTER, patience));
                let (reply, connection) = greeted.map_err(|error| match error.kind() {
                    // Somebody is there, with a certificate that is not trusted, say.
                    io::ErrorKind::InvalidData => {
                        Lost::Stranger(format!("{}: {error}", self.servers[self.place]))
                    }
                    _ => Lost::Before,
                })?;
                // Its cluster has no name yet, or it has no room.
                if matches!(reply, Reply::Redirect(_) | Reply::Busy | Reply::Full(_)) {
                    return Ok(reply);
                }
                self.check(&reply).map_err(Lost::Stranger)?;
                connection
            }
        };
        let (reply, connection) = exchange(connection, line, patience).map_err(|_| Lost::After)?;
        self.connection = Some(connection);
        Ok(reply)
    }

    /// Whether a server that has said this belongs to the cluster of those before it. Servers of earlier versions say no name: they are
    /// asked as long as none has said one.
    fn check(&mut self, said: &Reply) -> Result<(), String> {
        let name = if let Reply::Done(name) = said { ClusterName::parse(name) } else { None };
        let (server, mine) = (&self.servers[self.place], self.cluster.or(name));
        match (mine, name) {
            (Some(mine), None) => {
                Err(format!("{server} sent no cluster name (expected {mine}); it may run an older version"))
            }
            (Some(mine), Some(name)) if mine != name => {
                Err(format!("{server} belongs to cluster {name}, expected cluster {mine}"))
            }
            _ => {
                self.cluster = mine;
                Ok(())
            }
        }
    }

    fn connect(&self) -> io::Result<BufReader<Stream>> {
        let server = self.servers.get(self.place).ok_or(io::ErrorKind::NotFound)?;
        let mut stream = Stream::connect(server, PATIENCE, self.wrapper.as_ref())?;
        stream.say(CLIENT)?;
        Ok(BufReader::new(stream))
    }
}

/// What has come instead of a reply: before the server could take the request, or after.
enum Lost {
    /// It is of another cluster, or is not understood.
    Stranger(String),
    Before,
    After,
}

fn exchange(
    mut connection: BufReader<Stream>,
    line: &str,
    patience: Duration,
) -> io::Result<(Reply, BufReader<Stream>)> {
    connection.get_ref().wait_for(patience)?;
    connection.get_mut().say(line)?;
    let reply = read_line(&mut connection, LONGEST_REPLY)?.ok_or(io::ErrorKind::UnexpectedEof)?;
    Ok((reply.parse()?, connection))
}

/// A command is one line that servers read whole.
fn check(line: &str) -> Result<(), String> {
    if line.contains(['\n', '\r', '\0']) {
        return Err("a key or value cannot contain a line break or NUL".into());
    }
    let most = LONGEST_LINE - 1;
    if line.len() > most {
        return Err(format!("command too large: {} bytes (limit {most})", line.len()));
    }
    Ok(())
}
