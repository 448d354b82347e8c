//! Tracks pending client requests and their replies.

use super::TooLarge;
use raftglass_raft::{EntryId, Index, ReadId, ReadOutcome, ServerId, Term};
use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::ops::Range;
use std::time::Duration;
use xxhash_rust::xxh64::xxh64;

/// The outcome of a client's command or read.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Reply<A> {
    /// The command was committed and applied, with this answer from the service.
    Done(A),
    /// The read is confirmed: the host may now answer it from the service's state.
    Read,
    /// The request was not executed and will not be. The client should retry at the given leader, if one is
    /// known.
    Redirect(Option<ServerId>),
    /// The command was rejected because too many commands are uncommitted, for example while no majority is
    /// reachable.
    Busy,
    /// The command was rejected because the transport cannot carry it. No server will accept it, so do not retry.
    TooLarge(TooLarge),
}

/// Replies to deliver, each with its client.
pub type Replies<C, A> = Vec<(C, Reply<A>)>;

/// The originator of a linearizable read for which the leader is confirming its leadership.
pub(super) enum Reader<C> {
    Client(PendingClient<C>),
    /// A follower, with its own ID for the read.
    Follower(ServerId, ReadId),
}

/// A waiting client with its deadline.
pub(super) struct PendingClient<C> {
    client: C,
    deadline: Duration,
}

/// Default timeout for client requests.
pub(crate) const DEFAULT_REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

/// Interval between scans for timed-out requests.
const EXPIRY_SCAN_INTERVAL: Duration = Duration::from_secs(1);

/// Pending client requests. For a client that is dropped without a reply, the outcome of its command is
/// unknown.
pub(super) struct Clients<C, A> {
    /// Clients waiting for a log entry. They are sorted by index and term. Several with different terms may wait at
    /// one index: at most one gets the answer, and the others are redirected.
    proposals: VecDeque<((Index, Term), PendingClient<C>)>,
    /// Pending linearizable reads for which this server, as the leader, is confirming its leadership with a
    /// majority.
    reads: BTreeMap<ReadId, Reader<C>>,
    /// Reads for which this server has requested a read index from the leader.
    forwarded_reads: BTreeMap<ReadId, PendingClient<C>>,
    /// Confirmed reads that wait until the log is applied up to their read index.
    awaiting_apply: Vec<(Index, PendingClient<C>)>,
    /// ID of the latest read that was added to `reads`. Its confirmations belong to one term, and so to one
    /// start of the leader.
    last_read: ReadId,
    /// IDs of the reads forwarded since this start, or `None` if the start has no unique ID to derive them
    /// from.
    forwarded_ids: Option<Range<u64>>,
    /// Term of the last applied entry.
    applied_term: Term,
    replies: Replies<C, A>,
    /// Clients whose requests timed out in the current iteration of the event loop.
    unanswered: Vec<C>,
    pub(super) timeout: Duration,
    /// Whether committed commands are exempt from the timeout.
    pub(super) awaits_committed: bool,
    last_scan: Duration,
}

impl<C, A> Clients<C, A> {
    pub(super) fn new() -> Clients<C, A> {
        Clients {
            proposals: VecDeque::new(),
            reads: BTreeMap::new(),
            forwarded_reads: BTreeMap::new(),
            awaiting_apply: Vec::new(),
            last_read: ReadId(0),
            forwarded_ids: None,
            applied_term: Term::ZERO,
            replies: Vec::new(),
            unanswered: Vec::new(),
            timeout: DEFAULT_REQUEST_TIMEOUT,
            awaits_committed: false,
            last_scan: Duration::ZERO,
        }
    }

    /// Derives the IDs of forwarded reads from a number that is unique to this start. Redirects the reads that
    /// were forwarded before.
    pub(super) fn set_start_id(&mut self, id: u64) {
        self.redirect_forwarded_reads();
        // The hash separates the ranges of consecutive numbers. Halving leaves enough IDs to never overflow.
        let first = xxh64(&id.to_le_bytes(), 0) / 2;
        self.forwarded_ids = Some(first..first);
    }

    /// Moves timed-out clients to `self.unanswered`. Scans at most once per second.
    pub(super) fn expire_requests(&mut self, now: Duration, commit_index: Index) {
        self.unanswered.clear();
        if now < self.last_scan.saturating_add(EXPIRY_SCAN_INTERVAL) {
            return;
        }
        self.last_scan = now;
        let is_expired = |waiting: &PendingClient<C>| waiting.deadline <= now;
        let exempt = if self.awaits_committed { commit_index } else { Index::ZERO };
        for (key @ (index, _), waiting) in mem::take(&mut self.proposals) {
            if index > exempt && is_expired(&waiting) {
                self.unanswered.push(waiting.client);
            } else {
                self.proposals.push_back((key, waiting));
            }
        }
        let (expired, others) =
            mem::take(&mut self.forwarded_reads).into_iter().partition(|(_, waiting)| is_expired(waiting));
        self.forwarded_reads = others;
        self.unanswered.extend(BTreeMap::into_values(expired).map(|waiting| waiting.client));
        let awaiting_apply = self.awaiting_apply.extract_if(.., |(_, waiting)| is_expired(waiting));
        self.unanswered.extend(awaiting_apply.map(|(_, waiting)| waiting.client));
        for (read, reader) in mem::take(&mut self.reads) {
            match reader {
                Reader::Client(waiting) if is_expired(&waiting) => self.unanswered.push(waiting.client),
                reader => _ = self.reads.insert(read, reader),
            }
        }
    }

