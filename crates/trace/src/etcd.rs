//! The traces that etcd's `raft` writes to be checked with TLA+ (its build tag `with_tla`): a line for each step of a server, with
//! its term, its vote and where its log ends then.
//!
//! Of entries such a trace has only the number. Their terms follow from who led when a log grew; nothing tells their commands.

use super::calls::Program;
use super::clock::Clock;
use super::event::{Call, Event, EventKind, Outcome, Reply, Request, Test, Trace, Unread, last_of};
use super::json::Json;
use super::objects::objects;
use super::speakers;
use super::states::{Condition, ServerState};
use raftglass_raft::{Body, Entries, Entry, EntryId, Index, Log, Message, ServerId, Term};
use std::collections::{BTreeMap, VecDeque};
use std::mem;

/// Longer logs are not followed.
const LONGEST_LOG: u64 = 100_000;
/// Stands for each command.
const COMMAND: [u8; 1] = *b"?";
/// No more entries than these are put into messages.
const MOST_CARRIED: usize = 5_000_000;

/// The steps that have been read.
#[derive(Default)]
pub(super) struct Steps {
    /// Which server has which number.
    program: Program,
    servers: BTreeMap<ServerId, Server>,
    /// What is on its way, by its text: it arrives as it was sent.
    sent: BTreeMap<String, VecDeque<Sent>>,
    test: Test,
    tests: Vec<Test>,
    /// How many entries the messages have.
    carried: usize,
    torn: usize,
    other_lines: usize,
    /// The time of the last line. Each is later than the one before, since lines of all servers are in order.
    time: u64,
}

#[derive(Default)]
struct Server {
    term: Term,
    /// `None` where the terms of its entries are not known.
    log: Option<Log>,
    /// Its state is still that of its start, which this place in [`Test::told`] has.
    starting: Option<usize>,
    /// What it has received last, until it answers.
    handles: Option<(u64, Sent)>,
}

struct Sent {
    line: usize,
    time: u64,
    request: Request,
}

/// What a line tells of the server that wrote it.
struct Step {
    at: ServerId,
    term: Term,
    vote: Option<ServerId>,
    commit: Index,
    last: Index,
    leads: bool,
}

impl Steps {
    pub(super) fn line(&mut self, line: &str, number: usize) {
        let mut read = 0;
        let has_step = line.contains("\"nid\"");
        if has_step
            && objects(
                line,
                "event",
                |object| object.get("event").is_some(),
                |object| read += usize::from(self.step(object, number).is_some()),
            )
        {
            self.torn += 1;
        } else if read == 0 && !line.trim().is_empty() {
            self.other_lines += 1;
        }
    }

    /// Reads an object that holds an event; `None` if it does not.
    fn step(&mut self, object: &Json<'_>, line: usize) -> Option<()> {
        let event = object.get("event")?;
        let name = event.get("name")?.text()?;
        let state = event.get("state")?;
        let step = Step {
            at: self.program.server(event.get("nid")?)?,
            term: Term(state.get("term")?.count()?),
            vote: state.get("vote").and_then(|vote| self.voter(vote)),
            commit: Index(state.get("commit")?.count()?),
            last: Index(event.get("log")?.count()?),
            leads: event.get("role").and_then(Json::text) == Some("StateLeader"),
        };
        let time = object.get("ts").and_then(|time| {
            Clock::default().read(time).or_else(|| time.text().and_then(|text| speakers::time(text).0))
        });
        self.time = time.unwrap_or_default().max(self.time + 1);
        if name == "InitState" {
            self.starts(&step, line);
        }
        self.follow(&step, ["InitState", "BecomeFollower", "ApplyConfChange"].contains(&name));
        if let Some(message) = event.field("msg") {
            match name {
                "SendAppendEntriesRequest" | "SendRequestVoteRequest" => {
                    let request = self.request(&message.value)?;
                    let sent = Sent { line, time: self.time, request };
                    self.sent.entry(message.raw.to_owned()).or_default().push_back(sent);
                }
                "ReceiveAppendEntriesRequest" | "ReceiveRequestVoteRequest" => {
                    let sent = self.sent.get_mut(message.raw).and_then(VecDeque::pop_front);
                    let unseen =
                        || Some(Sent { line, time: self.time, request: self.request(&message.value)? });
                    let sent = sent.or_else(unseen)?;
                    let server = self.servers.entry(step.at).or_default();
                    // It has ignored what it received before, such as a request of an older term.
                    let ignored = server.handles.replace((self.time, sent));
                    self.test.events.extend(ignored.map(|(_, sent)| sent.lost()));
                }
                "SendAppendEntriesResponse" | "SendRequestVoteResponse" => {
                    self.answers(&step, &message.value, line);
                }
                _ => {}
            }
        }
        Some(())
    }

