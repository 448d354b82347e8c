//! Tests of the server states inferred at a point of a trace.

use super::builder::TraceBuilder;
use raftglass_raft::ServerId;
use raftglass_trace::{Condition, ServerState, Trace};

/// Formats each server's role, term, vote, last entry and commit index.
fn describe_all(states: &[ServerState]) -> Vec<String> {
    let name = |server: ServerId| format!("S{}", server.number() - 1);
    let describe = |state: &ServerState| {
        let condition = match state.condition {
            Condition::Candidate(votes) => format!("candidate with {}", votes.len()),
            other => format!("{other:?}").to_lowercase(),
        };
        let (vote, last) = (state.vote.map_or("nobody".to_owned(), name), state.log.last());
        format!(
            "{} {condition} {} {vote} {}.{} {}",
            name(state.server),
            state.term,
            last.index,
            last.term,
            state.commit_index
        )
    };
    states.iter().map(describe).collect()
}

#[test]
fn states_reflect_preceding_events() {
    let mut lines = TraceBuilder::replicated("states", 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    lines.event("crash", 2);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    let states = test.states_before(0..test.events.len());
    let at = |event: usize| describe_all(&states[event]);
    // Three servers start first.
    assert_eq!(
        at(3),
        ["S0 candidate with 1 1 S0 0.0 0", "S1 follower 0 nobody 0.0 0", "S2 follower 0 nobody 0.0 0"]
    );
    assert_eq!(
        at(4),
        ["S0 candidate with 2 1 S0 0.0 0", "S1 follower 1 S0 0.0 0", "S2 follower 0 nobody 0.0 0"]
    );
    assert_eq!(at(6), ["S0 leader 1 S0 1.1 0", "S1 follower 1 S0 1.1 0", "S2 follower 1 S0 0.0 0"]);
    assert_eq!(at(9), ["S0 leader 1 S0 1.1 1", "S1 follower 1 S0 1.1 1", "S2 stopped 1 S0 1.1 0"]);
    assert_eq!(describe_all(&test.states_before(9..10)[0]), at(9), "a single query must match the batch");
}

/// Some implementations refuse a vote by not replying. The server has then adopted the candidate's term,
/// unless the request is still in flight.
#[test]
fn a_later_term_without_a_reply_leaves_the_state_unknown() {
    let after = |term: u64| {
        let mut lines = TraceBuilder::replicated("silent", 1);
        let sent = lines.time + 500;
        let args = format!(r#"{{"Term":{term},"CandidateId":2,"LastLogIndex":0,"LastLogTerm":0}}"#);
        lines.text += &format!(
            r#"{{"t":{sent},"n":5,"sent":{sent},"from":2,"to":1,"lost":"reply","rpc":"RequestVote","args":{args}}}"#
        );
        let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
        trace.tests[0].states_at(&[u64::MAX])[0][1].condition
    };
    assert_eq!(after(1), Condition::Follower);
    assert_eq!(after(2), Condition::Unknown);
}
