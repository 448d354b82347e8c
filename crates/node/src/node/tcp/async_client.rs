//! An async client for any runtime, backed by blocking clients in worker threads.

use super::client::Client;
use super::time::instant_now;
use crate::node::NoAnswer;
use std::fmt;
use std::io;
use std::pin::Pin;
use std::sync::mpsc::{Receiver, SyncSender, TrySendError, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker};
use std::thread;
use std::time::Instant;

/// Maximum number of requests that wait for a client of the pool.
const QUEUE_CAPACITY: usize = 16_384;

/// A method of [`Client`] that sends a request whose timeout began at the given instant.
type Method = fn(&mut Client, Instant, &str) -> Result<String, NoAnswer>;

/// A pool of [`Client`]s with an async interface, for concurrent requests. Each client handles one request at
/// a time, and up to 16,384 further requests are queued; any more are refused. Time in the queue counts
/// toward the client's timeout. Clones share the pool.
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
pub struct AsyncClient(SyncSender<Request>);

struct Request {
    method: Method,
    submitted: Instant,
    line: String,
    promise: Promise,
}

impl AsyncClient {
    /// Starts one worker thread per client. The threads stop when the last clone of the pool is dropped.
    ///
    /// # Errors
    /// Returns an error if a thread cannot be spawned.
    pub fn new(clients: impl IntoIterator<Item = Client>) -> io::Result<AsyncClient> {
        let (requests, receiver) = sync_channel(QUEUE_CAPACITY);
        let receiver = Arc::new(Mutex::new(receiver));
        for client in clients {
            let receiver = receiver.clone();
            thread::Builder::new().name("client".into()).spawn(move || run_worker(client, &receiver))?;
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
        let promise = Promise(Arc::default());
        let answer = AnswerFuture(promise.0.clone());
        match self.0.try_send(Request { method, submitted: instant_now(), line: line.into(), promise }) {
            Ok(()) => {}
            Err(TrySendError::Full(request)) => {
                let reason = format!("too many requests are waiting for a client (limit {QUEUE_CAPACITY})");
                request.promise.fulfill(Err(NoAnswer::Refused(reason)));
            }
            Err(TrySendError::Disconnected(request)) => {
                request.promise.fulfill(Err(NoAnswer::Refused("the pool has no clients".into())));
            }
        }
        answer
    }
}

fn run_worker(mut client: Client, receiver: &Mutex<Receiver<Request>>) {
    let next = || receiver.lock().unwrap_or_else(PoisonError::into_inner).recv();
    while let Ok(Request { method, submitted, line, promise }) = next() {
        if promise.is_awaited() {
            promise.fulfill(method(&mut client, submitted, &line));
        }
    }
}

/// A future that resolves to the answer to a request.
struct AnswerFuture(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    answer: Option<Result<String, NoAnswer>>,
    waker: Option<Waker>,
}

fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Future for AnswerFuture {
    type Output = Result<String, NoAnswer>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let mut state = lock(&self.0);
        if let Some(answer) = state.answer.take() {
            return Poll::Ready(answer);
        }
        state.waker = Some(context.waker().clone());
        Poll::Pending
    }
}

/// The sending half of an [`AnswerFuture`]. Dropping it unfulfilled resolves the future to `NoAnswer::Maybe`.
struct Promise(Arc<Mutex<State>>);

impl Promise {
    fn is_awaited(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }

    fn fulfill(&self, answer: Result<String, NoAnswer>) {
        let mut state = lock(&self.0);
        state.answer = Some(answer);
        let waker = state.waker.take();
        drop(state);
        waker.into_iter().for_each(Waker::wake);
    }
}

impl Drop for Promise {
    fn drop(&mut self) {
        let is_fulfilled = lock(&self.0).answer.is_some();
        if !is_fulfilled {
            self.fulfill(Err(NoAnswer::Maybe));
        }
    }
}

impl fmt::Debug for AsyncClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AsyncClient")
    }
}
