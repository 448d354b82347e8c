//! Tests of the verdicts of `raftglass check`.

use super::harness::TestDir;
use serde_json::Value;

const VOTE: &str = r#"{"t":5,"at":2,"rpc":"RequestVote","args":{"Term":1,"CandidateId":1,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}"#;

#[test]
fn trace_with_too_many_servers_is_not_judged() {
    let trace = |servers| {
        let start = |at| format!("{{\"t\":1,\"event\":\"start\",\"at\":{at}}}\n");
        (1..=servers).map(start).collect::<String>() + VOTE
    };
    let folder = TestDir::new().with_file("63", trace(63)).with_file("64", trace(64));
    assert!(folder.run(&["check", "63"], "").output.starts_with("63: ok: "));

    let printed = folder.run(&["check", "64"], "");
    let reason = "the trace exceeds the limit of 63 servers";
    assert!(printed.output.starts_with(&format!("64: not judged: {reason}")), "{printed:?}");
    assert_eq!(printed.status, Some(2));

    let json: Value = serde_json::from_str(&folder.run(&["check", "--json", "64"], "").output).expect("JSON");
    let test = &json["tests"][0];
    assert_eq!(test["outcome"], "notJudged");
    assert!(test["notJudged"].as_str().is_some_and(|text| text.starts_with(reason)), "{test}");
    assert!(test["checks"][0].to_string().contains("\"tooManyServers\""), "{test}");
}
