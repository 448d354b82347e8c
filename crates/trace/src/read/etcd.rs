//! Reads the traces that etcd's `raft` writes for TLA+ validation (build tag `with_tla`).
//!
//! Each line is one step of a server, with its term, vote and last log index. Only the number of entries is
//! recorded. An entry's term is inferred from the term of the leader whose log grew; its command is unknown.

use super::line_fields::require;
use super::server_ids::ServerIds;
use super::test_output::line_attribution;
use crate::file_formats::broken_json::{Breakage, find_breakage};
use crate::file_formats::json::Json;
use crate::file_formats::json_scan::scan_objects;
use crate::infer_rpcs::clock::Clock;
use crate::model::{
    Call, Condition, Event, EventKind, LineProblem, Outcome, Reply, Request, ServerState, Skipped, Test,
    Trace, Unread, UnreadableLine, ValueForm, last_entry_id,
};
use raftglass_raft::{Body, Entries, Entry, EntryId, Index, Log, Message, ServerId, Term};
use std::collections::{BTreeMap, VecDeque};
use std::mem;

/// Maximum number of entries in a reconstructed log. Longer logs become unknown.
const MAX_LOG_LEN: u64 = 100_000;
/// Placeholder for every command, since etcd's traces omit commands.
const PLACEHOLDER_COMMAND: [u8; 1] = *b"?";
/// Maximum total number of entries in reconstructed requests. Further AppendEntries (etcd's `MsgApp`) become
/// `Request::Other`.
const MAX_TOTAL_ENTRIES: usize = 5_000_000;

/// Incremental reader of an etcd trace.
#[derive(Default)]
pub(crate) struct EtcdReader {
    ids: ServerIds,
    servers: BTreeMap<ServerId, Server>,
    /// Requests in flight, keyed by their raw JSON, which is identical at sender and receiver.
    in_flight: BTreeMap<String, VecDeque<SentRequest>>,
    test: Test,
    tests: Vec<Test>,
    /// Total number of entries in the requests so far.
    total_entries: usize,
    torn: usize,
    skipped: Skipped,
    other_lines: usize,
    /// Time of the previous line, in microseconds. Times are forced to increase strictly, because the lines
    /// of all servers are in order.
    time: u64,
}

#[derive(Default)]
struct Server {
    term: Term,
    /// The reconstructed log; `None` if the terms of its entries are unknown.
    log: Option<Log>,
    /// Index of the server's start state in [`Test::told`], while the server is still initializing.
    starting: Option<usize>,
    /// The request last received, with its arrival time in microseconds, until the server replies.
    pending: Option<(u64, SentRequest)>,
}

struct SentRequest {
    line: usize,
    time: u64,
    request: Request,
}

/// The fields that the `event` of every line needs.
const STEP_FIELDS: [(&str, ValueForm); 5] = [
    ("name", ValueForm::Text),
    ("nid", ValueForm::Server),
    ("state.term", ValueForm::Number),
    ("state.commit", ValueForm::Number),
    ("log", ValueForm::Number),
];

/// A server's state as recorded in one line.
struct Step {
    at: ServerId,
    term: Term,
    vote: Option<ServerId>,
    commit: Index,
    last: Index,
    is_leader: bool,
}

impl EtcdReader {
    pub(crate) fn read_line(&mut self, line: &str, number: usize) {
        let mut steps_read = 0;
        let has_step = line.contains("\"nid\"");
        if has_step
            && scan_objects(
                line,
                "event",
                |object| object.get("event").is_some(),
                |object| steps_read += usize::from(self.read_object(object, number)),
            )
        {
            if find_breakage(line, |keys| keys.get("event").is_some()) == Some(Breakage::Invalid) {
                self.add_malformed_line(number, LineProblem::Syntax);
            } else {
                self.torn += 1;
                self.add_torn_line(number);
            }
        } else if steps_read == 0 && !line.trim().is_empty() {
            self.other_lines += 1;
        }
    }

