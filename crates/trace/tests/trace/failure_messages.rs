//! Tests of the tester's failure messages, of panics, and of the facts that bear on them.

use super::builder::TraceBuilder;
use raftglass_raft::ServerId;
use raftglass_trace::{Hint, Test, TestOutcome, Trace};

const PANIC: &str =
    r#""event":"panic","at":1,"message":"index out of range","where":"raft.go:312","code":"rf.log[i]""#;

fn read(lines: &TraceBuilder) -> Test {
    Trace::read(lines.text.as_bytes()).expect("a trace").tests.pop().expect("a test")
}

fn hints(lines: &TraceBuilder) -> Vec<Hint> {
    let test = read(lines);
    test.hints(&test.judge())
}

fn fail(lines: &mut TraceBuilder, message: &str) {
    lines.line(&format!(r#""event":"fail","message":"{message}""#));
}

#[test]
fn a_message_fails_the_test_even_without_an_end() {
    let mut lines = TraceBuilder::replicated("Test (3D): snapshots", 1);
    fail(&mut lines, "apply error");
    let test = read(&lines);
    assert_eq!(test.outcome(&test.judge()), TestOutcome::Failed);
    let [message] = &test.failure_messages[..] else { panic!("{:?}", test.failure_messages) };
    assert_eq!((message.line, &*message.text, message.is_panic), (lines.count(), "apply error", false));
}

#[test]
fn a_message_belongs_to_the_test_that_ran_at_its_time() {
    let mut first = TraceBuilder::replicated("first", 1);
    first.end(true);
    let mut second = TraceBuilder::replicated("second", 1);
    second.end(false);
    let later = second.text.replace(r#""t":1"#, r#""t":2"#);
    let message = format!(r#"{{"t":{},"event":"fail","message":"no agreement"}}"#, first.time + 1);
    let trace = Trace::read([first.text, later, message].concat().as_bytes()).expect("a trace");
    let found = Vec::from_iter(trace.tests.iter().map(|test| (test.failed, test.failure_messages.len())));
    assert_eq!(found, [(Some(true), 1), (Some(false), 0)]);
}

#[test]
fn a_panic_has_its_place_and_replaces_the_hints() {
    let mut lines = TraceBuilder::new("Test (3A): initial election");
    lines.end(true);
    assert_eq!(hints(&lines), [Hint::Silent]);
    lines.line(PANIC);
    assert_eq!(hints(&lines), []);
    let message = read(&lines).failure_messages.remove(0);
    assert_eq!((message.is_panic, message.server), (true, ServerId::new(2)));
    assert_eq!(
        (message.location.as_deref(), message.code.as_deref()),
        (Some("raft.go:312"), Some("rf.log[i]"))
    );
}

#[test]
fn a_time_without_a_leader_bears_only_on_messages_about_progress() {
    for (message, is_relevant) in [("one(7) failed to reach agreement", true), ("too many RPC bytes", false)]
    {
        let mut lines = TraceBuilder::replicated("Test (3B): agreement", 1);
        for term in [2, 3] {
            lines.time += 1_000_000;
            lines.vote(1, 2, term, (1, 1), (term, true));
        }
        fail(&mut lines, message);
        let has_fact = hints(&lines).iter().any(|hint| matches!(hint, Hint::NoLeader { elections: 2, .. }));
        assert_eq!(has_fact, is_relevant, "{message}");
    }
}

#[test]
fn an_apply_of_a_killed_process_bears_on_an_apply_error() {
    let mut lines = TraceBuilder::replicated("Test (3D): crash", 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    lines.event("crash", 1);
    lines.line(r#""event":"start","at":1,"instance":2"#);
    lines.line(r#""event":"apply","at":1,"instance":1,"index":1,"command":1"#);
    let expected = Hint::CrashedProcessApplies { server: ServerId::new(2).unwrap(), line: lines.count() };
    fail(&mut lines, "apply error: server 1 apply out of order");
    assert_eq!(hints(&lines), [expected]);
}

#[test]
fn the_service_is_suspected_only_if_raft_shows_nothing() {
    let suspects_service = |has_service: bool, add: fn(&mut TraceBuilder)| {
        let mut lines = TraceBuilder::replicated("Test: one client", 1);
        if has_service {
            lines.text = lines.text.replace(r#""start""#, r#""start","records":["service"]"#);
        }
        add(&mut lines);
        lines.end(true);
        let test = read(&lines);
        test.may_fail_in_service(&test.judge())
    };
    assert!(suspects_service(true, |_| {}));
    assert!(!suspects_service(false, |_| {}));
    assert!(!suspects_service(true, |lines| lines.line(PANIC)));
    assert!(!suspects_service(true, |lines| lines.vote(2, 1, 2, (0, 0), (2, true))));
}

#[test]
fn a_late_message_does_not_fail_the_next_test() {
    let mut first = TraceBuilder::replicated("first", 1);
    first.end(true);
    first.event("crash", 0);
    let mut second = TraceBuilder::replicated("second", 1);
    second.end(false);
    let later = second.text.replace(r#""t":1"#, r#""t":2"#);
    // The message is written before or after the next test's first start.
    for time in [first.time + 1, 2_001_500] {
        let message = format!(r#"{{"t":{time},"event":"fail","message":"no agreement"}}"#);
        let trace = Trace::read(format!("{}{later}{message}", first.text).as_bytes()).expect("a trace");
        let found = Vec::from_iter(trace.tests.iter().map(|test| (test.failed, test.failure_messages.len())));
        assert_eq!(found, [(Some(true), 1), (Some(false), 0)]);
    }
}

#[test]
fn a_no_op_is_a_hint_only_if_it_may_have_failed_the_test() {
    for (name, message, failed, is_hinted) in [
        ("Test (3B): agreement", Some("got index 2 but expected 1"), true, true),
        ("Test (3B): agreement", Some("value <nil> is not an int"), true, true),
        ("Test (3B): agreement", None, true, true),
        ("Test (3B): agreement", None, false, false),
        ("Test (3B): agreement", Some("too many RPCs"), true, false),
        ("Test (4A): one client", None, true, false),
        ("my own test", None, true, false),
    ] {
        let mut lines = TraceBuilder::replicated(name, 1);
        lines.text = lines.text.replace(r#""Command":1"#, r#""Command":null"#);
        lines.apply(0, 1, "null");
        message.into_iter().for_each(|message| fail(&mut lines, message));
        lines.end(failed);
        let no_op = Hint::NoOp { server: ServerId::new(1).unwrap(), index: 1 };
        assert_eq!(hints(&lines), Vec::from_iter(is_hinted.then_some(no_op)), "{name}: {message:?}");
    }
}

#[test]
fn a_no_op_that_is_only_sent_is_a_hint_unless_applies_count_only_commands() {
    for (applied_index, is_hinted) in [(2, true), (1, false)] {
        let mut lines = TraceBuilder::replicated("Test (3B): agreement", 2);
        lines.text = lines.text.replace(r#""Command":1"#, r#""Command":null"#);
        lines.apply(0, applied_index, "2");
        fail(&mut lines, "apply error: server 0 apply out of order 2");
        lines.end(true);
        let no_op = Hint::NoOp { server: ServerId::new(1).unwrap(), index: 1 };
        assert_eq!(hints(&lines), Vec::from_iter(is_hinted.then_some(no_op)), "{applied_index}");
    }
}
