//! Client sessions (§8): a command that a client sends twice is done once.

use super::host::Service;
use super::request_tag::{ClientId, RequestTag};
use raftglass_raft::{Apply, Entry, Payload};
use std::any::Any;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry as Row;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

/// The newest request of each client, and what it was answered.
///
/// A client sends one request at a time, so one answer per client is enough. The table is part of the replicated state: a
/// server that restarts has it again after applying its log. It grows by one row per client, and no row is ever removed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SessionTable<A>(BTreeMap<ClientId, (u64, A)>);

/// The client has sent a newer request since, so this one was done long ago or never will be.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Stale {
    /// The serial number of the newest.
    pub newest: u64,
}

impl<A> Default for SessionTable<A> {
    fn default() -> SessionTable<A> {
        SessionTable(BTreeMap::new())
    }
}

impl<A: Clone> SessionTable<A> {
    /// Does what a client requests, or returns the answer that the same request had before.
    ///
    /// # Errors
    /// [`Stale`]; nothing is done then.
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

    /// The newest request of each client and its answer, in the order of the clients.
    pub fn rows(&self) -> impl Iterator<Item = (RequestTag, &A)> {
        self.0
            .iter()
            .map(|(client, (serial, answer))| (RequestTag { client: *client, serial: *serial }, answer))
    }
}

/// A [`SessionTable`], and the newest request of each client that was done without an answer: before this start, or because the
/// service has panicked at it, with this message.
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
    /// As [`SessionTable::once`]. A request without an answer that is known is [`Stale`], with its own number; one at which the service
    /// has panicked has it panic again, with the same words.
    pub(super) fn once(&mut self, request: RequestTag, run: impl FnOnce() -> A) -> Result<A, Stale> {
        match self.unanswered.get(&request.client) {
            Some((newest, Some(panic))) if *newest == request.serial => {
                resume_unwind(Box::new(panic.clone()))
            }
            Some((newest, _)) if *newest >= request.serial => return Err(Stale { newest: *newest }),
            _ => {}
        }
        let done = catch_unwind(AssertUnwindSafe(|| self.answered.once(request, run)));
        done.unwrap_or_else(|panic| {
            self.unanswered.insert(request.client, (request.serial, Some(said(&*panic))));
            resume_unwind(panic)
        })
    }

    /// This request was done; its answer is not known.
    pub(super) fn recall(&mut self, request: RequestTag) {
        // A retry is in the log again, but its answer was stored only for the first entry.
        if self.answered.0.get(&request.client).is_some_and(|(newest, _)| *newest >= request.serial) {
            return;
        }
        let newest = self.unanswered.entry(request.client).or_default();
        if newest.0 <= request.serial {
            *newest = (request.serial, None);
        }
    }

    /// Whether the client has requested anything.
    pub(super) fn knows(&self, client: ClientId) -> bool {
        self.answered.0.contains_key(&client) || self.unanswered.contains_key(&client)
    }
}

/// What a panic has said.
pub(super) fn said(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
    text.or_else(|| panic.downcast_ref::<String>().cloned()).unwrap_or_default()
}

/// A [`Service`] that does each request once, however often a client sends it.
///
/// A client puts a [`RequestTag`] before its command, with [`RequestTag::tag`], and sends the same bytes again when it gets no
/// answer. The service behind gets the command without it. Commands without a [`RequestTag`] are done as often as they are
/// committed.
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
    /// Puts sessions before a service that has applied nothing yet, or keeps its state itself: see [`Node::resume`](super::Node::resume).
    pub fn new(service: S) -> Sessions<S> {
        Sessions { service, requests: Requests::default() }
    }

    /// The service itself.
    pub fn service(&self) -> &S {
        &self.service
    }
}

impl<S: Service<Answer: Clone>> Service for Sessions<S> {
    type Answer = Result<S::Answer, Stale>;

    fn apply(&mut self, apply: &Apply) -> Self::Answer {
        let Sessions { service, requests } = self;
        match tagged(apply) {
            Some((request, apply)) => requests.once(request, || service.apply(&apply)),
            None => Ok(service.apply(apply)),
        }
    }

    fn recall(&mut self, apply: &Apply) {
        let Some((request, apply)) = tagged(apply) else { return self.service.recall(apply) };
        self.requests.recall(request);
        self.service.recall(&apply);
    }
}

/// A command that has a tag, without it.
fn tagged(apply: &Apply) -> Option<(RequestTag, Apply)> {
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
