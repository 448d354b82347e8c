//! Writes the events of a run as the Go hook does, in the format of `docs/reference/trace-format.md`.

use super::log::{Entry, EntryId};
use super::server::{Body, Reply, Request};
use super::style::{PreVote, Style};
use std::collections::BTreeMap;

/// Wall-clock time at which a test begins, in microseconds.
const EPOCH: u64 = 1_797_610_667_000_000;

#[derive(Clone)]
pub struct Call {
    /// Send time in microseconds.
    pub sent: u64,
    /// Unique number within the group.
    pub serial: u64,
    pub request: Request,
    /// Whether the sender had crashed. The hook then records only the handler, without number or sender.
    pub is_after_crash: bool,
}

pub struct Line {
    /// Time at which the hook writes the line, in microseconds.
    pub written: u64,
    pub group: usize,
    /// The process that causes the line, counted from 1 for each server.
    pub instance: Option<u64>,
    /// Whether that process has a successor. Only a hook that names instances records its saves and handlers.
    pub is_replaced: bool,
    pub record: Record,
}

pub enum Record {
    Test(&'static str),
    End {
        failed: bool,
    },
    /// A start, with the state and the last index of the snapshot that it restores.
    Start(usize, String, usize),
    /// A `crash`, `connect` or `disconnect` of a server.
    Event(&'static str, usize),
    Save {
        at: usize,
        /// Last index of the snapshot; 0 if there is none.
        snapshot: usize,
        state: String,
    },
    /// The tester's own save, just after a crash.
    EmptySave(usize),
    Apply {
        at: usize,
        index: usize,
        command: u64,
    },
    ApplySnapshot {
        at: usize,
        last: EntryId,
    },
    /// The service takes a snapshot at this index.
    TakeSnapshot(usize, usize),
    /// A call takes its number. Nothing is written.
    Sent(Call),
    Handled {
        call: Call,
        arrived: u64,
        reply: Reply,
    },
    Lost(Call, &'static str),
    /// A reply arrives after this many microseconds.
    Late(Call, u64),
}

pub struct Hook {
    pub style: Style,
    /// The ID of the run; `None` for the earlier hook, which records no runs, groups, snapshots or states.
    pub run: Option<&'static str>,
    /// Whether the network's names of servers include their group.
    pub has_groups: bool,
    /// Whether lines name their instance and the hash of their snapshot.
    pub has_details: bool,
    /// Whether the servers run a service, whose taking of snapshots is not recorded.
    pub has_service: bool,
}

impl Hook {
    /// Returns the text of each of `lines` for which `is_written` holds, with the time at which it is written.
    pub fn write(&self, lines: &[Line], is_written: impl Fn(&Line) -> bool) -> Vec<(u64, String)> {
        let mut numbers = BTreeMap::new();
        let mut texts = Vec::new();
        for line in lines {
            let number = |call: &Call| {
                let next = numbers.len() + 1;
                *numbers.entry((line.group, call.serial)).or_insert(next)
            };
            let Some(fields) = self.fields(line, number).filter(|_| is_written(line)) else { continue };
            let time = if let Record::Handled { arrived, .. } = line.record { arrived } else { line.written };
            let marks = self.run.map(|run| format!(r#","run":"{run}","group":{}"#, line.group));
            let instance = line
                .instance
                .filter(|_| self.has_details)
                .map(|instance| format!(r#","instance":{instance}"#));
            let fields = fields + &instance.unwrap_or_default();
            texts.push((
                line.written,
                format!(r#"{{"t":{},{fields}{}}}"#, EPOCH + time, marks.unwrap_or_default()),
            ));
        }
        texts
    }

    /// Returns the fields that depend on the kind of `line`; `None` if the hook writes no such line.
    fn fields(&self, line: &Line, mut number: impl FnMut(&Call) -> usize) -> Option<String> {
        let if_current = |text| if self.run.is_some() { text } else { "" };
        let state = |state: &str| self.run.map(|_| format!(r#","state":{state}"#)).unwrap_or_default();
        let hash = |index: usize| match index {
            _ if !self.has_details => String::new(),
            0 => r#","hash":"""#.to_owned(),
            _ => format!(r#","hash":"{index:x}""#),
        };
        Some(match &line.record {
            Record::Save { .. } | Record::Handled { .. } | Record::ApplySnapshot { .. }
                if line.is_replaced && !self.has_details =>
            {
                return None;
            }
            Record::TakeSnapshot(..) if !self.has_details || self.has_service => return None,
            Record::TakeSnapshot(at, index) => {
                format!(r#""event":"snapshot","at":{at},"index":{}{}"#, self.index(*index), hash(*index))
            }
            Record::Test(name) => format!(r#""event":"test","name":"{name}""#),
            Record::End { failed } => format!(r#""event":"end","failed":{failed}"#),
            Record::Start(at, disk, snapshot) => {
                let records = match self.has_service {
                    true => r#","records":["snapshots","groups","service"]"#,
                    false => r#","records":["snapshots","groups"]"#,
                };
                format!(
                    r#""event":"start","at":{at}{}{}{}"#,
                    if_current(records),
                    state(disk),
                    hash(*snapshot)
                )
            }
            Record::Event(event, at) => format!(r#""event":"{event}","at":{at}"#),
            Record::Save { at, snapshot, state: disk } => {
                let size = if *snapshot > 0 { if_current(r#","snapshot":40"#) } else { "" };
                format!(r#""event":"save","at":{at},"bytes":100{size}{}{}"#, state(disk), hash(*snapshot))
            }
            Record::EmptySave(at) => format!(r#""event":"save","at":{at},"bytes":0{}"#, state("[]")),
            Record::Apply { at, index, command } => {
                format!(r#""event":"apply","at":{at},"index":{},"command":{command}"#, self.index(*index))
            }
            Record::ApplySnapshot { at, last } => {
                self.run?;
                let (index, term) = (self.index(last.index), last.term);
                format!(
                    r#""event":"apply-snapshot","at":{at},"index":{index},"term":{term}{}"#,
                    hash(last.index)
                )
            }
            Record::Sent(call) | Record::Lost(call, _) | Record::Late(call, _) if call.is_after_crash => {
                return None;
            }
            Record::Sent(call) => {
                number(call);
                return None;
            }
            Record::Handled { call, arrived, reply } => {
                let (way, us) = (arrived - call.sent, line.written - arrived);
                let Request { from, to, body, .. } = &call.request;
                let (request, reply) = (self.request(&call.request), self.reply(body, *reply));
                let sender = match call.is_after_crash {
                    true => String::new(),
                    false => format!(r#""n":{},"way":{way},"from":{from},"#, number(call)),
                };
                let hash = if let Body::Snapshot { last } = body { hash(last.index) } else { String::new() };
                format!(r#"{sender}"us":{us},"at":{to},{request},"reply":{{{reply}}}{hash}"#)
            }
            Record::Lost(call, what) => {
                let (n, sent, request) = (number(call), EPOCH + call.sent, self.request(&call.request));
                let Request { from, to, .. } = call.request;
                let to = if self.has_groups { format!("server-{}-{to}", line.group) } else { to.to_string() };
                format!(r#""n":{n},"sent":{sent},"from":{from},"to":"{to}","lost":"{what}",{request}"#)
            }
            Record::Late(call, delay) => format!(r#""n":{},"late":{delay}"#, number(call)),
        })
    }

    /// Converts an index to the implementation's numbering.
    fn index(&self, index: usize) -> i64 {
        index as i64 - i64::from(self.style.from_zero)
    }

    /// Returns the fields `rpc` and `args`.
    fn request(&self, Request { from, term, body, .. }: &Request) -> String {
        let id = |name: &str, id: &EntryId| {
            format!(r#""{name}Index":{},"{name}Term":{}"#, self.index(id.index), id.term)
        };
        let (rpc, args) = match body {
            Body::Vote { .. } if *term == 0 => {
                let flag = if self.style.pre_vote == PreVote::Flag { r#","PreVote":false"# } else { "" };
                ("RequestVote", format!(r#""CandidateId":0,"LastLogIndex":0,"LastLogTerm":0{flag}"#))
            }
            Body::PreVote { last } | Body::Vote { last } => {
                let is_pre_vote = matches!(body, Body::PreVote { .. });
                let args = format!(r#""CandidateId":{from},{}"#, id("LastLog", last));
                match self.style.pre_vote {
                    PreVote::Flag => ("RequestVote", format!(r#"{args},"PreVote":{is_pre_vote}"#)),
                    _ => (if is_pre_vote { "PreVote" } else { "RequestVote" }, args),
                }
            }
            Body::Append { prev, entries, commit } => {
                let entries = self.entry_list(prev.index, entries);
                let (prev, commit) = (id("PrevLog", prev), self.index(*commit));
                (
                    "AppendEntries",
                    format!(r#""LeaderId":{from},{prev},"Entries":{entries},"LeaderCommit":{commit}"#),
                )
            }
            Body::Snapshot { last } => (
                "InstallSnapshot",
                format!(r#""LeaderId":{from},{},"Data":"AAEC""#, id("LastIncluded", last)),
            ),
        };
        format!(r#""rpc":"{rpc}","args":{{"Term":{term},{args}}}"#)
    }

    fn reply(&self, body: &Body, Reply { term, agreed, retry_from }: Reply) -> String {
        match body {
            Body::PreVote { .. } | Body::Vote { .. } => format!(r#""Term":{term},"VoteGranted":{agreed}"#),
            Body::Append { .. } => {
                let conflict = retry_from.map_or(0, |index| self.index(index));
                format!(r#""Term":{term},"Success":{agreed},"ConflictIndex":{conflict}"#)
            }
            Body::Snapshot { .. } => format!(r#""Term":{term}"#),
        }
    }

    /// Returns the JSON list of `entries`, which follow index `prev`.
    fn entry_list(&self, prev: usize, entries: &[Entry]) -> String {
        let entry = |(index, Entry { term, command }): (usize, &Entry)| {
            let index = if self.style.sends_dummy { format!(r#""Index":{index},"#) } else { String::new() };
            let command = command.map_or("null".to_owned(), |command| command.to_string());
            format!(r#"{{"Term":{term},{index}"Command":{command}}}"#)
        };
        let dummy = (self.style.sends_dummy && prev == 0).then_some((0, &Entry { term: 0, command: None }));
        let entries: Vec<String> = dummy.into_iter().chain((prev + 1..).zip(entries)).map(entry).collect();
        match self.style.placeholder {
            _ if !entries.is_empty() => format!("[{}]", entries.join(",")),
            Some(placeholder) => format!("[{placeholder}]"),
            None => "null".to_owned(),
        }
    }
}