    /// Reads or counts `object` if it is an action of a server, and returns whether it is.
    fn read_object(&mut self, object: &Json<'_>, line: usize) -> bool {
        let Some(event) = object.get("event").filter(|event| event.get("nid").is_some()) else {
            return false;
        };
        if self.read_step(object, line).is_none() {
            let kind = event.get("msg").and_then(|message| message.get("type")?.as_str());
            match kind.map(|kind| kind.trim_end_matches("Resp")) {
                None | Some("MsgVote" | "MsgHeartbeat" | "MsgApp" | "MsgSnap") => {
                    let in_message = LineProblem::InvalidField("msg", ValueForm::Message);
                    let checked = STEP_FIELDS.iter().try_for_each(|(path, form)| require(event, path, *form));
                    self.add_malformed_line(line, checked.err().unwrap_or(in_message));
                }
                Some(_) => self.skipped.unknown_events += 1,
            }
        }
        true
    }

    fn add_malformed_line(&mut self, line: usize, problem: LineProblem) {
        self.skipped.malformed += 1;
        self.test.unreadable_line.get_or_insert(UnreadableLine { line, problem });
        self.add_torn_line(line);
    }

    /// Records a truncated or malformed line as a possibly missing call.
    fn add_torn_line(&mut self, line: usize) {
        self.test.torn += 1;
        self.test.torn_lines.push(line);
        self.test.gaps.push(self.time);
    }

    /// Processes the JSON object in line number `line`, which records one action of a server. Returns `None`
    /// if it lacks a required field.
    fn read_step(&mut self, object: &Json<'_>, line: usize) -> Option<()> {
        let event = object.get("event")?;
        let name = event.get("name")?.as_str()?;
        let state = event.get("state")?;
        let step = Step {
            at: self.ids.server_id(event.get("nid")?)?,
            term: Term(state.get("term")?.as_u64()?),
            vote: state.get("vote").and_then(|vote| self.voter(vote)),
            commit: Index(state.get("commit")?.as_u64()?),
            last: Index(event.get("log")?.as_u64()?),
            is_leader: event.get("role").and_then(Json::as_str) == Some("StateLeader"),
        };
        let time = object.get("ts").and_then(|time| {
            Clock::default()
                .parse(time)
                .or_else(|| time.as_str().and_then(|text| line_attribution::split_timestamp(text).0))
        });
        self.time = time.unwrap_or_default().max(self.time + 1);
        if name == "InitState" {
            self.on_start(&step, line);
        }
        self.track_state(&step, ["InitState", "BecomeFollower", "ApplyConfChange"].contains(&name));
        if let Some(message) = event.field("msg") {
            match name {
                "SendAppendEntriesRequest" | "SendRequestVoteRequest" => {
                    let request = self.request(&message.value)?;
                    let sent = SentRequest { line, time: self.time, request };
                    self.in_flight.entry(message.raw.to_owned()).or_default().push_back(sent);
                }
                "ReceiveAppendEntriesRequest" | "ReceiveRequestVoteRequest" => {
                    let sent = self.in_flight.get_mut(message.raw).and_then(VecDeque::pop_front);
                    let reconstructed = || {
                        Some(SentRequest { line, time: self.time, request: self.request(&message.value)? })
                    };
                    let sent = sent.or_else(reconstructed)?;
                    let server = self.servers.entry(step.at).or_default();
                    // The server ignored the previous request, for example because of a stale term.
                    let ignored = server.pending.replace((self.time, sent));
                    self.test.events.extend(ignored.map(|(_, sent)| sent.lost()));
                }
                "SendAppendEntriesResponse" | "SendRequestVoteResponse" => {
                    self.on_response(&step, &message.value, line)?;
                }
                _ => {}
            }
        }
        Some(())
    }

    /// Parses a `vote` field, in which 0 means no vote.
    fn voter(&mut self, name: &Json<'_>) -> Option<ServerId> {
        if name.as_i64() == Some(0) { None } else { self.ids.server_id(name) }
    }

    /// Records a server start. An empty log with a lower term than before begins a new test.
    fn on_start(&mut self, step: &Step, line: usize) {
        let is_new = |server: &Server| server.term > step.term && step.last == Index::ZERO;
        if self.servers.get(&step.at).is_some_and(is_new) {
            // The server has a fresh disk, so this is a new cluster.
            self.finish_test();
        }
        let server = self.servers.entry(step.at).or_default();
        if step.last == Index::ZERO {
            server.log = Some(Log::default());
        } else if let Some(log) = &mut server.log {
            // Entries that were not durable are lost.
            log.truncate_from(step.last.next());
        }
        server.starting = Some(self.test.told.len());
        self.test.events.push(Event { line, time: self.time, what: EventKind::Start(step.at) });
        self.test.told.push((self.time, ServerState { term: step.term, ..ServerState::unknown(step.at) }));
    }

