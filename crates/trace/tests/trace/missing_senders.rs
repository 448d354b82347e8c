//! Tests of handled calls whose line names no sender.

use raftglass_trace::Trace;
use std::fmt::Write;

const VOTE: &str = r#""rpc":"RequestVote","args":{"Term":1,"LastLogIndex":0,"LastLogTerm":0}"#;
const APPEND: &str = r#""rpc":"AppendEntries","args":{"Term":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[],"LeaderCommit":0}"#;
const HANDLED: &str = r#""at":1,"reply":{"Term":1,"Success":true,"VoteGranted":true}"#;
const LOST: &str = r#""to":"1","lost":"reply""#;

/// Returns the sender that is found for `request`, after equal requests with these senders and outcomes.
fn sender(request: &str, earlier: &[(u8, &str)]) -> Option<String> {
    let mut text = String::new();
    for ((from, outcome), n) in earlier.iter().zip(1..) {
        writeln!(text, r#"{{"t":{n}000,"n":{n},"from":{from},{request},{outcome}}}"#).unwrap();
    }
    writeln!(text, r#"{{"t":9000,{request},{HANDLED}}}"#).unwrap();
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let parties = trace.tests[0].calls().last().expect("a call").1.parties();
    assert_eq!(trace.tests[0].gaps.is_empty(), parties.is_some());
    parties.map(|(from, ..)| trace.name_of(from))
}

#[test]
fn the_sender_is_that_of_the_lost_call() {
    for request in [VOTE, APPEND] {
        assert_eq!(sender(request, &[(0, HANDLED), (2, LOST)]).as_deref(), Some("S2"));
    }
}

#[test]
fn the_sender_is_the_only_leader_of_the_term() {
    for extra in ["", r#""LeaderId":0,"#, r#""Attempt":1,"#, r#""Serial":7,"Retries":0,"#] {
        let request = APPEND.replace('{', &format!("{{{extra}"));
        assert_eq!(sender(&request, &[(2, HANDLED)]).as_deref(), Some("S2"), "{extra}");
    }
}

#[test]
fn an_uncertain_sender_is_not_guessed() {
    assert_eq!(sender(VOTE, &[(2, HANDLED)]), None);
    assert_eq!(sender(VOTE, &[(0, LOST), (2, LOST)]), None);
    assert_eq!(sender(APPEND, &[(0, HANDLED), (2, HANDLED)]), None);
}
