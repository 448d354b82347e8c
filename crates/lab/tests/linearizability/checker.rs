//! Tests the checker on handwritten histories.

use super::{Operation, check};
use raftglass_node::kv::Answer;

/// Builds an operation from text. An `answer` of `?` means that there was no response.
fn operation(client: u64, command: &str, invoked: u64, answer: &str, at: u64) -> Operation {
    let answer = match answer {
        "?" => None,
        "ok" => Some(Answer::Ok),
        "not found" => Some(Answer::NotFound),
        value => Some(Answer::Value(value.into())),
    };
    let answered = answer.map(|answer| (at, answer));
    Operation { client, command: command.parse().unwrap(), invoked, answered }
}

#[track_caller]
fn assert_linearizable(history: &[(u64, &str, u64, &str, u64)]) {
    if let Err(evidence) = check(&parse_history(history)) {
        panic!("{evidence}");
    }
}

/// Asserts that the first response that no ordering explains is the one at `moment`.
#[track_caller]
fn assert_violation_at(moment: u64, history: &[(u64, &str, u64, &str, u64)]) {
    let evidence = check(&parse_history(history)).expect_err("the history is not linearizable");
    assert_eq!((evidence.moment, evidence.undecided), (moment, false), "{evidence}");
}

fn parse_history(history: &[(u64, &str, u64, &str, u64)]) -> Vec<Operation> {
    let rows = history.iter();
    rows.map(|(client, command, invoked, answer, at)| operation(*client, command, *invoked, answer, *at))
        .collect()
}

#[test]
fn sequential_history_is_linearizable() {
    assert_linearizable(&[]);
    assert_linearizable(&[
        (1, "get x", 0, "not found", 1),
        (1, "set x 5", 2, "ok", 3),
        (2, "get x", 4, "5", 5),
        (2, "incr x", 6, "6", 7),
        (1, "cas x 6 7", 8, "ok", 9),
        (1, "del x", 10, "ok", 11),
        (2, "get x", 12, "not found", 13),
    ]);
}

#[test]
fn concurrent_commands_may_have_come_in_either_order() {
    for seen in ["5", "6"] {
        assert_linearizable(&[
            (1, "set x 5", 0, "ok", 10),
            (2, "set x 6", 0, "ok", 10),
            (3, "get x", 11, seen, 12),
            (1, "get x", 13, seen, 14),
        ]);
    }
    assert_linearizable(&[
        (1, "set x 5", 0, "ok", 10),
        (2, "get x", 3, "5", 5),
        (3, "get x", 4, "not found", 6),
    ]);
}

#[test]
fn rejects_stale_read() {
    assert_violation_at(
        7,
        &[
            (1, "set x 1", 0, "ok", 1),
            (1, "set x 2", 2, "ok", 3),
            (2, "get x", 4, "2", 5),
            (3, "get x", 6, "1", 7),
            (1, "get x", 8, "2", 9),
        ],
    );
}

#[test]
fn two_readers_of_a_concurrent_write_must_agree_on_when_it_was() {
    let write = (1, "set x 5", 0, "ok", 100);
    assert_linearizable(&[write, (2, "get x", 1, "not found", 2), (3, "get x", 3, "5", 4)]);
    assert_violation_at(4, &[write, (2, "get x", 1, "5", 2), (3, "get x", 3, "not found", 4)]);
}

#[test]
fn rejects_increment_applied_twice() {
    assert_violation_at(3, &[(1, "incr x", 0, "1", 1), (1, "incr x", 2, "3", 3)]);
    assert_violation_at(3, &[(1, "incr x", 0, "1", 1), (2, "get x", 2, "2", 3)]);
    // No client received 2, but a pending increment explains it.
    assert_linearizable(&[(1, "incr x", 0, "1", 1), (2, "incr x", 0, "?", 0), (1, "incr x", 2, "3", 3)]);
}

