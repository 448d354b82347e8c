//! Clients that wait for an answer.

use raftglass_raft::{EntryId, Index, ReadId, ReadOutcome, ServerId, Term};
use std::collections::BTreeMap;
use std::mem;
use std::time::Duration;

/// What became of what a client wanted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply<A> {
    /// Its command is committed and done.
    Done(A),
    /// It may read the service's state now.
    Read,
    /// It was not done here and will not be: ask the leader, if one is known.
    Redirect(Option<ServerId>),
    /// It was not done: too many commands wait to be committed, as they do without a majority.
    Busy,
}

/// Clients, and what each is told.
pub type Replies<C, A> = Vec<(C, Reply<A>)>;

/// Who wants to read.
pub(super) enum Reader<C> {
    Client(Waiting<C>),
    /// A follower, which has a name of its own for the read.
    Follower(ServerId, ReadId),
}

/// A client, and until when it waits.
pub(super) struct Waiting<C> {
    client: C,
    until: Duration,
}

/// How long clients wait without an answer, unless the host says otherwise.
const PATIENCE: Duration = Duration::from_secs(30);

/// How often those are looked for who have waited too long.
const LOOK: Duration = Duration::from_secs(1);

/// Who waits for what. A client that is dropped without a reply does not know whether its command will be done.
pub(super) struct Clients<C, A> {
    /// By the entry. Several may wait at one index, of different terms: one of them is answered, the others sent elsewhere.
    proposals: BTreeMap<(Index, Term), Waiting<C>>,
    /// Reads that this server confirms as the leader.
    reads: BTreeMap<ReadId, Reader<C>>,
    /// Reads for which the leader was asked.
    asked: BTreeMap<ReadId, Waiting<C>>,
    /// Reads that have to see the log up to an index.
    behind: Vec<(Index, Waiting<C>)>,
    /// Reads are named by numbers above this one.
    first_read: ReadId,
    newest_read: ReadId,
    replies: Replies<C, A>,
    /// Those who have waited too long.
    unanswered: Vec<C>,
    pub(super) patience: Duration,
    now: Duration,
    looked: Duration,
}

impl<C, A> Clients<C, A> {
    /// Reads are named by numbers above a random one, so that a late answer to a read from before a restart is not taken for
    /// a new one's.
    pub(super) fn new(random: u64) -> Clients<C, A> {
        // There is room for more reads than there will ever be.
        let first_read = ReadId(random / 2);
        Clients {
            proposals: BTreeMap::new(),
            reads: BTreeMap::new(),
            asked: BTreeMap::new(),
            behind: Vec::new(),
            first_read,
            newest_read: first_read,
            replies: Vec::new(),
            unanswered: Vec::new(),
            patience: PATIENCE,
            now: Duration::ZERO,
            looked: Duration::ZERO,
        }
    }

    /// It is this late. Those are given up who have waited for too long.
    pub(super) fn pass(&mut self, now: Duration) {
        self.now = now;
        self.unanswered.clear();
        if now < self.looked.saturating_add(LOOK) {
            return;
        }
        self.looked = now;
        let is_late = |waiting: &Waiting<C>| waiting.until <= now;
        let (late, others) =
            mem::take(&mut self.proposals).into_iter().partition(|(_, waiting)| is_late(waiting));
        self.proposals = others;
        self.unanswered.extend(BTreeMap::into_values(late).map(|waiting| waiting.client));
        let (late, others) =
            mem::take(&mut self.asked).into_iter().partition(|(_, waiting)| is_late(waiting));
        self.asked = others;
        self.unanswered.extend(BTreeMap::into_values(late).map(|waiting| waiting.client));
        let behind = self.behind.extract_if(.., |(_, waiting)| is_late(waiting));
        self.unanswered.extend(behind.map(|(_, waiting)| waiting.client));
        for (read, reader) in mem::take(&mut self.reads) {
            match reader {
                Reader::Client(waiting) if is_late(&waiting) => self.unanswered.push(waiting.client),
                reader => _ = self.reads.insert(read, reader),
            }
        }
    }

    pub(super) fn take_unanswered(&mut self) -> Vec<C> {
        mem::take(&mut self.unanswered)
    }

    pub(super) fn waiting(&self, client: C) -> Waiting<C> {
        Waiting { client, until: self.now.saturating_add(self.patience) }
    }

    pub(super) fn tell(&mut self, client: C, reply: Reply<A>) {
        self.replies.push((client, reply));
    }

    pub(super) fn take_replies(&mut self) -> Replies<C, A> {
        mem::take(&mut self.replies)
    }

    /// A client waits for this entry.
    pub(super) fn await_entry(&mut self, id: EntryId, client: C) {
        let waiting = self.waiting(client);
        self.proposals.insert((id.index, id.term), waiting);
    }

    /// A name for the next read, higher than all before.
    pub(super) fn next_read(&mut self) -> ReadId {
        self.newest_read.0 += 1;
        self.newest_read
    }

    /// This server, the leader, confirms a read.
    pub(super) fn await_read(&mut self, read: ReadId, reader: Reader<C>) {
        self.reads.insert(read, reader);
    }

    /// The leader is asked for a read.
    pub(super) fn await_leader(&mut self, read: ReadId, client: C) {
        let waiting = self.waiting(client);
        self.asked.insert(read, waiting);
    }

    /// The newest read for which the leader was asked.
    pub(super) fn newest_asked(&self) -> Option<ReadId> {
        self.asked.last_key_value().map(|(read, _)| *read)
    }

    /// An entry was applied. Only if it is the one that was proposed is the answer its client's: index and term name an
    /// entry. If it is not, that one will never be applied.
    pub(super) fn applied(&mut self, id: EntryId, answer: A) {
        let mut answer = Some(answer);
        while let Some(first) = self.proposals.first_entry().filter(|first| first.key().0 <= id.index) {
            let (proposed, waiting) = first.remove_entry();
            let done = if proposed == (id.index, id.term) { answer.take() } else { None };
            self.tell(waiting.client, done.map_or(Reply::Redirect(None), Reply::Done));
        }
    }

    /// A read is confirmed, or must be asked for elsewhere. Returns the follower that waits for it.
    pub(super) fn confirmed(&mut self, outcome: &ReadOutcome) -> Option<(ServerId, ReadId)> {
        match (self.reads.remove(&outcome.read)?, outcome.index) {
            (Reader::Follower(follower, read), _) => return Some((follower, read)),
            (Reader::Client(waiting), Some(index)) => self.behind.push((index, waiting)),
            (Reader::Client(waiting), None) => self.tell(waiting.client, Reply::Redirect(None)),
        }
        None
    }

    /// The leader has answered for this read, which stands for those before it.
    pub(super) fn leader_answered(&mut self, read: ReadId, index: Option<Index>) {
        if read <= self.first_read || read > self.newest_read {
            return;
        }
        let later = self.asked.split_off(&ReadId(read.0 + 1));
        for waiting in mem::replace(&mut self.asked, later).into_values() {
            match index {
                Some(index) => self.behind.push((index, waiting)),
                None => self.tell(waiting.client, Reply::Redirect(None)),
            }
        }
    }

    /// All up to this index is applied.
    pub(super) fn caught_up(&mut self, last_applied: Index) {
        for (_, waiting) in self.behind.extract_if(.., |(index, _)| *index <= last_applied) {
            self.replies.push((waiting.client, Reply::Read));
        }
    }
}
