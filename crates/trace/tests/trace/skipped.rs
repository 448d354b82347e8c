//! Tests that every skipped line is counted.

use super::builder::TraceBuilder;
use raftglass_trace::{Skipped, Trace};

fn read_after_election(lines: &str) -> Trace {
    Trace::read((TraceBuilder::elected("first").text + lines).as_bytes()).expect("a trace")
}

#[test]
fn a_malformed_line_weakens_its_test_like_a_torn_one() {
    let torn = read_after_election(r#"{"t":1006000,"ev"#);
    for line in [
        r#"{"t":1006000,"event":"save"}"#,
        r#"{"event":"save","at":1}"#,
        r#"{"t":"noon","event":"start","at":1}"#,
        r#"{"t":1006000,"event":"crash","at":null}"#,
        r#"{"t":1006000,"event":"apply","at":1,"index":-1,"command":1}"#,
        r#"{"t":-1,"at":1,"rpc":"RequestVote","args":{}}"#,
        r#"{"t":1006000,"at":1,"args":{}}"#,
        r#"{"t":1006000,"n":1,"late":"very"}"#,
    ] {
        let mut trace = read_after_election(line);
        trace.tests[0].unreadable_line = None;
        assert_eq!((trace.skipped.malformed, trace.other_lines), (1, 0), "{line}");
        assert_eq!(trace.tests, torn.tests, "{line}");
    }
}

#[test]
fn other_skipped_lines_are_counted_by_reason() {
    let none = Skipped::default();
    let end = r#"{"t":1006000,"event":"end"}"#;
    let between = r#"{"t":1007000,"event":"save","at":1} {"t":1008000,"event":"start","at":1}"#;
    for (lines, expected) in [
        (r#"{"t":1006000,"message":"hello"}"#, none),
        (r#"{"t":1006000,"event":"tick","at":1}"#, Skipped { unknown_events: 1, ..none }),
        (r#"{"t":1006000,"event":"step","at":9}"#, Skipped { steps: 1, ..none }),
        (r#"{"t":1006000,"event":"save","at":1,"group":2}"#, Skipped { outside_tests: 1, ..none }),
        (&format!("{end}\n{between}"), Skipped { outside_tests: 1, ..none }),
        (&format!(r#"{end} {{"t":1007000,"event":"test","name":"x"}}"#), Skipped { empty_tests: 1, ..none }),
    ] {
        let trace = read_after_election(lines);
        assert_eq!((trace.skipped, trace.tests[0].torn), (expected, 0), "{lines}");
    }
}

#[test]
fn damaged_lines_of_etcd_are_gaps() {
    let start = r#"{"event":{"name":"InitState","nid":"1","state":{"term":0,"commit":0},"log":0}}"#;
    let text = [start, &start.replace("term", "x"), &start[..50]].join("\n");
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    assert_eq!((trace.skipped.malformed, trace.torn, trace.tests[0].gaps.len()), (1, 1, 2));
    let first_unreadable =
        |text: &str| Trace::read(text.as_bytes()).expect("a trace").tests[0].unreadable_line;
    assert_eq!(first_unreadable(&text).map(|it| it.line), Some(2));
    assert_eq!(first_unreadable(&[start, &start[..50]].join("\n")), None);
    assert!(first_unreadable(&[start, &start.replace(":0,", ":None,")].join("\n")).is_some());
}