#[test]
fn unanswered_command_may_apply_once_or_never() {
    let lost = (1, "set x 5", 2, "?", 0);
    assert_linearizable(&[lost]);
    assert_linearizable(&[lost, (2, "get x", 10, "not found", 11)]);
    assert_linearizable(&[lost, (2, "get x", 10, "not found", 11), (2, "get x", 12, "5", 13)]);
    // It cannot take effect before its invocation, or twice.
    assert_violation_at(1, &[lost, (2, "get x", 0, "5", 1)]);
    assert_violation_at(
        15,
        &[lost, (2, "get x", 10, "5", 11), (2, "set x 6", 12, "ok", 13), (2, "get x", 14, "5", 15)],
    );
}

#[test]
fn unanswered_del_or_cas_may_explain_later_responses() {
    let set = (1, "set x 5", 0, "ok", 1);
    assert_linearizable(&[set, (2, "del x", 2, "?", 0), (1, "get x", 3, "not found", 4)]);
    assert_linearizable(&[set, (2, "cas x 5 6", 2, "?", 0), (1, "get x", 3, "6", 4)]);
    assert_violation_at(4, &[set, (2, "cas x 7 6", 2, "?", 0), (1, "get x", 3, "6", 4)]);
}

#[test]
fn keys_are_independent() {
    assert_linearizable(&[(1, "set x 5", 0, "ok", 1), (2, "get y", 2, "not found", 3)]);
    let two = [(1, "set x 5", 0, "ok", 1), (1, "set y 5", 2, "ok", 3), (2, "get y", 4, "not found", 5)];
    assert_violation_at(5, &two);
    let evidence = check(&parse_history(&two)).unwrap_err().to_string();
    assert!(
        evidence.contains("get y -> not found  <- this one") && !evidence.contains("set x"),
        "{evidence}"
    );
}

#[test]
fn result_is_independent_of_input_order() {
    let mut history = parse_history(&[
        (1, "set x 1", 0, "ok", 1),
        (1, "set x 2", 2, "ok", 3),
        (3, "get x", 6, "1", 7),
        (2, "get x", 4, "2", 5),
    ]);
    let evidence = check(&history).unwrap_err();
    for _ in 0..history.len() {
        history.rotate_left(1);
        assert_eq!(check(&history).unwrap_err(), evidence);
    }
}

/// A thousand commands on one key, eight at a time, one in forty unanswered: more than any run produces.
#[test]
fn long_histories_of_one_key_are_decided() {
    let mut history = Vec::new();
    for number in 1..=1000 {
        let (round, client) = ((number - 1) / 8, number % 8);
        let answer = if number % 40 == 1 { "?".to_owned() } else { number.to_string() };
        history.push(operation(client, "incr x", round * 10 + client % 3, &answer, round * 10 + 8));
    }
    check(&history).unwrap();
    history.retain(|operation| operation.answered.is_some());
    assert_eq!(check(&history).unwrap_err().moment, 8, "the number 1 is missing");
}

/// A server without a majority has accepted 24 commands and answers all of them late. No response can be
/// explained until the earlier pending command is linearized.
#[test]
fn many_commands_at_a_time_are_decided() {
    let mut history =
        parse_history(&[(1, "set x 60", 0, "ok", 1), (2, "incr x", 2, "?", 0), (3, "get x", 3, "61", 900)]);
    for number in 0..24 {
        let (command, answer) = match number % 4 {
            0 => (format!("set x {number}"), "ok".to_owned()),
            1 => ("incr x".to_owned(), number.to_string()),
            2 => ("del x".to_owned(), "ok".to_owned()),
            _ => ("get x".to_owned(), "not found".to_owned()),
        };
        history.push(operation(0, &command, 10 + number, &answer, 901 + number));
    }
    history.extend(parse_history(&[(1, "set x 702", 500, "ok", 600), (1, "del x", 700, "ok", 800)]));
    check(&history).unwrap();
}
