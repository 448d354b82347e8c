//! The verdicts on the events of a test, and on the test as a whole.

use super::event::Reply;
use raftglass_raft::{Command, Decision, EntryId, Index, ServerId, ServerSet, Term};

/// How an event compares with Figure 2.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// There is nothing to judge in it.
    None,
    /// It follows Figure 2.
    Right,
    /// The trace does not show enough to judge it.
    Unsure,
    /// It breaks Figure 2.
    Wrong(Box<Fault>),
    /// It breaks Figure 2, perhaps as a consequence of an earlier wrong event.
    Follows(Box<Fault>),
}

/// Where a fault shows.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FaultPlace {
    /// In a reply.
    Reply,
    /// In a request that its server must not send.
    Request,
    /// In a command that was applied.
    Apply,
    /// In the absence of an election.
    Liveness,
}

/// A way to break Figure 2, with the numbers that show it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// A wrong reply to a RequestVote or an AppendEntries.
    Answer {
        /// The server that replied.
        server: ServerId,
        /// The sender of the request.
        asked_by: ServerId,
        /// Whether the request was a RequestVote.
        vote: bool,
        /// The term of the request.
        term: Term,
        /// The reply in the trace.
        said: Reply,
        /// The reply that follows Figure 2.
        right: Reply,
        /// The decision behind the right reply.
        why: Option<Decision>,
    },
    /// A reply that agrees, or says nothing else, with an old term or none. What follows is judged as if the term were right.
    OldTerm {
        /// The server that replied.
        server: ServerId,
        /// The sender of the request.
        asked_by: ServerId,
        /// The term of the request.
        term: Term,
        /// The term of the reply.
        said: Term,
    },
    /// A vote is granted or an entry accepted, but nothing was saved between request and reply.
    NotSaved {
        /// The server that replied.
        server: ServerId,
        /// The sender of the request.
        asked_by: ServerId,
        /// The term of the request.
        term: Term,
        /// The last entry that was accepted; `None` for a vote.
        entry: Option<EntryId>,
    },
    /// A server asks for votes in a term in which it has voted for another.
    SecondVote {
        /// The server.
        server: ServerId,
        /// The term.
        term: Term,
        /// The candidate that has its vote.
        voted_for: ServerId,
    },
    /// A server asks for votes with a log that lacks entries which it had before.
    LostLog {
        /// The server.
        server: ServerId,
        /// The last entry that it has had.
        had: EntryId,
        /// The last entry that it says it has.
        says: EntryId,
    },
    /// A server acts as the leader without the votes of a majority.
    NotElected {
        /// The server.
        server: ServerId,
        /// The term.
        term: Term,
        /// Who has voted for it, itself included.
        votes: ServerSet,
        /// How many votes it needs.
        majority: usize,
    },
    /// There is another leader in the term.
    SecondLeader {
        /// The second one.
        server: ServerId,
        /// The first one.
        leader: ServerId,
        /// The term.
        term: Term,
    },
    /// A leader says that more is committed than it can know.
    NotCommitted {
        /// The leader.
        server: ServerId,
        /// Its leaderCommit.
        says: Index,
        /// The highest index that it can know to be committed.
        known: Index,
        /// Why the copies of a majority are not enough, if there are as many.
        why: Option<Decision>,
    },
    /// A leader sends entries that do not come after prevLogIndex, or says that something comes before the first entry.
    Misplaced {
        /// The leader.
        server: ServerId,
        /// Whom it sends them.
        follower: ServerId,
        /// prevLogIndex, as the leader says it.
        prev: i64,
        /// The index of the first entry that it sends, counted in the same way.
        first: Option<i64>,
    },
    /// A leader says another term of an entry than before.
    ChangedTerm {
        /// The leader.
        server: ServerId,
        /// The entry's index.
        index: Index,
        /// The term that the leader said before.
        before: Term,
        /// The term that it says now.
        says: Term,
    },
    /// A leader sends another command than before with the same index and term.
    ChangedEntry {
        /// The leader.
        server: ServerId,
        /// The entry.
        entry: EntryId,
    },
    /// Two servers apply different commands at the same index.
    OtherCommand {
        /// The server.
        server: ServerId,
        /// The index.
        index: u64,
        /// The command.
        command: Command,
        /// The server that applied another command there before.
        other: ServerId,
        /// That command.
        before: Command,
    },
    /// A follower applies more than it knows to be committed.
    AppliedEarly {
        /// The server.
        server: ServerId,
        /// The index.
        index: u64,
        /// The highest index that it can know to be committed.
        known: Index,
    },
    /// There is no leader, and a server that could win an election starts none.
    NobodyLeads {
        /// The candidate, which cannot win.
        candidate: ServerId,
        /// The server that is right to refuse, but starts no election.
        quiet: ServerId,
        /// The number of terms in which this happens.
        elections: usize,
    },
}

