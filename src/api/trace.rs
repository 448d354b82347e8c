//! Traces of other Rafts as plain data: what happened in each test, and what Figure 2 says to it.

use raftglass_embed::view::{EntryView, number};
use raftglass_raft::{Body, EntryId, Index, ServerId};
use raftglass_text::{Sentence, traces as words};
use raftglass_trace::{
    Call, Event, EventKind, Fault, File, Judgement, Outcome, Request, Test, Trace, Unreadable, Verdict,
};
use serde::Serialize;

/// So many entries of a message are listed.
const MOST_ENTRIES: usize = 100;

/// A file with traces.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TraceView {
    /// The tests in it, in order.
    pub tests: Vec<TestView>,
    /// How many lines are torn and were left out.
    pub torn: usize,
    /// How many lines are something else.
    pub other_lines: usize,
}

/// One test.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TestView {
    /// What the tester calls it; empty if it does not say.
    pub name: String,
    /// Whether the tester says that it failed; `None` if it says nothing.
    pub failed: Option<bool>,
    /// All that happened, in the order of the lines.
    pub events: Vec<EventView>,
    /// The first wrong event.
    pub first: Option<FaultView>,
    /// How many answers cannot be judged.
    pub unsure: usize,
    /// How many are.
    pub judged: usize,
    /// Why nothing is said of the test, if so.
    pub not_judged: Option<String>,
    /// How many calls have left no line.
    pub missing: u64,
}

/// What is wrong with an event.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FaultView {
    /// The event's place in the list.
    pub event: usize,
    /// Its line in the file, from 1.
    pub line: usize,
    /// Where it shows: `reply`, `request`, `apply`, `liveness`.
    pub kind: &'static str,
    /// The section of the paper.
    pub section: &'static str,
    /// A sentence.
    pub text: String,
}

/// One event.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EventView {
    /// Its line in the file, from 1.
    pub line: usize,
    /// When, in microseconds.
    pub time: u64,
    /// Where it happened: for a call, who was asked.
    pub server: Option<String>,
    /// What happened.
    #[serde(flatten)]
    pub what: WhatView,
    /// `right`, `unsure`, `wrong`, `follows`, or `None` where there is nothing to judge.
    pub verdict: Option<&'static str>,
    /// What is wrong with it.
    pub fault: Option<FaultView>,
}

/// What happened.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[expect(missing_docs, reason = "the paper's own names; trace::EventKind says more")]
pub enum WhatView {
    #[serde(rename = "RequestVote")]
    RequestVote {
        from: String,
        term: u64,
        last_log_index: u64,
        last_log_term: u64,
        reply: ReplyView,
    },
    #[serde(rename = "AppendEntries")]
    AppendEntries {
        from: String,
        term: u64,
        prev_log_index: u64,
        prev_log_term: u64,
        /// How many entries it carries, of which the first hundred are listed.
        entry_count: usize,
        entries: Vec<EntryView>,
        leader_commit: u64,
        reply: ReplyView,
    },
    #[serde(rename = "InstallSnapshot")]
    InstallSnapshot {
        from: String,
        term: u64,
        last_included_index: u64,
        last_included_term: u64,
        reply: ReplyView,
    },
    /// A call that is not in the paper.
    Other {
        name: String,
    },
    Start {},
    Crash {},
    Connect {},
    Disconnect {},
    Save {},
    Apply {
        index: u64,
        command: String,
    },
    /// The reply to the call of this number arrived so many microseconds after it was sent.
    Late {
        number: u64,
        after: u64,
    },
}

/// What became of a call.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReplyView {
    /// `request` or `reply` if the network lost one.
    pub lost: Option<&'static str>,
    /// The reply's term; `None` if there is no reply in this line.
    pub term: Option<u64>,
    /// voteGranted or success.
    pub agreed: Option<bool>,
}

/// Reads and judges a trace.
///
/// # Errors
/// A sentence that says why the bytes are no trace.
pub fn read(bytes: &[u8]) -> Result<TraceView, String> {
    let trace = match File::read(bytes).map_err(words::unreadable)? {
        File::Trace(trace) => trace,
        File::Notes(notes) => return Err(words::no_messages(&notes)),
    };
    let tests = trace.tests.iter().map(|test| TestView::of(&trace, test, &test.judge())).collect();
    Ok(TraceView { tests, torn: trace.torn, other_lines: trace.other_lines })
}

/// Why a file is not read that is longer than any trace.
#[must_use]
pub fn too_large() -> String {
    words::unreadable(Unreadable::TooLarge)
}

