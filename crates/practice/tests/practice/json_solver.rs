//! Tests that the solver for JSON questions agrees with the questions' authors and with the generator.

use super::questions::questions;
use raftglass_exam::{Solved, json, solve};
use raftglass_practice::Kind;

/// Questions from university exams, each with an answer that was worked out by hand.
const REFERENCE: &str = include_str!("reference.jsonl");

fn solved(text: &str) -> Vec<Solved> {
    let all = solve(text.as_bytes()).unwrap_or_else(|error| panic!("{error}\n{text}"));
    all.into_iter().map(|one| one.unwrap_or_else(|error| panic!("{error}\n{text:.400}"))).collect()
}

#[test]
fn worked_examples_have_the_answers_of_their_authors() {
    for line in REFERENCE.lines() {
        let [one] = &solved(line)[..] else { panic!("one question: {line}") };
        assert_eq!(one.wrong, None, "{one:#?}\n{line}");
        assert!(!one.reason.sentence.is_empty(), "{line}");
    }
}

/// S1 and S2 share entry 4 of term 2 but differ at entry 3.
#[test]
fn reports_impossible_state() {
    let ask = |other: &str| {
        let text =
            format!(r#"{{"question":"Who can win?","servers":{{"S1":[1,1,1,2],"S2":{other},"S3":[1]}}}}"#);
        solved(&text)[0].reason.sentence.clone()
    };
    assert!(
        ask("[1,1,2,2]").starts_with("The logs shown cannot exist together: 1 1 2 2."),
        "{}",
        ask("[1,1,2,2]")
    );
    assert!(ask("[1,1,1,2,2]").starts_with("The votes"));
}

/// S1 leads term 3 and has committed four entries, so a majority and the leader of term 4 must have them.
#[test]
fn reports_state_that_contradicts_commit_index() {
    let leader = r#"{"id":"S1","leader":true,"term":3,"log":[1,1,2,2,3],"commit":4}"#;
    let logs = format!(
        r#"{{"question":"Which logs can a follower have?","servers":[{leader}],"options":["1 1 4","1 1 2 2","1 1 2 2 4"]}}"#
    );
    let one = &solved(&logs)[0];
    assert_eq!(one.answer, "B. 1 1 2 2; C. 1 1 2 2 4");
    let explanation = "S1 has committed entry 3, so the leader of term 4 had the same entry.";
    assert!(one.reason.sentence.contains(explanation), "{one:#?}");

    let ask = |question: &str, second: &str, third: &str| {
        let servers = format!(r#"[{leader},{{"id":"S2","log":{second}}},{{"id":"S3","log":{third}}}]"#);
        solved(&format!(r#"{{"question":"{question}","servers":{servers}}}"#)).remove(0)
    };
    let one = ask("Who can win?", "[1,1,4]", "[1,1,2,2]");
    assert!(one.reason.sentence.starts_with("The logs shown cannot exist together: 1 1 4."), "{one:#?}");
    assert!(one.reason.sentence.contains(explanation), "{one:#?}");
    let one = ask("Who can win?", "[1,1,2]", "[1,1]");
    assert!(one.reason.sentence.starts_with("The logs shown contradict S1's commitIndex, 4:"), "{one:#?}");
    assert!(ask("Who can win?", "[1,1,2]", "[1,1,2,2]").reason.sentence.starts_with("The votes"));
    assert_eq!(ask("Are these logs possible?", "[1,1]", "[1,1]").answer, "No");
    assert_eq!(ask("Are these logs possible?", "[1,1]", "[1,1,2,2]").answer, "Yes");
}

/// The answer depends on the leader's commitIndex at its election, which only the first question states.
#[test]
fn reports_assumed_commit_index() {
    let ask = |known: &str| {
        let servers = r#"{"S1":[1,2,2,4],"S2":[1,2,2],"S3":[1],"S4":[1,2,2],"S5":[1]}"#;
        let text = format!(
            r#"{{"question":"S1 leads term 4. What is its commitIndex?",{known}"servers":{servers}}}"#
        );
        solved(&text).remove(0)
    };
    let assumed = "The question does not say what S1's commitIndex was when it was elected. 3 is assumed";
    let (given, unknown) = (ask(r#""commitIndexBefore":1,"#), ask(""));
    assert_eq!((&*given.answer, &*unknown.answer), ("1", "3"));
    assert!(!given.reason.sentence.contains("assumed"), "{given:#?}");
    assert!(unknown.reason.sentence.contains(assumed), "{unknown:#?}");
}

#[test]
fn reports_wrong_answer_in_file() {
    let changed = [
        ("\"answer\":4}", "\"answer\":3}"),
        ("\"right\":true", "\"right\":false"),
        ("\"answer\":\"no\"", "\"answer\":\"yes\""),
    ];
    for (right, wrong) in changed {
        for line in REFERENCE.lines().filter(|line| line.contains(right)) {
            let one = &solved(&line.replace(right, wrong))[0];
            assert!(one.wrong.is_some(), "{one:#?}\n{line}");
        }
    }
}

/// The solver must use only the state shown, so the marks are removed from the options.
#[test]
fn solves_generated_questions_correctly() {
    for kind in Kind::ALL {
        for question in questions(*kind).take(24) {
            let written = json(&question);
            let asked = written.replace(",\"right\":true", "").replace(",\"right\":false", "");
            let (with, without) = (&solved(&written)[0], &solved(&asked)[0]);
            assert_eq!(with.wrong, None, "{with:#?}\n{written}");
            let is_impossible =
                ["cannot exist together", "contradict S"].map(|words| with.reason.sentence.contains(words));
            assert_eq!(is_impossible, [false; 2], "{with:#?}\n{written}");
            assert_eq!(with.answer, without.answer, "{written}");
            let again = &solved(&with.json)[0];
            assert_eq!((&again.answer, &again.wrong), (&with.answer, &None), "{}", with.json);
        }
    }
}

#[test]
fn accepts_common_file_formats_and_encodings() {
    let lines: Vec<&str> = REFERENCE.lines().take(3).collect();
    let expected: Vec<String> = solved(&lines.join("\n")).into_iter().map(|one| one.answer).collect();
    let array = format!("[{}]", lines.join(","));
    let spread = array.replace(",\"", ",\n  \"").replace("}", "}\n");
    let forms = [
        array.clone(),
        format!("{{\"questions\": {array}}}"),
        format!("\u{feff}{}", spread.replace('\n', "\r\n")),
        array.replace("]}]", "]},\n// the end\n]").replace('"', "”"),
        format!("\n{}\n\n", lines.join("\n\n")),
    ];
    for form in forms {
        let answers: Vec<String> = solved(&form).into_iter().map(|one| one.answer).collect();
        assert_eq!(answers, expected, "{form}");
    }
    let wide: Vec<u8> = array.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(solve(&[&[0xff, 0xfe], &wide[..]].concat()).expect("UTF-16").len(), 3);
}

#[test]
fn reports_missing_or_invalid_input() {
    let one = |text: &str| solve(text.as_bytes()).map(|mut all| all.remove(0).map(|one| one.answer));
    for (text, message) in [
        ("", "This file contains no questions."),
        ("{\"kind\":\"elected\",\n\"servers\" []}", "Line 2 is not valid JSON."),
        ("\"elected\"", "Line 1 is not valid JSON."),
    ] {
        assert_eq!(one(text), Err(message.to_owned()), "{text}");
    }
    for (text, message) in [
        (r#"{"kind":"elected"}"#, "“servers” is missing."),
        (r#"{"kind":"elections"}"#, "Unknown question kind “elections”."),
        (r#"{"kind":"elected","servers":[{"id":"S1"}]}"#, "“log” is missing for S1"),
        (r#"{"kind":"elected","servers":{"S1":"x"}}"#, "The log of S1 must be a list of terms"),
        (r#"{"kind":"elected","servers":{"S1":[1],"s1":[1]}}"#, "Two servers have the name s1."),
        (r#"{"kind":"committed","question":"commitIndex?","servers":{"S1":[1]}}"#, "“leader” is missing."),
        (
            r#"{"kind":"story","question":"What is in the logs?"}"#,
            "Questions of the kind “story” are supported only",
        ),
        (r#"{"servers":{"S1":[1]}}"#, "Cannot determine the kind of question."),
        (
            r#"{"question":"S2 leads. What is in S1's log then?","servers":{"S1":[1],"S2":[1,2]}}"#,
            "Cannot determine the kind of question.",
        ),
        (
            r#"{"question":"Who can win?","servers":{"S1":[1],"S2":[1,2]},"answer":"3 3 5"}"#,
            "The question is ambiguous: the computed answer is “S2”",
        ),
        (
            r#"{"question":"A nextIndex is corrupted. Is that safe?","answer":"yes"}"#,
            "This question has no cluster state",
        ),
        (
            r#"{"question":"What is the highest index that can be committed?","servers":{"S1":[1]}}"#,
            "“Can be committed” is ambiguous.",
        ),
        (
            r#"{"question":"Who can win?","servers":[{"id":"S1","log":[1],"commit":2}]}"#,
            "The commitIndex of S1 is 2, but its log ends at index 1.",
        ),
        (
            r#"{"kind":"elected","servers":{"S1":[1]},"options":["the best one"]}"#,
            "Option A cannot be judged",
        ),
        (
            r#"{"kind":"message","servers":{"S1":[1]},"question":"AppendEntries, term 1"}"#,
            "The message has no “prevLogIndex”.",
        ),
    ] {
        let found = one(text).expect("the file is valid JSON").expect_err(text);
        assert!(found.starts_with(message), "{text}: {found}");
    }
}
