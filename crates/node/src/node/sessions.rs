//! Client sessions (§8), which ensure that a retried command is executed only once.

use super::host::Service;
use super::request_tag::{ClientId, RequestTag};
use raftglass_raft::{Apply, Entry, Payload};
use std::any::Any;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry as Row;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

/// A table of each client's latest request and its answer, used to detect duplicate requests.
///
/// A client sends one request at a time, so one answer per client is enough. The table is part of the
/// replicated state: a restarted server rebuilds it by applying its log. It grows by one row per client, and
/// rows are never removed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SessionTable<A>(BTreeMap<ClientId, (u64, A)>);

/// The error for a request that is older than its client's latest one. The request was either executed
/// earlier or never will be.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Stale {
    /// Serial number of the client's latest request.
    pub newest: u64,
}

impl<A> Default for SessionTable<A> {
    fn default() -> SessionTable<A> {
        SessionTable(BTreeMap::new())
    }
}

impl<A: Clone> SessionTable<A> {
    /// Executes a new request by calling `run`, and caches the answer. For a duplicate of the client's latest
    /// request, returns the cached answer instead.
    ///
    /// # Errors
    /// Returns [`Stale`], without calling `run`, if the request is older than the client's latest one.
    pub fn once(&mut self, request: RequestTag, run: impl FnOnce() -> A) -> Result<A, Stale> {
        let row = self.0.entry(request.client);
        if let Row::Occupied(row) = &row {
            match row.get() {
                (newest, answer) if *newest == request.serial => return Ok(answer.clone()),
                (newest, _) if *newest > request.serial => return Err(Stale { newest: *newest }),
                _ => {}
            }
        }
        let answer = run();
        let newest = (request.serial, answer.clone());
        match row {
            Row::Occupied(mut row) => _ = row.insert(newest),
            Row::Vacant(row) => _ = row.insert(newest),
        }
        Ok(answer)
    }

    /// Returns each client's latest request and its answer, sorted by client ID.
    pub fn rows(&self) -> impl Iterator<Item = (RequestTag, &A)> {
        self.0
            .iter()
            .map(|(client, (serial, answer))| (RequestTag { client: *client, serial: *serial }, answer))
    }
}

/// A [`SessionTable`], plus each client's latest executed request that has no cached answer. Such a request
/// either ran before this start, or panicked, in which case the panic message is stored. A service that
/// catches the panics in an old log must not execute their retries.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Requests<A> {
    answered: SessionTable<A>,
    unanswered: BTreeMap<ClientId, (u64, Option<String>)>,
}

impl<A> Default for Requests<A> {
    fn default() -> Requests<A> {
        Requests { answered: SessionTable::default(), unanswered: BTreeMap::new() }
    }
}

impl<A: Clone> Requests<A> {
    /// Executes a new request by calling `run` and caches the answer, or returns the cached answer for a
    /// duplicate.
    ///
    /// Returns [`Stale`] for a request older than the client's latest one, and for a duplicate whose answer
    /// was not cached. A duplicate of a request that panicked panics again with the same message.
    pub(super) fn once(&mut self, request: RequestTag, run: impl FnOnce() -> A) -> Result<A, Stale> {
        match self.unanswered.get(&request.client) {
            Some((newest, Some(panic))) if *newest == request.serial => {
                resume_unwind(Box::new(panic.clone()))
            }
            Some((newest, _)) if *newest >= request.serial => return Err(Stale { newest: *newest }),
            _ => {}
        }
        let result = catch_unwind(AssertUnwindSafe(|| self.answered.once(request, run)));
        result.unwrap_or_else(|panic| {
            self.unanswered.insert(request.client, (request.serial, Some(panic_message(&*panic))));
            resume_unwind(panic)
        })
    }

    /// Records that `request` was executed but its answer is unknown.
    pub(super) fn recall(&mut self, request: RequestTag) {
        // A retry appears in the log again, but its answer was stored only for the first entry.
        if self.answered.0.get(&request.client).is_some_and(|(newest, _)| *newest >= request.serial) {
            return;
        }
        let newest = self.unanswered.entry(request.client).or_default();
        if newest.0 <= request.serial {
            *newest = (request.serial, None);
        }
    }

    /// Returns whether any request of `client` has been recorded.
    pub(super) fn contains_client(&self, client: ClientId) -> bool {
        self.answered.0.contains_key(&client) || self.unanswered.contains_key(&client)
    }
}

/// Returns the message of a panic payload, or an empty string if the payload is not a string.
pub(crate) fn panic_message(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
    text.or_else(|| panic.downcast_ref::<String>().cloned()).unwrap_or_default()
}

/// A [`Service`] wrapper that executes each request once, however often a client sends it.
///
/// A client prefixes its command with a [`RequestTag`], using [`RequestTag::tag`], and resends the same bytes
/// if it gets no reply. The inner service receives the command without the tag. A command without a tag is
/// executed each time it is committed.
///
/// ```
/// # mod raftglass { pub use raftglass_node::node; pub use raftglass_raft as raft; }
/// use raftglass::node::{ClientId, RequestTag, Service, Sessions};
/// use raftglass::raft::{Apply, Entry, Index, Term};
///
/// struct Counter(u64);
/// impl Service for Counter {
///     type Answer = u64;
///     fn apply(&mut self, apply: &Apply) -> u64 {
///         self.0 += 1;
///         self.0
///     }
/// }
///
/// let mut counter = Sessions::new(Counter(0));
/// let request = RequestTag { client: ClientId(1), serial: 1 }.tag(b"add one");
/// for index in [Index(1), Index(2)] {
///     let entry = Entry::command(Term(1), request.clone());
///     assert_eq!(counter.apply(&Apply { index, entry }), Ok(1));
/// }
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Sessions<S: Service> {
    service: S,
    requests: Requests<S::Answer>,
}

impl<S: Service> Sessions<S> {
    /// Wraps a service that has applied nothing yet, or that persists its own state (see
    /// [`Node::resume`](super::Node::resume)).
    pub fn new(service: S) -> Sessions<S> {
        Sessions { service, requests: Requests::default() }
    }

    /// Returns the inner service.
    pub fn service(&self) -> &S {
        &self.service
    }
}

impl<S: Service<Answer: Clone>> Service for Sessions<S> {
    type Answer = Result<S::Answer, Stale>;

    fn apply(&mut self, apply: &Apply) -> Self::Answer {
        let Sessions { service, requests } = self;
        match split_tag(apply) {
            Some((request, apply)) => requests.once(request, || service.apply(&apply)),
            None => Ok(service.apply(apply)),
        }
    }

    fn recall(&mut self, apply: &Apply) {
        let Some((request, apply)) = split_tag(apply) else { return self.service.recall(apply) };
        self.requests.recall(request);
        self.service.recall(&apply);
    }
}

/// Splits a command entry into its request tag and a copy of the entry without the tag. Returns `None` for a
/// no-op or an untagged command.
fn split_tag(apply: &Apply) -> Option<(RequestTag, Apply)> {
    let Payload::Command(bytes) = &apply.entry.payload else { return None };
    let (request, command) = RequestTag::split(bytes)?;
    Some((request, Apply { index: apply.index, entry: Entry::command(apply.entry.term, command) }))
}

impl fmt::Display for Stale {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "stale: this client has gone on to #{}", self.newest)
    }
}

impl std::error::Error for Stale {}