impl TestView {
    fn of(trace: &Trace, test: &Test, judgement: &Judgement) -> TestView {
        let events = test.events.iter().zip(&judgement.verdicts).enumerate();
        let fault =
            |(number, fault)| test.events.get(number).map(|event| FaultView::of(trace, number, event, fault));
        TestView {
            name: test.name.clone(),
            failed: test.failed,
            events: events
                .map(|(number, (event, verdict))| EventView::of(trace, number, event, verdict))
                .collect(),
            first: judgement.fault().and_then(fault),
            unsure: judgement.unsure,
            judged: judgement.judged,
            not_judged: words::not_judged(trace, test, judgement),
            missing: test.missing,
        }
    }
}

impl FaultView {
    fn of(trace: &Trace, number: usize, event: &Event, fault: &Fault) -> FaultView {
        let Sentence { sentence, section } = words::fault(trace, fault);
        FaultView { event: number, line: event.line, kind: fault.place().name(), section, text: sentence }
    }
}

impl EventView {
    fn of(trace: &Trace, place: usize, event: &Event, verdict: &Verdict) -> EventView {
        let (verdict, fault) = match verdict {
            Verdict::None => (None, None),
            Verdict::Right => (Some("right"), None),
            Verdict::Unsure => (Some("unsure"), None),
            Verdict::Wrong(fault) => (Some("wrong"), Some(fault)),
            Verdict::Follows(fault) => (Some("follows"), Some(fault)),
        };
        let (server, what) = what(trace, &event.what);
        EventView {
            line: event.line,
            time: number(event.time),
            server: server.map(|server| trace.name_of(server)),
            what,
            verdict,
            fault: fault.map(|fault| FaultView::of(trace, place, event, fault)),
        }
    }
}

fn what(trace: &Trace, what: &EventKind) -> (Option<ServerId>, WhatView) {
    match what {
        EventKind::Call(call) => called(trace, call),
        EventKind::Start(server) => (Some(*server), WhatView::Start {}),
        EventKind::Crash(server) => (Some(*server), WhatView::Crash {}),
        EventKind::Connect(server) => (Some(*server), WhatView::Connect {}),
        EventKind::Disconnect(server) => (Some(*server), WhatView::Disconnect {}),
        EventKind::Save(server) => (Some(*server), WhatView::Save {}),
        EventKind::Apply { server, index, command } => {
            let command = String::from_utf8_lossy(command).into_owned();
            (Some(*server), WhatView::Apply { index: number(*index), command })
        }
        EventKind::Late { number: call, after } => {
            (None, WhatView::Late { number: number(*call), after: number(*after) })
        }
    }
}

fn called(trace: &Trace, call: &Call) -> (Option<ServerId>, WhatView) {
    let reply = ReplyView::of(call);
    match &call.request {
        Request::Message(message) => {
            let (from, term) = (trace.name_of(message.from), number(message.term.0));
            let what = match &message.body {
                Body::AppendEntries { prev_log, entries, leader_commit } => {
                    let (prev_log_index, prev_log_term) = both(*prev_log);
                    let listed = entries.iter().take(MOST_ENTRIES).zip(1..);
                    WhatView::AppendEntries {
                        from,
                        term,
                        prev_log_index,
                        prev_log_term,
                        entry_count: entries.len(),
                        entries: listed
                            .map(|(entry, place)| EntryView::of(prev_log.index.plus(place), entry))
                            .collect(),
                        leader_commit: number(leader_commit.0),
                        reply,
                    }
                }
                Body::RequestVote { last_log } => {
                    let (last_log_index, last_log_term) = both(*last_log);
                    WhatView::RequestVote { from, term, last_log_index, last_log_term, reply }
                }
                other => WhatView::Other { name: other.kind().name().to_owned() },
            };
            (Some(message.to), what)
        }
        Request::Snapshot { from, to, term, last } => {
            let (last_included_index, last_included_term) = both(*last);
            let (from, term) = (trace.name_of(*from), number(term.0));
            (
                Some(*to),
                WhatView::InstallSnapshot { from, term, last_included_index, last_included_term, reply },
            )
        }
        Request::Other { to, name, .. } => (*to, WhatView::Other { name: name.clone() }),
    }
}

impl ReplyView {
    fn of(call: &Call) -> ReplyView {
        let reply = call.handled().map(|(_, reply)| reply);
        let lost = match call.outcome {
            Outcome::Handled { .. } => None,
            Outcome::NotDelivered => Some("request"),
            Outcome::ReplyLost => Some("reply"),
        };
        ReplyView {
            lost,
            term: reply.map(|reply| number(reply.term.0)),
            agreed: reply.map(|reply| reply.agreed),
        }
    }
}

fn both(EntryId { index: Index(index), term }: EntryId) -> (u64, u64) {
    (number(index), number(term.0))
}
