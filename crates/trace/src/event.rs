//! What a trace tells: tests, and in each of them numbered events.

use super::facts;
use super::states::ServerState;
use raftglass_raft::{Command, Entry, EntryId, Message, ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// What was read from a file.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Trace {
    /// The tests in it, in order; a run of another kind is one, without a name.
    pub tests: Vec<Test>,
    /// The servers that are not called by their number from 0.
    pub(super) names: BTreeMap<ServerId, String>,
    /// The RPCs that are not understood, with the names of their fields.
    pub unknown: BTreeMap<String, Vec<String>>,
    /// How many lines begin as one of the hook's, and cannot be read to their end.
    pub torn: usize,
    /// How many lines are something else: what the program under test prints.
    pub other_lines: usize,
    /// It has the number of entries, but not their commands, which are therefore not compared.
    pub lacks_commands: bool,
}

/// One run of a cluster, from its first start.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Test {
    /// What the tester calls it; empty if it does not say.
    pub name: String,
    /// Whether the tester says that it failed; `None` if it says nothing, as after a panic.
    pub failed: Option<bool>,
    /// When the tester began to stop the servers.
    pub end: Option<u64>,
    /// What happened, in the order of the lines. An event's number is its place, from 0.
    pub events: Vec<Event>,
    /// Why nothing can be said of it, if so.
    pub unread: Option<Unread>,
    /// How many lines are torn that were written while it ran.
    pub torn: usize,
    /// How many calls have left no line, though their numbers show that there were some.
    pub missing: u64,
    /// When the lines were written, about, that are missing, torn or not understood and may tell of a call. In order.
    pub gaps: Vec<u64>,
    /// How much earlier than their lines say handlers may have begun, in microseconds, where many lines have the same time.
    pub blur: u64,
    /// The servers that hang.
    pub hangs: Vec<Hang>,
    /// The states in which servers have started, and when, where the trace tells that. Then it has all messages, too.
    pub told: Vec<(u64, ServerState)>,
}

/// A server of which the same goroutines wait at the same lines for a second or longer, one of them for its lock or in an RPC handler.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hang {
    /// Its line in the file, from 1.
    pub line: usize,
    /// The server.
    pub server: ServerId,
    /// The one that shows it.
    pub waits: Waiting,
    /// Those that hold a lock meanwhile.
    pub held: Vec<Waiting>,
}

/// A goroutine that waits, with places in the source like `raft.go:212`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Waiting {
    /// The method of the Raft that it runs; empty for a function without a name.
    pub method: String,
    /// Where it waits.
    pub at: String,
    /// The text of that line.
    pub code: String,
    /// Whether it waits for a lock.
    pub for_lock: bool,
    /// Where it took a lock that it still holds.
    pub holds_since: Option<String>,
}

/// Why nothing can be said of a test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unread {
    /// No answer of a server is in it.
    NoAnswer,
    /// It is not clear what an RPC says without which nothing can be judged.
    Rpc {
        /// The name of the procedure.
        name: String,
        /// The names of the fields of its arguments and its reply.
        fields: Vec<String>,
    },
    /// Servers have other names where they answer than where they ask.
    MixedNames,
    /// Terms begin with 0, in which nobody stands for election by Figure 2.
    TermZero,
}

/// One line of a trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// Its line in the file, from 1.
    pub line: usize,
    /// When, in microseconds; for a call that was handled, when its handler began.
    pub time: u64,
    /// What happened.
    pub what: EventKind,
}

/// What happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// A server called another.
    Call(Box<Call>),
    /// A server started; from its disk, if it has run before.
    Start(ServerId),
    /// A server was stopped.
    Crash(ServerId),
    /// The links of a server were restored.
    Connect(ServerId),
    /// The links of a server were cut.
    Disconnect(ServerId),
    /// A server wrote its persistent state.
    Save(ServerId),
    /// A server handed a command to its service.
    Apply {
        /// The server.
        server: ServerId,
        /// The index that it says.
        index: u64,
        /// The command, as JSON has it.
        command: Command,
    },
    /// The sender got a reply late.
    Late {
        /// The number of the call.
        number: u64,
        /// How many microseconds after the end of the handler.
        after: u64,
    },
}

/// A remote procedure call.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Call {
    /// Its number, if the trace has numbers: they are given in the order of sending.
    pub number: Option<u64>,
    /// When it was sent, or where that is not known, when its handler began.
    pub sent: u64,
    /// What was asked.
    pub request: Request,
    /// What is wrong with the place of its entries; those that the follower has to have already are left out of the request.
    pub misplaced: Option<Misplaced>,
    /// What became of it.
    pub outcome: Outcome,
}

