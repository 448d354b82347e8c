//! Tests that the solver for JSON questions answers or gives up, and never guesses.

use raftglass_exam::solve;
use raftglass_text::learn::exam_solver::{GAVE_UP, long_question};

fn answer(question: &str) -> Result<String, String> {
    solve(question.as_bytes())?.remove(0).map(|solved| solved.answer)
}

fn can_coexist(logs: &[impl AsRef<str>]) -> Result<String, String> {
    let logs: Vec<String> = logs.iter().map(|log| format!("\"{}\"", log.as_ref())).collect();
    answer(&format!(r#"{{"kind":"possible","servers":[{}]}}"#, logs.join(",")))
}

/// The leader of term 5 has three entries of term 1. It needs three votes, but the entries of terms 2, 3 and 4 are
/// then on three different servers, which all refuse.
#[test]
fn decides_five_logs_of_exam_size() {
    let mut logs = ["1 1 1 1 1 1 2", "1 1 1 1 1 3", "1 1 1 1 4", "1 1 1 5", "1 1 6"];
    assert_eq!(can_coexist(&logs), Ok("No".to_owned()));
    (logs[3], logs[4]) = ("1 1 1", "1 1");
    assert_eq!(can_coexist(&logs), Ok("Yes".to_owned()));
}

#[test]
fn gives_up_on_the_largest_cluster() {
    let logs: Vec<String> =
        (0..15).map(|server| format!("{}{}", "1 ".repeat(49 - server), server + 2)).collect();
    assert_eq!(can_coexist(&logs), Err(GAVE_UP.to_string()));
}

#[test]
fn gives_up_on_a_very_long_option() {
    let question = |entries| format!(r#"{{"kind":"possible","options":["{}"]}}"#, "1 ".repeat(entries));
    assert!(answer(&question(100)).is_ok_and(|answer| answer.starts_with("A. 1 1")));
    assert_eq!(answer(&question(20_000)), Err(GAVE_UP.to_string()));
}

#[test]
fn high_terms_are_possible() {
    assert_eq!(answer(r#"{"kind":"possible","log":[1,9998,9999,10000]}"#), Ok("Yes".to_owned()));
}

#[test]
fn limits_the_text_of_a_question_but_not_its_comment() {
    let question = |field: &str| {
        format!(
            r#"{{"kind":"elected","servers":[[1],[1],[]],"{field}":"{}"}}"#,
            "Who can win? ".repeat(6_000)
        )
    };
    assert_eq!(answer(&question("question")), Err(long_question(64 << 10)));
    assert_eq!(answer(&question("comment")), Ok("S1; S2".to_owned()));
}

#[test]
fn refuses_a_huge_delay() {
    let question = |delay: i64| {
        format!(r#"{{"kind":"timing","crashed":"S1","timers":{{"S2":150,"S3":180}},"delay":{delay}}}"#)
    };
    assert_eq!(answer(&question(10)), Ok("S2".to_owned()));
    assert!(answer(&question(i64::MAX)).is_err());
}
