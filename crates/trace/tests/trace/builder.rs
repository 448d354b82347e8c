//! Test helpers that build traces in the hook's format, with servers 0 to 2 and lines 1 ms apart.

use raftglass_trace::{Check, Fault, SkipReason, Trace};
use std::fmt::Write;

/// An entry's index and term.
pub type Id = (u64, u64);

/// Builder of the trace of one test, which begins with three server starts.
#[derive(Clone)]
pub struct TraceBuilder {
    pub text: String,
    /// Time of the last line, in microseconds.
    pub time: u64,
    /// Duration of each handler, in microseconds.
    pub handler_micros: u64,
    number: u64,
}

impl TraceBuilder {
    pub fn new(name: &str) -> TraceBuilder {
        let mut lines = TraceBuilder { text: String::new(), time: 1_000_000, handler_micros: 50, number: 0 };
        (0..3).for_each(|server| lines.event("start", server));
        let time = lines.time;
        writeln!(lines.text, r#"{{"t":{time},"event":"test","name":"{name}"}}"#).unwrap();
        lines
    }

    fn tick(&mut self) -> u64 {
        self.time += 1000;
        self.time
    }

    pub fn event(&mut self, event: &str, server: u64) {
        let time = self.tick();
        writeln!(self.text, r#"{{"t":{time},"event":"{event}","at":{server}}}"#).unwrap();
    }

    /// Continues the trace until every candidate has had the time to send its requests.
    pub fn settle(&mut self) {
        self.time += 2_000_000;
        self.event("connect", 0);
    }

    /// Adds a line with the JSON `fields` beside its time.
    pub fn line(&mut self, fields: &str) {
        let time = self.tick();
        writeln!(self.text, r#"{{"t":{time},{fields}}}"#).unwrap();
    }

    /// Adds the `end` event.
    pub fn end(&mut self, failed: bool) {
        let time = self.tick();
        writeln!(self.text, r#"{{"t":{time},"event":"end","failed":{failed}}}"#).unwrap();
    }

    /// Replaces `from` with `to` in the last line.
    pub fn change_last(&mut self, from: &str, to: &str) {
        let start = self.text.trim_end().rfind('\n').map_or(0, |end| end + 1);
        let last = self.text.split_off(start);
        assert!(last.contains(from), "{last}");
        self.text += &last.replace(from, to);
    }

    pub fn apply(&mut self, server: u64, index: u64, command: &str) {
        let time = self.tick();
        writeln!(
            self.text,
            r#"{{"t":{time},"event":"apply","at":{server},"index":{index},"command":{command}}}"#
        )
        .unwrap();
    }

    pub fn handled(&mut self, at: u64, rpc: &str, args: &str, reply: &str) {
        let (time, handler_micros) = (self.tick(), self.handler_micros);
        self.number += 1;
        let number = self.number;
        writeln!(
            self.text,
            r#"{{"t":{time},"n":{number},"way":100,"us":{handler_micros},"at":{at},"rpc":"{rpc}","args":{args},"reply":{reply}}}"#
        )
        .unwrap();
    }

    /// Adds a RequestVote from `from` to `at`, with the candidate's last entry and the reply.
    pub fn vote(
        &mut self,
        from: u64,
        at: u64,
        term: u64,
        (index, last): Id,
        (reply_term, granted): (u64, bool),
    ) {
        let args =
            format!(r#"{{"Term":{term},"CandidateId":{from},"LastLogIndex":{index},"LastLogTerm":{last}}}"#);
        self.handled(
            at,
            "RequestVote",
            &args,
            &format!(r#"{{"Term":{reply_term},"VoteGranted":{granted}}}"#),
        );
    }

    /// Adds an AppendEntries from `from` to `at`, with entries of the given terms. Each entry's command is
    /// its index.
    pub fn append(
        &mut self,
        (from, at, term): (u64, u64, u64),
        (index, prev): Id,
        terms: &[u64],
        commit: u64,
        (reply_term, success): (u64, bool),
    ) {
        let entry = |(term, index)| format!(r#"{{"Term":{term},"Command":{index}}}"#);
        let entries: Vec<String> = terms.iter().zip(index + 1..).map(entry).collect();
        let entries = if entries.is_empty() { "null".to_owned() } else { format!("[{}]", entries.join(",")) };
        let args = format!(
            r#"{{"Term":{term},"LeaderId":{from},"PrevLogIndex":{index},"PrevLogTerm":{prev},"Entries":{entries},"LeaderCommit":{commit}}}"#
        );
        self.handled(at, "AppendEntries", &args, &format!(r#"{{"Term":{reply_term},"Success":{success}}}"#));
    }

    /// Returns a trace in which server 0 has won term 1.
    pub fn elected(name: &str) -> TraceBuilder {
        let mut lines = TraceBuilder::new(name);
        for server in [1, 2] {
            lines.vote(0, server, 1, (0, 0), (1, true));
        }
        lines
    }

    /// Returns a trace in which server 0 leads term 1 and has replicated `entries` entries.
    pub fn replicated(name: &str, entries: usize) -> TraceBuilder {
        let mut lines = TraceBuilder::elected(name);
        for server in [1, 2] {
            lines.append((0, server, 1), (0, 0), &vec![1; entries], 0, (1, true));
        }
        lines
    }

    pub fn count(&self) -> usize {
        self.text.lines().count()
    }
}

/// Judges the last test. Returns its first fault with the line number, and the number of `Unsure` events.
pub fn judged(text: &str) -> (Option<(usize, Fault)>, usize) {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let test = trace.tests.last().expect("a test");
    let judgement = test.judge();
    let fault = judgement.fault().map(|(event, fault)| (test.events[event].line, fault.clone()));
    (fault, judgement.unsure)
}

/// Returns why `check` did not cover the last test, with the first affected lines.
pub fn unchecked(text: &str, check: Check) -> Vec<(SkipReason, Option<usize>)> {
    let judgement = Trace::read(text.as_bytes()).expect("a trace").tests.last().expect("a test").judge();
    judgement.coverage.unchecked_by(check).map(|item| (item.reason, item.line)).collect()
}

/// Runs `write`, and discards the lines that it adds.
pub fn lose(lines: &mut TraceBuilder, write: impl FnOnce(&mut TraceBuilder)) {
    let length = lines.text.len();
    write(lines);
    lines.text.truncate(length);
}

/// Removes the call numbers and transit times, as in a trace from the minimal hook.
pub fn without_numbers(text: &str) -> String {
    let plain = |line: &str| match line.split_once("\"n\"") {
        Some((before, after)) => format!("{before}{}\n", &after[after.find("\"us\"").unwrap()..]),
        None => format!("{line}\n"),
    };
    text.lines().map(plain).collect()
}

/// Renames the key `field` to `name` everywhere.
pub fn renamed(text: &str, field: &str, name: &str) -> String {
    text.replace(&format!("\"{field}\":"), &format!("\"{name}\":"))
}

/// Asserts that the last test has no fault and no `Unsure` event.
pub fn assert_correct(text: &str) {
    assert_eq!(judged(text), (None, 0), "{text}");
}

/// Returns the first fault, and asserts that it is in the last line.
pub fn fault_in_last_line(lines: &TraceBuilder) -> Fault {
    let (fault, _) = judged(&lines.text);
    let (line, fault) = fault.unwrap_or_else(|| panic!("no fault found:\n{}", lines.text));
    assert_eq!(line, lines.count(), "{fault:?}\n{}", lines.text);
    fault
}
