//! Traces that etcd's `raft` writes for TLA+: three servers, 1 to 3, whose logs begin with the entry that names the members.

use raftglass_raft::{EntryId, Index, ServerId, Term};
use raftglass_trace::{EventKind, Fault, Trace, Unread};
use std::fmt::Write;

/// Term, vote, commit and last index of each server, and the lines that they have written.
struct Lines {
    text: String,
    servers: [(u64, u64, u64, u64); 3],
    leader: u64,
}

impl Lines {
    fn new() -> Lines {
        let mut lines = Lines { text: String::new(), servers: [(0, 0, 0, 0); 3], leader: 0 };
        for server in 1..=3 {
            lines.step(server, "InitState", "");
            lines.servers[server as usize - 1] = (1, 0, 1, 1);
            lines.step(server, "ApplyConfChange", "");
        }
        lines
    }

    fn step(&mut self, at: u64, name: &str, message: &str) {
        let (term, vote, commit, log) = self.servers[at as usize - 1];
        let role = if self.leader == at { "StateLeader" } else { "StateFollower" };
        let time = 1_700_000_000.5 + self.text.lines().count() as f64 / 1000.0;
        writeln!(
            self.text,
            r#"{{"level":"debug","ts":{time:.6},"msg":"trace","tag":"trace","event":{{"name":"{name}","nid":"{at}","state":{{"term":{term},"vote":"{vote}","commit":{commit}}},"role":"{role}","log":{log},"conf":[["1","2","3"],[]]{message}}}}}"#
        )
        .unwrap();
    }

    /// A message of a kind, from one server to another: its index, the term there, and how many entries follow.
    fn message(
        &self,
        kind: &str,
        (from, to): (u64, u64),
        (index, term, entries): (u64, u64, u64),
        reject: bool,
    ) -> String {
        let of = self.servers[from as usize - 1].0;
        format!(
            r#","msg":{{"type":"{kind}","term":{of},"from":"{from}","to":"{to}","entries":{entries},"logTerm":{term},"index":{index},"commit":0,"vote":"0","reject":{reject},"rejectHint":0}}"#
        )
    }

    /// A candidate in a new term asks for a vote, with a log that ends like this, and gets it.
    fn vote(&mut self, from: u64, at: u64, term: u64, (index, last): (u64, u64)) {
        let (own, log) = (self.servers[from as usize - 1], self.servers[at as usize - 1]);
        self.servers[from as usize - 1] = (term, from, own.2, own.3);
        let asks = self.message("MsgVote", (from, at), (index, last, 0), false);
        self.step(from, "SendRequestVoteRequest", &asks);
        self.step(at, "ReceiveRequestVoteRequest", &asks);
        self.servers[at as usize - 1] = (term, from, log.2, log.3);
        let says = self.message("MsgVoteResp", (at, from), (0, 0, 0), false);
        self.step(at, "SendRequestVoteResponse", &says);
    }

    /// Server 1 leads term 2, and has appended its first entry.
    fn elected() -> Lines {
        let mut lines = Lines::new();
        lines.vote(1, 2, 2, (1, 1));
        lines.leader = 1;
        lines.grow();
        lines.step(1, "BecomeLeader", "");
        lines
    }

    /// The leader appends an entry.
    fn grow(&mut self) {
        self.servers[self.leader as usize - 1].3 += 1;
        self.step(self.leader, "Replicate", "");
    }

    /// The leader sends entries after an index, which are accepted.
    fn append(&mut self, at: u64, (index, last): (u64, u64), entries: u64) {
        let (leader, term) = (self.leader, self.servers[self.leader as usize - 1].0);
        let asks = self.message("MsgApp", (leader, at), (index, last, entries), false);
        self.step(leader, "SendAppendEntriesRequest", &asks);
        self.step(at, "ReceiveAppendEntriesRequest", &asks);
        let own = self.servers[at as usize - 1];
        self.servers[at as usize - 1] = (term, own.1, own.2, own.3.max(index + entries));
        let says = self.message("MsgAppResp", (at, leader), (index + entries, 0, 0), false);
        self.step(at, "SendAppendEntriesResponse", &says);
    }

    fn read(&self) -> Trace {
        Trace::read(self.text.as_bytes()).expect("a trace")
    }

    /// The first fault, which the last line shows.
    fn fault(&self) -> Fault {
        let trace = self.read();
        let judgement = trace.tests[0].judge();
        let (event, fault) = judgement.fault().unwrap_or_else(|| panic!("nobody is accused:\n{}", self.text));
        assert_eq!(trace.tests[0].events[event].line, self.text.lines().count(), "{fault:?}");
        fault.clone()
    }
}

