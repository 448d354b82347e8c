//! Tests that a trace line which cannot be read leaves its test unjudged, unlike one that is cut off, or a print.

use super::builder::TraceBuilder;
use raftglass_trace::{File, LineProblem, TestOutcome, Trace, Unreadable, UnreadableLine, ValueForm};

const VOTE: &str = concat!(
    r#"{"t":1006000,"us":50,"at":1,"rpc":"RequestVote","#,
    r#""args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}"#
);
const APPLY: &str = r#"{"t":1006000,"event":"apply","at":0,"index":1,"command":["é}",{"t":-1.5e3},null]}"#;
const CONNECT: &str = r#"{"t":1007000,"event":"connect","at":1}"#;

/// Returns the outcome and the unreadable line of a correct test that has `line` as its line 7.
fn after_election(line: &str) -> (TestOutcome, Option<UnreadableLine>) {
    let text = TraceBuilder::elected("first").text + line + "\n" + r#"{"t":1008000,"event":"end"}"#;
    let test = Trace::read(text.as_bytes()).expect("a trace").tests.remove(0);
    (test.outcome(&test.judge()), test.unreadable_line)
}

fn mistakes() -> Vec<(String, LineProblem)> {
    let syntax = [
        VOTE.replace("true", "True"),
        VOTE.replace("true}}", "True}"),
        VOTE.replace('"', "'"),
        VOTE.replace('"', "").replace(':', ": "),
        VOTE.replace(r#""RequestVote""#, "RequestVote"),
        VOTE.replace(r#"RequestVote""#, "RequestVote"),
        VOTE.replace("true", "true,"),
        VOTE.replace("true", "true\""),
        VOTE.replace(r#""args":"#, r#""args""#),
        VOTE.replace("1006000", "2026-12-18T10:17:47Z"),
        VOTE.replace("1006000", ""),
        VOTE.replace("50", "None")[..70].to_owned(),
        format!("{{Server 1, Term:1}} {}", VOTE.replace("true", "True")),
        format!("{}{}", &VOTE[..25], VOTE.replace("true", "True")),
        APPLY.replace("null", "None"),
        r#"{"t":1006000,"event":"apply","at":0,"index":1,"command":{Put x 5}}"#.to_owned(),
        r#"{"t":1006000,"event":"apply","at":0,"index":1,"command":[{"t":1}{"t":2}]}"#.to_owned(),
        "{'t': 1006000, 'event': 'crash', 'at': 1}".to_owned(),
        "{'t': 1006000, 'n': 1, 'late': 9000}".to_owned(),
    ];
    let mut mistakes = Vec::from_iter(syntax.map(|line| (line, LineProblem::Syntax)));
    mistakes
        .extend(["\"noon\"", "-1", "null"].map(|time| (VOTE.replace("1006000", time), LineProblem::Time)));
    let (missing, invalid) = (LineProblem::MissingField, LineProblem::InvalidField);
    let with_field = |field: &str| VOTE.replace(r#""us":50"#, field);
    mistakes.extend([
        (VOTE.replace(r#""t":1006000,"#, ""), missing("t", ValueForm::Time)),
        (VOTE.replace(r#""at":1,"#, ""), missing("at", ValueForm::Server)),
        (VOTE.replace(r#""at":1,"rpc""#, r#""method""#), missing("rpc", ValueForm::Text)),
        (VOTE.replace(r#""at":1"#, r#""at":["::1",7001]"#), invalid("at", ValueForm::Server)),
        (with_field(r#""from":["::1",7000]"#), invalid("from", ValueForm::Server)),
        (with_field(r#""us":"40µs""#), invalid("us", ValueForm::Duration)),
        (with_field(r#""instance":"raft-2""#), invalid("instance", ValueForm::Number)),
        (with_field(r#""lost":true"#), invalid("lost", ValueForm::Text)),
        (APPLY.replace(r#""index":1,"#, ""), missing("index", ValueForm::Number)),
        (APPLY.replace("command", "value"), missing("command", ValueForm::Any)),
        (CONNECT.replace(r#""connect""#, "3"), invalid("event", ValueForm::Text)),
        (CONNECT.replace(r#""connect""#, r#""hang","waits":{}"#), invalid("waits", ValueForm::Location)),
        (r#"{"t":1006000,"n":1,"late":"very"}"#.to_owned(), invalid("late", ValueForm::Number)),
    ]);
    mistakes
}

#[test]
fn a_line_with_a_mistake_is_named() {
    for (line, problem) in mistakes() {
        let expected = (TestOutcome::NotJudged, Some(UnreadableLine { line: 7, problem }));
        assert_eq!(after_election(&line), expected, "{line}");
    }
}

#[test]
fn a_file_with_only_such_lines_names_the_first() {
    let cut_off = (VOTE[..VOTE.len() - 1].to_owned(), LineProblem::CutOff);
    for (line, problem) in mistakes().into_iter().chain([cut_off]) {
        let read = File::read(format!("starting\n{line}\n{line}\n").as_bytes());
        assert_eq!(read, Err(Unreadable::Line(UnreadableLine { line: 2, problem })), "{line}");
    }
}

#[test]
fn a_line_may_be_cut_off_anywhere() {
    for line in [VOTE, APPLY] {
        for (length, _) in line.char_indices() {
            let (beginning, rest) = line.split_at(length);
            for after in
                ["", CONNECT, &format!("{CONNECT}\n{rest}"), &CONNECT[..15], "S1: now {Term:2 Log:[]}"]
            {
                let text = format!("{beginning}{after}\n");
                assert_eq!(after_election(&text), (TestOutcome::Ok, None), "{text}");
            }
        }
    }
}

#[test]
fn prints_with_braces_are_no_trace_lines() {
    for line in [
        "S1 got {Term:1 CandidateId:0} at: 5, rpc: RequestVote, t: 3",
        "{'t': 5, 'role': 'leader', 'voted': True}",
        "{'event': 'start', 'id': 1}",
        r#"{"t": 5, "event": "tick", "at": 1, "leader": True}"#,
        "&{rpc:AppendEntries args:{Term:1} n:3}",
        "}{ é: {{",
        r#"{"level":"info","event":"start","name":"raft"}"#,
        r#"{"msg":"send","args":{"Term":1},"n":2}"#,
        r#"{"event":{"type":"tick"},"at":2}"#,
        &format!("{{Term:1}} {CONNECT}"),
    ] {
        assert_eq!(after_election(line), (TestOutcome::Ok, None), "{line}");
    }
}

/// The hook writes any index that a Raft puts on `applyCh`, and its user cannot change those lines.
#[test]
fn a_negative_index_is_no_mistake_in_the_trace() {
    for event in ["apply", "apply-snapshot"] {
        let line = APPLY.replace("apply", event).replace(r#""index":1"#, r#""index":-1"#);
        assert_eq!(after_election(&line), (TestOutcome::Ok, None), "{line}");
    }
}

#[test]
fn a_proven_fault_remains_wrong() {
    let mut lines = TraceBuilder::elected("two votes");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    lines.line(r#""event":"end","failed":False"#);
    let test = &Trace::read(lines.text.as_bytes()).expect("a trace").tests[0];
    assert_eq!((test.outcome(&test.judge()), test.unreadable_line.is_some()), (TestOutcome::Wrong, true));
}

#[test]
fn only_the_tests_around_the_line_are_affected() {
    let mut test = TraceBuilder::elected("one of three");
    test.end(false);
    let length = test.count();
    let text =
        String::from_iter((1..4).map(|second| test.text.replace(r#""t":1"#, &format!(r#""t":{second}"#))));
    for position in 0..=3 * length {
        let mut lines = Vec::from_iter(text.lines());
        lines.insert(position, "{'t': 1, 'event': 'save', 'at': 1}");
        let tests = Trace::read(lines.join("\n").as_bytes()).expect("a trace").tests;
        let affected = Vec::from_iter(tests.iter().map(|test| test.unreadable_line.is_some()));
        let expected = [0, 1, 2].map(|index| (index * length..=(index + 1) * length).contains(&position));
        assert_eq!(affected, expected, "{position}");
    }
}

/// Scanning the rest of the line again for each object would take minutes.
#[test]
fn many_unclosed_objects_in_one_line_are_read_quickly() {
    for object in [&VOTE[..48], "{a: ", "{a:1}"] {
        assert_eq!(after_election(&object.repeat(100_000)).0, TestOutcome::Ok, "{object}");
    }
}
