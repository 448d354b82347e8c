//! The data model of a parsed trace: tests, events and calls.

use crate::explain::server_states::ServerState;
use crate::facts;
use crate::infer::fields::guessed::GuessedField;
use crate::infer::fields::unclear::UnclearField;
use crate::read::saved_state::SavedState;
use crate::read::skipped::Skipped;
use crate::read::steps::Step;
use raftglass_raft::{Body, Command, Entry, EntryId, Index, Message, ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// A parsed trace file.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Trace {
    /// The tests, in file order within each run. A trace without test boundaries has one unnamed test.
    pub tests: Vec<Test>,
    /// Names of the servers that the trace identifies by text or by a number too large for a `ServerId`.
    pub(crate) names: BTreeMap<ServerId, String>,
    /// The RPCs that cannot be mapped to those of Figure 2, each with the names of its first 256 fields.
    pub unknown: BTreeMap<String, Vec<String>>,
    /// For each RPC in `unknown`, the fields that are missing or have the wrong form, as far as known.
    pub unclear: BTreeMap<String, Vec<UnclearField>>,
    /// Sorted names of the RPCs that may be either RequestVote or a pre-vote. Their calls are not judged.
    pub ambiguous: Vec<String>,
    /// Number of lines that were read, if the file exceeds [`MAX_TRACE_BYTES`](crate::MAX_TRACE_BYTES) or
    /// [`MAX_TRACE_LINES`](crate::MAX_TRACE_LINES).
    pub truncated_at: Option<usize>,
    /// Offset that was added to the indexes in requests so that the first entry is 1, as in the paper: 1 if the
    /// program counts from 0, and −1 if it counts from 2. It is 0 if the tests differ in their numbering.
    pub index_offset: i64,
    /// Number of lines with a trace object that is truncated or is not valid JSON.
    pub torn: usize,
    /// The other trace lines that were skipped.
    pub skipped: Skipped,
    /// Number of other non-empty lines, such as output of the program under test.
    pub other_lines: usize,
    /// Whether the trace records only the number of entries (etcd), so that commands are not compared.
    pub lacks_commands: bool,
    /// Whether the trace has more than [`ServerId::MAX`] servers, so that not all of them can be told apart.
    pub has_too_many_servers: bool,
}

/// One test in a trace: the events of one cluster, from its first start.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Test {
    /// Name of the test; empty if the trace gives none. Each Raft group is a test of its own, whose name ends
    /// as in `[group 2]`.
    pub name: String,
    /// Whether the test harness reported a failure; `None` if it reported no result, for example after a
    /// panic.
    pub failed: Option<bool>,
    /// Time at which the test harness began to stop the servers, in microseconds; `None` if it is not
    /// recorded.
    pub end: Option<u64>,
    /// Whether the test has no end although the trace records ends: it panicked, timed out, was stopped or is
    /// still running.
    pub unfinished: bool,
    /// Whether the test continues beyond the part of the file that was read ([`Trace::truncated_at`]).
    pub truncated: bool,
    /// The events, in line order. Verdicts and faults refer to an event by its index in this list.
    pub events: Vec<Event>,
    /// The reason why the test cannot be checked against Figure 2, if any.
    pub unread: Option<Unread>,
    /// Number of truncated or malformed trace lines written during the test.
    pub torn: usize,
    /// The line numbers of those lines, in ascending order. A group has only the first between two of its events.
    pub torn_lines: Vec<usize>,
    /// The contents of the disk at each save or start that records them, with the event index, in ascending
    /// order. They are `None` if they cannot be read.
    pub saved: Vec<(usize, Option<SavedState>)>,
    /// Number of calls that have no line, according to gaps in the calls' sequence numbers.
    pub missing: u64,
    /// Sorted approximate times, in microseconds, of the lines that may describe a call but are missing,
    /// truncated or not understood. With very many groups and gaps, a group has only those next to its calls.
    pub gaps: Vec<u64>,
    /// Maximum time by which a handler may have started before its recorded time, in microseconds. Non-zero
    /// only for coarse clocks.
    pub blur: u64,
    /// Reports of servers that hang.
    pub hangs: Vec<Hang>,
    /// Time and state of each server start, if the trace records them (etcd). If non-empty, the trace is
    /// assumed to contain every message.
    pub told: Vec<(u64, ServerState)>,
    /// Whether the trace records every saved snapshot, and has none in this test. Otherwise a snapshot may
    /// cover any entry that a server can know to be committed.
    pub rules_out_snapshots: bool,
    /// The events that the servers were given, with their answers, sorted by time. Empty unless the trace has
    /// `step` lines, as the lab writes them. They have no effect on any verdict. The last ones can be later than
    /// `end`, for example if timers fire and nothing is sent.
    pub steps: Vec<Step>,
    /// Time in microseconds from which steps are missing, because of a size limit or an unreadable line. From
    /// then on, the timers, terms and roles in `steps` are out of date. `None` if no step is known to be missing.
    pub steps_end: Option<u64>,
    /// The fields of the trace's RPCs that were identified without an unambiguous name.
    pub guessed: Vec<GuessedField>,
    /// Whether a RequestVote or a reply carries a commit index, so that a server may learn it from any other.
    pub shares_commit_index: bool,
}

