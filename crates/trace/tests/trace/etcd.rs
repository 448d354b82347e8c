//! Tests of etcd's TLA+ traces, with servers 1 to 3 whose logs start with the membership entry.

use raftglass_raft::{EntryId, Index, ServerId, Term};
use raftglass_trace::{EventKind, Fault, Trace, Unread};
use std::fmt::Write;

/// Builder of an etcd trace. Tracks each server's term, vote, commit index and last index.
struct EtcdTraceBuilder {
    text: String,
    servers: [(u64, u64, u64, u64); 3],
    leader: u64,
}

impl EtcdTraceBuilder {
    fn new() -> EtcdTraceBuilder {
        let mut builder = EtcdTraceBuilder { text: String::new(), servers: [(0, 0, 0, 0); 3], leader: 0 };
        for server in 1..=3 {
            builder.step(server, "InitState", "");
            builder.servers[server as usize - 1] = (1, 0, 1, 1);
            builder.step(server, "ApplyConfChange", "");
        }
        builder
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

    /// Formats the `msg` field of a step, with a log index, the term at that index, and the number of
    /// entries.
    fn message(
        &self,
        kind: &str,
        (from, to): (u64, u64),
        (index, term, entries): (u64, u64, u64),
        reject: bool,
    ) -> String {
        let sender_term = self.servers[from as usize - 1].0;
        format!(
            r#","msg":{{"type":"{kind}","term":{sender_term},"from":"{from}","to":"{to}","entries":{entries},"logTerm":{term},"index":{index},"commit":0,"vote":"0","reject":{reject},"rejectHint":0}}"#
        )
    }

    /// Adds a granted RequestVote in a new term, from a candidate whose log ends at the given index and term.
    fn vote(&mut self, from: u64, at: u64, term: u64, (index, last): (u64, u64)) {
        let (own, log) = (self.servers[from as usize - 1], self.servers[at as usize - 1]);
        self.servers[from as usize - 1] = (term, from, own.2, own.3);
        let request = self.message("MsgVote", (from, at), (index, last, 0), false);
        self.step(from, "SendRequestVoteRequest", &request);
        self.step(at, "ReceiveRequestVoteRequest", &request);
        self.servers[at as usize - 1] = (term, from, log.2, log.3);
        let response = self.message("MsgVoteResp", (at, from), (0, 0, 0), false);
        self.step(at, "SendRequestVoteResponse", &response);
    }

    /// Returns a trace in which server 1 leads term 2 and has appended its first entry.
    fn elected() -> EtcdTraceBuilder {
        let mut builder = EtcdTraceBuilder::new();
        builder.vote(1, 2, 2, (1, 1));
        builder.leader = 1;
        builder.append_to_leader();
        builder.step(1, "BecomeLeader", "");
        builder
    }

    /// Appends an entry to the leader's log.
    fn append_to_leader(&mut self) {
        self.servers[self.leader as usize - 1].3 += 1;
        self.step(self.leader, "Replicate", "");
    }

    /// Adds an accepted AppendEntries with `entries` entries after the given index and term.
    fn append(&mut self, at: u64, (index, last): (u64, u64), entries: u64) {
        let (leader, term) = (self.leader, self.servers[self.leader as usize - 1].0);
        let request = self.message("MsgApp", (leader, at), (index, last, entries), false);
        self.step(leader, "SendAppendEntriesRequest", &request);
        self.step(at, "ReceiveAppendEntriesRequest", &request);
        let own = self.servers[at as usize - 1];
        self.servers[at as usize - 1] = (term, own.1, own.2, own.3.max(index + entries));
        let response = self.message("MsgAppResp", (at, leader), (index + entries, 0, 0), false);
        self.step(at, "SendAppendEntriesResponse", &response);
    }

    fn read(&self) -> Trace {
        Trace::read(self.text.as_bytes()).expect("a trace")
    }

    /// Returns the first fault, and asserts that it is in the last line.
    fn fault(&self) -> Fault {
        let trace = self.read();
        let judgement = trace.tests[0].judge();
        let (event, fault) = judgement.fault().unwrap_or_else(|| panic!("no fault found:\n{}", self.text));
        assert_eq!(trace.tests[0].events[event].line, self.text.lines().count(), "{fault:?}");
        fault.clone()
    }
}

#[test]
fn reads_votes_terms_and_log_ends() {
    let mut builder = EtcdTraceBuilder::elected();
    builder.append(2, (1, 1), 1);
    builder.append_to_leader();
    builder.append(3, (1, 1), 2);
    let trace = builder.read();
    let judgement = trace.tests[0].judge();
    assert_eq!((judgement.first, judgement.judged, judgement.unsure), (None, 3, 0), "{}", builder.text);
    assert!(trace.lacks_commands);
    let servers = trace.tests[0].states_at(&[u64::MAX]).remove(0);
    let (third, last) = (&servers[2], EntryId { term: Term(2), index: Index(3) });
    assert_eq!((trace.name_of(third.server), third.term, third.log.last()), ("S3".to_owned(), Term(2), last));
    assert_eq!(third.log.term_at(Index(1)), Some(Term(1)));
}

#[test]
fn a_second_vote_in_a_term_is_wrong() {
    let mut builder = EtcdTraceBuilder::elected();
    builder.vote(3, 2, 2, (1, 1));
    assert!(matches!(builder.fault(), Fault::Answer { vote: true, .. }));
}

#[test]
fn a_vote_for_a_shorter_log_is_wrong() {
    let mut builder = EtcdTraceBuilder::elected();
    builder.append(2, (1, 1), 1);
    builder.vote(3, 2, 3, (1, 1));
    assert!(matches!(builder.fault(), Fault::Answer { vote: true, .. }));
}

#[test]
fn entries_after_a_missing_one_are_wrong() {
    let mut builder = EtcdTraceBuilder::elected();
    builder.append_to_leader();
    builder.append(3, (2, 2), 1);
    assert!(matches!(builder.fault(), Fault::Answer { vote: false, .. }));
}

/// etcd acknowledges its commit index, and takes none of the entries in such a request.
#[test]
fn request_before_commit_index_appends_nothing() {
    let mut builder = EtcdTraceBuilder::elected();
    builder.append_to_leader();
    builder.append(2, (1, 1), 2);
    builder.servers[1].2 = 2;
    builder.append_to_leader();
    let request = builder.message("MsgApp", (1, 2), (1, 1, 3), false);
    builder.step(1, "SendAppendEntriesRequest", &request);
    builder.step(2, "ReceiveAppendEntriesRequest", &request);
    let response = builder.message("MsgAppResp", (2, 1), (2, 0, 0), false);
    builder.step(2, "SendAppendEntriesResponse", &response);
    builder.append_to_leader();
    let request = builder.message("MsgApp", (1, 2), (4, 2, 1), false);
    builder.step(1, "SendAppendEntriesRequest", &request);
    builder.step(2, "ReceiveAppendEntriesRequest", &request);
    let response = builder.message("MsgAppResp", (2, 1), (4, 2, 0), true);
    builder.step(2, "SendAppendEntriesResponse", &response);
    let judgement = builder.read().tests[0].judge();
    assert_eq!((judgement.first, judgement.unsure), (None, 0), "{}", builder.text);
}

#[test]
fn unsaved_state_may_be_lost_in_restart() {
    let mut builder = EtcdTraceBuilder::elected();
    builder.append(2, (1, 1), 1);
    // The server crashes before saving its vote or the entry, so its replies were never sent.
    builder.servers[1] = (1, 0, 1, 1);
    builder.step(2, "InitState", "");
    builder.step(2, "Ready", "");
    builder.vote(3, 2, 2, (1, 1));
    assert_eq!(builder.read().tests[0].judge().first, None, "{}", builder.text);
}

#[test]
fn a_new_disk_begins_another_test() {
    let (one, other) = (EtcdTraceBuilder::elected(), EtcdTraceBuilder::elected());
    let trace = Trace::read((one.text + &other.text).as_bytes()).unwrap();
    assert_eq!(trace.tests.len(), 2);
    assert!(trace.tests.iter().all(|test| test.judge().first.is_none()));
}

#[test]
fn trace_starting_mid_run_has_no_fault() {
    let mut builder = EtcdTraceBuilder::elected();
    builder.append(2, (1, 1), 1);
    builder.append(3, (1, 1), 1);
    let late: String = builder.text.lines().skip(11).map(|line| format!("{line}\n")).collect();
    let trace = Trace::read(late.as_bytes()).unwrap();
    assert_eq!(trace.tests[0].judge().first, None);
}

#[test]
fn steps_without_messages_are_not_judged() {
    let trace = EtcdTraceBuilder::new().read();
    assert_eq!(trace.tests[0].unread, Some(Unread::NoAnswer));
    let starts = |server| EventKind::Start(ServerId::new(server).unwrap());
    assert_eq!(trace.tests[0].events[0].what, starts(2));
}
