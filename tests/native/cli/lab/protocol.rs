//! Tests of the fields of the events that `raftglass lab` sends, and of its JSON output.

use super::lab;
use serde_json::Value;

const RELEASED_RAFT: &str = include_str!("../../../released/lab/raft.py");

/// Python that ends the program unless each event has exactly its documented fields.
const CHECK_EVENT: &str = r#"
    fields = {"start": "id peers disk", "timer": "", "request": "from rpc args", "reply": "from rpc args reply", "command": "command"}
    assert set(event) == {"event", "time", "random", *fields[event["event"]].split()}, line
    assert type(event["time"]) is int and 0 <= event["random"] < 1, line
    if event["event"] == "start":"#;

fn json(options: &[&str], program: &str) -> (Value, Option<i32>) {
    let printed = lab(&[options, &["--json"]].concat(), program);
    (serde_json::from_str(&printed.output).expect("one object"), printed.status)
}

#[test]
#[ignore = "needs Python"]
fn events_have_exactly_the_documented_fields() {
    let program = RELEASED_RAFT.replace("\n    if event[\"event\"] == \"start\":", CHECK_EVENT);
    assert_ne!(program, RELEASED_RAFT);
    let (result, status) = json(&["basic-agree", "Persist3", "--seed", "3", "--runs", "2"], &program);
    assert_eq!((status, &result["leftOut"]), (Some(0), &Value::Array(Vec::new())), "{result}");
    for (test, (part, name)) in [("2B", "BasicAgree"), ("2C", "Persist3")].into_iter().enumerate() {
        let test = &result["tests"][test];
        assert!(
            test["part"] == part && test["name"] == name && test["runs"] == 2 && test["failed"] == 0,
            "{test}"
        );
        assert!(test.get("seed").is_none() && test.get("failure").is_none(), "{test}");
    }
}

#[test]
#[ignore = "needs Python"]
fn failure_has_the_documented_keys() {
    let program = RELEASED_RAFT.replace(r#"[args["lastLogTerm"], args["lastLogIndex"]] >= last"#, "True");
    let (result, status) = json(&["FailAgree"], &program);
    let (test, first) = (&result["tests"][0], &result["tests"][0]["first"]);
    assert!(status == Some(1) && test["failed"] == 1 && test["seed"] == 1 && test["time"].is_u64(), "{test}");
    assert!(test["failure"].is_string() && test["trace"] == "lab.trace", "{test}");
    assert!(first["line"].is_u64() && first["section"] == "§5.4.1" && first["text"].is_string(), "{test}");
    assert_eq!(test["repeat"], "raftglass lab FailAgree --seed 1 -- python3 raft.py");
}
