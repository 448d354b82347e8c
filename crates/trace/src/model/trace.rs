//! A parsed trace and its tests.

use super::ambiguity::Ambiguity;
use super::coverage::SkipReason;
use super::event::{Call, Event, EventKind, Hang, Outcome, Step};
use super::event_details::EventDetails;
use super::failure::FailureMessage;
use super::fields::{GuessedField, UnclearField, ValueForm};
use super::lab_report::LabReport;
use super::server_state::{SavedState, ServerState};
use raftglass_raft::{Message, ServerId, ServerSet};
use std::collections::{BTreeMap, BTreeSet};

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
    /// [`MAX_TRACE_LINES`](crate::MAX_TRACE_LINES), or has `damage`.
    pub truncated_at: Option<usize>,
    /// The defect of a gzip file that could be read only in part.
    pub damage: Option<GzipDamage>,
    /// Offset that was added to the indexes in requests so that the first entry is 1, as in the paper: 1 if the
    /// program counts from 0, and −1 if it counts from 2. It is 0 if the tests differ in their numbering.
    pub index_offset: i64,
    /// Number of lines with a trace object that is cut off.
    pub torn: usize,
    /// The other trace lines that were skipped.
    pub skipped: Skipped,
    /// Number of the first line that counts in [`Skipped::malformed`].
    pub first_malformed: Option<usize>,
    /// Number of other non-empty lines, such as output of the program under test.
    pub other_lines: usize,
    /// Whether the trace records only the number of entries (etcd), so that commands are not compared.
    pub lacks_commands: bool,
    /// Whether the trace has more than [`ServerId::MAX`] servers, so that the others are not checked.
    pub has_too_many_servers: bool,
}

/// A defect of a gzip file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GzipDamage {
    /// The compressed data is cut off, or followed by other data. The lines that were read are intact.
    Incomplete,
    /// The compressed data is invalid, or fails its checksum. Lines that were read may be altered too.
    Corrupt,
}

/// Numbers of complete trace lines and of tests that were skipped, by reason. Several objects in one line count
/// as several lines.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Skipped {
    /// Lines that are not valid JSON, or have a missing or invalid field. Those that are clearly meant as trace lines
    /// also count in [`Test::torn`].
    pub malformed: usize,
    /// Lines with an unknown `event`.
    pub unknown_events: usize,
    /// Lines of a run that has not started in this file, or is over.
    pub other_runs: usize,
    /// Lines between two tests, or of a group without calls.
    pub outside_tests: usize,
    /// `step` lines that cannot be shown. They never affect a verdict.
    pub steps: usize,
    /// Tests, or phases of a test, without any event.
    pub empty_tests: usize,
}

/// A trace line that cannot be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnreadableLine {
    /// Line number in the file, from 1.
    pub line: usize,
    /// The reason.
    pub problem: LineProblem,
}

/// The reason why a trace line cannot be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LineProblem {
    /// The line is not valid JSON.
    Syntax,
    /// The field `t` is not a time.
    Time,
    /// The line lacks this field, whose value must have this form.
    MissingField(&'static str, ValueForm),
    /// The value of this field does not have this form.
    InvalidField(&'static str, ValueForm),
    /// The line is cut off. A crash can cause that, so it is an error only in a file without any event.
    CutOff,
}

/// One test in a trace: the events of one cluster, from its first start.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Test {
    /// Name of the test; empty if the trace gives none. Each Raft group is a test of its own, whose name ends
    /// as in `[group 2]`.
    pub name: String,
    /// Whether the test failed; `None` if the trace has neither its result nor a failure message.
    pub failed: Option<bool>,
    /// Time at which the test harness began to stop the servers, in microseconds; `None` if it is not
    /// recorded.
    pub end: Option<u64>,
    /// Whether the test has no end although the trace records ends: it panicked, timed out, was stopped or is
    /// still running.
    pub unfinished: bool,
    /// Whether the test continues beyond the part of the file that was read ([`Trace::truncated_at`]).
    pub truncated: bool,
    /// Whether the test is from a file with [`Trace::damage`], so that it cannot be judged correct.
    pub is_in_damaged_file: bool,
    /// The events, in line order. Verdicts and faults refer to an event by its index in this list.
    pub events: Vec<Event>,
    /// The reason why the test cannot be checked against Figure 2, if any.
    pub unread: Option<Unread>,
    /// Number of truncated or malformed trace lines written during the test.
    pub torn: usize,
    /// The line numbers of those lines, in ascending order. A group has only the first between two of its events.
    pub torn_lines: Vec<usize>,
    /// The first malformed line that may belong to the test, which then cannot be judged correct.
    pub unreadable_line: Option<UnreadableLine>,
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
    /// Whether lines of this test may have been skipped because of [`Trace::has_too_many_servers`].
    pub has_too_many_servers: bool,
    /// The instances and snapshots that lines name, with the event index, in ascending order.
    pub details: Vec<(usize, EventDetails)>,
    /// The tester's failure messages and the panics, in line order.
    pub failure_messages: Vec<FailureMessage>,
    /// Whether the test is about a service that runs on top of Raft, such as a key/value store.
    pub has_service: bool,
    /// The lab's own verdict, which has no effect on [`Test::judge`].
    pub report: Option<LabReport>,
    /// The ambiguities in the times and boundaries.
    pub ambiguity: Ambiguity,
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
    /// The logs grow, although no request has entries in a form that is understood.
    NoEntries,
    /// Servers are named differently as receivers and as senders, so the two cannot be matched.
    MixedNames,
    /// The first RequestVote has term 0, whereas by Figure 2 the first election is in term 1.
    TermZero,
    /// The trace appears to have several Raft groups, but its lines do not name their group.
    SeveralGroups,
    /// These two sets of servers never exchange a call, and the trace does not declare them one cluster.
    SeparateServers(ServerSet, ServerSet),
}

