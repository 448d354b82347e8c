//! Whatever the fields of a program are called: nobody is accused because of a name, and no mistake is hidden by one.

use super::lines::{Lines, assert_right, judged, renamed, without_numbers};
use super::simulated::trace_of;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use raftglass_raft::{Rules, UpToDate};
use raftglass_trace::{Fault, FaultPlace, Trace, Unread};

/// What is said of a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Said {
    Right,
    Wrong,
    Nothing,
}

fn said(text: &str) -> Said {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let [test] = trace.tests.as_slice() else { panic!("{} tests", trace.tests.len()) };
    let judgement = test.judge();
    match judgement.fault() {
        // The servers of these runs have no clocks.
        Some((_, fault)) if fault.shown() != FaultPlace::Liveness => Said::Wrong,
        _ if test.unread.is_some() || judgement.judged == 0 || judgement.doubt.is_some() => Said::Nothing,
        _ => Said::Right,
    }
}

/// Every field of the messages, with what programs add to them.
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
fn no_name_makes_a_right_run_wrong_or_a_wrong_one_right() {
    let wrong = Rules { up_to_date: UpToDate::Unchecked, ..Rules::default() };
    let runs: Vec<(String, Said)> = [(0, Rules::default()), (1, Rules::default()), (2, wrong), (5, wrong)]
        .into_iter()
        .map(|(seed, rules)| with_fast_backup(&trace_of(seed, rules)))
        .map(|text| (text.clone(), said(&text)))
        .collect();
    assert!(
        runs.iter().any(|(_, said)| *said == Said::Right)
            && runs.iter().any(|(_, said)| *said == Said::Wrong)
    );
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[7; 32]);
    let mut runner = TestRunner::new_with_rng(Config { cases: 150, ..Config::default() }, rng);
    // Any letters, or a word that means something else.
    let name = prop_oneof!["[A-Za-z_]{1,10}", "(Log|Last|Next|My)?(Id|Index|Term|Count|Value|Commit|Ok|Len)"];
    let case = (0..runs.len(), 0..FIELDS.len(), name);
    let outcome = runner.run(&case, |(run, field, name)| {
        let (text, expected) = &runs[run];
        if !FIELDS.contains(&name.as_str()) {
            let got = said(&renamed(text, FIELDS[field], &name));
            prop_assert!(
                got == *expected || got == Said::Nothing,
                "{} as {name}: {got:?}, not {expected:?}",
                FIELDS[field]
            );
        }
        Ok(())
    });
    outcome.unwrap_or_else(|why| panic!("{why}"));
}

/// A second vote in one term.
fn two_votes() -> String {
    let mut lines = Lines::elected("two votes");
    lines.vote(2, 1, 1, (0, 0), (1, true));
    without_numbers(&lines.text)
}

#[test]
fn names_of_other_programs_are_understood() {
    for names in [
        &[("CandidateId", "Candidate"), ("VoteGranted", "Grant")][..],
        &[("Term", "ElectionTerm")],
        &[
            ("Term", "t"),
            ("CandidateId", "c"),
            ("LastLogIndex", "i"),
            ("LastLogTerm", "l"),
            ("VoteGranted", "g"),
        ],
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

/// etcd's `raft` says whether something is refused.
#[test]
fn a_reply_may_say_that_it_refuses() {
    let mut lines = Lines::replicated("refused", 2);
    lines.vote(2, 1, 2, (2, 1), (2, true));
    lines.vote(0, 1, 2, (2, 1), (2, false));
    let refused = |text: &str| {
        let text = text.replace("\"VoteGranted\":true", "\"reject\":false");
        text.replace("\"VoteGranted\":false", "\"reject\":true")
            .replace("\"Success\":true", "\"Conflict\":false")
    };
    assert_right(&refused(&lines.text));
    lines.vote(2, 1, 1, (0, 0), (2, true));
    let expected = judged(&lines.text);
    assert!(expected.0.is_some());
    assert_eq!(judged(&refused(&lines.text)), expected);
}

/// Where names are clear, mistakes are the program's, however many there are.
#[test]
fn many_mistakes_do_not_hide_what_names_say() {
    let mut lines = Lines::elected("two leaders");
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
fn the_network_may_tell_who_asks() {
    // Nobody fills in who leads.
    let text = Lines::replicated("no leader", 2).text.replace("\"LeaderId\":0,", "");
    let text = text.replace("\"way\":100,", "\"way\":100,\"from\":0,");
    assert_eq!(judged(&text), (None, 0), "{text}");
    let text = text.replace("\"PrevLogIndex\"", "\"LeaderId\":2,\"PrevLogIndex\"");
    assert_eq!(judged(&text), (None, 0), "{text}");
}

#[test]
fn the_rpcs_of_the_lectures_are_understood() {
    let mut lines = Lines::replicated("a heartbeat", 2);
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
    let mut lines = Lines::elected("another command");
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
fn what_is_not_understood_is_named_and_not_called_right() {
    let mut lines = Lines::elected("two that could be the vote");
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
fn a_test_without_answers_is_not_right() {
    let mut lines = Lines::new("no program");
    lines.apply(0, 1, "5");
    let trace = Trace::read(lines.text.as_bytes()).unwrap();
    assert_eq!(trace.tests[0].unread, Some(Unread::NoAnswer));
}

#[test]
fn a_pre_vote_in_a_request_for_votes_is_no_vote() {
    let mut lines = Lines::elected("pre-votes");
    let all = lines.text.replace("\"LastLogTerm\":0", "\"LastLogTerm\":0,\"IsPreVote\":false");
    lines.text = String::new();
    lines.vote(2, 1, 2, (0, 0), (1, true));
    lines.vote(0, 1, 2, (0, 0), (1, true));
    let asked = lines.text.replace("\"LastLogTerm\":0", "\"LastLogTerm\":0,\"IsPreVote\":true");
    lines.text = all + &asked;
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    assert_right(&lines.text);
}

/// Ruby's `json` writes an object with the name of its class, and its fields one level deeper.
#[test]
fn entries_are_read_inside_of_a_wrapper() {
    let wrapped = |text: &str| {
        let entry = r#"{"Term":1,"Command":1}"#;
        assert!(text.contains(entry));
        text.replace(entry, &format!(r#"{{"json_class":"Entry","data":{entry}}}"#))
    };
    let mut lines = Lines::replicated("Wrapped", 1);
    assert_right(&wrapped(&lines.text));
    lines.append((0, 1, 1), (1, 1), &[], 0, (1, false));
    assert_eq!(said(&wrapped(&lines.text)), Said::Wrong);
}

#[test]
fn entries_may_be_a_list_inside_of_a_field_of_that_name() {
    let nested = |text: &str| {
        let text = text.replace(r#""Entries":null"#, r#""Entries":[]"#);
        text.replace(r#""Entries":["#, r#""Entries":{"Start":1,"Values":["#).replace("],", "]},")
    };
    let mut lines = Lines::replicated("Nested", 1);
    assert_right(&nested(&lines.text));
    lines.append((0, 1, 1), (1, 1), &[], 0, (1, false));
    assert_eq!(said(&nested(&lines.text)), Said::Wrong);
}