/// Report of a hung server: the same goroutines have been blocked at the same source lines for at least a
/// second, one of them on the server's lock or in an RPC handler.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hang {
    /// Line number of the report in the file, from 1.
    pub line: usize,
    /// Time of the report, in microseconds.
    pub time: u64,
    /// The server that hangs.
    pub server: ServerId,
    /// The blocked goroutine that triggered the report.
    pub waits: Waiting,
    /// The blocked goroutines that hold a lock.
    pub held: Vec<Waiting>,
}

impl Hang {
    /// Creates a report in which no blocked goroutine holds a lock. `time` is in microseconds.
    #[must_use]
    pub fn new(line: usize, time: u64, server: ServerId, waits: Waiting) -> Hang {
        Hang { line, time, server, waits, held: Vec::new() }
    }
}

/// A blocked goroutine. Source locations have the form `raft.go:212`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Waiting {
    /// The Raft method that the goroutine is running; empty for an anonymous function.
    pub method: String,
    /// Source location at which the goroutine is blocked.
    pub at: String,
    /// Source text at that location.
    pub code: String,
    /// Whether the goroutine is waiting for a lock.
    pub for_lock: bool,
    /// Source location at which the goroutine acquired a lock that it still holds.
    pub holds_since: Option<String>,
}

/// The reason why a test cannot be checked against Figure 2.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unread {
    /// The test contains no RPC that a server handled.
    NoAnswer,
    /// An RPC that the checks need cannot be mapped to the fields of Figure 2.
    Rpc {
        /// The name of the procedure.
        name: String,
        /// The names of the fields of its arguments and its reply.
        fields: Vec<String>,
    },
    /// Servers are named differently as receivers and as senders, so the two cannot be matched.
    MixedNames,
    /// A RequestVote has term 0, whereas by Figure 2 the first election is in term 1.
    TermZero,
    /// The trace appears to have several Raft groups, but its lines do not name their group.
    SeveralGroups,
}

/// One event of a test, parsed from a line of the trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// Line number in the file, from 1.
    pub line: usize,
    /// Time in microseconds. For a handled call, the start of its handler.
    pub time: u64,
    /// The kind of event, with its data.
    pub what: EventKind,
}

