//! Tests which JSON lines are calls, and that a program's own lines change nothing but line numbers.

use super::builder::{TraceBuilder, judged};
use raftglass_trace::{LineProblem, Test, TestOutcome, Trace, Unreadable, UnreadableLine, ValueForm};
use std::fs;
use std::io::Read;
use std::path::Path;

/// Lines of JSON loggers, with keys that the format has too, and times from several clocks.
const OWN_LINES: [&str; 18] = [
    r#"{"time":"2027-01-15T08:00:00.301301Z","level":"debug","msg":"sent","rpc":"AppendEntries","peer":3}"#,
    r#"{"ts":1800000000,"rpc":"AppendEntries"}"#,
    r#"{"t":1800000000,"rpc":"RequestVote","from":1,"to":"server-2-1","n":1,"term":9}"#,
    r#"{"t":17,"msg":"tick","run":"other","group":5}"#,
    r#"{"t":"noon","rpc":"RequestVote","us":"40µs","instance":"raft-2"}"#,
    r#"{"timestamp":"2020-01-01T00:00:00Z","rpc":"AppendEntries","request":"4f2a","lost":0}"#,
    r#"{"event":"sent","rpc":"AppendEntries","timestamp":"2027-01-15T08:00:00Z"}"#,
    r#"{"t":1.5,"event":"tick","at":1,"n":3,"late":true}"#,
    r#"{"t":1800000000000,"event":null,"rpc":"","at":0,"args":null,"reply":null,"msg":"hello"}"#,
    r#"{"level":"info","event":"start","name":"raft"}"#,
    r#"{"t":5,"event":"snapshot","msg":"not yet"}"#,
    r#"{"level":"info","message":"http","request":{"method":"PUT"},"response":{"status":200}}"#,
    r#"{"t":"2027-01-15T08:00:00.301Z","lvl":"info","msg":"http","req":{"method":"GET"}}"#,
    r#"{"time":"2027-01-15T08:00:00Z","msg":"stats","n":100,"late":3}"#,
    r#"{"time":"2027-01-15T08:00:00Z","msg":"Put","args":{"Key":"a"},"reply":{"Err":"OK"}}"#,
    r#"DEBUG got {"rpc":"RequestVote","args":{"term":1}}"#,
    r#"{"t":7,"at":2,"event":"received","rpc":"RequestVote","args":{"term":1,"candidateId":1},"reply":null}"#,
    "{'t': 5, 'rpc': 'AppendEntries', 'at': 1}",
];
/// An own line that resembles the line of a handler, so that it counts in a file without any call.
const WITH_RECEIVER: &str = r#"{"t":1800000000,"at":2,"rpc":"AppendEntries","msg":"received"}"#;
/// Number of lines up to which a fixture gets a single line in each place, and not only in all places at once.
const MAX_LINES_FOR_EACH_PLACE: usize = 20;

fn fixtures() -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests");
    let files = ["fixtures/traces", "released"].map(|folder| fs::read_dir(root.join(folder)).unwrap());
    let read = |path: &Path| {
        let (bytes, mut text) = (fs::read(path).ok()?, String::new());
        match path.extension()?.to_str()? {
            "jsonl" | "trace" => text = String::from_utf8(bytes).unwrap(),
            "gz" => _ = flate2::read::GzDecoder::new(&bytes[..]).read_to_string(&mut text).unwrap(),
            _ => return None,
        }
        Some((path.display().to_string(), text))
    };
    files.into_iter().flatten().filter_map(|file| read(&file.unwrap().path())).collect()
}

/// Reads `lines` with a line of `inserted` before each and after the last, and returns all that a verdict depends on.
fn read_with<'a>(lines: &[&'a str], inserted: impl Fn(usize) -> &'a str) -> Result<Vec<Test>, Unreadable> {
    let pairs = lines.iter().chain(&[""]).enumerate().flat_map(|(place, line)| [inserted(place), *line]);
    Trace::read(Vec::from_iter(pairs).join("\n").as_bytes()).map(|trace| trace.tests)
}

