//! Tests that commands are compared as JSON values.

use super::builder::{TraceBuilder, judged, renamed};
use raftglass_trace::Fault;

/// Returns the faults of a trace that has the two commands in two applies, and of two that have them in two requests.
fn faults(one: &str, other: &str) -> [Option<Fault>; 3] {
    let mut applies = TraceBuilder::replicated("applies", 1);
    applies.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    applies.apply(0, 1, one);
    applies.apply(1, 1, other);
    let mut requests = TraceBuilder::elected("requests");
    for (follower, command) in [(1, one), (2, other)] {
        requests.append((0, follower, 1), (0, 0), &[1], 0, (1, true));
        requests.change_last(r#""Command":1"#, &format!(r#""Command":{command}"#));
    }
    let other_names = renamed(&requests.text, "Command", "Cmd");
    [applies.text, requests.text, other_names].map(|text| judged(&text).0.map(|(_, fault)| fault))
}

#[test]
fn equal_values_are_equal_commands() {
    for (one, other) in [
        (r#"{"key":"x","value":5}"#, r#"{"value":5,"key":"x"}"#),
        (r#"[{"a":1,"b":[2,null]}]"#, r#"[ {"b": [2.0, null], "\u0061": 1} ]"#),
        (r#""é<😀/""#, r#""\u00e9\u003c\ud83d\ude00\/""#),
        (r#""a\n\\x""#, r#""a\u000A\\x""#),
        ("\"a\tb\"", r#""a\tb""#),
        ("5", "5.0"),
        ("1e+06", "1000000"),
        ("-0.25", "-25E-2"),
        ("0", "-0.0"),
        ("1e30", "1000000000000000000000000000000"),
    ] {
        assert_eq!(
            [faults(one, other), faults(other, one)],
            [[None, None, None], [None, None, None]],
            "{one}"
        );
    }
}

#[test]
fn different_values_are_different_commands() {
    for (one, other) in [
        ("9007199254740993", "9007199254740992"),
        ("[9007199254740993]", "[9007199254740992.0]"),
        ("0.1", "0.10000000000000000001"),
        ("1e99999999999", "1e99999999998"),
        ("10", "1.0"),
        ("5", "-5"),
        ("5", r#""5""#),
        ("[1,2]", "[2,1]"),
        (r#"{"a":1,"b":2}"#, r#"{"a":2,"b":1}"#),
        (r#"{"a":1}"#, r#"{"a":1,"b":null}"#),
        (r#""\udc80""#, r#""\udc81""#),
        (r#""\a""#, r#""a""#),
    ] {
        let faults = faults(one, other);
        let [Some(Fault::OtherCommand { .. }), Some(Fault::ChangedEntry { .. }), Some(_)] = faults else {
            panic!("{one}: {faults:?}")
        };
    }
}

#[test]
fn a_fault_quotes_the_commands_as_written() {
    let written = [r#"{"z": 1.5, "a": 1}"#, r#"{"z": 2.5, "a": 1}"#];
    let [Some(Fault::OtherCommand { before, command, .. }), ..] = faults(written[0], written[1]) else {
        panic!("no fault")
    };
    assert_eq!([&before[..], &command[..]], written.map(str::as_bytes));
}