/// An AppendEntries whose entries do not begin after prevLogIndex, or that has none before the first one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Misplaced {
    /// prevLogIndex, as the leader says it.
    pub prev: i64,
    /// The index of the first entry that is sent, counted in the same way.
    pub first: Option<i64>,
}

/// What was asked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Request {
    /// One of the two RPCs of Figure 2, as this project's own servers send it.
    Message(Message),
    /// A leader sends a snapshot (§7).
    Snapshot {
        /// The leader.
        from: ServerId,
        /// The follower.
        to: ServerId,
        /// The leader's term.
        term: Term,
        /// The last entry that the snapshot replaces.
        last: EntryId,
    },
    /// Something that is not in the paper, or cannot be made out.
    Other {
        /// Who asked, if that is known.
        from: Option<ServerId>,
        /// Who was asked, if that is known.
        to: Option<ServerId>,
        /// The name of the procedure.
        name: String,
    },
}

/// What became of a call.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// It was handled.
    Handled {
        /// When the handler ended.
        end: u64,
        /// The reply's term, and whether it grants the vote or accepts the entries.
        reply: Reply,
    },
    /// It never reached a handler.
    NotDelivered,
    /// It was handled, as another line says, but the sender never got the reply.
    ReplyLost,
}

/// A reply, as far as Figure 2 has it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Reply {
    /// currentTerm.
    pub term: Term,
    /// voteGranted or success.
    pub agreed: bool,
}

impl Call {
    /// Sender, receiver and the sender's term, of what Figure 2 or §7 know.
    #[must_use]
    pub fn parties(&self) -> Option<(ServerId, ServerId, Term)> {
        match &self.request {
            Request::Message(Message { from, to, term, .. }) => Some((*from, *to, *term)),
            Request::Snapshot { from, to, term, .. } => Some((*from, *to, *term)),
            Request::Other { .. } => None,
        }
    }

    /// When its handler ended, and what it said.
    #[must_use]
    pub fn handled(&self) -> Option<(u64, Reply)> {
        if let Outcome::Handled { end, reply } = self.outcome { Some((end, reply)) } else { None }
    }
}

impl Event {
    /// The call of which it tells.
    #[must_use]
    pub fn call(&self) -> Option<&Call> {
        if let EventKind::Call(call) = &self.what { Some(call) } else { None }
    }
}

/// The last entry that a follower holds in common with the leader once it has these.
pub(super) fn last_of(prev_log: EntryId, entries: &[Entry]) -> EntryId {
    let term = entries.last().map_or(prev_log.term, |entry| entry.term);
    EntryId { index: prev_log.index.plus(entries.len()), term }
}

impl Test {
    /// All calls, with the events that tell of them.
    pub fn calls(&self) -> impl Iterator<Item = (&Event, &Call)> {
        self.events.iter().filter_map(|event| Some((event, event.call()?)))
    }
}

impl Test {
    /// All servers that the trace shows.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        facts::members(self)
    }

    /// When the sender of each call had the reply, at the earliest, by the number of the event; those that it never had are
    /// left out.
    #[must_use]
    pub fn replies_heard(&self) -> BTreeMap<usize, u64> {
        facts::arrivals(self)
    }
}

impl Trace {
    /// What the program under test calls a server: its number as it is there, from 0 or from 1, or its name.
    #[must_use]
    pub fn name_of(&self, server: ServerId) -> String {
        self.names.get(&server).cloned().unwrap_or_else(|| format!("S{}", server.number() - 1))
    }

    /// The names of another cluster for the same servers, without the tests.
    #[must_use]
    pub fn with_names(names: BTreeMap<ServerId, String>) -> Trace {
        Trace { names, ..Trace::default() }
    }

    /// The same sentence with the servers' names as the program under test has them.
    #[must_use]
    pub fn rename(&self, sentence: &str) -> String {
        let mut renamed = String::new();
        let mut rest = sentence;
        while let Some(at) = rest.find('S') {
            let (before, name) = rest.split_at(at);
            let digits = name.bytes().skip(1).take_while(u8::is_ascii_digit).count();
            let server = name.get(1..=digits).and_then(|number| number.parse().ok()).and_then(ServerId::new);
            let is_name = !before.ends_with(|letter: char| letter.is_ascii_alphanumeric());
            renamed.push_str(before);
            match server.filter(|_| is_name) {
                Some(server) => renamed.push_str(&self.name_of(server)),
                None => renamed.push_str(&name[..=digits]),
            }
            rest = &name[digits + 1..];
        }
        renamed + rest
    }
}