    pub(super) fn take_unanswered(&mut self) -> Vec<C> {
        mem::take(&mut self.unanswered)
    }

    pub(super) fn with_deadline(&self, client: C, now: Duration) -> PendingClient<C> {
        PendingClient { client, deadline: now.saturating_add(self.timeout) }
    }

    pub(super) fn push_reply(&mut self, client: C, reply: Reply<A>) {
        self.replies.push((client, reply));
    }

    pub(super) fn take_replies(&mut self) -> Replies<C, A> {
        mem::take(&mut self.replies)
    }

    /// Registers `client` as waiting for the entry `id` to be applied.
    pub(super) fn await_entry(&mut self, id: EntryId, client: C, now: Duration) {
        let waiting = self.with_deadline(client, now);
        let key = (id.index, id.term);
        if self.proposals.back().is_none_or(|(last, _)| *last < key) {
            self.proposals.push_back((key, waiting));
        } else {
            // Clients of an earlier term wait for entries that have been truncated.
            let position = self.proposals.partition_point(|(other, _)| *other < key);
            self.proposals.insert(position, (key, waiting));
        }
    }

    /// Registers a read for this server to confirm as the leader, and returns its ID.
    pub(super) fn await_read(&mut self, reader: Reader<C>) -> ReadId {
        self.last_read.0 += 1;
        self.reads.insert(self.last_read, reader);
        self.last_read
    }

    /// Registers a read that waits for a read index from `leader`. If this start has no unique ID, redirects the
    /// client instead.
    pub(super) fn await_leader(&mut self, leader: ServerId, client: C, now: Duration) {
        let Some(ids) = &mut self.forwarded_ids else {
            return self.push_reply(client, Reply::Redirect(Some(leader)));
        };
        let read = ReadId(ids.end);
        ids.end += 1;
        let waiting = self.with_deadline(client, now);
        self.forwarded_reads.insert(read, waiting);
    }

    pub(super) fn redirect_forwarded_reads(&mut self) {
        if let Some(newest) = self.newest_forwarded_read() {
            self.on_read_index_reply(newest, None);
        }
    }

    /// Returns the ID of the latest read that waits for a read index from the leader.
    pub(super) fn newest_forwarded_read(&self) -> Option<ReadId> {
        self.forwarded_reads.last_key_value().map(|(read, _)| *read)
    }

    /// Replies to the clients waiting at or before the index of an applied entry. Only the client whose
    /// proposal has the same index and term gets `answer`. The other proposals will never be applied, so
    /// their clients are redirected. That includes all proposals of earlier terms, because the terms in a log
    /// never decrease.
    pub(super) fn on_applied(&mut self, id: EntryId, answer: A) {
        let mut answer = Some(answer);
        while self.proposals.front().is_some_and(|((index, _), _)| *index <= id.index)
            && let Some((proposed, waiting)) = self.proposals.pop_front()
        {
            let done = if proposed == (id.index, id.term) { answer.take() } else { None };
            self.push_reply(waiting.client, done.map_or(Reply::Redirect(None), Reply::Done));
        }
        if mem::replace(&mut self.applied_term, id.term) < id.term {
            for (key @ (_, term), waiting) in mem::take(&mut self.proposals) {
                if term < id.term {
                    self.push_reply(waiting.client, Reply::Redirect(None));
                } else {
                    self.proposals.push_back((key, waiting));
                }
            }
        }
    }

    /// Handles the confirmation or rejection of a read, which also covers all earlier ones. Returns the
    /// followers that requested any of them, each with its own read ID, so that the caller can reply.
    pub(super) fn on_read_outcome(&mut self, outcome: &ReadOutcome) -> Vec<(ServerId, ReadId)> {
        let mut followers = Vec::new();
        while let Some(first) = self.reads.first_entry().filter(|first| *first.key() <= outcome.read) {
            match (first.remove(), outcome.index) {
                (Reader::Follower(follower, read), _) => followers.push((follower, read)),
                (Reader::Client(waiting), Some(index)) => self.awaiting_apply.push((index, waiting)),
                (Reader::Client(waiting), None) => self.push_reply(waiting.client, Reply::Redirect(None)),
            }
        }
        followers
    }

    /// Handles the leader's reply to the forwarded read `read`, which also covers all earlier ones. Their
    /// clients wait until the log is applied up to `index`, or are redirected if it is `None`.
    pub(super) fn on_read_index_reply(&mut self, read: ReadId, index: Option<Index>) {
        if !self.forwarded_ids.as_ref().is_some_and(|ids| ids.contains(&read.0)) {
            return;
        }
        let later = self.forwarded_reads.split_off(&ReadId(read.0 + 1));
        for waiting in mem::replace(&mut self.forwarded_reads, later).into_values() {
            match index {
                Some(index) => self.awaiting_apply.push((index, waiting)),
                None => self.push_reply(waiting.client, Reply::Redirect(None)),
            }
        }
    }

    /// Queues `Reply::Read` for the confirmed reads whose read index is at most `last_applied`.
    pub(super) fn release_reads(&mut self, last_applied: Index) {
        for (_, waiting) in self.awaiting_apply.extract_if(.., |(index, _)| *index <= last_applied) {
            self.replies.push((waiting.client, Reply::Read));
        }
    }
}