    /// Updates a server's term and log from `step`, its state in one line. `is_init_step` is whether that
    /// line may belong to the server's initialization.
    ///
    /// Growth is attributed to the step's term if the server is leader, or is initializing and so receives
    /// the cluster's bootstrap entries. Any other change of length makes the log unknown, unless a follower
    /// is handling a request.
    fn track_state(&mut self, step: &Step, is_init_step: bool) {
        let server = self.servers.entry(step.at).or_default();
        server.term = step.term;
        server.starting = server.starting.filter(|_| is_init_step);
        let is_handling = server.pending.is_some();
        if let Some(log) = &mut server.log
            && log.last_index() != step.last
            && (step.is_leader || !is_handling)
        {
            let grows = (step.is_leader || server.starting.is_some())
                && log.last_index() < step.last
                && step.last.0 <= MAX_LOG_LEN
                && log.last().term <= step.term;
            if grows {
                (log.last_index().0..step.last.0)
                    .for_each(|_| _ = log.append(Entry::command(step.term, PLACEHOLDER_COMMAND)));
            } else {
                server.log = None;
            }
        }
        let start_state = server.starting.and_then(|position| self.test.told.get_mut(position));
        if let Some((_, state)) = start_state {
            state.condition = if server.log.is_some() { Condition::Follower } else { Condition::Unknown };
            (state.term, state.vote, state.commit_index) = (step.term, step.vote, step.commit);
            state.may_have_more = server.log.is_none();
            state.log = server.log.clone().unwrap_or_default();
        }
    }

    /// Converts a message to a request, with entries taken from the sender's log. Returns `None` for other
    /// message types.
    fn request(&mut self, message: &Json<'_>) -> Option<Request> {
        let count = |name| message.get(name).and_then(Json::as_u64);
        let (from, to) = (self.ids.server_id(message.get("from")?)?, self.ids.server_id(message.get("to")?)?);
        let (term, index) = (Term(count("term")?), Index(count("index")?));
        let (entries, leader_commit) = (count("entries")?, Index(count("commit")?));
        let last = EntryId { index, term: Term(count("logTerm")?) };
        let log = self.servers.get(&from).and_then(|server| server.log.as_ref());
        let unparsed = |name: &str| Request::Other { from: Some(from), to: Some(to), name: name.to_owned() };
        let body = match message.get("type")?.as_str()? {
            "MsgVote" => Body::RequestVote { last_log: last },
            // An etcd heartbeat has no entries and no consistency check.
            "MsgHeartbeat" => Body::AppendEntries {
                prev_log: EntryId::default(),
                entries: Entries::from(Vec::new()),
                leader_commit,
            },
            "MsgApp" => {
                let has_room = self.total_entries < MAX_TOTAL_ENTRIES;
                let entries = has_room.then(|| entries_after(log, last, entries)).flatten();
                let Some(entries) = entries else { return Some(unparsed("AppendEntries")) };
                self.total_entries += entries.len();
                Body::AppendEntries { prev_log: last, entries, leader_commit }
            }
            "MsgSnap" => {
                // For a snapshot, `entries` holds its last index.
                let index = Index(entries);
                return Some(match log.and_then(|log| log.term_at(index)) {
                    Some(other_term) => {
                        Request::Snapshot { from, to, term, last: EntryId { index, term: other_term } }
                    }
                    None => unparsed("InstallSnapshot"),
                });
            }
            _ => return None,
        };
        Some(Request::Message(Message { from, to, term, body }))
    }