#[test]
fn votes_and_terms_are_read_and_where_logs_end() {
    let mut lines = Lines::elected();
    lines.append(2, (1, 1), 1);
    lines.grow();
    lines.append(3, (1, 1), 2);
    let trace = lines.read();
    let judgement = trace.tests[0].judge();
    assert_eq!((judgement.first, judgement.judged, judgement.unsure), (None, 3, 0), "{}", lines.text);
    assert!(trace.lacks_commands);
    let servers = trace.tests[0].states_at(&[u64::MAX]).remove(0);
    let (third, last) = (&servers[2], EntryId { term: Term(2), index: Index(3) });
    assert_eq!((trace.name_of(third.server), third.term, third.log.last()), ("S3".to_owned(), Term(2), last));
    assert_eq!(third.log.term_at(Index(1)), Some(Term(1)));
}

#[test]
fn a_second_vote_in_a_term_is_wrong() {
    let mut lines = Lines::elected();
    lines.vote(3, 2, 2, (1, 1));
    assert!(matches!(lines.fault(), Fault::Answer { vote: true, .. }));
}

#[test]
fn a_vote_for_a_shorter_log_is_wrong() {
    let mut lines = Lines::elected();
    lines.append(2, (1, 1), 1);
    lines.vote(3, 2, 3, (1, 1));
    assert!(matches!(lines.fault(), Fault::Answer { vote: true, .. }));
}

#[test]
fn entries_after_a_missing_one_are_wrong() {
    let mut lines = Lines::elected();
    lines.grow();
    lines.append(3, (2, 2), 1);
    assert!(matches!(lines.fault(), Fault::Answer { vote: false, .. }));
}

/// What it has committed is compared with nothing more, and what comes after it is not taken.
#[test]
fn a_message_that_begins_before_the_commit_index_brings_nothing() {
    let mut lines = Lines::elected();
    lines.grow();
    lines.append(2, (1, 1), 2);
    lines.servers[1].2 = 2;
    lines.grow();
    let asks = lines.message("MsgApp", (1, 2), (1, 1, 3), false);
    lines.step(1, "SendAppendEntriesRequest", &asks);
    lines.step(2, "ReceiveAppendEntriesRequest", &asks);
    let says = lines.message("MsgAppResp", (2, 1), (2, 0, 0), false);
    lines.step(2, "SendAppendEntriesResponse", &says);
    lines.grow();
    let asks = lines.message("MsgApp", (1, 2), (4, 2, 1), false);
    lines.step(1, "SendAppendEntriesRequest", &asks);
    lines.step(2, "ReceiveAppendEntriesRequest", &asks);
    let says = lines.message("MsgAppResp", (2, 1), (4, 2, 0), true);
    lines.step(2, "SendAppendEntriesResponse", &says);
    let judgement = lines.read().tests[0].judge();
    assert_eq!((judgement.first, judgement.unsure), (None, 0), "{}", lines.text);
}

#[test]
fn what_was_not_on_disk_may_be_lost_in_a_restart() {
    let mut lines = Lines::elected();
    lines.append(2, (1, 1), 1);
    // It has saved neither its vote nor the entry when it is stopped, so nobody has heard of them.
    lines.servers[1] = (1, 0, 1, 1);
    lines.step(2, "InitState", "");
    lines.step(2, "Ready", "");
    lines.vote(3, 2, 2, (1, 1));
    assert_eq!(lines.read().tests[0].judge().first, None, "{}", lines.text);
}

#[test]
fn a_new_disk_begins_another_test() {
    let (one, other) = (Lines::elected(), Lines::elected());
    let trace = Trace::read((one.text + &other.text).as_bytes()).unwrap();
    assert_eq!(trace.tests.len(), 2);
    assert!(trace.tests.iter().all(|test| test.judge().first.is_none()));
}

#[test]
fn a_trace_that_begins_late_accuses_nobody() {
    let mut lines = Lines::elected();
    lines.append(2, (1, 1), 1);
    lines.append(3, (1, 1), 1);
    let late: String = lines.text.lines().skip(11).map(|line| format!("{line}\n")).collect();
    let trace = Trace::read(late.as_bytes()).unwrap();
    assert_eq!(trace.tests[0].judge().first, None);
}

#[test]
fn steps_without_messages_are_not_judged() {
    let trace = Lines::new().read();
    assert_eq!(trace.tests[0].unread, Some(Unread::NoAnswer));
    let starts = |server| EventKind::Start(ServerId::new(server).unwrap());
    assert_eq!(trace.tests[0].events[0].what, starts(2));
}