/// Blank lines take the other places, so that even the line numbers must be equal.
#[test]
fn own_lines_change_no_fixture() {
    let fixtures = fixtures();
    assert!(fixtures.len() > 70);
    for (name, text) in fixtures {
        let lines = Vec::from_iter(text.lines());
        let mut own = OWN_LINES.to_vec();
        own.extend(text.contains(r#""args""#).then_some(WITH_RECEIVER));
        let expected = read_with(&lines, |_| "");
        assert!(read_with(&lines, |place| own[place % own.len()]) == expected, "{name}");
        if lines.len() > MAX_LINES_FOR_EACH_PLACE {
            continue;
        }
        for line in &own {
            assert!(read_with(&lines, |_| line) == expected, "{name}: {line}");
        }
        for only in 0..=lines.len() {
            let line = own[only % own.len()];
            let read = read_with(&lines, |place| if place == only { line } else { "" });
            assert!(read == expected, "{name}, after line {only}: {line}");
        }
    }
}

fn second_vote() -> TraceBuilder {
    let mut lines = TraceBuilder::elected("two votes");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    lines
}

#[test]
fn a_line_with_arguments_and_a_reply_is_a_call_despite_its_unused_fields() {
    let text = second_vote().text;
    let expected = judged(&text);
    assert!(expected.0.is_some());
    for fields in [
        r#""event":"""#,
        r#""event":null"#,
        r#""event":0"#,
        r#""late":0,"lost":"","from":"","instance":null"#,
    ] {
        assert_eq!(judged(&text.replace(r#""rpc":"#, &format!(r#"{fields},"rpc":"#))), expected, "{fields}");
    }
}

#[test]
fn the_request_of_an_unknown_event_is_counted_and_not_taken_for_an_empty_reply() {
    let mut lines = TraceBuilder::elected("logs what it sends");
    lines.line(r#""event":"send","at":0,"rpc":"RequestVote","args":{"Term":2,"CandidateId":1}"#);
    lines.text += r#"{"msg":"starting","args":["--id","1"]}"#;
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    assert_eq!(
        (trace.skipped.unknown_events, trace.skipped.malformed, trace.first_malformed),
        (1, 1, Some(8))
    );
    assert_eq!(judged(&lines.text), (None, 0));
}

#[test]
fn calls_without_arguments_are_not_taken_for_a_test_without_messages() {
    let mut lines = second_vote();
    lines.end(false);
    let text = lines.text.replace(r#""args""#, r#""params""#).replace(r#""reply""#, r#""result""#);
    let problem = LineProblem::MissingField("args", ValueForm::Message);
    let test = &Trace::read(text.as_bytes()).expect("a trace").tests[0];
    let expected = (TestOutcome::NotJudged, Some(UnreadableLine { line: 5, problem }));
    assert_eq!((test.outcome(&test.judge()), test.unreadable_line), expected);
    let only_calls = String::from_iter(text.split_inclusive('\n').filter(|line| line.contains("params")));
    assert_eq!(
        Trace::read(only_calls.as_bytes()),
        Err(Unreadable::Line(UnreadableLine { line: 1, problem }))
    );
}

#[test]
fn an_rpc_whose_calls_all_lack_arguments_is_not_skipped_beside_another() {
    let mut lines = TraceBuilder::elected("one RPC has other names");
    let args = r#"{"Term":1,"LeaderId":0,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[],"LeaderCommit":0}"#;
    lines.line(&format!(r#""at":2,"rpc":"Append","params":{args},"result":{{"Term":1,"Success":false}}"#));
    lines.end(false);
    let test = &Trace::read(lines.text.as_bytes()).expect("a trace").tests[0];
    assert_eq!(test.outcome(&test.judge()), TestOutcome::NotJudged);
}
