//! Tests that the solver for JSON questions agrees with the questions' authors and with the generator.

use super::questions::{questions, with_seeds};
use raftglass_exam::{Solved, json, solve};
use raftglass_practice::{Question, QuestionKind, Seed};
use raftglass_text::{Language, set_language};

/// Questions from university exams, each with an answer that was worked out by hand.
const REFERENCE: &str = include_str!("reference.jsonl");

/// Returns `count` questions of the first generator version, and as many of the newest.
fn oldest_and_newest(kind: QuestionKind, count: u64) -> impl Iterator<Item = Question> {
    with_seeds(kind, (0..count).filter_map(Seed::new).chain((0..count).map(Seed::newest)))
}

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
    for kind in QuestionKind::ALL {
        for question in oldest_and_newest(*kind, 24) {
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

/// Exports are in the language of the user.
#[test]
fn solves_questions_generated_in_chinese() {
    set_language(Language::Chinese.catalogue());
    for kind in QuestionKind::ALL {
        for question in oldest_and_newest(*kind, 12) {
            assert_eq!(solved(&json(&question))[0].wrong, None);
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
            "These words were not understood: “in S1's log then”.",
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

const SERVERS: &str = r#""servers":{"S1":[1,2],"S2":[1,1,1],"S3":[1]}"#;
const WITH_LEADER: &str = r#""servers":{"S1":{"log":[1,2,2],"leader":true},"S2":[1,2],"S3":[1]}"#;

fn answer(fields: &str) -> Result<String, String> {
    solve(format!("{{{fields}}}").as_bytes()).expect("the file is valid JSON").remove(0).map(|one| one.answer)
}

#[test]
fn refusal_names_the_words_and_shows_a_form_that_can_be_solved() {
    let elected = r#"{"kind": "elected", "servers""#;
    for (question, servers, words, form) in [
        ("Which servers cannot become the next leader?", SERVERS, "cannot become the next leader", elected),
        (
            "The network separates S1 from S2. Who can win while it lasts?",
            SERVERS,
            "network separates S1 from S2 … while it lasts",
            elected,
        ),
        ("Which servers do not vote for S2?", SERVERS, "do not vote for S2", r#""candidate": "S2""#),
        ("Which entries are not yet committed?", WITH_LEADER, "not yet committed", r#""kind": "committed""#),
        (
            "What is nextIndex for S3 after a refusal?",
            WITH_LEADER,
            "after a refusal",
            r#""asks": "nextIndex", "leader": "S1", "follower": "S3""#,
        ),
        ("Select the following servers.", SERVERS, "Select the following servers", r#""kind""#),
        ("Who can win if 2 crash?", SERVERS, "crash", elected),
        ("谁不能当选？", SERVERS, "不能当选", elected),
    ] {
        let refusal = answer(&format!(r#""question":"{question}",{servers}"#)).expect_err(question);
        assert!(refusal.starts_with(&format!("These words were not understood: “{words}”.")), "{refusal}");
        assert!(refusal.contains(form), "{refusal}");
        solved(&refusal[refusal.find('{').expect("a form")..]);
    }
}

/// No word is passed over, wherever it is in a question or in an option.
#[test]
fn refuses_worked_examples_with_any_word_inserted() {
    for line in REFERENCE.lines() {
        let starts = ["\"question\":\"", "\"text\":\""].map(|name| line.match_indices(name));
        for start in starts.into_iter().flatten().map(|(at, name)| at + name.len()) {
            let end = start + line[start..].find('"').expect("the string ends");
            for at in (start..=end).filter(|at| [start, end].contains(at) || line[*at..].starts_with(' ')) {
                let changed = format!("{} except {}", &line[..at], &line[at..]);
                assert!(solve(changed.as_bytes()).expect("valid JSON")[0].is_err(), "{changed}");
            }
        }
    }
}

#[test]
fn refuses_known_conditions_that_it_cannot_take_into_account() {
    for (question, servers, condition) in [
        ("S4 is down. Who can win?", SERVERS, "S4 is down"),
        ("There are five servers. Who can win?", SERVERS, "There are five servers"),
        ("S2 starts an election. Who can win?", SERVERS, "S2 starts an election"),
        ("Who can win? Who votes for S1?", SERVERS, "Who votes for S1"),
        ("The leader has crashed. Who can win?", SERVERS, "The leader has crashed"),
        ("S2 is the leader. Which entries are committed?", WITH_LEADER, "S2 is the leader"),
        ("What is the commitIndex of S2?", WITH_LEADER, "What is the commitIndex of S2"),
        ("S3 has confirmed entry 2. What is the commitIndex?", WITH_LEADER, "S3 has confirmed entry 2"),
        (
            "S1 could not reach S2 for a while. What is committed?",
            WITH_LEADER,
            "S1 could not reach S2 for a while",
        ),
        ("Its nextIndex for S3 is 2. How often does S3 refuse?", WITH_LEADER, "Its nextIndex for S3 is 2"),
    ] {
        let refusal = answer(&format!(r#""question":"{question}",{servers}"#)).expect_err(question);
        assert!(refusal.starts_with(&format!("“{condition}” cannot be taken into account")), "{refusal}");
        assert!(refusal.contains(r#"{"kind": "#), "{refusal}");
    }
}

#[test]
fn refuses_fields_and_options_that_it_does_not_account_for() {
    for (fields, named) in [
        (r#""partition":[["S1"],["S2","S3"]]"#, r#""partition": [["S1"],["S2","S3"]]"#),
        (r#""assumptions":"Pre-vote is on.""#, "Pre-vote is on"),
        (r#""question":"Which servers cannot win?""#, "cannot win"),
        (r#""question":"Which entries are committed?""#, r#""kind": "elected""#),
        (r#""story":["S1 is cut off."]"#, "S1 is cut off"),
        (r#""asks":"losers""#, "losers"),
        (r#""delay":10"#, r#""delay": 10"#),
        (r#""crashed":["S1"]"#, r#""crashed": ["S1"]"#),
        (r#""options":["all except S3","S3"]"#, "all except S3"),
        (r#""options":["S1","S2"],"answer":"the first""#, "the first"),
    ] {
        let refusal = answer(&format!(r#""kind":"elected",{SERVERS},{fields}"#)).expect_err(fields);
        assert!(refusal.contains(named), "{refusal}");
    }
    for (fields, named) in [
        (r#""kind":"elected","servers":{"S1":{"log":[1],"learner":true}}"#, "learner"),
        (r#""kind":"elected","servers":{"S1":{"log":[1],"up":"no"}}"#, r#""up": "no""#),
        (r#""kind":"elected","servers":{"S1":[{"index":5,"term":1}]}"#, "The log of S1"),
        (
            r#""kind":"statements","servers":{"S1":[1],"S2":[1]},"options":["S1 can win without a vote"]"#,
            "Option A",
        ),
        (
            r#""kind":"timing","crashed":"S1","timers":{"S2":9},"delay":1,"servers":{"S1":[1],"S2":[],"S3":[1]}"#,
            "same log",
        ),
        (
            &format!(r#""assumptions":"Pre-vote is on.","questions":[{{"kind":"elected",{SERVERS}}}]"#),
            "Pre-vote",
        ),
    ] {
        let refusal = answer(fields).expect_err(fields);
        assert!(refusal.contains(named), "{refusal}");
    }
    let story = json(&questions(QuestionKind::Rule).next().expect("a question"));
    let edited =
        story.replace("A rule is changed", "No rule is changed").replace("There are", "There are not");
    assert!(solve(edited.as_bytes()).expect("valid JSON")[0].is_err(), "{edited}");
}

#[test]
fn solves_structured_forms_and_common_wordings() {
    let timers = r#""crashed":"S1","timers":{"S2":150,"S3":165},"delay":10"#;
    let deposed = r#""servers":{"S2":{"log":[1],"leader":true},"S1":{"log":[1,2],"leader":true}}"#;
    let diverged = r#""servers":{"S1":[1,2],"S2":[1],"S3":[1,3]}"#;
    for (fields, state, expected) in [
        (r#""kind":"elected""#, SERVERS, "S1; S2"),
        (r#""kind":"elected","crashed":"S3""#, SERVERS, "S1"),
        (r#""kind":"elected","candidate":"S2""#, SERVERS, "S2; S3"),
        (r#""kind":"committed","asks":"lost""#, WITH_LEADER, "entry 3, from term 2"),
        (r#""kind":"committed","asks":"commitIndex""#, WITH_LEADER, "2"),
        (r#""kind":"message","follower":"S3""#, WITH_LEADER, "2"),
        (r#""kind":"message","follower":"S2","asks":"refusals""#, WITH_LEADER, "1"),
        (r#""kind":"message","follower":"S2","asks":"nextIndex""#, WITH_LEADER, "3"),
        (r#""kind":"message","leader":"S1","follower":"S2""#, deposed, "1"),
        (r#""question":"Can S2 win without S3?""#, SERVERS, "No"),
        (r#""kind":"timing","asks":"time""#, timers, "170"),
        (r#""question":"Could the entry at index 2 of S3 be committed in the future?""#, diverged, "Yes"),
        (r#""question":"Which entries of S3's log can be lost?""#, diverged, "entry 2, from term 3"),
        (r#""question":"S1 has crashed. Can S2 win?""#, SERVERS, "Yes"),
        (r#""question":"True or false: S3 cannot win.""#, SERVERS, "Yes"),
        (r#""question":"How many votes does S2 get?""#, SERVERS, "2"),
        (r#""question":"如果 S3 崩溃，谁能当选？""#, SERVERS, "S1"),
        (r#""question":"S3 能否当选？""#, SERVERS, "No"),
    ] {
        assert_eq!(answer(&format!("{fields},{state}")).as_deref(), Ok(expected), "{fields}");
    }
}
