//! Tests of field inference: an unusual field name must neither cause a false fault nor hide a real one.

use super::builder::{TraceBuilder, assert_correct, judged, renamed, without_numbers};
use super::simulated::trace_of;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use raftglass_raft::{Rules, UpToDate};
use raftglass_trace::{Fault, FaultPlace, Trace, Unread};

/// Overall result of judging a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Summary {
    Right,
    Wrong,
    Inconclusive,
}

fn summarize(text: &str) -> Summary {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let [test] = trace.tests.as_slice() else { panic!("{} tests", trace.tests.len()) };
    let judgement = test.judge();
    match judgement.fault() {
        // The simulated servers have no timers, so liveness faults are ignored.
        Some((_, fault)) if fault.place() != FaultPlace::Liveness => Summary::Wrong,
        _ if test.unread.is_some() || judgement.judged == 0 || judgement.doubt.is_some() => {
            Summary::Inconclusive
        }
        _ => Summary::Right,
    }
}

/// All message fields of Figure 2, plus common extensions.
const FIELDS: [&str; 14] = [
    "Term",
    "CandidateId",
    "LastLogIndex",
    "LastLogTerm",
    "LeaderId",
    "PrevLogIndex",
    "PrevLogTerm",
    "Entries",
    "LeaderCommit",
    "Command",
    "VoteGranted",
    "Success",
    "ConflictIndex",
    "ConflictTerm",
];

fn with_fast_backup(text: &str) -> String {
    text.replace("\"Success\":true", "\"Success\":true,\"ConflictIndex\":-1,\"ConflictTerm\":-1")
        .replace("\"Success\":false", "\"Success\":false,\"ConflictIndex\":1,\"ConflictTerm\":0")
}

#[test]
fn renaming_a_field_never_inverts_the_result() {
    let wrong = Rules { up_to_date: UpToDate::Unchecked, ..Rules::default() };
    let runs: Vec<(String, Summary)> = [(0, Rules::default()), (1, Rules::default()), (2, wrong), (5, wrong)]
        .into_iter()
        .map(|(seed, rules)| with_fast_backup(&trace_of(seed, rules)))
        .map(|text| (text.clone(), summarize(&text)))
        .collect();
    assert!(
        runs.iter().any(|(_, summary)| *summary == Summary::Right)
            && runs.iter().any(|(_, summary)| *summary == Summary::Wrong)
    );
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[7; 32]);
    let mut runner = TestRunner::new_with_rng(Config { cases: 150, ..Config::default() }, rng);
    // Random letters, or a misleading word.
    let name = prop_oneof!["[A-Za-z_]{1,10}", "(Log|Last|Next|My)?(Id|Index|Term|Count|Value|Commit|Ok|Len)"];
    let case = (0..runs.len(), 0..FIELDS.len(), name);
    let outcome = runner.run(&case, |(run, field, name)| {
        let (text, expected) = &runs[run];
        if !FIELDS.contains(&name.as_str()) {
            let got = summarize(&renamed(text, FIELDS[field], &name));
            prop_assert!(
                got == *expected || got == Summary::Inconclusive,
                "{} as {name}: {got:?}, not {expected:?}",
                FIELDS[field]
            );
        }
        Ok(())
    });
    outcome.unwrap_or_else(|why| panic!("{why}"));
}

/// Returns a trace with a double vote.
fn two_votes() -> String {
    let mut lines = TraceBuilder::elected("two votes");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    without_numbers(&lines.text)
}

#[test]
fn names_of_other_programs_are_understood() {
    for names in [
        &[("CandidateId", "Candidate"), ("VoteGranted", "Grant")][..],
        &[("Term", "ElectionTerm")],
        &[("LastLogIndex", "i"), ("LastLogTerm", "l"), ("VoteGranted", "ok")],
        // Kleppmann's lectures.
        &[
            ("Term", "cTerm"),
            ("CandidateId", "cId"),
            ("LastLogIndex", "cLogLength"),
            ("LastLogTerm", "cLogTerm"),
        ],
    ] {
        let text = names.iter().fold(two_votes(), |text, (field, name)| renamed(&text, field, name));
        assert!(matches!(judged(&text).0, Some((_, Fault::Answer { vote: true, .. }))), "{text}");
    }
}

/// etcd's `raft` has a `reject` field instead of a success field.
#[test]
fn result_field_may_be_negated() {
    let mut lines = TraceBuilder::replicated("refused", 2);
    lines.vote(2, 1, 2, (2, 1), (2, true));
    lines.vote(0, 1, 2, (2, 1), (2, false));
    let refused = |text: &str| {
        let text = text.replace("\"VoteGranted\":true", "\"reject\":false");
        text.replace("\"VoteGranted\":false", "\"reject\":true")
            .replace("\"Success\":true", "\"Conflict\":false")
    };
    assert_correct(&refused(&lines.text));
    lines.vote(2, 1, 1, (0, 0), (2, true));
    let expected = judged(&lines.text);
    assert!(expected.0.is_some());
    assert_eq!(judged(&refused(&lines.text)), expected);
}

