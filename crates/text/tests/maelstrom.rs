//! Tests of the findings that are reported for a Maelstrom run.

use raftglass_lab::maelstrom::{Maelstrom, NodeFailure, Outcome, name};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::lab::{NodeReport, node_result};

/// A message between two nodes: the number of its sender and of its recipient, and the fields of its body.
type Message = (u8, u8, String);

fn node(number: u8) -> ServerId {
    ServerId::new(number + 1).unwrap()
}

/// Returns the outcome of a run in which the clients saw nothing wrong, and the nodes sent `messages`.
fn outcome(messages: &[Message]) -> Outcome {
    let (mut run, mut now) = (Maelstrom::new(1, 3), Micros::ZERO);
    let init = (0..3).map(|from| (from, "c0".to_owned(), r#""type":"init_ok","in_reply_to":1"#));
    let messages = messages.iter().map(|(from, to, body)| (*from, name(node(*to)), body.as_str()));
    for (from, to, body) in init.chain(messages) {
        run.handle_output(
            now,
            node(from),
            &format!(r#"{{"src":"n{from}","dest":"{to}","body":{{{body}}}}}"#),
        );
        now = now.plus(Micros::from_millis(10));
        run.due(now);
        now = now.plus(Micros::from_millis(10));
    }
    Outcome { answered: (100, 10), never_succeeded: None, ..run.finish(now) }
}

fn request_vote(from: u8, to: u8, term: u64) -> Message {
    let log = r#""last_log_index":0,"last_log_term":0"#;
    (
        from,
        to,
        format!(r#""type":"request_vote","msg_id":{term},"term":{term},"candidate_id":"n{from}",{log}"#),
    )
}

fn vote(from: u8, to: u8, term: u64, granted: bool) -> Message {
    (
        from,
        to,
        format!(r#""type":"request_vote_res","in_reply_to":{term},"term":{term},"vote_granted":{granted}"#),
    )
}

/// Returns an election in which n2 answers n0 and then n1 in the same term.
fn election(first: bool, second: bool) -> Outcome {
    outcome(&[request_vote(0, 2, 1), vote(2, 0, 1, first), request_vote(1, 2, 1), vote(2, 1, 1, second)])
}

/// Returns whether a run fails without and with `--strict`.
fn fails(outcome: &Outcome) -> [bool; 2] {
    [false, true].map(|strict| NodeReport::of(outcome, strict).failure.is_some())
}

#[test]
fn unsafe_step_fails_a_run_that_the_clients_survived() {
    assert_eq!(fails(&election(true, false)), [false, false]);
    let double_vote = election(true, true);
    assert_eq!(fails(&double_vote), [true, true]);
    let (_, step) = NodeReport::of(&double_vote, false).unsafe_step.unwrap();
    assert!(step.sentence.contains("already voted for n0"), "{step:?}");
}

#[test]
fn needless_refusal_is_a_warning() {
    let mut messages =
        vec![request_vote(0, 2, 1), vote(2, 0, 1, true), request_vote(1, 2, 2), vote(2, 1, 2, false)];
    assert_eq!(fails(&outcome(&messages)), [false, false], "n2 may be a candidate that has not sent yet");
    // The run goes on for more than a second.
    messages.extend((3..40).flat_map(|term| [request_vote(1, 0, term), vote(0, 1, term, true)]));
    let refusal = outcome(&messages);
    assert_eq!(fails(&refusal), [false, true]);
    assert!(NodeReport::of(&refusal, false).slow_step.is_some());
}

#[test]
fn empty_line_is_a_warning() {
    let mut outcome = election(true, false);
    assert_eq!(fails(&outcome), [false, false]);
    outcome.empty_line = raftglass_raft::ServerId::new(2);
    assert_eq!(fails(&outcome), [false, true]);
    assert!(NodeReport::of(&outcome, false).empty_line.unwrap().starts_with("n1 printed an empty line"));
}

#[test]
fn run_without_replies_is_not_judged() {
    for messages in [&[][..], &[request_vote(0, 1, 1)]] {
        let outcome = outcome(messages);
        assert_eq!(fails(&outcome), [false, true]);
        let why = NodeReport::of(&outcome, false).trace_not_judged.unwrap();
        assert!(why.starts_with("no node replied to another node"), "{why}");
    }
}

#[test]
fn guessed_pairing_accuses_no_node() {
    // n2 ignores n0 in term 1, in which it has voted for n1. Its later vote is for n0's second request.
    let (from, to, body) = vote(2, 0, 2, true);
    let without_id = (from, to, body.replace(r#""in_reply_to":2,"#, ""));
    let first = [request_vote(1, 2, 1), vote(2, 1, 1, true), request_vote(0, 2, 1), request_vote(0, 2, 2)];
    let report = NodeReport::of(&outcome(&[&first[..], &[without_id]].concat()), false);
    assert_eq!((report.failure, report.unsafe_step, report.slow_step), (None, None, None));
    assert!(report.trace_not_judged.unwrap().contains("cannot be matched to their requests"));
}

#[test]
fn check_that_gave_up_is_not_called_linearizable() {
    let outcome = Outcome { undecided_key: Some("7".to_owned()), ..election(true, false) };
    assert_eq!(fails(&outcome), [false, true]);
    let result = node_result(3, &outcome, &NodeReport::of(&outcome, false));
    assert_eq!(result, "seed 3: the history of key 7 has too many possible orders to check");
}

#[test]
fn shows_the_invalid_part_of_a_long_line() {
    let line = format!(r#"{{"entries":[{}{{"src":"n0"{}"#, "1,".repeat(500), " oops".repeat(500));
    let outcome = Outcome { failure: Some(NodeFailure::NoMessage(node(0), line)), ..Outcome::default() };
    let failure = NodeReport::of(&outcome, false).failure.unwrap();
    assert!(failure.contains(r#"1,1,{"src":"n0" oops"#) && failure.len() < 200, "{failure}");
}
