//! An async client for any runtime, backed by blocking clients in worker threads.

use super::client::Client;
use crate::node::NoAnswer;
use std::fmt;
use std::io;
use std::pin::Pin;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker};
use std::thread;

/// A pool of [`Client`]s with an async interface, for concurrent requests. Each client handles one request at
/// a time, and further requests are queued. Clones share the pool.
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
    method: fn(&mut Client, &str) -> Result<String, NoAnswer>,
    line: String,
    promise: Promise,
}

impl AsyncClient {
    /// Starts one worker thread per client. The threads stop when the last clone of the pool is dropped.
    ///
    /// # Errors
    /// Returns an error if a thread cannot be spawned.
    pub fn new(clients: impl IntoIterator<Item = Client>) -> io::Result<AsyncClient> {
        let (requests, receiver) = channel();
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
        self.request(Client::ask, command)
    }

    /// Submits a read-only query and resolves to its answer, like [`Client::read`].
    ///
    /// # Errors
    /// Returns [`NoAnswer`] if the query is rejected or times out.
    pub fn read(&self, query: &str) -> impl Future<Output = Result<String, NoAnswer>> + Send + use<> {
        self.request(Client::read, query)
    }

    fn request(&self, method: fn(&mut Client, &str) -> Result<String, NoAnswer>, line: &str) -> AnswerFuture {
        let promise = Promise(Arc::default());
        let answer = AnswerFuture(promise.0.clone());
        // If there is no worker, the promise is dropped, which resolves the future with an error.
        let _ = self.0.send(Request { method, line: line.into(), promise });
        answer
    }
}

fn run_worker(mut client: Client, receiver: &Mutex<Receiver<Request>>) {
    let next = || receiver.lock().unwrap_or_else(PoisonError::into_inner).recv();
    while let Ok(Request { method, line, promise }) = next() {
        if promise.is_awaited() {
            promise.fulfill(method(&mut client, &line));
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