impl FaultPlace {
    /// One word for it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            FaultPlace::Reply => "reply",
            FaultPlace::Request => "request",
            FaultPlace::Apply => "apply",
            FaultPlace::Liveness => "liveness",
        }
    }
}

impl Fault {
    /// The server that breaks Figure 2.
    #[must_use]
    pub fn server(&self) -> ServerId {
        match self {
            Fault::Answer { server, .. }
            | Fault::OldTerm { server, .. }
            | Fault::NotSaved { server, .. }
            | Fault::SecondVote { server, .. }
            | Fault::LostLog { server, .. }
            | Fault::NotElected { server, .. }
            | Fault::SecondLeader { server, .. }
            | Fault::NotCommitted { server, .. }
            | Fault::Misplaced { server, .. }
            | Fault::ChangedTerm { server, .. }
            | Fault::ChangedEntry { server, .. }
            | Fault::OtherCommand { server, .. }
            | Fault::AppliedEarly { server, .. }
            | Fault::NobodyLeads { quiet: server, .. } => *server,
        }
    }

    /// Where it shows.
    #[must_use]
    pub fn shown(&self) -> FaultPlace {
        match self {
            Fault::Answer { .. } | Fault::OldTerm { .. } | Fault::NotSaved { .. } => FaultPlace::Reply,
            Fault::SecondVote { .. }
            | Fault::LostLog { .. }
            | Fault::NotElected { .. }
            | Fault::SecondLeader { .. }
            | Fault::NotCommitted { .. }
            | Fault::Misplaced { .. }
            | Fault::ChangedTerm { .. }
            | Fault::ChangedEntry { .. } => FaultPlace::Request,
            Fault::OtherCommand { .. } | Fault::AppliedEarly { .. } => FaultPlace::Apply,
            Fault::NobodyLeads { .. } => FaultPlace::Liveness,
        }
    }
}

/// The verdict on a test.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Judgement {
    /// One for each event.
    pub verdicts: Vec<Verdict>,
    /// The first event that breaks Figure 2.
    pub first: Option<usize>,
    /// The first reply without a term, if something else is wrong, too: it hides nothing.
    pub old_term: Option<usize>,
    /// Where nothing is surely wrong: the first event that is, unless a call came before it that has no line or was
    /// not understood, or calls with the same time came in another order.
    pub doubt: Option<(usize, Box<Fault>)>,
    /// The number of replies that were judged.
    pub judged: usize,
    /// The number of events that cannot be judged.
    pub unsure: usize,
}

impl Judgement {
    /// The fault of the first wrong event, and the event's number.
    #[must_use]
    pub fn fault(&self) -> Option<(usize, &Fault)> {
        self.fault_at(self.first?)
    }

    /// All that has to be corrected, in the order of the events: the first fault, and a reply without a term.
    pub fn faults(&self) -> impl Iterator<Item = (usize, &Fault)> {
        let (old_term, first) = (self.old_term, self.first);
        let before = old_term.filter(|event| first.is_none_or(|first| *event < first));
        let after = old_term.filter(|_| before.is_none());
        [before, first, after].into_iter().flatten().filter_map(|event| self.fault_at(event))
    }

    fn fault_at(&self, event: usize) -> Option<(usize, &Fault)> {
        if let Verdict::Wrong(fault) = self.verdicts.get(event)? { Some((event, fault)) } else { None }
    }
}