    /// Pairs a response with the request that the server is handling, adds the call to the test, and updates
    /// the server's log. Returns `None` if the response is malformed.
    fn on_response(&mut self, step: &Step, message: &Json<'_>, line: usize) -> Option<()> {
        let to = self.ids.server_id(message.get("to")?)?;
        let (reply_term, rejects) = (Term(message.get("term")?.as_u64()?), message.get("reject")?.as_bool()?);
        let matched = message.get("index")?.as_u64()?;
        let leader = self.servers.get(&to).and_then(|server| server.log.clone());
        let server = self.servers.get_mut(&step.at)?;
        // Leaders and candidates also send responses to themselves.
        let sender_of = |request: &Request| match request {
            Request::Message(message) => Some(message.from),
            Request::Snapshot { from, .. } => Some(*from),
            Request::Other { from, .. } => *from,
        };
        if server.pending.as_ref().is_none_or(|(_, sent)| sender_of(&sent.request) != Some(to)) {
            return Some(());
        }
        let (time, SentRequest { time: sent, mut request, .. }) = server.pending.take()?;
        // etcd takes no entries from a request that starts before its commit index, and replies with that
        // index. Keep only the entries that the reply acknowledges.
        if let Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) =
            &mut request
            && let Some(taken) =
                matched.checked_sub(prev_log.index.0).filter(|_| !rejects && !entries.is_empty())
        {
            *entries = entries.iter().take(usize::try_from(taken).unwrap_or(usize::MAX)).cloned().collect();
        }
        // The reply to a stale leader carries the new term without setting `reject`.
        let is_old = |other_term: &Term| *other_term < reply_term;
        let agreed = !rejects
            && !matches!(&request, Request::Message(Message { term, .. }) | Request::Snapshot { term, .. } if is_old(term));
        if agreed {
            server.log = log_after_accepting(server.log.take(), leader.as_ref(), &request);
        }
        server.log = server.log.take().filter(|log| log.last_index() == step.last);
        let outcome = Outcome::Handled { end: self.time, reply: Reply { term: reply_term, agreed } };
        let call = Call::new(sent, request, outcome);
        self.test.events.push(Event { line, time, what: EventKind::Call(Box::new(call)) });
        Some(())
    }

    /// Ends the current test. Requests that are in flight or unanswered count as not delivered.
    fn finish_test(&mut self) {
        let handled = mem::take(&mut self.servers).into_values().filter_map(|server| server.pending);
        let sent = mem::take(&mut self.in_flight).into_values().flatten();
        let mut test = mem::take(&mut self.test);
        test.events.extend(handled.map(|(_, sent)| sent).chain(sent).map(SentRequest::lost));
        test.events.sort_by_key(|event| event.line);
        if !test.events.is_empty() {
            let is_answered = test.calls().any(|(_, call)| call.handled().is_some());
            test.unread = (!is_answered).then_some(Unread::NoAnswer);
            self.tests.push(test);
        }
    }

    pub(crate) fn finish(mut self) -> Trace {
        self.finish_test();
        self.tests.iter_mut().for_each(|test| test.has_too_many_servers = self.ids.has_too_many_servers);
        Trace {
            tests: self.tests,
            names: self.ids.names,
            torn: self.torn,
            skipped: self.skipped,
            other_lines: self.other_lines,
            lacks_commands: true,
            has_too_many_servers: self.ids.has_too_many_servers,
            ..Trace::default()
        }
    }
}

impl SentRequest {
    fn lost(self) -> Event {
        let call = Call::new(self.time, self.request, Outcome::NotDelivered);
        Event { line: self.line, time: self.time, what: EventKind::Call(Box::new(call)) }
    }
}

/// Returns the `entries` entries after `prev` in the sender's log, or `None` if they are not all known.
fn entries_after(log: Option<&Log>, prev: EntryId, entries: u64) -> Option<Entries> {
    if entries == 0 {
        return Some(Entries::from(Vec::new()));
    }
    let entries = usize::try_from(entries).ok()?;
    let batch = log.filter(|log| log.contains(prev))?.batch(prev.index.next(), entries, usize::MAX);
    (batch.len() == entries).then_some(batch)
}

/// Returns a server's log after it has accepted `request` from a leader whose log is `leader`; `None` if it
/// is unknown.
fn log_after_accepting(log: Option<Log>, leader: Option<&Log>, request: &Request) -> Option<Log> {
    let last = match request {
        Request::Snapshot { last, .. } => *last,
        Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) => {
            if let Some(log) = log {
                return Some(with_entries(log, prev_log.index, entries));
            }
            last_entry_id(*prev_log, entries)
        }
        Request::Message(_) => return log,
        Request::Other { .. } => return None,
    };
    // By Log Matching, the logs are identical up to `last`.
    let mut same = leader.filter(|log| log.contains(last))?.clone();
    same.truncate_from(last.index.next());
    Some(same)
}

fn with_entries(mut log: Log, mut index: Index, entries: &Entries) -> Log {
    for entry in entries.iter() {
        index = index.next();
        if log.term_at(index) != Some(entry.term) {
            log.truncate_from(index);
            log.append(entry.clone());
        }
    }
    log
}
