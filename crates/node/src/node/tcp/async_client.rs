//! Clients for async code of any runtime: they wait in threads of their own, and wake whoever awaits an answer.

use super::client::Client;
use crate::node::NoAnswer;
use std::fmt;
use std::io;
use std::pin::Pin;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker};
use std::thread;

/// Several [`Client`]s, for programs that ask from many places at once: each asks for one command at a time, and what they cannot
/// begin yet waits. Clones share them.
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
    ask: fn(&mut Client, &str) -> Result<String, NoAnswer>,
    line: String,
    promise: Promise,
}

impl AsyncClient {
    /// Starts a thread for each of these clients. They end when the last clone is dropped.
    ///
    /// # Errors
    /// That of a thread that cannot be started.
    pub fn new(clients: impl IntoIterator<Item = Client>) -> io::Result<AsyncClient> {
        let (requests, waiting) = channel();
        let waiting = Arc::new(Mutex::new(waiting));
        for client in clients {
            let waiting = waiting.clone();
            thread::Builder::new().name("client".into()).spawn(move || answer(client, &waiting))?;
        }
        Ok(AsyncClient(requests))
    }

    /// As [`Client::ask`]. What is dropped before a client has begun to ask is never asked for.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn ask(&self, command: &str) -> impl Future<Output = Result<String, NoAnswer>> + Send + use<> {
        self.request(Client::ask, command)
    }

    /// As [`Client::read`].
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn read(&self, question: &str) -> impl Future<Output = Result<String, NoAnswer>> + Send + use<> {
        self.request(Client::read, question)
    }

    fn request(&self, ask: fn(&mut Client, &str) -> Result<String, NoAnswer>, line: &str) -> Answer {
        let promise = Promise(Arc::default());
        let answer = Answer(promise.0.clone());
        // Without a client the promise is dropped, which answers.
        let _ = self.0.send(Request { ask, line: line.into(), promise });
        answer
    }
}

fn answer(mut client: Client, waiting: &Mutex<Receiver<Request>>) {
    let next = || waiting.lock().unwrap_or_else(PoisonError::into_inner).recv();
    while let Ok(Request { ask, line, promise }) = next() {
        if promise.is_awaited() {
            promise.keep(ask(&mut client, &line));
        }
    }
}

/// What a client was answered, once it is awaited.
struct Answer(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    answer: Option<Result<String, NoAnswer>>,
    waker: Option<Waker>,
}

fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Future for Answer {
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

/// The other end of an [`Answer`]. One that is dropped without an answer says so.
struct Promise(Arc<Mutex<State>>);

impl Promise {
    fn is_awaited(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }

    fn keep(&self, answer: Result<String, NoAnswer>) {
        let mut state = lock(&self.0);
        state.answer = Some(answer);
        let waker = state.waker.take();
        drop(state);
        waker.into_iter().for_each(Waker::wake);
    }
}

impl Drop for Promise {
    fn drop(&mut self) {
        let is_kept = lock(&self.0).answer.is_some();
        if !is_kept {
            self.keep(Err(NoAnswer::Maybe));
        }
    }
}

impl fmt::Debug for AsyncClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AsyncClient")
    }
}