/// The kind of an [`Event`], with its data.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// A server called another.
    Call(Box<Call>),
    /// A server started. If it has run before, it recovered its persistent state.
    Start(ServerId),
    /// A server was stopped.
    Crash(ServerId),
    /// A server was reconnected to the network.
    Connect(ServerId),
    /// A server was disconnected from the network.
    Disconnect(ServerId),
    /// A server wrote its persistent state.
    Save(ServerId),
    /// A server applied a command to its state machine.
    Apply {
        /// The server that applied the command.
        server: ServerId,
        /// The index as written in the trace. It may count from 0 or 1, and may skip no-ops.
        index: u64,
        /// The command, as raw JSON text.
        command: Command,
    },
    /// A server replaced the state of its state machine with a snapshot.
    ApplySnapshot {
        /// The server that applied the snapshot.
        server: ServerId,
        /// The last index that the snapshot covers, as written in the trace.
        index: u64,
    },
    /// A reply reached the caller after a delay.
    Late {
        /// The sequence number of the call, as in [`Call::number`].
        number: u64,
        /// The delay after the end of the handler, in microseconds.
        after: u64,
    },
}

/// A remote procedure call.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Call {
    /// The call's sequence number, if the trace has them. Calls are numbered from 1 in the order of sending.
    pub number: Option<u64>,
    /// Send time in microseconds, or the start of the handler if the send time is unknown.
    pub sent: u64,
    /// The request.
    pub request: Request,
    /// Set if the entries do not follow `prevLogIndex`. Entries at or before that index are removed from
    /// `request`.
    pub misplaced: Option<Misplaced>,
    /// Whether the call was handled or lost.
    pub outcome: Outcome,
    /// For a request that was delivered but got no reply, the time from sending to delivery in microseconds.
    /// Its outcome is [`Outcome::ReplyLost`].
    pub delivered_after: Option<u64>,
    /// The index that the reply to an AppendEntries names as the end of the follower's entries, if any.
    pub acknowledged: Option<Index>,
}

/// Indexes of an AppendEntries whose entries do not directly follow `prevLogIndex`, or whose `prevLogIndex`
/// is below that of an empty log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Misplaced {
    /// `prevLogIndex`, in the implementation's own numbering.
    pub prev: i64,
    /// Index of the first entry sent, in the same numbering; `None` if there are no entries.
    pub first: Option<i64>,
}

/// The request of a [`Call`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Request {
    /// A RequestVote or AppendEntries (Figure 2), converted to this project's message type and log numbering.
    Message(Message),
    /// An InstallSnapshot (§7).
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
    /// An RPC that is not in the paper, or whose request or reply could not be parsed.
    Other {
        /// The sender, if known.
        from: Option<ServerId>,
        /// The receiver, if known.
        to: Option<ServerId>,
        /// The name of the procedure.
        name: String,
    },
}

/// The delivery result of a [`Call`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// The receiver handled the request.
    Handled {
        /// End time of the handler, in microseconds.
        end: u64,
        /// The reply's term, and whether it grants the vote or accepts the entries.
        reply: Reply,
    },
    /// The request never reached a handler.
    NotDelivered,
    /// The sender never received a reply. If the handler finished, a separate event with the same call number
    /// records it.
    ReplyLost,
}

/// The fields of a reply that Figure 2 defines.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Reply {
    /// The replying server's `currentTerm`.
    pub term: Term,
    /// Whether the reply is positive: `voteGranted` or `success`.
    pub agreed: bool,
}

impl Call {
    /// Creates a call without a sequence number or misplaced entries. `sent` is in microseconds.
    ///
    /// Later versions may add fields, so set the others with struct update syntax:
    ///
    /// ```
    /// # use raftglass_trace::{Call, Outcome, Request};
    /// let request = Request::Other { from: None, to: None, name: "Ping".to_owned() };
    /// let call = Call { number: Some(1), ..Call::new(250, request, Outcome::NotDelivered) };
    /// ```
    #[must_use]
    pub fn new(sent: u64, request: Request, outcome: Outcome) -> Call {
        Call {
            number: None,
            sent,
            request,
            misplaced: None,
            outcome,
            delivered_after: None,
            acknowledged: None,
        }
    }

