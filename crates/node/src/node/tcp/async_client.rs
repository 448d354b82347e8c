//! An async client for any runtime, backed by blocking clients in worker threads.

use super::client::Client;
use crate::node::NoAnswer;
use crate::runtime::time::instant_now;
use crate::runtime::{lock, oneshot};
use std::fmt;
use std::io;
use std::pin::Pin;
use std::sync::mpsc::{Receiver, SendError, Sender, channel};
use std::sync::{Arc, Mutex, Weak};
use std::task::{Context, Poll};
use std::thread;
use std::time::Instant;

/// A method of [`Client`] that sends a request whose timeout began at the given instant.
type Method = fn(&mut Client, Instant, &str) -> Result<String, NoAnswer>;

/// A pool of [`Client`]s with an async interface, for concurrent requests. Each client handles one request at
/// a time, and any number of further requests wait in order. Clones share the pool.
///
/// A request's timeout begins when it is submitted, and again whenever the cluster answers another request
/// while it waits. So a batch of any size completes on a healthy cluster, and fails within one timeout on a
/// cluster that is down.
///
/// ```no_run
/// # mod raftglass { pub use raftglass_node::node; }
/// use raftglass::node::tcp::{AsyncClient, Client, NoAnswer};
/// use std::time::Duration;
///
/// async fn sell(counter: &AsyncClient) -> Result<String, NoAnswer> {
///     counter.ask("add one").await
/// }
///
/// let servers = ["10.0.0.1:4000", "10.0.0.2:4000", "10.0.0.3:4000"].map(String::from);
/// let client = || Client::new(servers.clone(), Duration::from_secs(10));
/// let counter = AsyncClient::new([client(), client()])?;
/// # Ok::<(), std::io::Error>(())
/// ```
#[derive(Clone)]
pub struct AsyncClient(Sender<Request>);

struct Request {
    method: Method,
    submitted: Instant,
    /// The command or query. It is freed with the future, even if the request is still queued.
    line: Weak<String>,
    reply: oneshot::Sender<Result<String, NoAnswer>>,
}

impl AsyncClient {
    /// Starts one worker thread per client. The threads stop when the last clone of the pool is dropped.
    ///
    /// # Errors
    /// Returns an error if a thread cannot be spawned.
    pub fn new(clients: impl IntoIterator<Item = Client>) -> io::Result<AsyncClient> {
        let (requests, receiver) = channel();
        let pool = Arc::new(Pool { requests: Mutex::new(receiver), last_answered: Mutex::new(None) });
        for client in clients {
            let pool = pool.clone();
            thread::Builder::new().name("client".into()).spawn(move || pool.run_worker(client))?;
        }
        Ok(AsyncClient(requests))
    }

    /// Submits a command and resolves to its answer, like [`Client::ask`]. If the future is dropped before a
    /// worker picks up the command, the command is never sent.
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the command is rejected or times out.
    pub fn ask(&self, command: &str) -> impl Future<Output = Result<String, NoAnswer>> + Send + use<> {
        self.request(Client::ask_since, command)
    }

    /// Submits a read-only query and resolves to its answer, like [`Client::read`].
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the query is rejected or times out.
    pub fn read(&self, query: &str) -> impl Future<Output = Result<String, NoAnswer>> + Send + use<> {
        self.request(Client::read_since, query)
    }

    fn request(&self, method: Method, line: &str) -> AnswerFuture {
        let (line, (reply, answer)) = (Arc::new(line.to_owned()), oneshot::channel());
        let request = Request { method, submitted: instant_now(), line: Arc::downgrade(&line), reply };
        if let Err(SendError(request)) = self.0.send(request) {
            request.reply.send(Err(NoAnswer::Refused("the pool has no clients".into())));
        }
        AnswerFuture { _line: line, answer }
    }
}

/// The state that the worker threads share.
struct Pool {
    requests: Mutex<Receiver<Request>>,
    /// Time at which the cluster last answered a client of the pool.
    last_answered: Mutex<Option<Instant>>,
}

impl Pool {
    fn run_worker(&self, mut client: Client) {
        let next = || lock(&self.requests).recv();
        // The error for a request that expires in the queue: the reason why the request before it timed out.
        let mut unavailable = NoAnswer::NotDone(None);
        while let Ok(Request { method, submitted, line, reply }) = next() {
            let Some(line) = line.upgrade() else { continue };
            let start = lock(&self.last_answered).map_or(submitted, |answered| answered.max(submitted));
            if client.has_timed_out(start) {
                reply.send(Err(unavailable.clone()));
                continue;
            }
            let answer = method(&mut client, start, &line);
            unavailable = match &answer {
                Err(error) if *error != NoAnswer::Maybe && client.has_timed_out(start) => error.clone(),
                _ => NoAnswer::NotDone(None),
            };
            self.record_answer(client.last_answered());
            reply.send(answer);
        }
    }

    fn record_answer(&self, answered: Option<Instant>) {
        let mut last_answered = lock(&self.last_answered);
        *last_answered = answered.max(*last_answered);
    }
}

/// A future that resolves to the answer to a request.
struct AnswerFuture {
    _line: Arc<String>,
    answer: oneshot::Receiver<Result<String, NoAnswer>>,
}

impl Future for AnswerFuture {
    type Output = Result<String, NoAnswer>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        self.answer.poll(context).map(|answer| answer.unwrap_or(Err(NoAnswer::Maybe)))
    }
}

impl fmt::Debug for AsyncClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AsyncClient")
    }
}
