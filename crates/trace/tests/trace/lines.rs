//! Writes traces as the hook does: three servers, 0 to 2, and a millisecond from each line to the next.

use raftglass_trace::{Fault, Trace};
use std::fmt::Write;

/// An entry's index and term.
pub type Id = (u64, u64);

/// The lines of a test, which begins with the start of three servers.
pub struct Lines {
    pub text: String,
    /// Microseconds.
    pub time: u64,
    /// How long handlers run.
    pub runs: u64,
    number: u64,
}

impl Lines {
    pub fn new(name: &str) -> Lines {
        let mut lines = Lines { text: String::new(), time: 1_000_000, runs: 50, number: 0 };
        (0..3).for_each(|server| lines.event("start", server));
        let time = lines.time;
        writeln!(lines.text, r#"{{"t":{time},"event":"test","name":"{name}"}}"#).unwrap();
        lines
    }

    fn pass(&mut self) -> u64 {
        self.time += 1000;
        self.time
    }

    pub fn event(&mut self, event: &str, server: u64) {
        let time = self.pass();
        writeln!(self.text, r#"{{"t":{time},"event":"{event}","at":{server}}}"#).unwrap();
    }

    /// The tester begins to stop the servers.
    pub fn end(&mut self, failed: bool) {
        let time = self.pass();
        writeln!(self.text, r#"{{"t":{time},"event":"end","failed":{failed}}}"#).unwrap();
    }

    /// Changes the last line.
    pub fn change_last(&mut self, from: &str, to: &str) {
        let start = self.text.trim_end().rfind('\n').map_or(0, |end| end + 1);
        let last = self.text.split_off(start);
        assert!(last.contains(from), "{last}");
        self.text += &last.replace(from, to);
    }

    pub fn apply(&mut self, server: u64, index: u64, command: &str) {
        let time = self.pass();
        writeln!(
            self.text,
            r#"{{"t":{time},"event":"apply","at":{server},"index":{index},"command":{command}}}"#
        )
        .unwrap();
    }

    fn handled(&mut self, at: u64, rpc: &str, args: &str, reply: &str) {
        let (time, runs) = (self.pass(), self.runs);
        self.number += 1;
        let number = self.number;
        writeln!(
            self.text,
            r#"{{"t":{time},"n":{number},"way":100,"us":{runs},"at":{at},"rpc":"{rpc}","args":{args},"reply":{reply}}}"#
        )
        .unwrap();
    }

    /// `from` asks `at` for its vote; the reply has a term, and grants it or not.
    pub fn vote(&mut self, from: u64, at: u64, term: u64, (index, last): Id, (said, granted): (u64, bool)) {
        let args =
            format!(r#"{{"Term":{term},"CandidateId":{from},"LastLogIndex":{index},"LastLogTerm":{last}}}"#);
        self.handled(at, "RequestVote", &args, &format!(r#"{{"Term":{said},"VoteGranted":{granted}}}"#));
    }

    /// `from` sends `at` entries of these terms, whose commands are their indexes.
    pub fn append(
        &mut self,
        (from, at, term): (u64, u64, u64),
        (index, prev): Id,
        terms: &[u64],
        commit: u64,
        (said, success): (u64, bool),
    ) {
        let entry = |(term, index)| format!(r#"{{"Term":{term},"Command":{index}}}"#);
        let entries: Vec<String> = terms.iter().zip(index + 1..).map(entry).collect();
        let entries = if entries.is_empty() { "null".to_owned() } else { format!("[{}]", entries.join(",")) };
        let args = format!(
            r#"{{"Term":{term},"LeaderId":{from},"PrevLogIndex":{index},"PrevLogTerm":{prev},"Entries":{entries},"LeaderCommit":{commit}}}"#
        );
        self.handled(at, "AppendEntries", &args, &format!(r#"{{"Term":{said},"Success":{success}}}"#));
    }

    /// Server 0 becomes the leader of term 1.
    pub fn elected(name: &str) -> Lines {
        let mut lines = Lines::new(name);
        for server in [1, 2] {
            lines.vote(0, server, 1, (0, 0), (1, true));
        }
        lines
    }

    /// Server 0 leads term 1, and has replicated so many entries.
    pub fn replicated(name: &str, entries: usize) -> Lines {
        let mut lines = Lines::elected(name);
        for server in [1, 2] {
            lines.append((0, server, 1), (0, 0), &vec![1; entries], 0, (1, true));
        }
        lines
    }

    pub fn count(&self) -> usize {
        self.text.lines().count()
    }
}

/// The first fault of the last test, with its line; and of how many events nobody can be sure.
pub fn judged(text: &str) -> (Option<(usize, Fault)>, usize) {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let test = trace.tests.last().expect("a test");
    let judgement = test.judge();
    let fault = judgement.fault().map(|(event, fault)| (test.events[event].line, fault.clone()));
    (fault, judgement.unsure)
}

/// The same calls as the small hook writes them.
pub fn without_numbers(text: &str) -> String {
    let plain = |line: &str| match line.split_once("\"n\"") {
        Some((before, after)) => format!("{before}{}\n", &after[after.find("\"us\"").unwrap()..]),
        None => format!("{line}\n"),
    };
    text.lines().map(plain).collect()
}

/// The lines of events and calls, each as the object that it is, with one of its fields called otherwise wherever it stands.
pub fn renamed(text: &str, field: &str, name: &str) -> String {
    text.replace(&format!("\"{field}\":"), &format!("\"{name}\":"))
}

/// Nobody is accused, and all is sure.
pub fn assert_right(text: &str) {
    assert_eq!(judged(text), (None, 0), "{text}");
}

/// The last line is the first wrong one.
pub fn last_fault(lines: &Lines) -> Fault {
    let (fault, _) = judged(&lines.text);
    let (line, fault) = fault.unwrap_or_else(|| panic!("nobody is accused:\n{}", lines.text));
    assert_eq!(line, lines.count(), "{fault:?}\n{}", lines.text);
    fault
}