    /// A server's name; 0 is nobody.
    fn voter(&mut self, name: &Json<'_>) -> Option<ServerId> {
        if name.number() == Some(0) { None } else { self.program.server(name) }
    }

    fn starts(&mut self, step: &Step, line: usize) {
        let is_new = |server: &Server| server.term > step.term && step.last == Index::ZERO;
        if self.servers.get(&step.at).is_some_and(is_new) {
            // Its disk is another one, so this is another cluster.
            self.close();
        }
        let server = self.servers.entry(step.at).or_default();
        if step.last == Index::ZERO {
            server.log = Some(Log::default());
        } else if let Some(log) = &mut server.log {
            // What was not on disk yet is lost.
            log.truncate_from(step.last.next());
        }
        server.starting = Some(self.test.told.len());
        self.test.events.push(Event { line, time: self.time, what: EventKind::Start(step.at) });
        self.test.told.push((
            self.time,
            ServerState {
                server: step.at,
                condition: Condition::Unknown,
                term: step.term,
                vote: None,
                log: Log::default(),
                may_have_more: true,
                commit_index: Index::ZERO,
            },
        ));
    }

    /// Follows where a server's log ends. Before it takes part in anything, it may get the entries with which its cluster begins.
    fn follow(&mut self, step: &Step, prepares: bool) {
        let server = self.servers.entry(step.at).or_default();
        server.term = step.term;
        server.starting = server.starting.filter(|_| prepares);
        let is_handling = server.handles.is_some();
        if let Some(log) = &mut server.log
            && log.last_index() != step.last
            && (step.leads || !is_handling)
        {
            let grows = (step.leads || server.starting.is_some())
                && log.last_index() < step.last
                && step.last.0 <= LONGEST_LOG
                && log.last().term <= step.term;
            if grows {
                (log.last_index().0..step.last.0)
                    .for_each(|_| _ = log.append(Entry::command(step.term, COMMAND)));
            } else {
                server.log = None;
            }
        }
        let told = server.starting.and_then(|place| self.test.told.get_mut(place));
        if let Some((_, state)) = told {
            state.condition = if server.log.is_some() { Condition::Follower } else { Condition::Unknown };
            (state.term, state.vote, state.commit_index) = (step.term, step.vote, step.commit);
            state.may_have_more = server.log.is_none();
            state.log = server.log.clone().unwrap_or_default();
        }
    }

    /// What a message asks; `None` for what is no request between two servers.
    fn request(&mut self, message: &Json<'_>) -> Option<Request> {
        let count = |name| message.get(name).and_then(Json::count);
        let (from, to) =
            (self.program.server(message.get("from")?)?, self.program.server(message.get("to")?)?);
        let (term, index) = (Term(count("term")?), Index(count("index")?));
        let (entries, leader_commit) = (count("entries")?, Index(count("commit")?));
        let last = EntryId { index, term: Term(count("logTerm")?) };
        let log = self.servers.get(&from).and_then(|server| server.log.as_ref());
        let unclear = |name: &str| Request::Other { from: Some(from), to: Some(to), name: name.to_owned() };
        let body = match message.get("type")?.text()? {
            "MsgVote" => Body::RequestVote { last_log: last },
            // It has no entries, and none before them are compared.
            "MsgHeartbeat" => Body::AppendEntries {
                prev_log: EntryId::default(),
                entries: Entries::from(Vec::new()),
                leader_commit,
            },
            "MsgApp" => {
                let entries = carried(log, last, entries).filter(|_| self.carried < MOST_CARRIED);
                let Some(entries) = entries else { return Some(unclear("AppendEntries")) };
                self.carried += entries.len();
                Body::AppendEntries { prev_log: last, entries, leader_commit }
            }
            "MsgSnap" => {
                // Here the number of entries is the index of the last one.
                let index = Index(entries);
                return Some(match log.and_then(|log| log.term_at(index)) {
                    Some(of) => Request::Snapshot { from, to, term, last: EntryId { index, term: of } },
                    None => unclear("InstallSnapshot"),
                });
            }
            _ => return None,
        };
        Some(Request::Message(Message { from, to, term, body }))
    }