    /// Returns the delivery time, in microseconds, of a request that got no reply.
    pub(crate) fn unanswered_at(&self) -> Option<u64> {
        Some(self.sent.saturating_add(self.delivered_after?))
    }

    /// Returns the entry at which an AppendEntries or a snapshot ends.
    pub(crate) fn last_entry(&self) -> Option<EntryId> {
        match &self.request {
            Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) => {
                Some(last_entry_id(*prev_log, entries))
            }
            Request::Snapshot { last, .. } => Some(*last),
            _ => None,
        }
    }

    /// Returns the entry before the new ones, if the request is an AppendEntries.
    pub(crate) fn prev_log(&self) -> Option<EntryId> {
        match &self.request {
            Request::Message(Message { body: Body::AppendEntries { prev_log, .. }, .. }) => Some(*prev_log),
            _ => None,
        }
    }

    /// Returns whether the reply names an index before the end of the request, and either is positive or names
    /// one of the new entries.
    #[must_use]
    pub fn is_partly_acknowledged(&self) -> bool {
        self.acknowledged.zip(self.handled()).is_some_and(|(index, (_, reply))| {
            self.last_entry().is_some_and(|last| index < last.index)
                && (reply.agreed || self.prev_log().is_some_and(|prev| index > prev.index))
        })
    }

    /// Returns the sender, the receiver and the term of a request of Figure 2 or §7; `None` for
    /// [`Request::Other`].
    #[must_use]
    pub fn parties(&self) -> Option<(ServerId, ServerId, Term)> {
        match &self.request {
            Request::Message(Message { from, to, term, .. }) => Some((*from, *to, *term)),
            Request::Snapshot { from, to, term, .. } => Some((*from, *to, *term)),
            Request::Other { .. } => None,
        }
    }

    /// Returns the handler's end time and its reply; `None` unless the outcome is [`Outcome::Handled`].
    #[must_use]
    pub fn handled(&self) -> Option<(u64, Reply)> {
        if let Outcome::Handled { end, reply } = self.outcome { Some((end, reply)) } else { None }
    }
}

impl Event {
    /// Returns the call if this event is one.
    #[must_use]
    pub fn call(&self) -> Option<&Call> {
        if let EventKind::Call(call) = &self.what { Some(call) } else { None }
    }
}

/// Returns the ID of the last entry of an AppendEntries, or `prev_log` if it has no entries.
pub(crate) fn last_entry_id(prev_log: EntryId, entries: &[Entry]) -> EntryId {
    let term = entries.last().map_or(prev_log.term, |entry| entry.term);
    EntryId { index: prev_log.index.plus(entries.len()), term }
}

impl Test {
    /// Returns all calls with their events, in line order.
    pub fn calls(&self) -> impl Iterator<Item = (&Event, &Call)> {
        self.events.iter().filter_map(|event| Some((event, event.call()?)))
    }
}

impl Test {
    /// Returns the servers that start, or that send or receive a RequestVote, AppendEntries or
    /// InstallSnapshot.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        facts::members(self)
    }

    /// Returns the earliest time at which each reply can have reached the caller, in microseconds, by event
    /// index. Lost replies are omitted.
    #[must_use]
    pub fn replies_heard(&self) -> BTreeMap<usize, u64> {
        facts::reply_arrival_times(self)
    }
}

impl Trace {
    /// Returns the display name of `server`: its name in the trace, or `S` followed by its number in the
    /// trace.
    #[must_use]
    pub fn name_of(&self, server: ServerId) -> String {
        self.names.get(&server).cloned().unwrap_or_else(|| format!("S{}", server.number() - 1))
    }

    /// Creates a trace with no tests and the given server names, for use with [`Trace::name_of`] and
    /// [`Trace::rename`].
    #[must_use]
    pub fn with_names(names: BTreeMap<ServerId, String>) -> Trace {
        Trace { names, ..Trace::default() }
    }

    /// Returns `sentence` with each server ID, such as `S1`, replaced by [`Trace::name_of`] that server.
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
