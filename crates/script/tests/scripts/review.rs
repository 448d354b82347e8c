//! Tests of the answer keys that an author sees, and of the doubts about them.

use raftglass_script::script::{Doubt, Review, Script, WhyFailed};

const START: &str =
    "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s\nelect S1\nwait 30ms\n";
const QUESTION: &str = "? Commit?\nanswer Yes when S1 commit 1\nanswer No when S1 commit 0\n";
const COMMIT: &str = "propose S1 \"a\"\nwait 40ms\n";

fn review(lines: &str) -> Review {
    Script::parse(&format!("{START}{lines}")).expect("a script").review(1_000)
}

#[test]
fn doubts_only_keys_that_are_probably_not_meant() {
    for (lines, correct, doubt) in [
        (format!("{QUESTION}because No\n{COMMIT}> Done."), "Yes", None),
        (format!("{QUESTION}! Send.\n{COMMIT}"), "Yes", None),
        (format!("{QUESTION}crash S2"), "No", None),
        ("? Who?\n+ S1\n+ S2\n- S3\nbecause No".to_owned(), "S1 S2", None),
        (format!("{QUESTION}because No\n> Watch.\n{COMMIT}"), "No", Some(Doubt::NothingHappens)),
        (format!("{QUESTION}? And why?\n{COMMIT}"), "No", Some(Doubt::NothingHappens)),
        (format!("{QUESTION}wait until S1 leader\nshow S1"), "No", Some(Doubt::NothingHappens)),
        (format!("{QUESTION}because No\npropose S1 \"a\""), "No", Some(Doubt::CorrectAnswerHasReason)),
        ("? Who?\n+ S1\nbecause No\n- S2".to_owned(), "S1", Some(Doubt::CorrectAnswerHasReason)),
        (format!("{QUESTION}answer Both when leader\n{COMMIT}"), "Yes Both", Some(Doubt::SeveralCorrect)),
        ("? Who?\n- S2\n- S3".to_owned(), "", Some(Doubt::NoneCorrect)),
    ] {
        let Review { keys, failure, .. } = review(&lines);
        assert_eq!((keys.len(), failure), (1, None), "{lines}");
        let found = keys[0].answers.iter().filter(|answer| answer.right).map(|answer| &*answer.text);
        assert_eq!((&*found.collect::<Vec<_>>().join(" "), keys[0].doubt), (correct, doubt), "{lines}");
    }
}

#[test]
fn keeps_the_keys_before_a_failure() {
    let Review { keys, failure, .. } =
        review(&format!("{QUESTION}{COMMIT}> Done.\nexpect S2 leader\n{QUESTION}"));
    assert_eq!(keys.iter().map(|key| (key.line, key.evaluated_at)).collect::<Vec<_>>(), [(3, Some(8))]);
    assert_eq!(failure.map(|failure| failure.line), Some(10));
}

#[test]
fn gives_no_key_beyond_the_event_limit() {
    let Review { keys, failure, .. } = review(&format!("{QUESTION}wait 1000000s"));
    assert!(keys.is_empty());
    assert_eq!(failure.map(|failure| failure.why), Some(WhyFailed::TooManyEvents(1_000)));
}