impl Test {
    /// Returns all calls with their events, in line order.
    pub fn calls(&self) -> impl Iterator<Item = (&Event, &Call)> {
        self.events.iter().filter_map(|event| Some((event, event.call()?)))
    }

    /// Returns whether a call has a sequence number, which implies one counter and one clock for all servers.
    pub(crate) fn has_call_numbers(&self) -> bool {
        self.calls().any(|(_, call)| call.number.is_some())
    }

    pub(crate) fn call(&self, event_index: usize) -> Option<&Call> {
        self.events.get(event_index)?.call()
    }

    pub(crate) fn details_of(&self, event_index: usize) -> EventDetails {
        let position = self.details.binary_search_by_key(&event_index, |(event_index, _)| *event_index);
        position.map(|position| self.details[position].1).unwrap_or_default()
    }

    /// Returns the values on the disk at a save or a start, or why they are unknown.
    pub(crate) fn saved_state(&self, event_index: usize) -> Result<&SavedState, SkipReason> {
        match self.saved.binary_search_by_key(&event_index, |(event_index, _)| *event_index) {
            Ok(position) => self.saved[position].1.as_ref().ok_or(SkipReason::UnreadableState),
            Err(_) => Err(SkipReason::NoSavedState),
        }
    }

    /// Returns whether the test passed although its servers, which ran with the hook, sent no message.
    #[must_use]
    pub fn passed_without_messages(&self) -> bool {
        let is_intact = self.torn == 0 && self.unreadable_line.is_none() && !self.is_in_damaged_file;
        self.failed == Some(false) && is_intact && self.calls().next().is_none() && self.has_starts()
    }

    /// Returns the RequestVote and AppendEntries requests, each with its event index and its call. Those that a
    /// server sends to itself are omitted, because their fields need not mean anything.
    pub(crate) fn messages(&self) -> impl Iterator<Item = (usize, &Call, &Message)> {
        let events = self.events.iter().enumerate();
        let all =
            events.filter_map(|(index, event)| event.message().map(|(call, message)| (index, call, message)));
        all.filter(|(.., message)| message.from != message.to)
    }

    /// Returns the servers that start, or that send or receive a RequestVote, AppendEntries or
    /// InstallSnapshot.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        let mut members = ServerSet::EMPTY;
        for event in &self.events {
            match &event.what {
                EventKind::Start(server) => _ = members.insert(*server),
                EventKind::Call(call) => {
                    if let Some((from, to, _)) = call.parties() {
                        members.insert(from);
                        members.insert(to);
                    }
                }
                _ => {}
            }
        }
        members
    }

    /// Returns the earliest time at which each reply can have reached the caller, in microseconds, by event
    /// index. Lost replies are omitted.
    #[must_use]
    pub fn replies_heard(&self) -> BTreeMap<usize, u64> {
        let mut late = BTreeMap::new();
        let mut lost = BTreeSet::new();
        for event in &self.events {
            match &event.what {
                EventKind::Late { number, after } => _ = late.insert(*number, *after),
                EventKind::Call(call) if call.outcome == Outcome::ReplyLost => lost.extend(call.number),
                _ => {}
            }
        }
        let arrives = |(at, event): (usize, &Event)| {
            let EventKind::Call(call) = &event.what else { return None };
            let (end, _) = call.handled()?;
            if call.number.is_some_and(|number| lost.contains(&number)) {
                return None;
            }
            let after = call.number.and_then(|number| late.get(&number)).copied().unwrap_or(0);
            Some((at, end.saturating_add(after)))
        };
        self.events.iter().enumerate().filter_map(arrives).collect()
    }

    /// Returns whether the start of a server is recorded, which proves that the server runs with the hook.
    #[must_use]
    pub fn has_starts(&self) -> bool {
        self.events.iter().any(|event| matches!(event.what, EventKind::Start(_)))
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