    fn answers(&mut self, step: &Step, message: &Json<'_>, line: usize) -> Option<()> {
        let to = self.program.server(message.get("to")?)?;
        let (said, rejects) = (Term(message.get("term")?.count()?), message.get("reject")?.yes()?);
        let matched = message.get("index")?.count()?;
        let leader = self.servers.get(&to).and_then(|server| server.log.clone());
        let server = self.servers.get_mut(&step.at)?;
        // Leaders and candidates also answer themselves.
        let asked_by = |request: &Request| match request {
            Request::Message(message) => Some(message.from),
            Request::Snapshot { from, .. } => Some(*from),
            Request::Other { from, .. } => *from,
        };
        if server.handles.as_ref().is_none_or(|(_, sent)| asked_by(&sent.request) != Some(to)) {
            return None;
        }
        let (time, Sent { time: sent, mut request, .. }) = server.handles.take()?;
        // A server takes nothing from a message that begins before its commitIndex. It says how far that is.
        if let Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) =
            &mut request
            && let Some(taken) =
                matched.checked_sub(prev_log.index.0).filter(|_| !rejects && !entries.is_empty())
        {
            *entries = entries.iter().take(usize::try_from(taken).unwrap_or(usize::MAX)).cloned().collect();
        }
        // A leader of an older term only gets to hear the new one, in a reply that does not say that it refuses.
        let is_old = |of: &Term| *of < said;
        let agreed = !rejects
            && !matches!(&request, Request::Message(Message { term, .. }) | Request::Snapshot { term, .. } if is_old(term));
        if agreed {
            server.log = after(server.log.take(), leader.as_ref(), &request);
        }
        server.log = server.log.take().filter(|log| log.last_index() == step.last);
        let outcome = Outcome::Handled { end: self.time, reply: Reply { term: said, agreed } };
        let call = Call { number: None, sent, request, misplaced: None, outcome };
        self.test.events.push(Event { line, time, what: EventKind::Call(Box::new(call)) });
        Some(())
    }

    /// Ends a test: what has not arrived by now is lost.
    fn close(&mut self) {
        let handled = mem::take(&mut self.servers).into_values().filter_map(|server| server.handles);
        let sent = mem::take(&mut self.sent).into_values().flatten();
        let mut test = mem::take(&mut self.test);
        test.events.extend(handled.map(|(_, sent)| sent).chain(sent).map(Sent::lost));
        test.events.sort_by_key(|event| event.line);
        if !test.events.is_empty() {
            let is_answered = test.calls().any(|(_, call)| call.handled().is_some());
            test.unread = (!is_answered).then_some(Unread::NoAnswer);
            self.tests.push(test);
        }
    }

    pub(super) fn finish(mut self) -> Trace {
        self.close();
        Trace {
            tests: self.tests,
            names: self.program.names,
            torn: self.torn,
            other_lines: self.other_lines,
            lacks_commands: true,
            ..Trace::default()
        }
    }
}

impl Sent {
    fn lost(self) -> Event {
        let call = Call {
            number: None,
            sent: self.time,
            request: self.request,
            misplaced: None,
            outcome: Outcome::NotDelivered,
        };
        Event { line: self.line, time: self.time, what: EventKind::Call(Box::new(call)) }
    }
}

/// The entries that a message carries, as its sender's log has them.
fn carried(log: Option<&Log>, prev: EntryId, entries: u64) -> Option<Entries> {
    if entries == 0 {
        return Some(Entries::from(Vec::new()));
    }
    let entries = usize::try_from(entries).ok()?;
    let carried = log.filter(|log| log.contains(prev))?.batch(prev.index.next(), entries, usize::MAX);
    (carried.len() == entries).then_some(carried)
}

/// A log once its server has accepted this from a leader with that log.
fn after(log: Option<Log>, leader: Option<&Log>, request: &Request) -> Option<Log> {
    let last = match request {
        Request::Snapshot { last, .. } => *last,
        Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) => {
            if let Some(log) = log {
                return Some(with_entries(log, prev_log.index, entries));
            }
            last_of(*prev_log, entries)
        }
        Request::Message(_) => return log,
        Request::Other { .. } => return None,
    };
    // By Log Matching, the logs are equal up to there.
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