/// With unambiguous names, frequent violations count as bugs of the implementation.
#[test]
fn clear_names_tolerate_many_violations() {
    let mut lines = TraceBuilder::elected("two leaders");
    for round in 0..8 {
        lines.append((0, 2, 1), (0, 0), &[], 0, (1, true));
        if round % 4 == 0 {
            lines.append((1, 2, 1), (0, 0), &[], 0, (1, true));
        }
    }
    let expected = judged(&lines.text);
    assert!(matches!(expected.0, Some((_, Fault::NotElected { .. } | Fault::SecondLeader { .. }))));
    assert_eq!(judged(&renamed(&lines.text, "LeaderCommit", "LeaderCommitIdx")), expected);
}

#[test]
fn a_named_term_is_recognized_although_most_replies_have_a_later_one() {
    let mut lines = TraceBuilder::replicated("retries", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    for _ in 0..6 {
        lines.append((0, 2, 1), (1, 1), &[], 0, (2, false));
        lines.vote(0, 2, 1, (0, 0), (2, false));
    }
    let with_term =
        |text: &str, fields: &str| text.replace(r#""reply":{"Term":"#, &format!(r#""reply":{{{fields}:"#));
    let correct = lines.text.clone();
    lines.vote(0, 2, 2, (1, 1), (2, true));
    for fields in [r#""ReplyTerm""#, r#""current_term""#, r#""ConflictTerm":0,"FollowerTerm""#] {
        assert_eq!(summarize(&with_term(&correct, fields)), Summary::Right, "{fields}");
        assert_eq!(summarize(&with_term(&lines.text, fields)), Summary::Wrong, "{fields}");
    }
    for fields in [r#""X""#, r#""ConflictTerm""#] {
        assert_eq!(summarize(&with_term(&correct, fields)), Summary::Inconclusive, "{fields}");
    }
}

#[test]
fn from_field_overrides_sender_in_arguments() {
    // The leader's ID is omitted.
    let text = TraceBuilder::replicated("no leader", 2).text.replace("\"LeaderId\":0,", "");
    let text = text.replace("\"way\":100,", "\"way\":100,\"from\":0,");
    assert_eq!(judged(&text), (None, 0), "{text}");
    let text = text.replace("\"PrevLogIndex\"", "\"LeaderId\":2,\"PrevLogIndex\"");
    assert_eq!(judged(&text), (None, 0), "{text}");
}

#[test]
fn the_rpcs_of_the_lectures_are_understood() {
    let mut lines = TraceBuilder::replicated("a heartbeat", 2);
    lines.append((0, 1, 1), (3, 1), &[], 0, (1, true));
    let names = [
        ("PrevLogIndex", "prefixLen"),
        ("PrevLogTerm", "prefixTerm"),
        ("Entries", "suffix"),
        ("LeaderCommit", "commitLength"),
        ("Command", "msg"),
    ];
    let text = names.iter().fold(lines.text, |text, (field, name)| renamed(&text, field, name));
    let text = text.replace("AppendEntries", "LogRequest").replace("RequestVote", "VoteRequest");
    assert!(matches!(judged(&text).0, Some((_, Fault::Answer { vote: false, .. }))), "{text}");
}

#[test]
fn commands_are_compared_whatever_they_are_called() {
    let mut lines = TraceBuilder::elected("another command");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    lines.append((0, 2, 1), (0, 0), &[1], 0, (1, true));
    let (before, last) = lines.text.trim_end().rsplit_once('\n').unwrap();
    let text = format!("{before}\n{}\n", last.replace("\"Command\":1", "\"Command\":2"));
    for entry in ["Content", "Data", "Value", "Qzx"] {
        let text = text.replace("{\"Term\":1,\"Command\"", &format!("{{\"Index\":1,\"Term\":1,\"{entry}\""));
        assert!(matches!(judged(&text).0, Some((_, Fault::ChangedEntry { .. }))), "{text}");
    }
}

#[test]
fn ambiguous_rpc_is_reported_and_not_judged() {
    let mut lines = TraceBuilder::elected("two that could be the vote");
    lines.vote(2, 1, 2, (0, 0), (2, true));
    let text = lines.text.replace("\"VoteGranted\":true", "\"Foo\":true,\"Bar\":false");
    let trace = Trace::read(text.as_bytes()).unwrap();
    let test = &trace.tests[0];
    let Some(Unread::Rpc { name, fields }) = &test.unread else { panic!("{:?}", test.unread) };
    assert_eq!(name, "RequestVote");
    assert_eq!(fields.join(" "), "Term CandidateId LastLogIndex LastLogTerm Foo Bar");
    let judgement = test.judge();
    assert_eq!((judgement.first, judgement.judged, judgement.unsure), (None, 0, 3));
}

#[test]
fn run_without_replies_is_not_judged() {
    let mut lines = TraceBuilder::new("no program");
    lines.apply(0, 1, "5");
    let trace = Trace::read(lines.text.as_bytes()).unwrap();
    assert_eq!(trace.tests[0].unread, Some(Unread::NoAnswer));
}

#[test]
fn a_pre_vote_in_a_request_for_votes_is_no_vote() {
    let mut lines = TraceBuilder::elected("pre-votes");
    let all = lines.text.replace("\"LastLogTerm\":0", "\"LastLogTerm\":0,\"IsPreVote\":false");
    lines.text = String::new();
    lines.vote(2, 1, 2, (0, 0), (1, true));
    lines.vote(0, 1, 2, (0, 0), (1, true));
    let asked = lines.text.replace("\"LastLogTerm\":0", "\"LastLogTerm\":0,\"IsPreVote\":true");
    lines.text = all + &asked;
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    assert_correct(&lines.text);
}

/// Ruby's `json` writes an object with the name of its class, and its fields one level deeper.
#[test]
fn entries_are_read_inside_of_a_wrapper() {
    let wrapped = |text: &str| {
        let entry = r#"{"Term":1,"Command":1}"#;
        assert!(text.contains(entry));
        text.replace(entry, &format!(r#"{{"json_class":"Entry","data":{entry}}}"#))
    };
    let mut lines = TraceBuilder::replicated("Wrapped", 1);
    assert_correct(&wrapped(&lines.text));
    lines.append((0, 1, 1), (1, 1), &[], 0, (1, false));
    assert_eq!(summarize(&wrapped(&lines.text)), Summary::Wrong);
}

#[test]
fn entries_may_be_a_list_inside_of_a_field_of_that_name() {
    let nested = |text: &str| {
        let text = text.replace(r#""Entries":null"#, r#""Entries":[]"#);
        text.replace(r#""Entries":["#, r#""Entries":{"Start":1,"Values":["#).replace("],", "]},")
    };
    let mut lines = TraceBuilder::replicated("Nested", 1);
    assert_correct(&nested(&lines.text));
    lines.append((0, 1, 1), (1, 1), &[], 0, (1, false));
    assert_eq!(summarize(&nested(&lines.text)), Summary::Wrong);
}

#[test]
fn a_fault_that_depends_on_a_guessed_field_is_only_suspected() {
    for (field, paper_name) in
        [("Term", "term"), ("CandidateId", "candidateId"), ("VoteGranted", "voteGranted")]
    {
        let trace = Trace::read(renamed(&two_votes(), field, "q").as_bytes()).unwrap();
        let judgement = trace.tests[0].judge();
        assert_eq!(judgement.first, None, "{field}");
        let (_, fault) = judgement.doubt.expect(field);
        let guesses: Vec<_> =
            trace.tests[0].guesses_behind(&fault).map(|guess| (&*guess.name, guess.paper_name)).collect();
        assert_eq!(guesses, [("q", paper_name)]);
    }
}

#[test]
fn a_term_is_no_result_and_a_sender_is_no_commit_index() {
    let mut lines = TraceBuilder::replicated("a position", 1);
    lines.append((0, 1, 1), (2, 1), &[], 0, (1, true));
    let text = lines.text.replace("\"Success\":true", r#""last_position":{"term":1,"index":1}"#);
    assert_eq!(summarize(&text), Summary::Inconclusive);

    let mut lines = TraceBuilder::replicated("no zeros", 2);
    lines.vote(2, 1, 2, (2, 1), (2, true));
    lines.append((2, 1, 2), (2, 1), &[], 0, (2, true));
    let text =
        lines.text.replace(",\"LeaderCommit\":0", "").replace("\"LeaderId\":2", "\"LeaderId\":2,\"from\":2");
    assert_eq!(summarize(&text), Summary::Right);
}

#[test]
fn a_number_in_a_snapshot_is_its_index_only_if_the_trace_confirms_it() {
    for (field, is_index) in [(r#""Offset":0"#, false), (r#""ChunkIndex":1"#, false), (r#""Offset":4"#, true)]
    {
        let mut lines = TraceBuilder::replicated("snapshot", 1);
        lines.append((0, 2, 1), (1, 1), &[1, 1, 1], 1, (1, true));
        let args = format!(r#"{{"Term":1,"LeaderId":0,{field},"LastIncludedTerm":1}}"#);
        lines.handled(1, "InstallSnapshot", &args, r#"{"Term":1}"#);
        lines.append((0, 1, 1), (4, 1), &[], 4, (1, true));
        assert_eq!(judged(&lines.text).0, None, "{field}");
        lines.append((0, 1, 1), (9, 1), &[], 4, (1, true));
        assert_eq!(judged(&lines.text).0.is_some(), is_index, "{field}");
    }
}
